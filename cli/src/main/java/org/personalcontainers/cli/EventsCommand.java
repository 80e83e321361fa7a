package org.personalcontainers.cli;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventList;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl events}. */
final class EventsCommand implements ApiGetCommand<EventList> {
  private static final String FOLLOW = "--follow";

  @Override
  public String name() {
    return "events";
  }

  @Override
  public String summary() {
    return "Show recent cluster events";
  }

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            this,
            "pcctl events [--follow] [--output FORMAT]",
            List.of(
                "Each manager keeps the last 1000 events in memory, including those from other"
                    + " managers."),
            List.of("pcctl events", "pcctl events --follow"))
        .addOption(CliOptions.flag("Follow new events", FOLLOW));
  }

  @Override
  public ApiCall<NoBody, EventList> request(ParseResult args) {
    return ApiEndpoints.LIST_EVENTS.call();
  }

  @Override
  public List<TextTable> tables(EventList response) {
    return List.of(new TextTable(response.all().stream().map(EventsCommand::row).toList()));
  }

  private static List<String> row(ClusterEvent event) {
    return List.of(
        event.time().truncatedTo(ChronoUnit.SECONDS).toString(),
        event.subject().toString(),
        event.message());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (!CliOptions.isSet(args, FOLLOW)) {
      return ApiGetCommand.super.run(args, console);
    }
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return follow(client, format, console);
    }
  }

  /**
   * Prints events until standard output is closed or no manager has been reachable for a long time.
   */
  private ExitCode follow(ApiClient client, OutputFormat format, CliConsole console) {
    JsonCodec<EventList> codec = JsonCodec.of(EventList.class);
    long last = 0;
    while (!console.out().checkError()) {
      ApiCall<NoBody, EventList> request =
          ApiEndpoints.LIST_EVENTS
              .with(ApiParameters.AFTER_EVENT, last)
              .with(ApiParameters.WAIT, 20L);
      ProgressDisplay progress = new ProgressDisplay(console, OutputFormat.JSON);
      EventList events = new LongPoller<>(client, request, progress, "").next(request);
      if (!events.events().isEmpty()) {
        new ResponseOutput<>(codec, events, tables(events)).printStreamItem(console.out(), format);
      }
      last = events.last();
    }
    return ExitCode.SUCCESS;
  }
}
