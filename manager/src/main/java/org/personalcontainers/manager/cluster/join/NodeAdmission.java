package org.personalcontainers.manager.cluster.join;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.events.EventSink;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * Decides on join requests after bootstrap. A valid join key admits a new or returning node. Any
 * other node that proves a key waits for an operator, and a client without proof learns nothing.
 */
public final class NodeAdmission {
  static final JoinDecision INVALID_PROOF = new JoinDecision.Rejected("invalid join key proof");

  private final JoinStore store;
  private final JoinKeyRepository keys;
  private final InstantSource clock;
  private final Duration pollTimeout;
  private final PendingJoinRequests pending;
  private volatile EventSink events = (_, _, _) -> {};

  /**
   * Creates the admission service.
   *
   * @param pollTimeout how long to hold the poll of a node that waits for an operator
   */
  public NodeAdmission(
      JoinStore store,
      JoinKeyRepository keys,
      InstantSource clock,
      LongSupplier nanos,
      Duration pollTimeout) {
    this.store = store;
    this.keys = keys;
    this.clock = clock;
    this.pollTimeout = pollTimeout;
    this.pending = new PendingJoinRequests(nanos);
  }

  /** Sets the receiver of the event that a node has joined with a join key. */
  public void onEvent(EventSink sink) {
    events = sink;
  }

  /** Returns the server's proof, or empty if the key is unknown. */
  Optional<JoinProof> challenge(ForwardedJoin.Hello hello) {
    return keys.find(hello.hello().key())
        .filter(stored -> isForThisCluster(hello))
        .map(stored -> hello.transcript().proof(stored.record().key(), JoinSide.SERVER));
  }

  private boolean isForThisCluster(ForwardedJoin.Hello hello) {
    return store
        .state()
        .filter(state -> state.spec().cluster().equals(hello.transcript().cluster()))
        .isPresent();
  }

  /**
   * Decides on a join request. Holds the poll of a node that waits for an operator, up to the poll
   * timeout.
   */
  JoinDecision poll(ForwardedJoin request) throws InterruptedException {
    Optional<ClusterState> state = store.state();
    Optional<JoinKeyRecord> key = verifyProof(request, state);
    if (key.isEmpty() || state.isEmpty()) {
      return INVALID_PROOF;
    }
    return switch (store.raftRole()) {
      case RaftRole.Leader _ -> decide(request, state.get(), key.get());
      case RaftRole.Follower(MemberId leader, long term) -> redirect(leader.node(), state.get());
      case RaftRole.NoLeader _ -> rejectWithoutLeader(request, state.get());
    };
  }

  /**
   * The rejection of an admitted node omits the cluster name, because that node may have to resume
   * the bootstrap.
   */
  private JoinDecision rejectWithoutLeader(ForwardedJoin request, ClusterState state) {
    String reason = "the cluster has no leader";
    boolean isAdmitted =
        AdmissionRecord.of(store.documents(), request.transcript().node().name())
            .filter(record -> record.key().equals(request.transcript().clientKey()))
            .isPresent();
    return isAdmitted ? new JoinDecision.Rejected(reason) : reject(state, reason);
  }

  /** Includes the cluster name, so that the rejected node does not bootstrap a second cluster. */
  private static JoinDecision reject(ClusterState state, String reason) {
    return new JoinDecision.Rejected(reason, Optional.of(state.spec().cluster()));
  }

  private Optional<JoinKeyRecord> verifyProof(ForwardedJoin request, Optional<ClusterState> state) {
    return keys.find(request.poll().hello().key())
        .map(JoinKeyRepository.StoredKey::record)
        .filter(record ->
            state.isPresent()
                && state.get().spec().cluster().equals(request.transcript().cluster())
                && request
                    .transcript()
                    .proof(record.key(), JoinSide.CLIENT)
                    .equals(request.poll().proof()));
  }

