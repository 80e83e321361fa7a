package org.personalcontainers.core.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Runs each command as a child process. An optional prefix, such as docker exec, runs them on
 * another machine. A command that times out is killed together with its descendants.
 */
public final class ProcessCommandRunner implements CommandRunner {
  private static final int MAX_OUTPUT_BYTES = 4 << 20;
  private static final int MAX_QUOTED_LENGTH = 200;

  /**
   * A virtual thread that waits on a pipe keeps its carrier. On two cores, one quiet command could
   * then stall all other virtual threads.
   */
  private static final Executor PIPES =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("process-pipe").daemon().factory());

  /**
   * How long to wait for output after the process exits. A child process can hold the pipe open,
   * and on a busy node the readers can stall for seconds.
   */
  private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(10);

  private final List<String> prefix;
  private final Duration outputTimeout;

  public ProcessCommandRunner(List<String> prefix) {
    this(prefix, OUTPUT_TIMEOUT);
  }

  ProcessCommandRunner(List<String> prefix, Duration outputTimeout) {
    this.prefix = List.copyOf(prefix);
    this.outputTimeout = outputTimeout;
  }

  @Override
  public Result run(Duration timeout, List<String> argv, String input) {
    try {
      return await(builder(argv).start(), timeout, argv, input);
    } catch (IOException e) {
      return new NotStarted("cannot run " + quote(argv) + ": " + e.getMessage());
    }
  }

  @Override
  public Optional<Session> openSession(List<String> argv) {
    try {
      return Optional.of(
          new LocalProcessSession(
              builder(argv).redirectError(ProcessBuilder.Redirect.DISCARD).start()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private ProcessBuilder builder(List<String> argv) {
    var builder = new ProcessBuilder(Stream.concat(prefix.stream(), argv.stream()).toList());
    builder.environment().put("LC_ALL", "C");
    return builder;
  }

  private Result await(Process process, Duration timeout, List<String> argv, String input) {
    CompletableFuture<String> stdout = readAsync(process.getInputStream());
    CompletableFuture<String> stderr = readAsync(process.getErrorStream());
    PIPES.execute(() -> writeStdin(process, input));
    try {
      return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)
          ? collectOutput(process, stdout, stderr)
          : kill(process, quote(argv) + " timed out after " + timeout.toMillis() + " ms");
    } catch (ExecutionException | TimeoutException e) {
      return new Aborted(quote(argv) + " exited, but its output could not be read completely");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return kill(process, quote(argv) + " was interrupted");
    }
  }

  /**
   * Does not wait, because a process that hangs in the kernel survives the kill. Uses process
   * handles, because killing through Process also closes stdin, which blocks while a write is in
   * progress. The parent is killed first, because a shell would start its next command when its
   * child dies.
   */
  private static Result kill(Process process, String reason) {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    return new Aborted(reason);
  }

  private static void writeStdin(Process process, String input) {
    try (OutputStream stream = process.getOutputStream()) {
      stream.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The process exited without reading all input. Its exit code reports the result.
    }
  }

  /** Throws if the output is incomplete, so that it is not mistaken for empty output. */
  private Result collectOutput(
      Process process, CompletableFuture<String> stdout, CompletableFuture<String> stderr)
      throws ExecutionException, TimeoutException, InterruptedException {
    return stdout
        .thenCombine(stderr, (out, err) -> new Exited(process.exitValue(), out, err))
        .get(outputTimeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static CompletableFuture<String> readAsync(InputStream stream) {
    CompletableFuture<String> text = new CompletableFuture<>();
    PIPES.execute(() -> read(stream, text));
    return text;
  }

  private static void read(InputStream stream, CompletableFuture<String> text) {
    try (stream) {
      byte[] bytes = stream.readNBytes(MAX_OUTPUT_BYTES);
      if (bytes.length == MAX_OUTPUT_BYTES) {
        throw new IOException("the output exceeds " + MAX_OUTPUT_BYTES + " bytes");
      }
      text.complete(new String(bytes, StandardCharsets.UTF_8));
    } catch (IOException e) {
      text.completeExceptionally(e);
    }
  }

  private static String quote(List<String> argv) {
    String line = String.join(" ", argv);
    return "\""
        + (line.length() <= MAX_QUOTED_LENGTH ? line : line.substring(0, MAX_QUOTED_LENGTH) + "...")
        + "\"";
  }

  /** A long-running local process. Its output is polled, so a read never blocks. */
  private static final class LocalProcessSession implements CommandRunner.Session {
    private static final int MAX_RESPONSE_LENGTH = 4 << 20;
    private static final Duration MIN_PAUSE = Duration.ofNanos(500_000);
    private static final Duration MAX_PAUSE = Duration.ofMillis(50);

    private final Process process;
    private final InputStream stdout;

    LocalProcessSession(Process process) {
      this.process = process;
      this.stdout = process.getInputStream();
    }

    @Override
    public Optional<String> request(String line, String terminator, Duration timeout) {
      try {
        OutputStream in = process.getOutputStream();
        in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        in.flush();
        return readUntil(terminator, System.nanoTime() + timeout.toNanos());
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    private Optional<String> readUntil(String terminator, long deadline) throws IOException {
      StringBuilder response = new StringBuilder();
      while (response.length() < MAX_RESPONSE_LENGTH && awaitOutput(deadline)) {
        byte[] chunk = stdout.readNBytes(stdout.available());
        response.append(new String(chunk, StandardCharsets.ISO_8859_1));
        if (response.indexOf(
                terminator, Math.max(0, response.length() - chunk.length - terminator.length()))
            >= 0) {
          return Optional.of(utf8(response.toString()));
        }
      }
      return Optional.empty();
    }

    /** Decodes only the complete response, because a character can be split across two reads. */
    private static String utf8(String bytes) {
      return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private boolean awaitOutput(long deadline) throws IOException {
      long start = System.nanoTime();
      while (stdout.available() == 0) {
        if (!process.isAlive()
            || System.nanoTime() > deadline
            || Thread.currentThread().isInterrupted()) {
          return stdout.available() > 0;
        }
        // The pause grows, because each wake-up costs CPU time.
        long pause = (System.nanoTime() - start) / 4;
        LockSupport.parkNanos(Math.clamp(pause, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos()));
      }
      return true;
    }

    @Override
    public void close() {
      try {
        process.getOutputStream().close();
      } catch (IOException e) {
        // The process has already exited.
      }
      process.destroyForcibly();
    }
  }
}
