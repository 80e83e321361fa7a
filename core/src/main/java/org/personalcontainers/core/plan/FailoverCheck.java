package org.personalcontainers.core.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.status.FailoverObstacle.Cause;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks whether one stack would run again if any one node died now. An instance is used once. The
 * caller adds the stack's storage, which only its compose file shows.
 */
public final class FailoverCheck {
  private final PlanningInput input;
  private final StackName stack;
  private final Map<Problem, SortedSet<NodeName>> found = new LinkedHashMap<>();
  private boolean isComplete = true;

  private record Problem(Cause cause, String message) {}

  /** Checks the nodes, the images and the memory. */
  public FailoverCheck(PlanningInput input, StackName stack) {
    this.input = input;
    this.stack = stack;
    if (input.spec().nodes().size() < 3) {
      addForAll(Cause.TOO_FEW_NODES, "the cluster has fewer than three nodes");
    } else if (input.spec().managers() instanceof ManagerSelection.Listed(var listed)
        && listed.size() < 3) {
      addForAll(Cause.TOO_FEW_NODES, "the cluster has fewer than three managers");
    } else {
      checkManagers();
      units().forEach(this::checkUnit);
    }
  }

  /** Returns whether the service's constraints allow the node, if its block volumes were there. */
  public static boolean allows(ServiceStatus service, SwarmNode node) {
    return service
        .scheduling()
        .filter(it -> new PlacementConstraints(it.constraints()).allow(node))
        .isPresent();
  }

  /** Returns the lasting causes first. */
  public List<FailoverObstacle> obstacles() {
    return found.entrySet().stream()
        .map(it -> new FailoverObstacle(it.getKey().cause(), it.getValue(), it.getKey().message()))
        .sorted(Comparator.comparing(FailoverObstacle::cause))
        .toList();
  }

  /** Returns empty if there is no obstacle, but something could not be checked. */
  public Optional<Boolean> failsOver() {
    return Optional.of(found.isEmpty()).filter(yes -> !yes || isComplete);
  }

  /** Adds data that the cluster does not manage. */
  public void addUnknownStorage() {
    isComplete = false;
  }

  /** Adds data that exists only on the node that runs the service. */
  public void addLocalData(ServiceName service, String path) {
    ServiceStatus status =
        input.observedStack(stack).map(it -> it.services().get(service)).orElse(null);
    List<NodeName> allowed = status == null ? List.of() : allowed(List.of(status));
    SortedSet<NodeName> nodes =
        new TreeSet<>(allowed.isEmpty() ? input.spec().nodes().keySet() : allowed);
    nodes.forEach(
        node -> add(Cause.LOCAL_DATA, node, "%s keeps %s on one node".formatted(service, path)));
  }

  /** Adds a replicated volume that has data of the stack. */
  public void addVolume(VolumeName name) {
    GlusterVolume volume = input.volume(name).orElse(null);
    if (volume == null) {
      isComplete = false;
      return;
    }
    for (NodeName node : input.spec().nodes().keySet()) {
      PeerId peer = input.ledger().peers().get(node);
      List<Brick> others =
          volume.bricks().stream().filter(brick -> !brick.host().equals(peer)).toList();
      if (others.size() == volume.bricks().size()) {
        continue;
      }
      if (2 * others.stream().filter(brick -> brick.state() != Brick.State.OFFLINE).count()
          <= volume.bricks().size()) {
        add(Cause.NODE_UNAVAILABLE, node, "too few bricks of volume " + name + " would be online");
      } else if (volume.allBricksOnline() && volume.pendingHeals().ifKnown().orElse(0) > 0) {
        add(Cause.HEAL_PENDING, node, "volume " + name + " is healing");
      }
    }
    isComplete &= volume.allBricksOnline() && volume.pendingHeals().ifKnown().isPresent();
  }

  private void checkManagers() {
    List<SwarmNode> managers =
        members().stream().filter(member -> member.role() == SwarmRole.MANAGER).toList();
    for (SwarmNode lost : managers) {
      if (2 * managers.stream().filter(other -> !other.equals(lost) && !other.isDown()).count()
          <= managers.size()) {
        add(Cause.NODE_UNAVAILABLE, lost.hostname(), "too few managers would be left");
      }
    }
  }