  private static JoinDecision redirect(NodeName leader, ClusterState state) {
    return state
        .spec()
        .node(leader)
        .<JoinDecision>map(node ->
            new JoinDecision.Redirect(
                new AgentAddress(node.address().value(), AgentAddress.AGENT_PORT)))
        .orElseGet(() -> new JoinDecision.Rejected("this manager is not the leader"));
  }

  private JoinDecision decide(ForwardedJoin request, ClusterState state, JoinKeyRecord key)
      throws InterruptedException {
    JoiningNode candidate = request.transcript().node();
    NodePublicKey nodeKey = request.transcript().clientKey();
    Optional<AdmissionRecord> existing = AdmissionRecord.of(store.documents(), candidate.name());
    if (existing.isPresent()) {
      return existing.get().key().equals(nodeKey)
          ? admitted(state, existing.get())
          : rejectNameConflict(state, candidate, nodeKey, existing.get());
    }
    return switch (keys.state(key)) {
      case ACTIVE ->
          RevocationList.of(store.documents()).contains(nodeKey.fingerprint())
              ? pending(
                  candidate,
                  nodeKey,
                  NodeList.Cause.NODE_KEY_REVOKED,
                  "the node was removed or replaced and still uses its revoked key")
              : commitAdmission(state, candidate, nodeKey, Optional.of(key), "join");
      case REVOKED -> reject(state, AdmitNodeChange.REVOKED);
      case EXPIRED ->
          pending(candidate, nodeKey, NodeList.Cause.JOIN_KEY_EXPIRED, AdmitNodeChange.EXPIRED);
      case EXHAUSTED ->
          pending(candidate, nodeKey, NodeList.Cause.JOIN_KEY_EXHAUSTED, AdmitNodeChange.USED_UP);
    };
  }

  /**
   * A member that is not in cluster.yml cannot be replaced. It must be removed to free its name.
   */
  private JoinDecision rejectNameConflict(
      ClusterState state, JoiningNode candidate, NodePublicKey nodeKey, AdmissionRecord existing) {
    NodeName name = candidate.name();
    String conflict =
        "node " + name + " already exists with a different key (" + existing.key() + ")";
    String reason =
        state.spec().nodes().containsKey(name)
            ? conflict
                + "; a new disk lacks the data that only the old one has, which pcctl cluster status lists; if this machine replaces it, run: pcctl node replace "
                + name
            : conflict
                + " and is not in cluster.yml; if this machine replaces it, run: pcctl node rm "
                + name;
    pending.put(candidate, nodeKey, NodeList.Cause.NAME_CONFLICT, reason);
    return reject(state, reason);
  }

  private JoinDecision admitted(ClusterState state, AdmissionRecord record) {
    pending.remove(record.key());
    ClusterCa ca = ClusterCaRecords.clusterCa(store.documents()).orElseThrow();
    return new JoinDecision.Admitted(
        ClusterCaRecords.admission(ca, state.spec().cluster(), record).admission());
  }

  private JoinDecision commitAdmission(
      ClusterState state,
      JoiningNode candidate,
      NodePublicKey nodeKey,
      Optional<JoinKeyRecord> key,
      String actor)
      throws InterruptedException {
    CommitResult result =
        store.change(new AdmitNodeChange(store, clock, candidate, nodeKey, key, actor));
    if (result instanceof CommitResult.Committed && key.isPresent()) {
      events.record(
          EventType.NODE_ADMITTED,
          EventSubject.node(candidate.name()),
          "node %s at %s joined with join key %s"
              .formatted(candidate.name(), candidate.address(), key.get().key().id()));
    }
    return switch (result) {
      case CommitResult.Committed _ ->
          admitted(state, AdmissionRecord.of(store.documents(), candidate.name()).orElseThrow());
      case CommitResult.Rejected(String reason, _) -> {
        pending.put(candidate, nodeKey, NodeList.Cause.REJECTED, reason);
        yield reject(state, reason);
      }
      case CommitResult.Unknown(String reason) ->
          reject(state, "the node may or may not have been admitted: " + reason);
    };
  }

