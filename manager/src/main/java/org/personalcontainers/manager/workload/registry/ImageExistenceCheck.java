package org.personalcontainers.manager.workload.registry;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.deploy.StackUpdater;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Refuses an update to an image that certainly does not exist, because swarm can stop the old
 * container before it pulls. Any doubt allows the update, for example an unreachable registry.
 */
public record ImageExistenceCheck(ApiContext context, StackName name, boolean dryRun) {
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(4);

  /** Checks the images that the deployed revision does not use, in parallel. */
  public void validate(StackRevision next) {
    Optional<StackRevision> deployed = new StackUpdater(context, name).effectiveRevision();
    if (deployed.isEmpty()) {
      return;
    }
    Set<String> added = new TreeSet<>(next.renderedServices().images().values());
    added.removeAll(deployed.get().renderedServices().images().values());
    PlanningInput input = context.lastPass().input();
    List<CompletableFuture<Optional<ImageReference>>> checks =
        added.stream()
            .flatMap(image -> ImageReference.parse(image).stream())
            .map(image ->
                CompletableFuture.supplyAsync(
                    () -> Optional.of(image).filter(_ -> isMissing(input, image)),
                    Thread::startVirtualThread))
            .toList();
    List<ImageReference> missing = checks.stream().flatMap(check -> check.join().stream()).toList();
    if (!missing.isEmpty()) {
      throw new ApiException(
          ErrorCode.IMAGE_NOT_FOUND,
          "image %s does not exist in %s or on any node; nothing was changed"
              .formatted(missing.getFirst(), missing.getFirst().registry()),
          "check the image name and tag, or push the image");
    }
  }

  /** Asks the nodes first, so that a locally loaded image never waits for a registry. */
  private boolean isMissing(PlanningInput input, ImageReference image) {
    var find = AgentEndpoints.QUERY_REGISTRY.call(new RegistryRequest.FindKnown(image));
    Map<NodeName, RegistryResponse> local = context.agents().sendToAll(input, find, NODE_TIMEOUT);
    if (!input.statuses().keySet().stream()
        .filter(input.spec().nodes()::containsKey)
        .allMatch(node -> isNotFound(local.getOrDefault(node, new RegistryResponse.Done())))) {
      return false;
    }
    if (PushedImage.isPushed(image.value())) {
      // The dry run of a build pushes nothing.
      return !dryRun;
    }
    List<RegistryCredential> logins =
        RegistryLoginRecord.credentials(context.cluster().documents());
    var inspect =
        AgentEndpoints.QUERY_REGISTRY.call(
            new RegistryRequest.Inspect(image, RegistryCredential.find(logins, image.value())));
    return input
        .swarm()
        .map(swarm -> input.spec().nodes().get(swarm.via()))
        .flatMap(node -> context.agents().trySend(node, inspect, REGISTRY_TIMEOUT))
        .filter(ImageExistenceCheck::isNotFound)
        .isPresent();
  }

  private static boolean isNotFound(RegistryResponse response) {
    return response instanceof RegistryResponse.Failed failed
        && failed.cause() == RegistryResponse.Cause.NOT_FOUND;
  }
}
