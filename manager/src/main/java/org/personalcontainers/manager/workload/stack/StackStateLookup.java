package org.personalcontainers.manager.workload.stack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.ServiceDependencies;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;

/** Looks up the desired state, the revisions and the last observed state of one stack. */
public record StackStateLookup(ApiContext context, StackName name) {

  /** Well above the one-minute timeout of the Docker command. */
  private static final Duration MAX_DEPLOY_TIME = Duration.ofMinutes(5);

  /** Returns the content of the current revision, whether it is running or stopped. */
  public Optional<ContentHash> currentContent() {
    return desired().flatMap(StackStateLookup::content);
  }

  public static Optional<ContentHash> content(DesiredStack desired) {
    return switch (desired) {
      case DesiredStack.Running run -> Optional.of(run.content());
      case DesiredStack.Stopped stopped -> Optional.of(stopped.content());
      case DesiredStack.Removed removed -> Optional.empty();
    };
  }

  public Optional<DesiredStack> desired() {
    return Optional.ofNullable(context.state().stacks().get(name));
  }

  public Optional<DesiredStack.Running> running() {
    return context.state().stacks().get(name) instanceof DesiredStack.Running run
        ? Optional.of(run)
        : Optional.empty();
  }

  public Optional<StackRevision> currentRevision() {
    return currentContent().flatMap(content -> StackRepository.of(context).current(name, content));
  }

  /** Returns the current revision, or the one that still runs if the current one failed. */
  public Optional<StackRevision> effectiveRevision() {
    return stillRunning().or(this::currentRevision);
  }

  /**
   * Returns the revision that is still running after swarm rolled back, or Docker rejected, the
   * last deployment.
   */
  public Optional<StackRevision> stillRunning() {
    StackRevisionRetention retention = StackRevisionRetention.of(context, context.state(), name);
    return hasDeployFailed(retention) ? retention.stillRunning() : Optional.empty();
  }

  public boolean hasDeployFailed(StackRevisionRetention retention) {
    return retention.hasFailed() || context.cluster().deployError(name).isPresent();
  }

  /** Throws if the revision is not stored. */
  public StackRevision revision(long number) {
    List<StackRevision> all = StackRepository.of(context).revisions(name);
    return all.stream()
        .filter(revision -> revision.number() == number)
        .findFirst()
        .orElseThrow(() ->
            ApiException.notFound(
                "stack \"%s\" has no revision %d; stored revisions: %s"
                    .formatted(
                        name,
                        number,
                        all.reversed().stream()
                            .map(stored -> String.valueOf(stored.number()))
                            .collect(Collectors.joining(", "))),
                "to list revisions, run: pcctl stack history " + name));
  }

  public ApiException notManaged() {
    return observed().isEmpty() ? notFound() : deployedExternally();
  }

  private ApiException deployedExternally() {
    return ApiException.conflict(
        "stack \"" + name + "\" was not deployed with pcctl",
        "to remove it, run on a swarm manager: docker stack rm " + name);
  }

  public ApiException notFound() {
    return ApiException.notFound(
        "stack \"" + name + "\" not found", "to list stacks, run: pcctl stack ls");
  }

  /** Returns the services that were scaled without pcctl. */
  public List<ManualScale> manualScales() {
    Optional<DesiredStack.Running> desired = running();
    Optional<StackStatus> observed = observed();
    return desired.isEmpty() || observed.isEmpty()
        ? List.of()
        : currentRevision()
            .flatMap(current -> RenderedServices.parse(current.stack().compose()))
            .map(file -> ManualScale.find(desired.get(), file, observed.get()))
            .orElseGet(List::of);
  }

  public SortedMap<StackName, DesiredStack> with(
      SortedMap<StackName, DesiredStack> desiredStacks, DesiredStack desired) {
    SortedMap<StackName, DesiredStack> updated = new TreeMap<>(desiredStacks);
    updated.values().removeIf(other -> other instanceof DesiredStack.Removed);
    retainPendingRemovals(desiredStacks, updated);
    updated.put(name, desired);
    return updated;
  }

  /** Keeps the entries of removed stacks until the observations confirm that they are gone. */
  private void retainPendingRemovals(
      SortedMap<StackName, DesiredStack> desiredStacks,
      SortedMap<StackName, DesiredStack> updated) {
    Optional<SortedMap<StackName, StackStatus>> observed =
        observedStacks().filter(_ -> !isAnyNodeRecentlyUnreachable());
    Set<StackName> deploying =
        context
            .cluster()
            .lastPass()
            .map(pass -> DeployingStacks.of(pass.input(), pass.plan()))
            .orElseGet(Collections::emptySet);
    desiredStacks.forEach((other, desired) -> {
      if (desired instanceof DesiredStack.Removed
          && (deploying.contains(other)
              || observed.map(all -> all.containsKey(other)).orElse(true))) {
        updated.put(other, desired);
      }
    });
  }

  /**
   * A node that has just become unreachable may still be deploying a stack. Nodes that have been
   * down for longer are ignored.
   */
  private boolean isAnyNodeRecentlyUnreachable() {
    return context.cluster().lastPass().stream()
        .flatMap(pass -> pass.input().observations().values().stream())
        .anyMatch(observed ->
            observed instanceof Observation.Unreachable(_, Duration duration, _)
                && duration.compareTo(MAX_DEPLOY_TIME) < 0);
  }

