package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;

/** Installs the current certificate bundle on every ingress node. */
final class IngressCertificatePlanner implements ResourcePlanner {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.CERTIFICATES.unnamed();

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    input.certificates().ifPresent(desired -> plan(input, desired, builder));
  }

  private static void plan(PlanningInput input, ContentHash desired, PlanBuilder builder) {
    for (NodeName node : input.spec().nodes().keySet()) {
      if (input.spec().ingress().isIngressNode(node)) {
        input.status(node).ifPresent(status -> compare(status, desired, builder));
      }
    }
  }

  private static void compare(NodeStatus status, ContentHash desired, PlanBuilder builder) {
    switch (status.host()) {
      case Fact.Unknown<HostStatus>(String reason) ->
          builder.addWaiting(SUBJECT, status.node(), new Reason.Unknown(reason));
      case Fact.Known<HostStatus>(HostStatus observed) -> {
        if (!observed.certificates().equals(Optional.of(desired))) {
          builder.add(SUBJECT, new HostStep.InstallCertificates(status.node(), desired));
        }
      }
    }
  }
}
