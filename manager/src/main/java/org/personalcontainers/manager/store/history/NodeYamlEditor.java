package org.personalcontainers.manager.store.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NodeName;

/**
 * Edits the lines of one node in cluster.yml and preserves all other lines. The result is parsed
 * again; if it does not equal the desired spec, the whole file is regenerated.
 */
public final class NodeYamlEditor {
  private static final Pattern NODES = Pattern.compile("nodes:\\s*(#.*)?");

  /** The sections that commands change, that can name a node, or that depend on the nodes. */
  private static final List<String> SECTIONS =
      List.of("backup", "ingress", "maintenance", "managers", "shares", "stacks", "storage");

  private static final Pattern STORAGE_IN_BRACES = Pattern.compile("storage:\\s*\\{\\s*");

  /** Matches the driver key in the storage section, in block or flow style, outside of comments. */
  private static final Pattern DRIVER =
      Pattern.compile("(\\s+|storage:\\s*\\{([^#]*[{,\\s])?)driver:\\s*[\"']?\\w+[\"']?");

  private static final Pattern COMMENT = Pattern.compile("[}\\s](\\s*#.*)$");

  private final List<String> lines;
  private final NodeName node;

  private NodeYamlEditor(List<String> lines, NodeName node) {
    this.lines = new ArrayList<>(lines);
    this.node = node;
  }

  /**
   * Returns the text for a spec that differs in this node, and possibly in the {@link #SECTIONS}.
   */
  public static String edit(String yaml, ClusterSpec desired, NodeName node) {
    Optional<NodeSpec> nodeSpec = Optional.ofNullable(desired.nodes().get(node));
    NodeYamlEditor editor = new NodeYamlEditor(yaml.lines().toList(), node);
    Optional<String> text = editor.with(nodeSpec);
    Optional<String> withDriver = text.map(_ -> editor.with(desired.storage().driver()));
    return firstValid(Stream.concat(text.stream(), withDriver.stream()).toList(), desired);
  }

  /** Returns the text for a spec without these nodes. Its {@link #SECTIONS} may differ too. */
  public static String remove(String yaml, ClusterSpec desired, Collection<NodeName> nodes) {
    String text = yaml;
    for (NodeName node : nodes) {
      text =
          new NodeYamlEditor(text.lines().toList(), node)
              .with(Optional.<NodeSpec>empty())
              .orElse(text);
    }
    return withSections(text, desired);
  }

  /** Returns the text for a spec that differs from the given text in only the {@link #SECTIONS}. */
  public static String withSections(String text, ClusterSpec desired) {
    return firstValid(List.of(text), desired);
  }

  /** Tries the texts as they are, and then with more and more sections regenerated. */
  private static String firstValid(List<String> texts, ClusterSpec desired) {
    String printed = ClusterYaml.print(desired);
    List<String> candidates = new ArrayList<>(texts);
    for (String key : SECTIONS) {
      Pattern section = Pattern.compile("(?m)^" + key + ":.*\\n(?:\\n*+ .*\\n)*+");
      String fresh =
          section.matcher(printed).results().map(MatchResult::group).findFirst().orElse("");
      for (String text : List.copyOf(candidates)) {
        Matcher current = section.matcher(text);
        candidates.add(
            current.find() ? current.replaceFirst(Matcher.quoteReplacement(fresh)) : text + fresh);
      }
    }
    return candidates.stream().filter(text -> parsesTo(text, desired)).findFirst().orElse(printed);
  }

  /** Returns the text with the storage driver set. The caller must parse it again. */
  static String withDriver(String yaml, StorageSpec.Driver driver) {
    return new NodeYamlEditor(yaml.lines().toList(), new NodeName("unused")).with(driver);
  }

  /** Returns the text with a new key in the storage section. The caller must parse it again. */
  static String withStorageEntry(String yaml, String entry) {
    NodeYamlEditor editor = new NodeYamlEditor(yaml.lines().toList(), new NodeName("unused"));
    int storage = editor.first(0, line -> line.startsWith("storage:"));
    if (storage == editor.lines.size()) {
      editor.lines.add("storage: {" + entry + "}");
    } else {
      editor.add(storage, entry);
    }
    return editor.joined();
  }

  /** Sets the driver explicitly, because its default depends on the number of nodes. */
  private String with(StorageSpec.Driver driver) {
    String entry = "driver: " + lowerCase(driver);
    int storage = first(0, line -> line.startsWith("storage:"));
    if (storage == lines.size()) {
      lines.add("storage: {" + entry + "}");
    } else {
      setInSection(storage, entry);
    }
    return joined();
  }

