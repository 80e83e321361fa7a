package org.personalcontainers.manager.workload.placement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.NamedVolumes.Group;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.compose.yaml.VolumeMount.Definition;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Chooses the kind of storage for each volume of one deployment. Existing data keeps its kind,
 * whatever the file says.
 */
final class StorageKindSelector {
  /** A missing path with such a name is a file that the user has yet to create. */
  private static final Pattern FILE_NAME =
      Pattern.compile(".*\\.(cfg|conf|env|ini|json|toml|txt|xml|ya?ml)");

  private final VolumePlacement placement;
  private final StackName stack;
  private final ComposeFile file;
  private final List<VolumeMount> mounts;
  private final List<VolumeMount> previous;
  private final List<String> warnings;

  /**
   * Creates a selector that adds to the warnings.
   *
   * @param previous the mounts of the stack's previous revision
   */
  StorageKindSelector(
      VolumePlacement placement,
      StackName stack,
      ComposeFile file,
      List<VolumeMount> previous,
      List<String> warnings) {
    this.placement = placement;
    this.stack = stack;
    this.file = file;
    this.mounts = VolumeMount.all(file, stack);
    this.previous = previous;
    this.warnings = warnings;
  }

  /**
   * Returns the kind of each volume.
   *
   * @param withoutContent the directories for which the user has no files to upload
   */
  Map<String, StorageKind> select(Set<HostPath> withoutContent) {
    Map<String, StorageKind> kinds = new TreeMap<>();
    for (VolumeMount mount : mounts) {
      if (!kinds.containsKey(mount.volume())) {
        Group group =
            new Group(
                mounts.stream().filter(other -> other.volume().equals(mount.volume())).toList());
        StorageKind kind =
            existingKind(mount)
                .map(existing -> keep(mount, group, existing))
                .orElseGet(() ->
                    mount.directory().isPresent()
                        ? forDirectory(mount, group, withoutContent)
                        : forVolume(mount, group));
        if (kind != StorageKind.SHARED
            && group.mounts().stream()
                .anyMatch(other -> !other.directory().equals(mount.directory()))) {
          throw ApiException.unprocessable(
              "two different mounts would both use volume " + mount.volume(),
              "rename one of their directories");
        }
        if (kind != StorageKind.SHARED) {
          requireNoNewNesting(mount);
        }
        kinds.put(mount.volume(), kind);
      }
    }
    return kinds;
  }

  /** The other mount would be a directory on the shared volume, which has none of the files. */
  private void requireNoNewNesting(VolumeMount mount) {
    for (VolumeMount other : mounts) {
      if (mount.isNestedWith(other)
          && previous.stream().noneMatch(old -> old.volume().equals(other.volume()))) {
        throw ApiException.unprocessable(
            "%s:%s would not see the files of volume %s, whose directory is above or below its own"
                .formatted(other.service().name(), other.mount().target(), mount.volume()),
            "first run: pcctl volume move " + mount.volume() + " --to shared");
      }
    }
  }

  /** The stack's own record comes first, because a move keeps its source for some time. */
  private Optional<StorageKind> existingKind(VolumeMount mount) {
    String volume = mount.volume();
    List<VolumePins.Entry> records =
        placement.records().stream().filter(entry -> entry.volume().equals(volume)).toList();
    Stream<StorageKind> own =
        Stream.concat(
            records.stream()
                .filter(entry -> entry.stack().equals(stack))
                .map(VolumePins.Entry::kind),
            previous.stream().filter(old -> old.volume().equals(volume)).map(VolumeMount::kind));
    Stream<StorageKind> others =
        Stream.concat(
            records.stream().map(VolumePins.Entry::kind).filter(kind -> kind != StorageKind.SHARED),
            NamedVolumes.blockName(volume)
                .flatMap(placement.input().ledger().blocks()::volume)
                .map(_ -> StorageKind.BLOCK)
                .stream());
    return Stream.concat(own, others.filter(_ -> mount.directory().isEmpty())).findFirst();
  }

  private StorageKind keep(VolumeMount mount, Group group, StorageKind kind) {
    boolean asksForDockerVolume =
        mount.definition() == Definition.EXTERNAL || mount.definition() == Definition.CUSTOM;
    Optional<StorageKind> wanted = requested(mount).filter(other -> other != kind);
    if (wanted.isPresent()
        || (asksForDockerVolume && kind != StorageKind.LOCAL)
        || (kind == StorageKind.BLOCK && needsSeveralNodes(group))) {
      warnings.add(
          "volume %s stays a %s volume although the file asks for another kind, because it may have data; to change its kind, run: pcctl volume move %1$s --to %3$s"
              .formatted(
                  mount.volume(), kind.keyword(), wanted.orElse(StorageKind.LOCAL).keyword()));
    }
    return kind;
  }

  /** Returns the kind that the file or the user asks for. */
  private Optional<StorageKind> requested(VolumeMount mount) {
    HostPath directory = new HostPath("/services/" + stack);
    return mount
        .requested()
        .or(() ->
            StorageChoices.of(file.values()).bindKinds().entrySet().stream()
                .filter(it ->
                    VolumeMount.nameOf(stack, it.getKey().within(directory)).equals(mount.volume()))
                .map(Map.Entry::getValue)
                .findFirst());
  }

