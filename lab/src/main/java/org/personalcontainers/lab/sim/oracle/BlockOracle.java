package org.personalcontainers.lab.sim.oracle;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;

/** Checks the block volumes and the fences after a run has settled. */
public record BlockOracle(StoreContent content, SortedMap<NodeName, NodeStatus> machines) {
  public Optional<String> deviation() {
    TreeSet<BlockVolumeName> volumes = new TreeSet<>(content.ledger().blocks().volumes().keySet());
    claimed().forEach(volumes::add);
    return Stream.concat(
            volumes.stream().flatMap(volume -> check(volume).stream()),
            inSpec().flatMap(status -> checkFence(status).stream()))
        .findFirst();
  }

  private Stream<BlockVolumeName> claimed() {
    return content.state().stacks().values().stream()
        .flatMap(stack ->
            stack instanceof DesiredStack.Running running
                ? running.blockVolumeGroups().stream()
                : Stream.empty())
        .flatMap(group -> group.volumes().stream());
  }

  private Optional<String> check(BlockVolumeName volume) {
    List<NodeName> mounted =
        inSpec().filter(status -> isMounted(status, volume)).map(NodeStatus::node).toList();
    List<NodeName> labeled =
        members()
            .filter(member -> member.labels().containsKey(volume.label()))
            .map(SwarmNode::hostname)
            .distinct()
            .toList();
    int expected = claimed().anyMatch(volume::equals) ? 1 : 0;
    return !canServe() || (mounted.size() == expected && labeled.equals(mounted))
        ? Optional.empty()
        : Optional.of(
            "volume %s is mounted on %s and labeled on %s".formatted(volume, mounted, labeled));
  }

  private static boolean isMounted(NodeStatus status, BlockVolumeName volume) {
    return status
        .blocks()
        .flatMap(blocks -> blocks.device(volume))
        .filter(device -> device.state() == BlockStatus.State.MOUNTED)
        .isPresent();
  }

  /** A dead node can leave the cluster without a swarm or without a block store. */
  private boolean canServe() {
    return members()
        .filter(member -> member.availability() == Availability.ACTIVE)
        .flatMap(member -> Stream.ofNullable(machines.get(member.hostname())))
        .flatMap(status -> status.mounts().ifKnown().stream())
        .flatMap(mounts -> Stream.ofNullable(mounts.get(BlockVolumeName.STORE_MOUNT)))
        .anyMatch(mount -> mount.health() == MountStatus.Health.RESPONSIVE);
  }

  private Optional<String> checkFence(NodeStatus status) {
    BlockStatus blocks = status.blocks().orElseThrow();
    return blocks.fenceEnforced()
            && blocks.fence().nodes().equals(content.ledger().blocks().fenced())
            && inSpec().noneMatch(other -> blocks.fence().nodes().contains(other.node()))
        ? Optional.empty()
        : Optional.of(status.node() + " has the wrong fence: " + blocks);
  }

  private Stream<SwarmNode> members() {
    return inSpec()
        .flatMap(status -> status.cluster().ifKnown().stream())
        .flatMap(view -> view.nodes().values().stream());
  }

  private Stream<NodeStatus> inSpec() {
    return machines.values().stream()
        .filter(status -> content.spec().nodes().containsKey(status.node()));
  }
}
