package org.personalcontainers.manager.aot;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.AgentProtocol;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.PreBootstrapState;

/** An agent that reports an empty node, grants every claim, and executes nothing. */
final class StubAgent implements AutoCloseable {
  private static final Duration LONG_POLL = Duration.ofSeconds(1);

  private final NodeName node;
  private final IpAddress address;
  private final CountDownLatch stepReceived = new CountDownLatch(1);
  private final BoundedHttpServer socket;
  private final BoundedHttpServer tlsServer;
  private volatile TlsIdentity identity;

  StubAgent(NodeName node, IpAddress address, Path path) throws IOException {
    this.node = node;
    this.address = address;
    this.identity = TlsIdentity.selfSigned(node.value());
    this.socket =
        BoundedHttpServer.unix(
            path,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            this::handle);
    this.tlsServer =
        BoundedHttpServer.tls(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            () -> ClusterTls.of(identity),
            ServerLimits.forDaemon(),
            this::handle);
  }

  InetSocketAddress address() {
    return tlsServer.address();
  }

  /** Waits for the first step request, and fails after the timeout. */
  void awaitStep(Duration timeout) throws InterruptedException, IOException {
    if (!stepReceived.await(timeout.toSeconds(), TimeUnit.SECONDS)) {
      throw new IOException("the manager dispatched no step within " + timeout.toSeconds() + " s");
    }
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    List<AgentRoute> routes =
        List.of(
            AgentRoute.of(AgentEndpoints.GET_BOOTSTRAP_CANDIDATES, _ -> preBootstrapState()),
            AgentRoute.of(AgentEndpoints.CLAIM, _ -> new BootstrapReservationResult.AllGranted()),
            AgentRoute.of(AgentEndpoints.ADMIT, (_, addressed) -> admit(addressed.admission())),
            new AgentRoute(AgentEndpoints.OBSERVE, this::handleObserve),
            AgentRoute.of(AgentEndpoints.RUN_STEP, _ -> handleStep()));
    var unknown = ServerResponse.error(ErrorCode.NOT_FOUND, "not supported by the stub agent");
    return AgentRoute.dispatch(routes, _ -> unknown).handle(request);
  }

  private PreBootstrapState preBootstrapState() {
    JoiningNode self = new JoiningNode(node, address, "aot-training");
    JoinCandidate pendingNode =
        new JoinCandidate(
            self, NodePublicKey.of(identity.publicKey()), Duration.ZERO, Optional.empty());
    return new PreBootstrapState(
        Optional.empty(), Optional.empty(), pendingNode, Optional.empty(), List.of(), List.of());
  }

  private AdmissionDelivery admit(JoinAdmission admission) {
    identity =
        identity.withCertificate(
            CertificatePemCodec.decode(admission.certificate()),
            CertificatePemCodec.decode(admission.ca()));
    return new AdmissionDelivery.Joined();
  }

  /** Nothing changes on this node, so a long poll always times out. */
  private ServerResponse handleObserve(ServerRequest request) throws InterruptedException {
    if (request.query(ApiParameters.WAIT).isPresent()) {
      Thread.sleep(LONG_POLL);
      return ServerResponse.noContent();
    }
    Observation observation = new Observation.Reachable(status(), List.of());
    return ServerResponse.json(
        AgentProtocol.write(new ObserveResponse("0", Optional.empty(), observation)));
  }

  private NodeStatus status() {
    HostStatus host = HostStatus.builder().build();
    return NodeStatus.builder(node)
        .host(Fact.known(host))
        .swarm(Fact.known(new SwarmMembership.Inactive()))
        .cluster(Fact.unknown("not a swarm manager"))
        .networks(Fact.known(new TreeMap<>()))
        .pool(Fact.unknown("glusterd is not running"))
        .volumes(Fact.unknown("glusterd is not running"))
        .bricks(Fact.known(new TreeMap<>()))
        .mounts(Fact.known(new TreeMap<>()))
        .build();
  }

  private StepResult handleStep() {
    stepReceived.countDown();
    return new StepResult.Retry("this is an AOT training run");
  }

  @Override
  public void close() throws IOException {
    socket.close();
    tlsServer.close();
  }
}
