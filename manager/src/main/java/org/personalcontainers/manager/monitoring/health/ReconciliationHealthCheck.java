package org.personalcontainers.manager.monitoring.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.storage.BlockVolumeHealthCheck;

/**
 * Reports the work that the reconciler cannot do and the facts that are unknown, unless an earlier
 * finding explains them. It runs last, so that no problem goes unreported.
 */
final class ReconciliationHealthCheck implements HealthCheck {
  private static final int MAX_ITEMS = 3;

  /** The findings that make the state of other nodes and of the whole cluster unknown too. */
  private static final FindingCode[] OUTAGES = {
    FindingCode.NODE_UNREACHABLE,
    FindingCode.AGENT_UNRESPONSIVE,
    FindingCode.NODE_IDENTITY_LOST,
    FindingCode.PORT_BLOCKED,
    FindingCode.NETWORK_PARTITION,
    FindingCode.DISK_READ_ONLY,
    FindingCode.DISK_FULL,
    FindingCode.SWARM_UNAVAILABLE
  };

  private record FindingKey(FindingCode code, EventSubject subject) {}

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (input.status().leader().isEmpty()) {
      return;
    }
    Map<FindingKey, List<PlanResponse.Wait>> groups = new LinkedHashMap<>();
    List<PlanResponse.Wait> blocked = blocked(input, findings);
    List<PlanResponse.Wait> local =
        input.problems().delayed().entrySet().stream()
            .filter(entry -> entry.getKey() instanceof HostStep)
            .map(entry -> retrying(entry.getKey(), entry.getValue()))
            .toList();
    Stream.concat(blocked.stream(), unknownFacts(input, blocked))
        .filter(wait -> !isProgress(wait, input.status()))
        // The outage of another node does not explain a step that needs only its own.
        .filter(wait ->
            local.contains(wait) ? !isNodeExplained(wait, findings) : !isExplained(wait, findings))
        .forEach(wait ->
            groups
                .computeIfAbsent(
                    new FindingKey(code(wait.kind()), subject(wait)), _ -> new ArrayList<>())
                .add(wait));
    groups.forEach((key, waits) -> add(key, waits, findings));
    addMissingReports(input, findings);

