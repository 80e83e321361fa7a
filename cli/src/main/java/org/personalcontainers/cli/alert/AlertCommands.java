package org.personalcontainers.cli.alert;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.monitoring.AlertList;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/** The {@code pcctl alert} command group. */
public final class AlertCommands {
  private static final String FOR = "--for";

  private AlertCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("ls", "List alert channels, unresolved alerts and mutes", AlertCommands::listCommand)
        .add("test", "Send a test notification to each channel", AlertCommands::testCommand)
        .add("mute", "Send no alerts with a code for a time", AlertCommands::muteCommand)
        .add("unmute", "End a mute", AlertCommands::unmuteCommand);
  }

  public static List<String> codes() {
    return Stream.of(FindingCode.values()).map(FindingCode::name).toList();
  }

  /** Adds the arguments that mute and unmute share. */
  private static CliCommand addArguments(CliCommand command) {
    return command
        .argument("CODE", "Code of a finding, such as NODE_UNREACHABLE")
        .add(CliOptions.dryRun(), OutputFormat.option(), EndpointResolver.option());
  }

  private static FindingCode code(Invocation cli) {
    String text = cli.argument(0);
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

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl alert ls [--output FORMAT]")
        .description(
            """
            Channels are configured under alerts: in cluster.yml. A finding becomes an alert when
            it has lasted the grace period. To see all findings, run: pcctl cluster status
            """)
        .examples("pcctl alert ls", "pcctl alert ls --output json")
        .runs(AlertCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    AlertList response = cli.send(MonitoringApi.LIST_ALERTS);
    String none = "No alert channel is configured. Add one under alerts: with pcctl cluster edit";
    return cli.print(
        response,
        response.channels().isEmpty() ? TextTable.ofRow(none) : channels(response.channels(), "OK"),
        table(List.of("ALERT", "SUBJECT", "SINCE", "SENT TO"), alerts(response.alerts())),
        table(
            List.of("MUTED", "UNTIL", "USER"),
            response.mutes().stream()
                .map(mute -> List.of(mute.code().name(), mute.until().toString(), mute.by()))));
  }

  private static TextTable channels(List<AlertList.Destination> channels, String success) {
    return table(
        List.of("CHANNEL", "TARGET", "STATUS"),
        channels.stream()
            .map(channel ->
                List.of(
                    channel.name().label(),
                    channel.target(),
                    channel.error().map(error -> "Failed: " + error).orElse(success))));
  }

  private static Stream<List<String>> alerts(List<AlertList.Alert> alerts) {
    Map<String, List<AlertList.Alert>> byFinding = new TreeMap<>();
    for (AlertList.Alert alert : alerts) {
      byFinding
          .computeIfAbsent(alert.code() + " " + alert.subject(), _ -> new ArrayList<>())
          .add(alert);
    }
    return byFinding.values().stream()
        .map(same ->
            List.of(
                same.getFirst().code().name(),
                same.getFirst().subject().toString(),
                StateLabels.time(same.getFirst().since()),
                same.stream()
                    .map(alert -> alert.channel().label())
                    .collect(Collectors.joining(", "))));
  }

  /** A table without rows has no header either. */
  private static TextTable table(List<String> header, Stream<List<String>> rows) {
    List<List<String>> all = Stream.concat(Stream.of(header), rows).toList();
    return new TextTable(all.size() == 1 ? List.of() : all);
  }

  private static CliCommand testCommand() {
    return CliCommand.api("pcctl alert test [--dry-run] [--output FORMAT]")
        .description(
            "The leader sends the notifications and calls the heartbeat URL.",
            "Exits with status 1 if a delivery fails.")
        .examples("pcctl alert test", "pcctl alert test --dry-run")
        .add(CliOptions.dryRun())
        .runs(AlertCommands::test);
  }

  private static ExitCode test(Invocation cli) {
    boolean dryRun = cli.isDryRun();
    AlertList.TestResult result =
        cli.send(MonitoringApi.TEST_ALERTS.with(ApiParameters.DRY_RUN, dryRun));
    TextTable table = channels(result.channels(), dryRun ? "Would be sent" : "Sent");
    cli.print(result, table);
    return result.channels().stream().allMatch(channel -> channel.error().isEmpty())
        ? ExitCode.SUCCESS
        : ExitCode.FAILURE;
  }

  private static CliCommand muteCommand() {
    return CliCommand.of("pcctl alert mute CODE [--for DURATION] [OPTIONS]")
        .description(
            "The findings still appear in pcctl cluster status, and are sent if they outlast",
            "the mute. An alert that was already sent still gets its resolution.")
        .examples(
            "pcctl alert mute NODE_UNREACHABLE --for 2h", "pcctl alert mute DISK_FILLING --for 7d")
        .option("DURATION", "How long to mute (default: 1h)", FOR)
        .with(AlertCommands::addArguments)
        .runs(AlertCommands::mute);
  }

  private static ExitCode mute(Invocation cli) {
    FindingCode code = code(cli);
    Duration duration = HumanDurations.parse(cli.option(FOR, "1h"));
    boolean dryRun = cli.isDryRun();
    AlertList.Mute mute =
        cli.send(
            MonitoringApi.MUTE_ALERT
                .call(new AlertList.MuteRequest(duration.toSeconds()))
                .with(ApiParameters.FINDING_CODE, code)
                .with(ApiParameters.DRY_RUN, dryRun));
    String message =
        "%s %s for %s, until %s."
            .formatted(
                dryRun ? "Would mute" : "Muted",
                code,
                HumanDurations.format(duration),
                mute.until());
    return cli.print(mute, TextTable.ofRow(message));
  }

  private static CliCommand unmuteCommand() {
    return CliCommand.of("pcctl alert unmute CODE [OPTIONS]")
        .description("Findings with this code that have lasted the grace period are then sent.")
        .examples("pcctl alert ls", "pcctl alert unmute NODE_UNREACHABLE")
        .with(AlertCommands::addArguments)
        .runs(AlertCommands::unmute);
  }

  private static ExitCode unmute(Invocation cli) {
    FindingCode code = code(cli);
    boolean dryRun = cli.isDryRun();
    cli.send(
        MonitoringApi.UNMUTE_ALERT
            .with(ApiParameters.FINDING_CODE, code)
            .with(ApiParameters.DRY_RUN, dryRun));
    String message = (dryRun ? "Would unmute " : "Unmuted ") + code + ".";
    return cli.printMessage("code", code.name(), message);
  }
}
