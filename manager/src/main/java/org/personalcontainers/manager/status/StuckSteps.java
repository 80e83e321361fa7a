package org.personalcontainers.manager.status;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.manager.reconciler.RetryingStepTracker;

/**
 * Steps that are retried with backoff but make no progress. They do not count as running work.
 *
 * @param stuck steps that require manual action; clients stop waiting for them
 * @param delayed steps that can still succeed; clients show the reason and keep waiting
 */
record StuckSteps(
    Map<NodeStep, StepResult.Blocked> stuck, Map<NodeStep, StepResult.Retry> delayed) {
  boolean hasDelayed() {
    return !delayed.isEmpty();
  }

  private Set<String> texts() {
    return Stream.concat(stuck.keySet().stream(), delayed.keySet().stream())
        .flatMap(step -> RetryingStepTracker.relatedSteps(step).stream())
        .map(NodeStep::description)
        .collect(Collectors.toSet());
  }

  List<PlanResponse.Step> without(List<PlanResponse.Step> steps) {
    Set<String> texts = texts();
    return steps.stream().filter(step -> !texts.contains(step.text())).toList();
  }

  /** Removes these steps from each node's running steps and adds the retry reasons to its note. */
  List<ClusterStatus.Node> withoutStuckJobs(List<ClusterStatus.Node> nodes) {
    Set<String> texts = texts();
    return nodes.stream().map(node -> withoutStuckJobs(node, texts)).toList();
  }

  private ClusterStatus.Node withoutStuckJobs(ClusterStatus.Node node, Set<String> texts) {
    return node.with(
        note(node), node.activities().stream().filter(job -> !texts.contains(job.text())).toList());
  }

  private String note(ClusterStatus.Node node) {
    Stream<String> delays =
        delayed.entrySet().stream()
            .filter(entry -> entry.getKey().node().equals(node.name()))
            .map(entry -> retrying(entry.getKey().action(), entry.getValue()))
            .sorted();
    return Stream.concat(Stream.of(node.note()), delays)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private static String retrying(String step, StepResult.Retry result) {
    return "retrying: " + step + ": " + result.problem();
  }

  List<PlanResponse.Wait> waits() {
    Stream<PlanResponse.Wait> manual =
        stuck.entrySet().stream().map(entry -> wait(entry.getKey(), entry.getValue()));
    Stream<PlanResponse.Wait> retries =
        delayed.entrySet().stream().map(entry -> wait(entry.getKey(), entry.getValue()));
    return Stream.concat(manual, retries)
        .sorted(Comparator.comparing(PlanResponse.Wait::text))
        .toList();
  }

  private static PlanResponse.Wait wait(NodeStep step, StepResult.Blocked result) {
    String text = step.description() + ": " + result.problem() + "; " + result.remedy();
    return wait(PlanResponse.Kind.MANUAL_ACTION, step, text);
  }

  private static PlanResponse.Wait wait(NodeStep step, StepResult.Retry result) {
    return wait(PlanResponse.Kind.NODE, step, retrying(step.description(), result));
  }

  private static PlanResponse.Wait wait(PlanResponse.Kind kind, NodeStep step, String text) {
    return new PlanResponse.Wait(
        kind, step.action(), Optional.of(step.node()), text, Optional.empty());
  }
}
