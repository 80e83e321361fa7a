package org.personalcontainers.cli.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.change.StatusTables;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.install.NodeInstallCommand;
import org.personalcontainers.cli.operation.MaintenanceCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.NodeDetails;
import org.personalcontainers.core.api.cluster.NodeLabelChange;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.cluster.NodeReplacementResult;
import org.personalcontainers.core.api.cluster.NodeSafety;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The {@code pcctl node} command group. */
public final class NodeCommands {
  private static final String WITH = "--with";

  private NodeCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("ls", "List nodes and pending join requests", NodeCommands::listCommand)
        .add("show", "Show details of a node", NodeCommands::showCommand)
        .add(
            "install",
            "Install nodes over SSH, or print cloud-init user-data",
            NodeInstallCommand::command)
        .add("admit", "Admit a pending node whose join key has expired", NodeCommands::admitCommand)
        .add(
            "replace",
            "Replace a node with a new machine or with another node",
            NodeCommands::replaceCommand)
        .add("label", "Add or remove node labels", NodeCommands::labelCommand)
        .add("drain", "Move all tasks off a node", NodeCommands::drainCommand)
        .add("activate", "Allow tasks to run on a node again", NodeCommands::activateCommand)
        .add("reboot", "Drain and reboot a node", MaintenanceCommand.REBOOT_NODE::command)
        .add("safe", "Check whether a node can be powered off now", NodeCommands::safeCommand)
        .add("rm", "Remove a node from the cluster", NodeCommands::removeCommand);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl node ls [--output FORMAT]")
        .examples("pcctl node ls", "pcctl node ls --output json")
        .runs(NodeCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    NodeList response = cli.send(ClusterApi.LIST_NODES);
    return cli.print(
        response, StatusTables.nodesWithEngine(response.nodes()), pendingNodes(response.pending()));
  }

  private static TextTable pendingNodes(List<NodeList.PendingNode> pending) {
    var rows = TextTable.builder();
    if (!pending.isEmpty()) {
      rows.add("PENDING", "ADDRESS", "KEY", "AGE", "REASON");
    }
    for (NodeList.PendingNode pendingNode : pending) {
      rows.add(
          pendingNode.name().value(),
          pendingNode.address().value(),
          pendingNode.fingerprint(),
          HumanDurations.format(Duration.ofSeconds(pendingNode.waitingSeconds())),
          pendingNode.reason());
    }
    return rows.build();
  }

  private static CliCommand showCommand() {
    return CliCommand.api("pcctl node show NODE [--output FORMAT]")
        .examples("pcctl node show pi2", "pcctl node show pi2 --output json")
        .add(nodeArgument())
        .runs(NodeCommands::show);
  }

