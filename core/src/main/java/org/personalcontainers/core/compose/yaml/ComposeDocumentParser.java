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
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.VariableValues;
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
        .flatMap(
            entry ->
                parser
                    .apply(
                        new ComposeNode(node.get().path().key(entry.key()), entry.value()), entry)
                    .stream())
        .toList();
  }
}
