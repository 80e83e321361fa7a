package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.SystemPaths;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The volumes that the images of a file declare, and that it does not mount. Swarm deletes them
 * with their task, so those that hold an app's data get a named volume. That volume is separate
 * from the mount above it, so no link in the app's files is ever followed. See ADR 94.
 *
 * @param file a rendered file, or one that has no relative bind mounts left
 */
public record ImageVolumes(ComposeFile file, StackImages images, StorageChoices choices) {
  /** The file with the added volumes, and the images with their list. */
  public record Kept(ComposeFile file, StackImages images) {}

  /** Returns how the user and {@link StackImages#keptVolumes} refer to a path. */
  public static String source(ServiceName service, String path) {
    return service + ":" + path;
  }

  /** Returns the name of the volume that keeps a path, such as {@code blog_db-data-1a2b3c}. */
  public static String volumeName(StackName stack, ServiceName service, String path) {
    return stack + "_" + key(service, path);
  }

  private static ResourceName key(ServiceName service, String path) {
    String name =
        (service + "-" + path.substring(path.lastIndexOf('/') + 1)).replaceAll("[^\\w-]", "_");
    return new ResourceName(
        name.substring(0, Math.min(name.length(), 40))
            + "-"
            + ContentHash.of(source(service, path)).value().substring(0, 6));
  }

  /** Returns the declared paths of a service at which the file mounts nothing. */
  public List<String> unmounted(ComposeService service) {
    return images.find(service.image()).flatMap(ImageDetails::volumes).orElse(List.of()).stream()
        .filter(path -> !isMounted(service, path))
        .toList();
  }

  /** Returns whether the plan shows the path, as temporary or as a mount. */
  public boolean isListed(ComposeService service, String path) {
    return isMounted(service, path) || unmounted(service).contains(path);
  }

  /** Returns whether the plan shows the path as temporary. */
  public boolean isTemporary(ComposeService service, String path) {
    return unmounted(service).contains(path)
        || mounts(service).anyMatch(mount -> target(mount).equals(path) && !isPersistent(mount));
  }

  /**
   * Returns the paths of a service that need a volume. One that was added earlier stays, although a
   * later image may not declare it.
   */
  public SortedSet<String> toKeep(ComposeService service) {
    SortedSet<String> paths = new TreeSet<>();
    String prefix = source(service.name(), "");
    images.keptVolumes().stream()
        .filter(source -> source.startsWith(prefix))
        .forEach(source -> paths.add(source.substring(prefix.length())));
    unmounted(service).stream()
        .filter(path -> parent(service, path).filter(i -> keepsData(service, i)).isPresent())
        .forEach(paths::add);
    databaseDirectory(service).ifPresent(paths::add);
    paths.removeIf(
        path -> isMounted(service, path) || choices.isExternal(source(service.name(), path)));
    return paths;
  }

