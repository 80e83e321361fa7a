package org.personalcontainers.cli.change;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.ProgressDisplay.Line;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.cli.output.FindingLines;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.output.UsageLabels;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.value.NodeName;

/** Formats the cluster status as tables and as progress lines. */
public final class StatusTables {
  private static final String CONVERGED_TEXT = "converged";
  private static final String HEAL_PENDING =
      "; the volume's replicas may not be in sync, so do not power off any node yet";

  private StatusTables() {}

  public static List<TextTable> tables(ClusterStatus status) {
    return List.of(
        summary(status),
        nodesWithUsage(status),
        status
            .backups()
            .map(it -> BackupTables.results(it, false))
            .orElse(new TextTable(List.of())),
        activeSteps(status),
        operations(status),
        PlanTables.waiting(waitingWithoutFinding(status)),
        FindingLines.table(status.health()));
  }

  private static TextTable operations(ClusterStatus status) {
    List<List<String>> rows = new ArrayList<>();
    for (OperationList.Item item : status.runningOperations()) {
      rows.add(List.of(item.id().value(), item.description(), item.phase()));
    }
    if (!rows.isEmpty()) {
      rows.addFirst(List.of("OPERATION", "DESCRIPTION", "PROGRESS"));
    }
    return new TextTable(rows);
  }

  /** These items become findings only if they last. Findings explain them, if there are any. */
  private static List<PlanResponse.Wait> waitingWithoutFinding(ClusterStatus status) {
    return status.waiting().stream()
        .filter(_ -> status.health().health() == HealthState.HEALTHY)
        .filter(wait -> wait.kind() != PlanResponse.Kind.UNMANAGED)
        .filter(wait -> wait.kind() != PlanResponse.Kind.OPERATION)
        .filter(wait -> wait.kind() != PlanResponse.Kind.OPTIONAL_APPROVAL)
        .toList();
  }

  private static boolean isNotReady(ClusterStatus.Node node, ClusterStatus status) {
    return status.health().findings().stream()
        .filter(finding -> finding.code() == FindingCode.NODE_NOT_READY)
        .anyMatch(finding -> finding.subject().equals(EventSubject.node(node.name())));
  }

  private static String label(ClusterStatus.Node node) {
    return StateLabels.ofConstant(node.state().name()) + StateLabels.age(node.ageSeconds());
  }

  private static TextTable nodesWithUsage(ClusterStatus status) {
    var rows =
        TextTable.builder("NODE", "ADDRESS", "ROLE", "STATUS", "AVAILABILITY", "CPU", "MEMORY");
    for (ClusterStatus.Node node : status.nodes()) {
      Optional<ClusterUsage.Machine> usage =
          status.usage().stream()
              .filter(measured -> measured.name().equals(node.name()))
              .flatMap(measured -> measured.usage().stream())
              .findFirst();
      rows.add(
          node.name().value(),
          node.address().map(Object::toString).orElse("-"),
          node.role().map(StatusTables::lowerCase).orElse("-"),
          isNotReady(node, status) ? "NotReady" : label(node),
          node.availability().map(StatusTables::lowerCase).orElse("-"),
          usage.map(UsageLabels::cpu).orElse("-"),
          usage.map(UsageLabels::memory).orElse("-"));
    }
    return rows.build();
  }

  /**
   * Lists the running and next steps, and what the remaining work is waiting for. Shown when a
   * watch ends early.
   */
  static List<TextTable> remaining(ClusterStatus status) {
    List<Finding> problems =
        status.health().findings().stream()
            .filter(found -> found.severity() != Severity.INFO)
            .toList();
    return List.of(
        activeSteps(status),
        PlanTables.waiting(waitingWithoutFinding(status)),
        FindingLines.table(HealthReport.of(status.health().time(), problems)));
  }

  private static TextTable activeSteps(ClusterStatus status) {
    List<List<String>> rows = new ArrayList<>();
    for (ClusterStatus.Node node : status.nodes()) {
      if (!node.activities().isEmpty() || next(status, node).findAny().isPresent()) {
        rows.add(List.of(node.name().value(), activity(status, node)));
      }
    }
    status.next().stream()
        .filter(step -> step.node().isEmpty())
        .forEach(step -> rows.add(List.of("cluster", "next: " + step.text())));
    if (!rows.isEmpty()) {
      rows.addFirst(List.of("NODE", "STEP"));
    }
    return new TextTable(rows);
  }

