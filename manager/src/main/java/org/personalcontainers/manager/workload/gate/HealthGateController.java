package org.personalcontainers.manager.workload.gate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.agents.IngressClient;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.check.DeploymentChecks;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.ServiceListBuilder;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.VolumePins;
import org.personalcontainers.transport.http.HttpProbe;

/**
 * Watches every deployment that has not passed its {@link HealthGate} while this manager is the
 * leader. The stored gates are the only state that matters, so the next leader continues the work.
 */
public final class HealthGateController {
  private static final Duration BUSY_INTERVAL = Duration.ofMillis(50);

  /** The delay between passes while only failed or slow deployments are watched. */
  private static final Duration SLOW_INTERVAL = Duration.ofSeconds(5);

  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(10);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final ApiContext context;
  private final Timing timing;
  private final Prober prober;
  private final Prober internalProber;
  private final Executor executor;
  private final Map<Deployment, DeploymentMonitor> monitors = new HashMap<>();

  /**
   * The periods of the health gate.
   *
   * @param monitorPeriod how long services without a healthcheck must stay up
   * @param recoveryPeriod how long services must stay up after a failure
   * @param responsePeriod how long health paths must respond; longer than the ingress can still use
   *     the previous routes
   * @param failureTimeout how long tasks can fail before the deployment is reported as failed
   * @param rollbackTimeout how long tasks or requests can fail before a rollback
   */
  public record Timing(
      Duration monitorPeriod,
      Duration recoveryPeriod,
      Duration responsePeriod,
      Duration requestInterval,
      Duration failureTimeout,
      Duration rollbackTimeout) {
    /** Committing the result extends the monitor period to about 2 s. */
    public static final Timing DEFAULT =
        new Timing(
            Duration.ofMillis(1_700),
            Duration.ofSeconds(5),
            Duration.ofSeconds(3),
            Duration.ofMillis(500),
            Duration.ofSeconds(15),
            Duration.ofSeconds(30));
  }

  /** Sends a request to an ingress node, like {@link HttpProbe#probe}. */
  @FunctionalInterface
  public interface Prober {
    OptionalInt status(NodeSpec node, String host, String path);
  }

  private record Deployment(long term, StackName stack, DesiredStack.Running desired) {}

  /**
   * Creates a stopped controller.
   *
   * @param internalProber sends requests to the internal entry point
   * @param executor runs the requests, which can block for seconds
   */
  public HealthGateController(
      ApiContext context, Timing timing, Prober prober, Prober internalProber, Executor executor) {
    this.context = context;
    this.timing = timing;
    this.prober = prober;
    this.internalProber = internalProber;
    this.executor = executor;
  }

  /** Starts a controller on its own thread. */
  public static PeriodicTask start(ApiContext context, Consumer<String> log) {
    IngressClient ingress = IngressClient.of(context.agents());
    Prober https = (node, host, path) -> ingress.status(node, host, path, false);
    Prober internal = (node, host, path) -> ingress.status(node, host, path, true);
    HealthGateController controller =
        new HealthGateController(
            context, Timing.DEFAULT, https, internal, Thread::startVirtualThread);
    return new PeriodicTask("check the health of stacks", RETRY_DELAY, log)
        .repeat(Duration.ZERO, Duration.ZERO, controller::runAndAwaitChange);
  }

  private void runAndAwaitChange() throws InterruptedException {
    long changes = context.cluster().changes();
    runPass(Duration.ofNanos(System.nanoTime()));
    context.cluster().awaitChange(changes, interval());
  }

  private Duration interval() {
    if (monitors.isEmpty()) {
      return IDLE_INTERVAL;
    }
    return monitors.values().stream().anyMatch(DeploymentMonitor::isTiming)
        ? BUSY_INTERVAL
        : SLOW_INTERVAL;
  }