  private List<SwarmNode> members() {
    return input
        .swarm()
        .map(view -> List.copyOf(view.cluster().nodes().values()))
        .orElse(List.of());
  }

  /** Returns the sets of services that move together. */
  private List<SortedMap<ServiceName, ServiceStatus>> units() {
    SortedMap<ServiceName, ServiceStatus> rest = movable(input, stack);
    List<SortedMap<ServiceName, ServiceStatus>> units = new ArrayList<>();
    if (input.stacks().get(stack) instanceof DesiredStack.Running run) {
      isComplete &=
          input
              .observedStack(stack)
              .filter(it -> it.services().keySet().containsAll(run.services().keySet()))
              .isPresent();
      for (BlockVolumeGroup group : run.blockVolumeGroups()) {
        SortedMap<ServiceName, ServiceStatus> unit = new TreeMap<>(rest);
        unit.keySet().retainAll(group.services());
        rest.keySet().removeAll(group.services());
        if (!unit.isEmpty()) {
          units.add(unit);
        }
      }
    }
    rest.forEach((name, service) -> units.add(new TreeMap<>(Map.of(name, service))));
    return units;
  }

  private static SortedMap<ServiceName, ServiceStatus> movable(
      PlanningInput input, StackName name) {
    SortedMap<ServiceName, ServiceStatus> services =
        new TreeMap<>(input.observedStack(name).map(StackStatus::services).orElseGet(TreeMap::new));
    services.values().removeIf(service -> service.scheduling().isEmpty() || service.desired() == 0);
    return services;
  }

  private List<NodeName> allowed(Collection<ServiceStatus> services) {
    return members().stream()
        .filter(member -> services.stream().allMatch(service -> allows(service, member)))
        .map(SwarmNode::hostname)
        .filter(input.spec().nodes()::containsKey)
        .distinct()
        .sorted()
        .toList();
  }

  private boolean acceptsTasks(NodeName node) {
    return input
        .member(node)
        .filter(member -> !member.isDown() && member.availability() == Availability.ACTIVE)
        .isPresent();
  }

  private void checkUnit(SortedMap<ServiceName, ServiceStatus> unit) {
    String names = names(unit);
    List<NodeName> allowed = allowed(unit.values());
    for (ServiceName service : unit.keySet()) {
      if (allowed.size() < 2 && addHostAccess(service)) {
        return;
      }
    }
    for (NodeName lost : allowed) {
      List<NodeName> others =
          allowed.stream().filter(node -> !node.equals(lost) && acceptsTasks(node)).toList();
      if (allowed.size() == 1) {
        add(Cause.CONSTRAINT, lost, "the constraints of %s allow only %s".formatted(names, lost));
      } else if (others.isEmpty()) {
        add(Cause.NODE_UNAVAILABLE, lost, "no other active node can run " + names);
      } else if (others.stream().anyMatch(node -> standby(input, node).isEmpty())) {
        isComplete = false;
      } else {
        List<NodeName> ready =
            others.stream()
                .filter(node ->
                    unit.values().stream().allMatch(standby(input, node).orElseThrow()::hasImage))
                .toList();
        if (ready.isEmpty()) {
          others.forEach(
              node -> unit.forEach((name, service) -> checkImage(lost, node, name, service)));
        } else {
          checkMemory(lost, unit, ready);
        }
      }
    }
  }

