package org.personalcontainers.manager.workload.gate;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.deploy.StackUpdater;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Commits the verdict on one deployment and records its event. The commit is rejected if the stack
 * has changed since, so a verdict takes effect at most once.
 */
record HealthVerdictWriter(ApiContext context, StackName name, DesiredStack.Running deployment) {
  void write(DeploymentMonitor.Verdict verdict) throws InterruptedException {
    // The last reconcile pass can be older than the last commit.
    if (!isCurrent(context.state())) {
      return;
    }
    switch (verdict.decision()) {
      case PASS -> pass(verdict.problems());
      case FAIL -> fail(verdict.problems());
      case ROLL_BACK -> rollBack(verdict.problems());
    }
  }

  private boolean isCurrent(ClusterState state) {
    return deployment.equals(state.stacks().get(name));
  }

  private HealthGate gate() {
    return deployment.gate().orElseThrow();
  }

  private void pass(List<Problem> warnings) throws InterruptedException {
    commit(gate().passed(warnings));
    String details = warnings.isEmpty() ? "" : " with a warning: " + Problem.describe(warnings);
    recordEvent(EventType.STACK_HEALTHY, "stack " + name + " passed its health check" + details);
  }

  private void fail(List<Problem> problems) throws InterruptedException {
    commit(gate().failed(problems));
    recordEvent(
        EventType.STACK_UNHEALTHY,
        "stack " + name + " failed its health check: " + Problem.describe(problems));
  }

  private void rollBack(List<Problem> problems) throws InterruptedException {
    try {
      rollback(context.state(), problems);
    } catch (ApiException e) {
      String message = "cannot roll back: " + e.getMessage();
      Problem impossible = new Problem(Cause.ROLLBACK_IMPOSSIBLE, Optional.empty(), message);
      fail(Stream.concat(problems.stream(), Stream.of(impossible)).toList());
      return;
    }
    context.changeReadingStore(state -> rollback(state, problems));
    recordEvent(
        EventType.STACK_AUTO_ROLLED_BACK,
        "rolled back stack %s to revision %d: %s"
            .formatted(name, gate().fallback().orElseThrow(), Problem.describe(problems)));
  }

  /** Makes the fallback the desired revision again, and marks the failed revision. */
  private Proposal rollback(ClusterState state, List<Problem> problems) {
    StackRepository repository = StackRepository.of(context);
    StackRevision failed =
        repository.find(name, deployment.content()).orElseThrow(HealthVerdictWriter::notStored);
    StackRevision fallback =
        gate()
            .fallback()
            .flatMap(number -> repository.find(name, number))
            .orElseThrow(HealthVerdictWriter::notStored);
    // A secret that the fallback names can have another owner by now.
    StackAuthorizer.asOwner(name, state, repository, context.planningInput(state))
        .checkRevision(name, fallback);
    StackUpdater updater = new StackUpdater(context, name);
    HealthGate.Rollback rollback =
        new HealthGate.Rollback(deployment.content(), failed.number(), fallback.number(), problems);
    DesiredStack.Running restored =
        updater
            .lookup()
            .desired(updater.resolveSecrets(repository, fallback))
            .withSettings(fallback.specSettings().content())
            .withLastGoodRevision(gate().fallback())
            .withGate(HealthGate.restoring(rollback));
    StackRevision marked = failed.rolledBack(Problem.describe(problems));
    List<DocumentWrite> pins =
        new VolumePins(repository.documents()).writes(name, fallback.stack());
    return proposal(
        state,
        restored,
        Stream.concat(repository.replace(name, marked).stream(), pins.stream()).toList());
  }

  private static ApiException notStored() {
    return ApiException.conflict("the revision is no longer stored", "deploy the stack again");
  }

  private void commit(HealthGate gate) throws InterruptedException {
    context.change(state -> proposal(state, deployment.withGate(gate), List.of()));
  }

  private Proposal proposal(
      ClusterState state, DesiredStack.Running next, List<DocumentWrite> writes) {
    SortedMap<StackName, DesiredStack> stacks = new TreeMap<>(state.stacks());
    stacks.put(name, next);
    return isCurrent(state)
        ? new Proposal.Accepted(state.withStacks(stacks), writes)
        : new Proposal.Rejected("stack \"" + name + "\" was changed concurrently");
  }

  private void recordEvent(EventType type, String message) {
    context.eventLog().record(type, EventSubject.Kind.STACK.named(name), message);
  }
}
