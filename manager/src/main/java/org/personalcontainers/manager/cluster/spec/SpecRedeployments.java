package org.personalcontainers.manager.cluster.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.deploy.BackupBeforeUpdate;
import org.personalcontainers.manager.workload.deploy.StackDeployer;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * The running stacks that a change of cluster.yml deploys again.
 *
 * @param immediate the stacks that change in the same commit, so that no backup can come first
 * @param imageUpdates the stacks that get another image, in an ordinary update after that commit
 */
record SpecRedeployments(
    ApiContext context,
    List<StackName> immediate,
    SortedMap<StackName, DeployStackRequest> imageUpdates) {
  static SpecRedeployments of(
      ApiContext context, SpecStackDeployer deployer, ClusterState before, ClusterState after) {
    List<StackName> immediate =
        before.stacks().entrySet().stream()
            .filter(it ->
                it.getValue() instanceof DesiredStack.Running old
                    && after.stacks().get(it.getKey()) instanceof DesiredStack.Running next
                    && !old.content().equals(next.content()))
            .map(Map.Entry::getKey)
            .toList();
    return new SpecRedeployments(context, immediate, deployer.imageUpdates(before.spec(), after));
  }

  /** Throws if replacing a task would delete data that no plan has shown as temporary. */
  void validate() {
    for (StackName stack : immediate) {
      ImageVolumeCheck.of(context, stack, new StackStateLookup(context, stack).effectiveRevision())
          .requireNoData();
    }
  }

  /** The planner does not know the image updates, and would ask the operator to deploy them. */
  PlanResponse withNotes(PlanResponse plan) {
    List<PlanResponse.Wait> waiting = new ArrayList<>(plan.waiting());
    for (StackName name : imageUpdates.keySet()) {
      waiting.removeIf(it -> it.subject().equals(PlanSubject.Kind.STACK.named(name)));
      waiting.add(note(name, "is updated when the nodes have its new images", Optional.empty()));
    }
    for (BackupBeforeUpdate stack : notBackedUp()) {
      String remedy = "to make one first, run: pcctl backup run " + stack.name();
      waiting.add(note(stack.name(), "is updated without a backup", Optional.of(remedy)));
    }
    return new PlanResponse(plan.cluster(), plan.revision(), plan.steps(), waiting);
  }

  private static PlanResponse.Wait note(StackName name, String text, Optional<String> remedy) {
    return new PlanResponse.Wait(
        PlanResponse.Kind.UNMANAGED,
        PlanSubject.Kind.STACK.named(name),
        Optional.empty(),
        "stack " + name + " " + text,
        remedy,
        Optional.empty());
  }

  private List<BackupBeforeUpdate> notBackedUp() {
    return immediate.stream()
        .map(name -> new BackupBeforeUpdate(context, name))
        .filter(BackupBeforeUpdate::hasDataToBackUp)
        .toList();
  }

  /** If an update is refused, the old version keeps running, and the status reports the stack. */
  void afterCommit(RequestContext apiRequest) throws InterruptedException {
    notBackedUp()
        .forEach(it -> it.reportSkipped("cluster.yml has changed its settings", apiRequest));
    List<String> refused = new ArrayList<>();
    for (var update : imageUpdates.entrySet()) {
      StackName name = update.getKey();
      RequestContext asOwner =
          RequestContext.unattended(
              StackAuthorizer.ownerOf(name, StackRepository.of(context)), "cluster.yml");
      try {
        new StackDeployer(context, name)
            .deploy(update.getValue(), Optional.empty(), false, _ -> {}, asOwner);
      } catch (ApiException e) {
        refused.add("stack %s was not updated: %s".formatted(name, e.error().message()));
      }
    }
    if (!refused.isEmpty()) {
      throw ApiException.unprocessable(
          "cluster.yml was saved, but " + String.join("; ", refused),
          "correct the setting with pcctl cluster edit, or deploy the stack with pcctl stack deploy");
    }
  }
}
