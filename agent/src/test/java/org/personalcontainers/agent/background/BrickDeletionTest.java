package org.personalcontainers.agent.background;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;

class BrickDeletionTest {
  @TempDir Path root;

  private String delete(String marker) throws IOException {
    Files.createDirectories(root.resolve("brick.1/directory"));
    Files.writeString(root.resolve("brick.1.id"), marker);
    Files.writeString(root.resolve("outside"), "kept");
    Files.createSymbolicLink(root.resolve("brick.1/link"), root);
    BrickLocation location =
        new BrickLocation(
            new NodeName("pi1"), new HostPath(root.toString()), 1, new BrickId("own"));
    return BrickDeletion.run(
            new BackgroundJob.DeleteBrick(new VolumeName("media"), location),
            new BackgroundJobMain(new JobFiles(root), new JobId(OperationId.of(1), "delete")))
        .orElse("");
  }

  @Test
  void deletesBrickAndMarkerWithoutFollowingLinks() throws IOException {
    assertEquals("", delete("own\n"));
    try (Stream<Path> files = Files.list(root)) {
      assertEquals(List.of(root.resolve("outside")), files.toList());
    }
  }

  @Test
  void keepsDirectoryWithAnotherMarker() throws IOException {
    assertTrue(delete("other\n").contains("was kept"));
    assertTrue(Files.exists(root.resolve("brick.1/directory")));
  }
}
