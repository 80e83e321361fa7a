package org.personalcontainers.core.check;

import java.util.Optional;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;

/**
 * Checks that a volume keeps quorum and loses no pending heal when a brick is replaced. At least
 * one peer with quorum must confirm this, and no such peer may contradict it.
 */
record ReplicaRules(ValidationContext context, ViolationCollector violations) {
  void check(StorageStep.ReplaceBrick replace) {
    Optional<PeerId> peer =
        Optional.ofNullable(context.ledger().peers().get(replace.oldBrick().node()));
    boolean confirmed = false;
    for (NodeStatus reporter : context.statuses()) {
      if (hasQuorum(reporter)) {
        confirmed |= confirms(replace, reporter, replace.volume(), loss(replace, peer));
      }
    }
    requireConfirmed(replace, replace.volume(), confirmed);
  }

  private static Loss loss(StorageStep.ReplaceBrick replace, Optional<PeerId> peer) {
    return new Loss(peer, replace.oldBrick());
  }

  /** The brick that is being replaced. */
  private record Loss(Optional<PeerId> peer, BrickLocation location) {
    boolean includes(Brick brick) {
      return peer.isPresent()
          && brick.host().equals(peer.get())
          && brick.path().equals(location.path());
    }
  }

  private static boolean hasQuorum(NodeStatus reporter) {
    return reporter.pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)
        && 2 * PoolRules.connected(pool) > pool.peers().size() + 1;
  }

  /**
   * Returns whether the peer reports the volume, and records a violation if the report shows that
   * the loss is unsafe.
   */
  private boolean confirms(Step step, NodeStatus reporter, VolumeName name, Loss loss) {
    Optional<GlusterVolume> reported = ValidationContext.volume(reporter, name);
    reported.ifPresent(volume -> check(step, reporter, volume, loss));
    return reported.isPresent();
  }

  private void check(Step step, NodeStatus reporter, GlusterVolume volume, Loss loss) {
    int online = remainingOnline(volume, loss);
    if (2 * online <= volume.bricks().size()) {
      unsafe(
          step,
          reporter,
          volume.name(),
          online + " of " + volume.bricks().size() + " bricks would be online");
    }
    checkHealing(step, reporter, volume, loss);
  }

  private static int remainingOnline(GlusterVolume volume, Loss loss) {
    int online = 0;
    for (Brick brick : volume.bricks()) {
      online += brick.isOnline() && !loss.includes(brick) ? 1 : 0;
    }
    return online;
  }

  /**
   * While heals are pending, any brick might hold the newest data, so all other bricks must be
   * online.
   */
  private void checkHealing(Step step, NodeStatus reporter, GlusterVolume volume, Loss loss) {
    if (!volume.pendingHeals().equals(Fact.known(0)) && !allOthersOnline(volume, loss)) {
      unsafe(
          step, reporter, volume.name(), "heals are pending and not all other bricks are online");
    }
  }

  private static boolean allOthersOnline(GlusterVolume volume, Loss loss) {
    return volume.bricks().stream().allMatch(brick -> brick.isOnline() || loss.includes(brick));
  }

  private void requireConfirmed(Step step, VolumeName volume, boolean confirmed) {
    if (!confirmed) {
      violations.add(
          PlanInvariant.UNSAFE_DISRUPTION,
          step,
          "no peer confirms that this is safe for volume " + volume);
    }
  }

  private void unsafe(Step step, NodeStatus reporter, VolumeName volume, String message) {
    violations.add(
        PlanInvariant.UNSAFE_DISRUPTION,
        step,
        reporter.node() + " reports for volume " + volume + ": " + message);
  }
}
