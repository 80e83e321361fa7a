package org.personalcontainers.manager.workload.stack;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.api.storage.BackupStatus.NotCovered;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.database.BackupLabels;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;

/**
 * Divides the data of the stacks among their backups. A stack has what it mounts from its own
 * directory, and any other directory that only it uses. The cluster's own backup has the rest.
 */
public final class BackupCoverage {
  /** Bind mounts of these paths give access to the node, and hold no data of an app. */
  private static final String SYSTEM_PATHS =
      "/|/(dev|etc|proc|run|sys|usr|var/(run|log|lib/docker))(/.*)?";

  private static final String OPTED_OUT = "a label excludes it";

  private final StackData data;
  private final List<StackData.Use> uses;

  /**
   * What one backup contains.
   *
   * @param stops whether a label asks to stop the stack
   */
  public record Covered(List<BackupPart> parts, List<NotCovered> notCovered, boolean stops) {}

  public BackupCoverage(StackData data) {
    this.data = data;
    this.uses = data.uses();
  }

  /**
   * Returns the parts of a revision.
   *
   * @param running false to store the files of databases instead of dumps
   */
  public Covered of(StackName stack, StackRevision revision, boolean running) {
    RenderedServices rendered = revision.renderedServices();
    Collection<ComposeService> services = rendered.file().services().values();
    boolean stops =
        running
            && services.stream()
                .map(BackupLabels::of)
                .anyMatch(labels -> labels.enabled() && labels.stop());
    List<BackupPart> found = new ArrayList<>();
    List<NotCovered> missing = new ArrayList<>();
    for (ComposeService service : services) {
      boolean dumps =
          running && !stops && !rendered.replicas(service.name()).equals(Optional.of(0));
      found.addAll(parts(stack, rendered, service, dumps, missing));
    }
    // A database must not refer to files that were created after they were copied.
    found.sort(Comparator.comparing(part -> part.dump().isEmpty()));
    Set<DataLocation> seen = new HashSet<>();
    found.removeIf(part -> part.location().filter(location -> !seen.add(location)).isPresent());
    return new Covered(found, missing, stops);
  }

  private List<BackupPart> parts(
      StackName stack,
      RenderedServices rendered,
      ComposeService service,
      boolean dumps,
      List<NotCovered> missing) {
    BackupLabels labels = BackupLabels.of(service);
    List<BackupPart> parts = new ArrayList<>();
    for (int i = 0; i < service.resources().mounts().size(); i++) {
      ServiceMount source = service.resources().mounts().get(i);
      String name = name(service, source);
      Optional<VolumeMount> mount = VolumeMount.of(rendered.file(), stack, service, i);
      Optional<DataLocation> location = mount.flatMap(data::location);
      Optional<StackName> other = location.flatMap(it -> rival(stack, it));
      boolean optsOut =
          !labels.enabled()
              || labels.excludes().stream().anyMatch(Path.of(source.target())::startsWith);
      Optional<BackupPart.Dump> dump =
          labels
              .database()
              .filter(
                  engine -> dumps && !optsOut && holdsDatabase(source, engine, service, rendered))
              .map(engine ->
                  new BackupPart.Dump(service.name(), Optional.of(engine), labels.dump()));
      if (location.isPresent() && other.isEmpty() && !optsOut) {
        parts.add(
            new BackupPart(
                name,
                location,
                excludes(mount.orElseThrow(), labels, VolumeMount.all(rendered.file(), stack)),
                dump));
      } else {
        dump.ifPresent(_ -> parts.add(new BackupPart(name, Optional.empty(), List.of(), dump)));
        other
            .map(user ->
                "stack "
                    + user
                    + " uses it too, so it is in the backup of that stack or of the cluster")
            .or(() ->
                (location.isEmpty() ? whyNot(source) : Optional.of(OPTED_OUT))
                    .map(reason -> optsOut ? OPTED_OUT : reason))
            .ifPresent(reason -> missing.add(new NotCovered(Optional.of(stack), name, reason)));
      }
    }
    if (dumps
        && labels.enabled()
        && labels.dump().isPresent()
        && parts.stream().allMatch(part -> part.dump().isEmpty())) {
      parts.add(
          new BackupPart(
              service.name() + ":",
              Optional.empty(),
              List.of(),
              Optional.of(new BackupPart.Dump(service.name(), Optional.empty(), labels.dump()))));
    }
    return parts;
  }

  /** If a mount below this one has the database, this one has only other files. */
  private static boolean holdsDatabase(
      ServiceMount mount,
      DatabaseEngine engine,
      ComposeService service,
      RenderedServices rendered) {
    return service.resources().mounts().stream()
        .filter(it -> engine.isDataDirectory(it.target(), rendered.environment(service.name())))
        .max(Comparator.comparingInt(it -> it.target().length()))
        .equals(Optional.of(mount));
  }

