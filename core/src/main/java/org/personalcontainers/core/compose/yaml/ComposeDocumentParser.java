package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ConfigOrSecret;
import org.personalcontainers.core.compose.ConfigOrSecret.Source;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeErrorHints;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;

/** Parses the services, networks, volumes, configs and secrets of a normalized compose file. */
final class ComposeDocumentParser {
  private final ComposeDiagnostics diagnostics;
  private final ConfigOrSecretParser objects;

  ComposeDocumentParser(Interpolator interpolator, ComposeDiagnostics diagnostics) {
    this.diagnostics = diagnostics;
    this.objects = new ConfigOrSecretParser(interpolator, diagnostics);
  }

  ComposeFile parse(YamlNode.Mapping document, VariableValues values) {
    ComposeNode root = new ComposeNode(KeyPath.ROOT, document);
    root.children("volumes").forEach(volume -> VolumeDefinitionCheck.check(volume, diagnostics));
    return new ComposeFile(
        document,
        services(root),
        new TreeSet<>(parseEach(root, "networks", this::name)),
        new TreeSet<>(parseEach(root, "volumes", this::name)),
        objects(root, "configs"),
        objects(root, "secrets"),
        values);
  }

  private SortedMap<ServiceName, ComposeService> services(ComposeNode root) {
    SortedMap<ServiceName, ComposeService> found = new TreeMap<>();
    parseEach(root, "services", new ComposeServiceParser(diagnostics, root)::parse)
        .forEach(service -> found.put(service.name(), service));
    boolean noServices =
        root.child("services").map(ComposeNode::entries).orElse(List.of()).isEmpty();
    if (noServices
        && document(root).extent() == Extent.COMPLETE
        && diagnostics.problems().isEmpty()) {
      diagnostics.reject(
          KeyPath.ROOT.key("services"),
          document(root).position(),
          "the file defines no services",
          ComposeErrorHints.COMPOSE.emptyFileHint());
    }
    return found;
  }

  private static YamlNode.Mapping document(ComposeNode root) {
    return (YamlNode.Mapping) root.tree();
  }

  private SortedMap<ResourceName, ConfigOrSecret> objects(ComposeNode root, String section) {
    SortedMap<ResourceName, ConfigOrSecret> found = new TreeMap<>();
    parseEach(root, section, objects::parse).forEach(object -> found.put(object.key(), object));
    return found;
  }

  private Optional<ResourceName> name(ComposeNode node, Entry entry) {
    return diagnostics.parseKey(node, entry, ResourceName::new);
  }

  private static <T> List<T> parseEach(
      ComposeNode root, String section, BiFunction<ComposeNode, Entry, Optional<T>> parser) {
    Optional<ComposeNode> node = root.child(section);
    return node.map(ComposeNode::entries).orElse(List.of()).stream()
        .flatMap(entry ->
            parser
                .apply(new ComposeNode(node.get().path().key(entry.key()), entry.value()), entry)
                .stream())
        .toList();
  }

  /** Parses a config or secret. Exactly one key must specify the source of its content. */
  private record ConfigOrSecretParser(Interpolator interpolator, ComposeDiagnostics diagnostics) {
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
      List<ComposeNode> present =
          SOURCES.stream().flatMap(key -> node.child(key).stream()).toList();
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
                .map(scalar ->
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
}
