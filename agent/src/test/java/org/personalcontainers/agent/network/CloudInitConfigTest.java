package org.personalcontainers.agent.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

class CloudInitConfigTest {
  private static final String TEMPLATE = "## template:jinja\n127.0.1.1 {{fqdn}} {{hostname}}\n";
  private static final TreeMap<NodeName, IpAddress> HOSTS =
      new TreeMap<>(Map.of(new NodeName("pi1"), new IpAddress("192.168.1.11")));

  @TempDir Path root;

  private void update() throws IOException {
    new CloudInitConfig(new NodeFileSystem(root)).update(HOSTS);
  }

  @Test
  void preservesHostnameAndHostsAcrossBoots() throws IOException {
    Path settings = Files.createDirectories(root.resolve("etc/cloud/cloud.cfg.d"));
    Path template = Files.createDirectories(root.resolve("etc/cloud/templates"));
    Files.writeString(template.resolve("hosts.debian.tmpl"), TEMPLATE);
    update();
    update();
    String config = Files.readString(settings.resolve("99-personal-containers.cfg"));
    assertTrue(config.endsWith("preserve_hostname: true\n"), config);
    String hosts = Files.readString(template.resolve("hosts.debian.tmpl"));
    assertTrue(hosts.startsWith(TEMPLATE), hosts);
    assertEquals(2, hosts.split("192.168.1.11\tpi1", -1).length, hosts);
  }

  /** All disks were imaged with the name pi1, so the machine would resolve that name to itself. */
  @Test
  void templateUsesCurrentHostnameAfterRename() throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write("/etc/cloud/templates/hosts.debian.tmpl", TEMPLATE + "127.0.0.1 localhost\n");
    for (String name : List.of("pi2", "pi3", "pi3")) {
      files.write("/proc/sys/kernel/hostname", name + "\n");
      update();
      String expectedLine = "127.0.1.1 " + name + "{{fqdn.partition('.')[1:]|join}} " + name;
      String hosts = files.read("/etc/cloud/templates/hosts.debian.tmpl").orElseThrow();
      assertEquals(
          List.of("## template:jinja", expectedLine, "127.0.0.1 localhost"),
          hosts.lines().limit(3).toList());
    }
  }

  /**
   * Applies while a conflicting line exists and the leader has not rewritten the hosts file yet.
   */
  @Test
  void refreshKeepsAllNodesDespiteConflictingLine() throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write("/proc/sys/kernel/hostname", "pi1\n");
    files.write("/proc/1/mountinfo", "");
    files.write("/etc/cloud/templates/hosts.debian.tmpl", TEMPLATE);
    TreeMap<NodeName, IpAddress> all = new TreeMap<>(HOSTS);
    all.put(new NodeName("pi2"), new IpAddress("192.168.1.12"));
    new HostsFile(files, "/etc/hosts").write(all);
    Files.writeString(root.resolve("etc/hosts"), "10.0.0.9 pi2\n", StandardOpenOption.APPEND);

    CommandRunner idle = (_, _, _) -> new CommandRunner.Exited(0, "", "");
    new LinuxHost(root, idle, Duration.ZERO, (_, _) -> {}).refresh();

    String hosts = files.read("/etc/cloud/templates/hosts.debian.tmpl").orElseThrow();
    assertTrue(hosts.contains("192.168.1.11\tpi1\n192.168.1.12\tpi2\n"), hosts);
  }

  @Test
  void writesNothingWithoutCloudInit() throws IOException {
    update();
    assertFalse(Files.exists(root.resolve("etc")));
  }
}
