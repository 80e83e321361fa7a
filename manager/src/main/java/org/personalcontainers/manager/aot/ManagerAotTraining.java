package org.personalcontainers.manager.aot;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.peer.PeerConfig;
import org.personalcontainers.manager.cluster.peer.PeerService;
import org.personalcontainers.manager.cluster.peer.jgroups.JGroupsPeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerAddress;
import org.personalcontainers.manager.server.Manager;
import org.personalcontainers.manager.server.ManagerPaths;
import org.personalcontainers.manager.server.ManagerPorts;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.disk.FileTrees;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.PreBootstrapState;

/**
 * The training run for the manager's AOT cache. It bootstraps a single-node cluster in a temporary
 * directory against a stub agent, and lets two more peers exchange messages. It does not touch the
 * node's files or use the ports of its manager and agent.
 */
public final class ManagerAotTraining {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final NodeName NODE = new NodeName("aot-training");

  /** Reserved for documentation (RFC 5737). Nothing is sent to it. */
  private static final IpAddress ADDRESS = new IpAddress("192.0.2.1");

  private ManagerAotTraining() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    Path root = Files.createTempDirectory("pc-manager");
    try {
      run(root, InetAddress.getLoopbackAddress());
    } finally {
      FileTrees.delete(root);
    }
  }

  /**
   * Runs the training.
   *
   * @param address a local address on which free ports stay free for a moment
   */
  static void run(Path root, InetAddress address) throws IOException, InterruptedException {
    prepare(root);
    Path socket = root.resolve("run/personal-containers/agent.sock");
    try (StubAgent agent = new StubAgent(NODE, ADDRESS, socket)) {
      run(root, agent, FreePorts.allocate(address));
    }
  }

  private static void run(Path root, StubAgent agent, FreePorts ports)
      throws IOException, InterruptedException {
    Path socket = root.resolve("run/personal-containers/manager.sock");
    try (Manager _ = startManager(root, agent, ports);
        AotTrainingPeerGroup group =
            new AotTrainingPeerGroup(
                ports.address(), ports.firstStubPeer(), ports.secondStubPeer());
        BoundedHttpClient client = BoundedHttpClient.unix(socket)) {
      bootstrap(client);
      agent.awaitStep(TIMEOUT);
      for (String path :
          new String[] {"cluster", "spec", "status", "nodes", "history", "events", "usage"}) {
        callWithRetry(client, "GET", path, new byte[0]);
      }
      byte[] planRequest =
          JsonCodec.of(PlanResponse.Request.class)
              .write(new PlanResponse.Request(Optional.empty()));
      callWithRetry(client, "POST", "plan", planRequest);
      // Two single-member groups take a while to merge.
      group.awaitExchange(TIMEOUT.multipliedBy(3));
    }
  }

  private static void prepare(Path root) throws IOException {
    for (String directory : new String[] {"run/personal-containers", "etc", "proc/sys/kernel"}) {
      Files.createDirectories(root.resolve(directory));
    }
    Files.writeString(root.resolve("proc/sys/kernel/hostname"), NODE + "\n");
    Files.writeString(
        root.resolve("etc/group"), "pcctl:x:999:" + System.getProperty("user.name") + "\n");
  }

  private static Manager startManager(Path root, StubAgent agent, FreePorts ports)
      throws IOException {
    ManagerPorts managerPorts =
        new ManagerPorts(
            ports.address(), ports.api(), ports.peer(), ports.raft(), node -> agent.address());
    return Manager.start(
        new ManagerPaths(root, managerPorts), line -> {}, ManagerAotTraining::fail);
  }

  /**
   * The Raft port is announced before it is bound, so it cannot be ephemeral. All ports are
   * allocated together, because a released port can be allocated again.
   */
  private record FreePorts(
      InetAddress address, int api, int peer, int raft, int firstStubPeer, int secondStubPeer) {
    static FreePorts allocate(InetAddress address) throws IOException {
      try (ServerSocket api = bindAnyPort(address);
          ServerSocket peer = bindAnyPort(address);
          ServerSocket raft = bindAnyPort(address);
          ServerSocket firstStubPeer = bindAnyPort(address);
          ServerSocket secondStubPeer = bindAnyPort(address)) {
        return new FreePorts(
            address,
            api.getLocalPort(),
            peer.getLocalPort(),
            raft.getLocalPort(),
            firstStubPeer.getLocalPort(),
            secondStubPeer.getLocalPort());
      }
    }

    private static ServerSocket bindAnyPort(InetAddress address) throws IOException {
      return new ServerSocket(0, 1, address);
    }
  }

  private static void fail(String message, Throwable cause) {
    throw new IllegalStateException(message, cause);
  }

  private static void bootstrap(BoundedHttpClient client) throws IOException {
    String yaml = "cluster: %1$s\nnodes:\n  %1$s: {address: %2$s}\n".formatted(NODE, ADDRESS);
    byte[] request =
        JsonCodec.of(BootstrapMessages.Request.class)
            .write(new BootstrapMessages.Request(Optional.of(yaml), Optional.empty()));
    requireOk(client.call("POST", "/v1/bootstrap/plan", request, TIMEOUT));
    requireOk(client.call("POST", "/v1/bootstrap", request, TIMEOUT));
  }

  /**
   * Retries on 503: a disk that stalls for two seconds ends the leadership until the next election.
   */
  private static void callWithRetry(
      BoundedHttpClient client, String method, String path, byte[] body)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    ClientResponse response = client.call(method, "/v1/" + path, body, TIMEOUT);
    while (response.status() == 503 && System.nanoTime() < deadline) {
      Thread.sleep(RETRY_DELAY);
      response = client.call(method, "/v1/" + path, body, TIMEOUT);
    }
    requireOk(response);
  }

  private static void requireOk(ClientResponse response) throws IOException {
    if (response.status() != 200) {
      String text = new String(response.body(), StandardCharsets.UTF_8);
      throw new IOException("the manager returned status " + response.status() + ": " + text);
    }
  }

  /** Two peer services of a throwaway cluster that only exchange messages with each other. */
  private static final class AotTrainingPeerGroup implements AutoCloseable {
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
      PeerConfig config =
          new PeerConfig(own, List.of(other), issueIdentity(node), RevokedKeys.NONE);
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
                  unenrolled.publicKey(),
                  CertificateRole.MANAGER,
                  node.value(),
                  ClusterCa.NO_EXPIRY),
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

  /** An agent that reports an empty node, grants every claim, and executes nothing. */
  private static final class StubAgent implements AutoCloseable {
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
        throw new IOException(
            "the manager dispatched no step within " + timeout.toSeconds() + " s");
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
          AgentMessageCodec.write(new ObserveResponse("0", Optional.empty(), observation)));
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
}