  /** A tmpfs or an anonymous volume in the file asks for a temporary database. */
  private Optional<String> databaseDirectory(ComposeService service) {
    RenderedServices services = new RenderedServices(file);
    DatabaseEngine engine = DatabaseDefaults.server(file, service).orElse(null);
    if (engine == null
        || images.find(service.image()).isEmpty()
        || services.replicas(service.name()).filter(count -> count <= 1).isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> environment = services.environment(service.name());
    Optional<String> configured = engine.configuredDirectory(environment);
    Optional<String> declared =
        unmounted(service).stream()
            .filter(path -> engine.isDataDirectory(path, environment))
            .max(Comparator.comparingInt(String::length));
    if (configured.isEmpty()) {
      return declared.filter(path -> parent(service, path).isEmpty());
    }
    boolean isCovered =
        isMounted(service, configured.get()) || parent(service, configured.get()).isPresent();
    return isCovered ? Optional.empty() : declared.or(() -> configured);
  }

  private static Stream<ServiceMount> mounts(ComposeService service) {
    return service.resources().mounts().stream();
  }

  private static String target(ServiceMount mount) {
    return ImageDetails.normalize(mount.target());
  }

  private static boolean isMounted(ComposeService service, String path) {
    return mounts(service).anyMatch(mount -> target(mount).equals(path));
  }

  /** Returns the index of the deepest mount above a path. */
  private static Optional<Integer> parent(ComposeService service, String path) {
    List<ServiceMount> all = service.resources().mounts();
    return IntStream.range(0, all.size())
        .boxed()
        .filter(i -> path.startsWith(target(all.get(i)) + "/"))
        .max(Comparator.comparingInt(i -> target(all.get(i)).length()));
  }

  private static boolean keepsData(ComposeService service, int index) {
    ServiceMount mount = service.resources().mounts().get(index);
    return isPersistent(mount) && !mount.options().isReadOnly();
  }

  private static boolean isPersistent(ServiceMount mount) {
    return switch (mount) {
      case ServiceMount.Volume volume -> volume.volume().isPresent();
      case ServiceMount.HostBind bind ->
          !SystemPaths.contains(ImageDetails.normalize(bind.source()));
      case ServiceMount.LocalBind _ -> true;
      case ServiceMount.Ephemeral _ -> false;
    };
  }

  /**
   * Adds the volumes.
   *
   * @param isShared tests whether a mount is on a shared volume of the cluster
   * @param hasData tests whether a volume that the stack has not used before starts with data
   * @throws InvalidValueException if swarm would not mount a volume at one of the paths
   */
  public Kept keep(StackName stack, Predicate<VolumeMount> isShared, Predicate<String> hasData) {
    ComposeFile result = file;
    List<String> kept = new ArrayList<>();
    for (ComposeService service : file.services().values()) {
      for (String path : toKeep(service)) {
        if (path.contains(":") || path.contains("{{")) {
          throw new InvalidValueException(
              "service %s keeps data in %s, where swarm cannot mount a volume"
                  .formatted(service.name(), InvalidValueException.quoted(path)),
              "use another image or data directory");
        }
        Optional<StorageKind> kind =
            parent(service, path)
                .flatMap(index -> VolumeMount.of(file, stack, service, index))
                .flatMap(above -> inheritedKind(above, isShared));
        result = withVolume(result, service.name(), path, kind);
        kept.add(source(service.name(), path));
        if (!images.keptVolumes().contains(kept.getLast())
            && hasData.test(volumeName(stack, service.name(), path))) {
          result = withoutRollback(result, service.name());
        }
      }
    }
    return new Kept(result, images.withKeptVolumes(kept));
  }

  /** An automatic rollback would start the service without the volume that now has its data. */
  private static ComposeFile withoutRollback(ComposeFile file, ServiceName name) {
    UnaryOperator<YamlNode.Mapping> pause =
        update ->
            YamlTreeEdits.withDefault(
                YamlTreeEdits.without(update, "failure_action"), "failure_action", "pause");
    return file.with(
        YamlTreeEdits.updateService(
            file.document(),
            name.value(),
            tree ->
                YamlTreeEdits.update(
                    tree,
                    "deploy",
                    deploy -> YamlTreeEdits.update(deploy, "update_config", pause))),
        file.services());
  }

  /** Replicas that share a directory must also share what is below it. */
  private Optional<StorageKind> inheritedKind(VolumeMount above, Predicate<VolumeMount> isShared) {
    boolean hasOneTask = new RenderedServices(file).replicas(above.service().name()).orElse(2) <= 1;
    return above
        .requested()
        .or(() -> Optional.of(StorageKind.SHARED).filter(_ -> !hasOneTask && isShared.test(above)));
  }

  private static ComposeFile withVolume(
      ComposeFile file, ServiceName name, String path, Optional<StorageKind> kind) {
    ResourceName key = key(name, path);
    YamlNode.Mapping document =
        YamlTreeEdits.update(
            YamlTreeEdits.updateService(
                file.document(),
                name.value(),
                tree -> YamlTreeEdits.withItem(tree, "volumes", key + ":" + path)),
            "volumes",
            all ->
                YamlTreeEdits.update(
                    all,
                    key.value(),
                    volume ->
                        kind.map(it ->
                                YamlTreeEdits.withDefault(
                                    volume, VolumeMount.STORAGE_KEY, it.keyword()))
                            .orElse(volume)));
    ComposeService service = Optional.ofNullable(file.services().get(name)).orElseThrow();
    ServiceMount mount = new ServiceMount.Volume(Optional.of(key), path, MountOptions.NONE);
    ComposeService mounted =
        service.withMounts(Stream.concat(mounts(service), Stream.of(mount)).toList());
    return file.with(document, SortedCopies.with(file.services(), name, mounted));
  }
}
