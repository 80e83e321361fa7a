package org.personalcontainers.cli.cluster;

import java.util.List;
import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApprovalList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster approve}. */
final class ClusterApproveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl cluster approve ID [--yes] [--dry-run] [--output FORMAT]",
            List.of(
                "The approval is valid for one step, one use and the current revision of"
                    + " cluster.yml.",
                "It expires after 15 minutes, or earlier if the leader changes."),
            List.of("pcctl cluster approvals", "pcctl cluster approve 4f7a09c1de"))
        .addPositional(
            CliOptions.positional(0, "1", "ID", "Approval ID from pcctl cluster approvals"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      ApprovalPrompt approvals = new ApprovalPrompt(client, args, console);
      ApprovalList.Approval pending =
          findById(args.matchedPositionalValue(0, ""), approvals.list());
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        return show(pending, List.of("Would approve", pending.text()), console, format);
      }
      if (!approvals.confirm(pending)) {
        return ExitCode.FAILURE;
      }
      ApprovalList.Approval granted = approvals.approve(pending);
      return show(granted, approvedRow(granted), console, format);
    }
  }

  private static ApprovalList.Approval findById(String id, List<ApprovalList.Approval> all) {
    return all.stream()
        .filter(approval -> approval.id().value().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                CliException.invalidInput(
                    "no pending approval with ID \""
                        + id
                        + "\"\nTo list approvals, run: pcctl cluster approvals"));
  }

  /**
   * Does not wait for the cluster, because further approvals may be needed before it can continue.
   */
  private static List<String> approvedRow(ApprovalList.Approval granted) {
    return List.of(
        "Approved", granted.text() + "; to watch progress, run: pcctl cluster status --watch");
  }

  private static ExitCode show(
      ApprovalList.Approval approval, List<String> row, CliConsole console, OutputFormat format) {
    TextTable table = new TextTable(List.of(row));
    new ResponseOutput<>(JsonCodec.of(ApprovalList.Approval.class), approval, List.of(table))
        .print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
