package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Chooses the node of each service that has a named volume: the recorded node, or else the node on
 * which the volume exists, or else the node with the fewest volumes. Services that share a volume
 * get the same node.
 *
 * @param existing lists the volumes of the reachable nodes; called only for an unrecorded volume
 */
public record VolumePlacement(
    PlanningInput input,
    List<VolumePins.Pin> pins,
    Supplier<SortedMap<NodeName, DockerVolumes>> existing) {
  public VolumePlacement {
    pins = List.copyOf(pins);
  }

  public static VolumePlacement of(ApiContext context) {
    PlanningInput input = context.planningInput(context.state());
    return new VolumePlacement(
        input,
        new VolumePins(context.cluster().documents()).all(),
        () -> context.dockerVolumes(input, false));
  }

  /** Returns a placement that queries no agent, for use on the reconciler thread. */
  public static VolumePlacement fromRecords(PlanningInput input, StackRepository repository) {
    return new VolumePlacement(
        input, new VolumePins(repository.documents()).all(), Collections::emptySortedMap);
  }

  /** The file with its services pinned. */
  public record Placed(ComposeFile file, List<String> warnings) {}

  /** Services that must run on the same node, and their volumes. */
  private record Group(SortedSet<ServiceName> services, SortedSet<String> volumes) {}

  /** A node that has a volume. */
  private record Location(String volume, NodeName node) {}

  public Placed place(StackName stack, ComposeFile file) {
    SortedMap<ServiceName, SortedSet<String>> volumes = NamedVolumes.byService(file, stack);
    boolean allRecorded =
        volumes.values().stream()
            .flatMap(SortedSet::stream)
            .allMatch(volume -> recorded(stack, volume).isPresent());
    SortedMap<NodeName, DockerVolumes> found =
        allRecorded ? Collections.emptySortedMap() : existing.get();
    volumes.values().forEach(names -> names.removeIf(name -> hasDriver(found, name)));
    List<NodeName> used = new ArrayList<>(pins.stream().map(VolumePins.Pin::node).toList());
    Map<ServiceName, NodeName> nodes = new TreeMap<>();
    List<String> warnings = new ArrayList<>();
    for (Group group : groups(volumes)) {
      List<Location> locations =
          group.volumes().stream().flatMap(volume -> locations(stack, volume, found)).toList();
      Optional<NodeName> chosen = choose(constraints(file, group), locations, used);
      if (chosen.isEmpty()) {
        warnings.add(notPinnedWarning(group));
        continue;
      }
      NodeName node = chosen.get();
      used.add(node);
      if (locations.isEmpty()) {
        input.spec().nodes().keySet().stream()
            .filter(other -> !found.containsKey(other))
            .forEach(other -> warnings.add(uncheckedNodeWarning(group, other, node)));
      }
      group.services().forEach(service -> nodes.put(service, node));
      locations.stream()
          .filter(location -> !location.node().equals(node))
          .forEach(location -> warnings.add(otherNodeWarning(group, location, node)));
    }
    return new Placed(NamedVolumes.pin(file, nodes), warnings);
  }

  private static List<Group> groups(SortedMap<ServiceName, SortedSet<String>> volumes) {
    List<Group> groups = new ArrayList<>();
    volumes.forEach(
        (service, names) -> {
          Group merged = new Group(new TreeSet<>(List.of(service)), new TreeSet<>(names));
          for (Group other : List.copyOf(groups)) {
            if (!Collections.disjoint(other.volumes(), names)) {
              groups.remove(other);
              merged.services().addAll(other.services());
              merged.volumes().addAll(other.volumes());
            }
          }
          if (!names.isEmpty()) {
            groups.add(merged);
          }
        });
    return groups;
  }

  private static PlacementConstraints constraints(ComposeFile file, Group group) {
    return new PlacementConstraints(
        file.services().values().stream()
            .filter(service -> group.services().contains(service.name()))
            .flatMap(service -> service.metadata().constraints().stream())
            .toList());
  }

  /** An external volume can be recorded by another stack. */
  private Optional<NodeName> recorded(StackName stack, String volume) {
    return pins.stream()
        .filter(pin -> pin.volume().equals(volume))
        .min(Comparator.comparing(pin -> !pin.stack().equals(stack)))
        .map(VolumePins.Pin::node);
  }

  /** The compose file does not show the driver of an external volume. */
  private static boolean hasDriver(SortedMap<NodeName, DockerVolumes> found, String name) {
    return found.values().stream()
        .flatMap(node -> node.volumes().stream())
        .anyMatch(volume -> volume.name().equals(name) && !volume.local());
  }

  /** Returns the recorded node, or else the nodes that have the volume, those that use it first. */
  private Stream<Location> locations(
      StackName stack, String name, SortedMap<NodeName, DockerVolumes> found) {
    return recorded(stack, name)
        .map(Stream::of)
        .orElseGet(() -> Stream.concat(holders(found, name, true), holders(found, name, false)))
        .map(node -> new Location(name, node));
  }

  private static Stream<NodeName> holders(
      SortedMap<NodeName, DockerVolumes> found, String name, boolean inUse) {
    return found.entrySet().stream()
        .filter(
            node ->
                node.getValue().volumes().stream()
                    .anyMatch(volume -> volume.name().equals(name) && volume.inUse() == inUse))
        .map(Map.Entry::getKey);
  }

  /** A node that has the data is chosen even if it is down or drained. */
  private Optional<NodeName> choose(
      PlacementConstraints constraints, List<Location> locations, List<NodeName> used) {
    List<SwarmNode> allowed = nodes().stream().filter(constraints::allow).toList();
    return locations.stream()
        .map(Location::node)
        .filter(node -> allowed.stream().anyMatch(member -> member.hostname().equals(node)))
        .findFirst()
        .or(
            () ->
                allowed.stream()
                    .filter(member -> allowed.size() == 1 || constraints.areDecidable(member))
                    .min(
                        Comparator.comparing((SwarmNode member) -> !isSchedulable(member))
                            .thenComparing(member -> !hasLocalFiles(member.hostname()))
                            .thenComparingInt(
                                member -> Collections.frequency(used, member.hostname()))
                            .thenComparing(SwarmNode::hostname))
                    .map(SwarmNode::hostname));
  }

  private static boolean isSchedulable(SwarmNode member) {
    return member.state() == SwarmNode.State.READY && member.availability() == Availability.ACTIVE;
  }

  /** Without a shared volume, a stack's directories are created on the node that deploys it. */
  private boolean hasLocalFiles(NodeName node) {
    return input.ledger().volumes().values().stream().anyMatch(VolumeRecord.Local.class::isInstance)
        && input.swarm().filter(view -> view.via().equals(node)).isPresent();
  }

  /** Returns the swarm's nodes, and the nodes of the spec that are not known to have joined. */
  private List<SwarmNode> nodes() {
    List<SwarmNode> nodes = new ArrayList<>();
    input.swarm().ifPresent(view -> nodes.addAll(view.cluster().nodes().values()));
    for (NodeSpec node : input.spec().nodes().values()) {
      if (nodes.stream().noneMatch(member -> member.hostname().equals(node.name()))) {
        nodes.add(
            new SwarmNode(
                new SwarmNodeId("pending"),
                node.name(),
                node.address(),
                SwarmRole.MANAGER,
                node.availability(),
                node.labels(),
                SwarmNode.State.UNKNOWN,
                0));
      }
    }
    return nodes;
  }

  private static String notPinnedWarning(Group group) {
    return ("service %s is not pinned to a node, because no node is known to satisfy its placement"
            + " constraints, so volume %s is empty whenever the service moves; add a constraint"
            + " such as node.hostname == NODE")
        .formatted(group.services().first(), group.volumes().first());
  }

  private static String uncheckedNodeWarning(Group group, NodeName unchecked, NodeName chosen) {
    return ("service %s gets a new volume %s on %s, but %s is unreachable and may have data in a"
            + " volume of that name; if it does, set the constraint node.hostname == %4$s")
        .formatted(group.services().first(), group.volumes().first(), chosen, unchecked);
  }

  private String otherNodeWarning(Group group, Location location, NodeName chosen) {
    String prefix =
        "service %s runs on %s and does not see the data that volume %s has on %s"
            .formatted(group.services().first(), chosen, location.volume(), location.node());
    return nodes().stream().anyMatch(member -> member.hostname().equals(location.node()))
        ? prefix + "; to use that data, set the constraint node.hostname == " + location.node()
        : prefix + ", which is no longer in the cluster; restore the data from a backup";
  }
}
