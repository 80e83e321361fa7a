package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/** Parses the {@code nodes} section. */
final class NodesParser {
  static final SpecSection<NodeSpec> KEYS = new SpecSection<>();

  private static final SpecKey<IpAddress> ADDRESS =
      KEYS.key("address", ScalarTypes.custom("192.168.1.11", IpAddress::new), NodeSpec::address);
  private static final String LABELS =
      KEYS.collection("labels", NamedEntries.TEXT.byName(), NodeSpec::labels);
  private static final SpecKey<Availability> AVAILABILITY =
      KEYS.key("availability", ScalarTypes.oneOf(Availability.values()), NodeSpec::availability)
          .orDefault(Availability.ACTIVE, "the node runs tasks");

  private static final String EXAMPLE = "pi1: {address: 192.168.1.11}";

  /** Names that resolvers read as an address in legacy notation, such as 10 or 0x1f. */
  private static final Pattern NUMBER = Pattern.compile("[0-9]+|0x[0-9a-f]+");

  private final ParseContext context;
  private final SpecKey<IpAddress> address;

  NodesParser(ParseContext context, HostNameResolver resolver) {
    this.context = context;
    this.address =
        new SpecKey<>(ADDRESS.name(), new NodeAddressParser(resolver).parser()).required();
  }

  PartialNodeSpecs parse(MappingReader root) {
    Optional<Mapping> mapping = root.mapping(ClusterSpecParser.NODES, "nodes: {" + EXAMPLE + "}");
    PartialNodeSpecs parsed =
        mapping
            .map(this::parseNodes)
            .orElse(new PartialNodeSpecs(List.of(), Set.of(), Extent.TRUNCATED));
    if (parsed.names().isEmpty() && parsed.extent() == Extent.COMPLETE) {
      String message =
          root.has(ClusterSpecParser.NODES)
              ? "a cluster requires at least one node"
              : "missing required key";
      context.add(
          root.path(ClusterSpecParser.NODES),
          message,
          "add a node under nodes, for example " + EXAMPLE);
    }
    checkUniqueAddresses(parsed);
    return parsed;
  }

  private PartialNodeSpecs parseNodes(Mapping mapping) {
    List<PartialNodeSpec> nodes =
        mapping.entries().stream().takeWhile(_ -> !context.isFull()).map(this::node).toList();
    return new PartialNodeSpecs(nodes, mapping.byKey().keySet(), mapping.extent());
  }

  private PartialNodeSpec node(Entry entry) {
    KeyPath path = KeyPath.ROOT.key(ClusterSpecParser.NODES).key(entry.key());
    Optional<NodeName> name = name(path, entry);
    String example = path.last() + ": {address: " + exampleAddress(entry.value()) + "}";
    Optional<Mapping> mapping = MappingReader.mapping(context, path, entry.value(), example);
    Optional<MappingReader> fields =
        mapping.map(keys -> new MappingReader(context, path, keys, KEYS.names()));
    return new PartialNodeSpec(
        path,
        name,
        fields.flatMap(keys -> keys.read(address)),
        fields.map(this::labels).orElse(new TreeMap<>()),
        fields.flatMap(keys -> keys.read(AVAILABILITY)));
  }

  private static String exampleAddress(YamlNode value) {
    String text = value instanceof YamlNode.Scalar scalar ? scalar.text() : "";
    String address = text.replaceFirst("^address[: ]*", "");
    return NodeAddressParser.isAddress(address) ? address : "192.168.1.11";
  }

  private Optional<NodeName> name(KeyPath path, Entry entry) {
    Optional<NodeName> name = NamedEntries.key(context, path, entry, NodeName::new);
    if (name.isPresent()
        && (entry.key().equals("localhost") || NUMBER.matcher(entry.key()).matches())) {
      context.add(
          path,
          entry.position(),
          quoted(entry.key())
              + " cannot be a node name, because host name lookups would treat it as an address",
          "use a name such as pi1");
    }
    return name;
  }

  private SortedMap<LabelName, String> labels(MappingReader node) {
    SortedMap<LabelName, String> labels = new TreeMap<>();
    Optional<Mapping> mapping = node.mapping(LABELS, "labels: {media: \"true\"}");
    for (Entry entry : mapping.map(Mapping::entries).orElse(List.of())) {
      KeyPath path = node.path(LABELS).key(entry.key());
      Optional<LabelName> name = NamedEntries.key(context, path, entry, NodesParser::label);
      Optional<String> value = NamedEntries.text(context, path, entry);
      name.ifPresent(label -> value.ifPresent(text -> labels.put(label, text)));
    }
    node.recordOrigin(LABELS);
    return labels;
  }

  private static LabelName label(String text) {
    if (text.startsWith(LabelName.RESERVED_PREFIX)) {
      throw new InvalidValueException(
          "label " + quoted(text) + " is reserved",
          text.equals(IngressSpec.LABEL.value())
              ? "select ingress nodes with ingress: {nodes: [...]}"
              : "choose another name, such as media");
    }
    return new LabelName(text);
  }

