package org.personalcontainers.core.spec.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;

/** Validates volume paths against each other and against system directories. */
record MountAndBrickPathValidator(ParseContext context) {
  /** Directories whose existing content a mount would hide. */
  private static final Set<String> SHARED_DIRECTORIES =
      Set.of("/home", "/media", "/mnt", "/opt", "/root", "/srv", "/usr", "/var", "/var/lib");

  /** Directories that must not contain mount points or bricks. */
  private static final List<HostPath> SYSTEM =
      Stream.of(
              "/bin",
              "/boot",
              "/dev",
              "/etc",
              "/lib",
              "/lib64",
              "/proc",
              "/run",
              "/sbin",
              "/sys",
              "/tmp",
              "/usr",
              "/var/lib/docker",
              "/var/lib/containerd",
              "/var/lib/glusterd",
              "/var/lib/personal-containers",
              "/var/lib/personal-containers-storage",
              "/var/log",
              "/var/run",
              "/var/tmp")
          .map(HostPath::new)
          .toList();

  void validate(List<PartialVolumeSpec> volumes) {
    List<PathUse> previous = new ArrayList<>();
    for (PathUse path : volumes.stream().flatMap(MountAndBrickPathValidator::pathsOf).toList()) {
      checkSystem(path);
      previous.stream()
          .filter(other -> conflicts(other, path))
          .findFirst()
          .ifPresent(other -> reject(other, path));
      previous.add(path);
    }
  }

  private static Stream<PathUse> pathsOf(PartialVolumeSpec volume) {
    String name = volume.name().map(VolumeName::value).orElse("media");
    Optional<PathUse> mount =
        volume
            .mount()
            .filter(_ -> !name.equals(BlockVolumeName.STORE.value()))
            .map(path -> new PathUse(volume.path(), name, Purpose.MOUNT, path));
    Optional<PathUse> bricks =
        volume.brickRoot().map(path -> new PathUse(volume.path(), name, Purpose.BRICKS, path));
    return Stream.concat(mount.stream(), bricks.stream());
  }

  private void checkSystem(PathUse use) {
    boolean shared = SHARED_DIRECTORIES.contains(use.path().value());
    Optional<HostPath> system = SYSTEM.stream().filter(use.path()::isWithin).findFirst();
    if (shared || system.isPresent()) {
      context.add(
          use.key(),
          use.path()
              + (system.isPresent()
                  ? " is a system path"
                  : " is a standard directory that other software uses"),
          "use a dedicated directory, such as " + use.example());
    }
  }

  private static boolean conflicts(PathUse first, PathUse second) {
    return first.path().isWithin(second.path()) || second.path().isWithin(first.path());
  }

  private void reject(PathUse first, PathUse second) {
    if (context.isExplicit(first.key()) && !context.isExplicit(second.key())) {
      rejectExplicit(second, first);
    } else {
      rejectExplicit(first, second);
    }
  }

  private void rejectExplicit(PathUse other, PathUse explicit) {
    context.add(
        explicit.key(),
        explicit.path() + relation(other, explicit) + " the " + other.description(),
        "use a separate directory, such as " + explicit.example());
  }

  private static String relation(PathUse first, PathUse second) {
    if (first.path().equals(second.path())) {
      return " is also";
    }
    return second.path().isWithin(first.path()) ? " is within" : " contains";
  }

  private enum Purpose {
    MOUNT("mount", "/srv/", "/data/"),
    BRICKS("bricks", "/gluster/volumes/", "/bricks/");

    private final String key;
    private final String preferred;
    private final String alternative;

    Purpose(String key, String preferred, String alternative) {
      this.key = key;
      this.preferred = preferred;
      this.alternative = alternative;
    }
  }

  private record PathUse(KeyPath volume, String name, Purpose purpose, HostPath path) {
    KeyPath key() {
      return volume.key(purpose.key);
    }

    String description() {
      return purpose.key + " path of " + volume + " (" + path + ")";
    }

    /** Returns an example path that differs from the current one. */
    String example() {
      boolean taken = path.value().startsWith(purpose.preferred);
      String parent = taken ? purpose.alternative : purpose.preferred;
      return purpose == Purpose.MOUNT ? parent + name : parent.substring(0, parent.length() - 1);
    }
  }
}
