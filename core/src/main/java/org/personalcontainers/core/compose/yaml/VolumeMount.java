package org.personalcontainers.core.compose.yaml;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.compose.validation.DataPersistenceCheck;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * A mount of a named volume or of a path on the nodes, in a source file or a rendered one.
 *
 * @param index its position in the service's mounts
 * @param volume identifies the data whatever its kind: the name that a local volume has in Docker,
 *     or a name derived from the path
 * @param kind what Docker would mount for this file; every path counts as shared
 * @param directory the source of a bind mount
 * @param requested the value of {@code x-storage}
 * @param limitBytes the value of {@code x-size}
 * @param initialBytes the value of {@code x-initial-size}
 */
public record VolumeMount(
    ComposeService service,
    int index,
    String volume,
    StorageKind kind,
    Definition definition,
    Optional<HostPath> directory,
    Optional<StorageKind> requested,
    Optional<Long> limitBytes,
    Optional<Long> initialBytes) {
  static final String STORAGE_KEY = "x-storage";
  static final String SIZE_KEY = "x-size";
  static final String INITIAL_SIZE_KEY = "x-initial-size";
  public static final String BLOCK_SUFFIX = BlockVolumeName.DOCKER_SUFFIX;
  private static final String SHARED_SUFFIX = ".volume";

  /** How the file defines the source of a mount. */
  public enum Definition {
    /** A named volume whose kind the cluster chooses. */
    MANAGED,
    EXTERNAL,
    /** A volume with a driver or options, which can be shared, or with a name for each task. */
    CUSTOM,
    PATH
  }

  /** Returns whether the service can only read the mount. */
  public boolean isReadOnly() {
    return mount().options().isReadOnly();
  }

  /** Returns the mounts of all services. */
  public static List<VolumeMount> all(ComposeFile file, StackName stack) {
    List<VolumeMount> mounts = new ArrayList<>();
    for (ComposeService service : file.services().values()) {
      for (int i = 0; i < service.resources().mounts().size(); i++) {
        of(file, stack, service, i).ifPresent(mounts::add);
      }
    }
    return mounts;
  }

  /** Returns empty for a tmpfs, an anonymous volume and a path that is not a {@link HostPath}. */
  public static Optional<VolumeMount> of(
      ComposeFile file, StackName stack, ComposeService service, int index) {
    return switch (service.resources().mounts().get(index)) {
      case ServiceMount.Volume(var key, _, _) ->
          key.map(found -> named(file, stack, service, index, found));
      case ServiceMount.HostBind(String source, _, _) ->
          hostPath(source)
              .map(path ->
                  new VolumeMount(
                      service,
                      index,
                      nameOf(stack, path),
                      StorageKind.SHARED,
                      path.value().endsWith(SHARED_SUFFIX) ? Definition.MANAGED : Definition.PATH,
                      Optional.of(path),
                      Optional.empty(),
                      Optional.empty(),
                      Optional.empty()));
      case ServiceMount.LocalBind _, ServiceMount.Ephemeral _ -> Optional.empty();
    };
  }

  private static VolumeMount named(
      ComposeFile file, StackName stack, ComposeService service, int index, ResourceName key) {
    ComposeNode volume =
        ComposeNode.root(file)
            .descendant("volumes", key.value())
            .orElse(new ComposeNode(KeyPath.ROOT, YamlTreeEdits.empty(file.document().position())));
    String name =
        volume
            .child("name")
            .or(() -> volume.descendant("external", "name"))
            .flatMap(ComposeNode::text)
            .orElse(volume.isExternal() ? key.value() : stack + "_" + key);
    boolean block = name.endsWith(BLOCK_SUFFIX);
    Definition plain = volume.isExternal() ? Definition.EXTERNAL : Definition.MANAGED;
    return new VolumeMount(
        service,
        index,
        block ? name.substring(0, name.length() - BLOCK_SUFFIX.length()) : name,
        block ? StorageKind.BLOCK : StorageKind.LOCAL,
        !block && (hasDriver(volume) || name.contains("{{")) ? Definition.CUSTOM : plain,
        Optional.empty(),
        volume.textAt(STORAGE_KEY).map(text -> StorageKind.valueOf(text.toUpperCase(Locale.ROOT))),
        volume.textAt(SIZE_KEY).map(Long::valueOf),
        volume.textAt(INITIAL_SIZE_KEY).map(Long::valueOf));
  }

  public static boolean hasDriver(ComposeNode volume) {
    return !volume.textAt("driver").orElse("local").equals("local")
        || volume.child("driver_opts").isPresent();
  }

  /** Normalizes the path as Docker does. */
  public static Optional<HostPath> hostPath(String source) {
    try {
      return Optional.of(new HostPath(Path.of(source).normalize().toString()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the name of a directory's data, such as {@code gitea_db-1a2b3c}. For the stack's own
   * directories, it does not depend on the mount point of the shared volume.
   */
  public static String nameOf(StackName stack, HostPath directory) {
    String path = (".." + directory).replaceFirst(".*?/services/" + stack + "/", "./");
    return stack
        + "_"
        + (path.matches("\\./[^/]+" + Pattern.quote(SHARED_SUFFIX))
            ? path.substring(2, path.length() - SHARED_SUFFIX.length())
            : BindSourcePath.of(path).configKey());
  }

  /**
   * Returns the directory of a named volume on the shared volume. It is directly in the stack's
   * directory, as {@link ComposePrivileges#bind} requires.
   *
   * @throws InvalidValueException if the name does not belong to the stack
   */
  public static HostPath sharedDirectory(HostPath stackDirectory, StackName stack, String volume) {
    if (!volume.matches(stack + "_[\\w.-]+")) {
      throw new InvalidValueException(
          "volume %s cannot be shared, because its name does not start with %s_"
              .formatted(volume, stack),
          "remove its name, or bind-mount a directory such as ./data");
    }
    return stackDirectory.resolve(volume.substring(stack.value().length() + 1) + SHARED_SUFFIX);
  }

  public ServiceMount mount() {
    return service.resources().mounts().get(index);
  }

  /**
   * Returns where a rendered file has the data, or empty for a Docker volume that is not pinned.
   */
  public Optional<VolumeLocation> location() {
    return kind == StorageKind.LOCAL
        ? NamedVolumes.node(service)
            .filter(_ -> definition != Definition.CUSTOM)
            .map(VolumeLocation::local)
        : Optional.of(new VolumeLocation(kind, Optional.empty()));
  }

  /** Returns the name of the well-known database that keeps its data in this mount. */
  public Optional<String> database() {
    return DataPersistenceCheck.databaseIn(service.image(), mount().target());
  }

  /** Returns whether one of the two mounts is a directory inside the other. */
  public boolean isNestedWith(VolumeMount other) {
    return directory.stream()
        .anyMatch(own ->
            other.directory.filter(path -> path.isBelow(own) || own.isBelow(path)).isPresent());
  }
}
