package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeErrorHints;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.ExpansionBudget;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;

/** Merges each service with the service in the same file that its {@code extends} key names. */
public final class ExtendsResolver {
  public static final String KEY = "extends";

  public static final int MAX_CHAIN = 10;

  /** Keys that take a mapping or a list of NAME=VALUE. */
  private static final Set<String> ASSIGNMENTS =
      Set.of("environment", "labels", "sysctls", "extra_hosts", "args");

  /** Keys that take a mapping or a list of names. */
  private static final Set<String> NAMES = Set.of("networks", "depends_on");

  private final ComposeDiagnostics diagnostics;
  private final ComposeNode root;
  private final ExpansionBudget copies = new ExpansionBudget();

  ExtendsResolver(ComposeDiagnostics diagnostics, YamlNode.Mapping document) {
    this.diagnostics = diagnostics;
    this.root = new ComposeNode(KeyPath.ROOT, document);
  }

  public YamlNode.Mapping resolve() {
    return YamlTreeEdits.mapServices(
        (YamlNode.Mapping) root.tree(), (node, service) -> resolve(node, service, 0));
  }

  private YamlNode.Mapping resolve(ComposeNode node, YamlNode.Mapping service, int depth) {
    Optional<ComposeNode> reference = node.child(KEY);
    YamlNode.Mapping own = YamlTreeEdits.without(service, KEY);
    if (reference.isEmpty()) {
      return own;
    }
    Optional<ComposeNode> parent = findParent(reference.get(), depth);
    if (parent.isPresent() && parent.get().tree() instanceof YamlNode.Mapping inherited) {
      return merge(resolve(parent.get(), inherited, depth + 1), own);
    }
    // The missing keys, such as image, may be in the other service.
    return new YamlNode.Mapping(own.position(), own.byKey(), YamlNode.Extent.TRUNCATED);
  }

  private Optional<ComposeNode> findParent(ComposeNode reference, int depth) {
    String name = reference.child("service").orElse(reference).text().orElse("");
    Optional<ComposeNode> parent =
        root.descendant("services", name).filter(found -> found.tree() instanceof YamlNode.Mapping);
    if (reference.child("file").isPresent()) {
      return reject(
          reference,
          "the file that this service extends was not sent with it",
          ComposeErrorHints.MERGE_FILES);
    }
    if (parent.isEmpty()) {
      return reject(
          reference,
          "service " + quoted(name) + " is not defined",
          "name a service in this file, as in extends: {service: web}");
    }
    if (depth == MAX_CHAIN) {
      return reject(
          reference,
          "the services extend each other in a cycle, or more than " + MAX_CHAIN + " levels deep",
          "remove one extends key");
    }
    return copies.tryAdd(parent.get().tree())
        ? parent
        : reject(
            reference,
            "extends copies more than " + ExpansionBudget.LIMIT,
            "split the file into two stacks");
  }

  private Optional<ComposeNode> reject(ComposeNode reference, String message, String remedy) {
    if (!diagnostics.isInvalid(reference.path())) {
      diagnostics.markInvalid(reference.path());
      diagnostics.reject(reference, message, remedy);
    }
    return Optional.empty();
  }

  public static YamlNode.Mapping merge(YamlNode.Mapping inherited, YamlNode.Mapping own) {
    Map<String, Entry> entries = new LinkedHashMap<>(inherited.byKey());
    for (Entry entry : own.entries()) {
      entries.merge(
          entry.key(),
          entry,
          (old, _) ->
              new Entry(
                  entry.key(), entry.position(), merge(entry.key(), old.value(), entry.value())));
    }
    return YamlTreeEdits.with(
        inherited.extent() == YamlNode.Extent.TRUNCATED ? inherited : own, entries);
  }

  private static YamlNode merge(String key, YamlNode inherited, YamlNode own) {
    // A key whose items are all commented out changes nothing.
    if (YamlValueDescriptions.isNull(own)
        && !(inherited instanceof YamlNode.Scalar)
        && !ComposeSchema.COMMANDS.contains(key)) {
      return inherited;
    }
    if (asMapping(key, inherited) instanceof YamlNode.Mapping first
        && asMapping(key, own) instanceof YamlNode.Mapping second) {
      return merge(first, second);
    }
    if (ComposeSchema.COMMANDS.contains(key)
        || !(asList(key, inherited) instanceof YamlNode.Sequence first)
        || !(asList(key, own) instanceof YamlNode.Sequence second)) {
      return own;
    }
    Set<String> overridden = new HashSet<>();
    second.items().forEach(item -> identity(key, item).ifPresent(overridden::add));
    List<YamlNode> items = new ArrayList<>(first.items());
    items.removeIf(item -> identity(key, item).filter(overridden::contains).isPresent());
    items.addAll(second.items());
    return new YamlNode.Sequence(second.position(), items, second.extent());
  }

  private static YamlNode asMapping(String key, YamlNode value) {
    if (!NAMES.contains(key) || !(value instanceof YamlNode.Sequence names)) {
      return value;
    }
    return new YamlNode.Mapping(
        names.position(), YamlTreeEdits.emptyEntries(names), names.extent());
  }

  /** Converts the other syntaxes of a key to its list syntax, so that both sides can be merged. */
  private static YamlNode asList(String key, YamlNode value) {
    if (key.equals("env_file") && value instanceof YamlNode.Scalar) {
      return new YamlNode.Sequence(value.position(), List.of(value), YamlNode.Extent.COMPLETE);
    }
    if (value instanceof YamlNode.Mapping mapping && ASSIGNMENTS.contains(key)) {
      List<YamlNode> items = mapping.entries().stream().map(ExtendsResolver::asItem).toList();
      return new YamlNode.Sequence(mapping.position(), items, mapping.extent());
    }
    return value;
  }

  private static YamlNode asItem(Entry entry) {
    String value =
        entry.value() instanceof YamlNode.Scalar scalar && !YamlValueDescriptions.isNull(scalar)
            ? "=" + scalar.text()
            : "";
    return YamlTreeEdits.text(entry.position(), entry.key() + value);
  }

  /** Returns the part of a list item by which it overrides an inherited item. */
  private static Optional<String> identity(String key, YamlNode item) {
    ComposeNode node = new ComposeNode(KeyPath.ROOT, item);
    if (key.equals("volumes")) {
      return node.child("target").orElse(node).text().map(ExtendsResolver::mountTarget);
    }
    return node.text().map(text -> ASSIGNMENTS.contains(key) ? text.split("=", 2)[0] : text);
  }

  private static String mountTarget(String mount) {
    return mount.substring(mount.lastIndexOf(":/") + 1).split(":", 2)[0];
  }
}
