package org.personalcontainers.core.spec.tree;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Builds a node tree from YAML events. After a syntax error it resumes at the next top-level key,
 * so that one typo does not hide the errors in other sections.
 */
public final class YamlTreeReader {
  private static final int MAX_DEPTH = 12;
  private static final int MAX_ATTEMPTS = 20;
  private static final Pattern TOP_KEY = Pattern.compile("[A-Za-z_\"'][^\\s#]*\\s*:(\\s.*)?");

  /** These tags change nothing, because the schema determines the type of each value. */
  private static final Pattern STANDARD_TAG =
      Pattern.compile("tag:yaml\\.org,2002:(merge|str|int|float|bool|null|map|seq)");

  private final List<String> lines;
  private final ParseContext context;
  private final YamlNodeBuilder.MappingBuilder root =
      new YamlNodeBuilder.MappingBuilder(KeyPath.ROOT, SourcePosition.START);
  private final Deque<YamlNodeBuilder> open = new ArrayDeque<>();
  private final Deque<String> anchorNames = new ArrayDeque<>();
  private final YamlAnchors anchors = new YamlAnchors();
  private Optional<YamlNode> nonMappingRoot = Optional.empty();
  private SourcePosition lastPosition = SourcePosition.START;
  private int documents;
  private Map<String, Set<KeyPath>> tagged = Map.of();

  public YamlTreeReader(List<String> lines, ParseContext context) {
    this.lines = lines;
    this.context = context;
  }

  /** Reads a file that can use these tags, and adds the paths that have one to its set. */
  public YamlNode.Mapping read(Map<String, Set<KeyPath>> pathsByTag) {
    tagged = pathsByTag;
    return read();
  }

  public YamlNode.Mapping read() {
    int from = 0;
    for (int attempt = 0; attempt < MAX_ATTEMPTS && from < lines.size(); attempt++) {
      documents = 0;
      from = readFrom(from);
    }
    return root.mapping();
  }

  /** Parses from the given line, and returns the line at which to resume or the end of the file. */
  private int readFrom(int from) {
    String text = "\n".repeat(from) + String.join("\n", lines.subList(from, lines.size()));
    ParserImpl parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
    try {
      readEvents(parser);
      nonMappingRoot.ifPresent(this::rejectRoot);
      return lines.size();
    } catch (MarkedYAMLException e) {
      return recover(from, YamlSyntaxError.of(e, lines));
    } catch (YAMLException e) {
      // The scanner reports some errors without a position.
      return recover(from, YamlSyntaxError.after(lastPosition, e));
    } catch (NumberFormatException e) {
      // The scanner does not check that a hexadecimal escape has digits, or that they fit an int.
      return recover(from, YamlSyntaxError.invalidEscape(lastPosition));
    }
  }

  private void readEvents(ParserImpl parser) {
    boolean proceed = true;
    while (proceed && !parser.checkEvent(Event.ID.StreamEnd)) {
      proceed = handle(parser.getEvent()) == Next.CONTINUE;
    }
  }

  private Next handle(Event event) {
    lastPosition = SourcePosition.of(event.getEndMark());
    return switch (event) {
      case DocumentStartEvent start -> startDocument(start);
      case AliasEvent alias -> handle(alias);
      case ScalarEvent scalar -> handle(scalar);
      case CollectionStartEvent start -> start(start);
      case CollectionEndEvent _ -> end();
      default -> Next.CONTINUE;
    };
  }

  private Next startDocument(DocumentStartEvent event) {
    documents++;
    if (documents == 1) {
      return Next.CONTINUE;
    }
    context.add(
        KeyPath.ROOT,
        SourcePosition.of(event.getStartMark()),
        "multiple YAML documents are not supported",
        "remove this line, or everything after it");
    return Next.STOP;
  }

  private Next handle(AliasEvent alias) {
    SourcePosition position = SourcePosition.of(alias.getStartMark());
    return expandsAliases() ? expand(alias.getAnchor(), position) : reject(alias, position);
  }

  private boolean expandsAliases() {
    return context.fileType().aliases() == YamlFileType.Aliases.EXPANDED;
  }

  private Next expand(String name, SourcePosition position) {
    Optional<YamlNode> target = anchors.find(name);
    if (target.isEmpty()) {
      context.add(
          currentPath(),
          position,
          "unknown alias %s: no anchor %s is defined before it"
              .formatted(quoted("*" + name), quoted("&" + name)),
          "use the value itself, or add the anchor where the value first appears");
      return add(new YamlNode.Invalid(position));
    }
    if (open.size() + YamlAnchors.depth(target.get()) > MAX_DEPTH) {
      return rejectDepth(currentPath(), position);
    }
    return anchors.tryExpand(target.get()) ? add(target.get()) : rejectExpansion(position);
  }

  private Next rejectExpansion(SourcePosition position) {
    context.add(
        currentPath(),
        position,
        "aliases expand to more than " + ExpansionBudget.LIMIT,
        "use fewer aliases");
    truncateOpenNodes();
    return Next.STOP;
  }

