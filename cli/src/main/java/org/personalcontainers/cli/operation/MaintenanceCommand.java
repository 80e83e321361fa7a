package org.personalcontainers.cli.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.MaintenanceStatus;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.OperationTask.MaintainNodes.Work;
import org.personalcontainers.core.spec.NodeName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The commands that reboot, upgrade or rebalance. */
public enum MaintenanceCommand implements CliCommand {
  REBOOT_NODE,
  REBOOT_CLUSTER,
  UPGRADE,
  REBALANCE;

  private static final String FORCE = "--force";
  private static final String OS = "--os";
  private static final String TO = "--to";

  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        switch (this) {
          case REBOOT_NODE ->
              SpecChangeFlow.helpPage(
                      "pcctl node reboot NODE [OPTIONS]",
                      List.of(
                          "Checks that the cluster can do without the node, drains it, reboots it, and waits until",
                          "its volumes have healed."),
                      List.of("pcctl node reboot pi2"))
                  .addPositional(CliOptions.positional(0, "1", "NODE", "Node name"));
          case REBOOT_CLUSTER ->
              SpecChangeFlow.helpPage(
                  "pcctl cluster reboot [OPTIONS]",
                  List.of(
                      "Drains and reboots one node at a time, the leader last. It stops at the first failure;",
                      "\"pcctl operation retry\" resumes it."),
                  List.of("pcctl cluster reboot --dry-run", "pcctl cluster reboot"));
          case UPGRADE ->
              SpecChangeFlow.helpPage(
                      "pcctl cluster upgrade [--os] [--to VERSION] [OPTIONS]",
                      List.of(
                          "Installs Personal Containers from the nodes' apt repository, on one drained node at a time.",
                          "It stops at the first failure; \"pcctl operation retry\" resumes it. Until it has finished,",
                          "--to with the previous version rolls it back."),
                      List.of(
                          "pcctl cluster upgrade",
                          "pcctl cluster upgrade --os",
                          "pcctl cluster upgrade --to 0.1.0"))
                  .addOption(
                      CliOptions.flag("Also upgrade all other packages, and reboot if needed", OS))
                  .addOption(
                      CliOptions.value("VERSION", "Version to install (default: the newest)", TO));
          case REBALANCE ->
              SpecChangeFlow.helpPage(
                  "pcctl cluster rebalance [OPTIONS]",
                  List.of(
                      "Replicas spread by themselves after a node has returned. This command also moves single",
                      "tasks and block volumes from the nodes that have the most."),
                  List.of("pcctl cluster rebalance --dry-run", "pcctl cluster rebalance"));
        };
    return this == REBALANCE
        ? spec
        : spec.addOption(
            CliOptions.flag(
                "Accept the current findings; quorum and heals are still checked", FORCE));
  }

  private ApiCall<?, MaintenanceStatus.Started> call(ParseResult args) {
    if (this == REBALANCE) {
      return ApiEndpoints.REBALANCE.call();
    }
    Work upgrade = CliOptions.isSet(args, OS) ? Work.UPGRADE_ALL : Work.UPGRADE;
    Optional<NodeName> node =
        Optional.of(args.matchedPositionalValue(0, ""))
            .filter(_ -> this == REBOOT_NODE)
            .map(name -> CliOptions.parse(name, NodeName::new));
    Optional<String> version = CliOptions.find(args, TO);
    MaintenanceStatus.Request request =
        CliOptions.parse(
            version.orElse(""),
            _ ->
                new MaintenanceStatus.Request(
                    this == UPGRADE ? upgrade : Work.REBOOT,
                    node,
                    version,
                    CliOptions.isSet(args, FORCE)));
    return ApiEndpoints.START_MAINTENANCE.call(request);
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    ApiCall<?, MaintenanceStatus.Started> call = call(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      MaintenanceStatus.Started preview = client.send(call.dryRun());
      preview.warnings().forEach(console::warn);
      String plan =
          preview.operations().stream()
              .map(OperationList.Item::description)
              .collect(Collectors.joining("; "));
      if (plan.isEmpty() || CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        TextTable text =
            new TextTable(
                List.of(List.of(plan.isEmpty() ? "Nothing to move." : "Would " + plan + ".")));
        new ResponseOutput<>(JsonCodec.of(MaintenanceStatus.Started.class), preview, List.of(text))
            .print(console.out(), format);
        return ExitCode.SUCCESS;
      }
      return ConfirmationPrompt.confirm("This will " + plan + ". Continue?", args, console)
              == ConfirmationPrompt.Choice.NO
          ? ExitCode.FAILURE
          : new OperationWatcher(client, args, console)
              .watchAll(client.send(call).operations(), false);
    }
  }
}
