package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackRequest.SourceType;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.compose.yaml.LocalBindRewriter;
import org.personalcontainers.core.compose.yaml.LocalBindRewriter.Replacement;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;

/**
 * Decides what replaces each bind mount of a path on the client's machine. A small file becomes a
 * config. Everything else maps to the stack's directory on the cluster volume.
 */
public final class LocalBindPlan {
  private final StackName stack;
  private final ClusterSpec spec;
  private final Map<BindSourcePath, Replacement> replacements = new TreeMap<>();
  private final SortedMap<ContentHashedName, SwarmConfigOrSecret> configs = new TreeMap<>();
  private final List<BindMapping> mappings = new ArrayList<>();

  public LocalBindPlan(StackName stack, ClusterSpec spec) {
    this.stack = stack;
    this.spec = spec;
  }

  /** Returns the file without local bind mounts. */
  public ComposeFile rewrite(
      ComposeFile file,
      DeployStackRequest request,
      RequestFiles files,
      Optional<StackRevision> previous) {
    Set<BindSourcePath> writable = new HashSet<>(LocalBindRewriter.explicitlyWritable(file));
    writable.addAll(StorageChoices.of(file.values()).bindKinds().keySet());
    for (BindSourcePath path : file.localBindSources()) {
      BindSource source =
          request
              .binds()
              .map(binds -> binds.get(path))
              .orElseThrow(() ->
                  ApiException.badRequest(
                      "the request does not describe bind mount source " + path,
                      "check that pcctl and the manager have the same version"));
      if (source.type() == SourceType.NONE
          && previous
              .filter(old -> old.renderedServices().file().configs().containsKey(path.configKey()))
              .isPresent()) {
        throw ApiException.unprocessable(
            path + " is missing, but the deployed stack mounts that file",
            "put the file next to the compose file, or remove its mount");
      }
      // Docker rejects an empty config. An empty file is usually one that the service writes.
      source
          .content()
          .filter(_ -> !writable.contains(path))
          .map(text -> files.decode(path.value(), text))
          .filter(content -> content.length > 0 && content.length <= BindSource.MAX_CONFIG_BYTES)
          .ifPresentOrElse(
              content -> addConfig(path, source, content), () -> addPath(path, source));
    }
    return LocalBindRewriter.rewrite(file, replacements);
  }

  private void addConfig(BindSourcePath path, BindSource source, byte[] content) {
    ContentHashedName name = ContentHashedName.of(stack, path.configKey(), ContentHash.of(content));
    configs.put(name, SwarmConfigOrSecret.of(content, new TreeMap<>(), Optional.empty()));
    replacements.put(
        path,
        new Replacement.Config(
            path.configKey(), name, source.type() == SourceType.EXECUTABLE_FILE));
    mappings.add(new BindMapping(path, BindMapping.Action.CONFIG, Optional.empty()));
  }

  private void addPath(BindSourcePath path, BindSource source) {
    HostPath target = target(spec, stack, path);
    replacements.put(path, new Replacement.NodePath(target));
    BindMapping.Action action =
        source.type() == SourceType.NONE ? BindMapping.Action.CREATE : BindMapping.Action.UPLOAD;
    mappings.add(new BindMapping(path, action, Optional.of(target)));
  }

  /** Adds the configs that the rewritten file refers to. */
  public RenderedStack withConfigs(RenderedStack rendered) {
    SortedMap<ContentHashedName, SwarmConfigOrSecret> all = new TreeMap<>(rendered.configs());
    all.putAll(configs);
    return new RenderedStack(rendered.compose(), all, rendered.secrets());
  }

  /** Returns the directories for which the client has nothing to upload. */
  public Set<HostPath> withoutContent() {
    return mappings.stream()
        .filter(mapping -> mapping.action() == BindMapping.Action.CREATE)
        .flatMap(mapping -> mapping.path().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Omits the paths that have become volumes in the placed file. Assumes that no path exists yet.
   */
  public List<BindMapping> mappings(ComposeFile placed) {
    List<HostPath> mounted =
        VolumeMount.all(placed, stack).stream()
            .flatMap(mount -> mount.directory().stream())
            .toList();
    return mappings.stream()
        .filter(mapping -> mapping.path().map(mounted::contains).orElse(true))
        .toList();
  }

  /** Returns a warning for each directory with local files that is a volume in the placed file. */
  public List<String> notUploaded(ComposeFile placed) {
    List<BindMapping> kept = mappings(placed);
    return mappings.stream()
        .filter(mapping -> mapping.action() == BindMapping.Action.UPLOAD && !kept.contains(mapping))
        .map(mapping ->
            "%s is not uploaded, because the stack has a volume for it; to copy files there, use pcctl stack cp"
                .formatted(mapping.source()))
        .toList();
  }

  /** Returns the directory of a named volume that is shared. */
  public static HostPath sharedDirectory(ClusterSpec spec, StackName stack, String volume) {
    try {
      return VolumeMount.sharedDirectory(
          volume(spec).mount().resolve("services/" + stack), stack, volume);
    } catch (InvalidValueException e) {
      throw ApiException.unprocessable(e.problem(), e.remedy());
    }
  }

  public static HostPath target(ClusterSpec spec, StackName stack, BindSourcePath source) {
    try {
      return source.within(volume(spec).mount().resolve("services/" + stack));
    } catch (InvalidValueException e) {
      throw ApiException.badRequest(
          "the path of bind mount source " + source + " is too long", "use a shorter path");
    }
  }

  /** Returns the stack's directory, or empty if no volume has the standard directories. */
  public static Optional<HostPath> directory(ClusterSpec spec, StackName stack) {
    return findVolume(spec).map(volume -> volume.mount().resolve("services/" + stack));
  }

  /** Prefers the default volume, so that adding another volume does not move the paths. */
  public static Optional<VolumeSpec> findVolume(ClusterSpec spec) {
    return spec.storage().volumes().values().stream()
        .filter(volume -> volume.tree() == VolumeSpec.Layout.STANDARD)
        .min(Comparator.comparing(volume -> !volume.mount().value().equals("/opt/docker")));
  }

  public static VolumeSpec volume(ClusterSpec spec) {
    return findVolume(spec)
        .orElseThrow(() ->
            ApiException.conflict(
                "a relative bind mount or a shared volume needs a cluster volume with the standard directories,"
                    + " and cluster.yml has none",
                "use an absolute path that exists on the nodes, or add a volume under storage:"
                    + " pcctl cluster edit"));
  }
}
