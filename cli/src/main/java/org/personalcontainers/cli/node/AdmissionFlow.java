package org.personalcontainers.cli.node;

import java.io.PrintStream;
import java.util.List;
import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.NodeList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.ParseResult;

/**
 * Shows the key of a pending node, asks the user for confirmation and admits the node with exactly
 * that key.
 *
 * @param question the confirmation prompt, with a placeholder for the cluster name
 * @param successMessage the text printed after the node name on success
 */
record AdmissionFlow(
    ApiEndpoint<NoBody, NoBody> endpoint,
    String question,
    String successMessage,
    FollowUp followUp) {
  /** What happens after the node is admitted. */
  enum FollowUp {
    WATCH,
    /**
     * Watches, then prompts for each destructive step that discards data of the replaced machine.
     */
    REQUEST_APPROVALS
  }

  ExitCode run(ParseResult args, CliConsole console) {
    ApiCall<NoBody, NoBody> request = NodeChangeRunner.call(endpoint, args);
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      NodeList.PendingNode pendingNode =
          findPendingNode(client, args.matchedPositionalValue(0, ""));
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        print(pendingNode, describe(pendingNode), console.out(), format);
        return ExitCode.SUCCESS;
      }
      // The user must see the key before confirming, even if standard output is redirected.
      (format == OutputFormat.TABLE ? console.out() : console.err()).println(describe(pendingNode));
      if (ConfirmationPrompt.confirm(question.formatted(client.cluster()), args, console)
          == ConfirmationPrompt.Choice.NO) {
        return ExitCode.FAILURE;
      }
      ExitCode watchResult;
      try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
        client.send(request.with(ApiParameters.FINGERPRINT, pendingNode.fingerprint()));
        print(pendingNode, pendingNode.name() + " " + successMessage, console.out(), format);
        if (CliOptions.isSet(args, CliOptions.NO_WAIT)) {
          return finishWithoutWaiting(client, console);
        }
        // The node is admitted, even if other work is pending or blocked.
        watchResult = watch.awaitBriefly(UnreachableRetry.call(console, () -> revision(client)));
      }
      return switch (followUp) {
        case WATCH -> offerReplication(client, console);
        case REQUEST_APPROVALS ->
            new ReplacementApprovalPrompt(
                    pendingNode.name(), new ApprovalPrompt(client, args, console), format)
                .resolve(watchResult);
      };
    }
  }

  /** The health checks give this advice from the third node on. */
  private static ExitCode offerReplication(ApiClient client, CliConsole console) {
    ClusterStatus status =
        UnreachableRetry.call(console, () -> client.send(ApiEndpoints.GET_STATUS));
    status.health().findings().stream()
        .filter(
            finding ->
                finding.code() == FindingCode.VOLUME_NOT_REPLICATED && status.nodes().size() >= 3)
        .forEach(finding -> console.warn(finding.message() + "\n" + finding.remedy()));
    return ExitCode.SUCCESS;
  }

  private ExitCode finishWithoutWaiting(ApiClient client, CliConsole console) {
    if (followUp == FollowUp.REQUEST_APPROVALS) {
      String command = client.withContext("pcctl cluster approvals");
      console.warn(
          "discarding the data of the old machine requires approval\nTo list approvals, run: "
              + command);
    }
    return ExitCode.SUCCESS;
  }

  /**
   * Returns the revision that includes the new node. The status of earlier revisions is irrelevant.
   */
  private static long revision(ApiClient client) {
    return client.send(ApiEndpoints.GET_CLUSTER).revision();
  }

  private static String describe(NodeList.PendingNode pendingNode) {
    return "%s at %s, key %s: %s"
        .formatted(
            pendingNode.name(),
            pendingNode.address(),
            pendingNode.fingerprint(),
            pendingNode.reason());
  }

  private static void print(
      NodeList.PendingNode pendingNode, String message, PrintStream out, OutputFormat format) {
    List<TextTable> tables = List.of(new TextTable(List.of(List.of(message))));
    new ResponseOutput<>(JsonCodec.of(NodeList.PendingNode.class), pendingNode, tables)
        .print(out, format);
  }

  private static NodeList.PendingNode findPendingNode(ApiClient client, String name) {
    return client.send(ApiEndpoints.LIST_NODES).pending().stream()
        .filter(pendingNode -> pendingNode.name().value().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                CliException.invalidInput(
                    "no pending join request from node \""
                        + name
                        + "\"\n"
                        + "To list pending nodes, run: pcctl node ls; to see why the request is"
                        + " missing, run on that node: journalctl -u personal-containers-agent"));
  }
}
