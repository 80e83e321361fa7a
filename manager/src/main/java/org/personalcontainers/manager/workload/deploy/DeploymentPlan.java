package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.ServiceFieldDiff;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.manager.workload.check.DeploymentInput;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.image.RequiredPulls;
import org.personalcontainers.manager.workload.stack.ManualScale;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * What deploying a revision changes. Planning changes nothing.
 *
 * @param isUnchanged whether the stack already runs like this
 * @param pulls the images that nodes must pull before the running services stop
 * @param volumes the data in anonymous volumes that must be saved first
 * @param diff the changes to the file
 */
record DeploymentPlan(
    StackName name,
    StackRevision revision,
    DesiredStack.Running desired,
    List<DeployStackResult.Service> services,
    boolean isUnchanged,
    List<WorkloadTask.PullImages.Pull> pulls,
    ImageVolumeCheck volumes,
    List<String> warnings,
    String diff) {

  /** Throws if the deployment would lose data, or if its images cannot be pulled. */
  static DeploymentPlan of(
      ApiContext context,
      DeploymentInput input,
      List<String> checkWarnings,
      RequestContext request) {
    StackName name = input.name();
    StackRevision revision = input.revision();
    StackStateLookup lookup = new StackStateLookup(context, name);
    if (ComposeImport.requested(request).isEmpty()) {
      new StackData(context.state(), input.repository()).requireCompleteData(name);
    }
    Optional<StackRevision> current = lookup.currentRevision();
    Optional<StackRevision> deployed = lookup.effectiveRevision();
    DesiredStack.Running desired =
        lookup.desired(input.resolved()).withSettings(revision.specSettings().content());
    List<DeployStackResult.Service> services =
        withFields(lookup.changes(desired), deployed, revision);
    boolean same =
        lookup.running().filter(run -> isSame(run, desired)).isPresent()
            && services.isEmpty()
            && current.filter(it -> !hasSameSettings(it, revision)).isEmpty();
    List<String> warnings = new ArrayList<>(checkWarnings);
    for (ManualScale scale : lookup.manualScales()) {
      warnings.add("service " + scale.describe() + "; this deployment replaces that change");
    }
    ImageVolumeCheck volumes = ImageVolumeCheck.of(context, name, deployed.filter(_ -> !same));
    List<WorkloadTask.PullImages.Pull> pulls =
        same || lookup.running().isEmpty()
            ? List.of()
            : new RequiredPulls(context, name, revision).find(request.isDryRun());
    if (!same) {
      warnings.addAll(volumes.validate(revision, request.cause().isPresent()));
    }
    String diff = current.map(before -> LineDiff.of(before.text(), revision.text())).orElse("");
    return new DeploymentPlan(
        name, revision, desired, services, same, pulls, volumes, warnings, diff);
  }

  /** Returns the result of a request that stores nothing. */
  DeployStackResult preview() {
    Outcome outcome = isUnchanged ? Outcome.UNCHANGED : Outcome.DRY_RUN;
    return new DeployStackResult(name, outcome, desired.content(), services, warnings, diff);
  }

  /**
   * Deploying a restored revision again is a change, because it clears the rollback. So is
   * deploying a failed revision again, because its health check must start over.
   */
  private static boolean isSame(DesiredStack.Running current, DesiredStack.Running next) {
    return current.content().equals(next.content())
        && current.settings().equals(next.settings())
        && current.rollback().isEmpty()
        && current.gate().filter(gate -> gate.status() == HealthGate.Status.FAILED).isEmpty();
  }

  /** A plan that shows another path as temporary is stored, although no service changes. */
  private static boolean hasSameSettings(StackRevision current, StackRevision next) {
    return current.specSettings().variables().equals(next.specSettings().variables())
        && current.temporaryImageVolumes().containsAll(next.temporaryImageVolumes());
  }

  /** Adds the settings that differ from the deployed revision, also if the stack is stopped. */
  private static List<DeployStackResult.Service> withFields(
      List<DeployStackResult.Service> services,
      Optional<StackRevision> deployed,
      StackRevision revision) {
    if (services.isEmpty()) {
      return services;
    }
    Set<ServiceName> known = deployed.map(it -> it.services().keySet()).orElse(Set.of());
    Optional<ServiceFieldDiff.Version> next = version(revision);
    Optional<ServiceFieldDiff> diff =
        deployed
            .flatMap(DeploymentPlan::version)
            .flatMap(before -> next.map(after -> new ServiceFieldDiff(before, after)));
    return services.stream()
        .map(service ->
            new DeployStackResult.Service(
                service.name(),
                service.kind(),
                known.contains(service.name())
                    ? diff.map(fields -> fields.of(service.name())).orElse(List.of())
                    : next.map(it -> ServiceFieldDiff.ofNew(it, service.name())).orElse(List.of())))
        .toList();
  }

  private static Optional<ServiceFieldDiff.Version> version(StackRevision revision) {
    return RenderedServices.parse(revision.stack().compose())
        .map(
            rendered -> new ServiceFieldDiff.Version(rendered, revision.text(), revision.values()));
  }
}
