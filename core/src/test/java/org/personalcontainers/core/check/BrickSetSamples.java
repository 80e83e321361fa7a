package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.VOLUME;
import static org.personalcontainers.core.check.ClusterFixture.brick;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.RemoveBricks.Loss;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.volume.BrickLocation;

/** Samples for removing a brick. */
final class BrickSetSamples {
  private static final List<BrickLocation> OLD = List.of(brick(PI3, 1));
  private static final List<BrickLocation> NEW = List.of(brick(PI4, 2));

  private BrickSetSamples() {}

  static List<InvariantSample> all() {
    Step shrink = remove(2, Loss.REPLICA);
    Step move = remove(3, Loss.NONE);
    GlusterVolume healthy = StatusFixtures.volume(GlusterVolume.State.STARTED, Fact.known(0));
    return List.of(
        new InvariantSample(
            PlanInvariant.UNSAFE_DISRUPTION,
            "drop a copy without an approval",
            converged().plan(remove(2, Loss.NONE)),
            converged().approve(shrink).plan(shrink)),
        new InvariantSample(
            PlanInvariant.UNSAFE_DISRUPTION,
            "remove a brick while another one is offline",
            reporting(StatusFixtures.withBrickOffline(healthy, PI2)).approve(shrink).plan(shrink),
            reporting(StatusFixtures.withBrickOffline(healthy, PI3)).approve(shrink).plan(shrink)),
        new InvariantSample(
            PlanInvariant.UNSAFE_DISRUPTION,
            "remove a brick before its successor is verified",
            added(0).plan(move),
            verified(0).plan(move)),
        new InvariantSample(
            PlanInvariant.BRICK_MAY_HOLD_DATA,
            "remove a superseded brick while heals are pending",
            verified(5).plan(move),
            verified(0).plan(move)));
  }

  private static Step remove(int replicas, Loss loss) {
    return new BrickStep.RemoveBricks(PI1, DOCKER, VOLUME, OLD, replicas, loss, Optional.empty());
  }

  private static ClusterFixture reporting(GlusterVolume volume) {
    return converged()
        .updateAll(status -> status.withVolumes(Fact.known(StatusFixtures.volumes(volume))));
  }

  private static ClusterFixture added(int pendingHeals) {
    GlusterVolume volume =
        StatusFixtures.volume(GlusterVolume.State.STARTED, Fact.known(pendingHeals));
    List<Brick> bricks = new ArrayList<>(volume.bricks());
    bricks.add(new Brick(peer(PI4), NEW.getFirst().path(), Brick.State.ONLINE));
    return reporting(volume.toBuilder().bricks(bricks).replicas(4).build())
        .write(new LedgerEntry.BrickAdditionPending(DOCKER, NEW, OLD))
        .write(new LedgerEntry.BricksAdded(DOCKER, NEW));
  }

  private static ClusterFixture verified(int pendingHeals) {
    return added(pendingHeals).write(new LedgerEntry.BricksVerified(DOCKER, NEW));
  }
}
