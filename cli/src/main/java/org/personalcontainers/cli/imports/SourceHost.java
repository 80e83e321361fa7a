package org.personalcontainers.cli.imports;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.ssh.SshConnection;
import org.personalcontainers.transport.disk.IoErrorText;

/** Runs the actions of source.sh on the Compose host. */
final class SourceHost implements AutoCloseable {
  private static final int NOT_FOUND = 44;
  private static final int ERROR_LINES = 6;

  private final String label;
  private final Function<List<String>, ProcessBuilder> shell;
  private final Path errors;
  private List<String> sudo = List.of();
  private Optional<String> password = Optional.empty();

  /**
   * What is at a path.
   *
   * @param owner the UID and GID
   * @param nativeFiles the files in a format that depends on the CPU architecture
   */
  record Content(
      Type type, String owner, long bytes, long files, long nativeFiles, boolean isExecutable) {}

  enum Type {
    FILE,
    DIRECTORY,
    /** A socket or a device, or nothing. */
    OTHER
  }

  /**
   * Creates a host.
   *
   * @param shell returns the local command that runs a command there
   */
  SourceHost(String label, Function<List<String>, ProcessBuilder> shell) throws IOException {
    this.label = label;
    this.shell = shell;
    // The shared connection of ssh would keep a pipe open.
    this.errors = Files.createTempFile("pcctl-import", ".log");
  }

  String label() {
    return label;
  }

  /** Finds out how to become root, and returns the user's home directory. */
  String logIn(Supplier<String> sudoPassword) {
    String probe =
        "pwd; if [ \"$(id -u)\" = 0 ]; then echo root; elif sudo -kn true; then echo sudo; else echo; fi";
    List<String> lines = text(start(List.of("sh", "-c", probe)), "log in").lines().toList();
    if (lines.size() != 2) {
      throw CliException.failed("the login shell of " + label + " prints text of its own")
          .withHint("make its start-up files silent for commands, as scp and rsync need too");
    }
    if (lines.getLast().equals("sudo")) {
      sudo = List.of("sudo", "-n");
    } else if (lines.getLast().isEmpty()) {
      password = Optional.of(sudoPassword.get());
      sudo = List.of("sudo", "-kS", "-p", "");
    }
    return lines.getFirst();
  }

  /** Returns the command with which the user runs a script there as root. */
  String asRoot(String script) {
    return (sudo.isEmpty() ? "sh " : "sudo sh ") + script;
  }

  /** Starts an action. The caller must pass the process to {@link #await}. */
  Process start(String action, List<String> arguments) {
    try (InputStream script =
        Objects.requireNonNull(SourceHost.class.getResourceAsStream("source.sh"))) {
      List<String> command = new ArrayList<>(sudo);
      command.addAll(
          List.of(
              "sh", "-c", new String(script.readAllBytes(), StandardCharsets.UTF_8), "sh", action));
      command.addAll(arguments);
      return start(command);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process start(List<String> command) {
    try {
      Process process = shell.apply(command).redirectError(errors.toFile()).start();
      if (password.isPresent()) {
        process.getOutputStream().write((password.get() + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
      }
      return process;
    } catch (IOException e) {
      throw CliException.failed("cannot run ssh: " + e.getMessage())
          .withHint("install openssh-client");
    }
  }

  /**
   * Throws unless the process succeeds.
   *
   * @param goal completes "cannot ..."
   */
  void await(Process process, String goal) {
    int code = process.onExit().join().exitValue();
    if (code == 0) {
      return;
    }
    String cause;
    try (Stream<String> lines = Files.lines(errors, StandardCharsets.ISO_8859_1)) {
      List<String> all =
          lines.filter(line -> !line.isBlank()).map(TerminalSanitizer::sanitize).toList();
      cause = String.join("; ", all.subList(Math.max(0, all.size() - ERROR_LINES), all.size()));
    } catch (IOException e) {
      cause = IoErrorText.of(e);
    }
    String message =
        "cannot %s on %s: %s".formatted(goal, label, cause.isEmpty() ? "exit code " + code : cause);
    throw code == SshConnection.SSH_FAILED
        ? CliException.unreachable(message)
        : CliException.failed(message);
  }

  private byte[] output(Process process) {
    try (InputStream output = process.getInputStream()) {
      process.getOutputStream().close();
      return output.readAllBytes();
    } catch (IOException e) {
      throw CliException.unreachable(
          "the connection to " + label + " has failed: " + e.getMessage());
    }
  }

  private String text(Process process, String goal) {
    byte[] output = output(process);
    await(process, goal);
    return new String(output, StandardCharsets.UTF_8);
  }

  /** Runs an action, and returns its output. */
  String run(String goal, String action, String... arguments) {
    return text(start(action, List.of(arguments)), goal);
  }

  /** Returns empty if the file does not exist. */
  Optional<byte[]> read(String path) {
    Process process = start("read_file", List.of(path));
    byte[] content = output(process);
    if (process.onExit().join().exitValue() == NOT_FOUND) {
      return Optional.empty();
    }
    await(process, "read " + path);
    return Optional.of(content);
  }

  DockerJson inspect(String kind, String name) {
    return DockerJson.parse(run("inspect " + kind + " " + name, "inspect", kind, name));
  }

  Content measure(String path) {
    String[] fields = run("measure " + path, "measure", path).strip().split(" ", -1);
    return new Content(
        Type.valueOf(fields[0].toUpperCase(Locale.ROOT)),
        fields[1],
        Long.parseLong(fields[2]),
        Long.parseLong(fields[3]),
        Long.parseLong(fields[4]),
        fields[5].contains("x"));
  }

  void saveImage(String id, Path archive) {
    Process process = start("save", List.of(id));
    try (InputStream output = process.getInputStream()) {
      Files.copy(output, archive);
    } catch (IOException e) {
      process.destroy();
      throw CliException.failed("cannot save the image: " + IoErrorText.of(e))
          .withHint("set TMPDIR to a directory with enough space");
    }
    await(process, "save image " + id);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(errors);
  }
}
