package org.personalcontainers.manager.monitoring.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.personalcontainers.core.api.cluster.NodeDetails;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterStatus.NodeState;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.NodeResourceLabels;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.manager.control.state.ClusterSnapshot;

/** Builds the API representation of the nodes. */
public record NodeListBuilder(PlanningInput input, LeaderProblems problems) {
  public NodeListBuilder(PlanningInput input) {
    this(input, new LeaderProblems(Map.of(), Map.of(), new TreeMap<>(), Map.of()));
  }

  public static List<ClusterStatus.Node> all(ClusterSnapshot snapshot) {
    return new NodeListBuilder(snapshot.input()).withSource(snapshot);
  }

  /** Marks observations cached from another manager, because they may be outdated. */
  List<ClusterStatus.Node> withSource(ClusterSnapshot snapshot) {
    List<ClusterStatus.Node> nodes = all().stream().map(node -> withAge(node, snapshot)).toList();
    return snapshot
        .cached()
        .map(cached -> nodes.stream().map(node -> withSource(node, cached.source())).toList())
        .orElse(nodes);
  }

  private static ClusterStatus.Node withAge(ClusterStatus.Node node, ClusterSnapshot snapshot) {
    Duration age = snapshot.slow().get(node.name());
    return age == null ? node : node.asSlow(age.toSeconds());
  }

  private static ClusterStatus.Node withSource(ClusterStatus.Node node, NodeName source) {
    boolean healthy = node.state() == NodeState.READY && node.note().isEmpty();
    String note = healthy ? "last observed by " + source : node.note();
    return node.with(note, node.activities());
  }

  /** Returns the nodes in the spec, followed by swarm members that are not in the spec. */
  public List<ClusterStatus.Node> all() {
    List<ClusterStatus.Node> nodes = new ArrayList<>();
    input.spec().nodes().values().forEach(node -> nodes.add(fromSpec(node)));
    members().stream()
        .filter(member -> !input.spec().nodes().containsKey(member.hostname()))
        .filter(member -> !hasJustJoined(member))
        .map(this::unmanaged)
        .forEach(nodes::add);
    return nodes;
  }

  /**
   * A node that has just joined has not reported its host name, and possibly its address, to the
   * swarm.
   */
  private static boolean hasJustJoined(SwarmNode member) {
    boolean nameless = member.hostname().value().equals(member.id().value());
    return member.address().equals(IpAddress.UNSPECIFIED)
        || (nameless && member.state() == SwarmNode.State.UNKNOWN);
  }

  private List<SwarmNode> members() {
    return input
        .swarm()
        .map(view -> List.copyOf(view.cluster().nodes().values()))
        .orElse(List.of());
  }

  private ClusterStatus.Node fromSpec(NodeSpec node) {
    Optional<SwarmNode> member = input.member(node.name());
    SortedMap<LabelName, String> labels = member.map(NodeListBuilder::labels).orElse(node.labels());
    NodeState reachability =
        input.status(node.name()).isPresent() ? NodeState.READY : NodeState.UNREACHABLE;
    return new ClusterStatus.Node(
        node.name(),
        Optional.of(node.address()),
        reachability,
        note(node.name()),
        member.or(() -> memberNamed(node.name())).map(SwarmNode::role),
        Optional.of(member.map(SwarmNode::availability).orElse(node.availability())),
        input.status(node.name()).flatMap(NodeStatus::engineVersion),
        labels,
        runningSteps(node.name()),
        Optional.empty());
  }

  /** An unreachable node does not report its swarm ID, so it is looked up by its host name. */
  private Optional<SwarmNode> memberNamed(NodeName node) {
    return members().stream()
        .filter(member -> member.hostname().equals(node) && input.status(node).isEmpty())
        .findFirst();
  }

  private ClusterStatus.Node unmanaged(SwarmNode member) {
    return new ClusterStatus.Node(
        member.hostname(),
        Optional.of(member.address()),
        input.isRemoved(member.hostname()) ? NodeState.REMOVING : NodeState.UNMANAGED,
        "",
        Optional.of(member.role()),
        Optional.of(member.availability()),
        Optional.empty(),
        labels(member),
        List.of(),
        Optional.empty());
  }

