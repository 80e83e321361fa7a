package org.personalcontainers.core.spec.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/** Collects the problems, key positions and value origins while one file is parsed. */
public final class ParseContext {
  /** Keeps an invalid file from flooding the terminal or the log. */
  public static final int MAX_PROBLEMS = 100;

  private final YamlFileType fileType;
  private final String file;
  private final int lastLine;
  private final List<FileProblem> problems = new ArrayList<>();
  private final Map<KeyPath, SourcePosition> positions = new HashMap<>();
  private final Map<KeyPath, ValueOrigin> origins = new LinkedHashMap<>();
  private boolean overflow;

  public ParseContext(YamlFileType fileType, String file, String text) {
    this.fileType = fileType;
    this.file = file;
    this.lastLine = lastLine(text);
  }

  private static int lastLine(String text) {
    return Math.max(1, (int) text.lines().count());
  }

  public YamlFileType fileType() {
    return fileType;
  }

  /** Adds a problem at the position of the path, or of its nearest ancestor in the file. */
  public void add(KeyPath path, String message, String remedy) {
    add(path, positionOf(path), message, remedy);
  }

  public void add(KeyPath path, InvalidValueException invalid) {
    add(path, invalid.problem(), invalid.remedy());
  }

  public void add(KeyPath path, SourcePosition position, String message, String remedy) {
    if (isFull()) {
      overflow = true;
      return;
    }
    int line = Math.min(position.line(), lastLine);
    problems.add(new FileProblem(file, line, position.column(), path, message, remedy));
  }

  /** Returns whether the problem limit is reached, so that callers can skip further checks. */
  public boolean isFull() {
    return problems.size() >= MAX_PROBLEMS;
  }

  public boolean isEmpty() {
    return problems.isEmpty();
  }

  public List<FileProblem> problems() {
    List<FileProblem> sorted = new ArrayList<>(problems);
    sorted.sort(Comparator.comparingInt(FileProblem::line).thenComparingInt(FileProblem::column));
    if (overflow) {
      FileProblem last = sorted.getLast();
      sorted.add(
          new FileProblem(
              file,
              last.line(),
              last.column(),
              KeyPath.ROOT,
              "too many errors, showing the first " + MAX_PROBLEMS,
              "fix these first"));
    }
    return sorted;
  }

  /** Suggests a spelling correction. Skips the search once the problem limit is reached. */
  public Optional<String> suggest(String input, Collection<String> candidates) {
    return isFull() ? Optional.empty() : SpellingSuggester.suggest(input, candidates);
  }

  public void indexPositions(YamlNode.Mapping tree) {
    positions.put(KeyPath.ROOT, SourcePosition.START);
    index(KeyPath.ROOT, tree);
  }

  private void index(KeyPath path, YamlNode tree) {
    switch (tree) {
      case YamlNode.Mapping mapping ->
          mapping.entries().forEach(entry -> index(path.key(entry.key()), entry));
      case YamlNode.Sequence sequence -> indexItems(path, sequence);
      case YamlNode.Scalar scalar -> indexScalar(path, scalar);
      case YamlNode.Invalid _ -> {}
    }
  }

  private void index(KeyPath path, YamlNode.Entry entry) {
    positions.putIfAbsent(path, entry.position());
    index(path, entry.value());
  }

  private void indexItems(KeyPath path, YamlNode.Sequence sequence) {
    for (int i = 0; i < sequence.items().size(); i++) {
      positions.put(path.item(i), sequence.items().get(i).position());
      index(path.item(i), sequence.items().get(i));
    }
  }

  /** Prefers the position of a scalar over that of its key, unless the scalar is empty. */
  private void indexScalar(KeyPath path, YamlNode.Scalar scalar) {
    if (!scalar.text().isEmpty() || scalar.style() == YamlNode.Style.QUOTED) {
      positions.put(path, scalar.position());
    }
  }

  public SourcePosition positionOf(KeyPath path) {
    KeyPath current = path;
    while (!positions.containsKey(current) && !current.isRoot()) {
      current = current.parent();
    }
    return positions.getOrDefault(current, SourcePosition.START);
  }

  /** Records that the value at the path is set in the file. */
  public void markExplicit(KeyPath path) {
    origins.put(path, new ValueOrigin.Line(positionOf(path).line()));
  }

  public boolean isExplicit(KeyPath path) {
    return origins.get(path) instanceof ValueOrigin.Line;
  }

  /** Records that the value at the path is a default. */
  public void markDefault(KeyPath path, String reason) {
    origins.put(path, new ValueOrigin.Default(reason));
  }

  public ValueOrigins origins() {
    return new ValueOrigins(origins);
  }
}
