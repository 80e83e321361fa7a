package org.personalcontainers.agent.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** The agent changes only its own block, and other lines only if they conflict with it. */
class HostsFileTest {
  @TempDir Path root;
  private HostsFile hosts;
  private Path file;

  @BeforeEach
  void setUp() throws IOException {
    hosts = new HostsFile(new NodeFileSystem(root), "/etc/hosts");
    file = Files.createDirectory(root.resolve("etc")).resolve("hosts");
    Path kernel = Files.createDirectories(root.resolve("proc/sys/kernel"));
    Files.writeString(kernel.resolve("hostname"), "pi1\n");
  }

  private static SortedMap<NodeName, IpAddress> nodes(String... namesAndAddresses) {
    TreeMap<NodeName, IpAddress> nodes = new TreeMap<>();
    for (int index = 0; index < namesAndAddresses.length; index += 2) {
      nodes.put(
          new NodeName(namesAndAddresses[index]), new IpAddress(namesAndAddresses[index + 1]));
    }
    return nodes;
  }

  private String text() throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  private void write(String text) throws IOException {
    Files.writeString(file, text, StandardCharsets.ISO_8859_1);
  }

  static List<String> others() {
    return List.of(
        "",
        "127.0.0.1 localhost\n127.0.1.1 pi1\n",
        "127.0.0.1 localhost\r\n\r\n  # a comment \t\n",
        "\u00e4\u00ff\u0000 arbitrary bytes\n\n\n");
  }

  @ParameterizedTest
  @MethodSource("others")
  void preservesOtherLines(String others) throws IOException {
    write(others);
    hosts.write(nodes("pi1", "10.0.0.1", "pi2", "fd00::2"));
    assertEquals(nodes("pi1", "10.0.0.1", "pi2", "fd00::2"), hosts.read());
    String first = text();
    hosts.write(nodes("pi3", "10.0.0.3"));
    assertEquals(nodes("pi3", "10.0.0.3"), hosts.read());
    hosts.write(nodes("pi1", "10.0.0.1", "pi2", "fd00::2"));
    assertEquals(first, text());
    assertEquals(others, first.substring(0, others.length()));
  }

