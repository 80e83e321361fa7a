package org.personalcontainers.cli.alert;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.AlertList;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl alert ls}. */
final class AlertListCommand implements ApiGetCommand<AlertList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl alert ls [--output FORMAT]",
        List.of(
            "Channels are configured under alerts: in cluster.yml. A finding becomes an alert when",
            "it has lasted the grace period. To see all findings, run: pcctl cluster status"),
        List.of("pcctl alert ls", "pcctl alert ls --output json"));
  }

  @Override
  public ApiCall<NoBody, AlertList> request(ParseResult args) {
    return ApiEndpoints.LIST_ALERTS.call();
  }

  @Override
  public List<TextTable> tables(AlertList response) {
    String none = "No alert channel is configured. Add one under alerts: with pcctl cluster edit";
    return List.of(
        response.channels().isEmpty()
            ? new TextTable(List.of(List.of(none)))
            : channels(response.channels(), "OK"),
        table(List.of("ALERT", "SUBJECT", "SINCE", "SENT TO"), alerts(response.alerts())),
        table(
            List.of("MUTED", "UNTIL", "USER"),
            response.mutes().stream()
                .map(mute -> List.of(mute.code().name(), mute.until().toString(), mute.by()))));
  }

  static TextTable channels(List<AlertList.Destination> channels, String success) {
    return table(
        List.of("CHANNEL", "TARGET", "STATUS"),
        channels.stream()
            .map(
                channel ->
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
        .map(
            same ->
                List.of(
                    same.getFirst().code().name(),
                    same.getFirst().subject().toString(),
                    same.getFirst().since().truncatedTo(ChronoUnit.SECONDS).toString(),
                    same.stream()
                        .map(alert -> alert.channel().label())
                        .collect(Collectors.joining(", "))));
  }

  /** A table without rows has no header either. */
  private static TextTable table(List<String> header, Stream<List<String>> rows) {
    List<List<String>> all = Stream.concat(Stream.of(header), rows).toList();
    return new TextTable(all.size() == 1 ? List.of() : all);
  }
}
