package org.personalcontainers.manager.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.cluster.NodeSafety;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.cluster.node.DrainCheck.PinnedServices;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.BindMountUsers;
import org.personalcontainers.manager.workload.stack.StackListBuilder;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/** Reports whether a node can be powered off now, and which services would stop. */
public record NodeSafetyView(ApiContext context, StackTaskLookup tasks) {
  public NodeSafety of(NodeName node, PlanningInput input, List<ClusterStatus.Manager> managers) {
    if (!input.spec().nodes().containsKey(node)) {
      throw ApiException.notFound(
          "node \"" + node + "\" not found", "to list nodes, run: pcctl node ls");
    }
    Set<NodeName> voters =
        managers.stream().map(ClusterStatus.Manager::node).collect(Collectors.toSet());
    Set<NodeName> available =
        managers.stream()
            .filter(manager -> manager.state() != ClusterStatus.ManagerState.UNREACHABLE)
            .map(ClusterStatus.Manager::node)
            .collect(Collectors.toSet());
    List<String> reasons =
        NodeOutageSafetyCheck.checkNodeLoss(input, node, voters, available)
                instanceof NodeOutageSafetyCheck.Result.Unsafe unsafe
            ? unsafe.reasons()
            : List.of();
    return new NodeSafety(
        node,
        reasons.isEmpty(),
        reasons,
        input.swarm().map(swarm -> pinnedServices(node, input, swarm)).orElse(List.of()),
        movingVolumes(node, input),
        stoppedStacks(node, input));
  }

  private List<NodeSafety.Stack> stoppedStacks(NodeName node, PlanningInput input) {
    return new StackListBuilder(input, Set.of(), StackRepository.of(context), _ -> Optional.empty())
        .all().stream()
            .map(stack ->
                new NodeSafety.Stack(
                    stack.name(),
                    stack.failoverObstacles().stream()
                        .filter(it -> it.nodes().contains(node))
                        .toList()))
            .filter(stack -> !stack.obstacles().isEmpty())
            .toList();
  }

  private static List<BlockVolumeName> movingVolumes(NodeName node, PlanningInput input) {
    BlockPlacement placement = new BlockPlacement(input);
    return input.ledger().blocks().heldBy(node).stream()
        .filter(volume ->
            Stream.ofNullable(placement.claims().get(volume))
                .flatMap(claim -> placement.candidates(claim.group()).stream())
                .anyMatch(other -> !other.equals(node)))
        .toList();
  }

  private List<NodeSafety.Service> pinnedServices(
      NodeName node, PlanningInput input, PlanningInput.SwarmView swarm) {
    PinnedServices pinned = new DrainCheck(input.spec(), swarm, node).pinnedServices();
    List<HostPath> localVolumes =
        input.spec().storage().volumes().values().stream()
            .filter(
                volume -> input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local)
            .map(VolumeSpec::mount)
            .toList();
    List<NodeSafety.Service> services = new ArrayList<>();
    StackRepository.of(context)
        .running(input.stacks())
        .forEach((stack, revision) ->
            Stream.concat(
                    pinned.in(revision.stack()).stream(),
                    BindMountUsers.in(revision.stack(), localVolumes).stream()
                        .filter(service -> runsOn(stack, service, node)))
                .distinct()
                .forEach(service -> services.add(new NodeSafety.Service(stack, service))));
    return services;
  }

  /** A service with files on a local volume is pinned to the node where it runs. */
  private boolean runsOn(StackName stack, ServiceName service, NodeName node) {
    return tasks.list(stack).tasks().stream()
        .anyMatch(task ->
            task.service().equals(service)
                && task.isRunning()
                && task.node().equals(Optional.of(node)));
  }
}