  private JoinDecision pending(
      JoiningNode candidate, NodePublicKey nodeKey, NodeList.Cause cause, String reason)
      throws InterruptedException {
    pending.put(candidate, nodeKey, cause, reason);
    awaitAdmission(candidate.name());
    Optional<AdmissionRecord> record = AdmissionRecord.of(store.documents(), candidate.name());
    Optional<ClusterState> state = store.state();
    return record.isPresent() && record.get().key().equals(nodeKey) && state.isPresent()
        ? admitted(state.get(), record.get())
        : new JoinDecision.Pending(
            reason + "; to admit the node, run: pcctl node admit " + candidate.name(),
            state.map(found -> found.spec().cluster()));
  }

  private synchronized void awaitAdmission(NodeName name) throws InterruptedException {
    long end = System.nanoTime() + pollTimeout.toNanos();
    long left = pollTimeout.toMillis();
    while (left > 0 && AdmissionRecord.of(store.documents(), name).isEmpty()) {
      wait(left);
      left = (end - System.nanoTime()) / 1_000_000;
    }
  }

  /** Returns the nodes whose join requests were not admitted automatically. */
  public List<NodeList.PendingNode> pending() {
    return pending.list();
  }

  /** The result of admitting or replacing a node. */
  public sealed interface Result {
    record Done() implements Result {}

    record NoJoinRequest() implements Result {}

    record Rejected(String message, String remedy) implements Result {}

    /** The change may or may not have been committed. */
    record Unknown(String reason) implements Result {}
  }

  /**
   * Admits the pending node with this name, regardless of the state of its join key.
   *
   * @param expectedKey the key fingerprint that the operator confirmed, or empty to accept any key
   */
  public Result admit(NodeName name, Optional<KeyFingerprint> expectedKey, String actor)
      throws InterruptedException {
    boolean known = AdmissionRecord.of(store.documents(), name).isPresent();
    return withSingleRequest(
        name,
        expectedKey,
        request -> {
          if (known) {
            return new Result.Rejected(request.reason(), "for usage, run: pcctl node --help");
          }
          var change =
              new AdmitNodeChange(
                  store, clock, request.candidate(), request.key(), Optional.empty(), actor);
          return toResult(store.change(change));
        });
  }

  /**
   * Replaces a member with the pending node of the same name.
   *
   * @param expectedKey the key fingerprint that the operator confirmed, or empty to accept any key
   */
  public Result replace(NodeName name, Optional<KeyFingerprint> expectedKey, String actor)
      throws InterruptedException {
    return withSingleRequest(
        name,
        expectedKey,
        request ->
            toResult(
                store.change(
                    new ReplaceNodeChange(
                        store, clock, request.candidate(), request.key(), actor))));
  }

  private interface Decision {
    Result apply(PendingJoinRequests.Request request) throws InterruptedException;
  }

  private Result withSingleRequest(
      NodeName name, Optional<KeyFingerprint> expectedKey, Decision decision)
      throws InterruptedException {
    List<PendingJoinRequests.Request> requests = pending.named(name);
    if (requests.isEmpty()) {
      return new Result.NoJoinRequest();
    }
    if (requests.size() > 1) {
      return new Result.Rejected(
          requests.size() + " machines are requesting to join as " + name,
          "give each machine a unique host name");
    }
    KeyFingerprint key = requests.getFirst().key().fingerprint();
    return expectedKey.orElse(key).equals(key)
        ? decision.apply(requests.getFirst())
        : new Result.Rejected(
            "the join request for " + name + " now comes from a different machine, with key " + key,
            "compare this key with the one that the machine reports, then run the command again");
  }

  private Result toResult(CommitResult result) {
    return switch (result) {
      case CommitResult.Committed _ -> {
        synchronized (this) {
          notifyAll();
        }
        yield new Result.Done();
      }
      case CommitResult.Rejected(String reason, Optional<String> remedy) ->
          new Result.Rejected(reason, remedy.orElse("fix the problem and try again"));
      case CommitResult.Unknown(String reason) -> new Result.Unknown(reason);
    };
  }

