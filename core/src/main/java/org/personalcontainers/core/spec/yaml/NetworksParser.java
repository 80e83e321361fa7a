package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NetworkSpec.Encryption;
import org.personalcontainers.core.spec.NetworkSpec.Macvlan;
import org.personalcontainers.core.spec.NetworkSpec.Overlay;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.Subnet;

/** Parses the {@code networks} section. The ingress network is always added. */
record NetworksParser(ParseContext context, PartialNodeSpecs nodes) {
  static final String INGRESS_NETWORK = "proxy_traefik";
  static final Subnet INGRESS_SUBNET = NetworkSpec.INGRESS_SUBNET;

  static final SpecSection<NetworkSpec> KEYS = new SpecSection<>();

  private static final SpecKey<Driver> DRIVER =
      KEYS.key(
              "driver",
              ScalarTypes.oneOf(Driver.values()),
              network -> network instanceof Overlay ? Driver.OVERLAY : Driver.MACVLAN)
          .orDefault(Driver.OVERLAY, "spans all nodes");
  private static final SpecKey<Subnet> SUBNET =
      KEYS.optionalKey(
          "subnet", ScalarTypes.custom("172.20.30.0/24", Subnet::parse), NetworksParser::subnetOf);
  private static final SpecKey<Boolean> ATTACHABLE =
      KEYS.optionalKey("attachable", ScalarTypes.bool(), only(Overlay.class, Overlay::attachable));
  private static final SpecKey<Encryption> ENCRYPTED =
      KEYS.optionalKey("encrypted", encryption(), only(Overlay.class, Overlay::encryption))
          .orDefault(Encryption.AUTO, "new networks are not encrypted");
  private static final SpecKey<IpAddress> GATEWAY =
      KEYS.optionalKey(
              "gateway",
              ScalarTypes.custom("192.168.1.1", IpAddress::new),
              only(Macvlan.class, Macvlan::gateway))
          .required();
  private static final SpecKey<InterfaceName> PARENT =
      KEYS.optionalKey(
              "parent",
              ScalarTypes.name("eth0", InterfaceName::new),
              only(Macvlan.class, Macvlan::parent))
          .required();
  private static final SpecKey<Subnet> POOL =
      KEYS.optionalKey(
              "pool",
              ScalarTypes.custom("192.168.1.208/28", Subnet::parse),
              only(Macvlan.class, Macvlan::pool))
          .required();
  private static final ScalarType<IpAddress> ADDRESS =
      ScalarTypes.custom("192.168.1.53", IpAddress::new);
  private static final String ADDRESSES =
      KEYS.optionalCollection(
          "addresses",
          ADDRESS.byName(),
          only(Macvlan.class, Macvlan::addresses)
              .andThen(addresses -> addresses.filter(all -> !all.isEmpty())));

  private static final SpecKey<NetworkName> CONFIG =
      KEYS.optionalKey(
          "config",
          ScalarTypes.name("lan-range", NetworkName::new),
          only(Macvlan.class, Macvlan::config)
              .andThen(config -> config.flatMap(Function.identity())));
  private static final List<String> OVERLAY_ONLY = List.of(ATTACHABLE.name(), ENCRYPTED.name());
  private static final List<String> MACVLAN_ONLY =
      List.of(GATEWAY.name(), PARENT.name(), POOL.name(), ADDRESSES, CONFIG.name());
  private static final int MAX_NETWORKS = 200;

  /** The networks that Docker creates itself. */
  private static final Set<String> RESERVED_NAMES =
      Set.of("ingress", "bridge", "host", "none", "default", "docker_gwbridge");

  private enum Driver {
    OVERLAY,
    MACVLAN
  }

  /** Returns the getter of a key that only one driver has. */
  private static <N extends NetworkSpec, T> Function<NetworkSpec, Optional<T>> only(
      Class<N> driver, Function<N, T> getter) {
    return network -> Optional.of(network).filter(driver::isInstance).map(driver::cast).map(getter);
  }

  private static Optional<Subnet> subnetOf(NetworkSpec network) {
    return switch (network) {
      case Overlay overlay -> overlay.subnet();
      case Macvlan macvlan -> Optional.of(macvlan.subnet());
    };
  }

  private static ScalarType<Encryption> encryption() {
    ScalarType<Encryption> bool = ScalarTypes.bool(Encryption.ON, Encryption.OFF);
    return new ScalarType<>(
        bool.example(),
        scalar -> scalar.text().equals("auto") ? Encryption.AUTO : bool.parse().apply(scalar),
        value -> value == Encryption.AUTO ? "auto" : bool.format().apply(value));
  }

  List<PartialNetworkSpec> parse(MappingReader root) {
    List<PartialNetworkSpec> parsed = new ArrayList<>();
    Optional<YamlNode.Mapping> mapping =
        root.mapping(ClusterSpecParser.NETWORKS, "networks: {lan_apps: {driver: overlay}}");
    mapping.ifPresent(networks ->
        withIngress(root, networks).values().forEach(entry -> parseNetwork(root, entry, parsed)));
    if (parsed.size() > MAX_NETWORKS) {
      context.add(
          root.path(ClusterSpecParser.NETWORKS),
          "more than " + MAX_NETWORKS + " networks",
          "remove some");
      return parsed;
    }
    new NetworkValidator(context, nodes).validate(parsed);
    return parsed;
  }