  private static TextTable summary(ClusterStatus status) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Cluster:", status.cluster() + " (revision " + status.revision() + ")"));
    rows.add(List.of("Health:", status.health().health().name()));
    rows.add(List.of("State:", StateLabels.of(shortState(status))));
    rows.add(
        List.of(
            "Leader:",
            status
                .leader()
                .map(leader -> leader + quorum(status))
                .orElseGet(() -> noLeader(status))));
    status
        .vip()
        .ifPresent(vip ->
            rows.add(
                List.of(
                    "Address:",
                    vip.address()
                        + " on "
                        + (vip.holders().isEmpty()
                            ? "no reachable node"
                            : vip.holders().stream()
                                .map(NodeName::value)
                                .collect(Collectors.joining(", "))))));
    status.cached().map(StatusTables::cachedRow).ifPresent(rows::add);
    return new TextTable(rows);
  }

  /** Unless quorum is lost, the other managers have a leader. */
  private static String noLeader(ClusterStatus status) {
    return status.health().findings().stream()
            .anyMatch(finding -> finding.code() == FindingCode.QUORUM_LOST)
        ? "none"
        : "not connected to this manager";
  }

  /** Returns how many of the Raft members the leader can reach, including itself. */
  private static String quorum(ClusterStatus status) {
    long reachable =
        status.managers().stream()
            .filter(manager -> manager.state() != ClusterStatus.ManagerState.UNREACHABLE)
            .count();
    return reachable == 0 ? "" : " (quorum " + reachable + "/" + status.managers().size() + ")";
  }

  private static List<String> cachedRow(ClusterStatus.CacheInfo cached) {
    String source = "by former leader " + cached.by() + ", received ";
    return List.of(
        "Observed:",
        source + HumanDurations.format(Duration.ofSeconds(cached.ageSeconds())) + " ago");
  }

  /** Leaves the reasons to the findings. */
  private static String shortState(ClusterStatus status) {
    return switch (status.state()) {
      case CONVERGED -> describeState(status);
      case RECONCILING -> isOnlyRetrying(status) ? "retrying" : "reconciling";
      case BLOCKED, APPROVAL_REQUIRED, MANUAL_ACTION_REQUIRED ->
          StateLabels.inWords(status.state().name());
    };
  }

  private static String describeState(ClusterStatus status) {
    return switch (status.state()) {
      case CONVERGED -> isHealing(status) ? CONVERGED_TEXT + HEAL_PENDING : CONVERGED_TEXT;
      case RECONCILING ->
          isOnlyRetrying(status) ? "retrying: see the node status for the reason" : "reconciling";
      case BLOCKED -> "blocked: waiting for the listed nodes to respond or report their state";
      case APPROVAL_REQUIRED -> "approval required; run: pcctl cluster approvals";
      case MANUAL_ACTION_REQUIRED -> "manual action required: see below";
    };
  }

  /**
   * A heal does not block convergence, but a brick with missing files is not a reliable replica.
   */
  private static boolean isHealing(ClusterStatus status) {
    return status.health().findings().stream()
        .filter(finding -> finding.subject().kind() == EventSubject.Kind.VOLUME)
        .anyMatch(finding ->
            finding.severity() != Severity.INFO || finding.code() == FindingCode.HEAL_PENDING);
  }

  /** Returns true if no step is running or due, so all remaining work consists of retries. */
  private static boolean isOnlyRetrying(ClusterStatus status) {
    return status.cached().isEmpty()
        && status.operations().isEmpty()
        && status.waiting().stream()
            .noneMatch(wait -> wait.subject().kind() == PlanSubject.Kind.AVAILABILITY)
        && status.next().isEmpty()
        && status.nodes().stream().allMatch(node -> node.activities().isEmpty());
  }

  public static TextTable nodesWithEngine(List<ClusterStatus.Node> nodes) {
    var rows = TextTable.builder("NODE", "ADDRESS", "ROLE", "AVAILABILITY", "ENGINE", "STATUS");
    for (ClusterStatus.Node node : nodes) {
      rows.add(
          node.name().value(),
          node.address().map(Object::toString).orElse("-"),
          node.role().map(StatusTables::lowerCase).orElse("-"),
          node.availability().map(StatusTables::lowerCase).orElse("-"),
          node.engineVersion().orElse("-"),
          state(node));
    }
    return rows.build();
  }

  private static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(java.util.Locale.ROOT);
  }

  /** Returns the node's running steps, or else its status and the reason for it. */
  static String state(ClusterStatus.Node node) {
    if (!node.activities().isEmpty()) {
      return node.activities().stream()
          .map(job ->
              job.text()
                  + " ("
                  + HumanDurations.format(Duration.ofSeconds(job.runningSeconds()))
                  + ")")
          .collect(Collectors.joining("; "));
    }
    String note = node.note().isEmpty() ? "" : ": " + onOneLine(node.note());
    return switch (node.state()) {
      case READY -> note.isEmpty() ? "Ready" : "Reachable" + note;
      case SLOW -> label(node) + note;
      case UNREACHABLE -> "Unreachable" + note;
      case UNMANAGED -> "Unmanaged: in the swarm but not in cluster.yml";
      case REMOVING -> "Unmanaged: being removed from the swarm";
    };
  }

  /** The progress display relies on the number of lines. */
  private static String onOneLine(String text) {
    return String.join(" ", text.lines().map(String::strip).toList());
  }

  /**
   * Returns the lines for a terminal: one per node, one per blocking manager and one for the
   * cluster.
   */
  static List<Line> lines(ClusterStatus status) {
    return lines(status, node -> List.of(activity(status, node)));
  }

  /**
   * Returns the lines for a log: one per step, one per problem and one for the cluster. Each is
   * printed once.
   */
  static List<Line> logLines(ClusterStatus status) {
    return lines(status, node -> logLines(status, node));
  }

  private static List<Line> lines(
      ClusterStatus status, Function<ClusterStatus.Node, List<String>> ofNode) {
    List<Line> lines = new ArrayList<>();
    int width =
        status.nodes().stream().mapToInt(node -> node.name().value().length()).max().orElse(0);
    for (ClusterStatus.Node node : status.nodes()) {
      String name = node.name().value();
      ofNode.apply(node).forEach(line -> lines.add(new Line(name, width, line)));
    }
    blockingManagers(status).map(Line::new).forEach(lines::add);
    for (OperationList.Item item : status.runningOperations()) {
      lines.add(
          new Line(
              "operation %s (%s): %s"
                  .formatted(item.id(), item.description(), onOneLine(item.phase()))));
    }
    lines.add(new Line(status.cluster() + ": " + describeState(status)));
    return lines;
  }

  /**
   * The node of a missing manager can look healthy. Missing managers are not listed while the
   * cluster is reconciling, because they may be starting.
   */
  private static Stream<String> blockingManagers(ClusterStatus status) {
    return status.health().findings().stream()
        .filter(_ -> status.state() == ClusterStatus.State.BLOCKED)
        .filter(finding -> finding.code() == FindingCode.MANAGER_UNREACHABLE)
        .map(finding -> onOneLine(finding.message()));
  }

  /** A step that is about to start is printed like a running one. */
  private static List<String> logLines(ClusterStatus status, ClusterStatus.Node node) {
    List<String> steps =
        Stream.concat(
                node.activities().stream().map(ClusterStatus.Activity::text),
                next(status, node).map(PlanResponse.Step::text))
            .distinct()
            .toList();
    boolean healthy =
        node.state() == ClusterStatus.NodeState.READY
            && (node.note().isEmpty() || status.cached().isPresent());
    return steps.isEmpty() && !healthy ? List.of(state(node)) : steps;
  }

  /** Returns the node's running or next step. */
  private static String activity(ClusterStatus status, ClusterStatus.Node node) {
    if (!node.activities().isEmpty()) {
      return state(node);
    }
    return next(status, node)
        .map(PlanResponse.Step::text)
        .map("next: "::concat)
        .findFirst()
        .orElseGet(() -> state(node));
  }

  private static Stream<PlanResponse.Step> next(ClusterStatus status, ClusterStatus.Node node) {
    return status.next().stream()
        .filter(step -> step.node().filter(node.name()::equals).isPresent());
  }
}
