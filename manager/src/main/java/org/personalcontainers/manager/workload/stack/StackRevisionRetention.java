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
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.plan.StartOrder;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * Decides which earlier revisions of a stack are kept when a new one is deployed. A rollback must
 * reach a revision that worked, and the revision that ran last is never deleted.
 *
 * @param observed the observed state of the stack
 * @param observeStack returns the observed state of another stack
 * @param desiredStacks the desired state of all stacks before the deployment
 */
public record StackRevisionRetention(
    StackRepository repository,
    StackName name,
    Optional<StackStatus> observed,
    Function<StackName, Optional<StackStatus>> observeStack,
    SortedMap<StackName, DesiredStack> desiredStacks) {
  public static StackRevisionRetention of(ApiContext context, ClusterState state, StackName name) {
    Function<StackName, Optional<StackStatus>> observed =
        stack -> new StackStateLookup(context, stack).observed();
    return new StackRevisionRetention(
        StackRepository.of(context), name, observed.apply(name), observed, state.stacks());
  }

  /**
   * Returns the writes that store the revision and evict old ones to make room. A fallback with the
   * same content is not needed.
   */
  public List<DocumentWrite> writes(AuthorizedRevision authorized) {
    if (!authorized.stack().equals(name)) {
      throw new IllegalArgumentException(
          "the revision was authorized for stack " + authorized.stack());
    }
    return writes(authorized.revision());
  }

  private List<DocumentWrite> writes(StackRevision revision) {
    List<Integer> kept =
        Stream.concat(lastRunRevision().stream(), lastHealthyRevision().stream()).toList();
    StackRevision positioned = lastGoodRevision().map(revision::positionedAfter).orElse(revision);
    List<DocumentWrite> writes =
        new ArrayList<>(repository.writes(name, positioned, failedRevision(), kept));
    writes.addAll(new VolumePins(repository.documents()).writes(name, revision.stack()));
    writes.addAll(new IngressNetworkAssignments(repository).writes(name, revision.stack()));
    List<Integer> needed =
        fallbacks(kept).stream()
            .filter(
                number -> repository.find(name, number).filter(revision::hasSameContent).isEmpty())
            .toList();
    return quota().withEvictions(writes, name, needed);
  }

  /**
   * Completes the desired state that deploys the revision. Its health check is pending. A rollback
   * gets no fallback, so it is never rolled back itself.
   */
  public DesiredStack.Running withFallbacks(DesiredStack.Running desired, StackRevision next) {
    Optional<Integer> fallback =
        lastHealthyRevision()
            .filter(_ -> next.rollbackPosition().isEmpty())
            .filter(number ->
                repository.find(name, number).filter(old -> !old.hasSameContent(next)).isPresent());
    return desired
        .withLastGoodRevision(lastRunRevision(next))
        .withGate(HealthGate.pending(fallback));
  }

  /**
   * Returns the last revision that passed its health check. A restored revision passed it earlier.
   * A revision that failed but was left running takes its place, because a rollback must not undo
   * several deployments, which may have migrated data.
   */
  private Optional<Integer> lastHealthyRevision() {
    return desiredRunning()
        .flatMap(run ->
            run.hasPassed() || run.rollback().isPresent() || isLeftRunning(run)
                ? stillRunning().or(this::current).map(StackRevision::number)
                : run.gate().flatMap(HealthGate::fallback));
  }

  private static boolean isLeftRunning(DesiredStack.Running run) {
    return run.gate()
        .filter(gate -> gate.status() == HealthGate.Status.FAILED)
        .flatMap(HealthGate::fallback)
        .isPresent();
  }

  /** Swarm rolls back to whatever is being deployed now, whether or not it has started. */
  private List<Integer> fallbacks(List<Integer> kept) {
    Optional<StackRevision> inProgress = current().filter(_ -> isRollingOut());
    return Stream.concat(kept.stream(), inProgress.map(StackRevision::number).stream()).toList();
  }

  private StackQuota quota() {
    return new StackQuota(repository, desiredStacks, other -> forStack(other).lastRunRevision());
  }

  private StackRevisionRetention forStack(StackName other) {
    return new StackRevisionRetention(
        repository, other, observeStack.apply(other), observeStack, desiredStacks);
  }

  /** Throws if the revision does not fit even after all unneeded revisions are evicted. */
  public void checkQuota(StackRevision revision) {
    if (!quota().fits(writes(revision))) {
      throw ApiException.conflict(
          "the total size of all stacks would exceed the limit of %d bytes"
              .formatted(StackQuota.MAX_BYTES),
          "remove a stack, or move large files to the cluster volume and mount them from there");
    }
  }

  private Optional<DesiredStack> desired() {
    return Optional.ofNullable(desiredStacks.get(name));
  }

  /**
   * Returns the current revision if it failed. If a secret may be the cause, the file may still be
   * good.
   */
  private Optional<Integer> failedRevision() {
    return desiredRunning()
        .filter(this::isReplaced)
        .filter(_ -> hasFailed())
        .flatMap(_ -> current())
        .map(StackRevision::number)
        .filter(number -> !lastRunRevision().equals(Optional.of(number)));
  }

  /**
   * Returns the rollback target for the next revision. Revisions that were replaced before they
   * started are skipped.
   */
  private Optional<Integer> lastGoodRevision() {
    return running()
        .or(() -> desired().filter(DesiredStack.Stopped.class::isInstance).flatMap(_ -> current()))
        .map(StackRevision::number)
        .or(() ->
            desiredRunning()
                .filter(_ -> isRollingOut())
                .flatMap(DesiredStack.Running::lastGoodRevision));
  }

  public Optional<DesiredStack.Running> desiredRunning() {
    return desired()
        .filter(DesiredStack.Running.class::isInstance)
        .map(DesiredStack.Running.class::cast);
  }

  /** Returns the revision that should be running, or that the next start deploys. */
  public Optional<StackRevision> current() {
    return desired()
        .flatMap(StackStateLookup::content)
        .flatMap(content -> repository.find(name, content));
  }

  /**
   * Swarm can also pause an update of a revision that has been running for a long time, which is
   * not a rollback.
   */
  private boolean isReplaced(DesiredStack.Running run) {
    return observed.stream()
        .flatMap(existing -> existing.failedUpdates(run).entrySet().stream())
        .anyMatch(found -> !matches(run, found.getKey(), found.getValue()));
  }

  private static boolean matches(
      DesiredStack.Running run, ServiceName service, ServiceStatus found) {
    return found.content().equals(Optional.ofNullable(run.services().get(service)));
  }

  /** Returns whether swarm rolled back a revision that is not known to have run. */
  public boolean hasFailed() {
    return isRolledBack() && !isCurrent(knownLastRun());
  }

  /**
   * Returns whether swarm rolled back a revision that has run before, which means that a secret is
   * the cause.
   */
  public boolean hasSecretFailed() {
    return isRolledBack() && isCurrent(knownLastRun());
  }

  private boolean isRolledBack() {
    return desiredRunning().stream()
        .anyMatch(
            run -> observed.filter(existing -> !existing.failedUpdates(run).isEmpty()).isPresent());
  }

  private boolean isCurrent(Optional<Integer> number) {
    return number.isPresent() && number.equals(current().map(StackRevision::number));
  }

  /** Returns the running revision if it is known to differ from the desired one. */
  public Optional<StackRevision> stillRunning() {
    return running()
        .map(StackRevision::number)
        .or(() ->
            desiredRunning()
                .filter(this::isReplaced)
                .flatMap(DesiredStack.Running::lastGoodRevision))
        .filter(number -> !isCurrent(Optional.of(number)))
        .flatMap(number -> repository.find(name, number));
  }

  /** Returns the number of the revision that ran last. */
  public Optional<Integer> lastRunRevision() {
    return knownLastRun().or(this::guessedLastRun);
  }

  /** Uses the observed state, or else the number recorded in the desired state. */
  private Optional<Integer> knownLastRun() {
    return running().map(StackRevision::number).or(this::recordedLastRun);
  }

  /**
   * An unobserved stack is stopped or its state is unknown. The desired revision then counts as the
   * last one run, unless it was also deployed while the stack was unobserved.
   */
  private Optional<Integer> recordedLastRun() {
    Optional<Integer> known =
        desiredRunning()
            .filter(run -> observed.isPresent() || run.since() == 0)
            .flatMap(DesiredStack.Running::lastGoodRevision);
    return observed.isPresent() && desiredRunning().isPresent()
        ? known
        : known.or(() -> current().map(StackRevision::number));
  }

  /**
   * Used if no number was recorded. Running services that match no revision may be the current
   * revision with an old secret value, so it is kept to be safe.
   */
  private Optional<Integer> guessedLastRun() {
    return observed
        .flatMap(SettledStack::of)
        .flatMap(_ -> current())
        .filter(revision -> !revision.secretUses().references().isEmpty())
        .map(StackRevision::number);
  }

  /**
   * Returns the number of the revision that ran last once the given one is stored. The given one
   * supersedes a revision with the same content.
   */
  public Optional<Integer> lastRunRevision(StackRevision next) {
    Optional<Integer> lastRun = lastRunRevision();
    return repository.revisions(name).stream()
        .filter(old -> Optional.of(old.number()).equals(lastRun))
        .filter(next::hasSameContent)
        .map(_ -> next.number())
        .findFirst()
        .or(() -> lastRun);
  }

  /** Returns the revisions whose Traefik labels are currently in effect. */
  public List<StackRevision> inUse() {
    return desiredRunning().isEmpty()
        ? List.of()
        : Stream.concat(current().stream(), running().stream()).toList();
  }

  private Optional<StackRevision> running() {
    return observed.flatMap(SettledStack::of).flatMap(existing -> repository.find(name, existing));
  }

  /**
   * Returns whether swarm is rolling out an update. A paused update does not count, because that
   * revision may have run for a long time.
   */
  private boolean isRollingOut() {
    return observed
        .filter(existing -> SettledStack.of(existing).isEmpty() || hasDeferredServices())
        .filter(existing ->
            existing.services().values().stream().noneMatch(StackRevisionRetention::isPaused))
        .isPresent();
  }

  private boolean hasDeferredServices() {
    return desiredRunning()
        .filter(run -> !StartOrder.of(run, observed).deferred().isEmpty())
        .isPresent();
  }

  private static boolean isPaused(ServiceStatus service) {
    return service.rollout() == ServiceStatus.Rollout.PAUSED;
  }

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
      desiredStacks.forEach((stack, desired) -> {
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
}
