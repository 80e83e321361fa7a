package org.personalcontainers.cli.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.stack.BcryptPasswords;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.ingress.AccessChange;

/**
 * Resolves the {@code --auth} options of an app into logins. Passwords come from a prompt, a file
 * or standard input. They never come from an argument, which all users of the machine can see.
 */
record BasicAuthResolver(Invocation cli) {
  private static final String[] NONE = {};

  /**
   * Returns the logins that the options specify. An unchanged password keeps its existing hash,
   * because bcrypt produces a different hash each time.
   */
  List<BasicAuthLogin> logins(List<BasicAuthLogin> existing) {
    List<String> values = List.of(cli.option(AppOptions.AUTH, NONE));

    try {
      return values.stream()
          .filter(value -> !value.equals(AccessChange.CLUSTER) && !value.equals(AccessChange.NONE))
          .flatMap(value -> logins(value, existing))
          .toList();
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(AppOptions.AUTH + ": " + invalid.getMessage());
    }
  }

  private Stream<BasicAuthLogin> logins(String value, List<BasicAuthLogin> existing) {
    if (value.startsWith("@")) {
      return readLines(value.substring(1))
          .filter(line -> !line.isBlank())
          .map(line -> BasicAuthLogin.parse(line.strip()));
    }
    int colon = value.indexOf(':');
    String user = colon < 0 ? value : value.substring(0, colon);
    String rest = colon < 0 ? "" : value.substring(colon + 1);
    if (rest.startsWith("@")) {
      String password = readLines(rest.substring(1)).findFirst().orElse("");
      return Stream.of(login(user, password, existing));
    }
    if (colon >= 0) {
      return Stream.of(fromHash(user, rest));
    }
    return Stream.of(readLogin(user, existing));
  }

  private static Stream<String> readLines(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream();
    } catch (InvalidPathException | IOException e) {
      throw CliException.invalidInput(
          AppOptions.AUTH + ": cannot read " + file + ": " + e.getMessage());
    }
  }

  private static BasicAuthLogin fromHash(String user, String hash) {
    if (!BasicAuthLogin.isHash(hash)) {
      throw CliException.invalidInput(
          "a password is not allowed on the command line, where all users of this machine can see"
              + " it\n"
              + "Use --auth "
              + user
              + " to enter it at a prompt, or --auth "
              + user
              + ":@FILE to read it from a file.");
    }
    return BasicAuthLogin.parse((user + ":" + hash).strip());
  }

  private BasicAuthLogin readLogin(String user, List<BasicAuthLogin> existing) {
    return PasswordPrompt.isInteractive(cli.console())
        ? promptLogin(user, existing)
        : login(user, readStdinLine(), existing);
  }

  /** Prompts twice, unless the password matches the existing login. */
  private BasicAuthLogin promptLogin(String user, List<BasicAuthLogin> existing) {
    String password = PasswordPrompt.read("Password for " + user + ": ", cli.console());
    Optional<BasicAuthLogin> match = findExisting(user, password, existing);
    if (match.isEmpty()) {
      PasswordPrompt.confirm(password, cli.console());
    }
    return match.orElseGet(() -> BcryptPasswords.login(user, password));
  }

  private static BasicAuthLogin login(String user, String password, List<BasicAuthLogin> existing) {
    return findExisting(user, password, existing)
        .orElseGet(() -> BcryptPasswords.login(user, password));
  }

  private static Optional<BasicAuthLogin> findExisting(
      String user, String password, List<BasicAuthLogin> existing) {
    return existing.stream()
        .filter(login -> login.user().equals(user) && BcryptPasswords.matches(login, password))
        .findFirst();
  }

  /** Reads one line per user. */
  private String readStdinLine() {
    return cli.console().readLine().orElse("").replaceFirst("\r$", "");
  }
}
