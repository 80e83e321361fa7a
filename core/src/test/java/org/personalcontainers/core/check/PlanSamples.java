package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** Samples for concurrent steps, running jobs, and resources that are not in the spec. */
final class PlanSamples {
  private PlanSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        unreachableNode(),
        unknownHost(),
        sharedLock(),
        sameStepTwice(),
        lockHeldByJob(),
        twoPoolOperations(),
        poolOperationWithRunningJob(),
        twoDisruptions(),
        nodeNotInSpec(),
        volumeNotInSpec(),
        disabledFirewallWritten(),
        enabledFirewallRemoved());
  }

  static InvariantSample unreachableNode() {
    Step step = new HostStep.ConfigureGlusterd(PI2);
    return new InvariantSample(
        PlanInvariant.UNREACHABLE_NODE,
        "run a step on an unreachable node",
        fresh().unreachable(PI2, 60).plan(step),
        fresh().plan(step));
  }

  private static InvariantSample unknownHost() {
    Step step = new HostStep.WriteHosts(PI2, new TreeMap<>());
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "write the hosts file while the host status is unknown",
        fresh().update(PI2, s -> s.withHost(Fact.unknown("busy"))).plan(step),
        fresh().plan(step));
  }

  private static InvariantSample sharedLock() {
    Step one =
        new MemberStep.LabelNode(
            PI1, StatusFixtures.id(PI2), PI2, new TreeMap<>(), new TreeMap<>());
    Step other =
        new MemberStep.LabelNode(
            PI3, StatusFixtures.id(PI2), PI2, new TreeMap<>(), new TreeMap<>());
    return new InvariantSample(
        PlanInvariant.SHARED_LOCK,
        "update one member through two managers",
        converged().plan(one, other),
        converged().plan(one, StepFixtures.label(PI3)));
  }

  private static InvariantSample sameStepTwice() {
    Step step = new HostStep.ConfigureGlusterd(PI1);
    return new InvariantSample(
        PlanInvariant.SHARED_LOCK,
        "plan the same step twice",
        fresh().plan(step, step),
        fresh().withJob(PI1, step).plan(step));
  }

  private static InvariantSample lockHeldByJob() {
    Step step = new HostStep.WriteHosts(PI2, new TreeMap<>());
    return new InvariantSample(
        PlanInvariant.SHARED_LOCK,
        "write the hosts file while a job writes other content",
        fresh()
            .withJob(PI2, new HostStep.WriteHosts(PI2, StatusFixtures.host().hosts()))
            .plan(step),
        fresh().withJob(PI1, new HostStep.WriteHosts(PI1, new TreeMap<>())).plan(step));
  }

  private static InvariantSample twoPoolOperations() {
    return new InvariantSample(
        PlanInvariant.TWO_POOL_OPERATIONS,
        "start and heal a volume in one plan",
        converged().plan(StepFixtures.start(PI1), StepFixtures.heal(PI2)),
        converged().plan(StepFixtures.start(PI1)));
  }

  private static InvariantSample poolOperationWithRunningJob() {
    return new InvariantSample(
        PlanInvariant.TWO_POOL_OPERATIONS,
        "heal a volume while another node starts it",
        converged().withJob(PI3, StepFixtures.start(PI3)).plan(StepFixtures.heal(PI2)),
        converged().withJob(PI2, StepFixtures.heal(PI2)).plan(StepFixtures.heal(PI2)));
  }

  private static InvariantSample twoDisruptions() {
    return new InvariantSample(
        PlanInvariant.TWO_DISRUPTIONS,
        "drain two nodes",
        converged().plan(StepFixtures.drain(PI2), StepFixtures.drain(PI3)),
        converged().plan(StepFixtures.drain(PI2), StepFixtures.label(PI3)));
  }

  private static InvariantSample nodeNotInSpec() {
    NodeName foreign = new NodeName("pi9");
    Step step = new HostStep.ConfigureGlusterd(foreign);
    ClusterFixture fixture = fresh();
    fixture.observations.put(
        foreign, new Observation.Reachable(StatusFixtures.fresh(foreign), List.of()));
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "run a step on a node that is not in the spec",
        fixture.plan(step),
        fixture.plan(new HostStep.ConfigureGlusterd(PI4)));
  }

  private static InvariantSample disabledFirewallWritten() {
    Step step = new HostStep.WriteFirewall(PI2, new TreeSet<>());
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "write the firewall although it is disabled",
        fresh().firewallOff().plan(step),
        fresh().plan(step));
  }

  private static InvariantSample enabledFirewallRemoved() {
    Step step = new HostStep.RemoveFirewall(PI2);
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "remove the firewall although it is enabled",
        fresh().plan(step),
        fresh().firewallOff().plan(step));
  }

  private static InvariantSample volumeNotInSpec() {
    VolumeName old = new VolumeName("old");
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "create directories in a volume that is not in the spec",
        converged()
            .update(PI1, MountSamples.mounted(old))
            .plan(MountSamples.createDirectories(old)),
        converged()
            .update(PI1, MountSamples.mounted(DOCKER))
            .plan(MountSamples.createDirectories(DOCKER)));
  }
}
