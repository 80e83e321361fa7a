package org.personalcontainers.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.transport.disk.IoErrorText;

/** Reads a repository's credentials from files, variables and prompts, and never from arguments. */
final class RepositoryOptions {
  private static final String PASSWORD_FILE = "--password-file";
  private static final String KEY_FILE = "--key-file";
  private static final String ENV_FILE = "--env-file";
  private static final String SSH_KEY = "--ssh-key";
  private static final String PASSWORD = "RESTIC_PASSWORD";
  private static final Pattern ASSIGNMENT = Pattern.compile("(?:export +)?(\\w+)=(['\"]?)(.*)\\2");

  /** The variables of a backend that are also taken from the environment. */
  private static final Map<String, List<String>> LOGINS =
      Map.of(
          "s3",
          List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"),
          "b2",
          List.of("B2_ACCOUNT_ID", "B2_ACCOUNT_KEY"),
          "rest",
          List.of("RESTIC_REST_USERNAME", "RESTIC_REST_PASSWORD"));

  private RepositoryOptions() {}

  static CliCommand add(CliCommand command) {
    return command
        .argument(
            "REPOSITORY",
            "A directory that all nodes mount, or restic's sftp:, s3: or rest: location")
        .option("FILE", "Read the repository's password from a file", PASSWORD_FILE)
        .option("FILE", "Read the recovery key of existing backups from a file", KEY_FILE)
        .option("FILE", "Read restic's variables for the backend, as NAME=VALUE lines", ENV_FILE)
        .option("FILE", "Private key for SFTP, without a passphrase", SSH_KEY);
  }

  static BackupMessages.Credentials read(Invocation cli, boolean needsPassword) {
    RepositoryUrl url = CliOptions.parse(cli.argument(0), RepositoryUrl::new);
    String backend = url.value().split(":", 2)[0];
    List<String> login = LOGINS.getOrDefault(backend, List.of());
    SortedMap<String, String> variables = new TreeMap<>();
    Stream.concat(login.stream(), Stream.of(PASSWORD))
        .forEach(name ->
            cli.console()
                .environment()
                .variable(name)
                .ifPresent(value -> variables.put(name, value)));
    cli.option(ENV_FILE).ifPresent(file -> readVariables(file, variables));
    cli.option(SSH_KEY).ifPresent(file -> variables.put(RepositoryAccess.SSH_KEY, read(file)));
    cli.option(PASSWORD_FILE).ifPresent(file -> variables.put(PASSWORD, read(file)));
    if (cli.console().isTerminal() && !backend.equals("rest")) {
      login.forEach(name ->
          variables.computeIfAbsent(name, _ -> PasswordPrompt.read(name + ": ", cli.console())));
    }
    if (needsPassword && !variables.containsKey(PASSWORD)) {
      if (!cli.console().isTerminal()) {
        throw CliException.invalidInput(
            "the repository's password is missing\nPut it into a file, and add "
                + PASSWORD_FILE
                + " FILE");
      }
      variables.put(
          PASSWORD, PasswordPrompt.read("Password from the recovery sheet: ", cli.console()));
    }
    Optional<String> key = cli.option(KEY_FILE).map(RepositoryOptions::read);
    if (needsPassword && key.isEmpty()) {
      if (!cli.console().isTerminal()) {
        throw CliException.invalidInput(
            "the recovery key is missing\nPut it into a file, and add " + KEY_FILE + " FILE");
      }
      key = Optional.of(PasswordPrompt.read("Recovery key from the sheet: ", cli.console()));
    }
    variables.remove("RESTIC_REPOSITORY");
    return new BackupMessages.Credentials(
        url, Optional.ofNullable(variables.remove(PASSWORD)), variables, key);
  }

  /** The error names only the line, because its text may be a secret. */
  private static void readVariables(String file, Map<String, String> variables) {
    List<String> lines = read(file).lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = ASSIGNMENT.matcher(lines.get(i));
      if (line.matches()) {
        variables.put(
            line.group(1),
            RepositoryAccess.FILES.contains(line.group(1)) ? read(line.group(3)) : line.group(3));
      } else if (!lines.get(i).matches("|#.*")) {
        throw CliException.invalidInput("%s:%d: expected NAME=VALUE".formatted(file, i + 1));
      }
    }
  }

  private static String read(String file) {
    try {
      return Files.readString(Path.of(file)).stripTrailing();
    } catch (IOException | IllegalArgumentException e) {
      throw CliException.invalidInput(
          "cannot read "
              + file
              + ": "
              + (e instanceof IOException io ? IoErrorText.of(io) : e.getMessage()));
    }
  }
}
