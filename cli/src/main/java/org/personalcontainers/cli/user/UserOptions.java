package org.personalcontainers.cli.user;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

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

  static Optional<String> value(ParseResult args, String option) {
    return Optional.ofNullable(args.matchedOptionValue(option, null));
  }

  static Optional<UserRole> role(ParseResult args) {
    return value(args, ROLE).map(UserOptions::parseRole);
  }

  static UserRole requiredRole(ParseResult args) {
    return role(args)
        .orElseThrow(
            () -> CliException.invalidInput(ROLE + " is required: use viewer, deployer or admin"));
  }

  private static UserRole parseRole(String text) {
    return Arrays.stream(UserRole.values())
        .filter(role -> role.label().equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                CliException.invalidInput(
                    "invalid role \"" + text + "\": expected viewer, deployer or admin"));
  }

  static Enrollment.Purpose purpose(ParseResult args) {
    return CliOptions.isSet(args, METRICS) ? Enrollment.Purpose.METRICS : Enrollment.Purpose.API;
  }

  static UserName name(ParseResult args) {
    return parseName(args.matchedPositionalValue(0, ""));
  }

  public static UserName parseName(String text) {
    try {
      return new UserName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput("\"" + text + "\": " + invalid.getMessage());
    }
  }

  static boolean isDryRun(ParseResult args) {
    return CliOptions.isSet(args, CliOptions.DRY_RUN);
  }

  /** Sends the request, as a dry run if the option is set. */
  static <R> R send(ApiClient client, ApiCall<?, R> call, ParseResult args) {
    return client.send(isDryRun(args) ? call.dryRun() : call);
  }

  /** Removes a user or token after a confirmation. */
  static ExitCode remove(
      String kind, String name, ApiCall<?, ?> call, ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    String noun = kind.toLowerCase(Locale.ROOT);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      client.send(call.dryRun());
      if (!isDryRun(args)) {
        String question = "Remove " + noun + " " + name + " from cluster " + client.cluster() + "?";
        if (ConfirmationPrompt.confirm(question, args, console) == ConfirmationPrompt.Choice.NO) {
          return ExitCode.FAILURE;
        }
        client.send(call);
      }
    }
    String result = isDryRun(args) ? " would be removed." : " removed.";
    MessageOutput.of(noun, name, kind + " " + name + result).print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
