package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import picocli.CommandLine.Model.OptionSpec;

/** The options that limit the lifetime and the number of uses of a join key. */
final class JoinKeyOptions {
  private static final String OPEN = "--open";
  private static final String TTL = "--ttl";
  private static final String USES = "--uses";
  private static final String DEFAULT_TTL = "24h";
  private static final String OPEN_KEY_WARNING =
      "a join key created with --open never expires: any machine that joins with it can become a"
          + " manager and obtain all keys of the cluster";

  private JoinKeyOptions() {}

  static OptionSpec open() {
    return CliOptions.flag("Keep the key valid until it is revoked", OPEN);
  }

  static OptionSpec ttl() {
    return CliOptions.value("DURATION", "Lifetime of the key, such as 30m, 24h or 7d", TTL);
  }

  static OptionSpec uses() {
    return CliOptions.value("N", "Maximum number of nodes that the key admits", USES);
  }

  /** Parses the limits. The defaults are 24 hours and unlimited uses. */
  static JoinKeyList.CreateRequest parse(Invocation cli) {
    return new JoinKeyList.CreateRequest(parseTtl(cli).map(Duration::toSeconds), parseUses(cli));
  }

  /** Returns empty if no limit option is set. */
  static Optional<JoinKeyList.CreateRequest> parseIfSet(Invocation cli) {
    return asArguments(cli).isEmpty() ? Optional.empty() : Optional.of(parse(cli));
  }

  /** Prints a warning to standard error if the key never expires. */
  static void warnIfOpen(Invocation cli) {
    if (cli.isSet(OPEN)) {
      cli.out().flush();
      cli.console().warnOnce(OPEN_KEY_WARNING);
    }
  }

  /** Returns the options as given, each preceded by a space, for use in a suggested command. */
  static String asArguments(Invocation cli) {
    String open = cli.isSet(OPEN) ? " " + OPEN : "";
    return open + asArguments(TTL, cli) + asArguments(USES, cli);
  }

  private static String asArguments(String option, Invocation cli) {
    return cli.isSet(option) ? " " + option + " " + cli.option(option, "") : "";
  }

  private static Optional<Duration> parseTtl(Invocation cli) {
    boolean open = cli.isSet(OPEN);
    if (open && cli.isSet(TTL)) {
      throw CliException.invalidInput(
          "conflicting options: "
              + OPEN
              + " and "
              + TTL
              + " cannot be used together; for a key that expires, omit "
              + OPEN);
    }
    return open
        ? Optional.empty()
        : Optional.of(HumanDurations.parse(cli.option(TTL, DEFAULT_TTL)));
  }

  private static Optional<Integer> parseUses(Invocation cli) {
    if (!cli.isSet(USES)) {
      return Optional.empty();
    }
    long uses = SpecUpdateRequests.parseNumber(USES, cli.option(USES, ""));
    if (uses < 1 || uses > 1000) {
      throw CliException.invalidInput(USES + " must be between 1 and 1000");
    }
    return Optional.of((int) uses);
  }
}