  /** A bounded list of the nodes that proved a join key but were not admitted automatically. */
  private static final class PendingJoinRequests {
    private static final int MAX_REQUESTS = 64;
    private static final Duration EXPIRES_AFTER = Duration.ofMinutes(2);

    private final LongSupplier nanos;
    private final Map<KeyFingerprint, Request> requests = new LinkedHashMap<>();

    record Request(
        JoiningNode candidate,
        NodePublicKey key,
        NodeList.Cause cause,
        String reason,
        long since,
        long lastSeen) {}

    PendingJoinRequests(LongSupplier nanos) {
      this.nanos = nanos;
    }

    synchronized void put(
        JoiningNode candidate, NodePublicKey key, NodeList.Cause cause, String reason) {
      removeExpired();
      long now = nanos.getAsLong();
      Optional<Request> before = Optional.ofNullable(requests.get(key.fingerprint()));
      if (before.isPresent() || requests.size() < MAX_REQUESTS) {
        long since = before.map(Request::since).orElse(now);
        requests.put(key.fingerprint(), new Request(candidate, key, cause, reason, since, now));
      }
    }

    private void removeExpired() {
      long now = nanos.getAsLong();
      requests.values().removeIf(request -> now - request.lastSeen() > EXPIRES_AFTER.toNanos());
    }

    synchronized void remove(NodePublicKey key) {
      requests.remove(key.fingerprint());
    }

    synchronized List<Request> named(NodeName name) {
      removeExpired();
      return requests.values().stream()
          .filter(request -> request.candidate().name().equals(name))
          .toList();
    }

    synchronized List<NodeList.PendingNode> list() {
      removeExpired();
      List<NodeList.PendingNode> pending = new ArrayList<>();
      for (Request request : requests.values()) {
        pending.add(
            new NodeList.PendingNode(
                request.candidate().name(),
                request.candidate().address(),
                request.key().fingerprint().value(),
                request.cause(),
                request.reason(),
                Duration.ofNanos(nanos.getAsLong() - request.since()).toSeconds()));
      }
      return pending;
    }
  }

  /**
   * Gives a member's name to a new machine that the operator confirmed, and revokes the old
   * machine's key, in one commit. The spec does not change: the planner sees an empty node and sets
   * it up.
   */
  private record ReplaceNodeChange(
      JoinStore store,
      InstantSource clock,
      JoiningNode candidate,
      NodePublicKey identity,
      String actor)
      implements StateChangeRequest {
    @Override
    public StateChangeRequest.Proposal apply(ClusterState state) {
      NodeName name = candidate.name();
      Optional<NodeSpec> nodeSpec = state.spec().node(name);
      Optional<StoredDocument> document =
          Optional.ofNullable(store.documents().get(AdmissionRecord.name(name)));
      if (nodeSpec.isEmpty() || document.isEmpty()) {
        return new StateChangeRequest.Proposal.Rejected(
            "cannot replace node " + name + ": it is not a member");
      }
      if (!nodeSpec.get().address().equals(candidate.address())) {
        return new StateChangeRequest.Proposal.Rejected(
            "the node's address is %s in cluster.yml, but its join request came from %s"
                .formatted(nodeSpec.get().address(), candidate.address()));
      }
      var record =
          new AdmissionRecord(candidate, identity, actor, clock.instant(), Optional.empty());
      List<DocumentWrite> writes = new ArrayList<>();
      writes.add(record.overwrite(document.get().revision()));
      revoke(AdmissionRecord.read(document.get()).key().fingerprint()).ifPresent(writes::add);
      return new StateChangeRequest.Proposal.Accepted(state, writes);
    }

    /** Cloned disks share one key, which stays valid while another member uses it. */
    private Optional<DocumentWrite> revoke(KeyFingerprint oldKey) {
      SortedMap<DocumentName, StoredDocument> all = store.documents();
      return AdmissionRecord.isKeyUsedByOtherNode(all, candidate.name(), oldKey)
          ? RevocationList.reinstate(all, identity.fingerprint())
          : Optional.of(RevocationList.replace(all, oldKey, identity.fingerprint()));
    }
  }
}