  /** Returns the {@link BackupPart#mount} of a mount. */
  public static String name(ComposeService service, ServiceMount mount) {
    return service.name() + ":" + Path.of(mount.target()).normalize();
  }

  private Optional<String> whyNot(ServiceMount mount) {
    return switch (mount) {
      case ServiceMount.Volume(var key, _, _) ->
          Optional.of(
              key.isEmpty()
                  ? "it is an anonymous volume"
                  : "the volume has a driver, or exists on several nodes");
      case ServiceMount.HostBind(String path, _, _) ->
          Optional.of(
                  path
                      + (mount.share().isPresent()
                          ? " is on a NAS share"
                          : " is outside the shared volume"))
              .filter(_ -> !path.matches(SYSTEM_PATHS))
              .filter(_ ->
                  data.state().spec().storage().sharedVolumes().stream()
                      .noneMatch(it -> Path.of(path).startsWith(it.mount().value())));
      case ServiceMount.LocalBind _, ServiceMount.Ephemeral _ -> Optional.empty();
    };
  }

  /** A directory that is a mount of its own is also a part of its own. */
  private static List<String> excludes(
      VolumeMount mount, BackupLabels labels, List<VolumeMount> all) {
    Stream<String> nested =
        all.stream().flatMap(other -> other.directory().stream()).map(HostPath::value);
    return Stream.concat(
            below(mount.mount().target(), labels.excludes().stream()),
            below(mount.directory().map(HostPath::value).orElse("-"), nested))
        .toList();
  }

  private static Stream<String> below(String directory, Stream<String> paths) {
    Path parent = Path.of(directory);
    return paths
        .map(Path::of)
        .filter(path -> path.startsWith(parent) && !path.equals(parent))
        .map(path -> parent.relativize(path).toString())
        .distinct();
  }

  /** Returns the other stacks that mount the volume, the directory, or a directory in it. */
  public Stream<StackName> otherUsers(StackName stack, DataLocation location) {
    return uses.stream()
        .filter(use -> !use.stack().equals(stack))
        .filter(use ->
            location instanceof DataLocation.Shared shared
                ? use.mount().directory().filter(path -> path.isWithin(shared.path())).isPresent()
                : data.location(use.mount()).equals(Optional.of(location)))
        .map(StackData.Use::stack);
  }

  /** Returns the stack because of which a directory does not belong to the given one. */
  private Optional<StackName> rival(StackName stack, DataLocation location) {
    if (!(location instanceof DataLocation.Shared(_, HostPath path))) {
      return Optional.empty();
    }
    Optional<StackName> owner =
        uses.stream()
            .filter(use ->
                LocalBindPlan.directory(data.state().spec(), use.stack())
                    .filter(own ->
                        use.mount()
                            .directory()
                            .filter(it -> it.isWithin(own) && path.isWithin(it))
                            .isPresent())
                    .isPresent())
            .map(StackData.Use::stack)
            .findFirst();
    return owner.isPresent()
        ? owner.filter(it -> !it.equals(stack))
        : otherUsers(stack, location).findFirst();
  }

  /** Returns the shared volumes without the directories that belong to a stack. */
  public Covered ofCluster() {
    List<String> owned = new ArrayList<>();
    for (StackData.Use use : uses) {
      if (data.location(use.mount()).orElse(null) instanceof DataLocation.Shared shared
          && rival(use.stack(), shared).isEmpty()) {
        owned.add(shared.path().value());
      }
    }
    List<BackupPart> parts = new ArrayList<>();
    List<NotCovered> missing = new ArrayList<>();
    ClusterState state = data.state();
    for (VolumeSpec volume : state.spec().storage().sharedVolumes()) {
      String mount = volume.mount().value();
      parts.add(
          new BackupPart(
              mount,
              Optional.of(new DataLocation.Shared(volume.mount(), volume.mount())),
              below(mount, owned.stream()).toList(),
              Optional.empty()));
      if (state.spec().nodes().size() > 1
          && state.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local) {
        missing.add(
            new NotCovered(
                Optional.empty(), mount, "each node has its own copy, and only one is backed up"));
      }
    }
    for (var entry : new VolumePins(data.repository().documents()).entries()) {
      if (entry.kind() != StorageKind.SHARED
          && uses.stream().noneMatch(use -> use.mount().volume().equals(entry.volume()))) {
        missing.add(new NotCovered(Optional.empty(), entry.volume(), "no stack uses the volume"));
      }
    }
    return new Covered(parts, missing, false);
  }
}
