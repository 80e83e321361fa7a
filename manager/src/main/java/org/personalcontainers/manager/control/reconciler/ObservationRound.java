package org.personalcontainers.manager.control.reconciler;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;

/**
 * Observes all nodes in successive rounds. A response counts only for the round that requested it.
 */
final class ObservationRound {
  /**
   * An agent can return a cached observation of this age if no step was dispatched or completed
   * since. It is shorter than any poll interval, so that it does not delay the detection of
   * changes.
   */
  private static final long MAX_AGE_MILLIS = 500;

  private static final long NEVER = Long.MIN_VALUE;

  private final ReconcilerDependencies dependencies;
  private final ReconcilerClock clock;
  private final InFlightSteps inFlight;
  private final Consumer<Runnable> whileLeading;
  private final BiConsumer<NodeName, Fence> onFence;
  private final Runnable onComplete;
  private final long createdAt;
  private final Map<NodeName, Long> lastResponses = new HashMap<>();
  private final SortedMap<NodeName, Observation.Reachable> observed = new TreeMap<>();
  private final Map<NodeName, ObserveResult.Failure> failures = new HashMap<>();
  private Set<NodeName> nodes = Set.of();
  private Set<NodeName> fencedNodes = Set.of();
  private long round;
  private long startedAt;
  private long previousStartedAt;
  private long earliestEnd;
  private Duration slowestResponse = Duration.ZERO;

  /**
   * Creates an instance with no round in progress.
   *
   * @param whileLeading runs a task unless leadership has ended
   * @param onFence receives the highest fence of each node that responds
   * @param onComplete called, possibly more than once, when the round has waited long enough
   */
  ObservationRound(
      ReconcilerDependencies dependencies,
      InFlightSteps inFlight,
      Consumer<Runnable> whileLeading,
      BiConsumer<NodeName, Fence> onFence,
      Runnable onComplete) {
    this.dependencies = dependencies;
    this.clock = dependencies.clock();
    this.inFlight = inFlight;
    this.whileLeading = whileLeading;
    this.onFence = onFence;
    this.onComplete = onComplete;
    this.createdAt = clock.now();
    this.startedAt = createdAt;
    this.previousStartedAt = createdAt;
  }

  /**
   * Keeps every round open until this time, because an agent may still accept steps from an earlier
   * leader.
   */
  void extendUntil(long time) {
    earliestEnd = time;
    schedule(Math.max(0, time - clock.now()), () -> completeIfReady(round));
  }

  void start(Fence fence, Set<NodeName> specNodes, Set<NodeName> fenced) {
    fencedNodes = fenced;
    round++;
    previousStartedAt = startedAt;
    startedAt = clock.now();
    nodes = new TreeSet<>(specNodes);
    slowestResponse = Duration.ZERO;
    observed.clear();
    failures.clear();
    inFlight.onRoundStart();
    long thisRound = round;
    long since = Math.max(inFlight.quietSince(), startedAt - MAX_AGE_MILLIS);
    for (NodeName node : nodes) {
      dependencies
          .agents()
          .observe(
              node,
              fence,
              since,
              result -> whileLeading.accept(() -> handleResult(node, thisRound, result)));
    }
    schedule(dependencies.timing().shortObserveTimeout(), () -> completeIfReady(thisRound));
    schedule(dependencies.timing().observeTimeout(), () -> completeIfReady(thisRound));
  }

  private void schedule(long milliseconds, Runnable task) {
    clock.schedule(milliseconds, () -> whileLeading.accept(task));
  }

  /** Records that the node is alive. Any response counts, even one to an earlier round. */
  void markAlive(NodeName node) {
    lastResponses.put(node, clock.now());
  }

  private void handleResult(NodeName node, long requestRound, ObserveResult result) {
    switch (result) {
      case ObserveResult.Success(var observation, Fence highest) -> {
        onFence.accept(node, highest);
        if (requestRound == round) {
          slowestResponse = Duration.ofMillis(clock.now() - startedAt);
          dependencies.listener().onObserved(node, slowestResponse);
          markAlive(node);
          observed.put(node, inFlight.addJobs(node, observation));
        }
      }
      case ObserveResult.Failure failure -> {
        if (requestRound == round) {
          failures.put(node, failure);
        }
      }
    }
    completeIfReady(requestRound);
  }

  private void completeIfReady(long requestRound) {
    if (requestRound == round && clock.now() >= earliestEnd && hasEnoughResults()) {
      onComplete.run();
    }
  }

  private boolean hasEnoughResults() {
    long elapsed = clock.now() - startedAt;
    return nodes.stream().allMatch(this::hasResult)
        || elapsed >= dependencies.timing().observeTimeout()
        || (elapsed >= minDuration() && allActiveNodesResponded());
  }

  /**
   * Returns whether every node that has responded since the previous round started has a result in
   * this round. A node that never responded already had time to do so during the leader takeover.
   */
  private boolean allActiveNodesResponded() {
    return nodes.stream()
        .allMatch(
            node -> hasResult(node) || lastResponses.getOrDefault(node, NEVER) < previousStartedAt);
  }

  private boolean hasResult(NodeName node) {
    return observed.containsKey(node) || failures.containsKey(node);
  }

  /**
   * The first round has no minimum, because unreachable nodes already had a full lease to respond
   * to the fence.
   */
  private long minDuration() {
    // A failover takes three more passes after its node is fenced. They do not wait for that node.
    boolean onlyFencedMissing =
        nodes.stream().allMatch(node -> hasResult(node) || fencedNodes.contains(node));
    return round == 1 || onlyFencedMissing ? 0 : dependencies.timing().shortObserveTimeout();
  }

  /** Returns the duration of this round, without the wait for nodes that did not respond. */
  Duration slowestResponse() {
    return slowestResponse;
  }

  SortedMap<NodeName, Observation> observations() {
    SortedMap<NodeName, Observation> all = new TreeMap<>(observed);
    nodes.forEach(node -> all.computeIfAbsent(node, this::unreachable));
    return all;
  }

  /** For a node that never responded, the duration counts from the start of this leadership. */
  private Observation unreachable(NodeName node) {
    ObserveResult.Failure failure =
        failures.getOrDefault(node, new ObserveResult.Failure("timed out waiting for a response"));
    long lastResponse = lastResponses.getOrDefault(node, createdAt);
    return new Observation.Unreachable(
        failure.reason(), Duration.ofMillis(clock.now() - lastResponse), failure.identity());
  }
}
