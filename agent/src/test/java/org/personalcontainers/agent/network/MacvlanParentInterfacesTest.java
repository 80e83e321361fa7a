package org.personalcontainers.agent.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;

class MacvlanParentInterfacesTest {
  private static final String LINKS =
      """
      [{"ifindex":1,"ifname":"lo","flags":["LOOPBACK","UP"],"mtu":65536,"link_type":"loopback"},
       {"ifindex":2,"ifname":"end0","mtu":1500,"altnames":["enxd83add000001","eth0"]},
       {"ifindex":3,"link":"end0","ifname":"end0.20","mtu":1500},
       {"ifindex":4,"ifname":"br-lan","mtu":1500},
       {"ifindex":5,"ifname":"br-0123456789ab","mtu":1500},
       {"ifindex":6,"ifname":"docker_gwbridge","mtu":1500},
       {"ifindex":8,"link_index":7,"ifname":"veth1a2b3c4","master":"docker_gwbridge"}]
      """;

  private static final String WITHOUT_CABLE =
      """
      [{"ifname":"lo","flags":["LOOPBACK","UP","LOWER_UP"]},
       {"ifname":"end0","flags":["NO-CARRIER","BROADCAST","UP"],"altnames":["eth0"]},
       {"ifname":"wlan0","flags":["BROADCAST","UP","LOWER_UP"],"altnames":["wlxd83add000002"]},
       {"ifname":"br-lan","flags":["BROADCAST","UP","LOWER_UP"]}]
      """;

  @TempDir Path root;

  private Optional<SortedSet<String>> names(CommandRunner.Result result) {
    return new MacvlanParentInterfaces(new NodeFileSystem(root), (timeout, argv, input) -> result)
        .names();
  }

  @Test
  void listsAllNamesExceptContainerInterfaces() {
    assertEquals(
        Set.of("lo", "end0", "enxd83add000001", "eth0", "end0.20", "br-lan"),
        names(new CommandRunner.Exited(0, LINKS, "")).orElseThrow());
  }

  /** A Raspberry Pi on Wi-Fi still has its Ethernet interface. */
  @Test
  void omitsWirelessAndUnpluggedInterfaces() throws IOException {
    Files.createDirectories(root.resolve("sys/class/net/wlan0/wireless"));
    Files.createDirectories(root.resolve("sys/class/net/br-lan/bridge"));
    assertEquals(
        Set.of("lo", "br-lan"),
        names(new CommandRunner.Exited(0, WITHOUT_CABLE, "")).orElseThrow());
  }

  @Test
  void returnsUnknownInsteadOfEmptyOnFailure() {
    assertEquals(Optional.empty(), names(new CommandRunner.Aborted("ip is not installed")));
    assertEquals(Optional.empty(), names(new CommandRunner.Exited(1, LINKS, "not permitted")));
    assertEquals(Optional.empty(), names(new CommandRunner.Exited(0, "", "")));
    assertEquals(Optional.empty(), names(new CommandRunner.Exited(0, "[]", "")));
    assertEquals(Optional.empty(), names(new CommandRunner.Exited(0, "1: lo: <LOOPBACK>", "")));
  }
}