  /** An app that writes to a new directory most likely keeps a database there. */
  private StorageKind forDirectory(VolumeMount mount, Group group, Set<HostPath> withoutContent) {
    HostPath directory = mount.directory().orElseThrow();
    Optional<StorageKind> requested = requested(mount);
    boolean isForData =
        withoutContent.contains(directory)
            && !FILE_NAME.matcher(directory.value()).matches()
            && !group.mounts().stream().allMatch(VolumeMount::isReadOnly)
            && group.services().stream()
                .allMatch(user -> new RenderedServices(file).replicas(user).orElse(1) <= 1);
    StorageKind wanted = requested.orElse(isForData ? StorageKind.BLOCK : StorageKind.SHARED);
    if (wanted == StorageKind.SHARED) {
      return wanted;
    }
    Optional<String> obstacle =
        Optional.of("the stack also mounts a directory above or below it")
            .filter(_ -> mounts.stream().anyMatch(mount::isNestedWith))
            .or(() -> clusterObstacle().filter(_ -> wanted == StorageKind.BLOCK))
            .or(() -> fileObstacle(mount, group))
            .or(() ->
                Optional.of(
                        "it may have files; to move them after this deployment, run: pcctl volume move %s --to %s"
                            .formatted(mount.volume(), wanted.keyword()))
                    .filter(_ ->
                        !withoutContent.contains(directory)
                            || !placement.isAbsent().test(directory)));
    obstacle
        .filter(_ -> requested.isPresent())
        .ifPresent(
            reason -> warnings.add(directory + " stays on the shared volume, because " + reason));
    return obstacle.isEmpty() ? wanted : StorageKind.SHARED;
  }

  private StorageKind forVolume(VolumeMount mount, Group group) {
    StorageKind wanted = mount.requested().orElse(StorageKind.BLOCK);
    if (mount.definition() != Definition.MANAGED || wanted == StorageKind.LOCAL) {
      return StorageKind.LOCAL;
    }
    if (wanted == StorageKind.BLOCK && !canBeBlock(mount, group)) {
      return StorageKind.LOCAL;
    }
    SortedMap<NodeName, DockerVolumes> found = placement.existing().get();
    if (found.values().stream()
        .flatMap(node -> node.volumes().stream())
        .anyMatch(volume -> volume.name().equals(mount.volume()))) {
      return keep(mount, group, StorageKind.LOCAL);
    }
    PlanningInput input = placement.input();
    // A node that is not in the swarm has run none of its tasks.
    Optional<NodeName> unchecked =
        input.spec().nodes().keySet().stream()
            .filter(node ->
                !found.containsKey(node)
                    && (input.swarm().isEmpty() || input.member(node).isPresent()))
            .findFirst();
    if (unchecked.isEmpty()) {
      return wanted;
    }
    if (mount.requested().isPresent()) {
      throw ApiException.conflict(
          "cannot create %s as a %s volume: %s is unreachable and may have data in a local volume of that name"
              .formatted(mount.volume(), wanted.keyword(), unchecked.get()),
          "try again when that node responds, or remove x-storage to get a local volume");
    }
    warnings.add(
        "volume %s is local and does not survive the loss of its node, because %s is unreachable; when it is back, run: pcctl volume move %1$s"
            .formatted(mount.volume(), unchecked.get()));
    return StorageKind.LOCAL;
  }

  /** The same file must also work on a cluster without block volumes. */
  private boolean canBeBlock(VolumeMount mount, Group group) {
    Optional<String> inFile = fileObstacle(mount, group);
    Optional<String> inCluster = clusterObstacle();
    if (mount.requested().isPresent()) {
      if (inFile.isPresent()) {
        throw ApiException.unprocessable(
            "volume %s cannot be a block volume: %s".formatted(mount.volume(), inFile.get()),
            "set x-storage: shared for one directory on all nodes, or local for one volume on each");
      }
      inCluster.ifPresent(reason ->
          warnings.add(
              "volume %s is local instead of a block volume, because %s"
                  .formatted(mount.volume(), reason)));
    }
    return inFile.isEmpty() && inCluster.isEmpty();
  }

  private Optional<String> fileObstacle(VolumeMount mount, Group group) {
    if (needsSeveralNodes(group)) {
      return Optional.of("tasks on several nodes use it");
    }
    if (!placement.hasNodeFor(group)) {
      return Optional.of("no node is known to satisfy the constraints of all its services");
    }
    return NamedVolumes.blockName(mount.volume()).isEmpty()
        ? Optional.of("its name is too long, or does not end with a letter or digit")
        : Optional.empty();
  }

  private boolean needsSeveralNodes(Group group) {
    return group.mounts().stream()
        .anyMatch(mount -> ComposeYaml.needsSeveralNodes(file, mount.service()));
  }

  private Optional<String> clusterObstacle() {
    return VolumePlacement.blockVolumeObstacle(placement.input());
  }
}
