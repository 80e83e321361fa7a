package org.personalcontainers.gluster.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.SplitBrainChoice;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeFilePath;
import org.personalcontainers.gluster.brick.RawPaths;
import org.personalcontainers.gluster.host.ScriptedCommandRunner;

/** Uses a directory with the layout of a brick. */
class SplitBrainJobsTest {
  private static final Gfid FILE = new Gfid("aabbda7a-3706-4364-95f5-31c6c24869a2");
  private static final Gfid DIRECTORY = new Gfid("aabb4089-3445-453f-8834-72e0b6ff3ba2");
  private static final VolumeFilePath ODD = new VolumeFilePath("/dir/a+%41 \\xe9\\x0a'$(x)\\x5c0");
  private static final HostPath BRICK = new HostPath("/brick");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final CommandRunner RUNNER = new ProcessCommandRunner(List.of());

  @TempDir Path root;
  private Path brick;
  private Path saved;

  @BeforeEach
  void createBrick() throws IOException {
    brick = root.resolve("brick");
    saved = root.resolve("brick.split-brain/now");
    Path handles = Files.createDirectories(brick.resolve(".glusterfs/aa/bb"));
    Files.writeString(Files.createDirectories(brick.resolve("dir/tree")).resolve("inner"), "inner");
    Files.createSymbolicLink(brick.resolve("dir/tree/link"), Path.of("inner"));
    Files.createLink(
        handles.resolve(FILE.value()), Files.writeString(RawPaths.resolve(brick, ODD), "losing"));
    Files.createSymbolicLink(
        handles.resolve(DIRECTORY.value()),
        Path.of("../../00/00/00000000-0000-0000-0000-000000000001/dir"));
    Files.writeString(
        Files.createDirectories(root.resolve("var/lib/glusterd/vols/docker/bricks"))
            .resolve("10.0.0.2:-brick"),
        "uuid=peer\nhostname=10.0.0.2\npath=/brick\nbrick-id=docker-client-4\n");
  }

  private void save(VolumeFilePath path, Gfid gfid, boolean byName) throws IOException {
    new SplitBrainJobs(root, RUNNER, (_, _) -> {})
        .save(
            new BackgroundJob.SaveVersions(
                BRICK, "now", List.of(new SplitBrainChoice(path, gfid, byName, PI2))));
  }

  @Test
  void secondRunKeepsSavedVersion() throws IOException {
    Files.createDirectories(root.resolve("brick.split-brain/now.partial/left-over"));
    save(ODD, FILE, false);
    Files.writeString(RawPaths.resolve(brick, ODD), "overwritten");
    save(ODD, FILE, false);

    assertEquals("losing", Files.readString(RawPaths.resolve(saved, ODD)));
    assertFalse(Files.exists(saved.resolve("left-over")));
  }

  @Test
  void savesReplacedDirectoryWithContentsAndLinks() throws IOException {
    save(new VolumeFilePath("/dir/tree"), DIRECTORY, true);

    assertEquals("inner", Files.readString(saved.resolve("dir/tree/inner")));
    assertEquals(Path.of("inner"), Files.readSymbolicLink(saved.resolve("dir/tree/link")));
  }

  @Test
  void savesOnlyAttributesOfDirectoryWithMetadataConflict() throws IOException {
    Files.setPosixFilePermissions(
        brick.resolve("dir"), PosixFilePermissions.fromString("rwx-----x"));
    save(new VolumeFilePath("/dir"), DIRECTORY, false);

    assertEquals(
        "rwx-----x",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(saved.resolve("dir"))));
    assertFalse(Files.exists(saved.resolve("dir/tree")));
  }

  @Test
  void failsWithoutEnoughSpace() throws IOException {
    try (RandomAccessFile sparse =
        new RandomAccessFile(brick.resolve("dir/tree/large").toFile(), "rw")) {
      sparse.setLength(Files.getFileStore(root).getTotalSpace());
    }

    IOException error =
        assertThrows(
            IOException.class, () -> save(new VolumeFilePath("/dir/tree"), DIRECTORY, true));
    assertTrue(String.valueOf(error.getMessage()).contains("free some space"), error.getMessage());
    assertFalse(Files.exists(saved));
  }

  @Test
  void passesOddNameToCommand() {
    assertEquals(
        new CommandRunner.Exited(0, "losing", ""),
        RawPaths.run(
            RUNNER,
            Duration.ofSeconds(10),
            List.of("cat"),
            List.of(RawPaths.bytes(RawPaths.resolve(brick, ODD)))));
  }

  private void overwrite(int exitCode, String output) throws IOException {
    CommandRunner gluster =
        new ScriptedCommandRunner()
            .respond(
                "source-brick 10.0.0.2:/brick", new CommandRunner.Exited(exitCode, output, ""));
    new SplitBrainJobs(root, gluster, (_, _) -> {})
        .overwrite(
            new BackgroundJob.OverwriteVersions(
                new VolumeName("docker"),
                new TreeMap<>(
                    Map.of(
                        PI2,
                        new BackgroundJob.OverwriteVersions.Source(new PeerId("peer"), BRICK))),
                List.of(new SplitBrainChoice(ODD, FILE, false, PI2))));
  }

  @Test
  void acceptsResolvedFileAndReportsOtherFailures() throws IOException {
    overwrite(123, "Healing gfid:" + FILE + " failed: File not in split-brain.\n");

    IOException error =
        assertThrows(
            IOException.class, () -> overwrite(0, "All the bricks should be up for file /x\n"));
    assertEquals(
        "Gluster cannot resolve " + ODD + ": All the bricks should be up for file /x",
        error.getMessage());
  }
}
