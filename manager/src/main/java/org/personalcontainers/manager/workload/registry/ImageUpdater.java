package org.personalcontainers.manager.workload.registry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.deploy.ServiceOverrider;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Finds newer images for the services of one stack, and deploys them as a new revision. */
public record ImageUpdater(ApiContext context, StackName name) {

  /**
   * An image that is checked for updates.
   *
   * @param image as in the revision, so usually without a digest before the first update
   * @param settings empty if the services have no automatic updates
   */
  record Target(ImageReference image, Optional<AutoUpdate> settings) {
    UpdatePolicy policy() {
      return settings.map(AutoUpdate::policy).orElse(UpdatePolicy.DIGEST);
    }
  }

  /** Groups the services, because a server and its worker must get the same image together. */
  static Map<Target, List<ServiceName>> targets(StackRevision revision) {
    Map<Target, List<ServiceName>> targets = new LinkedHashMap<>();
    RenderedServices.parse(revision.stack().compose()).stream()
        .flatMap(rendered -> rendered.file().services().values().stream())
        .forEach(service ->
            ImageReference.parse(service.image())
                .filter(ImageReference::hasTag)
                .map(image -> new Target(image, AutoUpdate.of(service.metadata().deployLabels())))
                .ifPresent(target ->
                    targets.computeIfAbsent(target, _ -> new ArrayList<>()).add(service.name())));
    return targets;
  }

  /** Updates all services once, including those without a policy. */
  public DeployStackResult updateNow(RequestContext request) throws InterruptedException {
    Optional<ContentHash> before = new StackStateLookup(context, name).currentContent();
    StackRevision revision = new ServiceOverrider(context, name).next(request);
    Map<Target, List<ServiceName>> targets = targets(revision);
    if (targets.isEmpty()) {
      throw ApiException.unprocessable(
          "the image of \"" + name + "\" is pinned to a digest and has no tag to follow",
          "deploy an image with a tag");
    }
    Map<ServiceName, ImageReference> images = new TreeMap<>();
    targets.forEach((target, services) ->
        findUpdate(target, services)
            .ifPresent(image -> services.forEach(service -> images.put(service, image))));
    for (ImageReference image : images.values()) {
      if (isRolledBack(image)) {
        throw ApiException.conflict(
            "the newest image was deployed before and rolled back: " + image.abbreviated(),
            "push a fixed image, or deploy this one explicitly: " + image);
      }
    }
    return deploy(images, before, request);
  }

  /**
   * Returns the newest image unless the services have it already.
   *
   * @throws ApiException if the registry cannot be queried
   */
  Optional<ImageReference> findUpdate(Target target, List<ServiceName> services) {
    ImageReference current = target.image();
    if (!(send(
            current, new RegistryRequest.FindLatest(current, target.policy(), credential(current)))
        instanceof RegistryResponse.Latest(ImageReference latest))) {
      throw ApiException.unavailable("unexpected response from the agent", "upgrade all nodes");
    }
    boolean isCurrent =
        latest.tag().equals(current.tag())
            && services.stream()
                .map(service -> current.digest().or(() -> runningDigest(service, current)))
                // An image that could not be pinned is updated once, but not reported as outdated.
                .allMatch(digest ->
                    digest.isEmpty()
                        ? target.policy() == UpdatePolicy.NOTIFY
                        : digest.equals(latest.digest()));
    return isCurrent ? Optional.empty() : Optional.of(latest);
  }

  private Optional<String> runningDigest(ServiceName service, ImageReference image) {
    return new StackStateLookup(context, name)
        .observed()
        .map(stack -> stack.services().get(service))
        .flatMap(ServiceStatus::pinnedImage)
        .filter(running -> running.name().equals(image.name()))
        .flatMap(ImageReference::digest);
  }

  private Optional<RegistryCredential> credential(ImageReference image) {
    return RegistryCredential.find(
        RegistryLoginRecord.credentials(context.cluster().documents()), image.value());
  }

  private RegistryResponse send(ImageReference image, RegistryRequest request) {
    RegistryResponse response = context.queryRegistry(context.lastPass().input(), request);
    if (response instanceof RegistryResponse.Failed failed) {
      throw ApiException.unprocessable(
          "cannot check " + image.withoutDigest() + ": " + failed.problem(image.registry()),
          failed.remedy(image.registry()));
    }
    return response;
  }

