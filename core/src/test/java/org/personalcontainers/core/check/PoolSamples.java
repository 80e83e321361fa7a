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

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** Samples for pool transactions and peer probes. */
final class PoolSamples {
  private PoolSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        minority(),
        peerListLost(),
        recentlyUnreachablePeer(),
        unknownPool(),
        volumeIdMismatch(),
        volumeNotReported(),
        probeFromOutside(),
        probeWithChangedUuid(),
        probeWithoutHostsEntry(),
        probeWithUnknownTargetHosts(),
        probeOfForeignPool(),
        probeOfUnreachableNode(),
        probeWithoutFirewall(),
        replacedWhileHealing(),
        replacedWithSecondBrickOffline(),
        unapprovedReplacement(),
        unapprovedRestoration(),
        restoredWithPeers());
  }

  private static InvariantSample minority() {
    return new InvariantSample(
        PlanInvariant.POOL_QUORUM_UNCERTAIN,
        "run a transaction on a node without quorum",
        converged()
            .update(
                PI1,
                s ->
                    s.withPool(
                        Fact.known(StatusFixtures.pool(PI1, GlusterPeer.Connection.DISCONNECTED))))
            .plan(StepFixtures.heal(PI1)),
        converged()
            .update(
                PI2,
                s ->
                    s.withPool(
                        Fact.known(StatusFixtures.pool(PI2, GlusterPeer.Connection.DISCONNECTED))))
            .plan(StepFixtures.heal(PI1)));
  }

  private static InvariantSample peerListLost() {
    return new InvariantSample(
        PlanInvariant.POOL_QUORUM_UNCERTAIN,
        "run a transaction on a daemon that has lost its peers",
        converged()
            .update(PI1, s -> s.withPool(Fact.known(new GlusterPool(peer(PI1), new TreeMap<>()))))
            .plan(StepFixtures.heal(PI1)),
        converged().plan(StepFixtures.heal(PI1)));
  }

  private static InvariantSample recentlyUnreachablePeer() {
    return new InvariantSample(
        PlanInvariant.POOL_QUORUM_UNCERTAIN,
        "run a transaction just after a peer became unreachable",
        converged().unreachable(PI3, 24).plan(StepFixtures.heal(PI1)),
        converged().unreachable(PI3, 25).unreachable(PI4, 1).plan(StepFixtures.heal(PI1)));
  }

  private static InvariantSample unknownPool() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "run a transaction on a node whose pool status is unknown",
        converged().update(PI1, s -> s.withPool(Fact.unknown("down"))).plan(StepFixtures.heal(PI1)),
        converged()
            .update(PI2, s -> s.withPool(Fact.unknown("down")))
            .plan(StepFixtures.heal(PI1)));
  }

  private static InvariantSample volumeIdMismatch() {
    StorageStep other = new VolumeStep.StartVolume(PI1, DOCKER, new VolumeId("other"));
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "start a volume with an ID that is not recorded",
        converged().plan(other),
        converged().plan(new VolumeStep.StartVolume(PI1, DOCKER, VOLUME)));
  }

  private static InvariantSample volumeNotReported() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "start a volume on a node that does not report it",
        converged()
            .update(PI1, s -> s.withVolumes(Fact.known(new TreeMap<>())))
            .plan(StepFixtures.start(PI1)),
        converged()
            .update(PI2, s -> s.withVolumes(Fact.known(new TreeMap<>())))
            .plan(StepFixtures.start(PI1)));
  }

  private static InvariantSample probeFromOutside() {
    return new InvariantSample(
        PlanInvariant.PROBE_UNPREPARED,
        "probe a pool member from a new node",
        withPool().plan(StepFixtures.probe(PI4, PI1)),
        withPool().plan(StepFixtures.probe(PI1, PI4)));
  }

  /** Returns a pool that has no volume yet, and a new node. */
  private static ClusterFixture withPool() {
    ClusterFixture fixture =
        ClusterFixture.fresh().write(new LedgerEntry.PeerCreated(PI4, peer(PI4)));
    for (NodeName node : List.of(PI1, PI2, PI3)) {
      fixture
          .write(new LedgerEntry.PeerCreated(node, peer(node)))
          .update(
              node,
              s ->
                  s.withPool(
                      Fact.known(StatusFixtures.pool(node, GlusterPeer.Connection.CONNECTED))));
    }
    return fixture;
  }

  private static InvariantSample probeWithChangedUuid() {
    GlusterPool other = new GlusterPool(new PeerId("other"), new TreeMap<>());
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "probe a node whose UUID has changed",
        converged()
            .update(PI4, s -> s.withPool(Fact.known(other)))
            .plan(StepFixtures.probe(PI1, PI4)),
        converged().plan(StepFixtures.probe(PI1, PI4)));
  }

  private static HostStatus withoutPi3() {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>(StatusFixtures.host().hosts());
    hosts.remove(PI3);
    return StatusFixtures.host().toBuilder().hosts(hosts).build();
  }

  private static InvariantSample probeWithoutHostsEntry() {
    return new InvariantSample(
        PlanInvariant.PROBE_UNPREPARED,
        "probe from a member that lacks a hosts entry for a third node",
        converged()
            .update(PI1, s -> s.withHost(Fact.known(withoutPi3())))
            .plan(StepFixtures.probe(PI1, PI4)),
        converged()
            .update(PI2, s -> s.withHost(Fact.known(withoutPi3())))
            .plan(StepFixtures.probe(PI1, PI4)));
  }

  private static InvariantSample probeWithUnknownTargetHosts() {
    return new InvariantSample(
        PlanInvariant.PROBE_UNPREPARED,
        "probe a node whose hosts file is unknown",
        converged()
            .update(PI4, s -> s.withHost(Fact.unknown("timed out")))
            .plan(StepFixtures.probe(PI1, PI4)),
        converged().plan(StepFixtures.probe(PI1, PI4)));
  }

  private static InvariantSample probeOfForeignPool() {
    GlusterPeer foreign =
        new GlusterPeer(
            new PeerId("x"), "x", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
    GlusterPool foreignPool =
        new GlusterPool(peer(PI4), new TreeMap<>(Map.of(foreign.id(), foreign)));
    return new InvariantSample(
        PlanInvariant.PROBE_UNPREPARED,
        "probe a node that is in another pool",
        converged()
            .update(PI4, s -> s.withPool(Fact.known(foreignPool)))
            .plan(StepFixtures.probe(PI1, PI4)),
        converged().plan(StepFixtures.probe(PI1, PI4)));
  }

  private static InvariantSample probeOfUnreachableNode() {
    return new InvariantSample(
        PlanInvariant.UNREACHABLE_NODE,
        "probe an unreachable node",
        converged().unreachable(PI4, 600).plan(StepFixtures.probe(PI1, PI4)),
        converged().plan(StepFixtures.probe(PI1, PI4)));
  }

  private static InvariantSample probeWithoutFirewall() {
    return new InvariantSample(
        PlanInvariant.PROBE_UNPREPARED,
        "probe a node that has no firewall",
        converged().update(PI4, StatusFixtures::withoutFirewall).plan(StepFixtures.probe(PI1, PI4)),
        converged()
            .update(PI4, StatusFixtures::withoutFirewall)
            .firewallOff()
            .plan(StepFixtures.probe(PI1, PI4)));
  }

  private static ClusterFixture replacing(GlusterVolume volume) {
    StorageStep replace = replace();
    ClusterFixture fixture =
        converged()
            .withoutBricks(PI3)
            .write(StepFixtures.replacementPending(brick(PI3, 1), brick(PI4, 2)))
            .update(
                PI4,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(2, new BrickContent.Empty(), PI4))));
    for (var node : List.of(PI1, PI2, PI3)) {
      fixture.update(node, s -> s.withVolumes(Fact.known(StatusFixtures.volumes(volume))));
    }
    return fixture.approve(replace);
  }

  private static StorageStep replace() {
    return StepFixtures.replace(brick(PI3, 1), brick(PI4, 2));
  }

  private static InvariantSample replacedWhileHealing() {
    GlusterVolume healing = StatusFixtures.volume(GlusterVolume.State.STARTED, Fact.known(5));
    return new InvariantSample(
        PlanInvariant.UNSAFE_DISRUPTION,
        "replace a brick while heals are pending and another brick is offline",
        replacing(StatusFixtures.withBrickOffline(healing, PI2)).plan(replace()),
        replacing(healing).plan(replace()));
  }

  private static InvariantSample replacedWithSecondBrickOffline() {
    GlusterVolume volume =
        StatusFixtures.withBrickOffline(
            StatusFixtures.volume(GlusterVolume.State.STARTED, Fact.known(5)), PI3);
    return new InvariantSample(
        PlanInvariant.UNSAFE_DISRUPTION,
        "replace an offline brick while a second one is offline and the third might be outdated",
        replacing(StatusFixtures.withBrickOffline(volume, PI2)).plan(replace()),
        replacing(volume).plan(replace()));
  }

  private static InvariantSample unapprovedReplacement() {
    GlusterVolume volume =
        StatusFixtures.withBrickOffline(
            StatusFixtures.volume(GlusterVolume.State.STARTED, Fact.known(5)), PI3);
    StorageStep other = StepFixtures.replace(brick(PI3, 1), brick(PI4, 2));
    ClusterFixture unapproved =
        converged()
            .withoutBricks(PI3)
            .write(StepFixtures.replacementPending(brick(PI3, 1), brick(PI4, 2)))
            .update(
                PI4,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(2, new BrickContent.Empty(), PI4))));
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "replace a brick without approval",
        unapproved.plan(other),
        replacing(volume).plan(other));
  }

  private static StorageStep restore() {
    return new GlusterdStep.RestorePeer(PI4, new PeerId("new"), peer(PI4));
  }

  private static ClusterFixture wiped() {
    return converged()
        .update(
            PI4, s -> s.withPool(Fact.known(new GlusterPool(new PeerId("new"), new TreeMap<>()))));
  }

  private static InvariantSample unapprovedRestoration() {
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "restore a peer UUID without approval",
        wiped().plan(restore()),
        wiped().approve(restore()).plan(restore()));
  }

  private static InvariantSample restoredWithPeers() {
    StorageStep restore = new GlusterdStep.RestorePeer(PI4, peer(PI4), peer(PI4));
    GlusterPeer member =
        new GlusterPeer(
            peer(PI1), "pi1", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
    GlusterPool pool = new GlusterPool(peer(PI4), new TreeMap<>(Map.of(member.id(), member)));
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "restore the UUID of a daemon that has peers",
        converged().update(PI4, s -> s.withPool(Fact.known(pool))).approve(restore).plan(restore),
        wiped().approve(restore()).plan(restore()));
  }
}
