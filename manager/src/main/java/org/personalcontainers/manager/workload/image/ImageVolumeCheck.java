package org.personalcontainers.manager.workload.image;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.yaml.ImageVolumes;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.AnonymousVolumes;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;
import org.personalcontainers.manager.workload.stack.VolumePins;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Keeps a change from discarding data that no plan has shown as temporary. A running task has such
 * data if the volumes of its image were unknown when it was deployed. See ADR 94.
 *
 * @param unplanned the volumes with such data
 * @param silent the reachable nodes that have not listed their volumes
 */
public record ImageVolumeCheck(
    ApiContext context,
    StackName name,
    Optional<StackRevision> current,
    List<Unplanned> unplanned,
    Set<NodeName> silent) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** An anonymous volume with data, which the plan of its revision did not show. */
  public record Unplanned(NodeName node, ServiceName service, AnonymousVolumes.Volume volume) {
    String describe() {
      return "service %s has data in an anonymous volume at %s on %s"
          .formatted(service, volume.path(), node);
    }
  }

  /** Asks the reachable nodes, if the stack is running. */
  public static ImageVolumeCheck of(
      ApiContext context, StackName name, Optional<StackRevision> current) {
    List<Unplanned> found = new ArrayList<>();
    Set<NodeName> silent = new TreeSet<>();
    if (current.isPresent() && context.state().stacks().get(name) instanceof DesiredStack.Running) {
      PlanningInput input = context.lastPass().input();
      silent.addAll(input.statuses().keySet());
      context
          .agents()
          .sendToAll(input, AgentEndpoints.LIST_ANONYMOUS_VOLUMES.call(), TIMEOUT)
          .forEach((node, volumes) -> {
            silent.remove(node);
            found.addAll(unplanned(name, current.get(), node, volumes));
          });
    }
    return new ImageVolumeCheck(context, name, current, found, silent);
  }

  public static List<Unplanned> unplanned(
      StackName name, StackRevision revision, NodeName node, AnonymousVolumes reported) {
    List<Unplanned> found = new ArrayList<>();
    for (ServiceName service : revision.services().keySet()) {
      for (AnonymousVolumes.Volume volume : reported.volumes()) {
        if (volume.service().value().equals(name + "_" + service)) {
          ImageVolumes volumes = revision.imageVolumes();
          if (service(volumes, service)
              .filter(it -> !volumes.isListed(it, volume.path()))
              .isPresent()) {
            found.add(new Unplanned(node, service, volume));
          }
        }
      }
    }
    return found;
  }

  private static Optional<ComposeService> service(ImageVolumes volumes, ServiceName service) {
    return Optional.ofNullable(volumes.file().services().get(service));
  }

  /** Adds the paths to the images of the next revision, because a running task proves them. */
  public StackImages withFoundPaths(StackImages images, StackRevision next) {
    StackImages result = images;
    for (Unplanned found : unplanned) {
      String image = next.images().get(found.service());
      if (image != null) {
        ImageDetails details = result.find(image).orElse(ImageDetails.UNKNOWN);
        result = result.with(Map.of(image, details.withVolumes(List.of(found.volume().path()))));
      }
    }
    return result;
  }

  /** Returns records that make a new volume for such data a local one, on the node that has it. */
  public List<VolumePins.Entry> pins() {
    return unplanned.stream()
        .map(it ->
            new VolumePins.Entry(
                volumeName(it), name, StorageKind.LOCAL, Optional.of(it.node()), false))
        .toList();
  }

  private String volumeName(Unplanned found) {
    return ImageVolumes.volumeName(name, found.service(), found.volume().path());
  }

  /** Throws if stopping or restarting the stack would delete such data. */
  public void requireNoData() {
    requireResponses();
    if (!unplanned.isEmpty()) {
      throw wouldDelete(unplanned.getFirst());
    }
  }

  /** Only a task whose image is unknown can have such data. */
  private void requireResponses() {
    if (silent.isEmpty()) {
      return;
    }
    StackRevision revision = current.orElseThrow();
    Map<ServiceName, String> unknown = new TreeMap<>(revision.images());
    unknown.values().removeIf(revision.imageDetails()::hasKnownVolumes);
    if (unknown.isEmpty()) {
      return;
    }
    new StackStateLookup(context, name).checkObserved();
    for (StackTasks.Task task : new StackTaskLookup(context).list(name).tasks()) {
      if (task.isRunning()
          && unknown.containsKey(task.service())
          && task.node().filter(silent::contains).isPresent()) {
        throw ApiException.unavailable(
            "%s has not reported whether service %s has data in an anonymous volume; nothing was changed"
                .formatted(task.node().orElseThrow(), task.service()),
            "try again; if this continues, check that node's Docker daemon and agent");
      }
    }
  }

  private ApiException wouldDelete(Unplanned found) {
    return ApiException.conflict(
        found.describe() + ", which this change would delete; nothing was changed",
        "deploy the stack's current file again first; its plan keeps the data or lists it as temporary; for a Git source, revert the commit and run pcctl source sync SOURCE --force; to delete the data instead, remove the stack and deploy it again");
  }

  /** Returns what the plan of a removal must say. */
  public List<String> removalWarnings() {
    return unplanned.stream().map(found -> found.describe() + ", which is deleted").toList();
  }

  /**
   * Throws if the revision would lose data. Returns the warnings for its plan.
   *
   * @param isUnattended whether the revision is deployed before a user has seen the warnings
   */
  public List<String> validate(StackRevision next, boolean isUnattended) {
    requireResponses();
    ImageVolumes volumes = next.imageVolumes();
    List<String> warnings = new ArrayList<>(hiddenFileWarnings(next));
    for (ComposeService service : volumes.file().services().values()) {
      if (current
          .map(it -> it.images().get(service.name()))
          .filter(service.image()::equals)
          .isEmpty()) {
        requireKept(volumes, service);
        unknownImageWarning(next, service).ifPresent(warnings::add);
      }
    }
    SortedSet<String> added = new TreeSet<>(next.temporaryImageVolumes());
    current.ifPresent(it -> added.removeAll(it.temporaryImageVolumes()));
    added.removeIf(volumes.choices()::isExternal);
    added.forEach(source ->
        warnings.add(
            "%s is a temporary volume of the image, and is emptied whenever the task is replaced; to keep it, deploy with --storage %1$s=auto"
                .formatted(source)));
    current.stream()
        .flatMap(it -> it.imageDetails().keptVolumes().stream())
        .filter(source -> !next.imageDetails().keptVolumes().contains(source))
        .forEach(source ->
            warnings.add(
                "the stack no longer uses the volume that has the data of %s; that volume is not deleted, see pcctl volume ls"
                    .formatted(source)));
    for (Unplanned found : unplanned) {
      ComposeService service = service(volumes, found.service()).orElse(null);
      if (service == null || volumes.isTemporary(service, found.volume().path())) {
        if (isReplaced(found, next)) {
          if (isUnattended || next.causeKind() == StackRevision.CauseKind.IMAGE_UPDATE) {
            throw wouldDelete(found);
          }
          warnings.add(found.describe() + ", which is deleted");
        }
      } else if (canRename(found, next)) {
        warnings.add(
            "%s; it becomes local volume %s, and to let it fail over, run afterwards: pcctl volume move %2$s"
                .formatted(found.describe(), volumeName(found)));
      } else if (isReplaced(found, next)) {
        throw wouldDelete(found);
      }
    }
    return warnings;
  }

  /** A new volume covers what an earlier image has written to the mount above it. */
  private List<String> hiddenFileWarnings(StackRevision next) {
    SortedSet<String> added = new TreeSet<>(next.imageDetails().keptVolumes());
    current.ifPresent(it -> added.removeAll(it.imageDetails().keptVolumes()));
    unplanned.forEach(it -> added.remove(ImageVolumes.source(it.service(), it.volume().path())));
    return added.stream()
        .filter(source -> current.flatMap(it -> it.imageOf(source)).isPresent())
        .map(source ->
            source
                + " gets a new, empty volume, because the image declares one; any files that the service has at that path are hidden, but not deleted")
        .toList();
  }

  /** An automatic update or a rollback does not render the file, so it cannot add a volume. */
  private static void requireKept(ImageVolumes volumes, ComposeService service) {
    SortedSet<String> paths = volumes.toKeep(service);
    if (!paths.isEmpty()) {
      throw ApiException.conflict(
          "image %s keeps data in %s, for which service %s has no volume; nothing was changed"
              .formatted(service.image(), paths.first(), service.name()),
          "put this image into the stack's file and deploy that, which adds the volume");
    }
  }

  private static Optional<String> unknownImageWarning(StackRevision next, ComposeService service) {
    return next.imageDetails()
        .find(service.image())
        .filter(details -> details.volumes().isEmpty())
        .map(_ ->
            "the volumes that image %s declares cannot be read; if service %s writes to one, the status shows DATA_NOT_PERSISTENT"
                .formatted(service.image(), service.name()));
  }

  private boolean isReplaced(Unplanned found, StackRevision next) {
    return !Objects.equals(
        current.orElseThrow().services().get(found.service()),
        next.services().get(found.service()));
  }

  /** The data of several replicas cannot be merged. */
  private boolean canRename(Unplanned found, StackRevision next) {
    return found.node().equals(NamedVolumes.pins(next.stack(), name).get(volumeName(found)))
        && unplanned.stream().filter(it -> volumeName(it).equals(volumeName(found))).count() == 1;
  }

  /** Gives the data to the volumes that the revision adds for it. Call this before its commit. */
  public void saveData(StackRevision next) {
    for (Unplanned found : unplanned) {
      if (canRename(found, next)) {
        var rename = new AnonymousVolumes.Rename(found.volume().id(), name, volumeName(found));
        try {
          context
              .agents()
              .send(
                  context.state().spec().node(found.node()).orElseThrow(),
                  AgentEndpoints.RENAME_ANONYMOUS_VOLUME.call(rename),
                  TIMEOUT);
        } catch (IOException e) {
          throw ApiException.conflict(
              "%s, which cannot be saved: %s".formatted(found.describe(), e.getMessage()),
              "try again; or, to delete that data, remove the stack and deploy it again");
        }
      }
    }
  }
}
