package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.List;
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
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.RevisionList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster history}. */
final class ClusterHistoryCommand implements ApiGetCommand<RevisionList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl cluster history [REVISION] [--output FORMAT]",
            List.of(
                "With a revision number, prints that cluster.yml as it was written, and its diff."),
            List.of("pcctl cluster history", "pcctl cluster history 3"))
        .addPositional(CliOptions.positional(0, "0..1", "REVISION", "Revision to show"));
  }

  @Override
  public ApiCall<NoBody, RevisionList> request(ParseResult args) {
    return ApiEndpoints.LIST_REVISIONS.call();
  }

  @Override
  public List<TextTable> tables(RevisionList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("REVISION", "CREATED", "USER", "REASON"));
    for (RevisionList.Entry entry : response.revisions()) {
      String createdAt = entry.at().truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString();
      rows.add(List.of(String.valueOf(entry.revision()), createdAt, entry.by(), entry.reason()));
    }
    return List.of(new TextTable(rows));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    String revision = args.matchedPositionalValue(0, "");
    return revision.isEmpty()
        ? ApiGetCommand.super.run(args, console)
        : showRevision(SpecUpdateRequests.parseNumber("REVISION", revision), args, console);
  }

  private static ExitCode showRevision(long revision, ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    JsonCodec<RevisionList.Revision> codec = JsonCodec.of(RevisionList.Revision.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      RevisionList.Revision entry =
          client.send(ApiEndpoints.GET_REVISION.with(ApiParameters.REVISION, revision));
      if (format == OutputFormat.TABLE) {
        show(entry, console);
      } else {
        new ResponseOutput<>(codec, entry, List.of()).print(console.out(), format);
      }
      return ExitCode.SUCCESS;
    }
  }

  /** Only the file goes to standard output, so that it can be saved and applied again. */
  private static void show(RevisionList.Revision entry, CliConsole console) {
    console.out().print(entry.yaml());
    console.out().flush();
    if (!entry.diff().isEmpty()) {
      console.err().print("Changes:\n" + entry.diff());
    }
  }
}
