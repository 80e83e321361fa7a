package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.StandbyStatus.ImageState;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.MountStorageView;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * The cluster's part of an import from a Compose host. The stack cannot start while the import is
 * pending, so the client may start the source again for exactly that long.
 */
public record ComposeImport(ApiContext context, StackName name) {
  /** Returns empty unless the request belongs to an import. */
  public static Optional<PendingImport> requested(RequestContext request) {
    return request
        .query(ApiParameters.IMPORT_SOURCE)
        .map(source ->
            FormValues.field(
                "source",
                () ->
                    new PendingImport(
                        source, request.query(ApiParameters.IMPORT_ATTEMPT).orElse(""))));
  }

  public static PendingImport required(RequestContext request) {
    return requested(request)
        .orElseThrow(
            () -> ApiException.badRequest("the source is missing", "pass source and attempt"));
  }

  /** Throws unless the attempt is the latest one of a pending import. */
  public static void requireCurrent(ClusterState state, StackName name, PendingImport attempt) {
    if (!state.pendingImport(name).equals(Optional.of(attempt))) {
      throw ApiException.conflict(
          "another command has taken over the import of stack "
              + name
              + ", or has removed the stack",
          "run only one import of a project at a time");
    }
  }

  /** Throws unless the attempt can create the stack, or change it. */
  static void requireAvailable(ClusterState state, StackName name, PendingImport attempt) {
    if (state.pendingImport(name).isPresent()) {
      requireCurrent(state, name, attempt);
    } else if (Optional.ofNullable(state.stacks().get(name))
        .flatMap(StackStateLookup::content)
        .isPresent()) {
      throw exists(name);
    }
  }

  private static ApiException exists(StackName name) {
    return ApiException.conflict(
        "stack \"" + name + "\" already exists", "choose another name with --name");
  }

  /** Returns whether an import may write to the mount, because it belongs to the stack alone. */
  public static boolean isOwn(ClusterSpec spec, StackName name, VolumeMount mount) {
    return mount.directory().isEmpty()
        ? mount.definition() == VolumeMount.Definition.MANAGED
        : LocalBindPlan.directory(spec, name).filter(mount.directory().get()::isWithin).isPresent();
  }

  public DeployStackResult begin(
      RequestContext request, DeployStackRequest file, Predicate<DataLocation.Shared> exists)
      throws InterruptedException {
    context.lastPass();
    PendingImport attempt = required(request);
    StackStateLookup lookup = new StackStateLookup(context, name);
    // A dry run does not take over an interrupted import.
    if (!request.isDryRun() || context.state().pendingImport(name).isEmpty()) {
      requireAvailable(context.state(), name, attempt);
    }
    if (lookup.observed().isPresent() || context.state().spec().stacks().containsKey(name)) {
      throw exists(name);
    }
    return new StackDeployer(context, name)
        .deploy(
            file,
            Optional.empty(),
            false,
            revision -> {
              requireNoData(lookup, revision, exists);
              requireHostPaths(revision);
            },
            request);
  }

  /** The copy would replace the data that a removed stack has left. */
  private void requireNoData(
      StackStateLookup lookup, StackRevision revision, Predicate<DataLocation.Shared> exists) {
    ClusterState state = context.state();
    StackData data = new StackData(state, StackRepository.of(context));
    List<String> begun =
        lookup.currentRevision().stream()
            .flatMap(it -> NamedVolumes.mounts(it.stack(), name).stream())
            .filter(mount -> isOwn(state.spec(), name, mount))
            .map(VolumeMount::volume)
            .toList();
    for (VolumeMount mount : NamedVolumes.mounts(revision.stack(), name)) {
      Optional<DataLocation> location =
          data.location(mount)
              .filter(_ -> isOwn(state.spec(), name, mount) && !begun.contains(mount.volume()));
      if (location
          .filter(it ->
              hasData(it, exists) || data.users(it).stream().anyMatch(user -> !user.equals(name)))
          .isPresent()) {
        throw ApiException.conflict(
            "the import would overwrite " + location.get().description(),
            "choose another stack name with --name, or delete that data: pcctl volume rm "
                + mount.directory().map(HostPath::value).orElse(mount.volume()));
      }
    }
  }

