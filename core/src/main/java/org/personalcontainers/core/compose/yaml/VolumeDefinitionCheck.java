package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;

/** Validates the storage settings of named volumes. */
public final class VolumeDefinitionCheck {
  private static final long MIN_BYTES = 64L << 20;

  private VolumeDefinitionCheck() {}

  static void check(ComposeNode volume, ComposeDiagnostics diagnostics) {
    Optional<ComposeNode> storage = volume.child(VolumeMount.STORAGE_KEY);
    storage
        .filter(_ -> volume.isExternal() || VolumeMount.hasDriver(volume))
        .ifPresent(node ->
            diagnostics.reject(
                node,
                "x-storage cannot be combined with external, driver or driver_opts",
                "remove x-storage, or the other key"));
    for (String key : List.of(VolumeMount.SIZE_KEY, VolumeMount.INITIAL_SIZE_KEY)) {
      for (ComposeNode size : volume.child(key).stream().toList()) {
        if (bytes(size) < MIN_BYTES) {
          diagnostics.reject(
              size, "a block volume needs at least 64M", "use a size with a unit, such as 50G");
        } else if (storage.filter(node -> !node.hasText(StorageKind.BLOCK.keyword())).isPresent()) {
          diagnostics.warn(
              size, key + " has no effect: it applies only to block volumes", "remove it");
        } else if (bytes(size) > BlockVolumeGroup.MAX_LIMIT_BYTES) {
          diagnostics.reject(
              size,
              "a block volume can have at most 1024G",
              "keep larger data on the shared volume, with x-storage: shared");
        }
      }
    }
    long limit =
        volume
            .child(VolumeMount.SIZE_KEY)
            .map(VolumeDefinitionCheck::bytes)
            .orElse(BlockVolumeGroup.DEFAULT_LIMIT_BYTES);
    volume
        .child(VolumeMount.INITIAL_SIZE_KEY)
        .filter(size -> bytes(size) > limit)
        .ifPresent(size ->
            diagnostics.reject(
                size,
                "the initial size exceeds the volume's limit of " + (limit >> 20) + "M",
                "lower it, or raise x-size"));
  }

  private static long bytes(ComposeNode size) {
    return Long.parseLong(size.text().orElseThrow());
  }

  /**
   * Returns the mounts of a source file that could reach a block volume on the wrong node, or one
   * of another stack. Only the manager renders such mounts.
   */
  public static List<String> reservedMounts(ComposeFile file, StackName stack) {
    List<VolumeMount> mounts = VolumeMount.all(file, stack);
    Stream<HostPath> devices =
        ComposeNode.root(file).children("volumes").stream()
            .flatMap(volume ->
                volume.textAt("driver_opts", "device").flatMap(VolumeMount::hostPath).stream());
    return Stream.concat(
            mounts.stream()
                .filter(mount -> mount.kind() == StorageKind.BLOCK)
                .map(mount ->
                    "volume %s.block: names that end with .block are reserved for block volumes"
                        .formatted(mount.volume())),
            Stream.concat(devices, mounts.stream().flatMap(mount -> mount.directory().stream()))
                .filter(path ->
                    path.isWithin(BlockVolumeName.STORE_MOUNT)
                        || path.isWithin(BlockVolumeName.CLIENT_ROOT)
                        || path.isWithin(BlockVolumeName.MOUNT_ROOT)
                        || path.isWithin(HostAccess.GRANTS))
                .map(path -> path + " is reserved for the cluster and cannot be mounted"))
        .distinct()
        .toList();
  }
}