  private void checkUniqueAddresses(PartialNodeSpecs nodes) {
    Map<IpAddress, PartialNodeSpec> nodesByAddress = new HashMap<>();
    for (PartialNodeSpec node : nodes.nodes()) {
      node.address().ifPresent(address -> checkUnique(nodesByAddress, address, node));
    }
  }

  private void checkUnique(
      Map<IpAddress, PartialNodeSpec> nodesByAddress, IpAddress address, PartialNodeSpec node) {
    PartialNodeSpec first = nodesByAddress.putIfAbsent(address, node);
    if (first != null) {
      KeyPath path = node.path().key(ADDRESS.name());
      int line = context.positionOf(first.path().key(ADDRESS.name())).line();
      context.add(
          path,
          address + " is already the address of " + first.path() + " on line " + line,
          "give each node its own address");
    }
  }

  /** Parses a node's address, which must be reachable from the other nodes. */
  private static final class NodeAddressParser {
    private static final Pattern PADDED = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    /** Matches 192.168.1.11:7670, [fd00::11] and [fd00::11]:7670. */
    private static final Pattern WITH_PORT =
        Pattern.compile("(?=.{1,60}$)\\[?([0-9a-fA-F.]+|(?<=\\[)[0-9a-fA-F.:]+)\\]?(?::[0-9]+)?");

    private static final Pattern HOST_NAME =
        Pattern.compile("(?=.*[A-Za-z])[A-Za-z0-9]([A-Za-z0-9.-]{0,250}[A-Za-z0-9])?\\.?");

    private static final List<Range> UNREACHABLE =
        List.of(
            new Range("127.0.0.0/8", "is a loopback address"),
            new Range("::1/128", "is a loopback address"),
            new Range("0.0.0.0/8", "is not a host address"),
            new Range("::/128", "is not a host address"),
            new Range(
                "169.254.0.0/16",
                "is a link-local address, which a machine assigns itself when DHCP fails"),
            new Range(
                "fe80::/10", "is a link-local address, which is only valid with an interface"),
            new Range("224.0.0.0/3", "is not a host address"),
            new Range("ff00::/8", "is a multicast address"));

    /** Limits how often the user has to wait for an unresponsive name server. */
    private static final int MAX_LOOKUPS = 8;

    private final HostNameResolver resolver;
    private int lookups;

    NodeAddressParser(HostNameResolver resolver) {
      this.resolver = resolver;
    }

    ScalarType<IpAddress> parser() {
      return ScalarTypes.custom("192.168.1.11", this::parse);
    }

    static boolean isAddress(String text) {
      try {
        new IpAddress(text);
        return true;
      } catch (InvalidValueException invalid) {
        return false;
      }
    }

    private IpAddress parse(String text) {
      if (!isAddress(text)) {
        throw invalid(text);
      }
      IpAddress address = new IpAddress(text);
      unreachable(address)
          .ifPresent(range -> {
            throw new InvalidValueException(
                address + " " + range.reason(),
                "use the address at which the other nodes reach this node");
          });
      return address;
    }

    private static Optional<Range> unreachable(IpAddress address) {
      return UNREACHABLE.stream().filter(range -> range.contains(address)).findFirst();
    }

    private InvalidValueException invalid(String text) {
      Matcher withPort = WITH_PORT.matcher(text);
      if (withPort.matches() && isAddress(withPort.group(1))) {
        return new InvalidValueException(
            quoted(text) + " must not include a port or brackets",
            "use " + YamlScalars.format(withPort.group(1)));
      }
      int slash = text.indexOf('/');
      if (slash > 0 && isAddress(text.substring(0, slash))) {
        return new InvalidValueException(
            quoted(text) + " must not include a prefix length", "use " + text.substring(0, slash));
      }
      if (PADDED.matcher(text).matches() && isAddress(text.replaceAll("\\b0+(?=[0-9])", ""))) {
        return new InvalidValueException(
            quoted(text) + " has leading zeros", "use " + text.replaceAll("\\b0+(?=[0-9])", ""));
      }
      return HOST_NAME.matcher(text).matches() ? hostName(text) : notAnAddress(text);
    }

    /**
     * Does not suggest loopback addresses, because a machine's hosts file often maps its own name
     * to 127.0.1.1.
     */
    private InvalidValueException hostName(String name) {
      String message = "expected an IP address, found host name " + quoted(name);
      Optional<IpAddress> resolved =
          lookups++ < MAX_LOOKUPS ? resolver.resolve(name) : Optional.empty();
      return resolved
          .filter(address -> unreachable(address).isEmpty())
          .map(address ->
              new InvalidValueException(
                  message,
                  "use the node's current IP address "
                      + address
                      + ", and reserve that address in your router's DHCP settings"))
          .orElse(
              new InvalidValueException(
                  message,
                  "use the address that \"hostname -I\" prints on that node, and reserve it in your"
                      + " router's DHCP settings"));
    }

    private static InvalidValueException notAnAddress(String text) {
      return new InvalidValueException(
          "invalid IP address " + quoted(text), "use an address such as 192.168.1.11 or fd00::11");
    }

    private record Range(Subnet subnet, String reason) {
      Range(String subnet, String reason) {
        this(Subnet.parse(subnet), reason);
      }

      boolean contains(IpAddress address) {
        return subnet.contains(address);
      }
    }
  }
}
