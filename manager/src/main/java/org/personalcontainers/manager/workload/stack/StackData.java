package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiException;

/** Finds the data that the running and the stopped stacks use. */
public record StackData(ClusterState state, StackRepository repository) {
  /** One mount of a stack. */
  public record Use(StackName stack, VolumeMount mount) {}

  /** Includes the revisions that a deployment can still return to. */
  public List<Use> uses() {
    List<Use> uses = new ArrayList<>();
    state
        .stacks()
        .forEach((stack, desired) -> {
          List<StackRevision> revisions = new ArrayList<>();
          StackStateLookup.content(desired)
              .flatMap(content -> repository.current(stack, content))
              .ifPresent(revisions::add);
          if (desired instanceof DesiredStack.Running run && !run.hasPassed()) {
            Stream.of(run.lastGoodRevision(), run.gate().flatMap(HealthGate::fallback))
                .flatMap(number -> number.flatMap(it -> repository.find(stack, it)).stream())
                .forEach(revisions::add);
          }
          revisions.stream()
              .flatMap(revision -> NamedVolumes.mounts(revision.stack(), stack).stream())
              .forEach(mount -> uses.add(new Use(stack, mount)));
        });
    return uses;
  }

  /** Returns the mounts of a volume, or of the directory at a path. */
  public List<Use> find(String name) {
    Optional<DataLocation> directory = directory(name);
    return uses().stream()
        .filter(use ->
            use.mount().volume().equals(name)
                || (directory.isPresent() && directory.equals(location(use.mount()))))
        .toList();
  }

  /** Returns empty for a volume that is not pinned, and for a path outside the shared volumes. */
  public Optional<DataLocation> location(VolumeMount mount) {
    return switch (mount.kind()) {
      case BLOCK -> NamedVolumes.blockName(mount.volume()).map(DataLocation.Block::new);
      case LOCAL ->
          mount
              .location()
              .flatMap(VolumeLocation::node)
              .filter(_ -> DataLocation.Local.isValidName(mount.volume()))
              .map(node -> new DataLocation.Local(mount.volume(), node));
      case SHARED -> mount.directory().flatMap(path -> directory(path.value()));
    };
  }

  /** Returns empty unless the text is a path in a shared volume. */
  public Optional<DataLocation> directory(String text) {
    try {
      HostPath path = new HostPath(text.replaceFirst("/$", ""));
      return state.spec().storage().sharedVolumes().stream()
          .filter(volume -> path.isBelow(volume.mount()))
          .findFirst()
          .map(volume -> new DataLocation.Shared(volume.mount(), path));
    } catch (InvalidValueException notAPath) {
      return Optional.empty();
    }
  }

  /** Returns the stacks that mount the data, or that are moving it. */
  public List<StackName> users(DataLocation data) {
    return Stream.concat(
            uses().stream().filter(use -> reaches(use.mount(), data)).map(Use::stack),
            state.ledger().operations().running(DataTask.MoveData.class).stream()
                .filter(move -> move.locations().stream().anyMatch(it -> overlap(it, data)))
                .map(DataTask.MoveData::stack))
        .distinct()
        .toList();
  }

  /** Throws while an operation moves or deletes data of the stack, or data that it would mount. */
  public void checkNoOperation(StackName stack, RenderedStack rendered) {
    for (Operation operation : state.ledger().operations().running()) {
      boolean isOwn = operation.task().scope().equals(new OperationScope.OfStack(stack));
      boolean conflicts =
          switch (operation.task()) {
            case DataTask task ->
                isOwn
                    || NamedVolumes.mounts(rendered, stack).stream()
                        .anyMatch(
                            mount -> task.locations().stream().anyMatch(it -> reaches(mount, it)));
            case WorkloadTask.Backup task -> isOwn && task.changesStack();
            case WorkloadTask.PullImages _ -> isOwn;
            default -> false;
          };
      if (conflicts) {
        throw ApiException.conflict(
            "cannot change stack \"%s\" during operation %s (%s)"
                .formatted(stack, operation.id(), operation.task().description()),
            "wait for it, or run: pcctl operation cancel " + operation.id());
      }
    }
  }

  /** Throws during an import, and from when a restore begins to write until one has succeeded. */
  public void requireCompleteData(StackName stack) {
    PendingImport pending = state.pendingImport(stack).orElse(null);
    if (pending != null) {
      throw ApiException.conflict(
          "stack %s is being imported from %s, and has only a part of its data"
              .formatted(stack, pending.source()),
          "wait for pcctl stack import, or repeat it if it was interrupted");
    }
    DesiredStack.PartialData partial = state.partialData(stack).orElse(null);
    if (partial != null) {
      throw ApiException.conflict(
          "operation %s has restored only a part of the data of stack %s"
              .formatted(partial.operation(), stack),
          "when it has ended, repeat it: pcctl backup restore " + stack);
    }
  }

  /** A mount of a whole shared volume, as in a file browser, does not count. */
  private boolean reaches(VolumeMount mount, DataLocation data) {
    return location(mount)
        .map(own -> overlap(own, data))
        .orElse(
            mount.kind() == StorageKind.LOCAL
                && data instanceof DataLocation.Local local
                && local.name().equals(mount.volume()));
  }

  public static boolean overlap(DataLocation first, DataLocation second) {
    if (first instanceof DataLocation.Shared one && second instanceof DataLocation.Shared other) {
      return one.path().isWithin(other.path()) || other.path().isWithin(one.path());
    }
    return first.equals(second);
  }

  /** Returns the local volumes that would be block volumes if they were new. */
  public List<String> convertibleVolumes() {
    return uses().stream()
        .filter(
            use -> use.mount().kind() == StorageKind.LOCAL && use.mount().location().isPresent())
        .filter(use -> use.mount().definition() == VolumeMount.Definition.MANAGED && !optsOut(use))
        .map(use -> use.mount().volume())
        .filter(_ -> state.spec().storage().blockVolumes().orElse(true))
        .distinct()
        .toList();
  }

  /** Only the source file has the value of {@code x-storage}. */
  private boolean optsOut(Use use) {
    StackRevision revision = repository.revisions(use.stack()).getFirst();
    VariableValues values =
        VariableValues.merge(
            revision.specSettings().values(),
            revision.values(),
            VariableValues.builtIn(use.stack()));
    return ComposeYaml.parseStored(revision.file(), revision.text(), values)
            instanceof ComposeParseResult.Parsed(var file, _)
        && VolumeMount.all(file, use.stack()).stream()
            .filter(mount -> mount.volume().equals(use.mount().volume()))
            .anyMatch(mount -> mount.requested().equals(Optional.of(StorageKind.LOCAL)));
  }
}
