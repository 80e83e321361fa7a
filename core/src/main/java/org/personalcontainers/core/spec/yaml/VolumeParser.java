package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.StorageSpec.Driver;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** Parses one volume under {@code storage.volumes}. */
record VolumeParser(ParseContext context, PartialNodeSpecs nodes, Optional<Driver> driver) {
  static final String DOCKER = "docker";
  static final SpecSection<VolumeSpec> KEYS = new SpecSection<>();

  private static final SpecKey<HostPath> MOUNT =
      KEYS.key("mount", ScalarTypes.custom("/opt/docker", HostPath::new), VolumeSpec::mount)
          .orDefault(VolumeSpec.DEFAULT_MOUNT, "the standard location");
  private static final SpecKey<Integer> REPLICAS =
      KEYS.key("replicas", ScalarTypes.count("3"), VolumeSpec::replicas);
  private static final SpecKey<HostPath> BRICKS =
      KEYS.key(
              "bricks",
              ScalarTypes.custom(VolumeSpec.DEFAULT_BRICKS.value(), HostPath::new),
              VolumeSpec::bricks)
          .orDefault(VolumeSpec.DEFAULT_BRICKS, "the same for all volumes");
  private static final SpecKey<VolumeSpec.Layout> TREE =
      KEYS.key("tree", ScalarTypes.oneOf(VolumeSpec.Layout.values()), VolumeSpec::tree);
  private static final SpecKey<NodeName> ARBITER =
      KEYS.optionalKey("arbiter", NodeListParser.nameParser(), VolumeSpec::arbiter);
  private static final String NODES =
      KEYS.optionalCollection(
          "nodes",
          ValuePrinter.list(),
          volume -> Optional.of(volume.nodes()).filter(listed -> !listed.isEmpty()));

  private static final int DEFAULT_REPLICAS = 3;

  static boolean hasDefaultMount(Entry volume) {
    return volume.value() instanceof YamlNode.Mapping fields
        && fields.entries().stream()
            .anyMatch(field ->
                field.key().equals(MOUNT.name())
                    && field.value() instanceof YamlNode.Scalar path
                    && path.text().equals(VolumeSpec.DEFAULT_MOUNT.value()));
  }

  Optional<PartialVolumeSpec> parse(KeyPath volumes, Entry entry) {
    KeyPath path = volumes.key(entry.key());
    Optional<VolumeName> name = name(path, entry);
    return MappingReader.mapping(
            context, path, entry.value(), path.last() + ": {mount: /srv/media}")
        .map(mapping -> new MappingReader(context, path, mapping, KEYS.names()))
        .map(fields -> parseVolume(fields, name));
  }

  private Optional<VolumeName> name(KeyPath path, Entry entry) {
    if (entry.key().equals("all")) {
      context.add(
          path,
          entry.position(),
          "volume name " + quoted("all") + " is reserved by Gluster",
          "choose another name");
    }
    return NamedEntries.key(context, path, entry, VolumeName::new);
  }

  private PartialVolumeSpec parseVolume(MappingReader fields, Optional<VolumeName> name) {
    boolean docker = name.map(VolumeName::value).orElse("").equals(DOCKER);
    Optional<List<NodeName>> replicaNodes = replicaNodes(fields);
    return new PartialVolumeSpec(
        fields,
        name,
        name.equals(Optional.of(BlockVolumeName.STORE))
            ? storeMount(fields)
            : mount(fields, name, docker),
        replicas(fields, replicaNodes),
        fields.read(BRICKS),
        tree(fields, docker),
        arbiter(fields),
        replicaNodes.orElse(List.of()));
  }

