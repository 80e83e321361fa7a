package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.VOLUME;
import static org.personalcontainers.core.check.ClusterFixture.bricks;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;
import static org.personalcontainers.core.check.ClusterFixture.peer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;

/** Samples for replacing a peer UUID, resetting a peer and completing a handshake. */
final class PeerSamples {
  private static final PeerId LOST = new PeerId("lost");

  private PeerSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        unapproved(),
        stillKnown(),
        poolUnknown(),
        peerHasBrick(),
        resetUnapproved(),
        resetInForeignPool(),
        resetWithUnlistedVolume(),
        resetOfOnlyPeerWithVolume(),
        handshakeNotInterrupted(),
        handshakeWithUnrecordedPeer());
  }

  private static Step replaced() {
    return StepFixtures.writeLedger(new LedgerEntry.PeerReplaced(PI2, LOST, peer(PI2)));
  }

  /** Node pi2 was wiped and has rejoined the pool with a new UUID. */
  private static ClusterFixture rejoinedWithNewUuid() {
    ClusterFixture fixture = fresh().write(new LedgerEntry.PeerCreated(PI2, LOST));
    for (NodeName node : List.of(PI1, PI2, PI3)) {
      fixture.update(
          node,
          s -> s.withPool(Fact.known(StatusFixtures.pool(node, GlusterPeer.Connection.CONNECTED))));
    }
    return fixture
        .write(new LedgerEntry.PeerCreated(PI1, peer(PI1)))
        .write(new LedgerEntry.PeerCreated(PI3, peer(PI3)));
  }

  private static ClusterFixture approved() {
    return rejoinedWithNewUuid().approve(replaced());
  }

  private static InvariantSample unapproved() {
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "replace a peer UUID without approval",
        rejoinedWithNewUuid().plan(replaced()),
        approved().plan(replaced()));
  }

  private static InvariantSample stillKnown() {
    GlusterPeer asPi2 =
        new GlusterPeer(
            LOST, "pi2", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
    GlusterPool old = new GlusterPool(peer(PI1), new TreeMap<>(Map.of(LOST, asPi2)));
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "replace a peer UUID that the pool still has",
        approved().update(PI1, s -> s.withPool(Fact.known(old))).plan(replaced()),
        approved().plan(replaced()));
  }

  private static InvariantSample poolUnknown() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "replace a peer UUID while one node's peers are unknown",
        approved().update(PI3, s -> s.withPool(Fact.unknown("glusterd is down"))).plan(replaced()),
        approved().plan(replaced()));
  }

  private static InvariantSample peerHasBrick() {
    ClusterFixture created =
        approved()
            .write(new LedgerEntry.VolumePending(DOCKER, bricks(1)))
            .write(new LedgerEntry.VolumeCreated(DOCKER, VOLUME));
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "replace the UUID of a peer that has a brick",
        created.plan(replaced()),
        approved().plan(replaced()));
  }

  private static StorageStep reset() {
    return new GlusterdStep.ResetPeer(PI3, peer(PI3), new TreeSet<>(List.of(DOCKER)));
  }

  private static InvariantSample resetUnapproved() {
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "reset a peer without approval",
        converged().plan(reset()),
        converged().approve(reset()).plan(reset()));
  }

  private static InvariantSample resetInForeignPool() {
    GlusterPeer foreign =
        new GlusterPeer(
            LOST, "nas", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
    GlusterPool other = new GlusterPool(peer(PI3), new TreeMap<>(Map.of(LOST, foreign)));
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "reset a peer that belongs to a foreign pool",
        converged().update(PI3, s -> s.withPool(Fact.known(other))).approve(reset()).plan(reset()),
        converged().approve(reset()).plan(reset()));
  }

  private static InvariantSample resetWithUnlistedVolume() {
    Step withoutVolumes = new GlusterdStep.ResetPeer(PI3, peer(PI3), new TreeSet<>());
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "reset a peer that has a volume that the step does not list",
        converged().plan(withoutVolumes),
        converged()
            .update(PI3, s -> s.withVolumes(Fact.known(new TreeMap<>())))
            .plan(withoutVolumes));
  }

  private static ClusterFixture interrupted(PeerId id) {
    GlusterPeer peer =
        new GlusterPeer(
            id, "pi1", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.HANDSHAKE_INTERRUPTED);
    GlusterPool pool = new GlusterPool(peer(PI3), new TreeMap<>(Map.of(id, peer)));
    return converged().update(PI3, s -> s.withPool(Fact.known(pool)));
  }

  private static InvariantSample handshakeNotInterrupted() {
    Step complete = new GlusterdStep.CompleteHandshake(PI3, PI1, peer(PI1));
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "complete a handshake that was not interrupted",
        converged().plan(complete),
        interrupted(peer(PI1)).plan(complete));
  }

  private static InvariantSample handshakeWithUnrecordedPeer() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "complete a handshake with a peer that is not in the ledger",
        interrupted(LOST).plan(new GlusterdStep.CompleteHandshake(PI3, PI1, LOST)),
        interrupted(peer(PI1)).plan(new GlusterdStep.CompleteHandshake(PI3, PI1, peer(PI1))));
  }

  private static InvariantSample resetOfOnlyPeerWithVolume() {
    ClusterFixture fixture = converged().approve(reset());
    for (NodeName node : List.of(PI1, PI2)) {
      fixture.update(node, s -> s.withVolumes(Fact.known(new TreeMap<>())));
    }
    return new InvariantSample(
        PlanInvariant.POOL_QUORUM_UNCERTAIN,
        "reset the only peer that has a volume",
        fixture.plan(reset()),
        converged().approve(reset()).plan(reset()));
  }
}