  /**
   * Inspects the images first, so that the agent can explain a failed pull.
   *
   * @param before the stack's content when the images were chosen
   */
  DeployStackResult deploy(
      Map<ServiceName, ImageReference> images, Optional<ContentHash> before, RequestContext request)
      throws InterruptedException {
    List<ImageReference> distinct = images.values().stream().distinct().toList();
    if (!request.isDryRun()) {
      distinct.forEach(image -> send(image, new RegistryRequest.Inspect(image, credential(image))));
    }
    checkUnchanged(before);
    Map<ServiceName, ServiceOverride> changes = new TreeMap<>();
    images.forEach(
        (service, image) -> changes.put(service, ServiceOverride.ofImage(image.value())));
    String text =
        distinct.stream().map(ImageReference::abbreviated).collect(Collectors.joining(", "));
    ServiceOverrider overrider = new ServiceOverrider(context, name);
    Optional<Integer> replaced = overrider.effectiveNumber();
    Map<ServiceName, ServiceOverride> previous = unrecordedDigests(overrider.next(request), images);
    DeployStackResult result =
        overrider.apply(
            changes, StackRevision.CauseKind.IMAGE_UPDATE, "update image to " + text, request);
    if (result.outcome() == ApplySpecResult.Outcome.CHANGED && !images.isEmpty()) {
      context.recordEvent(
          request,
          EventType.IMAGE_UPDATED,
          EventSubject.Kind.STACK.named(name),
          "%s stack %s (%s) to %s"
              .formatted(
                  result.pull().isPresent() ? "started to update" : "updated",
                  name,
                  NameListFormatter.format(List.copyOf(images.keySet())),
                  text));
      if (replaced.isPresent() && !previous.isEmpty()) {
        overrider.recordImages(replaced.get(), previous);
      }
    }
    return result;
  }

  /** Returns the running digests of the services whose tag has moved and has no digest yet. */
  private Map<ServiceName, ServiceOverride> unrecordedDigests(
      StackRevision revision, Map<ServiceName, ImageReference> updates) {
    Map<ServiceName, String> stored = revision.renderedServices().images();
    Map<ServiceName, ServiceOverride> digests = new TreeMap<>();
    updates.forEach((service, update) ->
        Optional.ofNullable(stored.get(service))
            .flatMap(ImageReference::parse)
            .filter(image -> image.digest().isEmpty() && image.tag().equals(update.tag()))
            .flatMap(
                image -> runningDigest(service, image).map(digest -> image.value() + "@" + digest))
            .ifPresent(image -> digests.put(service, ServiceOverride.ofImage(image))));
    return digests;
  }

  /** A registry request can take long, and an update must not undo a deployment in that time. */
  private void checkUnchanged(Optional<ContentHash> content) {
    if (!new StackStateLookup(context, name).currentContent().equals(content)) {
      throw ApiException.conflict("stack \"" + name + "\" was changed concurrently", "try again");
    }
  }

  boolean isRolledBack(ImageReference image) {
    return ImageUpdateRecord.load(context.cluster().documents(), name)
        .withRolledBack(rolledBackDigests())
        .isRolledBack(image);
  }

  /**
   * Returns the updates in the stored revisions that the health gate or a user rolled back. The
   * controller saves them, because revisions are evicted.
   */
  Set<String> rolledBackDigests() {
    StackRepository repository = StackRepository.of(context);
    Set<String> digests = new TreeSet<>();
    repository.rolledBack(name).stream()
        .filter(revision -> revision.causeKind() == StackRevision.CauseKind.IMAGE_UPDATE)
        .forEach(revision -> digests.addAll(digests(revision)));
    List<StackRevision> revisions = repository.revisions(name);
    if (revisions.size() > 1
        && revisions.getFirst().causeKind() == StackRevision.CauseKind.ROLLBACK) {
      digests.addAll(digests(revisions.get(1)));
    }
    if (!digests.isEmpty()) {
      // A revision also has the earlier updates of its other services.
      new StackStateLookup(context, name)
          .currentContent()
          .flatMap(content -> repository.current(name, content))
          .ifPresent(current -> digests.removeAll(digests(current)));
    }
    return digests;
  }

  private static Set<String> digests(StackRevision revision) {
    return revision.overrides().values().stream()
        .flatMap(change ->
            change.image().flatMap(ImageReference::parse).flatMap(ImageReference::digest).stream())
        .collect(Collectors.toSet());
  }
}
