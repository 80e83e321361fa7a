package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.cli.backup.ClusterRestoreCommands;
import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.change.StatusTables;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.operation.MaintenanceCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.DynamicDnsStatus;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.value.IpAddress;

/** The {@code pcctl cluster} command group. */
public final class ClusterCommands {
  private static final String WATCH = "--watch";

  /** An operator needs an answer quickly, even if it is that the manager does not respond. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(9);

  private ClusterCommands() {}

  public static CommandGroup group() {
    return addRecovery(routineCommands());
  }

  private static CommandGroup routineCommands() {
    return new CommandGroup()
        .add(
            "bootstrap",
            "Create a cluster from this node and all pending nodes",
            new ClusterBootstrapCommand(/* adopt= */ false)::command)
        .add(
            "adopt",
            "Create a cluster from an existing swarm and its Gluster volumes",
            new ClusterBootstrapCommand(/* adopt= */ true)::command)
        .add("key", "Create, list or revoke join keys", ClusterKeyCommand::command)
        .add(
            "show",
            "Show cluster.yml with all defaults filled in",
            ClusterSpecCommands::showCommand)
        .add(
            "edit",
            "Edit cluster.yml and wait for the cluster to converge",
            ClusterEditCommand::command)
        .add(
            "plan",
            "Show the steps needed to reach the desired state",
            ClusterSpecCommands::planCommand)
        .add(
            "apply",
            "Apply a cluster.yml and wait for the cluster to converge",
            ClusterSpecCommands::applyCommand)
        .add("domain", "Set up a domain with trusted HTTPS", ClusterDomainCommand::command)
        .add("vip", "Set or remove the floating address", ClusterSpecCommands::vipCommand)
        .add("dns", "Show the DNS records that the cluster manages", ClusterCommands::dnsCommand)
        .add("updates", "Show pending updates and reboots", ClusterCommands::updatesCommand)
        .add("upgrade", "Upgrade one node at a time", MaintenanceCommand.UPGRADE::command)
        .add("reboot", "Reboot one node at a time", MaintenanceCommand.REBOOT_CLUSTER::command)
        .add(
            "shutdown",
            "Stop all stacks and power off all nodes",
            MaintenanceCommand.SHUTDOWN::command)
        .add("window", "Set the time for automatic updates", ClusterSpecCommands::windowCommand)
        .add(
            "rebalance",
            "Spread tasks and databases across the nodes",
            MaintenanceCommand.REBALANCE::command)
        .add("approvals", "List steps that need approval", ClusterCommands::approvalsCommand)
        .add("approve", "Approve a destructive or disruptive step", ClusterCommands::approveCommand)
        .add(
            "status",
            "Show the health of the cluster, its nodes and its problems",
            ClusterCommands::statusCommand)
        .add(
            "doctor",
            "Check the nodes, the network, the volumes and the ingress",
            ClusterDoctorCommand::command)
        .add(
            "selftest",
            "Measure the disks and the network, and test a block volume",
            ClusterSelfTestCommand::command);
  }

  private static CommandGroup addRecovery(CommandGroup group) {
    return group
        .add(
            "history",
            "List revisions of cluster.yml, or show one revision",
            ClusterSpecCommands::historyCommand)
        .add(
            "rollback",
            "Roll back cluster.yml to an earlier revision",
            ClusterSpecCommands::rollbackCommand)
        .add(
            "recover",
            "Recover from lost managers, lost Raft logs or an old disk image",
            ClusterRecoverCommand::command)
        .add(
            "restore",
            "Restore the backups of a lost cluster into this new one",
            ClusterRestoreCommands::restoreCommand)
        .add(
            "resume",
            "Let a restored cluster take the place of its original",
            ClusterRestoreCommands::resumeCommand);
  }

  private static CliCommand dnsCommand() {
    return CliCommand.api("pcctl cluster dns [--output FORMAT]")
        .description(
            """
            Dynamic DNS keeps the domains at the public address. To turn it on, add
            ingress.dynamic_dns to cluster.yml. The exit code is 1 if the last update failed.
            """)
        .examples("pcctl cluster dns")
        .runs(ClusterCommands::dns);
  }

  private static ExitCode dns(Invocation cli) {
    DynamicDnsStatus status = cli.send(ClusterApi.GET_DYNAMIC_DNS);
    cli.print(status, dnsTables(status));
    return status.errors().isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILURE;
  }

  private static List<TextTable> dnsTables(DynamicDnsStatus status) {
    if (status.equals(DynamicDnsStatus.OFF)) {
      return List.of(
          TextTable.ofRow(
              "Dynamic DNS is not running. To turn it on, run: pcctl cluster domain DOMAIN"));
    }
    var rows = TextTable.builder();
    rows.add("Address", status.address().map(IpAddress::value).orElse("unknown"));
    status
        .names()
        .forEach((name, state) ->
            rows.add(
                name.value(),
                switch (state) {
                  case CURRENT -> "up to date";
                  case ALIAS -> "not changed: it is a CNAME";
                  case NOT_OWNED ->
                      "not changed: to hand it over, add it to ingress.dynamic_dns.adopt";
                }));
    status.errors().forEach(error -> rows.add("Error", error));
    return List.of(rows.build());
  }

  private static CliCommand updatesCommand() {
    return CliCommand.api("pcctl cluster updates [--output FORMAT]")
        .description(
            """
            Uses the package lists, which apt refreshes daily. Nodes that do not respond are
            omitted.
            """)
        .examples("pcctl cluster updates")
        .runs(ClusterCommands::updates);
  }

  private static ExitCode updates(Invocation cli) {
    MaintenanceStatus status = cli.send(ClusterApi.GET_MAINTENANCE);
    var rows = TextTable.builder("NODE", "VERSION", "AVAILABLE", "PACKAGE UPDATES", "REBOOT");
    status
        .updates()
        .forEach((node, it) ->
            rows.add(
                node.value(),
                it.installed(),
                it.available().equals(it.installed()) ? "-" : it.available(),
                String.valueOf(it.packages()),
                it.rebootRequired() ? "required" : "-"));
    var notes = TextTable.builder();
    notes.add(
        status
            .settings()
            .window()
            .map(window ->
                "Maintenance window: %s (%s)".formatted(window, status.settings().timeZone()))
            .orElse(
                "To install OS updates automatically, run: pcctl cluster window \"Sun 04:00\""));
    if (status.migrationPending()) {
      notes.add(
          "The last upgrade can still be rolled back. To complete it, run: pcctl cluster upgrade");
    }
    return cli.print(status, rows.build(), notes.build());
  }

  private static CliCommand approvalsCommand() {
    return CliCommand.api("pcctl cluster approvals [--output FORMAT]")
        .description(
            """
            An approval is valid only for one step, the listed resources and the current revision
            of cluster.yml.
            """)
        .examples("pcctl cluster approvals", "pcctl cluster approvals --output json")
        .runs(ClusterCommands::approvals);
  }

  private static ExitCode approvals(Invocation cli) {
    ApprovalList response = cli.send(ControlApi.LIST_APPROVALS);
    if (response.approvals().isEmpty()) {
      return cli.print(response, TextTable.ofRow("No pending approvals."));
    }
    var rows = TextTable.builder("ID", "STATUS", "STEP");
    for (ApprovalList.Approval approval : response.approvals()) {
      String status = StateLabels.ofConstant(approval.state().name());
      rows.add(approval.id().value(), status, approval.text());
    }
    return cli.print(response, rows.build());
  }

  private static CliCommand approveCommand() {
    return CliCommand.api("pcctl cluster approve ID [--yes] [--dry-run] [--output FORMAT]")
        .description(
            """
            The approval is valid for one step, one use and the current revision of cluster.yml. It
            expires after 15 minutes, or earlier if the leader changes.
            """)
        .examples("pcctl cluster approvals", "pcctl cluster approve 4f7a09c1de")
        .argument("ID", "Approval ID from pcctl cluster approvals")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(ClusterCommands::approve);
  }

  private static ExitCode approve(Invocation cli) {
    ApprovalPrompt approvals = new ApprovalPrompt(cli);
    ApprovalList.Approval pending =
        approvals.get(CliOptions.parse(cli.argument(0), ApprovalId::new));
    if (cli.isDryRun()) {
      return printApproval(pending, List.of("Would approve", pending.text()), cli);
    }
    if (!approvals.confirm(pending)) {
      return ExitCode.FAILURE;
    }
    ApprovalList.Approval granted = approvals.approve(pending);
    return printApproval(granted, approvedRow(granted), cli);
  }

  /**
   * Does not wait for the cluster, because further approvals may be needed before it can continue.
   */
  private static List<String> approvedRow(ApprovalList.Approval granted) {
    return List.of(
        "Approved", granted.text() + "; to watch progress, run: pcctl cluster status --watch");
  }

  private static ExitCode printApproval(
      ApprovalList.Approval approval, List<String> row, Invocation cli) {
    TextTable table = new TextTable(List.of(row));
    return cli.print(approval, table);
  }

  private static CliCommand statusCommand() {
    return CliCommand.api("pcctl cluster status [--watch] [--output FORMAT]")
        .description(
            """
            The health is HEALTHY, DEGRADED or CRITICAL. Each problem is listed as a finding, with
            a code and a remedy. The exit code is 1 unless the cluster is healthy. Findings with
            the severity info are advice, and affect neither the health nor the exit code.

            With --watch, waits until the cluster has converged (exit code 0) or needs an operator.
            If you need to act, the command lists the remaining work and exits with code 4 or 5.
            """)
        .examples("pcctl cluster status", "pcctl cluster status --watch")
        .flag("Watch until the cluster has converged", "-w", WATCH)
        .runs(ClusterCommands::status);
  }

  private static ExitCode status(Invocation cli) {
    if (!cli.isSet(WATCH)) {
      ClusterStatus response = cli.client().sendWithin(TIME_LIMIT, MonitoringApi.GET_STATUS.call());
      cli.print(response, statusTables(response));
      return response.health().health() == HealthState.HEALTHY
          ? ExitCode.SUCCESS
          : ExitCode.FAILURE;
    }
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(cli.client(), cli.console(), cli.format())) {
      ExitCode code = watch.awaitConvergence(0);
      if (!cli.printsTables()) {
        ClusterStatus last = cli.send(MonitoringApi.GET_STATUS);
        cli.print(last, statusTables(last));
      }
      return code;
    }
  }

  private static List<TextTable> statusTables(ClusterStatus response) {
    return StatusTables.tables(response);
  }
}
