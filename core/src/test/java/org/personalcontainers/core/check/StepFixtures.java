package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.SWARM;
import static org.personalcontainers.core.check.ClusterFixture.VOLUME;
import static org.personalcontainers.core.check.ClusterFixture.address;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick.Loss;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.volume.BrickLocation;

/** Creates the steps that a planner would create for the test cluster. */
final class StepFixtures {
  private StepFixtures() {}

  static SwarmStep init(NodeName node) {
    return new DaemonStep.InitSwarm(node, address(node), DaemonStep.InitSwarm.DEFAULT_POOL);
  }

  static SwarmStep join(NodeName node, SwarmRole role) {
    return new DaemonStep.JoinSwarm(
        node, address(node), SWARM, role, ClusterFixture.PI1, address(ClusterFixture.PI1));
  }

  static SwarmStep drain(NodeName name) {
    return new MemberStep.SetAvailability(
        ClusterFixture.PI1,
        StatusFixtures.id(name),
        name,
        Availability.DRAIN,
        StatusFixtures.MEMBER_VERSION);
  }

  static SwarmStep label(NodeName name) {
    return new MemberStep.LabelNode(
        ClusterFixture.PI1, StatusFixtures.id(name), name, new TreeMap<>(), new TreeMap<>());
  }

  static SwarmStep promote(NodeName name) {
    return new MemberStep.PromoteNode(
        ClusterFixture.PI1, StatusFixtures.id(name), name, StatusFixtures.MEMBER_VERSION);
  }

  static SwarmStep demote(NodeName name) {
    return new MemberStep.DemoteNode(
        ClusterFixture.PI1, StatusFixtures.id(name), name, StatusFixtures.MEMBER_VERSION);
  }

  static SwarmStep remove(NodeName name) {
    return new MemberStep.RemoveMember(
        ClusterFixture.PI1, StatusFixtures.id(name), name, StatusFixtures.MEMBER_VERSION);
  }

  static SwarmStep range(NodeName node, String range) {
    return new SwarmStep.CreateMacvlanRange(
        node,
        new NetworkName("lan-range"),
        Subnet.parse("192.168.1.0/24"),
        new IpAddress("192.168.1.1"),
        new InterfaceName("eth0"),
        Subnet.parse(range));
  }

  static LedgerEntry rangeAllocated(NodeName node, String range) {
    return new LedgerEntry.RangeAllocated(ClusterFixture.LAN, node, Subnet.parse(range));
  }

  static Step writeLedger(LedgerEntry entry) {
    return new WriteLedger(entry);
  }

  static StorageStep createBrick(BrickLocation location) {
    return new StorageStep.CreateBrick(location.node(), DOCKER, location);
  }

  static StorageStep createVolume(List<BrickLocation> bricks) {
    return new VolumeStep.CreateVolume(ClusterFixture.PI1, DOCKER, bricks, 0, new TreeMap<>());
  }

  static StorageStep deleteIncomplete(BrickLocation emptyBrick) {
    return new VolumeStep.DeleteIncompleteVolume(emptyBrick.node(), DOCKER, VOLUME, emptyBrick);
  }

  static StorageStep start(NodeName node) {
    return new VolumeStep.StartVolume(node, DOCKER, VOLUME);
  }

  static StorageStep heal(NodeName node) {
    return new VolumeStep.HealVolume(node, DOCKER, VOLUME);
  }

  static StorageStep replace(BrickLocation oldBrick, BrickLocation newBrick) {
    return new BrickStep.ReplaceBrick(
        ClusterFixture.PI1, DOCKER, VOLUME, oldBrick, newBrick, Loss.REPLICA, Optional.empty());
  }

  static StorageStep replaceBlank(BrickLocation oldBrick, BrickLocation newBrick) {
    return new BrickStep.ReplaceBrick(
        ClusterFixture.PI1, DOCKER, VOLUME, oldBrick, newBrick, Loss.NONE, Optional.empty());
  }

  static LedgerEntry replacementPending(BrickLocation oldBrick, BrickLocation newBrick) {
    return new LedgerEntry.BrickReplacementPending(
        DOCKER, new VolumeRecord.BrickReplacement(oldBrick, newBrick));
  }

  static StorageStep probe(NodeName node, NodeName peer) {
    return new PoolStep.ProbePeer(node, peer, ClusterFixture.peer(peer));
  }
}
