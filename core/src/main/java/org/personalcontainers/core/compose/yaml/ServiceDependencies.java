package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ServiceDependency;
import org.personalcontainers.core.compose.ServiceDependency.Condition;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/**
 * Checks and reads {@code depends_on}. The key stays in the rendered file, where the leader reads
 * it. Docker never sees it.
 */
public final class ServiceDependencies {
  static final String KEY = "depends_on";

  private ServiceDependencies() {}

  /**
   * Returns what each service waits for, without the services that wait for nothing. Every service
   * also waits for the databases of its stack, unless they wait for it.
   */
  public static SortedMap<ServiceName, List<ServiceDependency>> of(ComposeFile file) {
    SortedMap<ServiceName, List<ServiceDependency>> all = new TreeMap<>();
    for (ServiceName name : file.services().keySet()) {
      all.put(name, new ArrayList<>(declared(ComposeNode.root(file), name.value())));
    }
    List<ServiceName> databases =
        all.keySet().stream().filter(name -> DatabaseDefaults.isDatabase(file, name)).toList();
    for (ServiceName database : databases) {
      all.forEach((name, dependencies) -> {
        if (!databases.contains(name)
            && dependencies.stream().noneMatch(it -> it.service().equals(database))
            && path(all, database, name, new HashSet<>()).isEmpty()) {
          dependencies.add(new ServiceDependency(database, Condition.HEALTHY, false));
        }
      });
    }
    all.values().removeIf(List::isEmpty);
    // Scaling to 0 must work while a dependency is broken.
    all.keySet().removeIf(name -> new RenderedServices(file).replicas(name).equals(Optional.of(0)));
    return all;
  }

  /** Returns {@link #of(ComposeFile)} for a rendered stack. */
  public static SortedMap<ServiceName, List<ServiceDependency>> of(RenderedStack stack) {
    return ComposeYaml.parse(stack).map(ServiceDependencies::of).orElseGet(TreeMap::new);
  }

  /** Omits the services that the file does not have. */
  private static List<ServiceDependency> declared(ComposeNode root, String service) {
    return root.descendant("services", service, KEY).stream()
        .flatMap(all ->
            all.names().stream()
                .flatMap(name -> name.text().stream())
                .filter(name -> root.descendant("services", name).isPresent())
                .flatMap(name -> dependency(all, name).stream()))
        .toList();
  }

  private static Optional<ServiceDependency> dependency(ComposeNode all, String name) {
    Optional<String> keyword = all.textAt(name, "condition");
    Condition condition =
        Stream.of(Condition.values())
            .filter(it -> keyword.equals(Optional.of(it.keyword())))
            .findFirst()
            .orElse(Condition.STARTED);
    return InvalidValueException.ifValid(
        () -> new ServiceDependency(new ServiceName(name), condition, isRequired(all, name)));
  }

  private static boolean isRequired(ComposeNode all, String name) {
    return !all.textAt(name, "required").equals(Optional.of("false"));
  }

  /** Returns the services from {@code from} to {@code to}, or none if it does not wait for it. */
  private static List<ServiceName> path(
      Map<ServiceName, List<ServiceDependency>> all,
      ServiceName from,
      ServiceName to,
      Set<ServiceName> visited) {
    if (from.equals(to)) {
      return List.of(to);
    }
    if (visited.add(from)) {
      for (ServiceDependency next : all.getOrDefault(from, List.of())) {
        List<ServiceName> rest = path(all, next.service(), to, visited);
        if (!rest.isEmpty()) {
          return Stream.concat(Stream.of(from), rest.stream()).toList();
        }
      }
    }
    return List.of();
  }

  /** Rejects cycles, and required dependencies that the file does not have. */
  static void check(ComposeFile file, ComposeDiagnostics diagnostics) {
    ComposeNode root = ComposeNode.root(file);
    Map<ServiceName, List<ServiceDependency>> checked = new HashMap<>();
    for (ServiceName service : file.services().keySet()) {
      Optional<ComposeNode> all = root.descendant("services", service.value(), KEY);
      if (all.isEmpty()) {
        continue;
      }
      List<ServiceDependency> declared = declared(root, service.value());
      checked.put(service, declared);
      for (ComposeNode entry : all.get().names()) {
        String name = entry.text().orElseThrow();
        Optional<ServiceDependency> dependency =
            declared.stream().filter(it -> it.service().value().equals(name)).findFirst();
        if (dependency.isPresent()) {
          rejectCycle(
              entry,
              service,
              path(checked, dependency.get().service(), service, new HashSet<>()),
              diagnostics);
        } else if (isRequired(all.get(), name)) {
          rejectUndefined(root, entry, name, diagnostics);
        }
      }
    }
  }

  private static void rejectCycle(
      ComposeNode entry,
      ServiceName service,
      List<ServiceName> pathBack,
      ComposeDiagnostics diagnostics) {
    if (!pathBack.isEmpty()) {
      diagnostics.reject(
          entry,
          pathBack.stream()
              .map(ServiceName::value)
              .collect(Collectors.joining(" -> ", "dependency cycle: " + service + " -> ", "")),
          "remove one of these dependencies");
    }
  }

  private static void rejectUndefined(
      ComposeNode root, ComposeNode entry, String name, ComposeDiagnostics diagnostics) {
    ComposeNode services = root.child("services").orElseThrow();
    if (services.isTruncated() || diagnostics.isInvalid(services.path().key(name))) {
      return;
    }
    boolean secret = diagnostics.isSecret(entry.tree().position());
    List<String> names = services.entries().stream().map(YamlNode.Entry::key).toList();
    diagnostics.reject(
        entry,
        (secret ? "the service" : "service \"" + name + "\"") + " is not defined or not enabled",
        diagnostics
            .problems()
            .suggest(secret ? "" : name, names)
            .map(SpellingSuggester::didYouMean)
            .orElse("define the service, enable its profile, or add required: false"));
  }
}
