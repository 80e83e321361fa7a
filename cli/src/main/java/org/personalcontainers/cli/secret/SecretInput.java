package org.personalcontainers.cli.secret;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.core.api.workload.SetSecretRequest;

/**
 * Reads the value of a secret from a file, standard input or a prompt. It never comes from an
 * argument, which all users of the machine can see.
 */
final class SecretInput {
  private static final String FROM_FILE = "--from-file";
  private static final String RANDOM = "--random";

  /** The largest value that a manager stores. One extra byte is read to detect larger input. */
  private static final int MAX_BYTES = 64 * 1024;

  private static final int RANDOM_BYTES = 32;

  private SecretInput() {}

  static CliCommand addOptions(CliCommand command) {
    return command
        .option("FILE", "Read the exact value from a file", FROM_FILE)
        .flag("Generate a random value of 43 characters", RANDOM);
  }

  static SetSecretRequest readRequest(String name, Invocation cli) {
    return new SetSecretRequest(Base64.getEncoder().encodeToString(readValue(name, cli)));
  }

  static boolean isRandom(Invocation cli) {
    return cli.isSet(RANDOM);
  }

  private static byte[] readValue(String name, Invocation cli) {
    Optional<String> file = cli.option(FROM_FILE);
    if (isRandom(cli)) {
      if (file.isPresent()) {
        throw CliException.invalidInput(
            "conflicting options: " + RANDOM + " and " + FROM_FILE + " cannot be used together");
      }
      return random();
    }
    return file.isPresent() ? readFile(file.get()) : readInput(name, cli.console());
  }

  private static byte[] random() {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return Base64.getUrlEncoder().withoutPadding().encode(random);
  }

  private static byte[] readFile(String file) {
    try (InputStream stream = Files.newInputStream(Path.of(file))) {
      return readBounded(file, stream);
    } catch (InvalidPathException | IOException e) {
      throw CliException.invalidInput("cannot read " + file + ": " + e.getMessage());
    }
  }

  private static byte[] readBounded(String label, InputStream stream) throws IOException {
    byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw CliException.invalidInput(
          label + " exceeds the maximum secret size of " + MAX_BYTES / 1024 + " KB");
    }
    return bytes;
  }

  private static byte[] readInput(String name, CliConsole console) {
    return PasswordPrompt.isInteractive(console) ? prompt(name, console) : readStdin(console);
  }

  /**
   * Reads the exact bytes, as from a file, and warns about a trailing newline, which is often
   * unintended.
   */
  private static byte[] readStdin(CliConsole console) {
    try {
      byte[] bytes = readBounded("standard input", console.in());
      if (bytes.length > 0 && bytes[bytes.length - 1] == '\n') {
        console.warn(
            "the value ends with a newline, which is stored as part of the secret\n"
                + "To avoid this, use printf instead of echo.");
      }
      return bytes;
    } catch (IOException e) {
      throw CliException.failed("cannot read standard input: " + e.getMessage());
    }
  }

  private static byte[] prompt(String name, CliConsole console) {
    String value = PasswordPrompt.read("Value for secret " + name + ": ", console);
    PasswordPrompt.confirm(value, console);
    return value.getBytes(StandardCharsets.UTF_8);
  }
}
