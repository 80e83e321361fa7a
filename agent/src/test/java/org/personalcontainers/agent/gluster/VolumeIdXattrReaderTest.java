package org.personalcontainers.agent.gluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.gluster.BrickDirectories.VolumeIdXattrReader;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.volume.VolumeId;

class VolumeIdXattrReaderTest {
  private static final String ONE = "/bricks/brick.1";
  private static final String TWO = "/bricks/brick.2";
  private static final Map<String, VolumeId> VOLUME_IDS =
      Map.of(ONE, new VolumeId("59e7dc9f-4a67-47d4-a2b1-369940322ea0"));

  @TempDir Path root;

  private final List<List<String>> queried = new ArrayList<>();
  private final long startTime = System.currentTimeMillis();

  @BeforeEach
  void createBricks() throws IOException {
    Files.createDirectories(root.resolve("bricks/brick.1"));
    Files.createDirectories(root.resolve("bricks/brick.2"));
  }

  private VolumeIdXattrReader reader(NodeFileSystem files) {
    return new VolumeIdXattrReader(
        files,
        (timeout, argv, input) -> {
          queried.add(argv.subList(argv.indexOf("--") + 1, argv.size()));
          return new CommandRunner.Exited(1, getfattrOutput(argv), "No such attribute");
        });
  }

  private static String getfattrOutput(List<String> argv) {
    return argv.contains(ONE)
        ? "# file: %s\ntrusted.glusterfs.volume-id=0x59e7dc9f4a6747d4a2b1369940322ea0\n"
            .formatted(ONE)
        : "";
  }

  /** Returns files with a clock that is fixed at the given time after the start of the test. */
  private NodeFileSystem after(long milliseconds) {
    return new NodeFileSystem(root, () -> startTime + milliseconds);
  }

  @Test
  void cachesUnchangedDirectories() throws IOException {
    VolumeIdXattrReader reader = reader(after(60_000));
    assertEquals(VOLUME_IDS, reader.read(List.of(ONE, TWO)));
    assertEquals(VOLUME_IDS, reader.read(List.of(ONE, TWO)));
    assertEquals(List.of(List.of(ONE, TWO)), queried);
  }

  @Test
  void rereadsOnlyChangedDirectory() throws IOException {
    VolumeIdXattrReader reader = reader(after(60_000));
    reader.read(List.of(ONE, TWO));
    Files.createFile(root.resolve("bricks/brick.2/file"));
    assertEquals(VOLUME_IDS, reader.read(List.of(ONE, TWO)));
    assertEquals(List.of(List.of(ONE, TWO), List.of(TWO)), queried);
  }

  @Test
  void doesNotCacheRecentlyChangedDirectory() throws IOException {
    VolumeIdXattrReader reader = reader(after(0));
    assertEquals(VOLUME_IDS, reader.read(List.of(ONE)));
    assertEquals(VOLUME_IDS, reader.read(List.of(ONE)));
    assertEquals(2, queried.size());
  }

  @Test
  void doesNotCacheMissingDirectory() throws IOException {
    VolumeIdXattrReader reader = reader(after(60_000));
    reader.read(List.of(ONE));
    Files.delete(root.resolve("bricks/brick.1"));
    reader.read(List.of(ONE));
    assertEquals(2, queried.size());
  }
}
