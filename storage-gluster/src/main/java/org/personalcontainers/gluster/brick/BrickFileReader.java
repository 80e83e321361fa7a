package org.personalcontainers.gluster.brick;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.status.BrickFileReport.ChangeType;
import org.personalcontainers.core.status.BrickFileReport.Copy;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * Reads the copies of files in a local brick, with the changes that Gluster has recorded on them.
 */
public final class BrickFileReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final int MAX_ENTRIES = 2000;
  private static final Pattern SHARD = Pattern.compile("/\\.shard/(.{36})(\\.\\d+)");
  private static final String PENDING = "trusted.afr.";
  private static final List<ChangeType> COUNTERS =
      List.of(ChangeType.DATA, ChangeType.METADATA, ChangeType.ENTRY);
  private static final List<String> GETFATTR =
      List.of(
          "getfattr",
          "-h",
          "-d",
          "-m",
          "^trusted\\.(gfid|afr\\.)",
          "-e",
          "hex",
          "--absolute-names",
          "--");

  private final CommandRunner runner;
  private final Path brick;
  private final BrickHandles handles;
  private final List<Copy> copies = new ArrayList<>();
  private boolean complete = true;

  /** A file to read, and its directory if it is reported as an entry. */
  private record Target(Path file, Optional<Gfid> parent) {}

  private BrickFileReader(CommandRunner runner, Path brick) {
    this.runner = runner;
    this.brick = brick;
    this.handles = new BrickHandles(brick);
  }

  /** Throws unless glusterd knows the directory as a brick of the volume. */
  public static BrickFileReport read(Path root, CommandRunner runner, BrickFileReport.Query query)
      throws IOException {
    String client =
        BrickDefinition.read(root, query.volume(), query.host(), query.brick()).client();
    Path brick = root.resolve(query.brick().value().substring(1));
    BrickFileReader reader = new BrickFileReader(runner, brick);
    reader.read(query.files().isEmpty() ? reader.index() : reader.withEntries(query.files()));
    long freeBytes = Files.getFileStore(brick.resolve("..")).getUsableSpace();
    return new BrickFileReport(client, freeBytes, reader.copies, reader.complete);
  }

  private List<Target> index() throws IOException {
    List<Target> targets = new ArrayList<>();
    for (Path name :
        firstNames(brick.resolve(BrickHandles.HEAL_INDEX), BrickFileReport.MAX_FILES)) {
      if (Gfid.isValid(name.toString())) {
        targets.add(new Target(handles.locate(new Gfid(name.toString())), Optional.empty()));
      }
    }
    return targets;
  }

  /** Gluster's index of changed entries has the relevant names even if a directory is too large. */
  private List<Target> withEntries(List<Gfid> files) throws IOException {
    List<Target> targets = new ArrayList<>();
    for (Gfid gfid : files) {
      Path file = handles.locate(gfid);
      targets.add(new Target(file, Optional.empty()));
      if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
        int limit = Math.max(0, MAX_ENTRIES - targets.size()) / 2;
        SortedSet<Path> names = firstNames(file, limit);
        names.addAll(
            firstNames(
                brick.resolve(BrickHandles.METADATA + "/indices/entry-changes/" + gfid), limit));
        names.forEach(name -> targets.add(new Target(file.resolve(name), Optional.of(gfid))));
      }
    }
    return targets;
  }

  /** Sorts the names, so that all bricks report the same ones if there are too many. */
  private SortedSet<Path> firstNames(Path directory, int limit) throws IOException {
    TreeSet<Path> names = new TreeSet<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        if (names.add(entry.getFileName()) && names.size() > limit) {
          names.pollLast();
          complete = false;
        }
      }
    } catch (NoSuchFileException e) {
      // Gluster creates an index with its first entry.
    }
    return names;
  }

  private void read(List<Target> targets) throws IOException {
    List<byte[]> paths = targets.stream().map(target -> RawPaths.bytes(target.file())).toList();
    Map<String, Deque<Map<String, String>>> xattrs = parse(getfattr(paths));
    for (int i = 0; i < targets.size(); i++) {
      Map<String, String> values =
          xattrs.getOrDefault(new String(paths.get(i), UTF_8), new ArrayDeque<>()).poll();
      try {
        if (values != null && values.containsKey("trusted.gfid")) {
          copies.add(copy(targets.get(i), values));
        }
      } catch (NoSuchFileException e) {
        // A client has just deleted it.
      }
    }
  }

  /** The command fails if one of the files no longer exists. */
  private String getfattr(List<byte[]> paths) throws IOException {
    return switch (RawPaths.run(runner, TIMEOUT, GETFATTR, paths)) {
      case CommandRunner.Exited(int exit, String out, _) when exit == 0 || exit == 123 -> out;
      case CommandRunner.Exited exited ->
          throw new IOException("getfattr failed: " + exited.stderr().strip());
      case CommandRunner.Failed failed -> throw new IOException(failed.reason());
    };
  }

  /** Returns the hexadecimal values by file. Names with invalid UTF-8 can look the same. */
  private static Map<String, Deque<Map<String, String>>> parse(String output) {
    Map<String, Deque<Map<String, String>>> files = new HashMap<>();
    Map<String, String> values = new TreeMap<>();
    for (String line : output.lines().toList()) {
      if (line.startsWith("# file: ")) {
        values = new TreeMap<>();
        files.computeIfAbsent(unescape(line.substring(8)), _ -> new ArrayDeque<>()).add(values);
      } else if (line.contains("=0x")) {
        String[] pair = line.split("=0x", 2);
        values.put(pair[0], pair[1]);
      }
    }
    return files;
  }

  /** In getfattr's output, a backslash always starts an octal escape. */
  private static String unescape(String name) {
    String bytes = new String(name.getBytes(UTF_8), StandardCharsets.ISO_8859_1);
    return new String(bytes.translateEscapes().getBytes(StandardCharsets.ISO_8859_1), UTF_8);
  }

  private Copy copy(Target target, Map<String, String> xattrs) throws IOException {
    Gfid gfid = Gfid.fromHex(xattrs.getOrDefault("trusted.gfid", ""));
    List<BrickFileReport.Outdated> outdated = new ArrayList<>();
    xattrs.forEach((name, counters) -> {
      for (ChangeType type : COUNTERS) {
        if (name.startsWith(PENDING)
            && !counters.startsWith("00000000", 8 * COUNTERS.indexOf(type))) {
          outdated.add(new BrickFileReport.Outdated(name.substring(PENDING.length()), type));
        }
      }
    });
    return new Copy(
        gfid,
        target.parent(),
        path(target.file(), gfid, xattrs),
        attributes(target.file()),
        outdated);
  }

  /** A handle has the xattr {@code PARENT/NAME}, unless the file is older than Gluster 3.12. */
  private VolumeFilePath path(Path file, Gfid gfid, Map<String, String> xattrs) throws IOException {
    if (!file.startsWith(brick.resolve(BrickHandles.METADATA))) {
      return VolumeFilePath.of(RawPaths.bytes(Path.of("/").resolve(brick.relativize(file))));
    }
    for (Map.Entry<String, String> xattr : xattrs.entrySet()) {
      if (xattr.getKey().startsWith("trusted.gfid2path.")) {
        byte[] link = HexFormat.of().parseHex(xattr.getValue());
        Optional<VolumeFilePath> parent =
            handles.directoryPath(new Gfid(new String(link, 0, 36, StandardCharsets.US_ASCII)));
        if (parent.isPresent()) {
          return withImageName(
              parent.get().append(VolumeFilePath.of(Arrays.copyOfRange(link, 36, link.length))));
        }
      }
    }
    return new VolumeFilePath("/gfid:" + gfid);
  }

  /** Names a shard after its image, such as {@code /blog_db.img.7}. */
  private VolumeFilePath withImageName(VolumeFilePath path) throws IOException {
    Matcher shard = SHARD.matcher(path.value());
    if (shard.matches() && Gfid.isValid(shard.group(1))) {
      Path base = handles.locate(new Gfid(shard.group(1)));
      try (DirectoryStream<Path> images = Files.newDirectoryStream(brick, "*.img")) {
        for (Path image : images) {
          if (Files.exists(base) && Files.isSameFile(image, base)) {
            return new VolumeFilePath("/" + image.getFileName() + shard.group(2));
          }
        }
      }
    }
    return path;
  }

  private static BrickFileReport.Attributes attributes(Path file) throws IOException {
    Map<String, Object> stat =
        Files.readAttributes(file, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
    BasicFileAttributes basic =
        Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    ToLongFunction<String> number =
        name -> Integer.toUnsignedLong((Integer) stat.getOrDefault(name, 0));
    return new BrickFileReport.Attributes(
        type(basic),
        basic.size(),
        basic.lastModifiedTime().toInstant(),
        String.format(Locale.ROOT, "%04o", number.applyAsLong("mode") & 07777),
        number.applyAsLong("uid"),
        number.applyAsLong("gid"));
  }

  private static BrickFileReport.FileType type(BasicFileAttributes file) {
    if (file.isDirectory()) {
      return BrickFileReport.FileType.DIRECTORY;
    }
    if (file.isSymbolicLink()) {
      return BrickFileReport.FileType.SYMLINK;
    }
    return file.isRegularFile() ? BrickFileReport.FileType.FILE : BrickFileReport.FileType.OTHER;
  }
}
