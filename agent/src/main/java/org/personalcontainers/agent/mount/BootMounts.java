package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.value.HostPath;

/**
 * Finds the mount points that the system mounts at boot: entries in {@code /etc/fstab}, and enabled
 * mount units that the agent did not write.
 */
record BootMounts(NodeFileSystem files) {
  private static final String FSTAB = "/etc/fstab";
  private static final Pattern WHITESPACE = Pattern.compile("[ \\t]+");
  private static final Pattern TRAILING_SLASHES = Pattern.compile("/+$");
  private static final Pattern DEPENDENCY_DIRECTORY = Pattern.compile(".+\\.(wants|requires)");

  /** Returns the boot mount points that are not currently mounted. */
  SortedSet<HostPath> missingFrom(MountTable table) throws IOException {
    SortedSet<HostPath> mountPoints = mountPoints();
    mountPoints.removeIf(mountPoint -> table.at(mountPoint).isPresent());
    return mountPoints;
  }

  private SortedSet<HostPath> mountPoints() throws IOException {
    TreeSet<HostPath> mountPoints = new TreeSet<>();
    files
        .read(FSTAB)
        .orElse("")
        .lines()
        .forEach(line -> parseFstabLine(line).ifPresent(mountPoints::add));
    for (String unit : enabledUnits()) {
      parseForeignUnit(files.read(SystemdClient.UNIT_DIRECTORY + unit).orElse(""))
          .ifPresent(mountPoints::add);
    }
    return mountPoints;
  }

  private static Optional<HostPath> parseFstabLine(String line) {
    String[] fields = WHITESPACE.split(line.strip());
    boolean isEntry = fields.length >= 3 && !fields[0].startsWith("#");
    // A path with an escaped space cannot contain any path that the agent manages.
    return isEntry && !fields[1].contains("\\") && !(fields.length > 3 && isNoAuto(fields[3]))
        ? MountTable.parsePath(TRAILING_SLASHES.matcher(fields[1]).replaceFirst(""))
        : Optional.empty();
  }

  private static boolean isNoAuto(String options) {
    return List.of(options.split(",", -1)).contains("noauto");
  }

  private SortedSet<String> enabledUnits() throws IOException {
    TreeSet<String> enabled = new TreeSet<>();
    for (String directory : files.list(SystemdClient.UNIT_DIRECTORY)) {
      if (DEPENDENCY_DIRECTORY.matcher(directory).matches()) {
        files.list(SystemdClient.UNIT_DIRECTORY + directory).stream()
            .filter(name -> name.endsWith(".mount"))
            .forEach(enabled::add);
      }
    }
    return enabled;
  }

  private static Optional<HostPath> parseForeignUnit(String text) {
    return text.startsWith(MountUnit.HEADER) ? Optional.empty() : MountUnit.parseMountPoint(text);
  }
}
