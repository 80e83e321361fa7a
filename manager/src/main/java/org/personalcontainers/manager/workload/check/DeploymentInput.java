package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * A revision that is about to run, and the cluster that it is checked against.
 *
 * @param stacks the desired stacks. A stack that an operation has stopped counts as running here,
 *     because it starts again without a check
 * @param cluster the spec and the last observations
 * @param resolved the revision, rendered with the current values of its secrets
 * @param inUse the revisions of this stack that are running now
 * @param others all other stacks whose desired state is running
 */
public record DeploymentInput(
    SortedMap<StackName, DesiredStack> stacks,
    PlanningInput cluster,
    StackRepository repository,
    StackName name,
    StackRevision revision,
    SecretReferences.Resolved resolved,
    List<StackRevision> inUse,
    SortedMap<StackName, RenderedStack> others) {

  public static DeploymentInput of(
      ApiContext context, StackRepository repository, StackName name, StackRevision revision) {
    ClusterState state = context.state();
    List<StackRevision> inUse = StackRevisionRetention.of(context, state, name).inUse();
    return of(state.stacks(), context.planningInput(state), repository, name, revision, inUse);
  }

  /** Throws if a secret of the revision is missing. */
  public static DeploymentInput of(
      SortedMap<StackName, DesiredStack> stacks,
      PlanningInput cluster,
      StackRepository repository,
      StackName name,
      StackRevision revision,
      List<StackRevision> inUse) {
    repository.requireSecrets(revision);
    SortedMap<StackName, RenderedStack> others = new TreeMap<>();
    stacks.forEach((other, desired) -> {
      if (!other.equals(name) && desired instanceof DesiredStack.Running run) {
        repository.rendered(other, run.content()).ifPresent(stack -> others.put(other, stack));
      }
    });
    SecretReferences.Resolved resolved = repository.resolveSecrets(name, revision).orElseThrow();
    return new DeploymentInput(
        stacks, cluster, repository, name, revision, resolved, inUse, others);
  }

  ClusterSpec spec() {
    return cluster.spec();
  }

  /** Returns the services, networks and volumes as swarm will get them. */
  ComposeFile rendered() {
    return revision.renderedServices().file();
  }

  /** Returns the revision that this one replaces. */
  Optional<StackRevision> current() {
    return Optional.ofNullable(stacks.get(name))
        .flatMap(StackStateLookup::content)
        .flatMap(content -> repository.current(name, content));
  }

  /** The components contain secrets. */
  @Override
  public String toString() {
    return "DeploymentInput[" + name + "]";
  }
}
