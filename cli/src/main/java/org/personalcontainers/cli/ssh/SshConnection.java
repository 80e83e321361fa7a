package org.personalcontainers.cli.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.output.TerminalSanitizer;

/**
 * Runs commands on a host with the system's ssh. All commands share one connection, so ssh prompts
 * for a host key or a password only once.
 */
public final class SshConnection implements RemoteShell {
  public static final String NO_PROMPTS = "-oBatchMode=yes";

  /** The exit code of ssh if it has no connection. */
  public static final int SSH_FAILED = 255;

  private static final int MAX_LINES = 10_000;
  private static final int TIMEOUT_MINUTES = 60;
  private static final List<String> DEFAULTS =
      List.of("ControlPersist=300", "ConnectTimeout=15", "ServerAliveInterval=30");

  private final String destination;
  private final List<String> options;
  private final Path directory;

  /** The result of a remote command. */
  public record Output(int exitCode, List<String> lines, String lastError) {
    public boolean ok() {
      return exitCode == 0;
    }

    /** Returns the values of the lines that have the form "key: value". */
    public List<String> values(String key) {
      return lines.stream()
          .filter(line -> line.startsWith(key + ": "))
          .map(line -> line.substring(key.length() + 2))
          .toList();
    }
  }

  public SshConnection(String destination, List<String> options) {
    this.destination = destination;
    this.options = List.copyOf(options);
    try {
      this.directory = Files.createTempDirectory("pc");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Quotes the words for a POSIX shell. */
  public static String commandLine(List<String> words) {
    return words.stream()
        .map(
            word -> word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  @Override
  public Output run(List<String> command, byte[] input, Consumer<String> listener) {
    Output output = ssh(List.of("--", destination, commandLine(command)), input, listener);
    if (output.exitCode() == SSH_FAILED) {
      throw CliException.unreachable(
          output.lastError().replaceFirst("^(ssh: )?", "ssh: ")
              + "\nCheck that you can log in: "
              + loginCommand());
    }
    return output;
  }

  @Override
  public String loginCommand() {
    List<String> words = new ArrayList<>(List.of("ssh"));
    words.addAll(options);
    words.remove(NO_PROMPTS);
    words.add(destination);
    return commandLine(words);
  }

  /** Returns a command for the caller to start, which then has its streams. */
  public ProcessBuilder process(List<String> remote) {
    return new ProcessBuilder(command(List.of("--", destination, commandLine(remote))));
  }

  private List<String> command(List<String> arguments) {
    // ssh uses the first value of each option.
    List<String> command =
        new ArrayList<>(
            List.of("ssh", "-T", "-oControlMaster=auto", "-S", directory.resolve("s").toString()));
    command.addAll(options);
    DEFAULTS.forEach(option -> command.add("-o" + option));
    command.addAll(arguments);
    return command;
  }

  private Output ssh(List<String> arguments, byte[] input, Consumer<String> listener) {
    // The shared connection would keep a pipe open.
    Path errors = directory.resolve("errors");
    try {
      Process process =
          new ProcessBuilder(command(arguments)).redirectError(errors.toFile()).start();
      CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES)
          .execute(process::destroy);
      Thread.ofVirtual().start(() -> write(process, input));
      List<String> lines = read(process, listener);
      int exitCode = process.onExit().join().exitValue();
      String error = new String(Files.readAllBytes(errors), UTF_8).strip();
      String lastError = error.substring(error.lastIndexOf('\n') + 1);
      return new Output(exitCode, lines, TerminalSanitizer.sanitize(lastError));
    } catch (IOException e) {
      throw CliException.failed("cannot run ssh: " + e.getMessage() + "\nInstall openssh-client.");
    }
  }

  private static void write(Process process, byte[] input) {
    try (OutputStream stream = process.getOutputStream()) {
      stream.write(input);
    } catch (IOException e) {
      // The command has exited, and its exit code reports the result.
    }
  }

  private static List<String> read(Process process, Consumer<String> listener) throws IOException {
    List<String> lines = new ArrayList<>();
    try (BufferedReader reader = process.inputReader(UTF_8)) {
      for (String raw = reader.readLine(); raw != null; raw = reader.readLine()) {
        String line = TerminalSanitizer.sanitize(raw);
        listener.accept(line);
        if (lines.size() < MAX_LINES) {
          lines.add(line);
        }
      }
    }
    return lines;
  }

  @Override
  public void close() {
    if (Files.exists(directory.resolve("s"))) {
      ssh(List.of("-O", "exit", "--", destination), new byte[0], _ -> {});
    }
    List.of("s", "errors", "").forEach(name -> directory.resolve(name).toFile().delete());
  }
}
