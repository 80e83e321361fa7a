package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.manager.control.reconciler.InternalErrors;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.manager.control.reconciler.ReconcilerClock;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * The connections to one agent: one for observing, one for watching, and one per step in flight, of
 * which a few are pooled. Its methods are called on the reconciler thread.
 */
final class AgentSession implements AutoCloseable {
  /**
   * Together with the other two connections, this stays below the agent's limit per client address.
   */
  static final int MAX_STEPS_IN_FLIGHT = 12;

  /**
   * A bootstrap dispatches this many steps at once. Each new connection costs both sides a TLS
   * handshake.
   */
  private static final int MAX_IDLE_CONNECTIONS = 4;

  /** The client does not reuse an older connection, which would only keep its buffers. */
  private static final long MAX_IDLE_MILLIS = 60_000;

  private static final StepResult LEASE_EXPIRED =
      new StepResult.Retry(
          "the leader could not confirm its leadership in time, so the step was not sent");

  private final NodeSpec node;
  private final Supplier<RevokedKeys> revokedKeys;
  private final FenceSigner signer;
  private final AgentConnector connector;
  private final PayloadResolver payloads;
  private final ReconcilerClock clock;
  private final Executor loop;
  private final Executor threads;
  private final DiskRollbackDetector rollbackDetector;
  private final BoundedHttpClient observeClient;
  private final AgentWatcher watcher;
  private final Deque<BoundedHttpClient> idle = new ArrayDeque<>();
  private Optional<PendingObservation> queued = Optional.empty();
  private ObserveState observeState = ObserveState.IDLE;
  private int stepsInFlight;
  private long lastStepAt;
  private boolean closed;

  /** An observation request that has not started yet. */
  private record PendingObservation(
      Fence fence, long since, boolean skipsHealCounts, Consumer<ObserveResult> callback) {}

  /** Whether an observation is in progress. */
  private enum ObserveState {
    IDLE,
    OBSERVING
  }

  AgentSession(
      NodeSpec node,
      Supplier<RevokedKeys> revokedKeys,
      FenceSigner signer,
      AgentConnector connector,
      PayloadResolver payloads,
      ReconcilerClock clock,
      Executor loop,
      Executor threads,
      Runnable onChange,
      DiskRollbackDetector rollbackDetector) {
    this.node = node;
    this.revokedKeys = revokedKeys;
    this.signer = signer;
    this.connector = connector;
    this.payloads = payloads;
    this.clock = clock;
    this.loop = loop;
    this.threads = threads;
    this.rollbackDetector = rollbackDetector;
    this.observeClient = connector.connect(node);
    this.watcher = new AgentWatcher(connector.connect(node), () -> loop.execute(onChange));
  }

  NodeSpec node() {
    return node;
  }

  /** Runs one observation at a time. Of the waiting requests, only the latest gets a result. */
  void observe(Fence fence, long since, boolean skipsHealCounts, Consumer<ObserveResult> callback) {
    if (clock.now() - lastStepAt > MAX_IDLE_MILLIS) {
      idle.forEach(BoundedHttpClient::close);
      idle.clear();
    }
    PendingObservation request = new PendingObservation(fence, since, skipsHealCounts, callback);
    switch (observeState) {
      case IDLE -> startObserve(request);
      case OBSERVING -> queued = Optional.of(request);
    }
  }

  /** Sets the state last, so that it stays idle if no thread can be started. */
  private void startObserve(PendingObservation request) {
    threads.execute(() -> {
      ObserveResult result = observeSafely(request);
      loop.execute(() -> complete(request, result));
    });
    observeState = ObserveState.OBSERVING;
  }

  /** Always returns a result; otherwise this node would never be observed again. */
  private ObserveResult observeSafely(PendingObservation request) {
    try {
      long maxAgeMillis = Math.max(0, clock.now() - request.since());
      return verifyNodeName(
          AgentClient.observe(
              observeClient,
              request.fence(),
              maxAgeMillis,
              request.skipsHealCounts(),
              revokedKeys.get(),
              signer,
              rollbackDetector));
    } catch (RuntimeException | Error e) {
      return new ObserveResult.Failure(
          "internal error while observing the node: " + InternalErrors.describe(e));
    }
  }

  /** Rejects an observation with another node name, which would be attributed to the wrong node. */
  private ObserveResult verifyNodeName(ObserveResult result) {
    return result instanceof ObserveResult.Success(var observation, _)
            && !observation.status().node().equals(node.name())
        ? new ObserveResult.Failure(
            "its hostname has changed to %s; on that node, run: hostnamectl set-hostname %s && reboot"
                .formatted(observation.status().node(), node.name()))
        : result;
  }

