package org.personalcontainers.lab.sim;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.sim.oracle.InvariantViolationException;
import org.personalcontainers.lab.sim.world.World;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceHandler;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceScheduler;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceService;
import org.personalcontainers.manager.cluster.maintenance.ShutdownHandler;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.IngressClient;
import org.personalcontainers.manager.control.operation.OperationDriver;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.storage.backup.BackupHandler;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.storage.backup.BackupScheduler;
import org.personalcontainers.manager.storage.data.DataOperationHandler;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * A simulated cluster whose leader also runs the real operation driver and the schedulers. It
 * checks that partial data is never started, and never recorded as a good backup.
 */
final class OperationSimulation {
  static final RequestContext ADMIN =
      RequestContext.of(new Caller("operator", UserRole.ADMIN, "local"));

  /** A Tuesday, two hours before the nightly backup. */
  private static final Instant START = Instant.parse("2026-06-02T01:00:00Z");

  private static final long BUSY_STEP = 2_000;
  private static final long IDLE_STEP = 20_000;
  private static final long REBOOT_MILLIS = 30_000;

  private final SimulationContext context;
  private final List<String> errors = new ArrayList<>();
  private Optional<Leader> leader = Optional.empty();
  private Duration clockError = Duration.ZERO;

  /** The controllers of one term. A new leader has none of their memory. */
  private record Leader(
      long term,
      ApiContext api,
      OperationDriver driver,
      MaintenanceService maintenance,
      List<PeriodicTask.FixedPass> tasks) {}

  /** A request to the leader's API. */
  @FunctionalInterface
  interface Request<R> {
    R send(ApiContext api) throws InterruptedException;
  }

  OperationSimulation(long seed, ClusterSpec spec) {
    context =
        new SimulationContext(
            SimRandom.of(seed), new Planner()::plan, spec, RunHistory.Tracing.OFF);
    spec.nodes().values().forEach(context::add);
    world()
        .jobFaults()
        .onReboot(node ->
            context.timeline().after(1, () -> cutPower(node, Duration.ofMillis(REBOOT_MILLIS))));
    world().repository().setExporter(this::export);
    context.operator().bootstrap(spec.nodes().firstKey());
    context.timeline().runUntil(Duration.ofMinutes(2).toMillis());
  }

  World world() {
    return context.machines().world();
  }

  SimRandom random() {
    return context.random();
  }

  ClusterState state() {
    return context.store().newest().orElseThrow().state();
  }

  long commits() {
    return context.store().committed().index();
  }

  /** Moves the wall clock of all managers. Their monotonic clocks keep running. */
  void setClockError(Duration error) {
    clockError = error;
  }

  void cutPower(NodeName node, Duration downtime) {
    context.power().powerOff(context.nodes().get(node), downtime.toMillis());
  }

  void killLeader() {
    context
        .leader()
        .ifPresent(manager -> {
          manager.kill();
          manager.node().later(5_000, manager::start);
        });
  }

  /** Waits for a leader, and throws the request's error. */
  <R> R request(Request<R> request) throws InterruptedException {
    return request.send(awaitLeader().api());
  }

  MaintenanceService maintenance() throws InterruptedException {
    return awaitLeader().maintenance();
  }

  List<Finding> findings() throws InterruptedException {
    return maintenance().health().findings();
  }

  boolean isRunning(StackName stack) throws InterruptedException {
    return request(api -> api.lastPass().input().observedStack(stack).isPresent());
  }

  private Leader awaitLeader() throws InterruptedException {
    runUntil(
        Duration.ofMinutes(30),
        "a leader is elected",
        () -> leader().filter(it -> it.api().cluster().lastPass().isPresent()).isPresent());
    return leader().orElseThrow();
  }

  void run(Duration time) throws InterruptedException {
    long end = context.timeline().now() + time.toMillis();
    while (context.timeline().now() < end) {
      step();
    }
  }

