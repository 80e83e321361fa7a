package org.personalcontainers.manager.workload.secret;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.SetSecretRequest;
import org.personalcontainers.core.api.SetSecretResult;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.StackName;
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
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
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
    Optional<SecretRepository.StoredSecret> stored = repository().find(name);
    checkPrecondition(stored, precondition);
    authorizeSet(precondition, apiRequest);
    SecretRecord record = newRecord(validate(request), stored, apiRequest);
    if (hasSameValue(stored, record)) {
      return new SetSecretResult(name, Outcome.UNCHANGED, List.of(), List.of());
    }
    checkQuota(stored, record);
    SecretRollout preview = SecretRollout.of(context, context.state(), name, record);
    if (apiRequest.isDryRun()) {
      return preview.toResponse(Outcome.DRY_RUN);
    }
    for (var stack : preview.redeployed().keySet()) {
      new StackStateLookup(context, stack).checkObserved();
    }
    SetSecretChange change = new SetSecretChange(stored, record, preview);
    context.changeReadingStore(
        state -> {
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
    private final Optional<SecretRepository.StoredSecret> stored;
    private final SecretRecord record;
    private volatile SecretRollout rollout;

    private SetSecretChange(
        Optional<SecretRepository.StoredSecret> stored,
        SecretRecord record,
        SecretRollout preview) {
      this.stored = stored;
      this.record = record;
      this.rollout = preview;
    }

    @Override
    public Proposal apply(ClusterState state) {
      checkQuota(stored, record);
      rollout = SecretRollout.of(context, state, name, record);
      long revision =
          stored.map(SecretRepository.StoredSecret::revision).orElse(DocumentWrite.ABSENT);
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

  private static boolean hasSameValue(
      Optional<SecretRepository.StoredSecret> stored, SecretRecord record) {
    return stored
        .flatMap(SecretRepository.StoredSecret::record)
        .filter(old -> old.value().equals(record.value()) && old.owner().equals(record.owner()))
        .isPresent();
  }

  private void checkPrecondition(
      Optional<SecretRepository.StoredSecret> stored, Precondition precondition) {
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

  private void checkQuota(Optional<SecretRepository.StoredSecret> stored, SecretRecord record) {
    long others = repository().bytes() - stored.map(SecretRepository.StoredSecret::bytes).orElse(0);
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
      String content, Optional<SecretRepository.StoredSecret> stored, RequestContext apiRequest) {
    var created = SecretRecord.of(content, context.clock().instant(), apiRequest.caller(), RANDOM);
    return stored
        .flatMap(SecretRepository.StoredSecret::record)
        .map(created::after)
        .orElse(created);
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

  private void checkUnused(ClusterState state) {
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
    SecretRepository.StoredSecret stored = repository().find(name).orElseThrow(this::notFound);
    checkUnused(state);
    return new Proposal.Accepted(state, List.of(SecretRepository.delete(name, stored)));
  }
}
