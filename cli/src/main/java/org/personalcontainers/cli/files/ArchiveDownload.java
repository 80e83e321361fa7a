package org.personalcontainers.cli.files;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.StackFileApi;

/** Unpacks a path of a mount into a temporary directory, and then moves the files into place. */
record ArchiveDownload(RemotePath source) {
  /** Returns the size of the archive. */
  long to(Path target) throws IOException {
    boolean isDirectory = Files.isDirectory(target);
    Path parent =
        isDirectory
            ? target.toRealPath()
            : Objects.requireNonNull(target.toAbsolutePath().getParent());
    if (!Files.isDirectory(parent)) {
      throw CliException.invalidInput("no such directory: " + parent);
    }
    String name = source.path().replaceFirst("/+\\z", "").replaceFirst("(?s).*/", "");
    Path temporary = Files.createTempDirectory(parent, ".pcctl-cp-");
    Thread cleanUp = new Thread(() -> delete(temporary));
    Runtime.getRuntime().addShutdownHook(cleanUp);
    try {
      long bytes = unpack(temporary);
      removePrivileges(temporary);
      for (Path entry : children(temporary)) {
        // A later copy to the same target would follow the link.
        if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
            && !Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
          throw new IOException("it is a link or a special file");
        }
        move(entry, isDirectory ? parent.resolve(name).normalize() : target);
      }
      return bytes;
    } finally {
      delete(temporary);
      Runtime.getRuntime().removeShutdownHook(cleanUp);
    }
  }

  private long unpack(Path directory) throws IOException {
    CopyProgress progress = new CopyProgress(source.cli(), 0);
    AtomicLong bytes = new AtomicLong();
    try (RemotePath.Use _ = source.prepare(FileTransfers.Space.NONE);
        LocalTar tar =
            new LocalTar(
                source.cli().console(),
                "-x",
                "-p",
                "--numeric-owner",
                "-f",
                "-",
                "-C",
                directory.toString())) {
      OutputStream counting =
          new FilterOutputStream(tar.input()) {
            @Override
            public void write(byte[] data, int offset, int length) throws IOException {
              out.write(data, offset, length);
              progress.show(bytes.addAndGet(length));
            }
          };
      source
          .cli()
          .client()
          .download(
              source.call(StackFileApi.DOWNLOAD_STACK_FILE).with(ApiParameters.ARCHIVE, true),
              counting);
      counting.close();
      tar.await();
    }
    progress.clear();
    return bytes.get();
  }

  /** Follows no link, because an earlier download of the app's files can have created it. */
  private static void move(Path from, Path to) throws IOException {
    if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)
        && Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
      for (Path child : children(from)) {
        move(child, to.resolve(from.relativize(child)));
      }
    } else {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static List<Path> children(Path directory) throws IOException {
    try (Stream<Path> children = Files.list(directory)) {
      return children.toList();
    }
  }

  /** The app must not get a device or a setuid program onto this machine. */
  private static void removePrivileges(Path directory) throws IOException {
    run("find \"$0\" -mindepth 2 \\( -type b -o -type c \\) -delete", directory);
    run("find \"$0\" -type f \\( -perm -4000 -o -perm -2000 \\) -exec chmod ug-s {} +", directory);
  }

  private void delete(Path directory) {
    try {
      run("find \"$0\" -type d ! -perm -700 -exec chmod u+rwx {} \\; ; rm -rf \"$0\"", directory);
    } catch (IOException e) {
      source.cli().warn("cannot delete " + directory + ": " + e.getMessage());
    }
  }

  private static void run(String script, Path directory) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", script, directory.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(output.strip().replaceAll("\\p{Cc}", " "));
    }
  }
}
