package org.personalcontainers.manager.workload.source;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.api.workload.SourceList.State;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.deploy.StackDeployer;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Deploys one stack of a source through the ordinary path, and follows its deployment. */
record SourceStackDeployer(ApiContext context, SourceRecord source, StackName name) {
  /** Stops a deployment whose rendered file has failed before. */
  private static final class RolledBackException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final int revision;

    RolledBackException(int revision) {
      this.revision = revision;
    }
  }

  /** Returns whether the source can take the name without an admin. */
  boolean isUnused() {
    StackStateLookup lookup = new StackStateLookup(context, name);
    return lookup.currentContent().isEmpty()
        && lookup.observed().isEmpty()
        && SourceRecord.of(context.cluster().documents(), name).isEmpty()
        && (source.settings().admin() || !StackAuthorizer.isReserved(name))
        && owner().stream().allMatch(source.owner()::equals);
  }

  private Optional<UserName> owner() {
    return StackOwnership.read(context.cluster().documents()).of(name);
  }

  /** Returns the stack's new state. Throws if the deployment is refused. */
  SourceList.Stack deploy(SourceList.Stack before, String commit, DeployStackRequest files)
      throws InterruptedException {
    ClusterState state = context.state();
    SpecStackSettings fromSpec =
        SpecStackSettings.of(state.spec(), name)
            .withVariables(
                state.spec(),
                state.stacks(),
                name,
                files.text(),
                new VariableValues(files.values()));
    ContentHash hash =
        ContentHash.of(
            ContentHash.of(JsonCodec.large(DeployStackRequest.class).write(files)).value()
                + fromSpec.settings()
                + fromSpec.variables());
    if (!source.isForced() && before.attempt().filter(it -> it.files().equals(hash)).isPresent()) {
      return before;
    }
    if (state.stacks().get(name) instanceof DesiredStack.Stopped) {
      return SourceList.Stack.of(State.STOPPED, commit);
    }
    if (hasOperation()) {
      return SourceList.Stack.of(State.WAITING, commit);
    }
    return follow(
        new SourceList.Stack(
            State.DEPLOYING,
            commit,
            Optional.empty(),
            Optional.of(new SourceList.Attempt(hash, submit(commit, files)))));
  }

  /** Returns the number of the revision that has these files. */
  private int submit(String commit, DeployStackRequest files) throws InterruptedException {
    String cause = "commit " + SourceList.shortCommit(commit);
    UserRole role = source.settings().admin() ? UserRole.ADMIN : UserRole.DEPLOYER;
    RequestContext request =
        RequestContext.unattended(
            new Caller(source.name().actor(), role, "local", CallerIdentity.Method.TOKEN, ""),
            cause);
    StackAuthorizer.of(context, request).checkAccess(name);
    StackOwnership ownership = new StackOwnership(context, name);
    ownership.claim(request, new BindSourceUploads(context));
    if (role == UserRole.ADMIN && owner().equals(Optional.of(source.owner()))) {
      ownership.transfer(Optional.empty(), request);
    }
    StackStateLookup lookup = new StackStateLookup(context, name);
    AtomicInteger number = new AtomicInteger();
    try {
      DeployStackResult result =
          new StackDeployer(context, name)
              .deploy(
                  files,
                  Optional.empty(),
                  false,
                  revision -> {
                    number.set(revision.number());
                    check(revision);
                  },
                  request);
      if (result.outcome() != ApplySpecResult.Outcome.CHANGED) {
        return lookup.effectiveRevision().orElseThrow().number();
      }
      EventSubject subject = EventSubject.Kind.STACK.named(name);
      context.recordEvent(
          request, EventType.STACK_DEPLOYED, subject, "deployed stack " + name + " from " + cause);
      result
          .notices()
          .forEach(notice ->
              context.recordEvent(
                  request,
                  EventType.SOURCE_DEPLOYMENT_WARNING,
                  subject,
                  notice.replace("\n", "; ")));
      return number.get();
    } catch (RolledBackException e) {
      return e.revision;
    }
  }

  private void check(StackRevision next) {
    Optional<StackRevision> failed =
        StackRepository.of(context).revisions(name).stream()
            .filter(next::isSameVersion)
            .findFirst()
            .filter(it -> it.rollbackReason().isPresent());
    if (failed.isPresent() && !source.isForced()) {
      throw new RolledBackException(failed.get().number());
    }
  }

  /** Returns the state of a deployment that has not passed its health check yet. */
  SourceList.Stack follow(SourceList.Stack stack) {
    if (hasOperation()) {
      return stack;
    }
    // Read before the revision, so that a rollback in between is not taken for a success.
    Optional<HealthGate> gate =
        new StackStateLookup(context, name).running().flatMap(DesiredStack.Running::gate);
    Optional<StackRevision> revision =
        StackRepository.of(context).find(name, stack.attempt().orElseThrow().revision());
    String retry = "to try again, run: pcctl source sync " + source.name() + " --force";
    if (revision.isEmpty()) {
      return stack.with(
          State.REJECTED,
          "the pull of its images, or the backup before it, has failed or was canceled",
          "see pcctl operation ls; " + retry);
    }
    if (revision.get().rollbackReason().isPresent()) {
      return stack.with(
          State.ROLLED_BACK,
          "it was rolled back: " + revision.get().rollbackReason().get(),
          "push a fix; or, " + retry);
    }
    return switch (gate.map(HealthGate::status).orElse(HealthGate.Status.PASSED)) {
      case PENDING -> stack;
      case PASSED ->
          new SourceList.Stack(State.DEPLOYED, stack.commit(), Optional.empty(), stack.attempt());
      case FAILED ->
          stack.with(
              State.FAILED,
              "it failed its health check: "
                  + HealthGate.Problem.describe(gate.orElseThrow().problems()),
              "push a fix; to see the logs, run: pcctl stack logs " + name);
    };
  }

  private boolean hasOperation() {
    return context.state().ledger().operations().running().stream()
        .anyMatch(it -> it.task().scope().equals(new OperationScope.OfStack(name)));
  }
}
