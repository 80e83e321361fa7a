package org.personalcontainers.core.spec.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.StorageSpec.Driver;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * Parses the {@code storage} section. The volume "docker" is added unless another one is mounted in
 * its place, and {@code block_volumes: true} adds the block store unless it is listed.
 */
record StorageParser(ParseContext context, PartialNodeSpecs nodes) {
  static final SpecSection<StorageSpec> KEYS = new SpecSection<>();

  private static final SpecKey<Driver> DRIVER =
      KEYS.key("driver", ScalarTypes.oneOf(Driver.values()), StorageSpec::driver);
  private static final SpecKey<Boolean> TLS =
      KEYS.optionalKey("tls", ScalarTypes.bool(), StorageSpec::tls);
  private static final SpecKey<Boolean> BLOCK_VOLUMES =
      KEYS.optionalKey("block_volumes", ScalarTypes.bool(), StorageSpec::blockVolumes);
  private static final String VOLUMES =
      KEYS.collection("volumes", VolumeParser.KEYS.byName(), StorageSpec::volumes);

  private static final int MIN_NODES_FOR_GLUSTER = 3;
  private static final int MAX_VOLUMES = 200;

  Optional<StorageSpec> parse(MappingReader storage) {
    Optional<Driver> driver = driver(storage);
    driver.filter(Driver.GLUSTER::equals).ifPresent(_ -> rejectIpv6());
    Optional<Boolean> tls = storage.read(TLS);
    Optional<Boolean> blockVolumes = storage.read(BLOCK_VOLUMES);
    VolumeParser volumeParser = new VolumeParser(context, nodes, driver);
    Optional<YamlNode.Mapping> mapping =
        storage.mapping(VOLUMES, "volumes: {docker: {mount: /opt/docker}}");
    List<PartialVolumeSpec> parsed =
        mapping.map(volumes -> withDocker(storage, volumes)).orElse(Map.of()).values().stream()
            .flatMap(entry -> volumeParser.parse(storage.path(VOLUMES), entry).stream())
            .collect(Collectors.toCollection(ArrayList::new));
    if (parsed.size() > MAX_VOLUMES) {
      context.add(storage.path(VOLUMES), "more than " + MAX_VOLUMES + " volumes", "remove some");
    } else {
      new ReplicaValidator(context, nodes, driver).validate(parsed);
      if (blockVolumes.orElse(false)
          && context.isEmpty()
          && driver.equals(Optional.of(Driver.GLUSTER))) {
        Optional.of(new StorageSpec(Driver.GLUSTER, specs(parsed)))
            .filter(listed -> !listed.hasBlockStore())
            .flatMap(StorageSpec::defaultVolume)
            .ifPresent(model -> parsed.add(volumeParser.blockStore(storage.path(VOLUMES), model)));
      }
      new MountAndBrickPathValidator(context).validate(parsed);
    }
    return context.isEmpty() && driver.isPresent()
        ? Optional.of(new StorageSpec(driver.get(), specs(parsed), tls, blockVolumes))
        : Optional.empty();
  }

  private Optional<Driver> driver(MappingReader storage) {
    if (nodes.count().isEmpty()) {
      return storage.read(DRIVER);
    }
    return storage.read(
        nodes.count().getAsInt() >= MIN_NODES_FOR_GLUSTER
            ? DRIVER.orDefault(Driver.GLUSTER, "replicated storage for three or more nodes")
            : DRIVER.orDefault(Driver.LOCAL, "local storage for fewer than three nodes"));
  }

  /** Gluster daemons resolve names only to IPv4 addresses, so they would never find each other. */
  private void rejectIpv6() {
    for (PartialNodeSpec node : nodes.nodes()) {
      node.address()
          .filter(address -> !address.isIpv4())
          .ifPresent(address ->
              context.add(
                  node.path().key("address"),
                  address + " is an IPv6 address, but GlusterFS requires IPv4",
                  "use the node's IPv4 address, or storage: {driver: local}"));
    }
  }

  private Map<String, Entry> withDocker(MappingReader storage, YamlNode.Mapping volumes) {
    Map<String, Entry> all = new LinkedHashMap<>();
    if (volumes.extent() == Extent.COMPLETE
        && volumes.entries().stream().noneMatch(VolumeParser::hasDefaultMount)) {
      YamlNode empty = new YamlNode.Mapping(volumes.position(), Map.of(), Extent.COMPLETE);
      SourcePosition position = context.positionOf(storage.path(VOLUMES));
      all.put(VolumeParser.DOCKER, new Entry(VolumeParser.DOCKER, position, empty));
    }
    all.putAll(volumes.byKey());
    return all;
  }

  private static SortedMap<VolumeName, VolumeSpec> specs(List<PartialVolumeSpec> parsed) {
    SortedMap<VolumeName, VolumeSpec> specs = new TreeMap<>();
    parsed.stream()
        .map(PartialVolumeSpec::spec)
        .forEach(volume -> specs.put(volume.name(), volume));
    return specs;
  }

