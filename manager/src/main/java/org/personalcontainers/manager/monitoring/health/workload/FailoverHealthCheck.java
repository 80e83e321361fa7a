package org.personalcontainers.manager.monitoring.health.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.FailoverCheck;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/**
 * Reports stacks that would not fail over, for a reason that the user did not choose and that no
 * other check reports.
 */
public final class FailoverHealthCheck implements HealthCheck {
  private static final int MAX_LISTED = 3;

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    List<String> problems = new ArrayList<>();
    Set<String> remedies = new TreeSet<>();
    for (StackName stack : input.cluster().stacks().keySet()) {
      new FailoverCheck(input.cluster(), stack)
          .obstacles().stream()
              .filter(it -> remedy(it).isPresent())
              .findFirst()
              .ifPresent(obstacle -> {
                problems.add(
                    "Stack %s would not fail over: %s.".formatted(stack, obstacle.message()));
                remedies.add(remedy(obstacle).orElseThrow());
              });
    }
    if (!problems.isEmpty()) {
      findings.warning(
          FindingCode.FAILOVER_NOT_READY,
          EventSubject.CLUSTER,
          String.join(" ", problems.subList(0, Math.min(MAX_LISTED, problems.size())))
              + (problems.size() > MAX_LISTED ? " For the others, run: pcctl stack ls" : ""),
          String.join(" ", remedies));
    }
  }

  private static Optional<String> remedy(FailoverObstacle obstacle) {
    return switch (obstacle.cause()) {
      case IMAGE_MISSING ->
          Optional.of(
              "Check the registry, its login and the node's disk. For an image that is in no registry, run: pcctl image push IMAGE");
      case MEMORY ->
          Optional.of(
              "Add memory or a node, or stop a stack. To see what uses the memory, run: pcctl top");
      case TOO_FEW_NODES,
          LOCAL_DATA,
          CONSTRAINT,
          PULL_TURNED_OFF,
          NODE_UNAVAILABLE,
          HEAL_PENDING,
          IMAGE_PULLING ->
          Optional.empty();
    };
  }
}
