package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.core.api.JoinKeyList;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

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
  static JoinKeyList.CreateRequest parse(ParseResult args) {
    return new JoinKeyList.CreateRequest(parseTtl(args).map(Duration::toSeconds), parseUses(args));
  }

  /** Returns empty if no limit option is set. */
  static Optional<JoinKeyList.CreateRequest> parseIfSet(ParseResult args) {
    return asArguments(args).isEmpty() ? Optional.empty() : Optional.of(parse(args));
  }

  /** Prints a warning to standard error if the key never expires. */
  static void warnIfOpen(ParseResult args, CliConsole console) {
    if (CliOptions.isSet(args, OPEN)) {
      console.out().flush();
      console.warnOnce(OPEN_KEY_WARNING);
    }
  }

  /** Returns the options as given, each preceded by a space, for use in a suggested command. */
  static String asArguments(ParseResult args) {
    String open = CliOptions.isSet(args, OPEN) ? " " + OPEN : "";
    return open + asArguments(TTL, args) + asArguments(USES, args);
  }

  private static String asArguments(String option, ParseResult args) {
    return CliOptions.isSet(args, option)
        ? " " + option + " " + args.matchedOptionValue(option, "")
        : "";
  }

  private static Optional<Duration> parseTtl(ParseResult args) {
    boolean open = CliOptions.isSet(args, OPEN);
    if (open && CliOptions.isSet(args, TTL)) {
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
        : Optional.of(HumanDurations.parse(args.matchedOptionValue(TTL, DEFAULT_TTL)));
  }

  private static Optional<Integer> parseUses(ParseResult args) {
    if (!CliOptions.isSet(args, USES)) {
      return Optional.empty();
    }
    long uses = SpecUpdateRequests.parseNumber(USES, args.matchedOptionValue(USES, ""));
    if (uses < 1 || uses > 1000) {
      throw CliException.invalidInput(USES + " must be between 1 and 1000");
    }
    return Optional.of((int) uses);
  }
}
