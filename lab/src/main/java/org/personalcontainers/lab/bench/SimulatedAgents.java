package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepEnvelope;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.world.EffectListener;
import org.personalcontainers.lab.sim.world.Machine;
import org.personalcontainers.lab.sim.world.SequentialStatusCollector;
import org.personalcontainers.lab.sim.world.World;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentInfo;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;
import org.personalcontainers.transport.join.PreBootstrapState;

/**
 * Agents that each have their own key and HTTPS server, and run the real step executor on a machine
 * of the simulator. The monitor of this object guards all machines.
 */
final class SimulatedAgents implements AutoCloseable {
  static final NodeName LEADER = new NodeName("node1");
  private static final ClusterName CLUSTER = new ClusterName("scale");
  private static final String LAN = "198.18.76.";
  private static final long GIB = 1L << 30;

  private final World world = new World(EffectListener.NONE);
  private final List<SimulatedAgent> agents = new CopyOnWriteArrayList<>();
  private final List<BoundedHttpServer> servers = new ArrayList<>();
  private final SecureRandom random = new SecureRandom();
  private final JoinKey key = JoinKey.of(random.generateSeed(JoinKey.RANDOM_BYTES));
  private final long startNanos = System.nanoTime();

  /** The nodes have LAN addresses in cluster.yml, and listen on matching loopback addresses. */
  static InetSocketAddress listenAddress(IpAddress node) {
    return new InetSocketAddress(
        InetAddress.ofLiteral(
            node.value().startsWith(LAN) ? node.value().replace(LAN, "127.76.0.") : "127.76.0.1"),
        17671);
  }

  /** Starts the agents, and the socket of the leader's agent. Returns their cluster.yml. */
  String prepareBootstrap(Path socket, int size) throws IOException {
    List<JoinCandidate> all = new ArrayList<>();
    while (all.size() < size) {
      all.add(add().candidate());
    }
    RequestHandler handler =
        router(
            AgentRoute.of(
                AgentEndpoints.GET_BOOTSTRAP_CANDIDATES,
                _ ->
                    new PreBootstrapState(
                        Optional.of(CLUSTER),
                        Optional.of(key.reveal()),
                        all.getFirst(),
                        Optional.empty(),
                        all.subList(1, size),
                        List.of())),
            AgentRoute.of(AgentEndpoints.CLAIM, _ -> new BootstrapReservationResult.AllGranted()),
            AgentRoute.of(
                AgentEndpoints.ADMIT,
                (_, addressed) -> {
                  agents.stream()
                      .filter(it -> it.identity.fingerprint().equals(addressed.to()))
                      .forEach(it -> it.admit(addressed.admission()));
                  return new AdmissionDelivery.Joined();
                }));
    servers.add(
        BoundedHttpServer.unix(
            socket,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            handler));
    return "cluster: %s\nmanagers: [%s]\nnodes:\n".formatted(CLUSTER, LEADER)
        + all.stream()
            .map(it -> "  %s: {address: %s}\n".formatted(it.node().name(), it.node().address()))
            .collect(Collectors.joining());
  }

  /** Starts another agent, and sends its join request as the leader's agent would forward it. */
  void join(BoundedHttpClient manager, JoinKey joinKey) throws IOException {
    SimulatedAgent agent = add();
    JoinCandidate candidate = agent.candidate();
    JoinHello hello =
        new JoinHello(CLUSTER, joinKey.id(), candidate.node(), Nonce.generate(random));
    JoinTranscript transcript =
        new JoinTranscript(
            CLUSTER,
            "00",
            candidate.key(),
            agents.getFirst().candidate().key(),
            hello.nonce(),
            Nonce.generate(random),
            candidate.node());
    JoinPoll poll =
        new JoinPoll(
            hello, transcript.proof(joinKey, JoinSide.CLIENT), Optional.empty(), Optional.empty());
    JoinDecision decision =
        manager.send(
            AgentEndpoints.FORWARD_JOIN_POLL.call(new ForwardedJoin(poll, transcript)),
            ScaleBench.TIMEOUT);
    if (!(decision instanceof JoinDecision.Admitted(JoinAdmission admission))) {
      throw new IOException(candidate.node().name() + " was not admitted: " + decision);
    }
    agent.admit(admission);
  }

  private synchronized SimulatedAgent add() throws IOException {
    int number = agents.size() + 1;
    IpAddress address = new IpAddress(number == 1 ? hostAddress() : LAN + number);
    SimulatedAgent agent = new SimulatedAgent(world.add(new NodeName("node" + number), address));
    agent.machine.useStorageKey(agent.candidate().key().value());
    agents.add(agent);
    servers.add(
        BoundedHttpServer.tls(
            listenAddress(address),
            () -> agent.tls,
            ServerLimits.forDaemon(),
            router(
                new AgentRoute(AgentEndpoints.OBSERVE, agent::observe),
                AgentRoute.of(
                    AgentEndpoints.RUN_STEP,
                    request -> execute(agent, AgentMessageCodec.readEnvelope(request.body()))),
                AgentRoute.of(
                    AgentEndpoints.GET_JOIN_TOKEN, _ -> new SwarmJoinTokenMessage("unused")),
                AgentRoute.of(
                    AgentEndpoints.GET_NODE,
                    _ ->
                        new AgentInfo(
                            agent.machine.name(),
                            BuildVersion.NUMBER,
                            address.value(),
                            Optional.empty(),
                            Optional.empty())),
                AgentRoute.of(AgentEndpoints.QUERY_REGISTRY, _ -> new RegistryResponse.Done()),
                AgentRoute.of(
                    AgentEndpoints.GET_TASK_DISTRIBUTION, _ -> new TaskDistribution(List.of())),
                AgentRoute.of(AgentEndpoints.PULL_IMAGES, _ -> NoBody.INSTANCE),
                AgentRoute.of(AgentEndpoints.GET_HEALTH, _ -> agent.health()),
                AgentRoute.of(AgentEndpoints.GET_USAGE, _ -> usage(number)))));
    return agent;
  }

