package org.personalcontainers.agent.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.personalcontainers.agent.background.Sandbox;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.http.AgentErrorException;

/**
 * A shell script that runs in a {@link Sandbox} of one mount. It gets the sandbox's directory as
 * {@code $0}, and the path in that directory as {@code $path}.
 */
final class FileScript implements AutoCloseable {
  private static final int NOT_FOUND = 44;
  private static final int MAX_ERROR_BYTES = 300;

  /** Arguments are in base64, because the JVM encodes them in the locale's character set. */
  private static final String PROLOGUE =
      """
      export LC_ALL=C; cd "$0"
      path=$(printf %s "$1" | base64 -d; echo x); path=${path%x}
      argument=$(printf %s "$2" | base64 -d; echo x); argument=${argument%x}
      require() { [ -e "$1" ] || [ -L "$1" ] || exit 44; }
      fail() { echo "$1" >&2; exit 1; }
      """;

  /** tar needs memory for each directory and link, and an app can create any number of them. */
  private static final List<String> LIMITS =
      List.of("prlimit", "--data=" + (512 << 20), "choom", "-n", "500", "--");

  private final Process process;
  private final FutureTask<String> errors;
  private volatile Optional<String> stopReason = Optional.empty();

  /**
   * Where a script works.
   *
   * @param root the mount, or the parent of a mount that is a single file
   * @param path relative to the root, such as "." or "./a/b"
   * @param isDetached whether the mount's volume is leaving this node, which a script would prevent
   */
  record Place(Path root, String path, boolean isSingleFile, BooleanSupplier isDetached) {
    static Place of(Path mount, String path, BooleanSupplier isDetached) throws IOException {
      if (Files.isDirectory(mount, LinkOption.NOFOLLOW_LINKS)) {
        return new Place(mount, "." + path, false, isDetached);
      }
      if (!path.isEmpty() || !Files.isRegularFile(mount, LinkOption.NOFOLLOW_LINKS)) {
        throw notFound();
      }
      return new Place(
          Objects.requireNonNull(mount.getParent()), "./" + mount.getFileName(), true, isDetached);
    }

    FileScript reading(String script, BooleanSupplier isLate) throws IOException {
      return new FileScript(command(Sandbox.reading(root), script, ""), isDetached, isLate);
    }

    FileScript writing(String script, String argument, BooleanSupplier isLate) throws IOException {
      return new FileScript(command(Sandbox.writing(root), script, argument), isDetached, isLate);
    }

    /** Runs a script that writes, and throws unless it succeeds. */
    void run(String script, String argument, BooleanSupplier isLate)
        throws IOException, InterruptedException {
      try (FileScript running = writing(script, argument, isLate)) {
        running.await();
      }
    }

    private List<String> command(Sandbox sandbox, String script, String argument) {
      String[] command =
          sandbox.command(
              "sh", "-ec", PROLOGUE + script, root.toString(), encode(path), encode(argument));
      return Stream.concat(LIMITS.stream(), Stream.of(command)).toList();
    }
  }

  /** Runs a command without a sandbox. It must not touch the files of the mount itself. */
  FileScript(List<String> command, BooleanSupplier isDetached, BooleanSupplier isLate)
      throws IOException {
    process = new ProcessBuilder(command).start();
    errors = new FutureTask<>(this::readErrors);
    Thread.ofPlatform().name("file-errors").daemon().start(errors);
    Thread.startVirtualThread(() -> watch(isDetached, isLate));
  }

  /** Returns a condition that holds once the time has passed. */
  static BooleanSupplier after(Duration time) {
    long deadline = System.nanoTime() + time.toNanos();
    return () -> System.nanoTime() - deadline > 0;
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static AgentErrorException notFound() {
    return new AgentErrorException(
        ErrorCode.NOT_FOUND, "no such file or directory; symbolic links are not followed");
  }

  /** An app chooses the names in the errors, so they must not control the user's terminal. */
  private String readErrors() throws IOException {
    try (InputStream in = process.getErrorStream()) {
      String text = new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
      in.transferTo(OutputStream.nullOutputStream());
      return text.strip().replace("\n", "; ").replaceAll("\\p{Cc}", "?");
    }
  }

  private void watch(BooleanSupplier isDetached, BooleanSupplier isLate) {
    try {
      while (!process.waitFor(Duration.ofSeconds(1))) {
        if (isDetached.getAsBoolean()) {
          stopReason = Optional.of("the volume was detached from the node");
        } else if (isLate.getAsBoolean()) {
          stopReason = Optional.of("it did not finish in time");
        }
        stopReason.ifPresent(_ -> close());
      }
    } catch (InterruptedException e) {
      close();
    }
  }

  InputStream output() {
    return process.getInputStream();
  }

  OutputStream input() {
    return process.getOutputStream();
  }

  /** Throws unless the script succeeds. */
  void await() throws IOException, InterruptedException {
    int code = process.waitFor();
    if (code == NOT_FOUND) {
      throw notFound();
    }
    if (code != 0 && stopReason.isPresent()) {
      throw new IOException(stopReason.get());
    }
    if (code != 0) {
      try {
        throw new AgentErrorException(ErrorCode.CONFLICT, errors.get(5, TimeUnit.SECONDS));
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException("the program exited with code " + code, e);
      }
    }
  }

  /** Kills the shell first, so that it starts no further program. */
  @Override
  public void close() {
    List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
