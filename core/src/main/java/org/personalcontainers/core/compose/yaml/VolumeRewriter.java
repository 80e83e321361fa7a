package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * Rewrites the mounts of a compose file, so that Docker uses the kind of storage chosen for each.
 */
public final class VolumeRewriter {
  private VolumeRewriter() {}

  /**
   * Returns the file to render. It keeps the sizes on its block volumes.
   *
   * @param kinds the kind of each of the file's {@link VolumeMount}s, by volume
   * @param directories returns the directory of a named volume that is shared
   */
  public static ComposeFile rewrite(
      ComposeFile file,
      StackName stack,
      Map<String, StorageKind> kinds,
      Function<String, HostPath> directories) {
    ComposeFile result = file;
    for (VolumeMount mount : VolumeMount.all(file, stack)) {
      StorageKind kind = kinds.getOrDefault(mount.volume(), mount.kind());
      MountOptions options = MountOptions.of(mount.mount().options().access());
      if (mount.mount() instanceof ServiceMount.Volume(var key, String target, _)) {
        result = withDefinition(result, key.orElseThrow(), mount, kind);
        if (kind == StorageKind.SHARED) {
          String source = directories.apply(mount.volume()).value();
          result =
              withSource(result, mount, source, new ServiceMount.HostBind(source, target, options));
        }
      } else if (kind != StorageKind.SHARED) {
        ResourceName key = new ResourceName(mount.volume().substring(stack.value().length() + 1));
        ServiceMount named =
            new ServiceMount.Volume(Optional.of(key), mount.mount().target(), options);
        result = withSource(withDefinition(result, key, mount, kind), mount, key.value(), named);
      }
    }
    return result;
  }

  /** Keeps each service on the nodes that have mounted its NAS shares. */
  public static ComposeFile withShareConstraints(ComposeFile file) {
    YamlNode.Mapping document = file.document();
    for (ComposeService service : file.services().values()) {
      for (ShareName share : service.shares()) {
        document =
            YamlTreeEdits.updateService(
                document,
                service.name().value(),
                tree ->
                    YamlTreeEdits.update(
                        tree,
                        "deploy",
                        deploy -> ComposeYaml.addConstraint(deploy, share.constraint())));
      }
    }
    return file.with(document, file.services());
  }

  private static ComposeFile withDefinition(
      ComposeFile file, ResourceName key, VolumeMount mount, StorageKind kind) {
    UnaryOperator<YamlNode.Mapping> define =
        old ->
            kind == StorageKind.BLOCK
                ? blockDefinition(old, new BlockVolumeName(mount.volume()))
                : withoutStorageKeys(old);
    YamlNode.Mapping document =
        YamlTreeEdits.update(
            file.document(),
            "volumes",
            all ->
                kind == StorageKind.SHARED
                    ? YamlTreeEdits.without(all, key.value())
                    : YamlTreeEdits.update(all, key.value(), define));
    if (kind == StorageKind.BLOCK) {
      String constraint = new BlockVolumeName(mount.volume()).constraint();
      document =
          updateService(
              document,
              mount,
              service ->
                  YamlTreeEdits.update(
                      service, "deploy", deploy -> ComposeYaml.addConstraint(deploy, constraint)));
    }
    return file.with(document, file.services());
  }

  private static YamlNode.Mapping withoutStorageKeys(YamlNode.Mapping definition) {
    YamlNode.Mapping result = YamlTreeEdits.without(definition, VolumeMount.STORAGE_KEY);
    result = YamlTreeEdits.without(result, VolumeMount.SIZE_KEY);
    return YamlTreeEdits.without(result, VolumeMount.INITIAL_SIZE_KEY);
  }

  private static YamlNode.Mapping blockDefinition(YamlNode.Mapping old, BlockVolumeName volume) {
    YamlNode.Mapping kept =
        YamlTreeEdits.retainKeys(
            old, Set.of("labels", VolumeMount.SIZE_KEY, VolumeMount.INITIAL_SIZE_KEY));
    return YamlTreeEdits.withSettings(
        YamlTreeEdits.withDefault(kept, "name", volume.dockerVolume()),
        "driver_opts",
        options(volume));
  }

  /** Docker refuses to start a container while the data directory is missing. */
  public static SortedMap<String, String> options(BlockVolumeName volume) {
    return new TreeMap<>(
        Map.of("type", "none", "o", "bind", "device", volume.dataDirectory().value()));
  }

  private static ComposeFile withSource(
      ComposeFile file, VolumeMount mount, String source, ServiceMount parsed) {
    ComposeService service = Objects.requireNonNull(file.services().get(mount.service().name()));
    List<YamlNode> items =
        new ArrayList<>(
            LocalBindRewriter.volumes(file, service).stream().map(ComposeNode::tree).toList());
    items.set(mount.index(), withSource(items.get(mount.index()), source, parsed));
    List<ServiceMount> mounts = new ArrayList<>(service.resources().mounts());
    mounts.set(mount.index(), parsed);
    return file.with(
        updateService(
            file.document(), mount, tree -> LocalBindRewriter.withList(tree, "volumes", items)),
        SortedCopies.with(file.services(), service.name(), service.withMounts(mounts)));
  }

  /** Drops all options except read-only, because they belong to the former type of the mount. */
  private static YamlNode withSource(YamlNode item, String source, ServiceMount parsed) {
    if (item instanceof YamlNode.Mapping mapping) {
      YamlNode.Mapping kept = YamlTreeEdits.retainKeys(mapping, Set.of("target", "read_only"));
      String type = parsed instanceof ServiceMount.Volume ? "volume" : "bind";
      return YamlTreeEdits.withDefault(
          YamlTreeEdits.withDefault(kept, "type", type), "source", source);
    }
    return YamlTreeEdits.text(
        item.position(),
        source + ":" + parsed.target() + (parsed.options().isReadOnly() ? ":ro" : ""));
  }

  private static YamlNode.Mapping updateService(
      YamlNode.Mapping document, VolumeMount mount, UnaryOperator<YamlNode.Mapping> change) {
    return YamlTreeEdits.updateService(document, mount.service().name().value(), change);
  }
}