  /** Validates a volume's replicas and arbiter against the nodes. */
  private record ReplicaValidator(
      ParseContext context, PartialNodeSpecs nodes, Optional<Driver> driver) {
    void validate(List<PartialVolumeSpec> volumes) {
      volumes.forEach(this::validate);
    }

    private void validate(PartialVolumeSpec volume) {
      volume.replicas().ifPresent(replicas -> checkCount(volume, replicas));
      checkArbiter(volume);
      if (driver.equals(Optional.of(Driver.LOCAL))) {
        checkLocal(volume);
      }
    }

    private void checkCount(PartialVolumeSpec volume, int replicas) {
      KeyPath path = volume.path().key("replicas");
      boolean hasArbiter = volume.fields().has("arbiter");
      if (replicas == 0) {
        context.add(
            path,
            "a volume requires at least one replica",
            "use replicas: 3, or replicas: 1 on a single node");
      } else if (replicas == 2 && !hasArbiter) {
        rejectTwoReplicas(volume);
      } else if (replicas % 2 == 0 && !hasArbiter) {
        context.add(
            path,
            replicas
                + " replicas are unsafe: a network failure can split them into two equal halves, and"
                + " neither half has quorum",
            "use an odd number such as " + (replicas - 1));
      } else {
        checkEnoughNodes(volume, replicas, hasArbiter && replicas == 2 ? 1 : 0);
      }
      checkListedNodes(volume, replicas);
    }

    /** Two replicas without an arbiter cannot determine which one is correct when they differ. */
    private void rejectTwoReplicas(PartialVolumeSpec volume) {
      context.add(
          volume.path().key("replicas"),
          "2 replicas without an arbiter (a third node that breaks ties) are prone to split-brain",
          twoReplicasRemedy(volume));
    }

    private String twoReplicasRemedy(PartialVolumeSpec volume) {
      return switch (nodes.count().orElse(3)) {
        case 1 -> "use 1, or add two more nodes and use 3";
        case 2 -> "add a third node, and either use 3 or set that node as arbiter";
        default ->
            "use replicas: 3, or keep replicas: 2 and add arbiter: " + arbiterCandidate(volume);
      };
    }

    private String arbiterCandidate(PartialVolumeSpec volume) {
      return nodes.nodes().reversed().stream()
          .flatMap(node -> node.name().stream())
          .filter(node -> !volume.nodes().contains(node))
          .map(NodeName::value)
          .findFirst()
          .orElse("pi3");
    }

    private void checkEnoughNodes(PartialVolumeSpec volume, int replicas, int arbiters) {
      int needed = replicas + arbiters;
      int available = nodes.count().orElse(needed);
      if (available >= needed) {
        return;
      }
      String replicaCount = YamlKeywords.count(replicas, "replica", "replicas");
      String arbiter = arbiters == 0 ? "" : " and an arbiter";
      context.add(
          volume.path().key("replicas"),
          replicaCount
              + arbiter
              + (needed == 1 ? " requires " : " require ")
              + needed
              + " nodes, but there "
              + (available == 1 ? "is 1" : "are " + available),
          "add "
              + YamlKeywords.count(needed - available, "node", "nodes")
              + ", or use "
              + fewerReplicasRemedy(volume, arbiters));
    }

    private static String fewerReplicasRemedy(PartialVolumeSpec volume, int arbiters) {
      return arbiters == 0
          ? "storage: {driver: local}, or replicas: 1 for " + volume.path()
          : "replicas: 1 and no arbiter";
    }

    private void checkListedNodes(PartialVolumeSpec volume, int replicas) {
      int listed = volume.nodes().size();
      if (listed > 0 && listed != replicas) {
        context.add(
            volume.path().key("nodes"),
            YamlKeywords.count(listed, "node is", "nodes are")
                + " listed for "
                + YamlKeywords.count(replicas, "replica", "replicas"),
            "list one node per replica, not counting the arbiter");
      }
    }

    private void checkArbiter(PartialVolumeSpec volume) {
      KeyPath path = volume.path().key("arbiter");
      volume
          .arbiter()
          .filter(volume.nodes()::contains)
          .ifPresent(node ->
              context.add(
                  path,
                  node + " holds a replica, so it cannot also be the arbiter",
                  "choose a node that is not in this volume's nodes list"));
      volume
          .replicas()
          .filter(replicas -> replicas != 2 && volume.arbiter().isPresent())
          .ifPresent(replicas ->
              context.add(
                  path,
                  "an arbiter requires 2 replicas, but replicas is " + replicas,
                  "use replicas: 2, or remove arbiter"));
    }

    private void checkLocal(PartialVolumeSpec volume) {
      Optional<Integer> replicas = volume.replicas();
      boolean enoughNodes = replicas.orElse(1) <= nodes.count().orElse(1);
      if (replicas.orElse(1) > 2 && enoughNodes) {
        rejectForLocal(
            volume.path().key("replicas"), "the local driver does not support replication");
      }
      if (volume.arbiter().isPresent()) {
        rejectForLocal(
            volume.path().key("arbiter"), "the local driver does not support an arbiter");
      }
      if (!volume.nodes().isEmpty()) {
        rejectForLocal(
            volume.path().key("nodes"),
            "the local driver does not support selecting nodes: it creates a directory on every"
                + " node");
      }
    }

    private void rejectForLocal(KeyPath path, String message) {
      context.add(path, message, "remove the key, or use storage: {driver: gluster}");
    }
  }
}