    input
        .nodes()
        .forEach((node, report) -> {
          addUnknownPart(node, "disks and memory", report.health().machine(), findings);
          addUnknownPart(node, "bricks", report.health().storage(), findings);
        });
  }

  /** Returns what the plan waits for, and the steps that make no progress. */
  private static List<PlanResponse.Wait> blocked(HealthInput input, FindingCollector findings) {
    List<PlanResponse.Wait> steps = new ArrayList<>();
    input
        .problems()
        .stuck()
        .forEach((step, result) ->
            steps.add(
                failing(
                    step,
                    PlanResponse.Kind.MANUAL_ACTION,
                    result.problem(),
                    Optional.of(result.remedy()))));
    input.problems().delayed().forEach((step, result) -> steps.add(retrying(step, result)));
    return Stream.concat(
            input.plan().waiting().stream()
                .filter(item -> !OperationHealthCheck.explains(item, findings))
                .map(PlanView::wait),
            steps.stream().sorted(Comparator.comparing(PlanResponse.Wait::message)))
        .toList();
  }

  private static PlanResponse.Wait retrying(NodeStep step, StepResult.Retry result) {
    return failing(step, PlanResponse.Kind.NODE, result.problem(), Optional.empty());
  }

  private static PlanResponse.Wait failing(
      NodeStep step, PlanResponse.Kind kind, String problem, Optional<String> remedy) {
    PlanSubject subject =
        switch (step) {
          case MountStep.MountVolume mount -> PlanSubject.Kind.MOUNT.named(mount.volume());
          case VolumeStep.StartVolume start -> PlanSubject.Kind.VOLUME.named(start.volume());
          case GlusterdStep.StartBrick start -> PlanSubject.Kind.VOLUME.named(start.volume());
          case VolumeStep.HealVolume heal -> PlanSubject.Kind.VOLUME.named(heal.volume());
          case SwarmStep.DeployStack deploy -> PlanSubject.Kind.STACK.named(deploy.stack());
          default ->
              BlockVolumeHealthCheck.volumeOf(step)
                  .map(PlanSubject.Kind.BLOCK_VOLUME::named)
                  .orElse(PlanSubject.Kind.NODE.named(step.node()));
        };
    return new PlanResponse.Wait(
        kind, subject, step.node(), "node " + step.description() + ": " + problem, remedy);
  }

  private static FindingCode code(PlanResponse.Kind kind) {
    return switch (kind) {
      case APPROVAL -> FindingCode.APPROVAL_REQUIRED;
      case MANUAL_ACTION -> FindingCode.MANUAL_ACTION_REQUIRED;
      case NODE, DEPENDENCY, SAFETY, OPERATION -> FindingCode.RECONCILIATION_BLOCKED;
      case UNMANAGED, OPTIONAL_APPROVAL -> FindingCode.CONFIGURATION_NOTICE;
    };
  }

  private static EventSubject subject(PlanResponse.Wait wait) {
    return wait.node().map(EventSubject::node).orElseGet(() -> resource(wait));
  }

  private static EventSubject resource(PlanResponse.Wait wait) {
    return switch (wait.subject().kind()) {
      case STACK -> EventSubject.Kind.STACK.named(wait.subject().name());
      case VOLUME, BLOCK_VOLUME -> EventSubject.Kind.VOLUME.named(wait.subject().name());
      default -> EventSubject.CLUSTER;
    };
  }

  /** Returns the first unknown fact of each node that the planner is not waiting for. */
  private static Stream<PlanResponse.Wait> unknownFacts(
      HealthInput input, List<PlanResponse.Wait> blocked) {
    Set<NodeName> awaited =
        blocked.stream()
            .filter(wait -> wait.kind() == PlanResponse.Kind.NODE)
            .flatMap(wait -> wait.node().stream())
            .collect(Collectors.toSet());
    return input.cluster().statuses().values().stream()
        .filter(status -> !awaited.contains(status.node()))
        .flatMap(status ->
            Stream.of(
                    unknown(status, "host", status.host()),
                    unknown(status, "networks", status.networks()),
                    unknown(status, "gluster pool", status.pool()),
                    unknown(status, "volume bricks", status.bricks()),
                    unknown(status, "volume mounts", status.mounts()))
                .flatMap(Optional::stream)
                .limit(1));
  }

  private static Optional<PlanResponse.Wait> unknown(NodeStatus status, String name, Fact<?> fact) {
    return fact instanceof Fact.Unknown<?>(String reason)
        ? Optional.of(
            new PlanResponse.Wait(
                PlanResponse.Kind.NODE,
                PlanSubject.Kind.NODE.named(status.node()),
                status.node(),
                "%s on %s: unknown: %s".formatted(name, status.node(), reason),
                Optional.empty()))
        : Optional.empty();
  }

  /** Steps that wait for a running step are normal. */
  private static boolean isProgress(PlanResponse.Wait wait, ClusterStatus status) {
    return wait.kind() == PlanResponse.Kind.DEPENDENCY
        && status.state() == ClusterStatus.State.RECONCILING;
  }

  private static boolean isExplained(PlanResponse.Wait wait, FindingCollector findings) {
    if (wait.subject().kind() == PlanSubject.Kind.CERTIFICATES
        || wait.subject().kind() == PlanSubject.Kind.INTERNAL_INGRESS
        || findings.has(
            resource(wait), FindingCode.BLOCK_VOLUME_DETACHED, FindingCode.BLOCK_VOLUME_FILLING)) {
      return true;
    }
    return switch (wait.kind()) {
      case OPERATION -> true;
      case APPROVAL, OPTIONAL_APPROVAL -> false;
      case UNMANAGED -> findings.has(resource(wait), FindingCode.VOLUME_NOT_REPLICATED);
      case MANUAL_ACTION ->
          isNodeExplained(wait, findings)
              || findings.has(
                  resource(wait), FindingCode.DEPLOYMENT_FAILED, FindingCode.BRICK_EMPTIED);
      case NODE, DEPENDENCY, SAFETY ->
          findings.has(OUTAGES)
              || isNodeExplained(wait, findings)
              || isConsequenceOfComponent(wait, findings);
    };
  }

  private static boolean isNodeExplained(PlanResponse.Wait wait, FindingCollector findings) {
    return wait.node().filter(findings::explainsOutageOf).isPresent();
  }

  private static boolean isConsequenceOfComponent(
      PlanResponse.Wait wait, FindingCollector findings) {
    if (wait.subject().kind() == PlanSubject.Kind.MANAGERS) {
      return findings.has(FindingCode.MANAGER_UNREACHABLE, FindingCode.RAFT_LOG_DAMAGED);
    }
    if (wait.subject().volume().isPresent()) {
      return findings.has(
          FindingCode.VOLUME_DEGRADED,
          FindingCode.VOLUME_UNAVAILABLE,
          FindingCode.VOLUME_SPLIT_BRAIN,
          FindingCode.HEAL_STALLED,
          FindingCode.BRICK_EMPTIED);
    }
    return findings.has(subject(wait), FindingCode.NODE_NOT_READY, FindingCode.DEPLOYMENT_FAILED);
  }

  private static void add(
      FindingKey key, List<PlanResponse.Wait> waits, FindingCollector findings) {
    List<String> messages = new ArrayList<>();
    Set<String> remedies = new LinkedHashSet<>();
    for (PlanResponse.Wait wait : waits.stream().limit(MAX_ITEMS).toList()) {
      messages.add(
          FindingCollector.capitalize(
                  String.join(" ", wait.message().lines().map(String::strip).toList()))
              + ".");
      remedies.add(
          wait.remedy().map(FindingCollector::capitalize).orElseGet(() -> defaultRemedy(wait)));
    }
    if (waits.size() > MAX_ITEMS) {
      messages.add("The plan has %d more such items.".formatted(waits.size() - MAX_ITEMS));
      remedies.add("To list all items, run: pcctl cluster plan");
    }
    findings.add(
        key.code(),
        key.code() == FindingCode.CONFIGURATION_NOTICE ? Severity.INFO : Severity.WARNING,
        key.subject(),
        String.join(" ", messages),
        String.join("\n", remedies));
  }

  private static String defaultRemedy(PlanResponse.Wait wait) {
    if (wait.kind() == PlanResponse.Kind.UNMANAGED) {
      return "No action is needed.";
    }
    if (wait.approval().isPresent()) {
      return (wait.kind() == PlanResponse.Kind.APPROVAL
              ? "The step can destroy data."
              : "The cluster works without this step.")
          + " To allow it, run: pcctl cluster approve "
          + wait.approval().get();
    }
    return wait.node()
        .map(node -> "For details, run on " + node + ": journalctl -u personal-containers-agent")
        .orElse("For details, run: pcctl cluster plan");
  }

  private static void addMissingReports(HealthInput input, FindingCollector findings) {
    for (NodeName node : input.cluster().statuses().keySet()) {
      if (input.health(node).isEmpty() && !findings.explainsOutageOf(node)) {
        findings.warning(
            FindingCode.HEALTH_UNKNOWN,
            EventSubject.node(node),
            "The agent on %s does not report the health of its node.".formatted(node),
            "If it is older than the managers, upgrade it. Otherwise, run on %s: journalctl -u personal-containers-agent"
                .formatted(node));
      }
    }
  }

  private static void addUnknownPart(
      NodeName node, String part, Optional<? extends Fact<?>> fact, FindingCollector findings) {
    if (fact.orElse(null) instanceof Fact.Unknown<?>(String reason)
        && !findings.explainsOutageOf(node)) {
      findings.warning(
          FindingCode.HEALTH_UNKNOWN,
          EventSubject.node(node),
          "The agent on %s cannot check its %s: %s.".formatted(node, part, reason),
          "Look for disk errors. Run on %s: journalctl --dmesg --priority=err".formatted(node));
    }
  }
}
