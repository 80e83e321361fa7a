package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.firewall.NftablesFirewall;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Tests the refresh of outdated mount unit files when the agent starts. */
class MountUnitRefreshTest {
  private static final MountUnit UNIT =
      new MountUnit(
          new HostPath("/opt/docker"),
          new MountStatus.Source.Volume(new VolumeName("docker")),
          List.of(new NodeName("pi1"), new NodeName("pi2")));

  private static final String DROP_IN =
      SystemdClient.UNIT_DIRECTORY + "docker.service.d/personal-containers-opt-docker.conf";

  @TempDir Path root;
  private final List<String> commands = new ArrayList<>();
  private NodeFileSystem files;

  @BeforeEach
  void mount() throws IOException {
    files = new NodeFileSystem(root);
    files.write("/proc/1/mountinfo", "");
    for (Map.Entry<String, String> file : UNIT.files(Optional.empty()).entrySet()) {
      files.write(file.getKey(), file.getValue());
    }
  }

  private void startAgent() throws IOException {
    host().refresh();
  }

  private LinuxHost host() {
    CommandRunner runner =
        (_, argv, _) -> {
          commands.add(String.join(" ", argv));
          return new CommandRunner.Exited(0, "", "");
        };
    return new LinuxHost(root, runner, Duration.ZERO, (_, _) -> {});
  }

  /** No step is planned for a working mount, so the files would otherwise never be updated. */
  @Test
  void rewritesOutdatedFilesWithoutRemounting() throws IOException {
    files.write(DROP_IN, MountUnit.HEADER + "[Unit]\nWantsMountsFor=/opt/docker\n");
    startAgent();
    startAgent();
    assertEquals(Optional.of(UNIT.dockerDropInText()), files.read(DROP_IN));
    assertEquals(List.of("systemctl daemon-reload"), commands);
  }

  @Test
  void installsMountScriptForUnitOfEarlierVersion() throws IOException {
    String unit = SystemdClient.UNIT_DIRECTORY + UNIT.name();
    files.write(unit, UNIT.text(Optional.empty()).replace("Type=fuse.", "Type="));
    files.remove(GlusterMountScript.PATH);
    startAgent();
    assertTrue(files.read(unit).orElseThrow().contains("\nType=fuse.glusterfs\n"));
    assertTrue(Files.isExecutable(files.resolve("/usr/sbin/mount.fuse.glusterfs")));
  }

  @Test
  void followsAddressOfThisNode() throws IOException {
    files.write("/proc/sys/kernel/hostname", "pi1\n");
    for (String address : List.of("10.0.0.1", "10.0.0.9")) {
      host().writeHosts(new TreeMap<>(Map.of(new NodeName("pi1"), new IpAddress(address))));
      String text = files.read(SystemdClient.UNIT_DIRECTORY + UNIT.name()).orElseThrow();
      assertTrue(text.contains("What=" + address + ":/docker\n"), text);
      assertTrue(text.contains("backup-volfile-servers=pi1:pi2\n"), text);
    }
  }

  @Test
  void rewritesFilesEvenIfFirewallFails() throws IOException {
    files.write(DROP_IN, MountUnit.HEADER + "[Unit]\nWantsMountsFor=/opt/docker\n");
    String rules = NftablesFirewall.rules(new TreeSet<>(Set.of(new IpAddress("10.0.0.1"))));
    files.write("/var/lib/personal-containers/agent/firewall.nft", rules);
    CommandRunner runner =
        (_, argv, _) -> new CommandRunner.Exited(argv.contains("nft") ? 1 : 0, "", "");
    LinuxHost host = new LinuxHost(root, runner, Duration.ZERO, (_, _) -> {});
    assertThrows(IOException.class, host::refresh);
    assertEquals(Optional.of(UNIT.dockerDropInText()), files.read(DROP_IN));
  }

  @Test
  void leavesCurrentFilesUnchanged() throws IOException {
    startAgent();
    assertEquals(List.of(), commands);
  }

  @Test
  void ignoresForeignUnits() throws IOException {
    String foreign = UNIT.text(Optional.empty()).replace(MountUnit.HEADER, "");
    files.write(SystemdClient.UNIT_DIRECTORY + UNIT.name(), foreign);
    files.remove(DROP_IN);
    startAgent();
    assertEquals(Optional.empty(), files.read(DROP_IN));
    assertEquals(List.of(), commands);
  }
}
