package org.personalcontainers.manager.workload.registry;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.ImageList;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Passes pushed images to the cluster volume, and has every node load them from there. */
public record PushedImages(ApiContext context) {
  public static final Duration INTERVAL = Duration.ofSeconds(20);

  /** A newer image may be about to be deployed. */
  private static final Duration MIN_AGE = Duration.ofHours(1);

  /** A node that returns or joins gets the images this way. */
  public void runPass() {
    if (context.cluster().lastPass().isPresent()
        && LocalBindPlan.findVolume(context.state().spec()).isPresent()) {
      load(List.of());
    }
  }

  private SortedMap<NodeName, ImageList.NodeImages> load(List<ImageReference> delete) {
    var request =
        new PushedImage.Load(LocalBindPlan.volume(context.state().spec()).mount(), delete);
    return context
        .agents()
        .sendToAll(
            context.lastPass().input(),
            AgentEndpoints.LOAD_IMAGES.call(request),
            Duration.ofSeconds(6));
  }

  public ImageList list() {
    StackRepository stacks = StackRepository.of(context);
    return new ImageList(
        load(List.of()),
        context.state().stacks().keySet().stream()
            .flatMap(name ->
                Stream.concat(stacks.revisions(name).stream(), stacks.pending(name).stream()))
            .filter(revision -> revision.stack().compose().contains(PushedImage.REGISTRY))
            .flatMap(revision -> revision.renderedServices().images().values().stream())
            .filter(PushedImage::isPushed)
            .distinct()
            .map(ImageReference::new)
            .toList());
  }

  public PushedImage.Missing push(RequestContext request, PushedImage image) {
    List<String> architectures = new ImageList(load(List.of()), List.of()).architectures();
    if (architectures.isEmpty()) {
      throw ApiException.unavailable("no node responds", "try again");
    }
    if (!architectures.contains(image.architecture())) {
      throw ApiException.unprocessable(
          "the image is for %s, but the nodes are %s"
              .formatted(image.architecture(), String.join(" and ", architectures)),
          "build it with: docker build --platform linux/" + architectures.getFirst());
    }
    PushedImage.Missing missing = write(Optional.empty(), Optional.of(image));
    if (missing.chunks().isEmpty()) {
      context.recordEvent(
          request, EventType.IMAGE_PUSHED, EventSubject.CLUSTER, "pushed " + image.reference());
    }
    return missing;
  }

  public NoBody push(PushedImage.Chunk chunk) {
    write(Optional.of(chunk), Optional.empty());
    return NoBody.INSTANCE;
  }

  /** If the volume is not shared, every node that is up gets its own copy. */
  private PushedImage.Missing write(
      Optional<PushedImage.Chunk> chunk, Optional<PushedImage> image) {
    PlanningInput input = context.lastPass().input();
    VolumeSpec volume = LocalBindPlan.volume(input.spec());
    var call = AgentEndpoints.WRITE_IMAGE.call(new PushedImage.Write(volume.mount(), chunk, image));
    if (!(context.state().ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local)) {
      return context.askSwarmManager(input, call, "store the image");
    }
    Set<ContentHash> missing = new LinkedHashSet<>();
    for (NodeSpec node : input.spec().nodes().values()) {
      try {
        if (input.status(node.name()).isPresent()) {
          missing.addAll(context.agents().send(node, call).chunks());
        }
      } catch (IOException e) {
        throw ApiException.unavailable(
            "cannot store the image on " + node.name() + ": " + e.getMessage(), "try again");
      }
    }
    return new PushedImage.Missing(List.copyOf(missing));
  }

  public ImageList.Pruned prune(RequestContext request) {
    ImageList all = list();
    List<ImageReference> unused =
        all.distinct().stream()
            .filter(image -> image.pushedAt().plus(MIN_AGE).isBefore(context.clock().instant()))
            .map(ImageList.Image::name)
            .filter(name -> !all.used().contains(name))
            .toList();
    if (!unused.isEmpty() && !request.isSet(ApiParameters.DRY_RUN)) {
      load(unused);
      context.recordEvent(
          request,
          EventType.PUSHED_IMAGES_DELETED,
          EventSubject.CLUSTER,
          "deleted " + NameListFormatter.format(unused));
    }
    return new ImageList.Pruned(unused);
  }
}
