package org.personalcontainers.manager.workload.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.operation.WorkloadTask.PullImages;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/**
 * Finds the images that the nodes must pull before a running stack is updated. Swarm would stop the
 * old task first, and then download the image.
 */
public record RequiredPulls(ApiContext context, StackName name, StackRevision next) {
  /** Throws if a node lacks an image that it cannot get. */
  public List<PullImages.Pull> find(boolean isDryRun) {
    ImageLookup lookup = new ImageLookup(context, name);
    List<ImageReference> running = lookup.running();
    RenderedServices rendered = next.renderedServices();
    SortedMap<String, SortedSet<NodeName>> wanted = new TreeMap<>();
    for (ComposeService service : rendered.file().services().values()) {
      String pinned = next.imageDetails().pinned(service.image());
      if (!rendered.replicas(service.name()).equals(Optional.of(0))
          && running.stream()
              .noneMatch(
                  it -> it.value().equals(pinned) || it.withoutDigest().value().equals(pinned))) {
        wanted.computeIfAbsent(service.image(), _ -> new TreeSet<>()).addAll(nodes(service));
      }
    }
    List<PullImages.Pull> pulls = new ArrayList<>();
    wanted.forEach((text, nodes) ->
        ImageReference.parse(next.imageDetails().pinned(text))
            .flatMap(image -> pull(image, details(text), nodes, lookup.onNodes(image), isDryRun))
            .ifPresent(pulls::add));
    return pulls;
  }

  private ImageDetails details(String image) {
    return next.imageDetails().find(image).orElse(ImageDetails.UNKNOWN);
  }

  private Optional<PullImages.Pull> pull(
      ImageReference image,
      ImageDetails details,
      SortedSet<NodeName> nodes,
      Map<NodeName, RegistryResponse> local,
      boolean isDryRun) {
    SortedSet<NodeName> lacking = new TreeSet<>(nodes);
    lacking.removeIf(node -> !isNotFound(local.get(node)));
    if (lacking.isEmpty()) {
      return Optional.empty();
    }
    boolean isNowhere = local.values().stream().allMatch(RequiredPulls::isNotFound);
    if (PushedImage.isPushed(image.value())) {
      // The nodes load it by themselves. The dry run of a build pushes nothing.
      if (isNowhere && !isDryRun) {
        throw notFound(image);
      }
      return Optional.empty();
    }
    RegistryResponse.Failed failure = details.failure().orElse(null);
    if (failure == null) {
      return Optional.of(new PullImages.Pull(image, lacking));
    }
    throw isNowhere && isNotFound(failure)
        ? notFound(image)
        : ApiException.unprocessable(
            "cannot pull image %s on %s: %s; nothing was changed"
                .formatted(
                    image.abbreviated(),
                    NameListFormatter.format(List.copyOf(lacking)),
                    failure.problem(image.registry())),
            isNowhere
                ? failure.remedy(image.registry())
                : failure.remedy(image.registry())
                    + "; to use an image that was built on a node, run there: pcctl image push "
                    + image.withoutDigest());
  }

  private static ApiException notFound(ImageReference image) {
    return new ApiException(
        ErrorCode.IMAGE_NOT_FOUND,
        "image %s does not exist in %s or on any node; nothing was changed"
            .formatted(image, image.registry()),
        "check the image name and tag, or push the image");
  }

  private static boolean isNotFound(@Nullable RegistryResponse response) {
    return response instanceof RegistryResponse.Failed failed
        && failed.cause() == RegistryResponse.Cause.NOT_FOUND;
  }

  /** Returns the nodes that can run the service, or only those of its tasks. */
  private List<NodeName> nodes(ComposeService service) {
    if (service.metadata().deployLabels().containsKey(StackExtensions.NO_PRE_PULL_LABEL)) {
      return new StackTaskLookup(context)
          .list(name).tasks().stream()
              .filter(task -> task.isRunning() && task.service().equals(service.name()))
              .map(StackTasks.Task::node)
              .flatMap(Optional::stream)
              .toList();
    }
    PlanningInput input = context.lastPass().input();
    PlacementConstraints constraints =
        new PlacementConstraints(
                service.metadata().constraints().stream()
                    .filter(it -> !it.contains(BlockVolumeName.LABEL_PREFIX))
                    .toList())
            .withoutNodeResources();
    return input.spec().nodes().keySet().stream()
        .filter(node -> NamedVolumes.node(service).orElse(node).equals(node))
        .filter(node ->
            input
                .member(node)
                .filter(member -> member.availability() == Availability.ACTIVE)
                .filter(member -> details(service.image()).runsOn(member.architecture()))
                .filter(constraints::allow)
                .isPresent())
        .toList();
  }
}
