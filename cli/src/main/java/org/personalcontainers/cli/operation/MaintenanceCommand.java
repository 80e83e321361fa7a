package org.personalcontainers.cli.operation;

import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.cluster.ShutdownRequest;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes.Work;
import org.personalcontainers.core.value.NodeName;

/** The commands that reboot, shut down, upgrade or rebalance. */
public enum MaintenanceCommand {
  REBOOT_NODE,
  REBOOT_CLUSTER,
  SHUTDOWN,
  UPGRADE,
  REBALANCE;
  private static final String FORCE = "--force";
  private static final String OS = "--os";
  private static final String TO = "--to";
  private static final String TIMEOUT = "--timeout";

  public CliCommand command() {
    CliCommand command =
        switch (this) {
          case REBOOT_NODE ->
              CliCommand.change("pcctl node reboot NODE [OPTIONS]")
                  .description(
                      """
                      Checks that the cluster can do without the node, drains it, reboots it, and waits until
                      its volumes have healed.
                      """)
                  .examples("pcctl node reboot pi2")
                  .argument("NODE", "Node name");
          case REBOOT_CLUSTER ->
              CliCommand.change("pcctl cluster reboot [OPTIONS]")
                  .description(
                      """
                      Drains and reboots one node at a time, the leader last. It stops at the first failure;
                      "pcctl operation retry" resumes it.
                      """)
                  .examples("pcctl cluster reboot --dry-run", "pcctl cluster reboot");
          case SHUTDOWN ->
              CliCommand.change("pcctl cluster shutdown [--timeout SECONDS] [OPTIONS]")
                  .description(
                      """
                      Stops all stacks, detaches and unmounts the volumes, and powers off all nodes. When you
                      power them on, the stacks that were running start again.

                      It needs a leader, but no healthy cluster. Other operations pause until the next start.
                      """)
                  .examples(
                      "pcctl cluster shutdown --dry-run",
                      "pcctl cluster shutdown --yes --timeout 30")
                  .option(
                      "SECONDS", "Longest wait for the containers to stop (default: 60)", TIMEOUT);
          case UPGRADE ->
              CliCommand.change("pcctl cluster upgrade [--os] [--to VERSION] [OPTIONS]")
                  .description(
                      """
                      Installs Personal Containers from the nodes' apt repository, on one drained node at a
                      time. It stops at the first failure; "pcctl operation retry" resumes it. Until it has
                      finished, --to with the previous version rolls it back.
                      """)
                  .examples(
                      "pcctl cluster upgrade",
                      "pcctl cluster upgrade --os",
                      "pcctl cluster upgrade --to 0.1.0")
                  .flag("Also upgrade all other packages, and reboot if needed", OS)
                  .option("VERSION", "Version to install (default: the newest)", TO);
          case REBALANCE ->
              CliCommand.change("pcctl cluster rebalance [OPTIONS]")
                  .description(
                      """
                      Replicas spread by themselves after a node has returned. This command also moves single
                      tasks and block volumes from the nodes that have the most.
                      """)
                  .examples("pcctl cluster rebalance --dry-run", "pcctl cluster rebalance");
        };
    if (this != REBALANCE && this != SHUTDOWN) {
      command.flag("Accept the current findings; quorum and heals are still checked", FORCE);
    }
    return command.runs(this::run);
  }

  private ExitCode run(Invocation cli) {
    ApiCall<?, MaintenanceStatus.Started> call = call(cli);
    MaintenanceStatus.Started preview = cli.send(call.dryRun());
    preview.warnings().forEach(cli::warn);
    String plan =
        preview.operations().stream()
            .map(OperationList.Item::description)
            .collect(Collectors.joining("; "));
    if (plan.isEmpty() || cli.isDryRun()) {
      TextTable text = TextTable.ofRow(plan.isEmpty() ? "Nothing to move." : "Would " + plan + ".");
      return cli.print(preview, text);
    }
    return cli.confirm("This will " + plan + ". Continue?")
        ? new OperationWatcher(cli).watchAll(cli.send(call).operations(), false)
        : ExitCode.FAILURE;
  }

  private ApiCall<?, MaintenanceStatus.Started> call(Invocation cli) {
    if (this == REBALANCE) {
      return ClusterApi.REBALANCE.call();
    }
    if (this == SHUTDOWN) {
      return ClusterApi.SHUT_DOWN.call(
          CliOptions.parse(cli.option(TIMEOUT).orElse("60"), ShutdownRequest::parse));
    }
    Work upgrade = cli.isSet(OS) ? Work.UPGRADE_ALL : Work.UPGRADE;
    Optional<NodeName> node =
        Optional.of(cli.argument(0))
            .filter(_ -> this == REBOOT_NODE)
            .map(name -> CliOptions.parse(name, NodeName::new));
    Optional<String> version = cli.option(TO);
    MaintenanceStatus.Request request =
        CliOptions.parse(
            version.orElse(""),
            _ ->
                new MaintenanceStatus.Request(
                    this == UPGRADE ? upgrade : Work.REBOOT, node, version, cli.isSet(FORCE)));
    return ClusterApi.START_MAINTENANCE.call(request);
  }
}
