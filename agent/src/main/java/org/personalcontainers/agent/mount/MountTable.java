package org.personalcontainers.agent.mount;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** The kernel's mount table. Reading it accesses no mount, so a dead mount cannot block it. */
public final class MountTable {
  public static final String GLUSTER = "fuse.glusterfs";

  private static final Pattern ESCAPED = Pattern.compile("\\\\([0-7]{3})");

  /** One line of the table. If several have the same mount point, the last one is visible. */
  public record MountEntry(
      String device, String root, String point, String type, String source, String options) {
    /** After an error, newer kernels still list an ext4 filesystem as rw, and add an option. */
    public boolean isReadOnly() {
      return Arrays.stream(options.split(",", -1))
          .anyMatch(List.of("ro", "emergency_ro", "shutdown")::contains);
    }

    /**
     * Returns whether this mounts a whole filesystem or subvolume, as opposed to a bind mount of a
     * directory.
     */
    private boolean isFilesystemRoot() {
      return root.equals("/") || List.of(options.split(",", -1)).contains("subvol=" + root);
    }

    /** Returns the common prefix of this mount's paths within the filesystem. */
    private String pathPrefix() {
      return root.equals("/") ? "" : root;
    }
  }

  private final List<MountEntry> entries;
  private final Map<String, MountEntry> visible = new LinkedHashMap<>();

  private MountTable(List<MountEntry> entries) {
    this.entries = entries;
    entries.forEach(entry -> visible.put(entry.point(), entry));
  }