  /** Returns true if fewer than two nodes have the service's devices and its LAN. */
  private boolean addHostAccess(ServiceName service) {
    DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input);
    HostAccess access = placement.desired(stack).get(service);
    if (access == null) {
      return false;
    }
    List<NodeName> nodes = placement.providers(access);
    if (nodes.isEmpty()) {
      addForAll(Cause.CONSTRAINT, "no node has " + access.requirement());
    } else if (nodes.size() == 1) {
      add(
          Cause.CONSTRAINT,
          nodes.getFirst(),
          "only %s has %s".formatted(nodes.getFirst(), access.requirement()));
    }
    return nodes.size() < 2;
  }

  private static String names(SortedMap<ServiceName, ServiceStatus> unit) {
    return unit.keySet().stream().map(ServiceName::value).collect(Collectors.joining(", "));
  }

  private void checkImage(NodeName lost, NodeName node, ServiceName name, ServiceStatus service) {
    StandbyStatus.Image image =
        standby(input, node)
            .flatMap(it -> it.image(service))
            .orElse(StandbyStatus.Image.of(StandbyStatus.ImageState.PULLING));
    switch (image.state()) {
      case PRESENT -> {}
      case PULLING -> add(Cause.IMAGE_PULLING, lost, "the image of " + name + " is being pulled");
      case NOT_PULLED ->
          add(
              Cause.PULL_TURNED_OFF,
              lost,
              "the other nodes lack the image of " + name + " (x-pre-pull is false)");
      case FAILED ->
          add(
              Cause.IMAGE_MISSING,
              lost,
              "%s cannot pull the image of %s: %s".formatted(node, name, image.error().orElse("")));
    }
  }

  /** The unit must fit on one node, and everything that the lost node runs on all others. */
  private void checkMemory(
      NodeName lost, SortedMap<ServiceName, ServiceStatus> unit, List<NodeName> ready) {
    long needed = memory(input, lost, stack, unit, true);
    long all =
        input.stacks().keySet().stream()
            .mapToLong(name -> memory(input, lost, name, movable(input, name), true))
            .sum();
    long largest = ready.stream().mapToLong(node -> freeMemory(input, node)).max().orElse(0);
    long total =
        input.spec().nodes().keySet().stream()
            .filter(node -> !node.equals(lost) && acceptsTasks(node))
            .mapToLong(node -> freeMemory(input, node))
            .sum();
    if (needed > largest) {
      add(Cause.MEMORY, lost, "no other node has enough free memory for " + names(unit));
    } else if (needed > 0 && all > total) {
      add(
          Cause.MEMORY,
          lost,
          "the other nodes have too little free memory for the services of " + lost);
    }
  }

  /** Swarm schedules by reservations, and the kernel by what is in use. */
  static long freeMemory(PlanningInput input, NodeName node) {
    long reserved =
        input.stacks().keySet().stream()
            .mapToLong(name -> memory(input, node, name, movable(input, name), false))
            .sum();
    Optional<Long> unreserved =
        input.known(node, NodeStatus::machine).map(machine -> machine.memory() - reserved);
    return Stream.concat(
            unreserved.stream(), standby(input, node).map(StandbyStatus::availableMemory).stream())
        .min(Long::compare)
        .orElse(0L);
  }

  /**
   * Sums the reservations of those services that run on the node, or what they use if that is more.
   */
  private static long memory(
      PlanningInput input,
      NodeName node,
      StackName name,
      SortedMap<ServiceName, ServiceStatus> services,
      boolean withUsage) {
    long sum = 0;
    for (var service : services.entrySet()) {
      String swarmName = name + "_" + service.getKey();
      Optional<Long> used =
          standby(input, node)
              .filter(_ -> SwarmServiceName.isValid(swarmName))
              .map(it -> it.serviceMemory().get(new SwarmServiceName(swarmName)));
      if (used.isPresent()) {
        sum +=
            Math.max(
                withUsage ? used.get() : 0,
                service.getValue().scheduling().orElseThrow().reservedMemory());
      }
    }
    return sum;
  }

  private static Optional<StandbyStatus> standby(PlanningInput input, NodeName node) {
    return input.status(node).flatMap(NodeStatus::standby);
  }

  private void addForAll(Cause cause, String message) {
    input.spec().nodes().keySet().forEach(node -> add(cause, node, message));
  }

  private void add(Cause cause, NodeName lost, String message) {
    found.computeIfAbsent(new Problem(cause, message), _ -> new TreeSet<>()).add(lost);
  }
}
