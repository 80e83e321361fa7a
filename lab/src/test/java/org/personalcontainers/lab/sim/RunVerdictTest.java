package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.oracle.DeadNodes;
import org.personalcontainers.lab.sim.oracle.Deviation;
import org.personalcontainers.lab.sim.oracle.Deviation.Subject;

/** Checks that a dead node explains only the deviations that it causes. */
class RunVerdictTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName DEAD = new NodeName("pi9");
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final VolumeName MEDIA = new VolumeName("media");
  private static final DeferredChange LOST =
      new DeferredChange(
          PlanSubject.Kind.VOLUME.named(DOCKER),
          Optional.of(PI1),
          new Reason.NeedsOperator("brick /b on pi1 is missing", "mount its disk"));

  /** Returns a ledger with two volumes that have bricks on pi1, pi2 and pi3. */
  private static Ledger ledger() {
    TreeMap<VolumeName, VolumeRecord> volumes = new TreeMap<>();
    for (VolumeName volume : List.of(DOCKER, MEDIA)) {
      HostPath root = new HostPath("/gluster/volumes/" + volume);
      List<BrickLocation> locations =
          Stream.of("pi1", "pi2", "pi3")
              .map(NodeName::new)
              .map(
                  node -> new BrickLocation(node, root, 1, new BrickId("c/" + volume + "/" + node)))
              .toList();
      volumes.put(
          volume,
          new VolumeRecord.Created(new VolumeId("id-" + volume), locations, Optional.empty()));
    }
    return new Ledger(
        new ClusterId("test"),
        1,
        new SwarmRecord.Created(new SwarmId("swarm")),
        new TreeMap<>(),
        new TreeMap<>(),
        volumes,
        new TreeSet<>());
  }

  private static RunVerdict verdict(List<DeferredChange> waiting, NodeName... dead) {
    return new RunVerdict(waiting, new DeadNodes(Set.of(dead), ledger()));
  }

  private static DeferredChange waitingOn(PlanSubject subject, NodeName node) {
    return new DeferredChange(
        subject, Optional.of(node), new Reason.Prerequisite("something else"));
  }

  private static Deviation deviation(VolumeName volume) {
    return new Deviation(new Subject.Volume(volume), "volume " + volume + " is degraded");
  }

  @Test
  void failsOnUnexpectedManualAction() {
    assertTrue(
        verdict(List.of(LOST), DEAD).evaluate(List.of()) instanceof Outcome.Failed(String rule, _)
            && rule.equals("UNEXPECTED_MANUAL_ACTION"));
  }

  @Test
  void toleratesManualActionCausedByDeadNode() {
    assertInstanceOf(
        Outcome.ConvergedExceptDeadNodes.class,
        verdict(List.of(LOST), new NodeName("pi3")).evaluate(List.of(deviation(DOCKER))));
  }

  /**
   * With one of three dead, two managers would be even. With one of two dead, the other is enough.
   */
  @Test
  void toleratesOnlyUnavoidableManagerShortfall() {
    assertInstanceOf(
        Outcome.ConvergedExceptDeadNodes.class, withDeadManager(new Subject.Managers(3, 2, 0)));
    assertInstanceOf(Outcome.Failed.class, withDeadManager(new Subject.Managers(3, 3, 0)));
    assertInstanceOf(Outcome.Failed.class, withDeadManager(new Subject.Managers(2, 2, 0)));
    assertInstanceOf(Outcome.Failed.class, withDeadManager(new Subject.Managers(3, 0, 2)));
  }

  private static Outcome withDeadManager(Subject.Managers managers) {
    return verdict(List.of(waitingOn(PlanSubject.Kind.MANAGERS.unnamed(), DEAD)), DEAD)
        .evaluate(List.of(new Deviation(managers, "the managers differ")));
  }

  @Test
  void toleratesWaitsOnDeadNode() {
    assertEquals(
        List.of(),
        verdict(List.of(waitingOn(PlanSubject.Kind.SWARM.unnamed(), DEAD)), DEAD).endlessWaits());
  }

  @Test
  void doesNotTolerateUnrelatedWaits() {
    List<DeferredChange> others =
        List.of(
            new DeferredChange(
                PlanSubject.Kind.HOSTS_FILE.unnamed(),
                Optional.of(PI1),
                new Reason.Unknown("a text that names " + DEAD)),
            waitingOn(PlanSubject.Kind.SWARM.unnamed(), PI2),
            waitingOn(PlanSubject.Kind.MANAGERS.unnamed(), PI2),
            waitingOn(PlanSubject.Kind.MOUNT.named(MEDIA), PI1));
    assertEquals(others, verdict(others, DEAD).endlessWaits());
    assertInstanceOf(
        Outcome.Failed.class, verdict(List.of(), DEAD).evaluate(List.of(deviation(DOCKER))));
  }

  @Test
  void toleratesManagerCountWaitingForDeadNode() {
    List<DeferredChange> votes =
        List.of(
            waitingOn(PlanSubject.Kind.MANAGERS.unnamed(), PI2),
            waitingOn(PlanSubject.Kind.MANAGERS.unnamed(), DEAD));
    assertEquals(List.of(), verdict(votes, DEAD).endlessWaits());
  }
}
