package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.core.compose.ingress.AccessChange;

/** The options of stacks and apps that make an {@link AccessChange}. */
public final class AccessOptions {
  private static final String NETWORK = "--network";
  private static final String EXEMPT = "--auth-exempt";
  private static final String HEADER = "--auth-header";

  private AccessOptions() {}

  public static CliCommand addTo(CliCommand command) {
    return command
        .repeatable(
            "PATH",
            "With --auth cluster, serve this path without a login; kept until you pass another, or none",
            EXEMPT)
        .option(
            "on|off", "With --auth cluster, send the user's name to the app as Remote-User", HEADER)
        .repeatable(
            "NAME",
            "Join a shared network, such as postgres_clients; kept until you pass another, or none",
            NETWORK);
  }

  public static AccessChange read(Invocation cli, Optional<Boolean> login) {
    return new AccessChange(
        list(cli, NETWORK), login, list(cli, EXEMPT), choice(cli, HEADER, "on", "off"));
  }

  static Optional<Boolean> choice(Invocation cli, String option, String yes, String no) {
    Optional<String> value = cli.option(option);
    if (value.filter(it -> !it.equals(yes) && !it.equals(no)).isPresent()) {
      throw CliException.invalidInput(
          "invalid value for %s: \"%s\": expected %s or %s"
              .formatted(option, value.get(), yes, no));
    }
    return value.map(yes::equals);
  }

  private static Optional<List<String>> list(Invocation cli, String option) {
    return Optional.of(List.of(cli.option(option, new String[0])))
        .filter(all -> !all.isEmpty())
        .map(all -> all.equals(List.of(AccessChange.NONE)) ? List.of() : all);
  }
}
