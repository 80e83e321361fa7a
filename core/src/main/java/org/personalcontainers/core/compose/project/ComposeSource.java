package org.personalcontainers.core.compose.project;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeErrorHints;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.interpolation.DollarSignLocator;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeNormalizer;
import org.personalcontainers.core.compose.yaml.ExtendsResolver;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlTreeReader;

/**
 * One file of a project, as it was written.
 *
 * @param path relative to the project's directory
 * @param replaced the keys with the tag !override or !reset, which are not merged
 */
record ComposeSource(
    LocalFilePath path,
    List<String> lines,
    ParseContext problems,
    YamlNode.Mapping tree,
    Set<KeyPath> replaced) {
  /** Removes the keys with the tag !reset. */
  static ComposeSource parse(LocalFilePath path, String text) {
    ParseContext problems = new ParseContext(ComposeErrorHints.COMPOSE, path.value(), text);
    List<String> lines =
        SanitizedSource.of(text, problems) instanceof SanitizedSource.Lines(var all)
            ? all
            : List.of();
    Set<KeyPath> reset = new HashSet<>();
    Set<KeyPath> replaced = new HashSet<>();
    YamlNode.Mapping tree =
        new YamlTreeReader(lines, problems).read(Map.of("!reset", reset, "!override", replaced));
    replaced.addAll(reset);
    return new ComposeSource(path, lines, problems, without(tree, KeyPath.ROOT, reset), replaced);
  }

  ComposeNode root() {
    return new ComposeNode(KeyPath.ROOT, tree);
  }

  /** Merges a value of this file, which it has at the path, into an earlier one. */
  YamlNode.Mapping mergeInto(YamlNode.Mapping earlier, KeyPath at, YamlNode.Mapping own) {
    return ExtendsResolver.merge(without(earlier, at, replaced), own);
  }

  private static YamlNode.Mapping without(
      YamlNode.Mapping mapping, KeyPath at, Set<KeyPath> paths) {
    Map<String, YamlNode.Entry> kept = new LinkedHashMap<>(mapping.byKey());
    kept.keySet().removeIf(key -> paths.contains(at.key(key)));
    kept.replaceAll((key, entry) ->
        entry.value() instanceof YamlNode.Mapping child
            ? new YamlNode.Entry(key, entry.position(), without(child, at.key(key), paths))
            : entry);
    return YamlTreeEdits.with(mapping, kept);
  }

  /** Returns the text of a scalar with its variables replaced. */
  String interpolate(ComposeNode node, VariableValues values) {
    Interpolator interpolator =
        new Interpolator(values::find, new DollarSignLocator(lines), problems);
    Optional<String> text =
        new ComposeNormalizer(interpolator, new ComposeDiagnostics(problems, problems))
            .normalize(node.path(), ValueSchema.ScalarType.TEXT, node.tree())
            .flatMap(it -> new ComposeNode(node.path(), it).text());
    interpolator.reportMissing(values.byName().keySet());
    requireValid();
    return text.filter(it -> !it.isEmpty())
        .orElseThrow(() -> reject(node, "the value is empty", "set it"));
  }

  ComposeSource requireValid() {
    if (!problems.isEmpty()) {
      throw new ComposeProject.MergeException(problems.problems());
    }
    return this;
  }

  ComposeProject.MergeException reject(ComposeNode node, String message, String remedy) {
    problems.add(node.path(), node.tree().position(), message, remedy);
    return new ComposeProject.MergeException(problems.problems());
  }
}
