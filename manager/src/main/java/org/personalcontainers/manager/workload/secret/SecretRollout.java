package org.personalcontainers.manager.workload.secret;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.SetSecretResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.SecretReferences;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.store.secret.SecretRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * The effect of a new secret value on the stacks that use it.
 *
 * @param resolved those stacks, rendered with the new value
 * @param redeployed the stacks that are redeployed immediately
 */
record SecretRollout(
    ClusterState state,
    SecretName secret,
    SortedMap<StackName, SecretReferences.Resolved> resolved,
    SortedMap<StackName, DesiredStack.Running> redeployed) {
  static SecretRollout of(
      ApiContext context, ClusterState state, SecretName secret, SecretRecord record) {
    StackRepository updated = StackRepository.of(context).with(secret, record.resolved());
    SortedMap<StackName, SecretReferences.Resolved> all = new TreeMap<>();
    SecretUsage.of(context, state)
        .of(secret)
        .revisions()
        .forEach(
            (stack, used) ->
                updated
                    .resolveSecrets(stack, used)
                    .map(StackStateLookup::checkSize)
                    .ifPresent(f -> all.put(stack, f)));
    SortedMap<StackName, DesiredStack.Running> redeployed = new TreeMap<>();
    all.forEach(
        (stack, resolvedStack) ->
            redeploy(StackRevisionRetention.of(context, state, stack), resolvedStack)
                .ifPresent(run -> redeployed.put(stack, run)));
    return new SecretRollout(state, secret, all, redeployed);
  }

  /**
   * Redeploys the stack even if swarm rolled back an earlier secret change. A revision that never
   * ran is not retried, because a new secret is unlikely to fix it.
   */
  private static Optional<DesiredStack.Running> redeploy(
      StackRevisionRetention retention, SecretReferences.Resolved resolvedStack) {
    return retention
        .desiredRunning()
        .filter(_ -> !retention.hasFailed())
        .map(
            run ->
                new DesiredStack.Running(
                    resolvedStack.stack().content(),
                    resolvedStack.services(),
                    run.since(),
                    run.settings(),
                    retention.lastRunRevision(),
                    Optional.of(gate(run)),
                    run.earlierUpdates(),
                    run.blockVolumes()))
        .map(run -> retention.observed().map(stack -> stack.startDeployment(run)).orElse(run));
  }

  /** The old value is gone, so only a deployment that was pending anyway can be rolled back. */
  private static HealthGate gate(DesiredStack.Running run) {
    return run.gate()
        .filter(gate -> gate.status() == HealthGate.Status.PENDING && gate.rollback().isEmpty())
        .orElseGet(() -> HealthGate.pending(Optional.empty()));
  }

  /** Returns the cluster state with the new desired state of the affected stacks. */
  ClusterState updatedState() {
    SortedMap<StackName, DesiredStack> desiredStacks = new TreeMap<>(state.stacks());
    resolved.forEach(
        (stack, resolvedStack) ->
            desiredStacks.computeIfPresent(
                stack, (_, desired) -> StackStateLookup.withContent(desired, resolvedStack)));
    desiredStacks.putAll(redeployed);
    return state.withStacks(desiredStacks);
  }

  /**
   * Stopped and rolled-back stacks get the new value when the operator next starts or deploys them.
   */
  SetSecretResult toResponse(Outcome outcome) {
    List<SetSecretResult.UpdatedStack> updated = new ArrayList<>();
    List<StackName> deferred = new ArrayList<>();
    resolved.forEach(
        (stack, resolvedStack) -> {
          if (redeployed.containsKey(stack)
              && state.stacks().get(stack) instanceof DesiredStack.Running run) {
            updated.add(
                new SetSecretResult.UpdatedStack(
                    stack, resolvedStack.stack().content(), changedServices(run, resolvedStack)));
          } else {
            deferred.add(stack);
          }
        });
    return new SetSecretResult(secret, outcome, updated, deferred);
  }

  private static List<ServiceName> changedServices(
      DesiredStack.Running run, SecretReferences.Resolved resolved) {
    return resolved.services().entrySet().stream()
        .filter(service -> !run.services().entrySet().contains(service))
        .map(Map.Entry::getKey)
        .toList();
  }
}
