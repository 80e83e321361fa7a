package org.personalcontainers.cli.app;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.StackTables;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.StackList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app ls}. */
final class AppListCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl app ls [--output FORMAT]",
        List.of("Lists the stacks that were created with pcctl app deploy."),
        List.of("pcctl app ls", "pcctl app ls --output json"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    JsonCodec<StackList> codec = JsonCodec.of(StackList.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      StackList all = client.send(ApiEndpoints.LIST_STACKS);
      StackList apps = all.filter(StackTables::isApp);
      new ResponseOutput<>(codec, apps, List.of(table(apps)))
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }

  private static TextTable table(StackList apps) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "STATUS", "REPLICAS", "IMAGE", "URL", "MESSAGE"));
    for (StackList.Stack app : apps.stacks()) {
      Optional<StackList.Service> service = app.services().stream().findFirst();
      rows.add(
          List.of(
              app.name().value(),
              StackTables.status(apps, app),
              service.map(found -> found.running() + "/" + found.desired()).orElse(""),
              service.map(found -> StackTables.shortImage(found.image())).orElse(""),
              String.join(", ", Stream.concat(app.urls().stream(), app.ports().stream()).toList()),
              StackTables.message(note(app), apps, app)));
    }
    return new TextTable(rows);
  }

  private static String note(StackList.Stack app) {
    return app.services().stream()
        .map(StackList.Service::note)
        .filter(note -> !note.isEmpty())
        .findFirst()
        .orElse(app.note());
  }
}
