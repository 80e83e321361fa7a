package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.agent.backup.Restic;

/**
 * Runs a program on files that a container controls. The container can replace a directory with a
 * link at any time, and can create devices. The program therefore sees only /usr and the given
 * paths, and the kernel follows no link and opens no device in the data.
 *
 * @param mounts pairs of a mount option and a path
 */
public record Sandbox(List<String> mounts) {
  /**
   * The shell enters a directory before it checks its path, so that no link can be swapped in
   * afterwards. The old root is unmounted, because it would keep detached volumes in use.
   */
  private static final String SCRIPT =
      """
      root=/run/personal-containers/sandbox
      mkdir -p $root; mount -t tmpfs sandbox $root; mkdir $root/tmp $root/old; ln -s old/proc $root/proc
      for link in bin sbin lib lib64; do [ ! -L /$link ] || cp -P /$link $root; done
      while [ "$1" != -- ]; do
        if [ -d "$2" ]; then
          cd -P "$2"; mkdir -p "$root$2"
          case $1 in *nosymfollow) [ "$(env pwd -P)" = "$2" ] || { echo "$2 has a symbolic link" >&2; exit 1; } ;; esac
          mount --no-canonicalize -o "bind,$1" . "$root$2"
        elif [ "${1%nosymfollow}" != "$1" ]; then
          echo "$2 is not a readable directory" >&2; exit 1
        elif [ -e "$2" ]; then
          mkdir -p "$root${2%/*}"; : > "$root$2"; mount -o "bind,$1" "$2" "$root$2"
        fi
        shift 2
      done
      shift; cd $root; pivot_root . old; cd /; umount --no-mtab --lazy /old
      exec "$@"
      """;

  private static final String UNTRUSTED = ",nodev,nosuid,nosymfollow";

  static final Sandbox EMPTY =
      new Sandbox(List.of("ro", "/usr", "rw", "/dev/null", "rw", "/dev/urandom"));

  /** Returns a sandbox that can read a directory of a container. Its path must have no links. */
  public static Sandbox reading(Path data) throws IOException {
    return EMPTY.withData("ro", data);
  }

  public static Sandbox writing(Path data) throws IOException {
    return EMPTY.andWriting(data);
  }

  Sandbox andWriting(Path data) throws IOException {
    return withData("rw", data);
  }

  /** A recursive bind mount would not pass the options on to a disk that is mounted in the data. */
  private Sandbox withData(String mode, Path data) throws IOException {
    Sandbox all = with(mode + UNTRUSTED, data);
    for (String line :
        new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), StandardCharsets.UTF_8)
            .lines()
            .toList()) {
      Path point = Path.of(line.split(" ", -1)[4].translateEscapes());
      if (point.startsWith(data) && !point.equals(data)) {
        all = all.with(mode + UNTRUSTED, point);
      }
    }
    return all;
  }

  private Sandbox with(String options, Path path) {
    return new Sandbox(
        Stream.concat(mounts.stream(), Stream.of(options, path.toString())).toList());
  }

  /** Returns a restic that runs here, and also sees what it needs for the repository. */
  Restic confine(Restic restic) {
    Sandbox all = this;
    for (Path path : Restic.SYSTEM_FILES) {
      all = all.with("ro", path);
    }
    for (Path path : restic.writablePaths()) {
      all = all.with("rw", path);
    }
    return restic.withPrefix(List.of(all.command()));
  }

  /** Returns the name of the program that a command runs, inside a sandbox or not. */
  static String program(String... command) {
    List<String> words = List.of(command);
    return words.contains(SCRIPT) ? words.get(words.indexOf("--") + 1) : words.getFirst();
  }

  /** An automount appears only in a namespace that follows the node's. */
  public String[] command(String... program) {
    return Stream.of(
            Stream.of("unshare", "--mount", "--propagation=slave", "sh", "-ec", SCRIPT, "sh"),
            mounts.stream(),
            Stream.of("--"),
            Stream.of(program))
        .flatMap(words -> words)
        .toArray(String[]::new);
  }
}