  /** Swarm would reject the task only after the source has stopped. */
  private void requireHostPaths(StackRevision revision) {
    VolumePlacement placement = VolumePlacement.of(context, _ -> false);
    for (VolumeMount mount : NamedVolumes.mounts(revision.stack(), name)) {
      Collection<DirectorySpace> found =
          mount
              .directory()
              .filter(_ -> MountStorageView.sharedVolume(placement.input(), mount).isEmpty())
              .map(path -> placement.measure().apply(path).values())
              .orElse(List.of());
      if (!found.isEmpty() && found.stream().noneMatch(it -> it.exists().orElse(true))) {
        throw ApiException.conflict(
            "service %s mounts %s, which is not copied and exists on no node"
                .formatted(mount.service().name(), mount.directory().orElseThrow()),
            "provide it on the nodes, or remove the mount from the project");
      }
    }
  }

  private boolean hasData(DataLocation location, Predicate<DataLocation.Shared> exists) {
    return switch (location) {
      case DataLocation.Block block ->
          context.state().ledger().blocks().volume(block.name()).isPresent();
      case DataLocation.Shared shared -> exists.test(shared);
      case DataLocation.Local(String volume, NodeName node) ->
          Optional.ofNullable(context.dockerVolumes(context.lastPass().input(), false).get(node))
              .orElseThrow(() ->
                  ApiException.unavailable(node + " is unreachable", "try again when it responds"))
              .volumes()
              .stream()
              .anyMatch(it -> it.name().equals(volume));
    };
  }

  public NoBody resume(RequestContext request) throws InterruptedException {
    PendingImport attempt = required(request);
    context.change(state -> {
      if (state.pendingImport(name).filter(it -> it.source().equals(attempt.source())).isEmpty()) {
        throw ApiException.conflict(
            "stack %s has no pending import from %s".formatted(name, attempt.source()),
            "to list stacks, run: pcctl stack ls");
      }
      return new Proposal.Accepted(state.withImport(name, Optional.of(attempt)));
    });
    return NoBody.INSTANCE;
  }

  public NoBody finish(RequestContext request) throws InterruptedException {
    PendingImport attempt = required(request);
    context.changeReadingStore(state -> {
      requireCurrent(state, name, attempt);
      return new Proposal.Accepted(
          state.withImport(name, Optional.empty()),
          List.of(StackRepository.of(context).writeFinishedImport(name, attempt)));
    });
    return NoBody.INSTANCE;
  }

  public ImportMessages.Status status() {
    PlanningInput input = context.lastPass().input();
    List<ImageReference> pulling = new ArrayList<>();
    SortedMap<String, String> errors = new TreeMap<>();
    for (ImageReference image : images()) {
      List<StandbyStatus.Image> states =
          input.spec().nodes().keySet().stream()
              .filter(node -> input.member(node).isPresent())
              .flatMap(node -> input.status(node).stream())
              .map(status -> status.standby().map(it -> it.images().get(image.value())))
              .map(state -> state.orElse(StandbyStatus.Image.of(ImageState.PULLING)))
              .toList();
      if (states.stream()
          .anyMatch(it -> it.state() != ImageState.PRESENT && it.state() != ImageState.FAILED)) {
        pulling.add(image);
      } else if (states.stream().noneMatch(it -> it.state() == ImageState.PRESENT)) {
        errors.put(
            image.value(),
            states.stream()
                .flatMap(it -> it.error().stream())
                .findFirst()
                .orElse("no node responds"));
      }
    }
    return new ImportMessages.Status(
        context.state().pendingImport(name).map(PendingImport::source),
        new StackStateLookup(context, name).currentContent().isPresent(),
        pulling,
        errors,
        StackRepository.of(context).finishedImport(name).map(PendingImport::attempt));
  }

  /** Returns the images that the nodes pull while the source still runs. */
  public List<ImageReference> images() {
    return context
        .state()
        .pendingImport(name)
        .flatMap(_ -> new StackStateLookup(context, name).currentRevision())
        .stream()
        .flatMap(revision -> revision.renderedServices().images().values().stream())
        .flatMap(image -> ImageReference.parse(image).stream())
        .distinct()
        .toList();
  }
}
