package org.personalcontainers.lab.real;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A command that runs on the host with a timeout. */
public record HostCommand(List<String> arguments, Path input, Duration timeout) {
  private static final int TIMEOUT_OUTPUT_LINES = 40;
  private static final Path NO_INPUT = Path.of("/dev/null");
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** Virtual threads that wait on pipes would keep their carriers, and stall the lab's servers. */
  private static final ExecutorService READERS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

  public HostCommand {
    arguments = List.copyOf(arguments);
  }

  public static HostCommand of(String... arguments) {
    return of(List.of(arguments));
  }

  public static HostCommand of(List<String> arguments) {
    return new HostCommand(arguments, NO_INPUT, Duration.ofMinutes(1));
  }

  public HostCommand withTimeout(Duration newTimeout) {
    return new HostCommand(arguments, input, newTimeout);
  }

  HostCommand withInput(Path file) {
    return new HostCommand(arguments, file, timeout);
  }

  /** Runs the command and returns its output. Throws if it fails. */
  public String output() {
    CommandResult result = run();
    if (!result.ok()) {
      throw new LabException(
          "`"
              + commandLine()
              + "` failed (exit "
              + result.exitCode()
              + "): "
              + result.errorSummary());
    }
    return result.text();
  }

  public void runChecked() {
    output();
  }

  /** Runs the command and returns the result, whatever the exit code. */
  public CommandResult run() {
    Process process = start(builder().redirectInput(input.toFile()));
    CompletableFuture<String> out = readAsync(process.getInputStream());
    CompletableFuture<String> err = readAsync(process.getErrorStream());
    if (!await(process, timeout)) {
      throw new LabException(
          "`%s` timed out after %d s%s"
              .formatted(commandLine(), timeout.toSeconds(), lastLines(out) + lastLines(err)));
    }
    return new CommandResult(process.exitValue(), out.join(), err.join());
  }

  /** Runs the command on the user's terminal without a timeout, and returns its exit code. */
  int runInteractive() {
    Process process = start(builder().inheritIO());
    await(process, Duration.ofDays(365));
    return process.exitValue();
  }

  String commandLine() {
    String line = String.join(" ", arguments);
    return line.length() <= 400 ? line : line.substring(0, 400) + "...";
  }

  private ProcessBuilder builder() {
    ProcessBuilder builder = new ProcessBuilder(arguments);
    Map<String, String> environment = builder.environment();
    // The user's DOCKER_HOST must not redirect the lab to another engine.
    environment.keySet().removeIf(name -> name.startsWith("DOCKER_"));
    environment.merge("PATH", PATH, (current, defaults) -> current + ":" + defaults);
    environment.put("LC_ALL", "C.UTF-8");
    return builder;
  }

  private Process start(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException e) {
      throw new LabException(
          "cannot start `"
              + commandLine()
              + "`: "
              + e.getMessage()
              + "; check that it is installed",
          e);
    }
  }

  /** Returns false if the process was killed at the limit. */
  private boolean await(Process process, Duration limit) {
    try {
      long start = System.nanoTime();
      boolean ended = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
      SlowStepLog.ended(start, this::commandLine);
      if (!ended) {
        kill(process);
      }
      return ended;
    } catch (InterruptedException e) {
      kill(process);
      Thread.currentThread().interrupt();
      throw new LabException("`" + commandLine() + "` was interrupted", e);
    }
  }

  /** Returns the end of the output, or nothing if a child process still holds the pipe open. */
  private static String lastLines(CompletableFuture<String> output) {
    List<String> lines =
        output
            .exceptionally(_ -> "")
            .completeOnTimeout("", 1, TimeUnit.SECONDS)
            .join()
            .lines()
            .toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - TIMEOUT_OUTPUT_LINES))
        .map(line -> "\n  " + line)
        .collect(Collectors.joining());
  }

  /** Kills through the handle, because Process.destroyForcibly would discard unread output. */
  private static void kill(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.toHandle().destroyForcibly();
  }

  private static CompletableFuture<String> readAsync(InputStream stream) {
    return CompletableFuture.supplyAsync(() -> readAll(stream), READERS);
  }

  private static String readAll(InputStream stream) {
    try (stream) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
