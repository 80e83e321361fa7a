package org.personalcontainers.manager.workload.deploy;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.check.DeploymentChecks;
import org.personalcontainers.manager.workload.check.VolumeLocationCheck;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Stops and starts one stack. A start adds a revision only if variables changed or volumes moved.
 */
public record StackStartStop(ApiContext context, StackName name, StackStateLookup lookup) {
  private static final String FAILED_DEPLOY_WARNING =
      "the last deployment failed, so starting the stack again will use the revision that is"
          + " running now";

  public StackStartStop(ApiContext context, StackName name) {
    this(context, name, new StackStateLookup(context, name));
  }

  public DeployStackResult stop(RequestContext apiRequest) throws InterruptedException {
    context.lastPass();
    return switch (lookup.desired().orElseThrow(lookup::notManaged)) {
      case DesiredStack.Removed removed -> throw lookup.notManaged();
      case DesiredStack.Stopped stopped -> result(Outcome.UNCHANGED, stopped.content(), List.of());
      case DesiredStack.Running run -> stopRunning(run, apiRequest);
    };
  }

  /**
   * A failed revision is not used for the next start, because swarm would have nothing to roll back
   * to.
   */
  private DeployStackResult stopRunning(DesiredStack.Running run, RequestContext apiRequest)
      throws InterruptedException {
    ImageVolumeCheck.of(context, name, lookup.effectiveRevision()).requireNoData();
    Optional<DesiredStack.Stopped> lastGood = lookup.stillRunning().flatMap(this::stoppedAt);
    DesiredStack.Stopped stopped =
        lastGood.orElseGet(() -> new DesiredStack.Stopped(run.content(), run.settings()));
    DeployStackResult change =
        setDesired(
            stopped,
            stopped.content(),
            lookup.allServices(DeployStackResult.Kind.STOP),
            apiRequest);
    return new DeployStackResult(
        change.stack(),
        change.outcome(),
        change.content(),
        change.services(),
        lastGood.map(_ -> FAILED_DEPLOY_WARNING).stream().toList());
  }

  private Optional<DesiredStack.Stopped> stoppedAt(StackRevision revision) {
    return StackRepository.of(context)
        .resolveSecrets(name, revision)
        .map(resolved -> resolved.stack().content())
        .map(content -> new DesiredStack.Stopped(content, revision.specSettings().content()));
  }

  public DeployStackResult start(RequestContext apiRequest) throws InterruptedException {
    context.lastPass();
    return switch (lookup.desired().orElseThrow(lookup::notManaged)) {
      case DesiredStack.Removed removed -> throw lookup.notManaged();
      case DesiredStack.Running run ->
          new DeployStackResult(
              name, Outcome.UNCHANGED, run.content(), List.of(), scaledToZeroWarnings());
      case DesiredStack.Stopped stopped -> startStopped(stopped, apiRequest);
    };
  }

  private DeployStackResult startStopped(DesiredStack.Stopped stopped, RequestContext apiRequest)
      throws InterruptedException {
    int next = StackRepository.of(context).nextNumber(name);
    new StackData(context.state(), StackRepository.of(context)).requireCompleteData(name);
    StackRevision stored = revision(StackRepository.of(context), stopped.content());
    RestoredRevision restored = RestoredRevision.of(context, name, stored);
    if (restored.isRendered()) {
      StackRevision revision =
          restored
              .revision()
              .redeployed(next, stored.position(), context.clock().instant(), apiRequest.actor())
              .withCause("start");
      return new StackDeployer(context, name)
          .redeploy(revision, restored.files(), List.of(), apiRequest);
    }
    DesiredStack.Running run = desiredAfterStart(stopped, stored, apiRequest);
    DeployStackResult change = setDesired(run, stopped.content(), lookup.changes(run), apiRequest);
    return new DeployStackResult(
        change.stack(), change.outcome(), change.content(), change.services(), restored.warnings());
  }

  private List<String> scaledToZeroWarnings() {
    return lookup.observed().stream()
        .flatMap(stack -> stack.services().entrySet().stream())
        .filter(service -> service.getValue().replicas().equals(Optional.of(0)))
        .map(service ->
            "service %1$s is scaled to 0; to start it, run: pcctl stack scale %2$s %1$s=1"
                .formatted(service.getKey(), name))
        .toList();
  }

  private DesiredStack.Running desiredAfterStart(
      DesiredStack.Stopped stopped, StackRevision revision, RequestContext apiRequest) {
    StackAuthorizer.of(context, apiRequest).checkRevision(name, revision);
    return lookup
        .desired(
            DeploymentChecks.requireRunnable(context, StackRepository.of(context), name, revision))
        .withSettings(stopped.settings())
        .withLastGoodRevision(Optional.of(revision.number()))
        .withGate(HealthGate.pending(Optional.empty()));
  }

  private StackRevision revision(StackRepository stackRepository, ContentHash content) {
    return stackRepository
        .find(name, content)
        .orElseThrow(() ->
            ApiException.conflict(
                "this manager cannot read the stored revision of stack \"" + name + "\"",
                "to deploy it again, run: pcctl stack deploy FILE --name " + name));
  }

  private DeployStackResult result(
      Outcome outcome, ContentHash content, List<DeployStackResult.Service> services) {
    return new DeployStackResult(name, outcome, content, services, List.of());
  }

  private DeployStackResult setDesired(
      DesiredStack desired,
      ContentHash content,
      List<DeployStackResult.Service> services,
      RequestContext apiRequest)
      throws InterruptedException {
    if (apiRequest.isDryRun()) {
      return result(Outcome.DRY_RUN, content, services);
    }
    var previous = lookup.desired();
    context.changeReadingStore(state -> {
      if (desired instanceof DesiredStack.Running run) {
        VolumeLocationCheck.checkUnclaimed(state.stacks(), name, run.blockVolumeGroups());
      }
      return previous.equals(lookup.desired())
          ? new DeploymentWriter(context, name)
              .withBlockStore(
                  new Proposal.Accepted(
                      state.withStacks(lookup.with(state.stacks(), desired)), List.of()),
                  apiRequest)
          : new Proposal.Rejected("stack \"" + name + "\" was changed concurrently");
    });
    return result(Outcome.CHANGED, content, services);
  }
}
