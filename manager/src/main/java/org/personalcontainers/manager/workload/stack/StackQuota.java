package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * Limits the total stored size of all stacks. If a new revision does not fit, the oldest unneeded
 * revisions of any stack are evicted.
 *
 * @param desiredStacks determines which revisions are still needed
 * @param lastRun returns the number of the revision that a stack ran last, if known
 */
public record StackQuota(
    StackRepository repository,
    SortedMap<StackName, DesiredStack> desiredStacks,
    Function<StackName, Optional<Integer>> lastRun) {
  /** Stacks can use half of the store, which leaves room for the cluster state. */
  public static final long MAX_BYTES = DocumentSet.MAX_TOTAL_BYTES / 2;

  /** The number of writes per commit is limited, and other writes need room. */
  private static final int MAX_EVICTIONS = DocumentSet.MAX_COMMIT_WRITES / 2;

  public StackQuota {
    desiredStacks = SortedCopies.copy(desiredStacks);
  }

  public boolean fits(List<DocumentWrite> writes) {
    return repository.bytes(writes) <= MAX_BYTES;
  }

  /**
   * Adds the evictions that are needed for the writes to fit.
   *
   * @param next the stack that is being deployed
   * @param fallbacks the revisions of that stack that swarm can roll back to; its other revisions
   *     can be evicted
   */
  public List<DocumentWrite> withEvictions(
      List<DocumentWrite> writes, StackName next, List<Integer> fallbacks) {
    if (fits(writes)) {
      return writes;
    }
    List<DocumentWrite> all = new ArrayList<>(writes);
    for (DocumentWrite old : evictable(next, fallbacks)) {
      if (!fits(all) && !all.contains(old)) {
        all.removeIf(write -> write.name().equals(old.name()));
        all.add(old);
      }
    }
    return all;
  }

  /** Returns deletions for the revisions that no stack needs, oldest first. */
  private List<DocumentWrite> evictable(StackName next, List<Integer> fallbacks) {
    List<DocumentWrite> evictable = new ArrayList<>();
    desiredStacks.forEach(
        (stack, desired) -> {
          List<Integer> needed = stack.equals(next) ? fallbacks : needed(stack, desired);
          evictable.addAll(repository.deleteRevisions(stack, needed));
        });
    return evictable.stream()
        .sorted(Comparator.comparingLong(DocumentWrite::expectedRevision))
        .limit(MAX_EVICTIONS)
        .toList();
  }

  /**
   * Returns the desired revision, the one that swarm can roll back to, and the one that it has
   * rolled back to.
   */
  private List<Integer> needed(StackName stack, DesiredStack desired) {
    return switch (desired) {
      case DesiredStack.Running run ->
          Stream.of(
                  current(stack, run.content()),
                  run.lastGoodRevision().stream(),
                  run.gate().flatMap(HealthGate::fallback).stream(),
                  lastRun.apply(stack).stream())
              .flatMap(numbers -> numbers)
              .toList();
      case DesiredStack.Stopped stopped -> current(stack, stopped.content()).toList();
      case DesiredStack.Removed _ -> List.of();
    };
  }

  private Stream<Integer> current(StackName stack, ContentHash content) {
    return repository.current(stack, content).stream().map(StackRevision::number);
  }
}
