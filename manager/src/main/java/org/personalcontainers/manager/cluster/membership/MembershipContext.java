package org.personalcontainers.manager.cluster.membership;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.cluster.membership.RaftMembershipController.Services;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;

/** The leader's state and operations during one membership pass. */
final class MembershipContext {
  private final Services services;
  private final long term;
  private final ClusterState state;
  private final SortedMap<NodeName, String> unreachable = new ConcurrentSkipListMap<>();

  /** A manager certificate and the CA certificate, both as PEM. */
  record IssuedCertificate(String certificate, String caCertificate) {}

  MembershipContext(Services services, long term, ClusterState state) {
    this.services = services;
    this.term = term;
    this.state = state;
  }

  ClusterState state() {
    return state;
  }

  /**
   * Returns whether the operator removed the node explicitly, as opposed to only deleting it from
   * cluster.yml.
   */
  boolean isRemoved(NodeName node) {
    return state.ledger().isRemoved(node);
  }

  MemberId self() {
    return services.self();
  }

  Set<MemberId> members() {
    return services.store().members().keySet();
  }

  boolean isMember(NodeName node) {
    return members().stream().anyMatch(member -> member.node().equals(node));
  }

  StoreEncryption encryption() {
    return services.encryption();
  }

  long term() {
    return term;
  }

  String group() {
    return services.group();
  }

  Stopwatch.Span startSpan(String name) {
    return services.stopwatch().start(services.self().node().value(), name);
  }

  void recordEvent(EventType type, NodeName node, String message) {
    services.eventLog().record(type, EventSubject.node(node), message);
  }

  void recordJoined(MemberId member) {
    recordEvent(EventType.MANAGER_JOINED, member.node(), "manager joined the Raft group");
  }

  void logProblem(String message) {
    services.log().accept(message);
  }

  /** Sends the commands in parallel, waits for all of them, and returns the responses. */
  SortedMap<NodeName, ManagerStatus> send(SortedMap<NodeName, MemberCommand.Action> actions)
      throws InterruptedException {
    SortedMap<NodeName, ManagerStatus> responses = new ConcurrentSkipListMap<>();
    List<Thread> threads = new ArrayList<>();
    actions.forEach((node, action) ->
        threads.add(
            Thread.startVirtualThread(
                () -> send(node, action).ifPresent(status -> responses.put(node, status)))));
    for (Thread thread : threads) {
      thread.join();
    }
    return new TreeMap<>(responses);
  }

  Optional<ManagerStatus> send(NodeName node, MemberCommand.Action action) {
    Optional<NodeSpec> spec = spec(node);
    try {
      return spec.isPresent() ? Optional.of(sendAndVerify(spec.get(), action)) : Optional.empty();
    } catch (IOException e) {
      unreachable.put(node, String.valueOf(e.getMessage()));
      logProblem("the manager on " + node + " is unreachable: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns the nodes whose managers did not respond, with the reasons. */
  SortedMap<NodeName, String> unreachable() {
    return SortedCopies.copy(unreachable);
  }

  /** Makes a manager take a new identity. Returns empty if it is unknown whether it did. */
  Optional<ManagerStatus> resetMember(MemberId former) {
    return send(former.node(), new MemberCommand.Reset(former))
        .filter(status -> !status.member().equals(former));
  }

  /**
   * Falls back to the Raft address for a node that is missing from cluster.yml, unless the node was
   * removed.
   */
  private Optional<NodeSpec> spec(NodeName node) {
    var spec = state.spec();
    return spec.node(node).or(() -> specFromRaftAddress(node).filter(_ -> !isRemoved(node)));
  }

  private Optional<NodeSpec> specFromRaftAddress(NodeName node) {
    return services.store().members().entrySet().stream()
        .filter(member -> member.getKey().node().equals(node))
        .map(member -> NodeSpec.of(node, new IpAddress(member.getValue().host())))
        .findFirst();
  }

  private ManagerStatus sendAndVerify(NodeSpec node, MemberCommand.Action action)
      throws IOException {
    ManagerStatus status =
        services.client().send(node, state.fence(term), new MemberCommand(node.name(), action));
    if (!status.node().equals(node.name())) {
      throw new IOException("it identifies itself as " + status.node());
    }
    return status;
  }

  /**
   * Stops and disables the manager of a node in the spec. Returns false if the manager may still be
   * running.
   */
  boolean tryStop(NodeName node) {
    try {
      services.client().stop(spec(node).orElseThrow(), state.fence(term));
      return true;
    } catch (IOException e) {
      logProblem("cannot stop the manager on " + node + ": " + e.getMessage());
      return false;
    }
  }

  boolean tryCommit(List<DocumentWrite> writes) {
    StoreResult result = services.store().commit(term, writes);
    if (result instanceof StoreResult.Committed) {
      return true;
    }
    logProblem("cannot commit document " + writes.getFirst().name() + ": " + result.describe());
    return false;
  }

  IssuedCertificate issueCertificate(ManagerStatus manager) {
    ClusterCa ca = ClusterCaRecords.clusterCa(services.store().all()).orElseThrow();
    var certificate =
        ca.issue(
            manager.key().key(),
            CertificateRole.MANAGER,
            manager.node().value(),
            ClusterCa.NO_EXPIRY);
    return new IssuedCertificate(
        CertificatePemCodec.encode(certificate), CertificatePemCodec.encode(ca.certificate()));
  }
}
