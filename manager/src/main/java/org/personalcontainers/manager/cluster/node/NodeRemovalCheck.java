package org.personalcontainers.manager.cluster.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.NodeRemoval;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Checks whether a node can be removed, apart from the quorum safety check, and lists the data that
 * is lost with it. A node that was deleted from cluster.yml manually, and is therefore unmanaged,
 * can also be removed.
 */
public record NodeRemovalCheck(ApiContext context, NodeName node) {
  /** Returns whether the node is in the spec, is admitted, or is in the swarm. */
  public boolean exists() {
    return context.state().spec().nodes().containsKey(node)
        || AdmissionRevocation.isAdmitted(context.cluster().documents(), node)
        || member(context.lastPass().input()).isPresent();
  }

  private Optional<SwarmNode> member(PlanningInput input) {
    return input.swarm().stream()
        .flatMap(view -> view.cluster().nodes().values().stream())
        .filter(member -> member.hostname().equals(node))
        .findFirst();
  }

  /**
   * Throws if the node cannot be removed.
   *
   * @param self this manager's node
   */
  public void check(NodeName self) {
    checkNotLast();
    checkNotLeader(self);
    checkVolumes();
    checkBlockVolumes();
  }

  /** Their data is in the block store, but the node can write to them until it is released. */
  private void checkBlockVolumes() {
    List<BlockVolumeName> held = context.state().ledger().blocks().heldBy(node);
    if (!held.isEmpty()) {
      throw ApiException.conflict(
          "cannot remove node %s: these block volumes are still attached to it: %s"
              .formatted(node, NameListFormatter.format(held)),
          ("to move them with their data, run: pcctl node drain %s; if their services can run only"
                  + " on that node, change or stop their stacks")
              .formatted(node));
    }
  }

  void checkNotLast() {
    if (context.state().spec().nodes().keySet().equals(Set.of(node))) {
      throw ApiException.conflict(
          "cannot remove node " + node + ": it is the only node",
          "to delete the cluster, see \"Uninstall\" in docs/troubleshooting.md");
    }
    if (context.cluster().raftMembers().equals(Set.of(node))) {
      throw ApiException.conflict(
          "cannot remove node " + node + ": it holds the only copy of the cluster state",
          "add nodes until there are three, so that the cluster state is replicated");
    }
  }

  private void checkNotLeader(NodeName self) {
    if (node.equals(self) && context.cluster().raftRole() instanceof RaftRole.Leader) {
      throw ApiException.conflict(
          "cannot remove node " + node + ": its manager is the current leader",
          "restart the manager so that another one becomes leader, then try again; on "
              + node
              + ", run: systemctl restart personal-containers-manager");
    }
  }

  private void checkVolumes() {
    Optional<VolumeName> volume = effect().volumeNeedingNode();
    if (volume.isPresent()) {
      throw ApiException.conflict(
          "volume \"" + volume.get() + "\" needs more nodes than would remain",
          "add another node, and then run: " + NodeRemoval.replaceCommand(node));
    }
    volumeWithBrick().ifPresent(this::checkBrickOffline);
  }

  private Optional<VolumeName> volumeWithBrick() {
    return NodeOutageSafetyCheck.volumesOn(context.planningInput(context.state()), node).stream()
        .findFirst();
  }

  /**
   * The other nodes would keep writing to the brick, even after the machine has left the cluster.
   */
  private void checkBrickOffline(VolumeName volume) {
    PlanningInput input = context.lastPass().input();
    if (input.status(node).isPresent() || isUp(input)) {
      throw ApiException.conflict(
          "cannot remove node %s: it is running and has a brick of volume \"%s\""
              .formatted(node, volume),
          "to move its bricks to another node and remove it, run: "
              + NodeRemoval.replaceCommand(node));
    }
  }

  private boolean isUp(PlanningInput input) {
    return member(input).filter(swarmNode -> !swarmNode.isDown()).isPresent();
  }

  /** Lists the data that exists only on this node, so that the user sees it before confirming. */
  public List<PlanResponse.Wait> dataLossWarnings() {
    return Stream.concat(
            context.state().ledger().volumes().entrySet().stream()
                .flatMap(volume ->
                    localDirectory(volume.getValue())
                        .map(location -> dataLossWarning(volume.getKey(), location))),
            new VolumePins(context.cluster().documents())
                .all().stream().filter(pin -> pin.node().equals(node)).map(this::dataLossWarning))
        .toList();
  }

  private PlanResponse.Wait dataLossWarning(VolumePins.Pin pin) {
    return new PlanResponse.Wait(
        PlanResponse.Kind.MANUAL_ACTION,
        PlanSubject.Kind.STACK.named(pin.stack()),
        node,
        "stack %s: volume %s exists only on %s".formatted(pin.stack(), pin.volume(), node),
        Optional.of(
            "copy it first if you need it, because its service stops, and starts with an empty volume at the next deployment"));
  }

  /** Returns the node's directory if the volume is local. */
  private Stream<BrickLocation> localDirectory(VolumeRecord volumeRecord) {
    return volumeRecord instanceof VolumeRecord.Local local
        ? Optional.ofNullable(local.created().get(node)).stream()
        : Stream.empty();
  }

  private PlanResponse.Wait dataLossWarning(VolumeName volume, BrickLocation location) {
    HostPath path =
        Optional.ofNullable(context.state().spec().storage().volumes().get(volume))
            .map(VolumeSpec::mount)
            .orElseGet(location::path);
    return new PlanResponse.Wait(
        PlanResponse.Kind.MANUAL_ACTION,
        PlanSubject.Kind.VOLUME.named(volume),
        node,
        "volume %s on %s: the data in %s exists only on this node".formatted(volume, node, path),
        Optional.of("copy it first if you need it"));
  }

  public NodeRemoval effect() {
    return new NodeRemoval(context.state().spec(), context.state().ledger(), node);
  }
}
