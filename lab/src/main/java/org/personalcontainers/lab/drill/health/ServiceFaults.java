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
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/** Faults of services and deployments. Each runs in a stack of its own. */
final class ServiceFaults {
  static final List<HealthFault> ALL =
      List.of(
          new CrashLoop(), new FailingHealthCheck(), new MissingReplica(), new FailedDeployment());

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Exits with code 0 when Docker stops it, as most servers do. */
  private static final String SERVE = "trap 'exit 0' TERM; while :; do sleep 1; done";

  private ServiceFaults() {}

  private abstract static class StackFault implements HealthFault {
    @Override
    public void prepare(DrillContext context) {
      new LabIngress(context.lab()).loadIfMissing(context::log);
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      RealNode node = context.anyRunningNode();
      context.log(node.run("pcctl", "stack", "ps", name()).out().indent(4).stripTrailing());
      node.runWithin(TIMEOUT, "pcctl", "stack", "rm", name(), "--yes");
    }

    /** Deploys the service web, which runs the script and has the given compose settings. */
    CommandResult deploy(DrillContext context, String script, String settings, String... options) {
      String file =
          """
          services:
            web:
              image: %s
              entrypoint: [sh, -c, "%s"]
              %s
          """
              .formatted(LabIngress.PODINFO, script, settings);
      String command =
          "pcctl stack deploy /run/%s.yml --yes %s".formatted(name(), String.join(" ", options));
      CommandResult result =
          context
              .anyRunningNode()
              .runWithin(
                  TIMEOUT,
                  "sh",
                  "-c",
                  "printf %%s \"$1\" > /run/%s.yml && %s".formatted(name(), command),
                  "sh",
                  file);
      context.log(("$ " + command + "\n" + result.out() + result.err()).indent(4).stripTrailing());
      return result;
    }

    Expectation expectService(DrillContext context, FindingCode code, String... phrases) {
      return new Expectation(
          code,
          EventSubject.Kind.SERVICE.named(name() + "_web"),
          context.anyRunningNode(),
          phrases);
    }
  }

  private static final class CrashLoop extends StackFault {
    @Override
    public String name() {
      return "crash-loop";
    }

    @Override
    public Expectation inject(DrillContext context) {
      deploy(context, "exit 3", "", "--no-wait");
      return expectService(context, FindingCode.SERVICE_CRASH_LOOP, "exited with code 3");
    }
  }

  private static final class FailingHealthCheck extends StackFault {
    @Override
    public String name() {
      return "failing-health-check";
    }

    @Override
    public Expectation inject(DrillContext context) {
      CommandResult result =
          deploy(context, SERVE, "healthcheck: {test: exit 1, interval: 2s, retries: 2}");
      context.check(
          !result.ok() && result.err().contains("health check failed"),
          "the deployment did not report the health check");
      return expectService(context, FindingCode.SERVICE_UNHEALTHY);
    }
  }

  private static final class MissingReplica extends StackFault {
    @Override
    public String name() {
      return "missing-replica";
    }

    @Override
    public Expectation inject(DrillContext context) {
      int nodes = context.nodes().size();
      deploy(
          context,
          SERVE,
          "deploy: {replicas: %d, placement: {max_replicas_per_node: 1}}".formatted(nodes + 1),
          "--no-wait");
      return expectService(context, FindingCode.SERVICE_DEGRADED);
    }
  }

  /**
   * A good deployment right after a failed one must succeed, after a rollback and after a pause.
   */
  private static final class FailedDeployment extends StackFault {
    @Override
    public String name() {
      return "failed-deployment";
    }

    @Override
    public void prepare(DrillContext context) {
      super.prepare(context);
      deployGoodVersion(context, 1);
      context.check(!deploy(context, "exit 4", "").ok(), "a bad deployment succeeded");
      deployGoodVersion(context, 2);
    }

    @Override
    public Expectation inject(DrillContext context) {
      deploy(context, "exit 5", "deploy: {update_config: {failure_action: pause}}", "--no-wait");
      return new Expectation(
          FindingCode.DEPLOYMENT_FAILED,
          EventSubject.Kind.STACK.named(name()),
          context.anyRunningNode(),
          "exited with code 5");
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      try {
        deployGoodVersion(context, 3);
        context.await(
            TIMEOUT,
            "the deployment to clear the finding",
            () -> HealthProbe.run(context.anyRunningNode()).isHealthy());
      } finally {
        super.repair(context, finding);
      }
    }

    private void deployGoodVersion(DrillContext context, int version) {
      CommandResult result = deploy(context, SERVE, "environment: [VERSION=" + version + "]");
      context.check(result.ok(), "a good deployment failed: " + result.errorSummary());
    }
  }
}