  private static ExitCode show(Invocation cli) {
    NodeDetails response = cli.send(call(ClusterApi.GET_NODE, cli));
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "labels",
            response.node().labels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(" "))));
    response.facts().map(NodeFactRows::of).ifPresent(rows::addAll);
    return cli.print(
        response,
        StatusTables.nodesWithEngine(List.of(response.node())),
        new TextTable(rows),
        PlanTables.waiting(response.waiting()));
  }

  private static CliCommand admitCommand() {
    return CliCommand.change("pcctl node admit NODE [OPTIONS]")
        .description(
            """
            The node must have a pending join request. To verify the node's key fingerprint, run on
            that node: sudo journalctl -u personal-containers-agent
            """)
        .examples("pcctl node ls", "pcctl node admit pi4")
        .add(nodeArgument())
        .runs(NodeCommands::admit);
  }

  private static ExitCode admit(Invocation cli) {
    return new AdmissionFlow(
            ClusterApi.ADMIT_NODE,
            "Admit this node to cluster %s?",
            "admitted",
            AdmissionFlow.FollowUp.WATCH)
        .run(cli);
  }

  private static CliCommand replaceCommand() {
    return CliCommand.change("pcctl node replace NODE [--with NODE] [OPTIONS]")
        .description(
            """
            With --with, moves the node's bricks and labels to another member, and then removes the
            node from the cluster. If the node is running, each brick is copied and verified before
            the old one is removed. If it is offline, you approve the replacement of each brick;
            --yes approves it.

            Without --with, use this for a new system disk or a new machine with the name and
            address of an existing node. The new machine must have a pending join request, and the
            old one must be offline. Verify the key fingerprint with "sudo journalctl -u
            personal-containers-agent" on the new machine.

            The key of the old machine is revoked. Each brick (the node's copy of a volume) that the
            new machine lacks is replaced with an empty one, which the other nodes fill. One
            confirmation covers all of that. If data existed only on the old machine, the command
            asks again; with --yes, it lists that step, and the exit code is 4.
            """)
        .examples("pcctl node ls", "pcctl node replace pi2", "pcctl node replace pi2 --with pi4")
        .option("NODE", "The member that takes over", WITH)
        .add(nodeArgument())
        .runs(NodeCommands::replace);
  }

  private static ExitCode replace(Invocation cli) {
    if (cli.isSet(WITH)) {
      return replaceWith(cli);
    }
    return new AdmissionFlow(
            ClusterApi.REPLACE_NODE,
            "Replace the node in cluster %s with this machine, revoke the old key, and fill lost bricks again from the other nodes?",
            "replaced",
            AdmissionFlow.FollowUp.REQUEST_APPROVALS)
        .run(cli);
  }

  private static ExitCode replaceWith(Invocation cli) {
    var request =
        call(ClusterApi.REPLACE_NODE_WITH, cli)
            .with(ApiParameters.SUCCESSOR, name(cli.option(WITH, "")));
    Optional<ExitCode> stop = new SpecChangeFlow(cli).confirm(cli.send(request.dryRun()).change());
    if (stop.isPresent()) {
      return stop.get();
    }
    NodeReplacementResult result = cli.send(request);
    if (!cli.isSet(CliOptions.NO_WAIT)) {
      return new OperationWatcher(cli).watch(result.operation());
    }
    return cli.print(result, TextTable.ofRow("Operation " + result.operation() + " started."));
  }

  private static CliCommand labelCommand() {
    return CliCommand.change("pcctl node label NODE NAME=VALUE... NAME-... [OPTIONS]")
        .description("To remove a label, append a hyphen to its name.")
        .examples("pcctl node label pi2 media=true disk=ssd", "pcctl node label pi2 media-")
        .add(nodeArgument())
        .arguments("NAME=VALUE | NAME-", "Labels to set or remove")
        .runs(NodeCommands::label);
  }

  private static ExitCode label(Invocation cli) {
    ApiCall<NodeLabelChange, ApplySpecResult> request = call(ClusterApi.LABEL_NODE, cli);
    NodeLabelChange labels = parseLabels(cli.arguments(1));
    NodeName node = CliOptions.parse(cli.argument(0), NodeName::new);
    return new SpecChangeFlow(cli, Optional.of(node)).execute(request.withBody(labels));
  }

  private static NodeLabelChange parseLabels(String... arguments) {
    TreeMap<LabelName, String> set = new TreeMap<>();
    TreeSet<LabelName> remove = new TreeSet<>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      if (equals > 0) {
        set.put(parseLabelName(argument.substring(0, equals)), argument.substring(equals + 1));
      } else if (argument.endsWith("-")) {
        remove.add(parseLabelName(argument.substring(0, argument.length() - 1)));
      } else {
        throw CliException.invalidInput(
            "invalid label \""
                + argument
                + "\": use NAME=VALUE to set a label, or NAME- to remove it");
      }
    }
    return new NodeLabelChange(set, remove);
  }

  private static LabelName parseLabelName(String text) {
    return CliOptions.parse(text, LabelName::new);
  }

  private static CliCommand drainCommand() {
    return CliCommand.change("pcctl node drain NODE [OPTIONS]")
        .description(
            """
            Moves the node's floating address, its services by rolling updates, and its block
            volumes. Fails if no other node can run tasks. To reverse it, use pcctl node activate.
            Services that can only run on this node are stopped; they are listed before you
            confirm. Draining does not check whether the node is safe to power off; see pcctl
            node safe.
            """)
        .examples("pcctl node drain pi3", "pcctl node drain pi3 --dry-run")
        .add(nodeArgument())
        .runs(cli -> execute(call(ClusterApi.DRAIN_NODE, cli), cli));
  }

  private static CliCommand activateCommand() {
    return CliCommand.change("pcctl node activate NODE [OPTIONS]")
        .description("Reverses pcctl node drain.")
        .examples("pcctl node activate pi3", "pcctl node activate pi3 --dry-run")
        .add(nodeArgument())
        .runs(cli -> execute(call(ClusterApi.ACTIVATE_NODE, cli), cli));
  }

  private static CliCommand safeCommand() {
    return CliCommand.api("pcctl node safe NODE [--output FORMAT]")
        .description(
            """
            It is safe if the managers, the swarm and every volume keep their quorum without the
            node, no files are pending heal, and no operation is running on it. The exit code is 0
            if it is safe, and 1 if it is not. Services that can run only on this node are listed,
            but do not change the exit code.
            """)
        .examples("pcctl node safe pi2", "pcctl node safe pi2 && ssh pi2 sudo reboot")
        .argument("NODE", "Node name")
        .runs(NodeCommands::safe);
  }

  private static ExitCode safe(Invocation cli) {
    NodeSafety response = cli.send(call(ClusterApi.CHECK_NODE_SAFETY, cli));
    cli.print(response, safetyTables(response));
    return response.safe() ? ExitCode.SUCCESS : ExitCode.FAILURE;
  }

  private static List<TextTable> safetyTables(NodeSafety response) {
    String verdict =
        response.safe()
            ? "It is safe to power off " + response.node() + "."
            : "It is not safe to power off " + response.node() + ":";
    List<String> pinned =
        response.pinnedServices().stream()
            .map(service -> service.stack() + "_" + service.service())
            .toList();
    return List.of(
        bulletList(verdict, response.reasons()),
        response.movingVolumes().isEmpty()
            ? new TextTable(List.of())
            : bulletList(
                "These volumes move to another node, and their services restart there. To move them cleanly, first run: pcctl node drain "
                    + response.node(),
                response.movingVolumes().stream().map(BlockVolumeName::value).toList()),
        pinned.isEmpty()
            ? new TextTable(List.of())
            : bulletList(
                "These services can run only on " + response.node() + ", and stop while it is off:",
                pinned),
        response.stoppedStacks().isEmpty()
            ? new TextTable(List.of())
            : bulletList(
                "These stacks would not fail over:",
                response.stoppedStacks().stream()
                    .map(stack -> stack.name() + ": " + stack.obstacles().getFirst().message())
                    .toList()));
  }

  private static TextTable bulletList(String heading, List<String> items) {
    return new TextTable(
        Stream.concat(Stream.of(heading), items.stream().map("- "::concat)).map(List::of).toList());
  }

  private static CliCommand removeCommand() {
    return CliCommand.change("pcctl node rm NODE [OPTIONS]")
        .description(
            """
            Fails if the node holds a needed replica of a volume or is needed for quorum. To move
            its replicas to another node first, use "pcctl node replace NODE --with NODE". Its
            tasks are stopped and its key is revoked, even if the machine is offline or was stolen.
            The node name can be reused by another machine, or by the same machine after a
            reinstall with the same join.yml. In a cluster without shared storage, data that exists
            only on this node is listed before you confirm.
            """)
        .examples("pcctl node rm pi3", "pcctl node rm pi3 --dry-run")
        .add(nodeArgument())
        .runs(cli -> execute(call(ClusterApi.REMOVE_NODE, cli), cli));
  }

  private static PositionalParamSpec nodeArgument() {
    return CliOptions.positional(0, "1", "NODE", "Node name");
  }

  /** Returns a call for the node that the first argument names. */
  static <Q, R> ApiCall<Q, R> call(ApiEndpoint<Q, R> endpoint, Invocation cli) {
    return endpoint.with(ApiParameters.NODE, name(cli.argument(0)));
  }

  private static NodeName name(String name) {
    return CliOptions.parse(name, NodeName::new, "To list nodes, run: pcctl node ls");
  }

  private static ExitCode execute(ApiCall<?, ApplySpecResult> request, Invocation cli) {
    return new SpecChangeFlow(cli).execute(request);
  }
}
