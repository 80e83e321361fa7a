package org.personalcontainers.gluster.brick;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.BrickFileReport.ChangeType;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.status.ShardChecksums;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.volume.Gfid;

/**
 * The copy of a block volume's image in a local brick. Shard 0 is the image's own file, and shard N
 * is {@code .shard/GFID.N}. An image from before sharding is one file, whose ranges count as
 * shards.
 */
public record BrickImage(CommandRunner runner, Path brick, BlockVolumeName volume) {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final Duration DISK_TIMEOUT = Duration.ofMinutes(10);
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final String DIRTY = "trusted.afr.dirty";
  private static final String SIZE = "trusted.glusterfs.shard.file-size";

  /** Where the bytes of a shard are. */
  private record Extent(Path file, long offset) {}

  private Path base() {
    return brick.resolve(volume.imageName());
  }

  /** Reads Gluster's index of the files with an unfinished write. Throws unless this is a brick. */
  public DirtyShards dirtyShards() throws IOException {
    BrickHandles handles = new BrickHandles(brick);
    List<Path> dirty = new ArrayList<>();
    Path indexes = brick.resolve(BrickHandles.METADATA + "/indices");
    // A volume with one brick has no such index.
    if (Files.isDirectory(indexes) && Files.notExists(indexes.resolve("dirty"))) {
      return DirtyShards.NONE;
    }
    try (Stream<Path> index = Files.list(indexes.resolve("dirty"))) {
      for (String name :
          index.map(entry -> String.valueOf(entry.getFileName())).filter(Gfid::isValid).toList()) {
        dirty.add(handles.locate(new Gfid(name)));
      }
    }
    if (dirty.isEmpty() || Files.notExists(base())) {
      return DirtyShards.NONE;
    }
    Gfid gfid = gfid(xattrs(base()));
    Pattern shard = Pattern.compile("/" + gfid + "\\.(\\d+)");
    SortedSet<Integer> numbers = new TreeSet<>();
    if (dirty.contains(handles.locate(gfid))) {
      numbers.add(0);
    }
    // Gluster records the parent and the name of each file.
    shard
        .matcher(recordedPaths(dirty))
        .results()
        .forEach(match -> numbers.add(Integer.valueOf(match.group(1))));
    return new DirtyShards(numbers);
  }

  /**
   * Reads a shard from the disk.
   *
   * @param scratch a directory in memory
   */
  public ShardChecksums checksums(int shard, Path scratch) throws IOException {
    int[] blocks = new int[ShardChecksums.BLOCKS];
    if (Files.isDirectory(brick.resolve(BrickHandles.METADATA)) && Files.notExists(base())) {
      return ShardChecksums.of(blocks, 0, ShardChecksums.State.PENDING_HEAL);
    }
    Map<String, String> image = xattrs(base());
    Extent extent = extent(image, shard);
    Path copy = Files.createTempFile(scratch, "personal-containers-shard-", "");
    try {
      copy(extent, copy);
      checksum(copy, blocks);
    } catch (IOException e) {
      return ShardChecksums.failed(String.valueOf(e.getMessage()));
    } finally {
      Files.delete(copy);
    }
    long size =
        image.containsKey(SIZE)
            ? HexFormat.fromHexDigitsToLong(image.getOrDefault(SIZE, ""), 0, 16)
            : Files.size(base());
    return ShardChecksums.of(blocks, size, state(extent));
  }