  /**
   * Must not throw: this also runs on the reconciler thread, where an exception would stop the
   * leader loop.
   */
  private Optional<SortedMap<StackName, StackStatus>> observedStacks() {
    return context
        .cluster()
        .lastPass()
        .flatMap(pass -> pass.input().swarm())
        .flatMap(view -> view.cluster().stacks().ifKnown());
  }

  public Optional<StackStatus> observed() {
    return observedStacks().map(all -> all.get(name));
  }

  /**
   * Throws while the swarm's stacks are unknown. Otherwise an old rollback could be attributed to
   * the new revision, which would then never be deployed. Does not apply before the swarm exists.
   */
  public void checkObserved() {
    boolean swarmExists = context.state().ledger().swarm() instanceof SwarmRecord.Created;
    if (swarmExists && desired().isPresent() && observedStacks().isEmpty()) {
      // Usually the swarm is electing its leader, so clients retry.
      throw ApiException.noLeader(
          "the state of stack \"" + name + "\" is unknown: no swarm manager is reachable",
          "try again; running services are not affected");
    }
  }

  /** Returns the desired state that runs the given content from now on. */
  public DesiredStack.Running desired(SecretReferences.Resolved resolved) {
    return desired(name, resolved, observed());
  }

  public static DesiredStack.Running desired(
      StackName name, SecretReferences.Resolved resolved, Optional<StackStatus> existing) {
    DesiredStack.Running deployment =
        new DesiredStack.Running(resolved.stack().content(), resolved.services(), 0)
            .withBlockVolumes(NamedVolumes.blockGroups(resolved.stack(), name))
            .withDependencies(ServiceDependencies.of(resolved.stack()))
            .withHostAccess(HostAccessKeys.of(resolved.stack()))
            .withIngressNetwork(NetworkAttachments.poolNumber(name, resolved.stack()));
    return existing.map(stack -> stack.startDeployment(deployment)).orElse(deployment);
  }

  /**
   * Updates the content and keeps the stack running or stopped. A rolled-back deployment is not
   * retried.
   */
  public static DesiredStack withContent(DesiredStack before, SecretReferences.Resolved resolved) {
    ContentHash content = resolved.stack().content();
    return switch (before) {
      case DesiredStack.Running run ->
          new DesiredStack.Running(
              content,
              resolved.services(),
              run.since(),
              run.settings(),
              run.lastGoodRevision(),
              run.gate(),
              run.earlierUpdates(),
              run.blockVolumes(),
              run.dependencies(),
              run.hostAccess(),
              run.ingressNetwork());
      case DesiredStack.Stopped stopped -> new DesiredStack.Stopped(content, stopped.settings());
      case DesiredStack.Removed removed -> removed;
    };
  }

  /** Compares with the observed services if they are known, otherwise with the desired ones. */
  public List<DeployStackResult.Service> changes(DesiredStack.Running desired) {
    SortedMap<ServiceName, Optional<ContentHash>> before = currentServices();
    TreeSet<ServiceName> names = new TreeSet<>(before.keySet());
    names.addAll(desired.services().keySet());
    List<DeployStackResult.Service> changes = new ArrayList<>();
    for (ServiceName service : names) {
      Optional<ContentHash> desiredContent = Optional.ofNullable(desired.services().get(service));
      Optional<ContentHash> existing = before.getOrDefault(service, Optional.empty());
      if (!before.containsKey(service)) {
        changes.add(new DeployStackResult.Service(service, DeployStackResult.Kind.CREATE));
      } else if (desiredContent.isEmpty()) {
        changes.add(new DeployStackResult.Service(service, DeployStackResult.Kind.REMOVE));
      } else if (!Objects.equals(desiredContent, existing)) {
        changes.add(new DeployStackResult.Service(service, DeployStackResult.Kind.UPDATE));
      }
    }
    return changes;
  }

  private SortedMap<ServiceName, Optional<ContentHash>> currentServices() {
    SortedMap<ServiceName, Optional<ContentHash>> before = new TreeMap<>();
    if (observedStacks().isPresent()) {
      observed()
          .map(StackStatus::services)
          .orElseGet(Collections::emptySortedMap)
          .forEach((service, found) -> before.put(service, found.content()));
    } else {
      running()
          .map(DesiredStack.Running::services)
          .orElseGet(Collections::emptySortedMap)
          .forEach((service, content) -> before.put(service, Optional.of(content)));
    }
    return before;
  }

  public List<DeployStackResult.Service> allServices(DeployStackResult.Kind kind) {
    return currentServices().keySet().stream()
        .map(service -> new DeployStackResult.Service(service, kind))
        .toList();
  }

  /**
   * Finds the stacks that a step may be deploying right now. If such a stack is stopped or removed,
   * it still starts briefly, so its absence from the observations does not mean that it is gone.
   */
  static final class DeployingStacks {
    private DeployingStacks() {}

    /**
     * Returns the stacks with a running or planned deploy step.
     *
     * @param plan the steps dispatched after the observation
     */
    static Set<StackName> of(PlanningInput input, Plan plan) {
      Set<StackName> stacks = new TreeSet<>();
      Stream.concat(jobs(input), plan.steps().stream())
          .forEach(step -> {
            if (step instanceof SwarmStep.DeployStack deploy) {
              stacks.add(deploy.stack());
            }
          });
      return stacks;
    }

    private static Stream<Step> jobs(PlanningInput input) {
      return input.observations().values().stream()
          .flatMap(observation ->
              observation instanceof Observation.Reachable(var status, var jobs)
                  ? jobs.stream().map(AgentJob::step)
                  : Stream.empty());
    }
  }
}