  /**
   * Evaluates the last observation and commits the verdicts that are due. While the swarm's state
   * is unknown, nothing is decided, and all timers start again afterwards.
   *
   * @param now the time on a monotonic clock
   * @throws ApiException if a verdict cannot be committed; a later pass reaches it again
   */
  public void runPass(Duration now) throws InterruptedException {
    Optional<ReconcilePass> pass =
        context.cluster().lastPass().filter(_ -> context.cluster().stallReason().isEmpty());
    Optional<SortedMap<StackName, StackStatus>> observed =
        pass.flatMap(last -> last.input().swarm())
            .flatMap(view -> view.cluster().stacks().ifKnown());
    if (pass.isEmpty() || observed.isEmpty()) {
      monitors.clear();
      return;
    }
    List<Deployment> watched = watched(pass.get());
    monitors.keySet().retainAll(watched);
    for (Deployment deployment : watched) {
      Optional<StackStatus> status = Optional.ofNullable(observed.get().get(deployment.stack()));
      List<StackList.Service> services =
          ServiceListBuilder.services(pass.get().input(), deployment.desired(), status);
      boolean awaitsRegistry =
          status.stream()
              .flatMap(stack -> stack.services().values().stream())
              .anyMatch(service -> service.hasError(TaskError.Cause.PULL_FAILED_UNEXPLAINED));
      Optional<DeploymentMonitor.Verdict> verdict =
          monitors
              .computeIfAbsent(deployment, _ -> monitor(deployment, pass.get().input()))
              .evaluate(
                  services,
                  status.map(StackStatus::startingDatabases).orElse(List.of()),
                  rejection(deployment),
                  awaitsRegistry,
                  now);
      if (verdict.isPresent()) {
        monitors.remove(deployment);
        new HealthVerdictWriter(context, deployment.stack(), deployment.desired())
            .write(verdict.get());
      }
    }
  }

  private static List<Deployment> watched(ReconcilePass pass) {
    List<Deployment> watched = new ArrayList<>();
    pass.input()
        .stacks()
        .forEach((name, desired) -> {
          if (desired instanceof DesiredStack.Running run && !run.hasPassed()) {
            watched.add(new Deployment(pass.term(), name, run));
          }
        });
    return watched;
  }

  /** Errors that the reconciler retries, such as an unreachable swarm, are not rejections. */
  private Optional<String> rejection(Deployment deployment) {
    return context.cluster().stuck().entrySet().stream()
        .filter(step ->
            step.getKey() instanceof SwarmStep.DeployStack deploy
                && deploy.stack().equals(deployment.stack())
                && deploy.content().equals(deployment.desired().content()))
        .map(step -> step.getValue().problem())
        .findFirst();
  }

  private DeploymentMonitor monitor(Deployment deployment, PlanningInput input) {
    HealthGate gate = deployment.desired().gate().orElseThrow();
    boolean hasIngress =
        StackCatalogue.INGRESS_STACKS.stream()
            .anyMatch(name -> input.stacks().get(name) instanceof DesiredStack.Running);
    return new DeploymentMonitor(
        timing,
        gate,
        HealthCriteria.of(StackRepository.of(context), deployment.stack(), deployment.desired()),
        hasIngress,
        check ->
            CompletableFuture.supplyAsync(
                () -> check.run(check.internal() ? internalProber : prober, ingressNodes()),
                executor));
  }

  private List<NodeSpec> ingressNodes() {
    return context.cluster().lastPass().stream()
        .map(ReconcilePass::input)
        .flatMap(input ->
            input.spec().nodes().values().stream()
                .filter(node -> input.spec().ingress().isIngressNode(node.name()))
                .filter(node -> input.status(node.name()).isPresent()))
        .toList();
  }

