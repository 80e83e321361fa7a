package org.personalcontainers.cli.node;

import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.health.FindingCode;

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
    /** Watches, then approves the steps that discard the data of the replaced machine. */
    REQUEST_APPROVALS
  }

  ExitCode run(Invocation cli) {
    ApiCall<NoBody, NoBody> request = NodeCommands.call(endpoint, cli);
    NodeList.PendingNode pendingNode = findPendingNode(cli.client(), cli.argument(0));
    if (cli.isDryRun()) {
      return cli.print(pendingNode, TextTable.ofRow(describe(pendingNode)));
    }
    // The user must see the key before confirming, even if standard output is redirected.
    (cli.printsTables() ? cli.out() : cli.err()).println(describe(pendingNode));
    if (!cli.confirm(question.formatted(cli.client().cluster()))) {
      return ExitCode.FAILURE;
    }
    ExitCode watchResult;
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(cli.client(), cli.console(), cli.format())) {
      cli.send(request.with(ApiParameters.FINGERPRINT, pendingNode.fingerprint()));
      cli.print(pendingNode, TextTable.ofRow(pendingNode.name() + " " + successMessage));
      if (cli.isSet(CliOptions.NO_WAIT)) {
        return finishWithoutWaiting(cli.client(), cli.console());
      }
      // The node is admitted, even if other work is pending or blocked.
      watchResult =
          watch.awaitBriefly(UnreachableRetry.call(cli.console(), () -> revision(cli.client())));
    }
    return switch (followUp) {
      case WATCH -> offerReplication(cli.client(), cli.console());
      case REQUEST_APPROVALS ->
          new ReplacementApprovalPrompt(pendingNode.name(), new ApprovalPrompt(cli), cli.format())
              .resolve(watchResult);
    };
  }

  /** The health checks give this advice from the third node on. */
  private static ExitCode offerReplication(ApiClient client, CliConsole console) {
    ClusterStatus status =
        UnreachableRetry.call(console, () -> client.send(MonitoringApi.GET_STATUS));
    status.health().findings().stream()
        .filter(finding ->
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
    return client.send(ClusterApi.GET_CLUSTER).revision();
  }

  private static String describe(NodeList.PendingNode pendingNode) {
    return "%s at %s, key %s: %s"
        .formatted(
            pendingNode.name(),
            pendingNode.address(),
            pendingNode.fingerprint(),
            pendingNode.reason());
  }

  private static NodeList.PendingNode findPendingNode(ApiClient client, String name) {
    return client.send(ClusterApi.LIST_NODES).pending().stream()
        .filter(pendingNode -> pendingNode.name().value().equals(name))
        .findFirst()
        .orElseThrow(() ->
            CliException.invalidInput(
                "no pending join request from node \""
                    + name
                    + "\"\n"
                    + "A new or reinstalled machine needs join.yml with a join key; see docs/guides/nodes.md.\n"
                    + "To list pending nodes, run: pcctl node ls; to see why the request is missing, run on that node: journalctl -u personal-containers-agent"));
  }
}
