package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Copies a directory with rsync: owners, modes, ACLs, extended attributes, links and holes. */
record FileTreeCopy(Path from, Path to, JobContext context) {
  /** The filters omit attributes that belong to a file system or a host, and not to the file. */
  private static final List<String> RSYNC =
      List.of(
          "rsync",
          "--archive",
          "--hard-links",
          "--acls",
          "--xattrs",
          "--numeric-ids",
          "--filter=-x system.*",
          "--filter=-x security.selinux",
          "--filter=-x trusted.g[lf]*",
          "--filter=-x trusted.afr.*",
          "--filter=-x btrfs.*");

  /** After a power cut, a file can have the right size and time without its content. */
  void copy() throws IOException {
    rsync("--ignore-times", "--inplace", "--sparse");
  }

  /** Reads all files on both sides. Gluster's bricks can disagree on the times of directories. */
  void verify() throws IOException {
    Optional<String> difference =
        rsync(
                "--dry-run",
                "--checksum",
                "--delete",
                "--omit-dir-times",
                "--omit-link-times",
                "--out-format=%i %n")
            .lines()
            .findFirst();
    if (difference.isPresent()) {
      throw new IOException("the copy differs from the source; rsync reports: " + difference.get());
    }
  }

  private String rsync(String... options) throws IOException {
    List<String> argv = new ArrayList<>(RSYNC);
    argv.addAll(List.of(options));
    argv.addAll(List.of(from + "/", to + "/"));
    return context.run(argv.toArray(String[]::new));
  }
}
