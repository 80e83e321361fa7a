package org.personalcontainers.core.compose.yaml;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.personalcontainers.core.compose.JobSchedule;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.TimeZoneName;

/** Replaces the service keys of docker compose with their equivalents under {@code deploy}. */
record ServiceKeyTranslator(ComposeDiagnostics diagnostics) {
  static final String SCHEDULE = "x-schedule";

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
          YamlNode.Mapping result = service;
          for (Move move : MOVES) {
            result = move(node, result, move);
          }
          // Services in one network reach all ports of each other, so expose changes nothing.
          result = YamlTreeEdits.without(result, "expose");
          if (node.child(SCHEDULE).isPresent()) {
            return scheduled(node, result);
          }
          return jobs.contains(node.path()) ? asJob(node, result) : result;
        });
  }

  /** Returns the services that others expect to exit, such as a database migration. */
  private static Set<KeyPath> jobs(ComposeNode root) {
    Set<KeyPath> jobs = new HashSet<>();
    for (ComposeNode service : root.children("services")) {
      for (ComposeNode dependency : service.children(ServiceDependencies.KEY)) {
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

  private static YamlNode.Mapping asJob(ComposeNode node, YamlNode.Mapping service) {
    if (node.descendant("deploy", "mode").isPresent()) {
      return service;
    }
    return YamlTreeEdits.update(
        service, "deploy", deploy -> YamlTreeEdits.withDefault(deploy, "mode", "replicated-job"));
  }

  /** The service has no task until the leader starts a run, and swarm never repeats one. */
  private YamlNode.Mapping scheduled(ComposeNode node, YamlNode.Mapping service) {
    ComposeNode schedule = node.child(SCHEDULE).orElseThrow();
    Map<String, String> labels = new TreeMap<>();
    schedule
        .child("cron")
        .orElse(schedule)
        .scalar()
        .ifPresentOrElse(
            cron ->
                diagnostics
                    .parse(schedule.path(), cron, CronSchedule::new)
                    .ifPresent(it -> labels.put(JobSchedule.LABEL, it.value())),
            () ->
                diagnostics.reject(
                    schedule, "cron is missing", "add a schedule, such as cron: \"0 3 * * *\""));
    schedule
        .child("time_zone")
        .flatMap(ComposeNode::scalar)
        .flatMap(zone -> diagnostics.parse(schedule.path(), zone, TimeZoneName::new))
        .ifPresent(it -> labels.put(JobSchedule.ZONE_LABEL, it.value()));
    for (String key : List.of("mode", "replicas", "restart_policy", "update_config")) {
      node.descendant("deploy", key)
          .ifPresent(it ->
              diagnostics.reject(
                  it,
                  key + " cannot be used with " + SCHEDULE,
                  "remove it; each run is one task, which is not restarted"));
    }
    return YamlTreeEdits.update(
        YamlTreeEdits.without(YamlTreeEdits.without(service, SCHEDULE), "restart"),
        "deploy",
        deploy -> {
          var scalar = new YamlNode.Scalar(deploy.position(), "0", YamlNode.Style.PLAIN);
          YamlNode.Mapping result = YamlTreeEdits.with(deploy, "replicas", scalar);
          result =
              put(
                  result,
                  List.of("restart_policy", "condition"),
                  YamlTreeEdits.text(deploy.position(), "none"));
          result =
              put(
                  result,
                  List.of("update_config", "order"),
                  YamlTreeEdits.text(deploy.position(), "stop-first"));
          result =
              put(
                  result,
                  List.of("update_config", "failure_action"),
                  YamlTreeEdits.text(deploy.position(), "continue"));
          return YamlTreeEdits.withSettings(result, "labels", labels);
        });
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
