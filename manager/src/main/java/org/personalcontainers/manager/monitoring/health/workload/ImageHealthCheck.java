package org.personalcontainers.manager.monitoring.health.workload;

import java.util.Optional;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Reports what follows from an image about which too little was known at its deployment. */
public final class ImageHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (StackName stack : input.cluster().stacks().keySet()) {
      input
          .cluster()
          .observedStack(stack)
          .filter(observed ->
              observed.services().values().stream().anyMatch(it -> it.digest().isEmpty())
                  || hasAnonymousData(input, stack))
          .flatMap(_ -> revision(input, stack))
          .ifPresent(revision -> {
            input
                .nodes()
                .keySet()
                .forEach(node -> checkData(input, node, stack, revision, findings));
            checkDigests(input, stack, revision, findings);
          });
    }
  }

  private static boolean hasAnonymousData(HealthInput input, StackName stack) {
    return input.nodes().values().stream()
        .flatMap(report -> report.health().anonymousVolumes().stream())
        .flatMap(reported -> reported.volumes().stream())
        .anyMatch(volume -> volume.service().value().startsWith(stack + "_"));
  }

  private static Optional<StackRevision> revision(HealthInput input, StackName stack) {
    return input.cluster().stacks().get(stack) instanceof DesiredStack.Running run
        ? new StackRepository(input.documents()).current(stack, run.content())
        : Optional.empty();
  }

  private static void checkData(
      HealthInput input,
      NodeName node,
      StackName stack,
      StackRevision revision,
      FindingCollector findings) {
    input.health(node).flatMap(NodeHealth::anonymousVolumes).stream()
        .flatMap(reported -> ImageVolumeCheck.unplanned(stack, revision, node, reported).stream())
        .forEach(found ->
            findings.warning(
                FindingCode.DATA_NOT_PERSISTENT,
                subject(stack, found.service()),
                ("Service %s_%s has data in %s on %s, which its image declares as a volume. The"
                        + " data is lost if the task restarts or moves.")
                    .formatted(stack, found.service(), found.volume().path(), node),
                "Deploy the stack again with its current file. The plan then keeps the data, or"
                    + " shows it as temporary.",
                EventSubject.Kind.STACK.named(stack)));
  }

  private static void checkDigests(
      HealthInput input, StackName stack, StackRevision revision, FindingCollector findings) {
    input
        .cluster()
        .observedStack(stack)
        .orElseThrow()
        .services()
        .forEach((name, service) -> {
          if (isUnpinned(service, revision)) {
            findings.warning(
                FindingCode.IMAGE_NOT_PINNED,
                subject(stack, name),
                ("The image %s of service %s_%s is not pinned to a digest, because its registry was"
                        + " slow or rate-limited. A restart or a failover can get another version.")
                    .formatted(service.image(), stack, name),
                "When the registry responds again, run: pcctl stack update " + stack,
                EventSubject.Kind.STACK.named(stack));
          }
        });
  }

  private static boolean isUnpinned(ServiceStatus service, StackRevision revision) {
    return service.digest().isEmpty()
        && revision
            .imageDetails()
            .find(service.image())
            .filter(ImageDetails::isThrottled)
            .isPresent();
  }

  private static EventSubject subject(StackName stack, ServiceName service) {
    return EventSubject.Kind.SERVICE.named(stack + "_" + service);
  }
}
