package org.personalcontainers.manager.aot;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.peer.PeerConfig;
import org.personalcontainers.manager.cluster.peer.PeerService;
import org.personalcontainers.manager.cluster.peer.jgroups.JGroupsPeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerAddress;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Two peer services of a throwaway cluster that only exchange messages with each other. */
final class AotTrainingPeerGroup implements AutoCloseable {
  private static final NodeName ONE = new NodeName("one");
  private static final NodeName TWO = new NodeName("two");
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ClusterCa ca = ClusterCa.create(new ClusterId("aot-training-group"));
  private final PeerService one;
  private final PeerService two;

  AotTrainingPeerGroup(InetAddress address, int firstPort, int secondPort) {
    PeerAddress first = new PeerAddress(address, firstPort);
    PeerAddress second = new PeerAddress(address, secondPort);
    this.one = start(ONE, first, second);
    this.two = start(TWO, second, first);
  }

  private PeerService start(NodeName node, PeerAddress own, PeerAddress other) {
    EventLog eventLog = new EventLog(node, InstantSource.system());
    PeerConfig config = new PeerConfig(own, List.of(other), issueIdentity(node), RevokedKeys.NONE);
    PeerService.Dependencies dependencies =
        new PeerService.Dependencies(
            eventLog,
            EncryptionKeyHolder.none(),
            Optional::empty,
            (request, caller) -> ServerResponse.text(200, caller.name()),
            (self, peerConfig, listener) ->
                JGroupsPeerGroup.join(
                    self,
                    peerConfig.own(),
                    peerConfig.others(),
                    peerConfig.tls().context(Set.of(CertificateRole.MANAGER)),
                    listener),
            line -> {});
    return PeerService.start(node, dependencies, () -> Optional.of(config));
  }

  private ClusterTls issueIdentity(NodeName node) {
    TlsIdentity unenrolled = TlsIdentity.selfSigned(node.value());
    return ClusterTls.of(
        unenrolled.withCertificate(
            ca.issue(
                unenrolled.publicKey(), CertificateRole.MANAGER, node.value(), ClusterCa.NO_EXPIRY),
            ca.certificate()));
  }

  /**
   * Waits until the peers see each other and then forwards one request. Fails after the timeout.
   */
  void awaitExchange(Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!one.connected().contains(TWO) || !two.connected().contains(ONE)) {
      if (System.nanoTime() > deadline) {
        throw new IOException(
            "the two managers did not connect within " + timeout.toSeconds() + " s");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    ServerRequest request =
        new ServerRequest(
            "GET", "/v1/cluster", new TreeMap<>(), new byte[0], new RemotePeer.Anonymous());
    Caller caller = Caller.manager(TWO.value(), "local");
    ServerResponse response = two.forward(ONE, request, caller);
    if (!new String(response.body(), StandardCharsets.UTF_8).equals(caller.name())) {
      throw new IOException("the other manager returned status " + response.status());
    }
  }

  @Override
  public void close() {
    one.close();
    two.close();
  }
}