  /** The operator approves what is asked for meanwhile. */
  void runUntil(Duration limit, String event, BooleanSupplier condition)
      throws InterruptedException {
    long end = context.timeline().now() + limit.toMillis();
    while (!condition.getAsBoolean()) {
      if (context.timeline().now() > end) {
        throw new InvariantViolationException(
            "OPERATIONS_END",
            "expected within %s: %s; operations %s; waiting %s; errors %s"
                .formatted(
                    limit,
                    event,
                    state().ledger().operations().running(),
                    context.leader().flatMap(SimManager::lastPlan).map(Plan::waiting),
                    errors));
      }
      step();
    }
  }

  void awaitOperations(Duration limit) throws InterruptedException {
    runUntil(
        limit, "every operation ends", () -> state().ledger().operations().running().isEmpty());
  }

  private void step() throws InterruptedException {
    boolean isBusy =
        context
            .store()
            .newest()
            .filter(it -> !it.ledger().operations().running().isEmpty())
            .isPresent();
    context.timeline().runUntil(context.timeline().now() + (isBusy ? BUSY_STEP : IDLE_STEP));
    Leader current = leader().orElse(null);
    if (current == null) {
      return;
    }
    if (context.leader().flatMap(SimManager::lastPlan).stream()
        .flatMap(plan -> plan.waiting().stream())
        .anyMatch(it -> it.reason() instanceof Reason.NeedsApproval)) {
      context.operator().approveAll();
    }
    for (PeriodicTask.FixedPass task : current.tasks()) {
      try {
        task.run();
      } catch (ApiException | UnknownOutcomeException | IOException e) {
        errors.add(String.valueOf(e.getMessage()));
      }
    }
    current.driver().runPass(now());
    current.api().cluster().lastPass().map(ReconcilePass::input).ifPresent(this::checkData);
  }

  private void checkData(PlanningInput input) {
    if (world().repository().hasPartialBackup()) {
      throw new InvariantViolationException("NO_PARTIAL_BACKUP", "partial data is in a backup");
    }
    input
        .ledger()
        .blocks()
        .volumes()
        .forEach((volume, record) -> {
          if (world().repository().isPartial(new DataLocation.Block(volume))
              && input.stacks().get(record.stack()) instanceof DesiredStack.Running) {
            throw new InvariantViolationException(
                "NO_PARTIAL_START", "stack " + record.stack() + " runs with partial data");
          }
        });
  }

  private Duration now() {
    return Duration.ofMillis(context.timeline().now());
  }

  private Optional<Leader> leader() {
    Optional<Leader> known = leader;
    leader =
        context
            .leader()
            .map(manager ->
                known
                    .filter(it -> manager.term().equals(Optional.of(it.term())))
                    .orElseGet(() -> newLeader(manager)));
    return leader;
  }

  private Leader newLeader(SimManager manager) {
    NodeName name = manager.node().name();
    InstantSource clock = () -> START.plus(now()).plus(clockError);
    AgentConnector agents = new SimAgentQueries(world().repository());
    ApiContext api =
        new ApiContext(
            new SimClusterAccess(context, manager.node()),
            clock,
            new EventLog(name, clock),
            agents);
    HealthMonitor health =
        new HealthMonitor(
            api,
            name,
            node -> () -> agents.send(node, AgentEndpoints.GET_HEALTH.call()),
            IngressClient.of(agents),
            () -> {});
    var maintenance =
        new MaintenanceService(
            api, name, () -> health.reportWithoutPolling(health.snapshot()).findings());
    List<OperationHandler<?>> handlers =
        List.of(
            new BackupHandler(api),
            new DataOperationHandler(api),
            new ShutdownHandler(api),
            new MaintenanceHandler(maintenance, _ -> new StoreResult.Committed(commits())));
    return new Leader(
        manager.term().orElseThrow(),
        api,
        new OperationDriver(api, handlers, Runnable::run, errors::add),
        maintenance,
        List.of(new BackupScheduler(api)::runPass, new MaintenanceScheduler(maintenance)::runPass));
  }

  private Optional<BackupManifest.Export> export(BackupJob.SaveManifest job) {
    try {
      SimNode node =
          context.leader().map(SimManager::node).orElseThrow(() -> new IOException("no leader"));
      return Optional.of(
          BackupRecords.export(
              new SimClusterAccess(context, node), job.stack(), job.revision().map(Long::valueOf)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