  /** Omits the internal labels that only the planner reads. */
  private static SortedMap<LabelName, String> labels(SwarmNode member) {
    TreeMap<LabelName, String> labels = new TreeMap<>(member.labels());
    labels.remove(LabelName.MANAGED_LABELS);
    labels.keySet().removeIf(label -> NodeResourceLabels.areIn(label.value()));
    return labels;
  }

  private String note(NodeName node) {
    return switch (observation(node)) {
      case Observation.Unreachable(String reason, var duration, _) -> reason;
      case Observation.Reachable(NodeStatus status, var jobs) -> {
        StringJoiner notes = new StringJoiner("; ");
        addUnknown(notes, status);
        problems.retries(node).forEach(notes::add);
        yield notes.toString();
      }
    };
  }

  private Observation observation(NodeName node) {
    return input
        .observations()
        .getOrDefault(node, new Observation.Unreachable("not observed yet", Duration.ZERO));
  }

  /**
   * Skips the facts that only swarm managers report, because they are always unknown on workers.
   */
  private static void addUnknown(StringJoiner notes, NodeStatus status) {
    addUnknown(notes, "host", status.host());
    addUnknown(notes, "swarm", status.swarm());
    addUnknown(notes, "networks", status.networks());
    addUnknown(notes, "Gluster", status.pool());
    addUnknown(notes, "bricks", status.bricks());
    addUnknown(notes, "mounts", status.mounts());
  }

  private static void addUnknown(StringJoiner notes, String subject, Fact<?> fact) {
    if (fact instanceof Fact.Unknown<?>(String reason)) {
      notes.add(subject + " status unknown: " + reason);
    }
  }

  private List<ClusterStatus.Activity> runningSteps(NodeName node) {
    return observation(node)
            instanceof Observation.Reachable(NodeStatus status, List<AgentJob> jobs)
        ? jobs.stream()
            .filter(job -> problems.countsAsWork(job.step()))
            .map(NodeListBuilder::toActivity)
            .toList()
        : List.of();
  }

  private static ClusterStatus.Activity toActivity(AgentJob job) {
    return new ClusterStatus.Activity(job.step().action(), job.runningFor().toSeconds());
  }

  /** Returns empty if the node is unreachable. */
  public Optional<NodeDetails.Facts> facts(NodeName node) {
    return input
        .status(node)
        .map(status ->
            new NodeDetails.Facts(
                status.swarm(),
                status.pool().map(pool -> pool.peers().size()),
                status.bricks().map(NodeListBuilder::bricks),
                status.mounts().map(this::mounts),
                status.machine().ifKnown().map(NodeListBuilder::machineDetails),
                status.host().flatMap(HostStatus::unmounted),
                status.networks().map(networks -> List.copyOf(networks.keySet())),
                status
                    .host()
                    .ifKnown()
                    .flatMap(HostStatus::access)
                    .map(HostAccessStatus::commonDevices)));
  }

  private static List<NodeDetails.Brick> bricks(SortedMap<VolumeName, BrickRootContent> roots) {
    List<NodeDetails.Brick> all = new ArrayList<>();
    roots.forEach((volume, root) ->
        root.bricks().keySet().forEach(number -> all.add(new NodeDetails.Brick(volume, number))));
    return all;
  }

  private List<NodeDetails.Mount> mounts(SortedMap<HostPath, MountStatus> mounts) {
    VolumeListBuilder volumes = new VolumeListBuilder(input);
    List<NodeDetails.Mount> all = new ArrayList<>();
    mounts.forEach(
        (path, mount) -> all.add(new NodeDetails.Mount(path, volumes.state(path, mount))));
    return all;
  }

  /** Builds the API representation of a node's hardware and OS. */
  private static NodeDetails.Machine machineDetails(MachineStatus machine) {
    List<NodeDetails.Disk> disks = new ArrayList<>();
    machine
        .disks()
        .forEach((path, disk) -> disks.add(new NodeDetails.Disk(path, disk.size(), disk.used())));
    return new NodeDetails.Machine(
        machine.memory(),
        machine.limits(),
        machine.missingModules(),
        machine.clock(),
        disks,
        machine.addresses(),
        machine.nameServers());
  }
}