  /** Returns a block store with the same bricks as another volume. */
  PartialVolumeSpec blockStore(KeyPath volumes, VolumeSpec model) {
    KeyPath path = volumes.key(BlockVolumeName.STORE.value());
    YamlNode.Mapping empty =
        new YamlNode.Mapping(context.positionOf(volumes), Map.of(), YamlNode.Extent.COMPLETE);
    MappingReader fields = new MappingReader(context, path, empty, KEYS.names());
    Stream.of(REPLICAS.name(), BRICKS.name(), ARBITER.name(), NODES)
        .forEach(key -> context.markDefault(path.key(key), "the same as volume " + model.name()));
    return new PartialVolumeSpec(
        fields,
        Optional.of(BlockVolumeName.STORE),
        storeMount(fields),
        Optional.of(model.replicas()),
        Optional.of(model.bricks()),
        tree(fields, false),
        model.arbiter(),
        model.nodes());
  }

  /** The name is reserved, so that a volume with other files never becomes the block store. */
  private Optional<HostPath> storeMount(MappingReader fields) {
    Optional<HostPath> mount =
        fields.read(MOUNT.orDefault(BlockVolumeName.STORE_MOUNT, "the block store"));
    if (mount.filter(path -> !path.equals(BlockVolumeName.STORE_MOUNT)).isPresent()
        || tree(fields, false).equals(Optional.of(VolumeSpec.Layout.STANDARD))) {
      context.add(
          fields.path(),
          "this name is reserved for the volume that stores the block volumes, which has a fixed mount and tree",
          "choose another name, or remove mount and tree to configure that volume");
    } else if (driver.equals(Optional.of(Driver.LOCAL))) {
      context.add(
          fields.path(),
          "the local driver does not support block volumes",
          "remove the volume, or use storage: {driver: gluster}");
    }
    return mount;
  }

  private static Optional<HostPath> mount(
      MappingReader fields, Optional<VolumeName> name, boolean docker) {
    String example = "/srv/" + name.map(VolumeName::value).orElse("media");
    return fields.read(docker ? MOUNT : MOUNT.required().withExample(example));
  }

  private static Optional<VolumeSpec.Layout> tree(MappingReader fields, boolean docker) {
    return fields.read(
        docker
            ? TREE.orDefault(
                VolumeSpec.Layout.STANDARD, "directories for config, logs, services and private")
            : TREE.orDefault(VolumeSpec.Layout.NONE, "an empty volume"));
  }

  private Optional<NodeName> arbiter(MappingReader fields) {
    Optional<NodeName> arbiter = fields.read(ARBITER);
    arbiter.ifPresent(node -> nodes.requireDefined(node, fields.path(ARBITER), context));
    return arbiter;
  }

  /** Returns the nodes that hold replicas, if they are listed. */
  private Optional<List<NodeName>> replicaNodes(MappingReader fields) {
    KeyPath path = fields.path(NODES);
    Optional<YamlNode> tree = fields.node(NODES);
    if (tree.isPresent() && tree.get() instanceof YamlNode.Sequence list) {
      context.markExplicit(path);
      return new NodeListParser(context, nodes).parse(path, list);
    }
    if (tree.isPresent() && !(tree.get() instanceof YamlNode.Invalid)) {
      String names = tree.get() instanceof YamlNode.Scalar scalar ? scalar.text() : "";
      context.add(
          path,
          "expected a list of nodes, found " + YamlValueDescriptions.describe(tree.get()),
          "use nodes: " + NodeListParser.bracketed(names.isBlank() ? "pi1 pi2 pi3" : names));
    }
    return Optional.empty();
  }

  private Optional<Integer> replicas(MappingReader fields, Optional<List<NodeName>> replicaNodes) {
    if (driver.isEmpty() || (fields.has(NODES) && replicaNodes.isEmpty())) {
      return fields.read(REPLICAS);
    }
    if (driver.get() == Driver.LOCAL) {
      return fields.read(REPLICAS.orDefault(1, "a local directory on each node"));
    }
    if (fields.has(ARBITER)) {
      return fields.read(REPLICAS.orDefault(2, "two replicas plus the arbiter"));
    }
    return fields.read(
        replicaNodes.isPresent()
            ? REPLICAS.orDefault(replicaNodes.get().size(), "one on each listed node")
            : REPLICAS.orDefault(DEFAULT_REPLICAS, "tolerates the loss of one node"));
  }
}
