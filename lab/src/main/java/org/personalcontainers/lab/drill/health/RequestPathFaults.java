package org.personalcontainers.lab.drill.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.HealthProbe;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/** Faults between a client and an app, during which all tasks keep running. */
final class RequestPathFaults {
  static final List<HealthFault> ALL = List.of(new DeadIngress(), new FailingRoute());

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private RequestPathFaults() {}

  /** Deploys Traefik and an app, and removes both, so that they do not affect other faults. */
  private abstract static class IngressFault implements HealthFault {
    @Override
    public void prepare(DrillContext context) {
      LabIngress ingress = new LabIngress(context.lab());
      ingress.loadIfMissing(context::log);
      ingress.deploy(context.anyRunningNode());
      context.nodes().forEach(ingress::awaitServing);
    }

    abstract void undo(DrillContext context, Optional<Finding> finding);

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      RealNode node = context.anyRunningNode();
      try {
        undo(context, finding);
        context.nodes().forEach(new LabIngress(context.lab())::awaitServing);
        context.await(
            TIMEOUT, "the repair to clear the finding", () -> HealthProbe.run(node).isHealthy());
      } finally {
        node.runWithin(TIMEOUT, "pcctl", "stack", "rm", "podinfo", "--yes");
        node.runWithin(TIMEOUT, "pcctl", "stack", "rm", "core", "--yes");
      }
    }
  }

  /** Suspends Traefik on the leader's node, which another node must probe. */
  private static final class DeadIngress extends IngressFault {
    @Override
    public String name() {
      return "dead-ingress";
    }

    @Override
    public Expectation inject(DrillContext context) {
      RealNode node = new ManagerProbe(context).leader();
      node.shell(
          "kill -STOP $(docker inspect -f '{{.State.Pid}}' $(docker ps -q -f name=core_traefik))");
      context.check(!LabIngress.isServing(node), "the ingress on " + node + " still responds");
      return new Expectation(FindingCode.INGRESS_UNAVAILABLE, EventSubject.node(node.name()), node);
    }

    @Override
    void undo(DrillContext context, Optional<Finding> finding) {
      RemedyCommand.run(
          context, context.anyRunningNode(), finding, "pcctl stack restart core", "--yes");
    }
  }

  /** Routes the app's domain to a port on which its container does not listen. */
  private static final class FailingRoute extends IngressFault {
    @Override
    public String name() {
      return "failing-route";
    }

    @Override
    public Expectation inject(DrillContext context) {
      setPort(context, 81);
      return new Expectation(
          FindingCode.ROUTE_FAILING,
          EventSubject.Kind.SERVICE.named("podinfo_app"),
          context.anyRunningNode(),
          LabIngress.DOMAIN,
          "502");
    }

    @Override
    void undo(DrillContext context, Optional<Finding> finding) {
      String apps = context.anyRunningNode().output("pcctl", "app", "ls");
      context.log(apps.indent(4).stripTrailing());
      setPort(context, 9898);
      context.check(
          finding.isEmpty() || apps.contains("Degraded"), "app ls does not show the problem");
    }

    private static void setPort(DrillContext context, int port) {
      context
          .anyRunningNode()
          .outputWithin(
              TIMEOUT,
              "pcctl",
              "app",
              "update",
              "podinfo",
              "--port",
              String.valueOf(port),
              "--yes");
    }
  }
}
