package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.tree.DecodedText;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlTreeReader;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;

/** Parses join.yml. The methods never throw and do no I/O. Error messages never contain the key. */
public final class JoinYaml {
  private JoinYaml() {}

  /** Parses text. */
  public static JoinFileResult parse(String file, String text) {
    ParseContext context = new ParseContext(SpecFileType.JOIN, file, text);
    return switch (SanitizedSource.of(text, context)) {
      case SanitizedSource.Invalid() -> new JoinFileResult.Invalid(context.problems());
      case SanitizedSource.Lines(var lines) -> {
        YamlNode.Mapping tree = new YamlTreeReader(lines, context).read();
        context.indexPositions(tree);
        yield new JoinFileParser(context).parse(tree);
      }
    };
  }

  /** Parses the bytes of a UTF-8 file. */
  public static JoinFileResult parse(String file, byte[] bytes) {
    return switch (DecodedText.of(bytes)) {
      case DecodedText.Text(String text) -> parse(file, text);
      case DecodedText.InvalidEncoding invalid ->
          new JoinFileResult.Invalid(List.of(invalid.problem(file)));
    };
  }

  /** Parses all keys of join.yml, and continues after errors. */
  record JoinFileParser(ParseContext context) {
    static final List<String> KEYS = List.of("cluster", "key", "managers");

    /** Each entry costs a connection attempt, and more entries would not help. */
    private static final int MAX_MANAGERS = 64;

    private static final String EXAMPLE = "[pi1.local, 192.168.1.11]";
    private static final SpecKey<JoinKey> KEY =
        new SpecKey<>("key", ScalarTypes.custom("pc-...", JoinKey::parse)).required();
    private static final ScalarType<AgentAddress> AGENT_ADDRESS =
        ScalarTypes.custom("pi1.local", AgentAddress::parse);

    JoinFileResult parse(YamlNode.Mapping tree) {
      MappingReader root = new MappingReader(context, KeyPath.ROOT, tree, KEYS);
      Optional<ClusterName> cluster = root.read(ClusterSpecParser.CLUSTER);
      Optional<JoinKey> key = root.read(KEY);
      Set<AgentAddress> managers = managers(root);
      return context.isEmpty()
          ? new JoinFileResult.Valid(
              new JoinFile(cluster.orElseThrow(), key.orElseThrow(), List.copyOf(managers)))
          : new JoinFileResult.Invalid(context.problems());
    }

    private Set<AgentAddress> managers(MappingReader root) {
      KeyPath path = root.path("managers");
      Set<AgentAddress> addresses = new LinkedHashSet<>();
      switch (root.node("managers").orElse(new YamlNode.Invalid(SourcePosition.START))) {
        case YamlNode.Sequence list -> parseList(path, list, addresses);
        case YamlNode.Scalar scalar ->
            reject(path, YamlValueDescriptions.describe(scalar), scalar.text());
        case YamlNode.Mapping mapping -> reject(path, YamlValueDescriptions.describe(mapping), "");
        case YamlNode.Invalid _ -> rejectMissing(root);
      }
      return addresses;
    }

    private void rejectMissing(MappingReader root) {
      if (!root.has("managers")) {
        context.add(
            root.path("managers"),
            "missing required key",
            "set it like this: managers: " + EXAMPLE);
      }
    }

    private void reject(KeyPath path, String found, String text) {
      String list = text.isBlank() ? EXAMPLE : NodeListParser.bracketed(text);
      context.add(
          path, "expected a list of nodes, found " + found, "set it like this: managers: " + list);
    }

    private void parseList(KeyPath path, YamlNode.Sequence list, Set<AgentAddress> addresses) {
      if (list.items().isEmpty() && list.extent() == YamlNode.Extent.COMPLETE) {
        context.add(
            path, "the list of managers is empty", "set it like this: managers: " + EXAMPLE);
      }
      if (list.items().size() > MAX_MANAGERS) {
        context.add(
            path,
            "more than " + MAX_MANAGERS + " managers are listed",
            "list only nodes that are or can become managers");
        return;
      }
      for (int i = 0; i < list.items().size(); i++) {
        parseItem(path.item(i), list.items().get(i), addresses);
      }
    }

    private void parseItem(KeyPath path, YamlNode item, Set<AgentAddress> addresses) {
      if (item instanceof YamlNode.Scalar scalar && !YamlValueDescriptions.isNull(item)) {
        MappingReader.parse(context, path, scalar, AGENT_ADDRESS)
            .filter(address -> !addresses.add(address))
            .ifPresent(duplicate ->
                context.add(path, "duplicate entry " + quoted(duplicate.toString()), "remove it"));
      } else if (!(item instanceof YamlNode.Invalid)) {
        context.add(
            path,
            item.position(),
            "expected a host name or IP address, found " + YamlValueDescriptions.describe(item),
            "use a value such as pi1.local or 192.168.1.11");
      }
    }
  }
}
