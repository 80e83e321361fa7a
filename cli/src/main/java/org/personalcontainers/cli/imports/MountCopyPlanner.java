package org.personalcontainers.cli.imports;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackRequest.SourceType;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.SystemPaths;
import org.personalcontainers.core.compose.database.BackupLabels;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.value.StackName;

/** Decides what happens to each mount that the containers of a project have. */
final class MountCopyPlanner {
  private static final String APPLY_FILE =
      "apply the file on the host first: docker compose up -d --remove-orphans";

  private final SourceProject project;
  private final ComposeFile file;
  private final StackName stack;
  private final StorageChoices given;
  private final boolean usesDumps;
  private final SortedMap<String, MountCopy> copies = new TreeMap<>();
  private final SortedMap<String, StorageChoices.Choice> choices = new TreeMap<>();
  private final SortedMap<BindSourcePath, BindSource> files = new TreeMap<>();
  private final SortedSet<String> skipped = new TreeSet<>();
  private final SortedSet<String> external = new TreeSet<>();
  private final SortedSet<String> warnings = new TreeSet<>();

  /**
   * The result.
   *
   * @param choices put all copied mounts on the cluster's storage
   * @param files the bind mounts of single files
   * @param skipped the sources that stay as they are, without a copy
   */
  record Mounts(
      List<MountCopy> copies,
      StorageChoices choices,
      SortedMap<BindSourcePath, BindSource> files,
      List<String> skipped,
      List<String> warnings) {}

  /**
   * Creates a planner.
   *
   * @param file parsed without storage choices
   */
  MountCopyPlanner(
      SourceProject project,
      ComposeFile file,
      StackName stack,
      StorageChoices given,
      boolean usesDumps) {
    this.project = project;
    this.file = file;
    this.stack = stack;
    this.given = given;
    this.usesDumps = usesDumps;
  }

  Mounts plan() {
    for (ComposeService service : file.services().values()) {
      if (project.containers().stream()
          .noneMatch(it -> it.service().equals(service.name().value()))) {
        throw differs("service " + service.name() + " has no container", APPLY_FILE);
      }
    }
    for (SourceContainer container : project.containers()) {
      ComposeService service =
          file.services().values().stream()
              .filter(it -> it.name().value().equals(container.service()))
              .findFirst()
              .orElseThrow(() ->
                  differs(
                      "the file does not enable service " + container.service(),
                      "add its --profile, or " + APPLY_FILE));
      requireMounts(service, container);
      container.mounts().forEach(mount -> add(service, container, mount));
    }
    requireNoSplit();
    return new Mounts(
        List.copyOf(copies.values()),
        given.withDefaults(new StorageChoices(choices)),
        files,
        List.copyOf(skipped),
        List.copyOf(warnings));
  }

  /** Mounts that show the same files on the host must do so in the cluster too. */
  private void requireNoSplit() {
    Map<String, Path> onHost = new TreeMap<>();
    external.forEach(source -> onHost.put(source, Path.of(source)));
    copies.forEach((source, copy) -> onHost.put(source, Path.of(copy.path())));
    onHost.forEach((outer, directory) ->
        onHost.forEach((inner, path) -> {
          if (path.startsWith(directory)
              && !inCluster(outer).resolve(directory.relativize(path)).equals(inCluster(inner))) {
            throw CliException.invalidInput(
                    "%s and %s share files on the host, but would not in the cluster"
                        .formatted(outer, inner))
                .withHint(
                    "write both as relative or both as absolute paths in the compose file, and leave both or neither external");
          }
        }));
  }

  /** Returns a path that contains that of another source only if its data does. */
  private Path inCluster(String source) {
    return Path.of(
        external.contains(source)
            ? source
            : StorageChoices.bindSource(source)
                .map(BindSourcePath::value)
                .orElse("volumes/" + source));
  }

  private CliException differs(String problem, String remedy) {
    return CliException.invalidInput(
            "the containers of %s differ from the compose file: %s"
                .formatted(project.location(), problem))
        .withHint(remedy);
  }

  private void requireMounts(ComposeService service, SourceContainer container) {
    for (ServiceMount mount : service.resources().mounts()) {
      String target = StorageChoices.normalize(mount.target());
      if (!(mount instanceof ServiceMount.Ephemeral)
          && container.mounts().stream().noneMatch(it -> it.target().equals(target))) {
        throw differs("service " + service.name() + " does not mount " + target, APPLY_FILE);
      }
    }
  }

