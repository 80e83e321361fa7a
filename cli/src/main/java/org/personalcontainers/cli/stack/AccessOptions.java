package org.personalcontainers.cli.stack;

import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.core.compose.AccessChange;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.declaration.CliCommand;
/** The options of stacks and apps that make an {@link AccessChange}. */
public final class AccessOptions {
  private static final String NETWORK = "--network";
  private static final String NONE = "none";

  private AccessOptions() {}

  public static CliCommand addTo(CliCommand command) {
    return command.repeatable("NAME", "Join a shared network, such as postgres_clients; kept until you pass another, or none", NETWORK);
  }

  public static AccessChange read(Invocation cli) {
    return new AccessChange(list(cli, NETWORK));
  }

  private static Optional<List<String>> list(Invocation cli, String option) {
    return Optional.of(List.of(cli.option(option, new String[0]))).filter(all -> !all.isEmpty()).map(all -> all.equals(List.of(NONE)) ? List.of() : all);
  }
}
