package org.personalcontainers.manager.monitoring.health.check;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.agents.IngressClient;
import org.personalcontainers.manager.monitoring.health.check.ProbeTarget.Ingress;
import org.personalcontainers.manager.monitoring.health.check.ProbeTarget.Route;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.http.HttpProbe;

/**
 * Sends requests to the ingress of each node, and through it to each route. The requests run in the
 * background. Thread-safe.
 */
public final class RequestPathProber {
  private static final Duration INGRESS_INTERVAL = Duration.ofSeconds(20);
  private static final Duration ROUTE_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_REQUESTS_PER_ROUND = 8;

  /** How long errors must last. Timeouts must last longer, because a busy machine causes them. */
  private static final Duration ERROR_PERIOD = Duration.ofSeconds(3);

  private static final Duration TIMEOUT_PERIOD = Duration.ofSeconds(15);

  /** A container without a health check counts as running before it listens. */
  private static final Duration START_PERIOD = Duration.ofMinutes(1);

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int GATEWAY_TIMEOUT = 504;

  private final IngressClient client;
  private final InstantSource clock;
  private final Executor executor;
  private final Map<ProbeTarget, Probe> probes = new LinkedHashMap<>();

  /** The targets of each stack, because parsing its file in every round would be expensive. */
  private final Map<Source, List<ProbeTarget>> parsed = new HashMap<>();

  private record Source(StackName stack, ContentHash content, List<NodeSpec> ingressNodes) {}

  /**
   * A target whose last request failed.
   *
   * @param node the node of the ingress
   * @param isLasting whether it has failed for long enough to be reported
   */
  public record Failure(ProbeTarget target, NodeName node, int status, boolean isLasting) {}

  /** Guarded by the prober. */
  private static final class Probe {
    Instant due = Instant.MIN;
    boolean starting;
    int rotation;
    Optional<Failure> failure = Optional.empty();
    Instant failingSince = Instant.MIN;

    Probe(boolean starting) {
      this.starting = starting;
    }
  }

  public RequestPathProber(IngressClient client, InstantSource clock, Executor executor) {
    this.client = client;
    this.clock = clock;
    this.executor = executor;
  }

  public synchronized List<Failure> failures() {
    return probes.values().stream().flatMap(probe -> probe.failure.stream()).toList();
  }

  public synchronized void clear() {
    probes.clear();
  }

  /** Starts the requests that are due, and forgets the targets that need not work now. */
  public synchronized void startRound(HealthInput input) {
    List<ProbeTarget> targets = targets(input);
    probes.keySet().retainAll(targets);
    targets.forEach(
        target -> probes.computeIfAbsent(target, _ -> new Probe(isStarting(target, input))));
    List<NodeSpec> serving = new ArrayList<>();
    probes.forEach((target, probe) -> {
      if (target instanceof Ingress ingress && probe.failure.isEmpty()) {
        serving.add(ingress.node());
      }
    });
    probes.entrySet().stream()
        .filter(entry -> !entry.getValue().due.isAfter(input.now()))
        .filter(entry -> entry.getKey() instanceof Ingress || !serving.isEmpty())
        .sorted(Comparator.comparing(entry -> entry.getValue().due))
        .limit(MAX_REQUESTS_PER_ROUND)
        .forEach(entry -> start(entry.getKey(), entry.getValue(), serving, input));
  }

  /** A route stays with one ingress node while it fails, and moves to the next one otherwise. */
  private void start(ProbeTarget target, Probe probe, List<NodeSpec> serving, HealthInput input) {
    NodeSpec node =
        target instanceof Ingress ingress
            ? ingress.node()
            : serving.get(probe.rotation % serving.size());
    probe.due = Instant.MAX;
    executor.execute(() -> record(target, probe, node.name(), send(target, node, input), input));
  }

