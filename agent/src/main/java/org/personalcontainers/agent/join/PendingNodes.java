package org.personalcontainers.agent.join;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/**
 * Tracks the nodes that have proven the join key to this server, and the decision to return on each
 * node's next poll. The number of nodes is bounded. Thread-safe.
 */
public final class PendingNodes {
  static final int MAX_NODES = 64;

  /** A node that does not poll for this long is removed. Nodes poll within half of this time. */
  static final Duration EXPIRY = Duration.ofSeconds(45);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final SortedMap<KeyFingerprint, Session> sessions = new TreeMap<>();
  private final LongSupplier nanoClock;

  public PendingNodes(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  private static final class Session {
    private final NodePublicKey key;
    private final long since;
    private JoinPoll lastPoll;
    private long lastSeen;
    private Optional<JoinDecision> decision = Optional.empty();
    private final Set<Nonce> notified = new HashSet<>();
    private Optional<BootstrapClaimResponse> response = Optional.empty();

    Session(NodePublicKey key, JoinPoll lastPoll, long now) {
      this.key = key;
      this.lastPoll = lastPoll;
      this.since = now;
      this.lastSeen = now;
    }

    private void setDecision(JoinDecision next) {
      decision = Optional.of(next);
      notified.clear();
    }

    /** A release is sent once per connection, because it may have been lost on another one. */
    private Optional<JoinDecision> decisionFor(Nonce connection) {
      return decision.filter(
          current -> !(current instanceof JoinDecision.Released && notified.contains(connection)));
    }

    private void markNotified(Nonce connection) {
      if (notified.size() >= MAX_NODES) {
        notified.clear();
      }
      notified.add(connection);
    }
  }

  /** Records a poll and waits up to the timeout for a decision. */
  JoinDecision poll(NodePublicKey key, JoinPoll poll, Duration timeout)
      throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Optional<Session> session = register(key, poll);
      return session.isEmpty()
          ? new JoinDecision.Rejected(
              MAX_NODES + " nodes are already waiting to join; retrying later")
          : awaitDecision(session.get(), poll.hello().nonce(), timeout);
    } finally {
      lock.unlock();
    }
  }

  private Optional<Session> register(NodePublicKey key, JoinPoll poll) {
    removeExpired();
    KeyFingerprint fingerprint = key.fingerprint();
    if (!sessions.containsKey(fingerprint) && sessions.size() >= MAX_NODES) {
      return Optional.empty();
    }
    Session session =
        sessions.computeIfAbsent(fingerprint, _ -> new Session(key, poll, nanoClock.getAsLong()));
    session.lastSeen = nanoClock.getAsLong();
    session.lastPoll =
        poll.observation().isPresent() ? poll : withStatus(poll, session.lastPoll.observation());
    poll.claimResponse().ifPresent(response -> recordResponse(session, response));
    return Optional.of(session);
  }

  private static JoinPoll withStatus(JoinPoll poll, Optional<String> status) {
    return new JoinPoll(poll.hello(), poll.proof(), status, poll.claimResponse());
  }

  private void recordResponse(Session session, BootstrapClaimResponse response) {
    session.response = Optional.of(response);
    if (session.decision.isPresent() && session.decision.get() instanceof JoinDecision.Claimed) {
      session.decision = Optional.empty();
    }
    changed.signalAll();
  }

  private JoinDecision awaitDecision(Session session, Nonce connection, Duration timeout)
      throws InterruptedException {
    long remaining = timeout.toNanos();
    while (session.decisionFor(connection).isEmpty() && remaining > 0) {
      remaining = changed.awaitNanos(remaining);
    }
    session.lastSeen = nanoClock.getAsLong();
    Optional<JoinDecision> decision = session.decisionFor(connection);
    session.markNotified(connection);
    return decision.orElse(new JoinDecision.Pending("the cluster has not been bootstrapped yet"));
  }

  private void removeExpired() {
    sessions
        .values()
        .removeIf(session -> nanoClock.getAsLong() - session.lastSeen > EXPIRY.toNanos());
  }

  /** Returns the pending nodes, ordered by key fingerprint. */
  public List<JoinCandidate> all() {
    lock.lock();
    try {
      removeExpired();
      List<JoinCandidate> nodes = new ArrayList<>();
      sessions.values().forEach(session -> nodes.add(toCandidate(session)));
      return nodes;
    } finally {
      lock.unlock();
    }
  }

  private JoinCandidate toCandidate(Session session) {
    Duration age = Duration.ofNanos(nanoClock.getAsLong() - session.since);
    return new JoinCandidate(
        session.lastPoll.hello().node(), session.key, age, session.lastPoll.observation());
  }

  /** Sends a claim to a pending node and waits for its response. Returns empty on timeout. */
  Optional<BootstrapClaimResponse> claim(
      KeyFingerprint fingerprint, BootstrapClaim claim, Duration timeout)
      throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Optional<Session> session = Optional.ofNullable(sessions.get(fingerprint));
      return session.isEmpty() ? Optional.empty() : awaitResponse(session.get(), claim, timeout);
    } finally {
      lock.unlock();
    }
  }

  private Optional<BootstrapClaimResponse> awaitResponse(
      Session session, BootstrapClaim claim, Duration timeout) throws InterruptedException {
    session.response = Optional.empty();
    session.setDecision(new JoinDecision.Claimed(claim));
    changed.signalAll();
    long remaining = timeout.toNanos();
    while (responseTo(session, claim).isEmpty() && remaining > 0) {
      remaining = changed.awaitNanos(remaining);
    }
    return responseTo(session, claim);
  }

  /** Ignores a late grant of an earlier claim. */
  private static Optional<BootstrapClaimResponse> responseTo(
      Session session, BootstrapClaim claim) {
    return session.response.filter(response ->
        !(response instanceof BootstrapClaimResponse.Granted(Nonce nonce))
            || nonce.equals(claim.nonce()));
  }

  void release(KeyFingerprint fingerprint, Nonce claim) {
    send(fingerprint, new JoinDecision.Released(claim));
  }

  /** The admission is returned on every later poll, because a response can be lost. */
  AdmissionDelivery admit(AddressedAdmission addressed) {
    return send(addressed.to(), new JoinDecision.Admitted(addressed.admission()))
        ? new AdmissionDelivery.Queued()
        : new AdmissionDelivery.Disconnected();
  }

  private boolean send(KeyFingerprint fingerprint, JoinDecision next) {
    lock.lock();
    try {
      Optional<Session> session = Optional.ofNullable(sessions.get(fingerprint));
      session.ifPresent(found -> {
        found.setDecision(next);
        changed.signalAll();
      });
      return session.isPresent();
    } finally {
      lock.unlock();
    }
  }
}
