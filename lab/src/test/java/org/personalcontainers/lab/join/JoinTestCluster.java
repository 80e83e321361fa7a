package org.personalcontainers.lab.join;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.personalcontainers.agent.join.JoinCoordinator;
import org.personalcontainers.agent.join.LocalJoinEndpoints;
import org.personalcontainers.agent.join.MembershipState;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiRouter;
import org.personalcontainers.manager.api.BootstrapEndpoints;
import org.personalcontainers.manager.cluster.join.Bootstrapper;
import org.personalcontainers.manager.cluster.join.JoinKeyRepository;
import org.personalcontainers.manager.cluster.join.JoinRequestEndpoints;
import org.personalcontainers.manager.cluster.join.LocalAgentSocketClient;
import org.personalcontainers.manager.cluster.join.NodeAdmission;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;

/** In-process agents, each on its own port, and a manager on the first node. */
final class JoinTestCluster implements AutoCloseable {
  static final ClusterName HOME = new ClusterName("home");
  static final JoinKey KEY = JoinKey.of("seventeen bytes!!".getBytes(StandardCharsets.US_ASCII));

  /** Every machine booted without a real-time clock. */
  final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);

  final LabJoinStore store = new LabJoinStore();
  final NodeAdmission admission;
  final BoundedHttpClient manager;
  private final Path directory;
  private final List<Closeable> open = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();

  JoinTestCluster(Path directory) throws IOException {
    this.directory = directory;
    allocatePorts();
    JoinKeyRepository keys = new JoinKeyRepository(store, now::get, new Random(1));
    this.admission =
        new NodeAdmission(store, keys, now::get, System::nanoTime, Duration.ofSeconds(5));
    LocalAgentSocketClient agent =
        new LocalAgentSocketClient(BoundedHttpClient.unix(socket("agent")));
    Bootstrapper bootstrapper =
        new Bootstrapper(
            store,
            agent,
            now::get,
            new Random(3),
            Stopwatch.NOOP,
            (state, _) -> new StateChangeRequest.Proposal.Accepted(state));
    ApiRouter bootstrap =
        new BootstrapEndpoints(
                bootstrapper,
                input -> new PlanResponse(input.spec().cluster(), 1, List.of(), List.of()),
                new EventLog(new NodeName("pi1"), InstantSource.system()))
            .router();
    Caller root = new Caller("root", UserRole.ADMIN, "local");
    List<AgentRoute> handlers = new ArrayList<>(new JoinRequestEndpoints(admission).routes());
    for (var endpoint : List.of(ClusterApi.PLAN_BOOTSTRAP, ClusterApi.BOOTSTRAP)) {
      handlers.add(new AgentRoute(endpoint, request -> bootstrap.handle(request, root)));
    }
    listen("manager", handlers);
    this.manager = BoundedHttpClient.unix(socket("manager"));
  }

  /** Binds all ports at once, because a released port could be allocated again. */
  private void allocatePorts() throws IOException {
    try (ServerSocket one = new ServerSocket(0);
        ServerSocket two = new ServerSocket(0);
        ServerSocket three = new ServerSocket(0)) {
      Stream.of(one, two, three).map(ServerSocket::getLocalPort).forEach(ports::add);
    }
  }

  private Path socket(String name) {
    return directory.resolve(name + ".sock");
  }

  private void listen(String name, List<AgentRoute> handlers) throws IOException {
    BoundedHttpServer server =
        BoundedHttpServer.unix(
            socket(name),
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            request -> route(handlers, request));
    open.add(server::close);
  }

  private static ServerResponse route(List<AgentRoute> handlers, ServerRequest request)
      throws InterruptedException {
    return AgentRoute.dispatch(handlers, _ -> ServerResponse.text(404, "no such endpoint"))
        .handle(request);
  }

  /** The three nodes in join.yml listen on their allocated ports, and other nodes on any port. */
  TestAgent startAgent(String name, int lastOctet, JoinKey key, String stateDirectory)
      throws IOException {
    List<AgentAddress> contacts =
        ports.stream().map(port -> new AgentAddress("127.0.0.1", port)).toList();
    TestAgent agent =
        new TestAgent(name, lastOctet, new JoinFile(HOME, key, contacts), stateDirectory);
    open.add(agent::close);
    if (name.equals("pi1") && stateDirectory.equals("pi1")) {
      LocalJoinEndpoints local = agent.joinService.localEndpoints();
      listen(
          "agent",
          List.of(
              AgentRoute.of(AgentEndpoints.LIST_JOIN_REQUESTS, _ -> local.joinRequests(List::of)),
              AgentRoute.of(AgentEndpoints.GET_BOOTSTRAP_CANDIDATES, _ -> local.candidates()),
              AgentRoute.of(
                  AgentEndpoints.CLAIM, (_, request) -> local.claim(request, Optional::empty)),
              AgentRoute.of(AgentEndpoints.ADMIT, (_, addressed) -> local.admit(addressed))));
    }
    return agent;
  }

  TestAgent startAgent(String name, int lastOctet) throws IOException {
    return startAgent(name, lastOctet, KEY, name);
  }

  @Override
  public void close() throws IOException {
    for (Closeable each : open.reversed()) {
      each.close();
    }
  }

  /** The part of an agent that handles joining. */
  final class TestAgent implements AutoCloseable {
    final JoinCoordinator joinService;
    final BoundedHttpServer server;
    final List<String> log = new CopyOnWriteArrayList<>();

    TestAgent(String name, int lastOctet, JoinFile joinFile, String stateDirectory)
        throws IOException {
      this.joinService =
          JoinCoordinator.open(
              new JoinCoordinator.Config(
                  new NodeName(name),
                  "machine" + lastOctet,
                  Optional.of(new IpAddress("192.168.1." + lastOctet)),
                  directory.resolve(stateDirectory),
                  socket("manager"),
                  Optional::empty,
                  () -> RevokedKeys.NONE,
                  log::add),
              Optional.of(joinFile));
      int port = lastOctet <= 13 && stateDirectory.equals(name) ? ports.get(lastOctet - 11) : 0;
      List<AgentRoute> joinHandlers = joinService.joinEndpoints().routes();
      this.server =
          BoundedHttpServer.tls(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
              joinService::tls,
              ServerLimits.forDaemon(),
              request -> handle(joinHandlers, request));
      joinService.start();
    }

    private ServerResponse handle(List<AgentRoute> joinHandlers, ServerRequest request)
        throws InterruptedException {
      if (request.path().startsWith("/v1/join")) {
        return route(joinHandlers, request);
      }
      return request.peer()
                  instanceof
                  RemotePeer.Certified(CertificateRole role, String name, var fingerprint)
              && role == CertificateRole.MANAGER
          ? ServerResponse.text(200, "node status")
          : ServerResponse.text(403, "permission denied");
    }

    boolean isMember() {
      return joinService.membershipState() instanceof MembershipState.Member;
    }

    @Override
    public void close() throws IOException {
      joinService.close();
      server.close();
    }
  }
}