  /**
   * Commits the verdict on one deployment and records its event. The commit is rejected if the
   * stack has changed since, so a verdict takes effect at most once.
   */
  private record HealthVerdictWriter(
      ApiContext context, StackName name, DesiredStack.Running deployment) {
    void write(DeploymentMonitor.Verdict verdict) throws InterruptedException {
      // The last reconcile pass can be older than the last commit.
      if (!isCurrent(context.state())) {
        return;
      }
      switch (verdict.decision()) {
        case PASS -> pass(verdict.problems());
        case FAIL -> fail(verdict.problems());
        case ROLL_BACK -> rollBack(verdict.problems());
      }
    }

    private boolean isCurrent(ClusterState state) {
      return deployment.equals(state.stacks().get(name));
    }

    private HealthGate gate() {
      return deployment.gate().orElseThrow();
    }

    private void pass(List<Problem> warnings) throws InterruptedException {
      commit(gate().passed(warnings));
      String details = warnings.isEmpty() ? "" : " with a warning: " + Problem.describe(warnings);
      recordEvent(EventType.STACK_HEALTHY, "stack " + name + " passed its health check" + details);
    }

    private void fail(List<Problem> problems) throws InterruptedException {
      commit(gate().failed(problems));
      recordEvent(
          EventType.STACK_UNHEALTHY,
          "stack " + name + " failed its health check: " + Problem.describe(problems));
    }

    private void rollBack(List<Problem> problems) throws InterruptedException {
      try {
        rollback(context.state(), problems);
      } catch (ApiException e) {
        String message = "cannot roll back: " + e.getMessage();
        Problem impossible = new Problem(Cause.ROLLBACK_IMPOSSIBLE, Optional.empty(), message);
        fail(Stream.concat(problems.stream(), Stream.of(impossible)).toList());
        return;
      }
      context.changeReadingStore(state -> rollback(state, problems));
      recordEvent(
          EventType.STACK_AUTO_ROLLED_BACK,
          "rolled back stack %s to revision %d: %s"
              .formatted(name, gate().fallback().orElseThrow(), Problem.describe(problems)));
    }

    /** Makes the fallback the desired revision again, and marks the failed revision. */
    private Proposal rollback(ClusterState state, List<Problem> problems) {
      StackRepository repository = StackRepository.of(context);
      StackRevision failed =
          repository.find(name, deployment.content()).orElseThrow(HealthVerdictWriter::notStored);
      StackRevision fallback =
          gate()
              .fallback()
              .flatMap(number -> repository.find(name, number))
              .orElseThrow(HealthVerdictWriter::notStored);
      // A secret that the fallback names can have another owner by now.
      StackAuthorizer.asOwner(name, state, repository, context.planningInput(state))
          .checkRevision(name, fallback);
      StackStateLookup lookup = new StackStateLookup(context, name);
      HealthGate.Rollback rollback =
          new HealthGate.Rollback(
              deployment.content(), failed.number(), fallback.number(), problems);
      DesiredStack.Running restored =
          lookup
              .desired(DeploymentChecks.requireRunnable(context, repository, name, fallback))
              .withSettings(fallback.specSettings().content())
              .withLastGoodRevision(gate().fallback())
              .withGate(HealthGate.restoring(rollback));
      List<DocumentWrite> pins =
          new VolumePins(repository.documents()).writes(name, fallback.stack());
      return proposal(
          state,
          restored,
          Stream.concat(
                  repository
                      .markRolledBack(name, failed.number(), Problem.describe(problems))
                      .stream(),
                  pins.stream())
              .toList());
    }

    private static ApiException notStored() {
      return ApiException.conflict("the revision is no longer stored", "deploy the stack again");
    }

    private void commit(HealthGate gate) throws InterruptedException {
      context.change(state -> proposal(state, deployment.withGate(gate), List.of()));
    }

    private Proposal proposal(
        ClusterState state, DesiredStack.Running next, List<DocumentWrite> writes) {
      SortedMap<StackName, DesiredStack> stacks = new TreeMap<>(state.stacks());
      stacks.put(name, next);
      return isCurrent(state)
          ? new Proposal.Accepted(state.withStacks(stacks), writes)
          : new Proposal.Rejected("stack \"" + name + "\" was changed concurrently");
    }

    private void recordEvent(EventType type, String message) {
      context.eventLog().record(type, EventSubject.Kind.STACK.named(name), message);
    }
  }
}
