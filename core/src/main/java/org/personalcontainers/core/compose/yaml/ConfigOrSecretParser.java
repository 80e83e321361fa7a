package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ConfigOrSecret;
import org.personalcontainers.core.compose.ConfigOrSecret.Source;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.VariableValue;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;

/** Parses a config or secret. Exactly one key must specify the source of its content. */
record ConfigOrSecretParser(Interpolator interpolator, ComposeDiagnostics diagnostics) {
  private static final List<String> SOURCES =
      List.of("file", "content", "environment", "external", "driver");

  Optional<ConfigOrSecret> parse(ComposeNode node, Entry entry) {
    Optional<ResourceName> key = diagnostics.parseKey(node, entry, ResourceName::new);
    Optional<ResourceName> name =
        node.child("name")
            .or(() -> node.child("external").flatMap(external -> external.child("name")))
            .flatMap(child -> diagnostics.parse(child, ResourceName::new));
    Optional<Source> source = source(node, entry);
    return key.flatMap(found -> source.map(from -> new ConfigOrSecret(found, name, from)));
  }

  private Optional<Source> source(ComposeNode node, Entry entry) {
    List<ComposeNode> present = SOURCES.stream().flatMap(key -> node.child(key).stream()).toList();
    List<ComposeNode> sources =
        present.stream().filter(source -> !source.hasText("false")).toList();
    if (sources.size() != 1) {
      if (!node.isTruncated()
          && SOURCES.stream().noneMatch(key -> diagnostics.isInvalid(node.path().key(key)))) {
        reject(node, entry, sources);
      }
      return Optional.empty();
    }
    return source(sources.getFirst());
  }

  private void reject(ComposeNode node, Entry entry, List<ComposeNode> sources) {
    diagnostics.reject(
        node.path(),
        entry.position(),
        sources.isEmpty()
            ? "the config or secret has no source for its content"
            : "%s and %s cannot be used together"
                .formatted(sources.get(0).path().last(), sources.get(1).path().last()),
        sources.isEmpty() ? "add file: ./NAME or external: true" : "remove one of them");
  }

  private Optional<Source> source(ComposeNode node) {
    return switch (node.path().last()) {
      case "file" -> diagnostics.parse(node, LocalFilePath::of).map(ConfigOrSecret.Local::new);
      case "content" ->
          node.scalar()
              .map(
                  scalar ->
                      diagnostics.isSecret(scalar.position())
                          ? new VariableValue.Secret(scalar.text())
                          : new VariableValue.Plain(scalar.text()))
              .map(ConfigOrSecret.Inline::new);
      case "environment" -> variable(node).map(ConfigOrSecret.Inline::new);
      case "external" -> Optional.of(new ConfigOrSecret.External());
      default -> Optional.of(new ConfigOrSecret.FromDriver());
    };
  }

  private Optional<VariableValue> variable(ComposeNode node) {
    return diagnostics
        .parse(node, VariableName::new)
        .flatMap(name -> interpolator.require(node.path(), node.tree().position(), name));
  }
}
