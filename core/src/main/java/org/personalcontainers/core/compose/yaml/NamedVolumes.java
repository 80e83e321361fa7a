package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/**
 * The named volumes of a compose file that one node has at a time, and the service label that pins
 * a service to the node of its local volumes. The agent turns the label into a placement
 * constraint, because only it knows the node's host name as swarm compares it.
 */
public final class NamedVolumes {
  public static final String NODE_LABEL = "org.personalcontainers.node";

  private NamedVolumes() {}

  /**
   * Services that must run on the same node, and their mounts of the volumes that cause this.
   *
   * @param members also has the services that only share a network namespace with one of them
   */
  public record Group(List<VolumeMount> mounts, List<ComposeService> members) {
    public Group(List<VolumeMount> mounts) {
      this(mounts, mounts.stream().map(VolumeMount::service).toList());
    }

    public SortedSet<ServiceName> services() {
      return members.stream()
          .map(ComposeService::name)
          .collect(Collectors.toCollection(TreeSet::new));
    }

    public SortedSet<String> volumes(StorageKind kind) {
      return mounts.stream()
          .filter(mount -> mount.kind() == kind)
          .map(VolumeMount::volume)
          .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Omits the constraints that make a service follow its block volumes. */
    public List<String> constraints() {
      return members.stream()
          .flatMap(service -> service.metadata().constraints().stream())
          .filter(constraint -> !constraint.contains(BlockVolumeName.LABEL_PREFIX))
          .distinct()
          .toList();
    }

    private boolean isLinkedTo(VolumeMount other) {
      return services().contains(other.service().name())
          || mounts.stream().anyMatch(mount -> mount.volume().equals(other.volume()));
    }
  }

  /**
   * Groups the mounts that have a volume, a service or a network namespace in common, directly or
   * indirectly.
   */
  public static List<Group> groups(ComposeFile file, List<VolumeMount> mounts) {
    List<Group> groups = new ArrayList<>();
    for (VolumeMount mount : mounts) {
      List<Group> linked = groups.stream().filter(group -> group.isLinkedTo(mount)).toList();
      groups.removeIf(group -> group.isLinkedTo(mount));
      List<VolumeMount> all =
          Stream.concat(linked.stream().flatMap(group -> group.mounts().stream()), Stream.of(mount))
              .toList();
      groups.add(
          new Group(
              all,
              all.stream()
                  .flatMap(it -> SharedNetworks.members(file, it.service()).stream())
                  .toList()));
    }
    return groups;
  }

  /**
   * Returns whether the mount ties its service to the node of a local volume. A service that must
   * run on several nodes has a separate volume on each of them.
   */
  public static boolean needsPin(ComposeFile file, VolumeMount mount) {
    return mount.kind() == StorageKind.LOCAL
        && mount.definition() != VolumeMount.Definition.CUSTOM
        && !ComposeYaml.needsSeveralNodes(file, mount.service());
  }

  /** Returns empty if a block volume cannot have this name. */
  public static Optional<BlockVolumeName> blockName(String volume) {
    return InvalidValueException.ifValid(() -> new BlockVolumeName(volume));
  }

  /** Returns the block volumes of a rendered file. They stay on the node of a pinned service. */
  public static List<BlockVolumeGroup> blockGroups(RenderedStack rendered, StackName stack) {
    if (!rendered.compose().contains(BlockVolumeName.LABEL_PREFIX)) {
      return List.of();
    }
    ComposeFile file =
        RenderedServices.parse(rendered.compose()).map(RenderedServices::file).orElse(null);
    if (file == null) {
      return List.of();
    }
    List<VolumeMount> mounts =
        VolumeMount.all(file, stack).stream()
            .filter(mount -> mount.kind() == StorageKind.BLOCK)
            .toList();
    List<BlockVolumeGroup> all = new ArrayList<>();
    for (Group group : groups(file, mounts)) {
      SortedMap<BlockVolumeName, Long> limits = new TreeMap<>();
      SortedMap<BlockVolumeName, Long> initial = new TreeMap<>();
      SortedSet<String> constraints = new TreeSet<>(group.constraints());
      for (VolumeMount mount : group.mounts()) {
        BlockVolumeName volume = new BlockVolumeName(mount.volume());
        limits.merge(
            volume,
            BlockVolumeName.wholeShards(
                mount.limitBytes().orElse(BlockVolumeGroup.DEFAULT_LIMIT_BYTES)),
            Math::max);
        mount
            .initialBytes()
            .ifPresent(
                bytes -> initial.merge(volume, BlockVolumeName.wholeShards(bytes), Math::max));
        node(mount.service()).ifPresent(node -> constraints.add("node.hostname == " + node));
      }
      all.add(
          new BlockVolumeGroup(
              limits, group.services(), List.copyOf(constraints), Optional.of(initial)));
    }
    return all;
  }

  /** Returns the mounts of a rendered file, or none if this version cannot parse it. */
  public static List<VolumeMount> mounts(RenderedStack rendered, StackName stack) {
    return RenderedServices.parse(rendered.compose())
        .map(parsed -> VolumeMount.all(parsed.file(), stack))
        .orElse(List.of());
  }

  /** Returns the file with the node label on the given services, and on no other service. */
  public static ComposeFile pin(ComposeFile file, Map<ServiceName, NodeName> nodes) {
    YamlNode.Mapping document = file.document();
    for (ComposeService service : file.services().values()) {
      Optional<NodeName> node = Optional.ofNullable(nodes.get(service.name()));
      if (node.isPresent() || service.metadata().deployLabels().containsKey(NODE_LABEL)) {
        document =
            YamlTreeEdits.updateService(document, service.name().value(), old -> label(old, node));
      }
    }
    return new ComposeFile(
        document,
        file.services(),
        file.networks(),
        file.volumes(),
        file.configs(),
        file.secrets(),
        file.values());
  }

  private static YamlNode.Mapping label(YamlNode.Mapping service, Optional<NodeName> node) {
    return YamlTreeEdits.update(
        service,
        "deploy",
        deploy -> {
          YamlNode.Mapping cleared = YamlTreeEdits.withoutSetting(deploy, "labels", NODE_LABEL);
          return node.map(
                  name -> YamlTreeEdits.withSetting(cleared, "labels", NODE_LABEL, name.value()))
              .orElse(cleared);
        });
  }

  /** Returns the node that a service of a rendered file is pinned to. */
  public static Optional<NodeName> node(ComposeService service) {
    return Optional.ofNullable(service.metadata().deployLabels().get(NODE_LABEL))
        .map(NodeName::new);
  }

  /** Returns whether any service of the stack is pinned, without parsing it. */
  public static boolean hasPins(RenderedStack rendered) {
    return rendered.compose().contains(NODE_LABEL);
  }

  /** Returns the node of each pinned volume, by its Docker name. */
  public static SortedMap<String, NodeName> pins(RenderedStack rendered, StackName stack) {
    SortedMap<String, NodeName> pins = new TreeMap<>();
    for (VolumeMount mount : mounts(rendered, stack)) {
      mount
          .location()
          .flatMap(VolumeLocation::node)
          .ifPresent(node -> pins.put(mount.volume(), node));
    }
    return pins;
  }
}
