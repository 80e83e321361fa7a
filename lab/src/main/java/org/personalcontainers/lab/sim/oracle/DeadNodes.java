package org.personalcontainers.lab.sim.oracle;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.lab.sim.oracle.Deviation.Subject;

/**
 * The nodes that failed permanently. Determines which deviations and waits their missing votes and
 * bricks explain.
 */
public record DeadNodes(Set<NodeName> nodes, Ledger ledger) {
  /** Returns true if the deviation is unavoidable without the dead nodes. */
  public boolean explains(Deviation deviation) {
    return !nodes.isEmpty()
        && switch (deviation.subject()) {
          case Subject.Host host -> false;
          case Subject.Managers managers -> explains(managers);
          case Subject.Swarm swarm -> isSwarmMissing();
          case Subject.Network network -> isSwarmMissing();
          case Subject.Volume(var name) -> affects(name);
          case Subject.Mount(var name, var node) ->
              volumeRecord(name).filter(DeadNodes::isCreated).isEmpty();
        };
  }

  /** Expects the largest odd number of managers that the surviving nodes can provide. */
  private boolean explains(Subject.Managers managers) {
    int living = managers.desired() - nodes.size();
    int even = living % 2 == 0 ? 1 : 0;
    return managers.missing() <= nodes.size() + even && managers.surplus() <= nodes.size();
  }

  /**
   * Returns true if the wait depends on a dead node, its vote or its bricks, and therefore never
   * ends.
   */
  public boolean blocks(DeferredChange waiting, List<DeferredChange> all) {
    return !nodes.isEmpty()
        && (isOnDeadNode(waiting)
            || dependsOnDeadNode(waiting.subject())
            || (isAboutManagers(waiting) && all.stream().anyMatch(this::needsDeadManager)));
  }

  private boolean isOnDeadNode(DeferredChange waiting) {
    return waiting.node().filter(nodes::contains).isPresent();
  }

  private static boolean isAboutManagers(DeferredChange waiting) {
    return waiting.subject().kind() == PlanSubject.Kind.MANAGERS;
  }

  /** A dead node should be a manager, so the number of managers can be even. */
  private boolean needsDeadManager(DeferredChange waiting) {
    return isAboutManagers(waiting) && isOnDeadNode(waiting);
  }

  private boolean dependsOnDeadNode(PlanSubject subject) {
    return subject.volume().filter(this::affects).isPresent()
        || (subject.kind() == PlanSubject.Kind.BLOCK_VOLUME
            && (affects(BlockVolumeName.STORE) || isSwarmMissing()))
        || (subject.kind() == PlanSubject.Kind.SWARM && isSwarmMissing())
        || (subject.kind() == PlanSubject.Kind.GLUSTER_POOL
            && nodes.stream().anyMatch(ledger.peers()::containsKey));
  }

  private boolean isSwarmMissing() {
    return !(ledger.swarm() instanceof SwarmRecord.Created);
  }

  /**
   * Returns true if a dead node has a brick of the volume, or the volume was not created before the
   * node died.
   */
  private boolean affects(VolumeName volume) {
    return !nodes.isEmpty() && volumeRecord(volume).filter(this::hasNoBrickOnDeadNode).isEmpty();
  }

  private Optional<VolumeRecord> volumeRecord(VolumeName volume) {
    return Optional.ofNullable(ledger.volumes().get(volume));
  }

  private static boolean isCreated(VolumeRecord volumeRecord) {
    return volumeRecord instanceof VolumeRecord.Created
        || volumeRecord instanceof VolumeRecord.Local;
  }

  private boolean hasNoBrickOnDeadNode(VolumeRecord volumeRecord) {
    return volumeRecord instanceof VolumeRecord.Created created
        && created.bricks().stream().noneMatch(brick -> nodes.contains(brick.node()));
  }
}
