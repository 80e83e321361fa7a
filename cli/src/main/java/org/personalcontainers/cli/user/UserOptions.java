package org.personalcontainers.cli.user;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.Enrollment;
import picocli.CommandLine.Model.OptionSpec;

/** The options and steps that the user and token commands share. */
public final class UserOptions {
  private static final String ROLE = "--role";
  private static final String METRICS = "--metrics";

  private UserOptions() {}

  static OptionSpec roleOption(String description) {
    return CliOptions.value("ROLE", description, ROLE);
  }

  static OptionSpec metricsOption() {
    return CliOptions.flag(
        "Make the code valid for a certificate that only reads metrics", METRICS);
  }

  static Optional<UserRole> role(Invocation cli) {
    return cli.option(ROLE).map(UserOptions::parseRole);
  }

  static UserRole requiredRole(Invocation cli) {
    return role(cli)
        .orElseThrow(() ->
            CliException.invalidInput(ROLE + " is required: use guest, viewer, deployer or admin"));
  }

  private static UserRole parseRole(String text) {
    return Arrays.stream(UserRole.values())
        .filter(role -> role.label().equals(text))
        .findFirst()
        .orElseThrow(() ->
            CliException.invalidInput(
                "invalid role \"" + text + "\": expected guest, viewer, deployer or admin"));
  }

  static Enrollment.Purpose purpose(Invocation cli) {
    return cli.isSet(METRICS) ? Enrollment.Purpose.METRICS : Enrollment.Purpose.API;
  }

  static UserName name(Invocation cli) {
    return parseName(cli.argument(0));
  }

  public static UserName parseName(String text) {
    try {
      return new UserName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput("\"" + text + "\": " + invalid.getMessage());
    }
  }

  /** Removes a user, a token or a source after a confirmation. */
  public static ExitCode remove(String kind, String name, ApiCall<?, ?> call, Invocation cli) {
    String noun = kind.toLowerCase(Locale.ROOT);
    cli.send(call.dryRun());
    if (!cli.isDryRun()) {
      String question =
          "Remove " + noun + " " + name + " from cluster " + cli.client().cluster() + "?";
      if (!cli.confirm(question)) {
        return ExitCode.FAILURE;
      }
      cli.send(call);
    }
    String result = cli.isDryRun() ? " would be removed." : " removed.";
    return cli.printMessage(noun, name, kind + " " + name + result);
  }
}
