package org.personalcontainers.manager.workload.gate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.personalcontainers.core.api.StackList;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.manager.control.agents.IngressClient;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.StackListBuilder;
import org.personalcontainers.manager.workload.stack.StackRepository;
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
          StackListBuilder.services(pass.get().input(), deployment.desired(), status);
      boolean awaitsRegistry =
          status.stream()
              .flatMap(stack -> stack.services().values().stream())
              .anyMatch(service -> service.hasError(TaskError.Cause.PULL_FAILED_UNEXPLAINED));
      Optional<DeploymentMonitor.Verdict> verdict =
          monitors
              .computeIfAbsent(deployment, _ -> monitor(deployment, pass.get().input()))
              .evaluate(services, rejection(deployment), awaitsRegistry, now);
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
        .forEach(
            (name, desired) -> {
              if (desired instanceof DesiredStack.Running run && !run.hasPassed()) {
                watched.add(new Deployment(pass.term(), name, run));
              }
            });
    return watched;
  }

  /** Errors that the reconciler retries, such as an unreachable swarm, are not rejections. */
  private Optional<String> rejection(Deployment deployment) {
    return context.cluster().stuck().entrySet().stream()
        .filter(
            step ->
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
        .flatMap(
            input ->
                input.spec().nodes().values().stream()
                    .filter(node -> input.spec().ingress().isIngressNode(node.name()))
                    .filter(node -> input.status(node.name()).isPresent()))
        .toList();
  }
}
