package org.personalcontainers.cli.alert;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.SpellingSuggester;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl alert} command group. */
public final class AlertCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>(
            "ls", "List alert channels, unresolved alerts and mutes", new AlertListCommand()),
        new Subcommand<>(
            "test", "Send a test notification to each channel", new AlertTestCommand()),
        new Subcommand<>("mute", "Send no alerts with a code for a time", new AlertMuteCommand()),
        new Subcommand<>("unmute", "End a mute", new AlertUnmuteCommand()));
  }

  public static List<String> codes() {
    return Stream.of(FindingCode.values()).map(FindingCode::name).toList();
  }

  /** Adds the arguments that mute and unmute share. */
  static CommandSpec addArguments(CommandSpec spec) {
    return spec.addPositional(
            CliOptions.positional(0, "1", "CODE", "Code of a finding, such as NODE_UNREACHABLE"))
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  static FindingCode code(ParseResult args) {
    String text = args.matchedPositionalValue(0, "");
    String name = text.toUpperCase(Locale.ROOT).replace('-', '_');
    if (codes().contains(name)) {
      return FindingCode.valueOf(name);
    }
    List<String> lower = codes().stream().map(code -> code.toLowerCase(Locale.ROOT)).toList();
    throw CliException.invalidInput("unknown finding code " + InvalidValueException.quoted(text))
        .withHint(
            SpellingSuggester.suggest(name, lower)
                .map(code -> SpellingSuggester.didYouMean(code.toUpperCase(Locale.ROOT)))
                .orElse("to see the codes of the current findings, run: pcctl cluster status"));
  }
}
