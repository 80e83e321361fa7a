package org.personalcontainers.manager.monitoring.health.workload;

import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.ProbeTarget;
import org.personalcontainers.manager.monitoring.health.check.RequestPathProber;
import org.personalcontainers.transport.http.HttpProbe;

/** Reports nodes whose ingress does not respond, and routes that fail although their tasks run. */
public final class RequestPathHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (findings.has(
        FindingCode.QUORUM_LOST, FindingCode.PORT_BLOCKED, FindingCode.NETWORK_PARTITION)) {
      return;
    }
    for (RequestPathProber.Failure failure : input.failedRequests()) {
      ProbeTarget target = failure.target();
      String name = target.stack() + "_" + target.service();
      EventSubject service = EventSubject.Kind.SERVICE.named(name);
      boolean isDeployed =
          input.cluster().stacks().get(target.stack()) instanceof DesiredStack.Running run
              && run.content().equals(target.content());
      if (!isDeployed
          || findings.explainsOutageOf(failure.node())
          || findings.explainsOutageOf(service)
          || findings.has(
              service,
              FindingCode.SERVICE_DEGRADED,
              FindingCode.SERVICE_CRASH_LOOP,
              FindingCode.SERVICE_UNHEALTHY)) {
        continue;
      }
      EventSubject stack = EventSubject.Kind.STACK.named(target.stack());
      EventSubject node = EventSubject.node(failure.node());
      // A new leader continues an open finding after its first failed request.
      if (target instanceof ProbeTarget.Route route) {
        if (failure.isLasting() || input.isOpen(FindingCode.ROUTE_FAILING, service)) {
          findings.warning(
              FindingCode.ROUTE_FAILING,
              service,
              "Service %s is running, but https://%s%s %s through the ingress on %s."
                  .formatted(
                      name,
                      route.host(),
                      route.path(),
                      failure.status() == HttpProbe.NO_RESPONSE
                          ? "does not respond within 5 seconds"
                          : "returns " + failure.status(),
                      failure.node()),
              ("Check that its container listens on the port that the route names. To see its logs, run: pcctl stack logs %s %s\n"
                      + "If the service works, test the overlay network: pcctl cluster doctor")
                  .formatted(route.stack(), route.service()),
              stack);
        }
      } else if (failure.isLasting() || input.isOpen(FindingCode.INGRESS_UNAVAILABLE, node)) {
        findings.warning(
            FindingCode.INGRESS_UNAVAILABLE,
            node,
            "The ingress on %s does not respond on port 80 or 443, so no site is reachable through that node."
                .formatted(failure.node()),
            "To restart it, run: pcctl stack restart %s %s\nIf that does not help, check the firewall of %s."
                .formatted(target.stack(), target.service(), failure.node()),
            stack);
      }
    }
  }
}
