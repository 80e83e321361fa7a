package org.personalcontainers.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.core.JacksonException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.firewall.NftablesFirewall;
import org.personalcontainers.agent.firewall.NftablesFirewall.FirewallTable;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.network.HostsFile;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** Fuzzes the parsers for the mount table, the hosts file and the output of nft. */
class HostFileFuzzTest {
  private static final Set<String> OTHERS = Set.of("pi2");

  private static final String MOUNTS =
      """
      22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
      40 22 0:35 / /opt/docker rw,relatime shared:20 - fuse.glusterfs pi1:/docker rw,user_id=0
      41 22 8:1 /srv/data\\040dir /mnt/data rw - ext4 /dev/sda1 rw
      """;

  private static String latin(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** Treats the entry as if it came from a container's mount table. */
  private static boolean isStale(
      MountTable table, HostPath mountPoint, MountTable.MountEntry line) {
    return table.isUnderlyingDirectory(mountPoint, line) || table.isStale(mountPoint, line);
  }

  static Stream<byte[]> mountTables() {
    return Stream.of(MOUNTS).map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @DictionaryEntries({
    " ",
    "\n",
    "-",
    " - ",
    "\\040",
    "\\777",
    "\\",
    "/",
    "fuse.glusterfs",
    "pi1:",
    ":/",
    "0:35"
  })
  @MethodSource("mountTables")
  @FuzzTest
  void parsesMountTable(byte[] bytes) {
    HostPath docker = new HostPath("/opt/docker");
    MountTable table = MountTable.parse(latin(bytes));
    table.glusterMountPoints().forEach(table::at);
    table.visible().forEach(line -> isStale(table, docker, line));
    table.at(docker);
  }

  private static String render(String text) {
    TreeMap<NodeName, IpAddress> nodes = new TreeMap<>();
    nodes.put(new NodeName("pi1"), new IpAddress("192.168.1.11"));
    nodes.put(new NodeName("pi2"), new IpAddress("192.168.1.12"));
    return HostsFile.render(text, nodes, OTHERS).collect(Collectors.joining());
  }

  static Stream<byte[]> hostsFiles() {
    return Stream.of(render("127.0.0.1 localhost\n127.0.1.1 pi2\n"), "127.0.0.1 localhost")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  /** Rendering is idempotent: other lines are preserved, and the managed block is found again. */
  @DictionaryEntries({
    "\n",
    "\r",
    "\t",
    " ",
    "#",
    "# personal-containers end\n",
    "127.0.0.1",
    "192.168.1.12\tpi2\n"
  })
  @MethodSource("hostsFiles")
  @FuzzTest
  void rendersHostsFileIdempotently(byte[] bytes) {
    String once = render(latin(bytes));
    assertEquals(once, render(once));
  }

  static Stream<byte[]> firewallTables() {
    String rule =
        "{\"rule\":{\"family\":\"inet\",\"chain\":\"input\",\"expr\":[{\"accept\":null}]}},";
    return Stream.of(
            "{\"nftables\":[{\"metainfo\":{\"version\":\"1.1.3\"}},"
                + rule.repeat(NftablesFirewall.RULE_COUNT)
                + "{\"set\":{\"name\":\"nodes4\",\"type\":\"ipv4_addr\",\"elem\":[\"192.168.1.11\",\"192.168.1.12\"]}}]}")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("firewallTables")
  @FuzzTest
  void parsesFirewallTable(byte[] bytes) throws IOException {
    try {
      FirewallTable.parse(latin(bytes));
    } catch (JacksonException _) {
      // The input is invalid.
    }
  }
}
