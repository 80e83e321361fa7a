package org.personalcontainers.manager.workload.secret;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.api.workload.SetSecretResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.secret.SecretRecord;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.store.secret.SecretRepository.StoredSecret;
import org.personalcontainers.manager.workload.check.StackSizeCheck;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Sets or removes one secret. The desired state of the stacks that use it changes in the same
 * commit, so that the reconciler updates their services.
 */
public record SecretUpdater(ApiContext context, SecretName name) {
  private static final int MAX_SECRETS = 256;
  private static final int MAX_BYTES = 64 * 1024;

  /** Secrets can use an eighth of the store, which leaves room for the cluster state. */
  private static final long MAX_TOTAL_BYTES = DocumentSet.MAX_TOTAL_BYTES / 8;

  private static final SecureRandom RANDOM = new SecureRandom();

  /** Whether the secret must already exist. */
  public enum Precondition {
    NONE,
    MUST_EXIST,
    MUST_NOT_EXIST
  }

  public SetSecretResult set(
      SetSecretRequest request, Precondition precondition, RequestContext apiRequest)
      throws InterruptedException {
    context.lastPass();
    Optional<StoredSecret> stored = repository().find(name);
    checkPrecondition(stored, precondition);
    authorizeSet(precondition, apiRequest);
    SecretRecord record = newRecord(validate(request), stored, apiRequest);
    if (hasSameValue(stored, record)) {
      return new SetSecretResult(name, Outcome.UNCHANGED, List.of(), List.of());
    }
    if (stored.isPresent()) {
      checkNoShare(context.state());
    }
    checkQuota(stored, record);
    SecretRollout preview = SecretRollout.of(context, context.state(), name, record);
    for (var stack : preview.redeployed().keySet()) {
      ImageVolumeCheck.of(context, stack, new StackStateLookup(context, stack).effectiveRevision())
          .requireNoData();
    }
    if (apiRequest.isDryRun()) {
      return preview.toResponse(Outcome.DRY_RUN);
    }
    for (var stack : preview.redeployed().keySet()) {
      new StackStateLookup(context, stack).checkObserved();
    }
    SetSecretChange change = new SetSecretChange(stored, record, preview);
    context.changeReadingStore(state -> {
      // A stack can have started to use the secret since the first check.
      authorizeSet(precondition, apiRequest);
      return change.apply(state);
    });
    return change.rollout.toResponse(Outcome.CHANGED);
  }

  /**
   * Runs on the reconciler thread, so no other change can interleave. Only then are the affected
   * stacks known.
   */
  private final class SetSecretChange implements StateChangeRequest {
    private final Optional<StoredSecret> stored;
    private final SecretRecord record;
    private volatile SecretRollout rollout;

    private SetSecretChange(
        Optional<StoredSecret> stored, SecretRecord record, SecretRollout preview) {
      this.stored = stored;
      this.record = record;
      this.rollout = preview;
    }

    @Override
    public Proposal apply(ClusterState state) {
      checkQuota(stored, record);
      rollout = SecretRollout.of(context, state, name, record);
      long revision = stored.map(StoredSecret::revision).orElse(DocumentWrite.ABSENT);
      return repository().find(name).equals(stored)
          ? new Proposal.Accepted(rollout.updatedState(), List.of(record.write(name, revision)))
          : new Proposal.Rejected("secret \"" + name + "\" was changed concurrently");
    }
  }

  private void authorizeSet(Precondition precondition, RequestContext apiRequest) {
    List<StackName> usedBy = authorize(apiRequest);
    if (precondition != Precondition.MUST_EXIST) {
      StackAuthorizer.of(context, apiRequest).checkNotDisclosed(name, usedBy);
    }
  }

  /** Returns the stacks that use the secret. */
  private List<StackName> authorize(RequestContext apiRequest) {
    List<StackName> usedBy = SecretUsage.of(context, context.state()).of(name).names();
    StackAuthorizer.of(context, apiRequest).checkSecretChange(name, usedBy);
    return usedBy;
  }

  private SecretRepository repository() {
    return new SecretRepository(context.cluster().documents());
  }

  private static boolean hasSameValue(Optional<StoredSecret> stored, SecretRecord record) {
    return stored
        .flatMap(StoredSecret::record)
        .filter(old -> old.value().equals(record.value()) && old.owner().equals(record.owner()))
        .isPresent();
  }

  private void checkPrecondition(Optional<StoredSecret> stored, Precondition precondition) {
    if (stored.isEmpty() && precondition == Precondition.MUST_EXIST) {
      throw notFound();
    }
    if (stored.isPresent() && precondition == Precondition.MUST_NOT_EXIST) {
      throw ApiException.conflict(
          "secret \"" + name + "\" already exists",
          "to replace its value, run: pcctl secret rotate " + name);
    }
    if (stored.isEmpty() && repository().all().size() >= MAX_SECRETS) {
      throw ApiException.conflict(
          "too many secrets (the limit is " + MAX_SECRETS + ")",
          "to remove a secret, run: pcctl secret rm NAME");
    }
  }

