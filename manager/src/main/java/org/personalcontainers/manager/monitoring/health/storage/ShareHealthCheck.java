package org.personalcontainers.manager.monitoring.health.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.FailoverCheck;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports NAS shares that a node cannot use, with the services that wait for them. */
public final class ShareHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    input
        .cluster()
        .spec()
        .sharesOrNone()
        .forEach((name, share) -> check(name, share, input.cluster(), findings));
  }

  private static void check(
      ShareName name, ShareSpec share, PlanningInput cluster, FindingCollector findings) {
    SortedMap<String, List<NodeName>> problems = new TreeMap<>();
    cluster
        .shareStatuses(name)
        .forEach((node, status) -> {
          if (!status.isMounted()) {
            problems.computeIfAbsent(status.describe(), _ -> new ArrayList<>()).add(node);
          }
        });
    if (problems.isEmpty()) {
      return;
    }
    StringJoiner causes = new StringJoiner("; ");
    problems.forEach(
        (problem, nodes) -> causes.add("on " + NameListFormatter.format(nodes) + ": " + problem));
    EventSubject subject = EventSubject.Kind.SHARE.named(name);
    findings.warning(
        FindingCode.SHARE_UNAVAILABLE,
        subject,
        "Share %s (%s) is unavailable %s.".formatted(name, share.url(), causes),
        "Check that the NAS is on, has this path, and allows %s. The nodes keep trying."
            .formatted(
                share.url().isSmb() ? "this user and password" : "the addresses of all nodes"));
    for (var stack : cluster.observedStacks().orElseGet(TreeMap::new).entrySet()) {
      for (var service : stack.getValue().services().entrySet()) {
        if (waitsFor(name, service.getValue(), cluster)) {
          String full = stack.getKey() + "_" + service.getKey();
          findings.appendToMessage(
              subject,
              "Service " + full + " waits for it.",
              EventSubject.Kind.SERVICE.named(full),
              EventSubject.Kind.STACK.named(stack.getKey()));
        }
      }
    }
  }

  private static boolean waitsFor(ShareName share, ServiceStatus service, PlanningInput cluster) {
    return service.running() < service.desired()
        && service
            .scheduling()
            .filter(it -> it.constraints().contains(share.constraint()))
            .isPresent()
        && cluster.spec().nodes().keySet().stream()
            .flatMap(node -> cluster.member(node).stream())
            .noneMatch(member -> member.isReady() && FailoverCheck.allows(service, member));
  }
}
