package org.personalcontainers.manager.control.state;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;

/** A cluster of pi1, pi2 and pi3 whose stack uses one block volume, which pi2 holds. */
public final class BlockVolumeFixture {
  public static final BlockVolumeName VOLUME = new BlockVolumeName("web_data");
  public static final NodeName HOLDER = new NodeName("pi2");
  public static final long LIMIT_BYTES = 2L << 30;

  private final FakeClusterAccess cluster =
      FakeClusterAccess.of(Path.of("src/test/resources/plans/stack-runs"));
  private final StackName stack = input().stacks().firstKey();

  public BlockVolumeFixture() {
    DesiredStack.Running running = (DesiredStack.Running) input().stacks().firstEntry().getValue();
    var group =
        new BlockVolumeGroup(
            new TreeMap<>(Map.of(VOLUME, LIMIT_BYTES)),
            new TreeSet<>(running.services().keySet()),
            List.of());
    cluster.change(state ->
        new StateChangeRequest.Proposal.Accepted(
            state.withStacks(
                SortedCopies.with(
                    state.stacks(), stack, running.withBlockVolumes(List.of(group))))));
    var store =
        new MountStatus(
            new MountStatus.Source.Volume(BlockVolumeName.STORE),
            MountStatus.Health.RESPONSIVE,
            MountStatus.Tree.COMPLETE);
    for (NodeName node : input().statuses().keySet()) {
      update(
          node,
          status ->
              status.withMounts(
                  status
                      .mounts()
                      .map(all -> SortedCopies.with(all, BlockVolumeName.STORE_MOUNT, store))));
      report(node, BlockStatus.NONE);
    }
    record(HOLDER);
    report(HOLDER, BlockStatus.State.MOUNTED, 1L << 30, 10);
  }

  public FakeClusterAccess cluster() {
    return cluster;
  }

  public PlanningInput input() {
    return cluster.lastPass().orElseThrow().input();
  }

  public void record(NodeName holder, NodeName... fenced) {
    var volume = new BlockLedger.Volume(stack, holder, 1, true, true);
    var blocks =
        new BlockLedger(
            1, new TreeMap<>(Map.of(VOLUME, volume)), new TreeSet<>(List.of(fenced)), 0);
    cluster.change(
        state -> new StateChangeRequest.Proposal.Accepted(state.with(state.ledger().with(blocks))));
  }

  public void report(NodeName node, BlockStatus.State state, long sizeBytes, int usedPercent) {
    report(
        node,
        BlockStatus.NONE.withDevice(
            VOLUME, new BlockStatus.Device(1, state, sizeBytes, usedPercent)));
  }

  public void report(NodeName node, BlockStatus blocks) {
    update(node, status -> status.toBuilder().blocks(Optional.of(blocks)).build());
  }

  /**
   * Gives the node this state of every service's image, and lets it run the services if they use
   * memory.
   */
  public void reportStandby(
      NodeName node, StandbyStatus.ImageState state, long availableMemory, long usedMemory) {
    SortedMap<String, StandbyStatus.Image> images = new TreeMap<>();
    SortedMap<SwarmServiceName, Long> used = new TreeMap<>();
    input()
        .observedStack(stack)
        .orElseThrow()
        .services()
        .forEach((name, service) -> {
          images.put(
              service.pinnedImage().orElseThrow().value(),
              new StandbyStatus.Image(
                  state,
                  Optional.of("no route to host")
                      .filter(_ -> state == StandbyStatus.ImageState.FAILED),
                  Optional.empty(),
                  Optional.empty()));
          used.put(new SwarmServiceName(stack + "_" + name), usedMemory);
        });
    used.values().removeIf(memory -> memory == 0);
    update(
        node,
        status ->
            status.toBuilder()
                .standby(Optional.of(new StandbyStatus(images, availableMemory, used)))
                .build());
  }

  /** Changes every service, as all swarm managers report it. */
  public void changeServices(UnaryOperator<ServiceStatus.Builder> change) {
    SortedMap<ServiceName, ServiceStatus> services =
        new TreeMap<>(input().observedStack(stack).orElseThrow().services());
    services.replaceAll((_, service) -> change.apply(service.toBuilder()).build());
    for (NodeName node : input().statuses().keySet()) {
      update(
          node,
          status ->
              status.withCluster(
                  status
                      .cluster()
                      .map(swarm -> swarm.withStack(stack, new StackStatus(services)))));
    }
  }

  private void update(NodeName node, UnaryOperator<NodeStatus> change) {
    cluster.observe(
        node,
        new Observation.Reachable(change.apply(input().status(node).orElseThrow()), List.of()));
  }
}
