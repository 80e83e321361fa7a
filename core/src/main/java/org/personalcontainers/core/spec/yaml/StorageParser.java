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
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;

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
          .ifPresent(
              address ->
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
}
