package org.personalcontainers.cli.cluster;

import java.util.List;
import org.personalcontainers.cli.backup.ClusterRestoreCommand;
import org.personalcontainers.cli.backup.ClusterResumeCommand;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.cli.operation.MaintenanceCommand;

/** The {@code pcctl cluster} command group. */
public final class ClusterCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>(
            "bootstrap",
            "Create a cluster from this node and all pending nodes",
            ClusterBootstrapCommand.bootstrap()),
        new Subcommand<>(
            "adopt",
            "Create a cluster from an existing swarm and its Gluster volumes",
            ClusterBootstrapCommand.adopt()),
        new Subcommand<>("key", "Create, list or revoke join keys", new ClusterKeyCommand()),
        new Subcommand<>(
            "show", "Show cluster.yml with all defaults filled in", new ClusterShowCommand()),
        new Subcommand<>(
            "edit",
            "Edit cluster.yml and wait for the cluster to converge",
            new ClusterEditCommand()),
        new Subcommand<>(
            "plan", "Show the steps needed to reach the desired state", new ClusterPlanCommand()),
        new Subcommand<>(
            "apply",
            "Apply a cluster.yml and wait for the cluster to converge",
            new ClusterApplyCommand()),
        new Subcommand<>("vip", "Set or remove the floating address", new ClusterVipCommand()),
        new Subcommand<>(
            "dns", "Show the public address and the dynamic DNS records", new ClusterDnsCommand()),
        new Subcommand<>(
            "updates", "Show pending updates and reboots", new ClusterUpdatesCommand()),
        new Subcommand<>("upgrade", "Upgrade one node at a time", MaintenanceCommand.UPGRADE),
        new Subcommand<>("reboot", "Reboot one node at a time", MaintenanceCommand.REBOOT_CLUSTER),
        new Subcommand<>(
            "window", "Set the time for automatic updates", new ClusterWindowCommand()),
        new Subcommand<>(
            "rebalance",
            "Spread tasks and databases across the nodes",
            MaintenanceCommand.REBALANCE),
        new Subcommand<>(
            "approvals", "List steps that need approval", new ClusterApprovalsCommand()),
        new Subcommand<>(
            "approve", "Approve a destructive or disruptive step", new ClusterApproveCommand()),
        new Subcommand<>(
            "status",
            "Show the health of the cluster, its nodes and its problems",
            new ClusterStatusCommand()),
        new Subcommand<>(
            "doctor",
            "Check the nodes, the network, the volumes and the ingress",
            new ClusterDoctorCommand()),
        new Subcommand<>(
            "history",
            "List revisions of cluster.yml, or show one revision",
            new ClusterHistoryCommand()),
        new Subcommand<>(
            "rollback",
            "Roll back cluster.yml to an earlier revision",
            new ClusterRollbackCommand()),
        new Subcommand<>(
            "recover",
            "Recover from lost managers, lost Raft logs or an old disk image",
            new ClusterRecoverCommand()),
        new Subcommand<>(
            "restore",
            "Restore the backups of a lost cluster into this new one",
            new ClusterRestoreCommand()),
        new Subcommand<>(
            "resume",
            "Let a restored cluster take the place of its original",
            new ClusterResumeCommand()));
  }
}
