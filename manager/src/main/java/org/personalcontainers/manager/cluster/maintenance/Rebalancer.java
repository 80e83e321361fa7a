package org.personalcontainers.manager.cluster.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Finds the services and block volumes that are unevenly placed.
 *
 * @param isAvailable whether every node can get an image
 */
record Rebalancer(
    PlanningInput input,
    List<TaskDistribution.Service> services,
    Predicate<ImageReference> isAvailable) {
  static Rebalancer load(ApiContext context) {
    PlanningInput input = context.lastPass().input();
    return new Rebalancer(
        input,
        context
            .askSwarmManager(input, AgentEndpoints.GET_TASK_DISTRIBUTION.call(), "list the tasks")
            .services(),
        image ->
            image.digest().isPresent()
                || context
                    .agents()
                    .sendToAll(
                        input,
                        AgentEndpoints.QUERY_REGISTRY.call(new RegistryRequest.FindKnown(image)),
                        Duration.ofSeconds(5))
                    .values()
                    .stream()
                    .noneMatch(RegistryResponse.Failed.class::isInstance));
  }

  private List<SwarmNode> activeNodes() {
    return input.statuses().keySet().stream()
        .filter(node -> !input.drains(node))
        .flatMap(node -> input.member(node).stream())
        .filter(node -> node.isReady() && node.availability() == Availability.ACTIVE)
        .toList();
  }

  /** Returns none if the service must stay where it is. */
  private List<SwarmNodeId> candidates(TaskDistribution.Service service) {
    PlacementConstraints constraints = new PlacementConstraints(service.constraints());
    boolean movable =
        service.movable()
            && service.binds().stream().allMatch(this::isReplicated)
            && input.stacks().get(service.stack()) instanceof DesiredStack.Running stack
            && stack.hasPassed();
    return activeNodes().stream()
        .filter(node -> movable && constraints.areDecidable(node) && constraints.allow(node))
        .map(SwarmNode::id)
        .toList();
  }

  private boolean isReplicated(String path) {
    return input.spec().storage().volumes().values().stream()
        .anyMatch(volume ->
            (path + "/").startsWith(volume.mount() + "/")
                && input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Created);
  }

  /** Returns the services whose replicas are all on one node, although they could use another. */
  List<String> concentrated() {
    return services.stream()
        .filter(it ->
            it.nodes().size() > 1
                && Set.copyOf(it.nodes()).size() == 1
                && candidates(it).size() > 1)
        .map(it -> it.stack() + "_" + it.name())
        .sorted()
        .toList();
  }

  /** Returns the operations to start. Single tasks and block volumes move only on request. */
  List<OperationTask> plan(boolean requested) {
    List<SwarmNodeId> load = new ArrayList<>();
    services.stream().filter(it -> it.nodes().size() == 1).forEach(it -> load.addAll(it.nodes()));
    List<OperationTask> tasks = requested ? moveVolumes(load) : new ArrayList<>();
    List<WorkloadTask.Rebalance.Service> moves = new ArrayList<>();
    for (TaskDistribution.Service service : services) {
      List<SwarmNodeId> counted =
          service.nodes().size() == 1 ? load : new ArrayList<>(service.nodes());
      if ((requested || service.nodes().size() > 1)
          && service.nodes().stream()
              .anyMatch(node -> move(counted, node, candidates(service)).isPresent())
          && service.image().filter(isAvailable).isPresent()) {
        moves.add(
            new WorkloadTask.Rebalance.Service(service.stack(), service.name(), service.version()));
      }
    }
    if (!moves.isEmpty()) {
      tasks.add(new WorkloadTask.Rebalance(moves));
    }
    return tasks;
  }

  /** Moves at most one group of each stack, because a stack has one operation at a time. */
  private List<OperationTask> moveVolumes(List<SwarmNodeId> taskLoad) {
    BlockPlacement placement = new BlockPlacement(input);
    List<BlockPlacement.Claim> claims =
        placement.claims().values().stream()
            .distinct()
            .filter(claim -> claim.target().flatMap(input::member).isPresent())
            .toList();
    List<NodeName> load =
        new ArrayList<>(claims.stream().flatMap(claim -> claim.target().stream()).toList());
    Map<StackName, OperationTask> moves = new TreeMap<>();
    for (BlockPlacement.Claim claim : claims) {
      NodeName from = claim.target().orElseThrow();
      if (!moves.containsKey(claim.stack())) {
        move(load, from, placement.candidates(claim.group()))
            .ifPresent(to -> {
              moves.put(
                  claim.stack(),
                  new BlockVolumeTask.MoveBlockVolume(
                      claim.stack(), claim.group().limitBytes().firstKey(), to));
              taskLoad.remove(input.member(from).orElseThrow().id());
              taskLoad.add(input.member(to).orElseThrow().id());
            });
      }
    }
    return new ArrayList<>(moves.values());
  }

  /** Moves one unit of the load to the least used candidate, if that makes it more even. */
  private static <T> Optional<T> move(List<T> load, T from, List<T> candidates) {
    Optional<T> target =
        candidates.stream()
            .min(Comparator.comparingInt(node -> Collections.frequency(load, node)))
            .filter(
                node -> Collections.frequency(load, from) - Collections.frequency(load, node) > 1);
    target.ifPresent(node -> load.set(load.indexOf(from), node));
    return target;
  }
}