  /**
   * Writes each shard to a file that has its number as the name. The directory appears when it is
   * complete.
   */
  public void save(SortedSet<Integer> shards, Path directory, boolean isKept) throws IOException {
    if (Files.notExists(directory)) {
      Path partial = Path.of(directory + ".partial");
      Files.createDirectories(
          partial,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      Map<String, String> image = xattrs(base());
      for (int shard : shards) {
        Extent extent = extent(image, shard);
        if (state(extent) == ShardChecksums.State.PENDING_HEAL) {
          throw new IOException(
              "shard " + shard + " is pending heal; try again when the heal has finished");
        }
        if (isKept && Files.notExists(extent.file())) {
          throw new IOException("this copy lacks shard " + shard + "; keep that of another node");
        }
        Path target = partial.resolve(Integer.toString(shard));
        copy(extent, target);
        run(DISK_TIMEOUT, "truncate", "--size=" + BlockVolumeName.SHARD_BYTES, target.toString());
      }
      sync(partial);
      Files.move(partial, directory);
    }
    sync(directory);
  }

  private void sync(Path directory) throws IOException {
    run(DISK_TIMEOUT, "sync", "--file-system", directory.toString());
  }

  private String run(Duration timeout, String... command) throws IOException {
    return runner.run(timeout, List.of(command)).orThrow();
  }

  private Extent extent(Map<String, String> image, int shard) {
    return shard == 0 || !image.containsKey(SIZE)
        ? new Extent(base(), shard * BlockVolumeName.SHARD_BYTES)
        : new Extent(brick.resolve(".shard/" + gfid(image) + "." + shard), 0);
  }

  /** Bypasses the page cache, like the brick. A shard that does not exist is not copied. */
  private void copy(Extent extent, Path target) throws IOException {
    if (!Files.notExists(extent.file())) {
      run(
          DISK_TIMEOUT,
          "ionice",
          "--ignore",
          "--class=idle",
          "dd",
          "if=" + extent.file(),
          "of=" + target,
          "bs=1M",
          "skip=" + extent.offset(),
          "count=" + BlockVolumeName.SHARD_BYTES,
          "iflag=direct,skip_bytes,count_bytes",
          "status=none");
    }
  }

  /** What the file lacks counts as zeros. */
  private static void checksum(Path file, int[] blocks) throws IOException {
    byte[] block = new byte[ShardChecksums.BLOCK_BYTES];
    CRC32C crc = new CRC32C();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      for (int i = 0; i < blocks.length; i++) {
        Arrays.fill(block, in.readNBytes(block, 0, block.length), block.length, (byte) 0);
        crc.reset();
        crc.update(block);
        blocks[i] = (int) crc.getValue();
      }
    }
  }

  /**
   * A new brick gets a shard only when the directory is healed, which the other bricks record
   * there.
   */
  private ShardChecksums.State state(Extent extent) throws IOException {
    Set<String> marks = marks(extent.file(), ChangeType.DATA);
    boolean dirty = marks.remove(DIRTY);
    for (Path directory : List.of(brick, brick.resolve(".shard"))) {
      marks.addAll(marks(directory, ChangeType.ENTRY));
    }
    marks.remove(DIRTY);
    return !marks.isEmpty()
        ? ShardChecksums.State.PENDING_HEAL
        : dirty ? ShardChecksums.State.DIRTY : ShardChecksums.State.CLEAN;
  }

  /**
   * Returns the attributes whose counter is not 0. The one for data is the first of three, and that
   * for entries the last.
   */
  private Set<String> marks(Path file, ChangeType type) throws IOException {
    Map<String, String> marks = Files.notExists(file) ? new TreeMap<>() : xattrs(file);
    marks
        .entrySet()
        .removeIf(it ->
            !it.getKey().startsWith("trusted.afr.")
                || it.getValue().startsWith("00000000", type == ChangeType.DATA ? 0 : 16));
    return new TreeSet<>(marks.keySet());
  }

  private static Gfid gfid(Map<String, String> xattrs) {
    return Gfid.fromHex(xattrs.getOrDefault("trusted.gfid", ""));
  }

  private Map<String, String> xattrs(Path file) throws IOException {
    Map<String, String> values = new TreeMap<>();
    run(
            TIMEOUT,
            "getfattr",
            "-d",
            "-m",
            "^trusted\\.",
            "-e",
            "hex",
            "--absolute-names",
            file.toString())
        .lines()
        .map(line -> line.split("=0x", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.put(pair[0], pair[1]));
    if (!values.containsKey("trusted.gfid")) {
      throw new IOException(file + " is not in a brick");
    }
    return values;
  }

  /** Skips a file that no longer exists. */
  private String recordedPaths(List<Path> files) throws IOException {
    List<String> command =
        List.of(
            "getfattr",
            "-d",
            "-m",
            "^trusted\\.gfid2path\\.",
            "-e",
            "text",
            "--absolute-names",
            "--");
    if (RawPaths.run(runner, TIMEOUT, command, files.stream().map(RawPaths::bytes).toList())
            instanceof CommandRunner.Exited(int code, String output, String errors)
        && (code == 0
            || (code == 123
                && errors.lines().allMatch(line -> line.endsWith("No such file or directory"))))) {
      return output;
    }
    throw new IOException("cannot read the attributes of " + files.getFirst());
  }
}