  /** Returns the status, or empty if the request shows nothing about the target. */
  private OptionalInt send(ProbeTarget target, NodeSpec node, HealthInput input) {
    try {
      if (target instanceof Route route) {
        // A handshake also fails without a server certificate, or if it needs a client certificate.
        return client.status(node, route.host(), route.path(), route.internal());
      }
      // A request from the node itself would not pass its firewall.
      Optional<NodeSpec> from =
          input.cluster().spec().nodes().values().stream()
              .filter(other ->
                  node.name().equals(input.self())
                      && !other.equals(node)
                      && input.isReady(other.name()))
              .findFirst();
      return OptionalInt.of(client.isUp(node, from) ? OK : HttpProbe.NO_RESPONSE);
    } catch (IOException | RuntimeException e) {
      return OptionalInt.empty();
    }
  }

  private synchronized void record(
      ProbeTarget target, Probe probe, NodeName node, OptionalInt status, HealthInput input) {
    Instant now = clock.instant();
    int code = status.orElse(OK);
    if (!target.isFailure(code)) {
      probe.failure = Optional.empty();
      probe.starting &= status.isEmpty() || code == NOT_FOUND;
      probe.rotation++;
      probe.due = now.plus(target instanceof Ingress ? INGRESS_INTERVAL : ROUTE_INTERVAL);
      return;
    }
    boolean isTimeout = code == HttpProbe.NO_RESPONSE || code == GATEWAY_TIMEOUT;
    boolean isOverloaded =
        input.status().nodes().stream().anyMatch(it -> it.state() == ClusterStatus.NodeState.SLOW);
    if (probe.failure.isEmpty() || (isTimeout && isOverloaded)) {
      probe.failingSince = now;
    }
    Duration period = probe.starting ? START_PERIOD : isTimeout ? TIMEOUT_PERIOD : ERROR_PERIOD;
    boolean isLasting =
        probe.failure.filter(Failure::isLasting).isPresent()
            || !now.isBefore(probe.failingSince.plus(period));
    probe.failure = Optional.of(new Failure(target, node, code, isLasting));
    probe.due = now;
  }

  /** The health gate has already waited for a service that it warned about. */
  private static boolean isStarting(ProbeTarget target, HealthInput input) {
    return !(input.cluster().stacks().get(target.stack()) instanceof DesiredStack.Running run
        && run.gate().stream()
            .flatMap(gate -> gate.problems().stream())
            .anyMatch(problem -> problem.cause() == HealthGate.Cause.REQUEST_FAILED));
  }

  private List<ProbeTarget> targets(HealthInput input) {
    PlanningInput cluster = input.cluster();
    List<NodeSpec> ingressNodes =
        cluster.spec().nodes().values().stream()
            .filter(node ->
                cluster.spec().ingress().isIngressNode(node.name())
                    && node.availability() == Availability.ACTIVE)
            .filter(
                node -> cluster.member(node.name()).filter(member -> !member.isDown()).isPresent())
            .toList();
    List<Source> sources = new ArrayList<>();
    cluster
        .stacks()
        .forEach((stack, desired) -> {
          if (desired instanceof DesiredStack.Running run && run.hasPassed()) {
            sources.add(new Source(stack, run.content(), ingressNodes));
          }
        });
    parsed.keySet().retainAll(sources);
    return sources.stream()
        .flatMap(source -> parsed.computeIfAbsent(source, _ -> parse(source, input)).stream())
        .filter(target -> shouldWork(target, cluster))
        .toList();
  }

  private static List<ProbeTarget> parse(Source source, HealthInput input) {
    return new StackRepository(input.documents())
        .rendered(source.stack(), source.content())
        .flatMap(stack -> RenderedServices.parse(stack.compose()))
        .map(services ->
            ProbeTarget.of(
                source.stack(), source.content(), services.file(), source.ingressNodes()))
        .orElse(List.of());
  }

  /** Other checks report a service without tasks. An update restarts the ingress on each node. */
  private static boolean shouldWork(ProbeTarget target, PlanningInput cluster) {
    return cluster
        .observedStack(target.stack())
        .map(stack -> stack.services().get(target.service()))
        .filter(service ->
            service.rollout() != ServiceStatus.Rollout.UPDATING
                && service.rollout() != ServiceStatus.Rollout.ROLLING_BACK)
        .filter(service ->
            target instanceof Ingress || service.running() >= Math.max(1, service.desired()))
        .isPresent();
  }
}
