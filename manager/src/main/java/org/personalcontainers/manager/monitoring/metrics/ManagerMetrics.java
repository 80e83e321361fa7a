package org.personalcontainers.manager.monitoring.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.workload.certificates.CertificateRepository;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves {@code GET /metrics} for this manager without forwarding to the leader. Other requests and
 * unauthorized clients go to the next handler. The registry is created on the first scrape, because
 * most clusters have no monitoring.
 */
public final class ManagerMetrics implements RequestHandler {
  private static final String PREFIX = "personal_containers_manager_";

  private final ReconcileCounters counters;
  private final ClusterAccess cluster;
  private final Supplier<Optional<HealthReport>> health;
  private final InstantSource clock;
  private final Predicate<ServerRequest> canRead;
  private final RequestHandler next;
  private Optional<Registry> registry = Optional.empty();

  public ManagerMetrics(
      ReconcileCounters counters,
      ClusterAccess cluster,
      Supplier<Optional<HealthReport>> health,
      InstantSource clock,
      Predicate<ServerRequest> canRead,
      RequestHandler next) {
    this.counters = counters;
    this.cluster = cluster;
    this.health = health;
    this.clock = clock;
    this.canRead = canRead;
    this.next = next;
  }

  /** A separate class, so that Micrometer is loaded lazily. */
  private static final class Registry {
    private final PrometheusMeterRegistry meters =
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MultiGauge heals =
        multiGauge(
            "heals_pending", "Number of files in the volume that are pending heal; NaN if unknown");
    private final MultiGauge expiries =
        multiGauge(
            "certificate_expiry_seconds",
            "Seconds until the certificate expires; negative if it has expired");
    private final MultiGauge bricks =
        multiGauge("bricks", "Number of bricks of the volume, by state");
    private final MultiGauge tasks =
        multiGauge("service_tasks", "Number of desired and running tasks of the service");
    private final MultiGauge findings =
        multiGauge("finding", "1 for each open health finding; not on followers");
    private final MultiGauge health =
        multiGauge(
            "health",
            "0 if the cluster is healthy, 1 if degraded, 2 if critical; not on followers");

    Registry(ReconcileCounters counters, ClusterAccess cluster) {
      for (StepResult.Outcome outcome : StepResult.Outcome.values()) {
        FunctionCounter.builder(PREFIX + "steps", counters, counts -> counts.steps(outcome))
            .tag("outcome", outcome.label())
            .description("Number of step results, by outcome")
            .register(meters);
      }
      counter(
          "steps_dispatched",
          "Number of steps dispatched by this manager",
          counters,
          ReconcileCounters::dispatched);
      counter(
          "leader_starts",
          "Number of times this manager started reconciling as leader",
          counters,
          ReconcileCounters::leaderStarts);
      counter(
          "invalid_plans",
          "Number of plans that violated an invariant; the affected steps were skipped",
          counters,
          ReconcileCounters::invalidPlans);
      registerRefusals();
      FunctionTimer.builder(
              PREFIX + "plans",
              counters,
              ReconcileCounters::plans,
              counts -> counts.planningTime().toNanos(),
              TimeUnit.NANOSECONDS)
          .description("Number of plans computed and time spent planning")
          .register(meters);
      gauge("raft_term", "Current Raft term", cluster, access -> access.raftRole().term());
      gauge(
          "raft_members", "Number of Raft members", cluster, access -> access.raftMembers().size());
      gauge(
          "raft_lag_entries",
          "Committed entries that the slowest follower is missing; leader only",
          cluster,
          ManagerMetrics::lag);
      gauge(
          "raft_last_contact_seconds",
          "Longest time since a follower last responded; leader only",
          cluster,
          ManagerMetrics::lastContactSeconds);
      FunctionCounter.builder(
              PREFIX + "view_changes", cluster, access -> access.peers().viewChanges())
          .description("Number of changes to the manager group's view")
          .register(meters);
      gauge(
          "group_members",
          "Number of managers in the group view, including this one",
          cluster,
          access -> access.peers().connected().size());
      gauge(
          "is_leader",
          "1 if this manager is the leader, otherwise 0",
          cluster,
          ManagerMetrics::isLeader);
      gauge(
          "waiting", "Number of waiting items in the last plan", cluster, ManagerMetrics::waiting);
      gauge(
          "nodes_unreachable",
          "Number of nodes that were unreachable in the last reconcile pass",
          cluster,
          ManagerMetrics::unreachable);
      gauge("heap_bytes", "JVM heap memory in use", Runtime.getRuntime(), ManagerMetrics::heap);
    }

    private void registerRefusals() {
      for (RefusalLog.Reason reason : RefusalLog.Reason.values()) {
        FunctionCounter.builder(PREFIX + "refusals", RefusalLog.PROCESS, log -> log.count(reason))
            .tag("reason", reason.label())
            .description("Number of refused connections and requests, by reason")
            .register(meters);
      }
    }

    /** Volumes, services and certificates change, so their rows are registered on each scrape. */
    String scrape(ClusterAccess cluster, Optional<HealthReport> report, Instant now) {
      findings.register(report.map(ManagerMetrics::findingRows).orElse(List.of()), true);
      health.register(report.map(ManagerMetrics::healthRows).orElse(List.of()), true);
      heals.register(leaderRows(cluster, ManagerMetrics::pendingHealRows), true);
      bricks.register(leaderRows(cluster, ManagerMetrics::brickRows), true);
      tasks.register(leaderRows(cluster, ManagerMetrics::taskRows), true);
      expiries.register(certificateExpiryRows(cluster, now), true);
      return meters.scrape();
    }

