package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.SWARM;
import static org.personalcontainers.core.check.ClusterFixture.converged;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.StackName;

/** Samples for deploying and removing stacks and for installing certificates. */
final class StackSamples {
  private static final StackName BLOG = new StackName("blog");
  private static final ContentHash NEW = new ContentHash("1".repeat(64));
  private static final ContentHash OLD = new ContentHash("0".repeat(64));
  private static final SwarmStep DEPLOY = new SwarmStep.DeployStack(PI1, SWARM, BLOG, NEW);
  private static final SwarmStep REMOVE = new SwarmStep.RemoveStack(PI1, SWARM, BLOG);

  private StackSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        notDesired(),
        outdatedRevision(),
        removedWhileDesired(),
        stopped(),
        stacksUnknown(),
        otherSwarm(),
        otherCertificates());
  }

  private static DesiredStack running(ContentHash content) {
    return new DesiredStack.Running(content, new TreeMap<>(), 0);
  }

  private static ClusterFixture withDesiredStack() {
    return converged().withStack(BLOG, running(NEW));
  }

  private static InvariantSample notDesired() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "deploy a stack that has no desired state",
        converged().plan(DEPLOY),
        withDesiredStack().plan(DEPLOY));
  }

  private static InvariantSample outdatedRevision() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "deploy an outdated revision of a stack",
        converged().withStack(BLOG, running(OLD)).plan(DEPLOY),
        withDesiredStack().plan(DEPLOY));
  }

  private static InvariantSample removedWhileDesired() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "remove a stack that should be running",
        withDesiredStack().plan(REMOVE),
        converged().withStack(BLOG, new DesiredStack.Removed()).plan(REMOVE));
  }

  private static InvariantSample stopped() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "deploy a stopped stack",
        converged().withStack(BLOG, new DesiredStack.Stopped(NEW, Optional.empty())).plan(DEPLOY),
        converged().withStack(BLOG, new DesiredStack.Stopped(NEW, Optional.empty())).plan(REMOVE));
  }

  private static InvariantSample stacksUnknown() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "deploy a stack while the running stacks are unknown",
        withDesiredStack()
            .update(
                PI1,
                s ->
                    s.withCluster(
                        s.cluster().map(swarm -> swarm.withStacks(Fact.unknown("timed out")))))
            .plan(DEPLOY),
        withDesiredStack().plan(DEPLOY));
  }

  private static InvariantSample otherCertificates() {
    HostStep install = new HostStep.InstallCertificates(PI1, NEW);
    return new InvariantSample(
        PlanInvariant.NOT_IN_SPEC,
        "install a certificate bundle other than the desired one",
        converged().withCertificates(OLD).plan(install),
        converged().withCertificates(NEW).plan(install));
  }

  private static InvariantSample otherSwarm() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "deploy a stack to another swarm",
        withDesiredStack().plan(new SwarmStep.DeployStack(PI1, new SwarmId("other"), BLOG, NEW)),
        withDesiredStack().plan(DEPLOY));
  }
}
