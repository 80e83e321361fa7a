package org.personalcontainers.cli.cluster;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;

/** The {@code pcctl cluster} command group. */
public final class ClusterCommands implements CommandGroup {
  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public String summary() {
    return "Manage the cluster";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        ClusterBootstrapCommand.bootstrap(),
        ClusterBootstrapCommand.adopt(),
        new ClusterKeyCommand(),
        new ClusterShowCommand(),
        new ClusterEditCommand(),
        new ClusterPlanCommand(),
        new ClusterApplyCommand(),
        new ClusterApprovalsCommand(),
        new ClusterApproveCommand(),
        new ClusterStatusCommand(),
        new ClusterDoctorCommand(),
        new ClusterHistoryCommand(),
        new ClusterRollbackCommand(),
        new ClusterRecoverCommand());
  }
}