  /** All disks were imaged with one name, and the machines were renamed later. */
  @Test
  void removesOtherNodesFromLoopbackLines() throws IOException {
    write("127.0.0.1 localhost\n127.0.1.1\tpi2.home pi2\n127.0.1.1 pi1 pi3 # ours\n10.0.0.3 pi3\n");
    hosts.write(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2", "pi3", "10.0.0.3"));
    assertEquals(
        List.of("127.0.0.1 localhost", "127.0.1.1\tpi1 # ours", "10.0.0.3 pi3"),
        text().lines().limit(3).toList());
  }

  /** The operator listed the nodes manually, and one of them has moved since. */
  @Test
  void removesOutdatedAddressOfOtherNode() throws IOException {
    String unchanged = "127.0.1.1 pi1\n10.0.0.1 pi1\n10.0.0.9 pi3.home pi33\n";
    write(unchanged + "10.0.0.9 pi3\n10.0.0.9 nas Pi3  tv # old\n10.0.0.9 pi3 # attic\n");
    hosts.write(nodes("pi1", "10.0.0.1", "pi3", "10.0.0.3"));
    String beforeBlock = text().substring(0, text().indexOf("# personal-containers begin"));
    assertEquals(unchanged + "10.0.0.9 nas  tv # old\n# 10.0.0.9 pi3 # attic\n", beforeBlock);
    assertEquals(nodes("pi1", "10.0.0.1", "pi3", "10.0.0.3"), hosts.read());
  }

  /** Typical for rented servers that communicate over a private network. */
  @Test
  void movesOwnFqdnToSpecAddress() throws IOException {
    write("203.0.113.5 pi1.example.org pi1\n");
    hosts.write(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2"));
    assertEquals("10.0.0.1 pi1.example.org pi1", text().lines().findFirst().orElseThrow());
    assertEquals(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2"), hosts.read());
  }

  @Test
  void movesOnlyOwnNamesAndOnlyOnce() throws IOException {
    write("203.0.113.5 nas\tPI1  pi1.home # attic\n");
    for (int attempt = 0; attempt < 2; attempt++) {
      hosts.write(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2"));
      assertTrue(text().startsWith("10.0.0.1 PI1 pi1.home\n203.0.113.5 nas # attic\n"), text());
    }
  }

  @Test
  void movesOwnNameAwayFromOtherNodesAddress() throws IOException {
    write("10.0.0.2 pi1 pi2\n");
    hosts.write(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2"));
    assertEquals("10.0.0.1 pi1", text().lines().findFirst().orElseThrow());
    assertEquals(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2"), hosts.read());
  }

  /** The file can be the only record of the address of a peer that is no longer in the spec. */
  @Test
  void omitsOwnEntryWhenAnotherLineConflicts() throws IOException {
    hosts.write(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2", "pi3", "10.0.0.3"));
    String managed = text();
    String ownLine = "203.0.113.5 pi1.home pi1\n";
    for (String conflicting :
        List.of(
            "127.0.1.1 pi1 pi2\n" + managed, managed + "10.0.0.9 nas pi3\n", ownLine + managed)) {
      write(conflicting);
      assertEquals(nodes("pi2", "10.0.0.2", "pi3", "10.0.0.3"), hosts.read());
    }
  }

  @Test
  void recognizesOwnFullyQualifiedHostname() throws IOException {
    Files.writeString(root.resolve("proc/sys/kernel/hostname"), "srv1.example.org\n");
    write("127.0.1.1 srv1.example.org srv1 Srv2\n");
    hosts.write(nodes("srv1", "10.0.0.1", "srv2", "10.0.0.2"));
    assertEquals("127.0.1.1\tsrv1.example.org srv1", text().lines().findFirst().orElseThrow());
  }

  @Test
  void preservesLinesAfterBlock() throws IOException {
    hosts.write(nodes("pi1", "10.0.0.1"));
    write(text() + "10.9.9.9 printer\n");
    hosts.write(nodes("pi1", "10.0.0.7"));
    assertEquals(nodes("pi1", "10.0.0.7"), hosts.read());
    assertEquals("10.9.9.9 printer", text().lines().toList().getLast());
  }

  @Test
  void blockWithoutEndMarkerEndsAtForeignLine() throws IOException {
    hosts.write(nodes("pi1", "10.0.0.1"));
    String withoutEndMarker =
        text().replaceFirst("# personal-containers end\n", "10.9.9.9 printer alias\n");
    write(withoutEndMarker);
    hosts.write(nodes("pi1", "10.0.0.2"));
    assertEquals(nodes("pi1", "10.0.0.2"), hosts.read());
    assertEquals(1, text().lines().filter(line -> line.endsWith("\tpi1")).count());
    assertEquals(1, text().lines().filter(line -> line.equals("10.9.9.9 printer alias")).count());
  }

  @Test
  void addsMissingFinalNewline() throws IOException {
    write("127.0.0.1 localhost");
    hosts.write(nodes("pi1", "10.0.0.1"));
    assertEquals("127.0.0.1 localhost", text().lines().findFirst().orElseThrow());
    assertEquals(nodes("pi1", "10.0.0.1"), hosts.read());
  }

  /** Uses a clock that is one minute ahead, so that the file's stamp is reliable. */
  private HostsFile cachingHostsFile() {
    NodeFileSystem later = new NodeFileSystem(root, () -> System.currentTimeMillis() + 60_000);
    return new HostsFile(later, "/etc/hosts");
  }

  @Test
  void cachesUnchangedFile() throws IOException {
    HostsFile cachingHosts = cachingHostsFile();
    cachingHosts.write(nodes("pi1", "10.0.0.1"));
    assertSame(cachingHosts.read(), cachingHosts.read());
    cachingHosts.write(nodes("pi1", "10.0.0.7"));
    assertEquals(nodes("pi1", "10.0.0.7"), cachingHosts.read());
  }

  @Test
  void hostnameChangeInvalidatesCache() throws IOException {
    HostsFile cachingHosts = cachingHostsFile();
    cachingHosts.write(nodes("pi1", "10.0.0.1", "pi2", "10.0.0.2"));
    Files.writeString(file, "10.0.0.9 pi2\n", StandardOpenOption.APPEND);
    assertEquals(nodes("pi2", "10.0.0.2"), cachingHosts.read());
    Files.writeString(root.resolve("proc/sys/kernel/hostname"), "pi2\n");
    assertEquals(nodes("pi1", "10.0.0.1"), cachingHosts.read());
  }

  @Test
  void detectsChangeBehindSymlink() throws IOException {
    Files.createSymbolicLink(file, Path.of("hosts.mine"));
    HostsFile cachingHosts = cachingHostsFile();
    for (String address : List.of("10.0.0.1", "10.0.0.7")) {
      new HostsFile(new NodeFileSystem(root), "/etc/hosts.mine").write(nodes("pi1", address));
      assertEquals(nodes("pi1", address), cachingHosts.read());
    }
  }

  @Test
  void preservesPermissions() throws IOException {
    write("");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
    hosts.write(nodes("pi1", "10.0.0.1"));
    assertEquals("rw-rw-r--", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }
}
