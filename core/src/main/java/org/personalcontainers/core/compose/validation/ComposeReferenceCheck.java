package org.personalcontainers.core.compose.validation;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.value.SpellingSuggester;

/**
 * Checks that the networks, volumes, configs and secrets that services reference are defined in the
 * file.
 */
public final class ComposeReferenceCheck {
  /** The network that every stack has implicitly. */
  public static final String DEFAULT_NETWORK = "default";

  private final ComposeDiagnostics diagnostics;
  private final ComposeNode root;
  private final Map<Section, Set<String>> defined = new EnumMap<>(Section.class);

  public ComposeReferenceCheck(ComposeDiagnostics diagnostics, ComposeNode root) {
    this.diagnostics = diagnostics;
    this.root = root;
    for (Section section : Section.values()) {
      defined.put(section, namesOf(section));
    }
  }

  public ServiceMount check(ComposeNode node, ServiceMount mount) {
    if (mount instanceof ServiceMount.Volume(var volume, _, _)) {
      volume.ifPresent(name -> check(node, Section.VOLUMES, name));
    }
    return mount;
  }

  public ResourceName check(ComposeNode node, Section section, ResourceName name) {
    Set<String> names = defined.getOrDefault(section, Set.of());
    if (!names.contains(name.value()) && !root.isTruncated() && !isInvalid(section)) {
      reject(node, section, name.value(), names);
    }
    return name;
  }

  private boolean isInvalid(Section section) {
    return diagnostics.isInvalid(root.path().key(section.key()));
  }

  private Set<String> namesOf(Section section) {
    Set<String> names =
        new TreeSet<>(section == Section.NETWORKS ? Set.of(DEFAULT_NETWORK) : Set.of());
    root.child(section.key()).map(ComposeNode::entries).orElse(List.of()).stream()
        .map(Entry::key)
        .forEach(names::add);
    return names;
  }

  private void reject(ComposeNode node, Section section, String name, Set<String> names) {
    boolean secret = diagnostics.isSecret(node.tree().position());
    diagnostics.reject(
        node,
        "%s is not defined under the top-level %s key"
            .formatted(secret ? "the interpolated value" : quoted(name), section.key()),
        diagnostics
            .problems()
            .suggest(secret ? "" : name, names)
            .map(SpellingSuggester::didYouMean)
            .orElse("define it at the top level: " + section.example()));
  }

  /** A top-level section, with its key and an example definition. */
  public enum Section {
    NETWORKS("networks", "networks: {NAME: {}}"),
    VOLUMES("volumes", "volumes: {NAME: {}}"),
    CONFIGS("configs", "configs: {NAME: {file: ./FILE}}"),
    SECRETS("secrets", "secrets: {NAME: {file: ./FILE}}");

    private final String key;
    private final String example;

    Section(String key, String example) {
      this.key = key;
      this.example = example;
    }

    public String key() {
      return key;
    }

    String example() {
      return example;
    }
  }
}
