package org.personalcontainers.gluster.brick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.operation.BackgroundJob.ChecksumBrick;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.value.HostPath;

final class BrickChecksumCalculatorTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private final Path first;
  private final Path second;

  BrickChecksumCalculatorTest(@TempDir Path root) throws IOException {
    first = brick(root.resolve("first"));
    second = brick(root.resolve("second"));
  }

  @Test
  void ignoresGlusterMetadata() throws IOException {
    Files.writeString(second.resolve(".glusterfs/health_check"), "1");

    assertEquals(checksums(first, 1), checksums(second, 1));
  }

  @Test
  void detectsChangedContentOfSameSize() throws IOException {
    Files.writeString(second.resolve("data/file"), "CONTENT");

    assertNotEquals(checksums(first, 1), checksums(second, 1));
  }

  @Test
  void detectsChangedModeAndLinkTarget() throws IOException {
    BrickChecksums original = checksums(first, 1);
    Files.setPosixFilePermissions(
        first.resolve("data"), PosixFilePermissions.fromString("rwx-w--w-"));
    Files.delete(second.resolve("link"));
    Files.createSymbolicLink(second.resolve("link"), Path.of("other"));

    assertNotEquals(original, checksums(first, 1));
    assertNotEquals(original, checksums(second, 1));
  }

  @Test
  void laterRoundsSkipOnlyRecentlyModifiedFiles() throws IOException {
    Path extra = Files.writeString(second.resolve("extra"), "new");

    Files.setLastModifiedTime(extra, FileTime.from(NOW.minusSeconds(1)));
    assertNotEquals(checksums(first, 1), checksums(second, 1));
    assertEquals(checksums(first, 2), checksums(second, 2));
    for (long offset : List.of(-60L, 3600L)) {
      Files.setLastModifiedTime(extra, FileTime.from(NOW.plusSeconds(offset)));
      assertNotEquals(checksums(first, 2), checksums(second, 2));
    }
  }

  private static Path brick(Path root) throws IOException {
    Files.createDirectories(root.resolve(".glusterfs"));
    Files.writeString(Files.createDirectories(root.resolve("data")).resolve("file"), "content");
    Files.createSymbolicLink(root.resolve("link"), Path.of("missing"));
    return root;
  }

  private static BrickChecksums checksums(Path brick, int round) throws IOException {
    ChecksumBrick job = new ChecksumBrick(new HostPath("/brick"), List.of(), round);
    return new BrickChecksumCalculator(job, brick, InstantSource.fixed(NOW))
        .calculate((_, _) -> {});
  }
}
