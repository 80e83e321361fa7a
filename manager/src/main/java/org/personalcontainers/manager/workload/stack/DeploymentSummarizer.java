package org.personalcontainers.manager.workload.stack;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.api.workload.DeploymentSummary;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.cert.StackUrls;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.SystemPaths;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.StackName;

/** Derives from a revision alone how its stack will be reached and protected. */
public record DeploymentSummarizer(
    PlanningInput input, StackData data, StackName stack, StackRevision revision) {
  public DeploymentSummary summarize(List<MountStorage> storage) {
    RenderedServices rendered = revision.renderedServices();
    return new DeploymentSummary(
        StackUrls.of(rendered.file(), input.spec().ingress().internalPort()),
        StackUrls.ports(rendered.file()),
        failover(rendered, storage),
        backup(),
        Optional.of(
            HostAccessKeys.of(revision.stack()).values().stream()
                .flatMap(it -> it.lanAddress().stream())
                .toList()));
  }

  private DeploymentSummary.Failover failover(
      RenderedServices rendered, List<MountStorage> storage) {
    if (input.spec().nodes().size() < 3
        || (input.spec().managers() instanceof ManagerSelection.Listed(var listed)
            && listed.size() < 3)) {
      return DeploymentSummary.Failover.TOO_FEW_NODES;
    }
    Predicate<ServiceName> moves = service -> !rendered.mode(service).equals("global");
    List<Optional<Boolean>> survive =
        storage.stream()
            .filter(
                mount -> moves.test(mount.service()) && mount.kind() != MountStorage.Kind.TEMPORARY)
            .filter(mount -> !SystemPaths.contains(mount.source()))
            .map(MountStorage::survivesNodeLoss)
            .toList();
    if (survive.contains(Optional.of(false))) {
      return DeploymentSummary.Failover.LOCAL_DATA;
    }
    if (rendered.file().services().values().stream()
        .anyMatch(it -> moves.test(it.name()) && hasOneNode(it))) {
      return DeploymentSummary.Failover.CONSTRAINT;
    }
    if (rendered.file().services().values().stream()
        .filter(it -> moves.test(it.name()))
        .flatMap(it -> it.resources().hostAccess().stream())
        .anyMatch(access -> new DeviceAndLanPlacement(input).providers(access).size() < 2)) {
      return DeploymentSummary.Failover.HARDWARE;
    }
    return survive.contains(Optional.empty())
        ? DeploymentSummary.Failover.UNKNOWN
        : DeploymentSummary.Failover.YES;
  }

  private boolean hasOneNode(ComposeService service) {
    var constraints =
        new PlacementConstraints(
            service.metadata().constraints().stream()
                .filter(it -> !it.contains(BlockVolumeName.LABEL_PREFIX))
                .toList());
    return input.spec().nodes().keySet().stream()
            .filter(node -> input.member(node).map(constraints::allow).orElse(true))
            .count()
        < 2;
  }

  private DeploymentSummary.Backup backup() {
    BackupCoverage.Covered covered = new BackupCoverage(data).of(stack, revision, true);
    if (covered.parts().isEmpty() && covered.notCovered().isEmpty()) {
      return DeploymentSummary.Backup.NO_DATA;
    }
    if (input.spec().backup().filter(backup -> !backup.paused()).isEmpty()) {
      return DeploymentSummary.Backup.OFF;
    }
    if (covered.parts().isEmpty()) {
      return DeploymentSummary.Backup.NONE;
    }
    return covered.notCovered().isEmpty()
        ? DeploymentSummary.Backup.ALL
        : DeploymentSummary.Backup.PART;
  }
}
