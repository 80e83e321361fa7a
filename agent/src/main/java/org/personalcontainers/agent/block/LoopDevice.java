package org.personalcontainers.agent.block;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;

/** The kernel's block device for one image. */
record LoopDevice(NodeFileSystem files, CommandRunner runner, String path) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  long sizeBytes() throws IOException {
    return 512 * Long.parseLong(files.readPseudoFile(sysfs("size")).strip());
  }

  /** Makes the device as large as its image. */
  void updateSize() throws IOException {
    run("losetup", "--set-capacity", path);
  }

  boolean usesDirectIo() throws IOException {
    return files.readPseudoFile(sysfs("loop/dio")).strip().equals("1");
  }

  /** The kernel reuses loop devices, so this one may now belong to another file. */
  boolean isBackedBy(BlockVolumeName volume) throws IOException {
    return backingFile().filter(file -> file.contains("/" + volume.imageName())).isPresent();
  }

  boolean isBackedByOtherThan(BlockVolumeName volume) throws IOException {
    return backingFile().isPresent() && !isBackedBy(volume);
  }

  private Optional<String> backingFile() throws IOException {
    try {
      return Optional.of(files.readPseudoFile(sysfs("loop/backing_file")));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Limits the device's unwritten pages, so that a large copy neither takes the memory that Gluster
   * needs to write them, nor outruns the volume's growth. Turns off discard, with which fstrim
   * would give the image's space back to the bricks, and returns whether that worked. A container
   * node can change none of these.
   */
  boolean tune() {
    set("bdi/max_ratio", "10");
    set("bdi/strict_limit", "1");
    return set("queue/discard_max_bytes", "0");
  }

  private boolean set(String attribute, String value) {
    return runner.run(TIMEOUT, List.of("tee", sysfs(attribute)), value).succeeded();
  }

  /**
   * Writes each shard to all bricks that are online, which also marks the others as outdated. A
   * later heal can therefore not change what the file system has read.
   */
  void rewriteShards(DirtyShards dirty, Optional<HostPath> saved) throws IOException {
    for (int shard : dirty.numbers()) {
      writeShard(shard, path, shard, "iflag=direct");
    }
    // Writes the saved shards only once; a second write would undo the repairs of e2fsck.
    if (saved.isPresent() && !files.exists(saved.get() + ".applied")) {
      List<String> names = files.list(saved.get().value());
      if (names.isEmpty()) {
        throw new IOException("the saved shards in " + saved.get() + " are missing");
      }
      for (String name : names) {
        writeShard(Integer.parseInt(name), saved.get().resolve(name).value(), 0, "iflag=fullblock");
      }
      files.write(saved.get() + ".applied", "");
    }
  }

  /** A shard beyond the end remains from an interrupted growth, and has no data. */
  private void writeShard(int shard, String source, int sourceShard, String readMode)
      throws IOException {
    long offset = shard * BlockVolumeName.SHARD_BYTES;
    long bytes = Math.min(BlockVolumeName.SHARD_BYTES, sizeBytes() - offset);
    if (bytes > 0) {
      run(
          "dd",
          "if=" + source,
          "of=" + path,
          "bs=4M",
          "skip=" + sourceShard * BlockVolumeName.SHARD_BYTES,
          "seek=" + offset,
          "count=" + bytes,
          readMode + ",skip_bytes,count_bytes",
          "oflag=direct,seek_bytes",
          "conv=notrunc,fsync");
    }
  }

  private String sysfs(String attribute) {
    return path.replace("/dev/", "/sys/block/") + "/" + attribute;
  }

  private void run(String... argv) throws IOException {
    runner.runChecked(TIMEOUT, List.of(argv));
  }
}