  /** Parses the content of {@code /proc/<pid>/mountinfo}. */
  public static MountTable parse(String text) {
    List<MountEntry> entries = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      parseLine(line).ifPresent(entries::add);
    }
    return new MountTable(entries);
  }

  private static Optional<MountEntry> parseLine(String text) {
    List<String> fields = Arrays.asList(text.split(" ", -1));
    int dash = fields.indexOf("-");
    if (dash < 6 || fields.size() < dash + 3) {
      return Optional.empty();
    }
    return Optional.of(
        new MountEntry(
            fields.get(2),
            unescape(fields.get(3)),
            unescape(fields.get(4)),
            fields.get(dash + 1),
            unescape(fields.get(dash + 2)),
            unescape(fields.getLast())));
  }

  private static String unescape(String field) {
    return field.indexOf('\\') < 0
        ? field
        : ESCAPED.matcher(field).replaceAll(MountTable::character);
  }

  private static String character(MatchResult escape) {
    String character = String.valueOf((char) Integer.parseInt(escape.group(1), 8));
    return Matcher.quoteReplacement(character);
  }

  /**
   * Returns the mount points of all Gluster volumes, including those that the agent did not mount.
   */
  public List<HostPath> glusterMountPoints() {
    List<HostPath> mountPoints = new ArrayList<>();
    for (MountEntry entry : entries) {
      if (entry.type().equals(GLUSTER)) {
        parsePath(entry.point()).ifPresent(mountPoints::add);
      }
    }
    return mountPoints;
  }

  /** Returns what is mounted exactly at the mount point, if anything. */
  public Optional<MountStatus.Source> at(HostPath mountPoint) {
    return top(mountPoint.value()).map(this::source);
  }

  /**
   * Returns the device number of the mount. It is not reused while any process holds that
   * filesystem.
   */
  Optional<String> device(String mountPoint) {
    return top(mountPoint).map(MountEntry::device);
  }

  private Optional<MountEntry> top(String mountPoint) {
    return Optional.ofNullable(visible.get(mountPoint));
  }

  /** Returns the topmost entry of each mount point. */
  public Collection<MountEntry> visible() {
    return visible.values();
  }

  /**
   * Returns whether a container holds an earlier mount of the volume that is now mounted at the
   * mount point.
   *
   * @param containerEntry an entry of the container's mount table
   */
  public boolean isStale(HostPath mountPoint, MountEntry containerEntry) {
    return containerEntry.type().equals(GLUSTER)
        && at(mountPoint).equals(Optional.of(source(containerEntry)))
        && !device(mountPoint.value()).equals(Optional.of(containerEntry.device()));
  }

  /** Returns whether a container holds the directory that the mount now covers, or a part of it. */
  public boolean isUnderlyingDirectory(HostPath mountPoint, MountEntry containerEntry) {
    return beneath(mountPoint.value())
        .filter(entry -> entry.device().equals(containerEntry.device()))
        .filter(
            entry -> isWithin(containerEntry.root(), pathInFilesystem(entry, mountPoint.value())))
        .isPresent();
  }

  /**
   * Returns whether a process with that mount table has a bind mount of the directory or a part of
   * it.
   */
  boolean isBoundIn(HostPath directory, MountTable process) {
    return beneath(directory.value())
        .filter(disk ->
            process.entries.stream()
                .anyMatch(entry ->
                    entry.device().equals(disk.device())
                        && isWithin(entry.root(), pathInFilesystem(disk, directory.value()))))
        .isPresent();
  }

  /** Returns the mount that would be visible at the mount point if nothing were mounted there. */
  private Optional<MountEntry> beneath(String mountPoint) {
    return visible().stream()
        .filter(entry -> !entry.point().equals(mountPoint))
        .filter(entry -> entry.point().equals("/") || isWithin(mountPoint, entry.point()))
        .max(Comparator.comparingInt(entry -> entry.point().length()));
  }

  /** Returns the mount that holds a path without symbolic links. */
  public Optional<MountEntry> containing(String path) {
    return top(path).or(() -> beneath(path));
  }

  private static boolean isWithin(String path, String directory) {
    return (path + "/").startsWith(directory + "/");
  }

  /**
   * Returns the path relative to the filesystem's root, because the mount may expose only a
   * subdirectory.
   */
  private static String pathInFilesystem(MountEntry entry, String path) {
    boolean isRootMount = entry.point().equals("/");
    return join(entry.root(), isRootMount ? path : path.substring(entry.point().length()));
  }

  private MountStatus.Source source(MountEntry entry) {
    MountStatus.Source other = new MountStatus.Source.Other(entry.type() + " " + entry.source());
    try {
      return entry.type().equals(GLUSTER)
          ? new MountStatus.Source.Volume(volume(entry.source()))
          : bindSource(entry)
              .<MountStatus.Source>map(MountStatus.Source.Directory::new)
              .orElse(other);
    } catch (InvalidValueException e) {
      return other;
    }
  }

  /** Accepts "pi1:/data", and "pi1:data" from older GlusterFS clients. */
  private static VolumeName volume(String source) {
    String name = source.substring(source.lastIndexOf(':') + 1);
    return new VolumeName(name.startsWith("/") ? name.substring(1) : name);
  }

  /**
   * Finds the source of a bind mount through another mount of the same filesystem. A subvolume
   * mount is preferred, because the top level is rarely used directly.
   */
  private Optional<HostPath> bindSource(MountEntry bind) {
    return entries.stream()
        .filter(entry -> entry.device().equals(bind.device()))
        .filter(entry -> !entry.point().equals(bind.point()) && !entry.root().equals(bind.root()))
        .filter(entry -> entry.isFilesystemRoot() && isWithin(bind.root(), entry.pathPrefix()))
        .sorted(Comparator.comparingInt(entry -> -entry.root().length()))
        .map(entry -> join(entry.point(), bind.root().substring(entry.pathPrefix().length())))
        .flatMap(path -> parsePath(path).stream())
        .findFirst();
  }

  private static String join(String mountPoint, String path) {
    return mountPoint.equals("/") ? path : mountPoint + path;
  }

  public static Optional<HostPath> parsePath(String text) {
    return InvalidValueException.ifValid(() -> new HostPath(text));
  }
}