  private Next reject(AliasEvent alias, SourcePosition position) {
    context.add(
        currentPath(),
        position,
        "alias " + quoted("*" + alias.getAnchor()) + " is not supported",
        "use the value itself");
    return add(new YamlNode.Invalid(position));
  }

  private Next handle(ScalarEvent scalar) {
    SourcePosition position = SourcePosition.of(scalar.getStartMark());
    boolean isString = "tag:yaml.org,2002:str".equals(scalar.getTag());
    YamlNode.Style style =
        scalar.isPlain() && !isString ? YamlNode.Style.PLAIN : YamlNode.Style.QUOTED;
    YamlNode tree = new YamlNode.Scalar(position, scalar.getValue(), style);
    if (rejectTagOrAnchor(scalar, scalar.getTag(), position)) {
      return add(new YamlNode.Invalid(position));
    }
    registerAnchor(anchorOf(scalar), tree);
    return add(tree);
  }

  private Next start(CollectionStartEvent start) {
    SourcePosition position = SourcePosition.of(start.getStartMark());
    KeyPath path = currentPath();
    rejectTagOrAnchor(start, start.getTag(), position);
    if (open.size() >= MAX_DEPTH) {
      return rejectDepth(path, position);
    }
    open.push(newBuilder(start, path, position));
    anchorNames.push(anchorOf(start));
    return Next.CONTINUE;
  }

  private Next rejectDepth(KeyPath path, SourcePosition position) {
    context.add(
        path,
        position,
        "nesting is deeper than " + MAX_DEPTH + " levels",
        "check the brackets and indentation in this " + context.fileType().fileName());
    truncateOpenNodes();
    return Next.STOP;
  }

  private static String anchorOf(NodeEvent event) {
    return event.getAnchor() == null ? "" : event.getAnchor();
  }

  private void registerAnchor(String name, YamlNode tree) {
    if (!name.isEmpty()) {
      anchors.put(name, tree);
    }
  }

  private YamlNodeBuilder newBuilder(
      CollectionStartEvent start, KeyPath path, SourcePosition position) {
    boolean mapping = start instanceof MappingStartEvent;
    if (mapping && open.isEmpty()) {
      return root;
    }
    return mapping
        ? new YamlNodeBuilder.MappingBuilder(path, position)
        : new YamlNodeBuilder.SequenceBuilder(path, position);
  }

  private Next end() {
    YamlNodeBuilder builder = open.pop();
    String name = anchorNames.pop();
    if (builder == root) {
      return Next.CONTINUE;
    }
    YamlNode finished = builder.build();
    registerAnchor(name, finished);
    return add(finished);
  }

  private Next add(YamlNode tree) {
    if (open.isEmpty()) {
      nonMappingRoot = Optional.of(tree);
    } else {
      open.element().add(tree, context);
    }
    return Next.CONTINUE;
  }

  private void rejectRoot(YamlNode tree) {
    root.truncate();
    if (tree instanceof YamlNode.Invalid) {
      return;
    }
    context.add(
        KeyPath.ROOT,
        tree.position(),
        "expected a mapping at the top level, found " + YamlValueDescriptions.describe(tree),
        "use lines such as " + context.fileType().exampleLine());
  }

  /** Reports the tags and anchors that the file type does not support. */
  private boolean rejectTagOrAnchor(NodeEvent event, String tag, SourcePosition position) {
    if (event.getAnchor() != null && !expandsAliases()) {
      context.add(
          currentPath(),
          position,
          "anchor " + quoted("&" + event.getAnchor()) + " is not supported",
          "remove it, and repeat the value where it is needed");
    }
    if (tag == null || (expandsAliases() && STANDARD_TAG.matcher(tag).matches())) {
      return false;
    }
    Set<KeyPath> paths = tagged.get(tag);
    if (paths != null) {
      paths.add(currentPath());
      return false;
    }
    context.add(
        currentPath(),
        position,
        "tag " + quoted(tag.replace("tag:yaml.org,2002:", "!!")) + " is not supported",
        "remove it");
    return true;
  }

  private KeyPath currentPath() {
    return open.isEmpty() ? KeyPath.ROOT : open.element().nextPath();
  }

  /**
   * Records a syntax error, closes the open nodes, and returns the first line of the next section.
   */
  private int recover(int from, YamlSyntaxError error) {
    context.add(currentPath(), error.position(), error.message(), error.remedy());
    nonMappingRoot = Optional.empty();
    truncateOpenNodes();
    return IntStream.range(Math.max(from + 1, root.lastKeyLine()), lines.size())
        .filter(line -> TOP_KEY.matcher(lines.get(line)).matches())
        .findFirst()
        .orElse(lines.size());
  }

  private void truncateOpenNodes() {
    anchorNames.clear();
    while (!open.isEmpty()) {
      close(open.pop());
    }
    root.truncate();
  }

  private void close(YamlNodeBuilder builder) {
    builder.truncate();
    if (builder != root && !open.isEmpty()) {
      open.element().add(builder.build(), context);
    }
  }

  private enum Next {
    CONTINUE,
    STOP
  }
}
