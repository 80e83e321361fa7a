package org.personalcontainers.manager.workload.stack;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The revisions that stacks still run, or that swarm can roll back to, while the current revision
 * has not started. Their secrets and certificates are still in use.
 */
public record FallbackRevisions(SortedMap<StackName, Fallback> all) {
  public FallbackRevisions {
    all = SortedCopies.copy(all);
  }

  /**
   * Identifies the revision that a stack runs.
   *
   * @param running the running services; empty during a rollout
   * @param lastRun the revision number recorded in the desired state; a later one may have started
   *     since
   */
  public record Fallback(Optional<SettledStack> running, Optional<Integer> lastRun) {
    private Optional<StackRevision> revision(StackRepository stackRepository, StackName stack) {
      return running
          .flatMap(settled -> stackRepository.find(stack, settled))
          .or(() -> lastRun.flatMap(number -> stackRepository.find(stack, number)));
    }
  }

  /** Returns no fallbacks if the swarm is not observed. Parses no compose files. */
  public static FallbackRevisions of(PlanningInput input) {
    SortedMap<StackName, Fallback> all = new TreeMap<>();
    observedStacks(input)
        .forEach((name, running) -> {
          if (input.stacks().get(name) instanceof DesiredStack.Running run
              && !isRolledOut(running, run)) {
            all.put(name, new Fallback(SettledStack.of(running), run.lastGoodRevision()));
          }
        });
    return new FallbackRevisions(all);
  }

  /** Returns the fallback revisions that are still stored. */
  public SortedMap<StackName, StackRevision> revisions(StackRepository stackRepository) {
    SortedMap<StackName, StackRevision> revisions = new TreeMap<>();
    all.forEach((stack, fallback) ->
        fallback
            .revision(stackRepository, stack)
            .ifPresent(revision -> revisions.put(stack, revision)));
    return revisions;
  }

  private static SortedMap<StackName, StackStatus> observedStacks(PlanningInput input) {
    return input.observedStacks().orElseGet(Collections::emptySortedMap);
  }

  private static boolean isRolledOut(StackStatus running, DesiredStack.Running run) {
    return running.services().entrySet().stream()
        .allMatch(service ->
            isRolledOut(
                service.getValue(), Optional.ofNullable(run.services().get(service.getKey()))));
  }

  private static boolean isRolledOut(ServiceStatus running, Optional<ContentHash> desiredContent) {
    return SettledStack.isRolloutFinished(running) && running.content().equals(desiredContent);
  }
}
