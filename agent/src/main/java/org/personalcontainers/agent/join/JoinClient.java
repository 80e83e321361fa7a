package org.personalcontainers.agent.join;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * Sends join requests to all configured servers in parallel until this node is a member. Retries
 * forever, so that it does not matter which node boots first or when this node gets its address.
 */
public final class JoinClient implements AutoCloseable {
  /** Limits the number of servers, including those added by redirects. */
  private static final int MAX_SERVERS = 80;

  private final JoinConnector connector;
  private final JoinAttempt attempt;
  private final Function<IpAddress, JoiningNode> self;
  private final Supplier<JoinBackoff> backoffs;
  private final Consumer<String> log;
  private final CountDownLatch finished = new CountDownLatch(1);
  private final Map<AgentAddress, Thread> threads = new HashMap<>();
  private final Map<AgentAddress, NodePublicKey> serverKeys = new ConcurrentHashMap<>();
  private final Set<AgentAddress> keyMismatches = ConcurrentHashMap.newKeySet();
  private final ExistingClusterCheck existingCluster = new ExistingClusterCheck(System::nanoTime);

  JoinClient(
      JoinConnector connector,
      JoinAttempt attempt,
      Function<IpAddress, JoiningNode> self,
      Supplier<JoinBackoff> backoffs,
      Consumer<String> log) {
    this.connector = connector;
    this.attempt = attempt;
    this.self = self;
    this.backoffs = backoffs;
    this.log = log;
  }

  void start(List<AgentAddress> contacts) {
    contacts.forEach(this::startRequesting);
  }

  private synchronized void startRequesting(AgentAddress contact) {
    if (finished.getCount() > 0 && threads.size() < MAX_SERVERS && !threads.containsKey(contact)) {
      threads.put(
          contact, Thread.ofVirtual().name("join " + contact).start(() -> requestLoop(contact)));
    }
  }

