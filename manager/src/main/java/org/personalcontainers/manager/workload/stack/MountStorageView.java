package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.api.workload.MountStorage.Kind;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.SystemPaths;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.yaml.ImageVolumes;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;

/** Describes where a revision keeps the data of each mount. */
public record MountStorageView(PlanningInput input, StackName stack) {
  public List<MountStorage> of(StackRevision revision) {
    ImageVolumes declared = revision.imageVolumes();
    ComposeFile file = declared.file();
    StorageChoices choices = declared.choices();
    List<MountStorage> all = new ArrayList<>();
    for (ComposeService service : file.services().values()) {
      for (int i = 0; i < service.resources().mounts().size(); i++) {
        ServiceMount mount = service.resources().mounts().get(i);
        all.add(
            VolumeMount.of(file, stack, service, i)
                .map(it -> describe(it, isOnOneNode(input, file, it, choices)))
                .orElseGet(() -> unmanaged(service, mount)));
      }
      declared.unmounted(service).forEach(path -> all.add(temporary(service, path)));
    }
    return all;
  }

  private static MountStorage unmanaged(ComposeService service, ServiceMount mount) {
    if (mount instanceof ServiceMount.HostBind(String source, String target, _)
        && mount.share().isPresent()) {
      return new MountStorage(
          service.name(), target, Kind.NAS, source, Optional.empty(), Optional.of(true));
    }
    return mount instanceof ServiceMount.HostBind(String source, String target, _)
        ? new MountStorage(
            service.name(), target, Kind.HOST, source, Optional.empty(), Optional.empty())
        : temporary(service, mount.target());
  }

  private static MountStorage temporary(ComposeService service, String path) {
    return new MountStorage(
        service.name(), path, Kind.TEMPORARY, "", Optional.empty(), Optional.of(false));
  }

  /** Returns whether the service writes data to a path outside the cluster's volumes. */
  public static boolean isOnOneNode(
      PlanningInput input, ComposeFile file, VolumeMount mount, StorageChoices choices) {
    return mount
            .directory()
            .map(HostPath::value)
            .filter(path -> !SystemPaths.contains(path) && !choices.isExternal(path))
            .isPresent()
        && sharedVolume(input, mount).isEmpty()
        && mount.mount().share().isEmpty()
        && !mount.isReadOnly();
  }

  MountStorage describe(VolumeMount mount) {
    return describe(mount, false);
  }

  private MountStorage describe(VolumeMount mount, boolean isOnOneNode) {
    if (mount.mount().share().isPresent()) {
      return unmanaged(mount.service(), mount.mount());
    }
    Optional<VolumeSpec> shared = sharedVolume(input, mount);
    Kind kind =
        switch (mount.kind()) {
          case BLOCK -> Kind.BLOCK;
          case SHARED -> shared.isPresent() ? Kind.SHARED : Kind.HOST;
          case LOCAL ->
              mount.definition() == VolumeMount.Definition.MANAGED || mount.location().isPresent()
                  ? Kind.LOCAL
                  : Kind.EXTERNAL;
        };
    Optional<Boolean> survives =
        switch (kind) {
          case BLOCK -> blockStore().map(store -> isReplicated(input, store));
          case SHARED -> shared.map(volume -> isReplicated(input, volume));
          case LOCAL, TEMPORARY -> Optional.of(false);
          case HOST -> isOnOneNode ? Optional.of(false) : Optional.empty();
          case EXTERNAL, NAS -> Optional.empty();
        };
    return new MountStorage(
        mount.service().name(),
        mount.mount().target(),
        kind,
        mount.directory().map(HostPath::value).orElse(mount.volume()),
        isOnOneNode
            ? NamedVolumes.node(mount.service())
            : mount.location().flatMap(VolumeLocation::node),
        survives);
  }

  /** A store that this deployment adds gets the replicas of the default volume. */
  private Optional<VolumeSpec> blockStore() {
    StorageSpec storage = input.spec().storage();
    return Optional.ofNullable(storage.volumes().get(BlockVolumeName.STORE))
        .or(storage::defaultVolume);
  }

  /** Returns the cluster volume that contains the source of a bind mount. */
  public static Optional<VolumeSpec> sharedVolume(PlanningInput input, VolumeMount mount) {
    return input.spec().storage().sharedVolumes().stream()
        .filter(
            volume -> mount.directory().filter(path -> path.isWithin(volume.mount())).isPresent())
        .findFirst();
  }

  public static boolean isReplicated(PlanningInput input, VolumeSpec volume) {
    return volume.replicas() > 1
        && !(input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local);
  }
}