  /**
   * A single manager that lacks its configured address checks at each connection whether it is a
   * clone.
   */
  private static String hostAddress() throws IOException {
    return NetworkInterface.networkInterfaces()
        .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
        .flatMap(NetworkInterface::inetAddresses)
        .filter(
            it -> it instanceof Inet4Address && !it.isLoopbackAddress() && !it.isLinkLocalAddress())
        .findFirst()
        .orElseThrow(() -> new IOException("this machine has no IPv4 address"))
        .getHostAddress();
  }

  private static RequestHandler router(AgentRoute... routes) {
    return AgentRoute.dispatch(
        List.of(routes), _ -> ServerResponse.error(ErrorCode.NOT_FOUND, "not simulated"));
  }

  private Duration uptime() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private synchronized Fact<JoinToken> token(NodeName via, SwarmId swarm, SwarmRole role) {
    return world.machine(via).docker().joinToken(swarm, role);
  }

  private synchronized NodeStatus status(Machine machine) {
    world.advanceTo(uptime());
    return new SequentialStatusCollector(
            machine.name(), machine.docker(), machine.gluster(), machine.host())
        .observe();
  }

  private synchronized StepResult execute(SimulatedAgent agent, StepEnvelope envelope) {
    Machine machine = agent.machine;
    NodeStep step = (NodeStep) ((StepRequest.Known) envelope.request()).step();
    // A simulated certificate consists of its name.
    StepPayload payload =
        step instanceof HostStep.InstallStorageCertificate install
            ? StepPayload.of(new StorageCertificates(install.name(), ""))
            : envelope.payload();
    return new StepExecutor(
            machine.name(),
            machine.docker(),
            machine.gluster(),
            machine.host(),
            this::token,
            payload)
        .execute(step);
  }

  private UsageCounters usage(int node) {
    long millis = uptime().toMillis();
    return new UsageCounters(
        millis,
        4,
        millis / 100,
        millis,
        GIB,
        4 * GIB,
        GIB,
        32 * GIB,
        Optional.empty(),
        IntStream.range(
                (node - 1) * ScaleBench.SERVICES_PER_NODE, node * ScaleBench.SERVICES_PER_NODE)
            .mapToObj(i ->
                new UsageCounters.Container(
                    "%012x".formatted(i),
                    new SwarmServiceName(
                        "stack"
                            + i / ScaleBench.SERVICES_PER_STACK
                            + "_service"
                            + i % ScaleBench.SERVICES_PER_STACK),
                    millis,
                    GIB / 16))
            .toList());
  }

  private final class SimulatedAgent {
    private final Machine machine;
    private final TlsIdentity identity;
    private volatile ClusterTls tls;

    SimulatedAgent(Machine machine) {
      this.machine = machine;
      this.identity = TlsIdentity.selfSigned(machine.name().value());
      this.tls = ClusterTls.of(identity);
    }

    JoinCandidate candidate() {
      return new JoinCandidate(
          new JoiningNode(machine.name(), machine.address(), machine.name().value()),
          NodePublicKey.of(identity.publicKey()),
          Duration.ZERO,
          Optional.empty());
    }

    void admit(JoinAdmission admission) {
      tls =
          ClusterTls.of(
              identity.withCertificate(
                  CertificatePemCodec.decode(admission.certificate()),
                  CertificatePemCodec.decode(admission.ca())));
    }

    /** Only the leader's steps change a machine, so a long poll has nothing to report. */
    ServerResponse observe(ServerRequest request) throws InterruptedException {
      if (request.query(ApiParameters.HASH).equals(Optional.of("0"))) {
        Thread.sleep(Duration.ofSeconds(request.require(ApiParameters.WAIT)));
        return ServerResponse.noContent();
      }
      return ServerResponse.json(
          AgentMessageCodec.write(
              new ObserveResponse(
                  "0", Optional.empty(), new Observation.Reachable(status(machine), List.of()))));
    }

    /** A real agent also reports only the ten peers that it probed last. */
    NodeHealth health() {
      List<NetworkHealth.Peer> peers =
          agents.stream()
              .filter(it -> !it.equals(this))
              .limit(10)
              .map(it ->
                  new NetworkHealth.Peer(
                      it.machine.name(), NetworkHealth.Reachability.REACHABLE, List.of(), true))
              .toList();
      MachineHealth host =
          new MachineHealth(
              List.of(),
              new MachineHealth.Memory(4 * GIB, 3 * GIB, Optional.empty()),
              Optional.empty(),
              Optional.empty());
      return new NodeHealth(
          Instant.now(),
          BuildVersion.NUMBER,
          Optional.of(Fact.known(host)),
          Fact.known(new NetworkHealth(true, peers)),
          Optional.of(Fact.known(new StorageHealth(List.of()))),
          Optional.empty());
    }
  }

  @Override
  public void close() throws IOException {
    for (BoundedHttpServer server : servers) {
      server.close();
    }
  }
}
