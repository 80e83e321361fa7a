package org.personalcontainers.manager.health;

import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.manager.stack.InternalIngressCheck;
import org.personalcontainers.manager.status.InternalIngressWarnings;

/** Reports an internal entry point that does not listen, and stacks that do not match it. */
final class IngressHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    input.status().waiting().stream()
        .filter(InternalIngressWarnings::includes)
        .forEach(wait -> add(wait, input, findings));
  }

  private static void add(PlanResponse.Wait wait, HealthInput input, FindingCollector findings) {
    int separator = wait.text().lastIndexOf("; ");
    String problem = wait.text().substring(0, separator);
    String remedy = ReconciliationHealthCheck.capitalize(wait.text().substring(separator + 2));
    if (wait.kind() == PlanResponse.Kind.MANUAL_ACTION) {
      String stack = wait.subject().substring("stack ".length());
      boolean mayBePublic =
          problem.startsWith(InternalIngressCheck.OUTDATED)
              && input.cluster().spec().ingress().internal().isPresent();
      findings.add(
          FindingCode.INGRESS_MISMATCH,
          Severity.WARNING,
          EventSubject.Kind.STACK.named(stack),
          "Stack %s does not match cluster.yml: %s.%s"
              .formatted(
                  stack,
                  problem,
                  mayBePublic
                      ? " Admin tools that belong on the internal entry point may still be public."
                      : ""),
          remedy);
    } else if (wait.node().isPresent()
        || !findings.has(FindingCode.NODE_UNREACHABLE, FindingCode.QUORUM_LOST)) {
      findings.add(
          FindingCode.INTERNAL_INGRESS_UNAVAILABLE,
          Severity.WARNING,
          wait.node().map(EventSubject::node).orElse(EventSubject.CLUSTER),
          "The internal entry point is unavailable%s: %s."
              .formatted(wait.node().map(node -> " on " + node).orElse(""), problem),
          remedy);
    }
  }
}