  /**
   * Starts the watcher only after a successful observation. That limits the TLS handshakes when a
   * leader takes over, and an agent that is not accepting clients yet would reject the watcher too.
   */
  private void complete(PendingObservation request, ObserveResult result) {
    Optional<PendingObservation> waiting = queued;
    queued = Optional.empty();
    observeState = ObserveState.IDLE;
    waiting.ifPresent(this::startObserve);
    request.callback().accept(result);
    if (result instanceof ObserveResult.Success) {
      watcher.keepAlive(threads);
    }
  }

  void dispatch(
      Fence fence,
      NodeStep step,
      Optional<AgentSession> via,
      long deadline,
      Consumer<StepResult> callback) {
    if (stepsInFlight >= MAX_STEPS_IN_FLIGHT) {
      loop.execute(() ->
          callback.accept(new StepResult.Retry("too many steps are already running on this node")));
      return;
    }
    BoundedHttpClient client =
        Optional.ofNullable(idle.pollFirst()).orElseGet(() -> connector.connect(node));
    Optional<BoundedHttpClient> tokenClient = via.map(other -> other.connector.connect(other.node));
    threads.execute(() -> {
      StepResult result = callSafely(() -> dispatch(client, fence, step, tokenClient, deadline));
      tokenClient.ifPresent(BoundedHttpClient::close);
      loop.execute(() -> complete(client, result, callback));
    });
    stepsInFlight++;
  }

  /** Always returns a result; otherwise the step's slot would never be released. */
  private static StepResult callSafely(Supplier<StepResult> call) {
    try {
      return call.get();
    } catch (RuntimeException | Error e) {
      return new StepResult.Retry(
          "internal error while dispatching the step: " + InternalErrors.describe(e));
    }
  }

  private void complete(
      BoundedHttpClient client, StepResult result, Consumer<StepResult> callback) {
    stepsInFlight--;
    lastStepAt = clock.now();
    if (!closed && idle.size() < MAX_IDLE_CONNECTIONS) {
      idle.addFirst(client);
    } else {
      client.close();
    }
    callback.accept(result);
  }

  private StepResult dispatch(
      BoundedHttpClient client,
      Fence fence,
      NodeStep step,
      Optional<BoundedHttpClient> tokenClient,
      long deadline) {
    if (step instanceof DaemonStep.JoinSwarm join) {
      return join(client, fence, join, tokenClient, deadline);
    }
    return payloads
        .resolve(step)
        .map(payload -> send(client, fence, step, payload, deadline))
        .orElseGet(() -> new StepResult.Retry(payloadReplacedMessage(step)));
  }

  private static String payloadReplacedMessage(NodeStep step) {
    if (step instanceof BlockStep.AttachVolume) {
      return "too few nodes with a brick have reported their unfinished writes";
    }
    return step instanceof SwarmStep.DeployStack deploy
        ? "stack "
            + deploy.stack()
            + " or one of its secrets has changed since the step was planned; if this persists,"
            + " run: pcctl stack deploy FILE --name "
            + deploy.stack()
        : "a certificate was added, renewed or removed before it could be installed; the leader sends the current ones next";
  }

  private StepResult join(
      BoundedHttpClient client,
      Fence fence,
      DaemonStep.JoinSwarm join,
      Optional<BoundedHttpClient> tokenClient,
      long deadline) {
    if (tokenClient.isEmpty()) {
      return new StepResult.Retry(
          "cannot join through node " + join.via() + ": it is not in cluster.yml");
    }
    Duration remaining = Duration.ofMillis(deadline - clock.now());
    if (!remaining.isPositive()) {
      return LEASE_EXPIRED;
    }
    return switch (AgentClient.fetchJoinToken(tokenClient.get(), join, remaining)) {
      case AgentClient.TokenResult.Granted(SwarmJoinTokenMessage secret) ->
          send(client, fence, join, StepPayload.of(secret), deadline);
      case AgentClient.TokenResult.Denied(String reason) ->
          new StepResult.Retry("cannot get a join token from " + join.via() + ": " + reason);
    };
  }

  /**
   * Connects first, within the remaining lease. After the lease expires, only another leader can
   * dispatch.
   */
  private StepResult send(
      BoundedHttpClient client, Fence fence, NodeStep step, StepPayload payload, long deadline) {
    Duration remaining = Duration.ofMillis(deadline - clock.now());
    if (!remaining.isPositive()) {
      return LEASE_EXPIRED;
    }
    try {
      client.peer(remaining);
    } catch (IOException e) {
      return new StepResult.Retry("the step was not sent: " + e.getMessage());
    }
    return clock.now() > deadline
        ? LEASE_EXPIRED
        : AgentClient.dispatch(client, fence, step, payload);
  }

  @Override
  public void close() {
    closed = true;
    observeClient.close();
    watcher.close();
    idle.forEach(BoundedHttpClient::close);
  }
}