  private void add(
      ComposeService service, SourceContainer container, SourceContainer.Mount actual) {
    Optional<ServiceMount> declared =
        service.resources().mounts().stream()
            .filter(it -> StorageChoices.normalize(it.target()).equals(actual.target()))
            .findFirst();
    ServiceMount mount =
        declared.orElse(
            new ServiceMount.Volume(Optional.empty(), actual.target(), MountOptions.NONE));
    String source = StorageChoices.sourceOf(service.name(), mount);
    boolean isRelative = mount instanceof ServiceMount.LocalBind;
    if (mount instanceof ServiceMount.Ephemeral) {
      return;
    }
    if (given.isExternal(source) || (mount.share().isPresent() && given.find(source).isEmpty())) {
      if (mount instanceof ServiceMount.HostBind && !SystemPaths.contains(source)) {
        external.add(source);
      }
      skipped.add(source);
      return;
    }
    if (!isRelative
        && actual.volume().isEmpty()
        && SystemPaths.contains(actual.path())
        && given.find(source).isEmpty()) {
      declared.ifPresent(_ -> skipped.add(source));
      return;
    }
    String path =
        actual.volume().isEmpty() ? actual.path() : volumePath(source, actual).orElse(null);
    if (path == null) {
      return;
    }
    MountCopy earlier = copies.get(source);
    if (earlier != null && !earlier.path().equals(path)) {
      throw CliException.invalidInput("the containers have different data for " + source)
          .withHint("to start without this data, add --storage " + source + "=external");
    }
    SourceHost.Content content = earlier == null ? project.host().measure(path) : earlier.content();
    if (declared.isEmpty() && actual.volume().isEmpty()) {
      // Compose mounts secrets and configs as files.
      if (content.type() == SourceHost.Type.DIRECTORY) {
        throw differs(
            "the file does not mount %s in service %s".formatted(path, service.name()), APPLY_FILE);
      }
    } else if (content.type() == SourceHost.Type.OTHER) {
      warnings.add(source + " is not copied, because it is neither a file nor a directory");
    } else if (!(isRelative && addConfig(source, path, content))
        && (earlier == null || earlier.database().isEmpty())) {
      addCopy(
          new MountCopy(
              source,
              container,
              actual.target(),
              path,
              content,
              database(service, container, actual)),
          isRelative);
    }
  }

  private void addCopy(MountCopy copy, boolean isRelative) {
    copies.put(copy.source(), copy);
    if (copy.isFile()) {
      // A config would be read-only, and would miss the changes since the plan.
      choices.put(copy.source(), StorageChoices.Choice.SHARED);
      StorageChoices.bindSource(copy.source())
          .ifPresent(path -> files.put(path, new BindSource(SourceType.FILE, Optional.empty())));
    } else if (!isRelative) {
      choices.put(copy.source(), StorageChoices.Choice.AUTO);
    }
  }

  /** Returns whether the mount is a small file that no container can change. */
  private boolean addConfig(String source, String path, SourceHost.Content content) {
    if (content.type() != SourceHost.Type.FILE
        || content.bytes() == 0
        || content.bytes() > BindSource.MAX_CONFIG_BYTES
        || given.find(source).isPresent()
        || project.containers().stream()
            .flatMap(it -> it.mounts().stream())
            .anyMatch(it -> it.isWritable() && Path.of(path).startsWith(it.path()))) {
      return false;
    }
    SourceType type = content.isExecutable() ? SourceType.EXECUTABLE_FILE : SourceType.FILE;
    files.put(
        BindSourcePath.of(source),
        new BindSource(type, project.host().read(path).map(GzipCodec::encode)));
    return true;
  }

  /** Docker mounts a volume with options only while a container runs, so its own path is no use. */
  private Optional<String> volumePath(String source, SourceContainer.Mount mount) {
    DockerJson volume = project.host().inspect("volume", mount.volume().orElseThrow());
    String device = volume.text("Options", "device");
    if (volume.text("Driver").equals("local") && device.isEmpty()) {
      return Optional.of(mount.path());
    }
    if (volume.text("Options", "o").matches("(.*,)?r?bind(,.*)?")) {
      return Optional.of(device);
    }
    if (VolumeMount.all(file, stack).stream()
            .filter(it -> StorageChoices.sourceOf(it.service().name(), it.mount()).equals(source))
            .noneMatch(it -> it.definition() == VolumeMount.Definition.CUSTOM)
        || given.find(source).isPresent()) {
      throw CliException.invalidInput(
              "volume " + source + " is on a share or has a driver, so it cannot be copied")
          .withHint("create it on every node, and add --storage " + source + "=external");
    }
    warnings.add(
        "volume "
            + source
            + " is not copied, because it has a driver or options; every node must be able to mount it");
    return Optional.empty();
  }

  /** The data directory can be below several mounts, and is in the innermost one. */
  private Optional<DatabaseEngine> database(
      ComposeService service, SourceContainer container, SourceContainer.Mount mount) {
    return BackupLabels.of(service)
        .database()
        .or(() -> DatabaseEngine.ofImage(container.imageName()))
        .filter(engine ->
            usesDumps
                && container.mounts().stream()
                    .filter(it -> engine.isDataDirectory(it.target(), container.environment()))
                    .max(Comparator.comparingInt(it -> it.target().length()))
                    .equals(Optional.of(mount)));
  }
}
