package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.check.VolumeLocationCheck;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Chooses the revision to which a user's rollback returns, and deploys it again. */
public record StackRollback(ApiContext context, StackName name, StackStateLookup lookup) {
  public StackRollback(ApiContext context, StackName name) {
    this(context, name, new StackStateLookup(context, name));
  }

  /** Redeploys the requested revision, or else the one before the current one. */
  public DeployStackResult rollback(RequestContext apiRequest) throws InterruptedException {
    context.lastPass();
    // Read first, so that any concurrent deployment is detected at commit time.
    int next = StackRepository.of(context).nextNumber(name);
    if (lookup.currentContent().isEmpty()) {
      throw lookup.notFound();
    }
    StackRevisionRetention retention = StackRevisionRetention.of(context, context.state(), name);
    StackRevision target =
        apiRequest
            .query(ApiParameters.STACK_REVISION)
            .map(lookup::revision)
            .or(() -> rollbackTarget(retention))
            .orElseThrow(() ->
                ApiException.conflict(
                    "stack \"" + name + "\" has no previous revision",
                    "to deploy another file, run: pcctl stack deploy FILE --name " + name));
    SortedSet<String> left = VolumeLocationCheck.leftVolumes(lookup.effectiveRevision(), target);
    if (!left.isEmpty()) {
      throw ApiException.conflict(
          "revision %d does not use the volume that now has the data of %s"
              .formatted(target.number(), left.first()),
          "deploy the file of that revision instead; to print it, run: pcctl stack show %s --revision %d"
              .formatted(name, target.number()));
    }
    // If only a secret caused the failure, the file is good and must stay a rollback target.
    int position = retention.hasSecretFailed() ? next : target.position();
    RestoredRevision restored = RestoredRevision.of(context, name, target);
    List<String> warnings = new ArrayList<>(restored.warnings());
    target
        .rollbackReason()
        .map(reason -> "revision " + target.number() + " was rolled back earlier: " + reason)
        .ifPresent(warnings::add);
    return new StackDeployer(context, name)
        .redeploy(
            restored
                .revision()
                .redeployed(next, position, context.clock().instant(), apiRequest.actor())
                .withCause(StackRevision.CauseKind.ROLLBACK, "rollback to " + target.number()),
            restored.files(),
            warnings,
            apiRequest);
  }

  /**
   * Skips restarts, and revisions that were already rolled back. If a rollback failed, returns the
   * revision that is still running. After an automatic rollback, returns the restored revision, so
   * that a user who reacts to the same failure does not go back twice.
   */
  private Optional<StackRevision> rollbackTarget(StackRevisionRetention retention) {
    Optional<StackRevision> current = retention.current();
    boolean failed = lookup.hasDeployFailed(retention);
    int end = current.filter(_ -> !failed).map(StackRevision::position).orElse(Integer.MAX_VALUE);
    boolean isRestored =
        retention.desiredRunning().flatMap(DesiredStack.Running::rollback).isPresent();
    return lookup
        .stillRunning()
        .or(() -> current.filter(_ -> isRestored))
        .or(() -> previous(current, end));
  }

  /** A restart takes the position of the revision that it restarted, which can be a rollback. */
  private Optional<StackRevision> previous(Optional<StackRevision> current, int position) {
    int end = position;
    for (StackRevision revision : StackRepository.of(context).distinctRevisions(name)) {
      if (revision.number() < end && revision.rollbackReason().isEmpty()) {
        if (current.filter(revision::runsLike).isEmpty()
            && current
                .filter(RestoredRevision.of(context, name, revision).revision()::runsLike)
                .isEmpty()) {
          return Optional.of(revision);
        }
        end = Math.min(end, revision.position());
      }
    }
    return Optional.empty();
  }
}
