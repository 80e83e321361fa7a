package org.personalcontainers.core.compose.yaml;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;

/**
 * Removes the services that have {@code profiles} of which none is enabled. It runs before
 * validation, so that such a service can use keys and variables that are not available.
 */
final class ProfileFilter {
  static final String KEY = "profiles";

  private final ComposeNormalizer normalizer;
  private final ComposeDiagnostics diagnostics;
  private final List<String> enabled;

  ProfileFilter(
      ComposeNormalizer normalizer, ComposeDiagnostics diagnostics, VariableValues values) {
    this.normalizer = normalizer;
    this.diagnostics = diagnostics;
    String names = values.find(VariableName.PROFILES).map(VariableValue::reveal).orElse("");
    this.enabled = List.of(names.split(",", -1)).stream().map(String::strip).toList();
  }

  Mapping apply(Mapping document) {
    Optional<Mapping> services = YamlTreeEdits.child(document, "services");
    if (services.isEmpty()) {
      return document;
    }
    ComposeNode section = new ComposeNode(KeyPath.ROOT.key("services"), services.get());
    Map<String, YamlNode.Entry> kept = new LinkedHashMap<>(services.get().byKey());
    kept.keySet()
        .removeIf(name -> section.descendant(name, KEY).filter(this::isDisabled).isPresent());
    if (kept.isEmpty() && !section.entries().isEmpty()) {
      diagnostics.reject(
          section,
          "all services belong to profiles, and none of them is enabled",
          "pass --profile NAME, or add " + VariableName.PROFILES + "=NAME to .env");
    }
    return YamlTreeEdits.mapServices(
        YamlTreeEdits.with(document, "services", YamlTreeEdits.with(services.get(), kept)),
        (_, service) -> YamlTreeEdits.without(service, KEY));
  }

  private boolean isDisabled(ComposeNode node) {
    List<String> profiles =
        normalizer.normalize(node.path(), ComposeSchema.TEXTS, node.tree()).stream()
            .flatMap(list -> new ComposeNode(node.path(), list).items().stream())
            .flatMap(item -> item.text().stream())
            .filter(name -> !name.isEmpty())
            .toList();
    if (profiles.isEmpty() || enabled.contains("*") || !Collections.disjoint(profiles, enabled)) {
      return false;
    }
    boolean secret = node.items().stream().anyMatch(i -> diagnostics.isSecret(i.tree().position()));
    diagnostics.warn(
        node,
        "the service is not deployed, because its profile is not enabled",
        "to deploy it, pass --profile " + (secret ? "NAME" : profiles.getFirst()));
    return true;
  }
}
