package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

class MountServerUpdaterTest {
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final List<NodeName> SERVERS = List.of(new NodeName("pi2"), new NodeName("pi4"));

  @TempDir private Path root;

  private String update(String text) throws IOException {
    Path unit =
        Files.createDirectories(root.resolve("etc/systemd/system")).resolve("opt-docker.mount");
    Files.writeString(unit, text);
    new MountServerUpdater(root, (_, _, _) -> new CommandRunner.Exited(0, "", ""))
        .update(new BackgroundJob.SetMountServers(DOCKER, VolumeSpec.DEFAULT_MOUNT, SERVERS));
    return Files.readString(unit);
  }

  private static String unit(VolumeName volume, List<NodeName> servers) {
    return new MountUnit(VolumeSpec.DEFAULT_MOUNT, new MountStatus.Source.Volume(volume), servers)
        .text(Optional.empty());
  }

  @Test
  void replacesServers() throws IOException {
    assertEquals(unit(DOCKER, SERVERS), update(unit(DOCKER, List.of(new NodeName("pi1")))));
  }

  @Test
  void keepsUnitOfAnotherVolume() throws IOException {
    String other = unit(new VolumeName("media"), List.of(new NodeName("pi1")));
    assertEquals(other, update(other));
  }
}