  /** Replaces an existing key, because duplicate keys are invalid. */
  private void setInSection(int section, String entry) {
    int driver = first(section, line -> DRIVER.matcher(line).lookingAt());
    if (driver < endOfBlock(section, 0)) {
      lines.set(driver, DRIVER.matcher(lines.get(driver)).replaceFirst("$1" + entry));
    } else {
      add(section, entry);
    }
  }

  private void add(int section, String entry) {
    String line = lines.get(section);
    Matcher braces = STORAGE_IN_BRACES.matcher(line);
    if (braces.lookingAt()) {
      String rest = line.substring(braces.end());
      String comma = rest.startsWith("}") ? "" : ", ";
      lines.set(section, (braces.group() + entry + comma + rest).stripTrailing());
    } else {
      lines.add(section + 1, " ".repeat(depthBelow(section)) + entry);
    }
  }

  private int depthBelow(int section) {
    int entry = first(section + 1, line -> !isBlank(line));
    int depth = entry == lines.size() ? 0 : indent(lines.get(entry));
    return depth == 0 ? 2 : depth;
  }

  private String joined() {
    return String.join("\n", lines) + "\n";
  }

  private static boolean parsesTo(String yaml, ClusterSpec desired) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var origins)
        && spec.equals(desired);
  }

  private Optional<String> with(Optional<NodeSpec> nodeSpec) {
    int nodes = first(0, line -> NODES.matcher(line).matches());
    int end = first(nodes + 1, line -> !isBlank(line) && indent(line) == 0);
    int entry = first(nodes + 1, line -> !isBlank(line));
    if (nodes == lines.size() || entry >= end) {
      return Optional.empty();
    }
    int depth = indent(lines.get(entry));
    int from = first(entry, line -> indent(line) == depth && isNodeKey(line));
    if (from >= end) {
      lines.add(
          withoutTrailing(end), " ".repeat(depth) + nodeSpec.map(NodeYamlEditor::text).orElse(""));
    } else {
      replace(from, withoutTrailing(Math.min(end, endOfBlock(from, depth))), depth, nodeSpec);
    }
    return Optional.of(joined());
  }

  private void replace(int from, int to, int depth, Optional<NodeSpec> nodeSpec) {
    String comment = to == from + 1 ? comment(lines.get(from)) : "";
    lines.subList(from, to).clear();
    nodeSpec.ifPresent(spec -> lines.add(from, " ".repeat(depth) + text(spec) + comment));
  }

  /** Returns the index of the first line after the block. */
  private int endOfBlock(int from, int depth) {
    return first(from + 1, line -> !isBlank(line) && indent(line) <= depth);
  }

  /** Comments directly before the next entry belong to that entry. */
  private int withoutTrailing(int end) {
    int at = end;
    while (at > 0 && isBlank(lines.get(at - 1))) {
      at--;
    }
    return at;
  }

  private boolean isNodeKey(String line) {
    String key = line.strip();
    return key.startsWith(node + ":") || key.startsWith("\"" + node + "\":");
  }

  private static String comment(String line) {
    Matcher comment = COMMENT.matcher(line);
    return comment.find() ? comment.group(1) : "";
  }

  private int first(int from, java.util.function.Predicate<String> condition) {
    int at = from;
    while (at < lines.size() && !condition.test(lines.get(at))) {
      at++;
    }
    return Math.min(at, lines.size());
  }

  private static boolean isBlank(String line) {
    return line.isBlank() || line.strip().startsWith("#");
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }

  private static String text(NodeSpec node) {
    StringJoiner fields = new StringJoiner(", ", "{", "}");
    fields.add("address: " + quoted(node.address().value()));
    if (!node.labels().isEmpty()) {
      StringJoiner labels = new StringJoiner(", ", "{", "}");
      node.labels().forEach((name, value) -> labels.add(name + ": " + quoted(value)));
      fields.add("labels: " + labels);
    }
    if (node.availability() != Availability.ACTIVE) {
      fields.add("availability: " + lowerCase(node.availability()));
    }
    return node.name() + ": " + fields;
  }

  private static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String quoted(String text) {
    boolean plain = text.matches("[0-9]+\\.[0-9.]+");
    return plain ? text : "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