    private void counter(
        String name,
        String description,
        ReconcileCounters source,
        ToDoubleFunction<ReconcileCounters> value) {
      FunctionCounter.builder(PREFIX + name, source, value)
          .description(description)
          .register(meters);
    }

    private MultiGauge multiGauge(String name, String description) {
      return MultiGauge.builder(PREFIX + name).description(description).register(meters);
    }

    private <T> void gauge(String name, String description, T source, ToDoubleFunction<T> value) {
      Gauge.builder(PREFIX + name, source, value)
          .description(description)
          .strongReference(true)
          .register(meters);
    }
  }

  private static double lag(ClusterAccess cluster) {
    return cluster.followers().values().stream().mapToLong(FollowerProgress::lag).max().orElse(0);
  }

  private static double lastContactSeconds(ClusterAccess cluster) {
    return cluster.followers().values().stream()
        .mapToDouble(progress -> progress.sinceLastResponse().toMillis() / 1e3)
        .max()
        .orElse(0);
  }

  private static double isLeader(ClusterAccess cluster) {
    return cluster.raftRole() instanceof RaftRole.Leader ? 1 : 0;
  }

  private static double waiting(ClusterAccess cluster) {
    return cluster.lastPass().map(pass -> pass.plan().waiting().size()).orElse(0);
  }

  private static double unreachable(ClusterAccess cluster) {
    return cluster.lastPass().map(ManagerMetrics::countUnreachable).orElse(0L);
  }

  private static long countUnreachable(ReconcilePass pass) {
    return pass.input().observations().values().stream()
        .filter(Observation.Unreachable.class::isInstance)
        .count();
  }

  private static double heap(Runtime runtime) {
    return (double) runtime.totalMemory() - runtime.freeMemory();
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    boolean isScrape = request.method().equals("GET") && request.path().equals("/metrics");
    return isScrape && canRead.test(request) ? scrape() : next.handle(request);
  }

  private ServerResponse scrape() {
    byte[] text =
        registry().scrape(cluster, health.get(), clock.instant()).getBytes(StandardCharsets.UTF_8);
    return new ServerResponse(200, "text/plain; version=0.0.4; charset=utf-8", text);
  }

  private synchronized Registry registry() {
    Registry current = registry.orElseGet(() -> new Registry(counters, cluster));
    registry = Optional.of(current);
    return current;
  }

  /** Only the leader has rows. */
  private static List<Row<?>> leaderRows(
      ClusterAccess cluster, Function<PlanningInput, List<Row<?>>> rows) {
    return cluster.lastPass().map(ReconcilePass::input).map(rows).orElse(List.of());
  }

  private static List<Row<?>> healthRows(HealthReport report) {
    int value =
        switch (report.health()) {
          case HEALTHY -> 0;
          case DEGRADED -> 1;
          case CRITICAL -> 2;
        };
    return List.of(Row.of(Tags.empty(), value));
  }

  private static List<Row<?>> findingRows(HealthReport report) {
    List<Row<?>> rows = new ArrayList<>();
    for (Finding finding : report.findings()) {
      Tags tags =
          Tags.of("code", finding.code().name())
              .and("severity", finding.severity().name().toLowerCase(Locale.ROOT))
              .and("subject", finding.subject().toString());
      rows.add(Row.of(tags, 1));
    }
    return rows;
  }

  private static List<Row<?>> pendingHealRows(PlanningInput input) {
    List<Row<?>> rows = new ArrayList<>();
    if (input.spec().storage().driver() == StorageSpec.Driver.GLUSTER) {
      for (var volume : input.spec().storage().volumes().keySet()) {
        rows.add(Row.of(Tags.of("volume", volume.value()), pendingHeals(input, volume)));
      }
    }
    return rows;
  }

  private static List<Row<?>> brickRows(PlanningInput input) {
    List<Row<?>> rows = new ArrayList<>();
    for (VolumeName name : input.spec().storage().volumes().keySet()) {
      Optional<List<Brick>> bricks = input.volume(name).map(GlusterVolume::bricks);
      if (bricks.isPresent()) {
        for (Brick.State state : Brick.State.values()) {
          long count = bricks.get().stream().filter(brick -> brick.state() == state).count();
          String label = state.name().toLowerCase(Locale.ROOT);
          rows.add(Row.of(Tags.of("volume", name.value(), "state", label), count));
        }
      }
    }
    return rows;
  }

  private static List<Row<?>> taskRows(PlanningInput input) {
    List<Row<?>> rows = new ArrayList<>();
    var stacks = input.observedStacks();
    for (var stack : stacks.orElseGet(TreeMap::new).entrySet()) {
      for (var service : stack.getValue().services().entrySet()) {
        Tags tags = Tags.of("service", stack.getKey() + "_" + service.getKey());
        rows.add(Row.of(tags.and("state", "desired"), service.getValue().desired()));
        rows.add(Row.of(tags.and("state", "running"), service.getValue().running()));
      }
    }
    return rows;
  }

  private static double pendingHeals(PlanningInput input, VolumeName volume) {
    return input.pendingHeals(volume).map(Integer::doubleValue).orElse(Double.NaN);
  }

  private static List<Row<?>> certificateExpiryRows(ClusterAccess cluster, Instant now) {
    List<Row<?>> rows = new ArrayList<>();
    new CertificateRepository(cluster.documents())
        .certificates()
        .forEach((name, record) -> {
          long left = Duration.between(now, record.notAfter()).toSeconds();
          rows.add(Row.of(Tags.of("name", name.value()), left));
        });
    return rows;
  }
}
