package org.personalcontainers.cli.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;

/** Runs this machine's tar, with options that GNU tar and BSD tar both have. */
final class LocalTar implements AutoCloseable {
  private final Process process;
  private final Thread errors;

  LocalTar(CliConsole console, String... arguments) {
    var builder =
        new ProcessBuilder(Stream.concat(Stream.of("tar"), Stream.of(arguments)).toList());
    // macOS would add a file with the extended attributes of each file.
    builder.environment().put("COPYFILE_DISABLE", "1");
    try {
      process = builder.start();
    } catch (IOException e) {
      throw CliException.failed("cannot run tar: " + e.getMessage())
          .withHint("install it on this machine");
    }
    errors =
        Thread.ofPlatform()
            .daemon()
            .start(() -> process.errorReader().lines().forEach(console.err()::println));
  }

  InputStream output() {
    return process.getInputStream();
  }

  OutputStream input() {
    return process.getOutputStream();
  }

  /** Throws unless tar succeeds. */
  void await() throws IOException {
    try {
      errors.join();
      if (process.waitFor() != 0) {
        throw new IOException("tar has failed, so nothing was copied; see its output above");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