  private void checkQuota(Optional<StoredSecret> stored, SecretRecord record) {
    long others = repository().bytes() - stored.map(StoredSecret::bytes).orElse(0);
    if (others + record.bytes() > MAX_TOTAL_BYTES) {
      throw ApiException.conflict(
          "the total size of all secrets would exceed the limit of %d bytes"
              .formatted(MAX_TOTAL_BYTES),
          "to remove a secret, run: pcctl secret rm NAME");
    }
  }

  private ApiException notFound() {
    return ApiException.notFound(
        "secret \"" + name + "\" not found", "to list secrets, run: pcctl secret ls");
  }

  private SecretRecord newRecord(
      String content, Optional<StoredSecret> stored, RequestContext apiRequest) {
    var created = SecretRecord.of(content, context.clock().instant(), apiRequest.caller(), RANDOM);
    return stored.flatMap(StoredSecret::record).map(created::after).orElse(created);
  }

  /** Validates the size and returns the content in canonical base64. */
  private static String validate(SetSecretRequest request) {
    byte[] bytes = bytes(request);
    if (bytes.length == 0) {
      throw ApiException.badRequest("swarm does not accept an empty secret", "provide a value");
    }
    if (bytes.length > MAX_BYTES) {
      throw ApiException.badRequest(
          "the secret is too large: %d bytes, the limit is %d".formatted(bytes.length, MAX_BYTES),
          "store large files in the cluster volume");
    }
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** The error omits the input, which may be the plaintext secret. */
  private static byte[] bytes(SetSecretRequest request) {
    try {
      return Base64.getDecoder().decode(request.content());
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "the content is not valid base64", "encode the content in base64");
    }
  }

  public void remove(RequestContext apiRequest) throws InterruptedException {
    context.state();
    if (repository().find(name).isEmpty()) {
      throw notFound();
    }
    authorize(apiRequest);
    checkUnused(context.state());
    if (!apiRequest.isDryRun()) {
      context.changeReadingStore(this::removal);
    }
  }

  /** Nodes receive a password only when the share changes in cluster.yml. */
  private void checkNoShare(ClusterState state) {
    Optional<ShareName> share = state.spec().shareUsing(name);
    if (share.isPresent()) {
      throw ApiException.conflict(
          "secret \"%s\" is in use by share %s".formatted(name, share.get()),
          "to change its password, run: pcctl share add " + share.get() + " URL --username NAME");
    }
  }

  private void checkUnused(ClusterState state) {
    checkNoShare(state);
    List<StackName> stacks = SecretUsage.of(context, state).of(name).names();
    if (!stacks.isEmpty()) {
      throw ApiException.conflict(
          "secret \"" + name + "\" is in use by these stacks: " + NameListFormatter.format(stacks),
          "redeploy those stacks without the secret, or remove them");
    }
    if (state.spec().alertSecrets().contains(name)) {
      throw ApiException.conflict(
          "secret \"" + name + "\" is in use by an alert channel",
          "first remove it from alerts in cluster.yml: pcctl cluster edit");
    }
    List<DomainName> zones =
        state.spec().ingress().dns().map(dns -> dns.zonesUsing(name)).orElse(List.of());
    if (!zones.isEmpty()) {
      throw ApiException.conflict(
          "secret \"%s\" is in use by these DNS zones: %s"
              .formatted(name, NameListFormatter.format(zones)),
          "first remove those zones from ingress.zones in cluster.yml: pcctl cluster edit");
    }
  }

  private Proposal removal(ClusterState state) {
    StoredSecret stored = repository().find(name).orElseThrow(this::notFound);
    checkUnused(state);
    return new Proposal.Accepted(state, List.of(SecretRepository.delete(name, stored)));
  }

  /**
   * The effect of a new secret value on the stacks that use it.
   *
   * @param resolved those stacks, rendered with the new value
   * @param redeployed the stacks that are redeployed immediately
   */
  private record SecretRollout(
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
          .forEach((stack, used) ->
              updated
                  .resolveSecrets(stack, used)
                  .map(StackSizeCheck::requireSendable)
                  .ifPresent(f -> all.put(stack, f)));
      SortedMap<StackName, DesiredStack.Running> redeployed = new TreeMap<>();
      all.forEach((stack, resolvedStack) ->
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
          .map(run ->
              new DesiredStack.Running(
                  resolvedStack.stack().content(),
                  resolvedStack.services(),
                  run.since(),
                  run.settings(),
                  retention.lastRunRevision(),
                  Optional.of(gate(run)),
                  run.earlierUpdates(),
                  run.blockVolumes(),
                  run.dependencies(),
                  run.hostAccess(),
                  run.ingressNetwork()))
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
      resolved.forEach((stack, resolvedStack) ->
          desiredStacks.computeIfPresent(
              stack, (_, desired) -> StackStateLookup.withContent(desired, resolvedStack)));
      desiredStacks.putAll(redeployed);
      return state.withStacks(desiredStacks);
    }

    /**
     * Stopped and rolled-back stacks get the new value when the operator next starts or deploys
     * them.
     */
    SetSecretResult toResponse(Outcome outcome) {
      List<SetSecretResult.UpdatedStack> updated = new ArrayList<>();
      List<StackName> deferred = new ArrayList<>();
      resolved.forEach((stack, resolvedStack) -> {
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
}
