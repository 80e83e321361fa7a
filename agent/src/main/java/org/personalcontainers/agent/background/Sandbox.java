package org.personalcontainers.agent.background;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs programs on files that a container controls. The container can replace a directory with a
 * link at any time, and a SQLite journal can name any file, so the programs see nothing else. It
 * can also create device files, so those do not work.
 */
record Sandbox(List<Path> directories) {
  /** The new root covers a directory that exists on every node, and only in its own namespace. */
  private static final String SCRIPT =
      """
      root=/run/personal-containers
      mount -t tmpfs sandbox $root; cd $root; mkdir usr dev tmp; touch dev/null
      mount -o bind,ro /usr usr; mount --bind /dev/null dev/null
      for link in bin lib lib64; do [ ! -L /$link ] || cp -P /$link .; done
      while [ "$1" != -- ]; do mkdir -p ".$1"; mount -o bind,nodev,nosuid "$1" ".$1"; shift; done
      shift
      exec chroot . "$@"
      """;

  String[] command(String... program) {
    return Stream.of(
            Stream.of("unshare", "--mount", "sh", "-ec", SCRIPT, "sh"),
            directories.stream().map(Path::toString),
            Stream.of("--"),
            Stream.of(program))
        .flatMap(words -> words)
        .toArray(String[]::new);
  }
}
