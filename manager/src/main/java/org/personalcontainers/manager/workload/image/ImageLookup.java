package org.personalcontainers.manager.workload.image;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Reads the digests and the declared volumes of a stack's images, from their registries or from the
 * nodes. It contacts the registries that a revision names, so authorize the revision first.
 */
public record ImageLookup(ApiContext context, StackName name) {
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(20);

  /** If all nodes have the image, a deployment needs no registry. */
  private static final Duration SHORT_REGISTRY_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Returns the details of the images in a new file. A tag that the stack already uses keeps its
   * digest, even if it has moved in the registry.
   */
  public StackImages forFile(StackRevision next, Optional<StackRevision> previous) {
    StackImages known = previous.map(StackRevision::imageDetails).orElse(StackImages.NONE);
    Stream<ImageReference> deployed =
        previous.stream()
            .flatMap(it -> it.images().values().stream())
            .flatMap(image -> ImageReference.parse(known.pinned(image)).stream());
    List<ImageReference> inUse = Stream.concat(running().stream(), deployed).toList();
    return known.with(
        inParallel(
            next.images().values(),
            image ->
                inUse.stream()
                    .filter(used -> used.equals(image) || used.withoutDigest().equals(image))
                    .findFirst()
                    .map(used -> ofUsed(used, known.find(image.value())))
                    .orElseGet(() -> ofNew(image))));
  }

  /** Adds the details of the images that an update or a rollback brings in without a file. */
  public StackImages complete(StackRevision next) {
    List<String> running =
        running().stream()
            .flatMap(it -> Stream.of(it.value(), it.withoutDigest().value()))
            .toList();
    // The error of an old revision says nothing about the registry now.
    boolean retries = next.causeKind() == StackRevision.CauseKind.ROLLBACK;
    List<String> unknown =
        next.images().values().stream()
            .filter(image -> !running.contains(image))
            .filter(image ->
                next.imageDetails()
                    .find(image)
                    .filter(it -> it.failure().isEmpty() || !retries)
                    .isEmpty())
            .toList();
    return next.imageDetails().with(inParallel(unknown, this::ofNew));
  }

  List<ImageReference> running() {
    return new StackStateLookup(context, name)
        .observed().stream()
            .flatMap(stack -> stack.services().values().stream())
            .map(ServiceStatus::pinnedImage)
            .flatMap(Optional::stream)
            .toList();
  }

  /** Omits an image about which no agent has responded. */
  private static Map<String, ImageDetails> inParallel(
      Collection<String> images, Function<ImageReference, ImageDetails> lookup) {
    Map<String, CompletableFuture<ImageDetails>> lookups = new TreeMap<>();
    for (String text : images) {
      ImageReference.parse(text)
          .ifPresent(image ->
              lookups.computeIfAbsent(
                  text,
                  _ ->
                      CompletableFuture.supplyAsync(
                          () -> lookup.apply(image), Thread::startVirtualThread)));
    }
    Map<String, ImageDetails> details = new TreeMap<>();
    lookups.forEach((image, future) -> details.put(image, future.join()));
    details.values().removeIf(ImageDetails.UNKNOWN::equals);
    return details;
  }

  /** Without a digest, the image on the nodes can have changed. */
  private ImageDetails ofUsed(ImageReference image, Optional<ImageDetails> recorded) {
    ImageDetails same =
        recorded.filter(it -> it.digest().equals(image.digest())).orElse(ImageDetails.UNKNOWN);
    if (same.digest().isPresent() && same.volumes().isPresent()) {
      return same;
    }
    ImageDetails details = withLocalVolumes(same.withDigest(image.digest()), onNodes(image));
    // No node has the image, so the registry decides what the next task gets.
    return details.volumes().isEmpty() ? ofNew(image) : details;
  }

  private ImageDetails ofNew(ImageReference image) {
    SortedMap<NodeName, RegistryResponse> local = onNodes(image);
    boolean isEverywhere =
        !local.isEmpty()
            && local.values().stream().allMatch(RegistryResponse.Described.class::isInstance);
    // A digest cannot move, so its registry has nothing to add.
    boolean needsRegistry =
        !PushedImage.isPushed(image.value()) && !(isEverywhere && image.digest().isPresent());
    ImageDetails details =
        needsRegistry
            ? inRegistry(image, isEverywhere ? SHORT_REGISTRY_TIMEOUT : REGISTRY_TIMEOUT)
            : ImageDetails.UNKNOWN;
    return (details.volumes().isPresent() ? details : withLocalVolumes(details, local))
        .withDigest(image.digest().or(details::digest));
  }

  private static ImageDetails withLocalVolumes(
      ImageDetails details, Map<NodeName, RegistryResponse> local) {
    ImageDetails result = details;
    for (RegistryResponse response : local.values()) {
      if (response instanceof RegistryResponse.Described(ImageDetails onNode)) {
        result = result.withVolumes(onNode.volumes().orElse(List.of()));
      }
    }
    return result;
  }

  /** Returns the response of each reachable node. */
  SortedMap<NodeName, RegistryResponse> onNodes(ImageReference image) {
    var call = AgentEndpoints.QUERY_REGISTRY.call(new RegistryRequest.DescribeLocal(image));
    return context.agents().sendToAll(context.lastPass().input(), call, NODE_TIMEOUT);
  }

  private ImageDetails inRegistry(ImageReference image, Duration timeout) {
    PlanningInput input = context.lastPass().input();
    List<RegistryCredential> logins =
        RegistryLoginRecord.credentials(context.cluster().documents());
    var call =
        AgentEndpoints.QUERY_REGISTRY.call(
            new RegistryRequest.Describe(
                image, RegistryCredential.find(logins, image.value()), timeout.toSeconds()));
    return switch (input
        .swarm()
        .map(swarm -> input.spec().nodes().get(swarm.via()))
        .flatMap(node -> context.agents().trySend(node, call, timeout.plus(NODE_TIMEOUT)))
        .orElse(null)) {
      case RegistryResponse.Described(ImageDetails details) -> details;
      case RegistryResponse.Failed failed ->
          new ImageDetails(Optional.empty(), List.of(), Optional.empty(), Optional.of(failed));
      case null, default -> ImageDetails.UNKNOWN;
    };
  }
}
