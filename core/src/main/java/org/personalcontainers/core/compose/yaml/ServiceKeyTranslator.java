package org.personalcontainers.core.compose.yaml;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Replaces the service keys of docker compose with their equivalents under {@code deploy}. */
record ServiceKeyTranslator(ComposeDiagnostics diagnostics) {
  private static final String DEPENDS_ON = "depends_on";

  /** A service key and the path that replaces it. */
  private record Move(String key, List<String> target) {}

  private static final List<Move> MOVES =
      List.of(
          new Move("scale", List.of("deploy", "replicas")),
          new Move("cpus", List.of("deploy", "resources", "limits", "cpus")),
          new Move("mem_limit", List.of("deploy", "resources", "limits", "memory")),
          new Move("pids_limit", List.of("deploy", "resources", "limits", "pids")),
          new Move("mem_reservation", List.of("deploy", "resources", "reservations", "memory")));

  YamlNode.Mapping translate(YamlNode.Mapping document) {
    Set<KeyPath> jobs = jobs(new ComposeNode(KeyPath.ROOT, document));
    return YamlTreeEdits.mapServices(
        document,
        (node, service) -> {
          YamlNode.Mapping result = withoutDependencies(node, service);
          for (Move move : MOVES) {
            result = move(node, result, move);
          }
          // Services in one network reach all ports of each other, so expose changes nothing.
          result = YamlTreeEdits.without(result, "expose");
          return jobs.contains(node.path()) ? asJob(node, result) : result;
        });
  }

  /** Returns the services that others expect to exit, such as a database migration. */
  private static Set<KeyPath> jobs(ComposeNode root) {
    Set<KeyPath> jobs = new HashSet<>();
    for (ComposeNode service : root.children("services")) {
      for (ComposeNode dependency : service.children(DEPENDS_ON)) {
        if (dependency
            .child("condition")
            .filter(condition -> condition.hasText("service_completed_successfully"))
            .isPresent()) {
          jobs.add(new KeyPath(List.of("services", dependency.path().last())));
        }
      }
    }
    return jobs;
  }

  private YamlNode.Mapping asJob(ComposeNode node, YamlNode.Mapping service) {
    if (node.descendant("deploy", "mode").isPresent()) {
      return service;
    }
    diagnostics.warn(
        node,
        "the service runs as a job, because another service depends on its completion",
        "to confirm this, add deploy: {mode: replicated-job}");
    return YamlTreeEdits.update(
        service, "deploy", deploy -> YamlTreeEdits.withDefault(deploy, "mode", "replicated-job"));
  }

  private YamlNode.Mapping withoutDependencies(ComposeNode node, YamlNode.Mapping service) {
    diagnostics.warnAtKey(
        node,
        DEPENDS_ON,
        "swarm starts all services at the same time and does not wait for dependencies",
        "make sure that the service retries, or exits so that swarm restarts it");
    return YamlTreeEdits.without(service, DEPENDS_ON);
  }

  private YamlNode.Mapping move(ComposeNode node, YamlNode.Mapping service, Move move) {
    Optional<ComposeNode> value = node.child(move.key());
    if (value.isEmpty()) {
      return service;
    }
    YamlNode.Mapping rest = YamlTreeEdits.without(service, move.key());
    if (node.descendant(move.target().toArray(String[]::new)).isEmpty()) {
      return put(rest, move.target(), value.get().tree());
    }
    diagnostics.warnAtKey(
        node,
        move.key(),
        move.key() + " has no effect because " + String.join(".", move.target()) + " is set",
        "remove one of them");
    return rest;
  }

  private static YamlNode.Mapping put(YamlNode.Mapping mapping, List<String> path, YamlNode value) {
    return path.size() == 1
        ? YamlTreeEdits.with(mapping, path.getFirst(), value)
        : YamlTreeEdits.update(
            mapping, path.getFirst(), child -> put(child, path.subList(1, path.size()), value));
  }
}