  private void requestLoop(AgentAddress contact) {
    JoinBackoff backoff = backoffs.get();
    String lastMessage = "";
    Outcome outcome;
    try {
      do {
        outcome = requestOnce(contact, backoff);
        if (!outcome.message().equals(lastMessage)) {
          log.accept("join request to " + contact + ": " + outcome.message());
          lastMessage = outcome.message();
        }
      } while (!finished.await(outcome.delay().toMillis(), MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * The result of one attempt.
   *
   * @param delay the delay before the next attempt
   */
  private record Outcome(String message, Duration delay) {}

  /**
   * Checks the membership first, because the bootstrapping node is admitted through its local
   * socket.
   */
  private Outcome requestOnce(AgentAddress contact, JoinBackoff backoff) {
    Optional<JoinAttempt.Result> joined = attempt.resultIfJoined();
    if (joined.isPresent()) {
      return toOutcome(contact, joined.get(), backoff);
    }
    Optional<IpAddress> address = connector.localAddress(contact);
    if (address.isEmpty()) {
      return new Outcome("this node has no address yet", backoff.afterFailure());
    }
    try (JoinConnection connection = connector.connect(contact)) {
      serverKeys.put(contact, connection.serverKey());
      AttemptListener listener = new AttemptListener(contact, backoff);
      return toOutcome(
          contact, attempt.run(connection, self.apply(address.get()), listener), backoff);
    } catch (JoinRateLimitedException e) {
      return new Outcome(String.valueOf(e.getMessage()), backoff.afterRateLimit(e.retryAfter()));
    } catch (IOException e) {
      keyMismatches.remove(contact);
      return new Outcome(String.valueOf(e.getMessage()), backoff.afterFailure());
    }
  }

  /** Follows one attempt. Stops waiting once another server has admitted this node. */
  private final class AttemptListener implements JoinAttempt.Listener {
    private final AgentAddress contact;
    private final JoinBackoff backoff;

    AttemptListener(AgentAddress contact, JoinBackoff backoff) {
      this.contact = contact;
      this.backoff = backoff;
    }

    @Override
    public void onServerVerified() {
      keyMismatches.remove(contact);
      backoff.reset();
    }

    @Override
    public void onDecision(JoinDecision decision) {
      existingCluster.recordDecision(contact, decision);
    }

    @Override
    public void awaitRetry(Duration retryAfter) throws IOException {
      try {
        if (await(backoff.afterRateLimit(retryAfter)) == Progress.FINISHED) {
          throw new IOException("this node has already joined, or the agent is stopping");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while waiting to retry a rate-limited request", e);
      }
    }
  }

  private Outcome toOutcome(AgentAddress contact, JoinAttempt.Result result, JoinBackoff backoff) {
    return switch (result) {
      case JoinAttempt.Result.Joined _ -> {
        finished.countDown();
        yield new Outcome("this node has joined", Duration.ZERO);
      }
      case JoinAttempt.Result.OwnAddress _ ->
          new Outcome(
              "this is the node's own address; to join an existing cluster, join.yml must also list"
                  + " another node of that cluster",
              backoff.afterOwnAddress());
      case JoinAttempt.Result.KeyMismatch _ -> {
        keyMismatches.add(contact);
        yield new Outcome(
            "the server's join key or cluster name differs from this node's join.yml",
            backoff.afterFailure());
      }
      case JoinAttempt.Result.Rejected(String reason) ->
          new Outcome(reason, backoff.afterRejection());
      case JoinAttempt.Result.Redirected(AgentAddress target) -> {
        startRequesting(target);
        yield new Outcome("redirected to " + target, backoff.afterRejection());
      }
    };
  }

  /**
   * Returns the key that the server at this address last presented, or empty if none has responded.
   * Never blocks.
   */
  Optional<NodePublicKey> serverKeyAt(AgentAddress contact) {
    return Optional.ofNullable(serverKeys.get(contact));
  }

  /**
   * Returns true if the last server at this address could not prove that it has the same join.yml.
   * Never blocks.
   */
  boolean hasKeyMismatch(AgentAddress contact) {
    return keyMismatches.contains(contact);
  }

  /**
   * Returns why this node must not bootstrap a cluster, or empty if no cluster was detected. Never
   * blocks.
   */
  Optional<String> existingClusterConflict() {
    return existingCluster.conflict();
  }

  /** Waits until this node is a member, the client is closed, or the timeout expires. */
  Progress await(Duration timeout) throws InterruptedException {
    return finished.await(timeout.toMillis(), MILLISECONDS) ? Progress.FINISHED : Progress.JOINING;
  }

  /** Whether the client is still sending requests. */
  enum Progress {
    JOINING,
    FINISHED
  }

  /** Stops sending requests and interrupts running polls. */
  @Override
  public void close() {
    finished.countDown();
    List<Thread> all;
    synchronized (this) {
      all = List.copyOf(threads.values());
    }
    all.forEach(Thread::interrupt);
  }

  /**
   * Detects a running cluster that accepts this node's join key but has not admitted the node.
   * Bootstrapping a second cluster is then rejected. The result stays valid for a while after the
   * cluster stops responding, because its managers may only be restarting. Thread-safe.
   */
  static final class ExistingClusterCheck {
    /** Longer than the interval between two responses to a pending or rate-limited node. */
    static final Duration VALIDITY = Duration.ofMinutes(2);

    private final LongSupplier nanoClock;
    private Optional<Conflict> last = Optional.empty();

    private record Conflict(String message, long receivedAt) {}

    ExistingClusterCheck(LongSupplier nanoClock) {
      this.nanoClock = nanoClock;
    }

    /** Records a decision from a server that has proven that it has the join key. */
    void recordDecision(AgentAddress server, JoinDecision decision) {
      switch (decision) {
        case JoinDecision.Pending(String reason, Optional<ClusterName> cluster) ->
            cluster.ifPresent(name -> remember(describe(name, reason, server)));
        case JoinDecision.Rejected(String reason, Optional<ClusterName> cluster) ->
            cluster.ifPresent(name -> remember(describe(name, reason, server)));
        case JoinDecision.Claimed _,
            JoinDecision.Released _,
            JoinDecision.Admitted _,
            JoinDecision.Redirect _ -> {}
      }
    }

    private static String describe(ClusterName cluster, String reason, AgentAddress server) {
      return "cluster "
          + cluster
          + " already exists and has not admitted this node: "
          + reason
          + " (on "
          + server.host()
          + "); to abandon "
          + cluster
          + " and start again, turn off its managers and wait two minutes";
    }

    private synchronized void remember(String message) {
      last = Optional.of(new Conflict(message, nanoClock.getAsLong()));
    }

    /**
     * Returns why this node must not bootstrap a cluster, with the remedy, or empty if no cluster
     * was detected.
     */
    synchronized Optional<String> conflict() {
      return last.filter(
              conflict -> nanoClock.getAsLong() - conflict.receivedAt() < VALIDITY.toNanos())
          .map(Conflict::message);
    }
  }
}
