package org.personalcontainers.cli.stack;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.StackHistory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack history} and {@code pcctl app history}. */
public record StackHistoryCommand(StackKind kind) implements ApiGetCommand<StackHistory> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            kind.synopsis("history", "[--output FORMAT]"),
            List.of(
                "The cluster keeps the last ten revisions, and the last five versions that did not"
                    + " fail. Scaling and restarting do not create a new version.",
                "To restore a revision, run pcctl " + kind.group() + " rollback with --to."),
            kind.examples("history", "", "--output json"))
        .addPositional(kind.argument());
  }

  @Override
  public ApiCall<NoBody, StackHistory> request(ParseResult args) {
    return ApiEndpoints.GET_STACK_HISTORY.with(
        ApiParameters.STACK, StackChangeFlow.parseName(args.matchedPositionalValue(0, "")));
  }

  @Override
  public List<TextTable> tables(StackHistory history) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("REVISION", "CREATED", "USER", "STATUS", "CAUSE", "IMAGES", "MESSAGE"));
    for (StackHistory.Revision revision : history.revisions()) {
      rows.add(
          List.of(
              String.valueOf(revision.number()),
              createdAt(revision),
              revision.by(),
              StateLabels.ofConstant(revision.status().name()),
              revision.cause(),
              revision.images().values().stream()
                  .map(StackTables::shortImage)
                  .distinct()
                  .collect(Collectors.joining(", ")),
              revision.rollbackReason().orElse("")));
    }
    return List.of(new TextTable(rows));
  }

  static String createdAt(StackHistory.Revision revision) {
    return revision.at().truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
