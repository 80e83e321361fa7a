package org.personalcontainers.core.compose.document;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Collects the errors and warnings for one compose file. Interpolated secrets never appear in them.
 */
public final class ComposeDiagnostics {
  private final ParseContext problems;
  private final ParseContext notices;
  private final boolean isNew;
  private final Set<SourcePosition> secrets = new TreeSet<>();
  private final Set<KeyPath> ignoredPaths = new HashSet<>();
  private final Set<KeyPath> invalidPaths = new HashSet<>();

  public ComposeDiagnostics(ParseContext problems, ParseContext notices) {
    this(problems, notices, true);
  }

  /**
   * Creates a collector.
   *
   * @param isNew false if the cluster has accepted the file before
   */
  public ComposeDiagnostics(ParseContext problems, ParseContext notices, boolean isNew) {
    this.isNew = isNew;
    this.problems = problems;
    this.notices = notices;
  }

  public ParseContext problems() {
    return problems;
  }

  public ParseContext notices() {
    return notices;
  }

  public void markSecret(SourcePosition position) {
    secrets.add(position);
  }

  public boolean isSecret(SourcePosition position) {
    return secrets.contains(position);
  }

  public void reject(KeyPath path, YamlNode tree, String message, String remedy) {
    problems.add(path, tree.position(), message, remedy);
  }

  public void reject(ComposeNode node, String message, String remedy) {
    reject(node.path(), node.tree(), message, remedy);
  }

  public void reject(KeyPath path, SourcePosition position, String message, String remedy) {
    problems.add(path, position, message, remedy);
  }

  /**
   * Reports what earlier versions accepted. Their stored files and backups must stay readable, so
   * the caller must also be safe without the error.
   */
  public void rejectIfNew(ComposeNode node, String message, String remedy) {
    if (isNew) {
      reject(node, message, remedy);
    }
  }

  public void warn(KeyPath path, SourcePosition position, String message, String remedy) {
    notices.add(path, position, message, remedy);
  }

  public void warn(ComposeNode node, String message, String remedy) {
    notices.add(node.path(), node.tree().position(), message, remedy);
  }

  /** Warns at the position of the key, if the mapping has it. */
  public void warnAtKey(ComposeNode node, String key, String message, String remedy) {
    if (node.tree() instanceof YamlNode.Mapping mapping) {
      mapping
          .entry(key)
          .ifPresent(entry -> notices.add(node.path().key(key), entry.position(), message, remedy));
    }
  }

  /**
   * Returns the warnings. One that applies in several places is reported once, with their lines.
   */
  public List<FileProblem> warnings() {
    Map<String, List<FileProblem>> groups = new LinkedHashMap<>();
    for (FileProblem notice : notices.problems()) {
      String text = notice.message() + notice.remedy();
      groups.computeIfAbsent(text, _ -> new ArrayList<>()).add(notice);
    }
    return groups.values().stream().map(ComposeDiagnostics::combine).toList();
  }

  private static FileProblem combine(List<FileProblem> group) {
    FileProblem first = group.getFirst();
    String lines =
        group.stream()
            .map(FileProblem::line)
            .distinct()
            .skip(1)
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    String message = first.message() + (lines.isEmpty() ? "" : " (also in line " + lines + ")");
    return new FileProblem(
        first.file(), first.line(), first.column(), first.path(), message, first.remedy());
  }

  /** Records that the value at this path was dropped and that an error was reported for it. */
  public void markInvalid(KeyPath path) {
    invalidPaths.add(path);
  }

  /**
   * Returns whether the value at this path was dropped. It must then not be reported as missing.
   */
  public boolean isInvalid(KeyPath path) {
    return invalidPaths.contains(path);
  }

  /** Records that the key at this path was dropped with a warning. */
  public void markIgnored(KeyPath path) {
    ignoredPaths.add(path);
  }

  public boolean isIgnored(KeyPath path) {
    return ignoredPaths.contains(path);
  }

  /** Parses the key of an entry. Records an error and returns empty if it is invalid. */
  public <T> Optional<T> parseKey(
      ComposeNode node, YamlNode.Entry entry, Function<String, T> parser) {
    try {
      return Optional.of(parser.apply(entry.key()));
    } catch (InvalidValueException invalid) {
      problems.add(node.path(), entry.position(), invalid.problem(), invalid.remedy());
      return Optional.empty();
    }
  }

  /** Parses a scalar. Records an error and returns empty if it is invalid. */
  public <T> Optional<T> parse(KeyPath path, YamlNode.Scalar scalar, Function<String, T> parser) {
    try {
      return Optional.of(parser.apply(scalar.text()));
    } catch (InvalidValueException invalid) {
      boolean secret = isSecret(scalar.position());
      reject(
          path,
          scalar,
          secret
              ? "a secret variable is used here, and its value is invalid for this key"
              : invalid.problem(),
          secret ? "set a different value" : invalid.remedy());
      return Optional.empty();
    }
  }

  public <T> Optional<T> parse(ComposeNode node, Function<String, T> parser) {
    return node.scalar().flatMap(scalar -> parse(node.path(), scalar, parser));
  }
}
