package org.personalcontainers.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliMessageFormatter;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.json.JsonCodec;

/** {@code pcctl events}. */
final class EventsCommand {
  private static final String FOLLOW = "--follow";
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);
  private static final List<String> HEADINGS =
      List.of("ID", "TIME", "SEVERITY", "TYPE", "SUBJECT", "ACTOR", "MESSAGE");

  private EventsCommand() {}

  static CliCommand command() {
    return CliCommand.api(
            "pcctl events [--follow] [--type TYPE] [--severity LEVEL] [--subject KIND[/NAME]]"
                + " [--after ID] [--limit N] [--output FORMAT]")
        .description(
            """
            The cluster stores about the last 1000 events. An event is shown as pending until it is
            stored, which needs a leader.
            """)
        .examples(
            "pcctl events --limit 20",
            "pcctl events --severity warning --subject node/pi2",
            "pcctl events --follow")
        .flag("Follow new events", FOLLOW)
        .option("TYPE", "Show only one type, such as stack-deployed", "--type")
        .option("LEVEL", "Lowest severity to show: info, warning or error", "--severity")
        .option("KIND[/NAME]", "Show only one subject, such as stack or stack/blog", "--subject")
        .option("ID", "Show only the events after this one", "--after")
        .option("N", "Show the last N events, or the first N with --after", "--limit")
        .runs(EventsCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    if (!cli.isSet(FOLLOW)) {
      return cli.query(withOptions(MonitoringApi.LIST_EVENTS, cli), EventsCommand::tables);
    }
    ApiCall<NoBody, EventList> request = withOptions(MonitoringApi.LIST_EVENTS, cli);
    new Follower(cli.console(), cli.format(), cli.send(request))
        .run(cli.client(), withOptions(MonitoringApi.STREAM_EVENTS, cli));
    return ExitCode.SUCCESS;
  }

  /** Each option has the name of the query parameter that it sets. */
  private static <R> ApiCall<NoBody, R> withOptions(
      ApiEndpoint<NoBody, R> endpoint, Invocation cli) {
    ApiCall<NoBody, R> call = endpoint.call();
    for (ApiParameter<?> parameter : endpoint.parameters()) {
      call = withOption(call, parameter, cli);
    }
    return call;
  }

  private static <R, T> ApiCall<NoBody, R> withOption(
      ApiCall<NoBody, R> call, ApiParameter<T> parameter, Invocation cli) {
    String option = "--" + parameter.name();
    try {
      return cli.isSet(option)
          ? call.with(parameter, parameter.parse(cli.option(option, "")))
          : call;
    } catch (IllegalArgumentException e) {
      throw CliException.invalidInput("invalid value for " + option + ": " + e.getMessage());
    }
  }

  private static List<TextTable> tables(EventList response) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
    response.all().forEach(event -> rows.add(row(event)));
    return List.of(new TextTable(rows));
  }

  private static List<String> row(ClusterEvent event) {
    return List.of(
        event.id() == 0 ? "pending" : String.valueOf(event.id()),
        StateLabels.time(event.time()),
        event.severity().name().toLowerCase(Locale.ROOT),
        event.type().code(),
        event.subject().toString(),
        event.actor().map(actor -> actor.user() + "@" + actor.origin()).orElse("-"),
        event.message());
  }

  /** The columns have fixed widths, because the later rows are not known yet. */
  private static TextTable followedRow(List<String> cells) {
    String line = "%-5s  %-20s  %-8s  %-18s  %-14s  %-12s  %s".formatted(cells.toArray());
    return TextTable.ofRow(line);
  }

  /** Prints events until standard output is closed. IDs are valid on every manager. */
  private static final class Follower {
    private final JsonCodec<ClusterEvent> codec = JsonCodec.of(ClusterEvent.class);
    private final CliConsole console;
    private final OutputFormat format;
    private long last;
    private String lastWarning = "";

    Follower(CliConsole console, OutputFormat format, EventList past) {
      this.console = console;
      this.format = format;
      if (format == OutputFormat.TABLE) {
        followedRow(HEADINGS).print(console.out());
      }
      past.events().forEach(this::print);
      this.last = past.last();
    }

    void run(ApiClient client, ApiCall<NoBody, ClusterEvent> request) {
      while (!console.out().checkError() && !Thread.currentThread().isInterrupted()) {
        try {
          client.stream(request.with(ApiParameters.AFTER_EVENT, last), this::print);
        } catch (CliException e) {
          if (e.code() != ExitCode.UNREACHABLE) {
            throw e;
          }
          warnOnce(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
        LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
      }
    }

    private void warnOnce(String message) {
      if (!message.equals(lastWarning)) {
        console.err().print(CliMessageFormatter.warning(message + "; retrying"));
        console.err().flush();
      }
      lastWarning = message;
    }

    /** Returns false if standard output is closed. */
    private boolean print(ClusterEvent event) {
      new ResponseOutput<>(codec, event, List.of(followedRow(row(event))))
          .printStreamItem(console.out(), format);
      last = event.id();
      lastWarning = "";
      return !console.out().checkError();
    }
  }
}