  private Map<String, Entry> withIngress(MappingReader root, YamlNode.Mapping networks) {
    Map<String, Entry> all = new LinkedHashMap<>();
    if (networks.extent() == Extent.COMPLETE) {
      YamlNode empty = new YamlNode.Mapping(networks.position(), Map.of(), Extent.COMPLETE);
      SourcePosition position = context.positionOf(root.path(ClusterSpecParser.NETWORKS));
      all.put(INGRESS_NETWORK, new Entry(INGRESS_NETWORK, position, empty));
    }
    all.putAll(networks.byKey());
    return all;
  }

  private void parseNetwork(MappingReader root, Entry entry, List<PartialNetworkSpec> parsed) {
    KeyPath path = root.path(ClusterSpecParser.NETWORKS).key(entry.key());
    Optional<NetworkName> name = name(path, entry);
    MappingReader.mapping(context, path, entry.value(), "{driver: overlay, subnet: 172.20.30.0/24}")
        .map(mapping -> new MappingReader(context, path, mapping, KEYS.names()))
        .flatMap(fields -> network(name, fields))
        .ifPresent(parsed::add);
  }

  private Optional<NetworkName> name(KeyPath path, Entry entry) {
    if (RESERVED_NAMES.contains(entry.key())) {
      context.add(
          path,
          entry.position(),
          "network name " + quoted(entry.key()) + " is reserved by Docker",
          "choose another name");
    }
    return NamedEntries.key(context, path, entry, NetworkName::new);
  }

  private Optional<PartialNetworkSpec> network(Optional<NetworkName> name, MappingReader fields) {
    return fields
        .read(DRIVER)
        .map(driver ->
            switch (driver) {
              case OVERLAY -> overlay(name, fields);
              case MACVLAN -> macvlan(name, fields);
            });
  }

  private PartialNetworkSpec overlay(Optional<NetworkName> name, MappingReader fields) {
    rejectOtherDriverKeys(fields, MACVLAN_ONLY, "macvlan", "overlay");
    boolean ingress = name.map(NetworkName::value).orElse("").equals(INGRESS_NETWORK);
    return new PartialNetworkSpec.Overlay(
        fields.path(),
        name,
        fields.read(
            ingress ? SUBNET.orDefault(INGRESS_SUBNET, "rarely used by other networks") : SUBNET),
        fields.read(
            ingress
                ? ATTACHABLE.orDefault(true, "standalone containers can attach")
                : ATTACHABLE.orDefault(false, "only services can attach, as in Docker")),
        fields.read(ENCRYPTED));
  }

  private PartialNetworkSpec macvlan(Optional<NetworkName> name, MappingReader fields) {
    if (name.map(NetworkName::value).orElse("").equals(INGRESS_NETWORK)) {
      context.add(
          fields.path(DRIVER),
          INGRESS_NETWORK
              + " must be an overlay network, because it connects the ingress to services on all"
              + " nodes",
          "use driver: overlay, and choose another name for the macvlan network");
    }
    rejectOtherDriverKeys(fields, OVERLAY_ONLY, "overlay", "macvlan");
    return new PartialNetworkSpec.Macvlan(
        fields.path(),
        name,
        fields.read(SUBNET.required().withExample("192.168.1.0/24")),
        fields.read(GATEWAY),
        fields.read(PARENT),
        fields.read(POOL),
        addresses(fields),
        fields.read(CONFIG));
  }

  private SortedMap<SettingName, IpAddress> addresses(MappingReader network) {
    SortedMap<SettingName, IpAddress> addresses = new TreeMap<>();
    KeyPath path = network.path(ADDRESSES);
    network
        .mapping(ADDRESSES, "addresses: {pihole1: 192.168.1.53}")
        .ifPresent(mapping -> {
          var fields =
              new MappingReader(context, path, mapping, List.copyOf(mapping.byKey().keySet()));
          for (Entry entry : mapping.entries()) {
            Optional<IpAddress> address = fields.read(new SpecKey<>(entry.key(), ADDRESS));
            NamedEntries.key(context, path.key(entry.key()), entry, SettingName::new)
                .ifPresent(name -> address.ifPresent(value -> addresses.put(name, value)));
          }
        });
    return addresses;
  }

  private void rejectOtherDriverKeys(
      MappingReader fields, List<String> keys, String otherDriver, String driver) {
    for (String key : keys) {
      if (fields.node(key).isPresent()) {
        context.add(
            fields.path(key),
            key + " requires driver: " + otherDriver + ", but this network uses " + driver,
            "remove it, or use driver: " + otherDriver);
      }
    }
  }

  static SortedMap<NetworkName, NetworkSpec> specs(List<PartialNetworkSpec> parsed) {
    SortedMap<NetworkName, NetworkSpec> specs = new TreeMap<>();
    parsed.stream()
        .map(PartialNetworkSpec::spec)
        .forEach(network -> specs.put(network.name(), network));
    return specs;
  }
}
