package org.personalcontainers.agent.aot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.agent.Agent;
import org.personalcontainers.agent.AgentPaths;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.disk.FileTrees;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * The training run that builds the JVM's AOT cache. It runs the agent as a cluster member in a
 * temporary root directory, with stub daemons. It does not modify the node.
 */
public final class AgentAotTraining {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final NodeName NODE = new NodeName("aot-training");

  /** The manager address is a closed port. */
  private static final String JOIN_FILE =
      """
      cluster: aot-training
      key: pc-0000-0000-0000-0000-0000-0000-0000
      managers: ['127.0.0.1:1']
      """;

  private AgentAotTraining() {}

  public static void main(String[] args) throws IOException {
    // The prefix is short, because a socket path is limited to 107 bytes.
    Path root = Files.createTempDirectory("pc-agent");
    try {
      train(root);
    } finally {
      FileTrees.delete(root);
    }
  }

  private static void prepare(Path root) throws IOException {
    for (String directory :
        new String[] {"run", "etc/personal-containers", "proc/sys/kernel", "proc/1"}) {
      Files.createDirectories(root.resolve(directory));
    }
    Files.writeString(root.resolve("proc/sys/kernel/hostname"), NODE + "\n");
    Files.writeString(root.resolve("etc/hosts"), "127.0.0.1 localhost\n");
    Files.copy(Path.of("/etc/group"), root.resolve("etc/group"));
    Files.writeString(root.resolve("proc/1/mountinfo"), "");
    Files.writeString(root.resolve("proc/uptime"), "1.00 1.00\n");
    Files.writeString(root.resolve("proc/stat"), "cpu 1 1 1 1 1\ncpu0 1 1 1 1 1\n");
    Files.writeString(root.resolve("proc/meminfo"), "MemTotal: 1000000 kB\n");
    Files.writeString(root.resolve("etc/personal-containers/join.yml"), JOIN_FILE);
  }

  static void train(Path root) throws IOException {
    prepare(root);
    AgentPaths paths = new AgentPaths(root, 0);
    BoundedHttpServer daemon =
        BoundedHttpServer.unix(
            paths.dockerSocket(),
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            AgentAotTraining::stubDockerResponse);
    Agent agent = Agent.start(paths, line -> {}, () -> {});
    try (daemon;
        agent;
        BoundedHttpClient client = BoundedHttpClient.unix(paths.socket());
        BoundedHttpClient traefik =
            BoundedHttpClient.unix(paths.ingress().resolve("docker.sock"))) {
      client.call(AgentEndpoints.GET_NODE.call(), TIMEOUT);
      client.call(AgentEndpoints.GET_USAGE.call(), TIMEOUT);
      traefik.get("/v1.44/services", TIMEOUT);
      try (BoundedHttpClient manager = admitAndConnect(client, agent.loopbackAddress())) {
        var observe = AgentEndpoints.fenced(AgentEndpoints.OBSERVE, new Fence(1, 1, 1));
        manager.call(observe, TIMEOUT).orThrow();
        manager.call(AgentEndpoints.RUN_STEP.call(), stepRequest(), TIMEOUT).orThrow();
        manager.call(observe.with(ApiParameters.WAIT, 1L), TIMEOUT);
        var logs = AgentEndpoints.GET_LOGS.with(ApiParameters.STACK, new StackName("training"));
        manager.call(logs.with(AgentEndpoints.SERVICES, "web"), TIMEOUT).orThrow();
      }
      runDockerCommands(new DockerApiClient(paths.dockerSocket(), TIMEOUT));
    }
    AotTrainingGlusterCli.exercise(NODE);
  }

  /** The stub daemon rejects these commands, which also loads the error handling. */
  private static void runDockerCommands(DockerApiClient api) {
    api.run(docker -> docker.joinSwarmCmd().withRemoteAddrs(List.of("training")).exec());
    api.run(docker -> docker.leaveSwarmCmd().exec());
    api.run(docker -> docker.removeServiceCmd("training").exec());
  }

  private static BoundedHttpClient admitAndConnect(
      BoundedHttpClient client, InetSocketAddress address) throws IOException {
    AotTrainingStubManager manager = new AotTrainingStubManager(NODE);
    JoinCandidate self =
        client.send(AgentEndpoints.GET_BOOTSTRAP_CANDIDATES.call(), TIMEOUT).self();
    client.send(AgentEndpoints.ADMIT.call(manager.admission(self.key())), TIMEOUT);
    return manager.connect(address);
  }

  private static byte[] stepRequest() {
    HostStep step = new HostStep.WriteHosts(NODE, new TreeMap<>());
    return AgentMessageCodec.write(
        new StepRequest.Known(new Fence(1, 1, 1), step), StepPayload.NONE);
  }

  private static ServerResponse stubDockerResponse(ServerRequest request) {
    String path = request.path();
    if (path.endsWith("/info")) {
      return json("{\"Swarm\":{\"LocalNodeState\":\"inactive\"}}");
    }
    if (path.endsWith("/events")) {
      return json("{\"Type\":\"node\",\"Action\":\"update\",\"Actor\":{\"ID\":\"n\"}}");
    }
    if (path.endsWith("/nodes")) {
      return json("[{\"ID\":\"n\",\"Description\":{\"Hostname\":\"n\"}}]");
    }
    if (path.endsWith("/logs")) {
      return ServerResponse.text(200, "2026-01-01T00:00:00Z com.docker.swarm.node.id=n line\n");
    }
    return path.endsWith("/networks") || path.endsWith("/services") || path.endsWith("/tasks")
        ? json("[]")
        : ServerResponse.json(
            503, "{\"message\":\"not a manager\"}".getBytes(StandardCharsets.UTF_8));
  }

  private static ServerResponse json(String text) {
    return ServerResponse.json(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * A stub gluster command for the AOT training run. It reports a pool with one peer and one
   * volume.
   */
  private static final class AotTrainingGlusterCli implements CommandRunner {
    private static final String SELF = "00000000-0000-4000-8000-000000000001";

    private static final String POOL =
        """
        <peerStatus><peer>
          <uuid>%s</uuid><hostname>localhost</hostname><connected>1</connected>
        </peer></peerStatus>
        """
            .formatted(SELF);

    private static final String INFO =
        """
        <volInfo><volumes><volume>
          <name>dockerdir</name><id>00000000-0000-4000-8000-000000000002</id>
          <status>1</status><replicaCount>1</replicaCount><arbiterCount>0</arbiterCount>
          <bricks><brick><name>one:/brick</name><hostUuid>%s</hostUuid></brick></bricks>
          <options><option><name>nfs.disable</name><value>on</value></option></options>
        </volume></volumes></volInfo>
        """
            .formatted(SELF);

    private static final String STATUS =
        """
        <volStatus><volumes><volume>
          <volName>dockerdir</volName>
          <node><path>/brick</path><peerid>%s</peerid><status>1</status><pid>1</pid></node>
        </volume></volumes></volStatus>
        """
            .formatted(SELF);

    /** Reads the pool and the volumes through the real parser. Throws if parsing fails. */
    static void exercise(NodeName node) {
      GlusterDaemon gluster =
          new GlusterCliAdapter(node, new AotTrainingGlusterCli(), Duration.ZERO);
      if (!(gluster.pool() instanceof Fact.Known<?>)
          || !(gluster.volumes() instanceof Fact.Known<?>)) {
        throw new IllegalStateException(gluster.pool() + ", " + gluster.volumes());
      }
    }

    @Override
    public Result run(Duration timeout, List<String> arguments, String input) {
      String body =
          switch (arguments.getLast()) {
            case "list" -> POOL;
            case "info" -> INFO;
            default -> STATUS;
          };
      String output = "<?xml version=\"1.0\"?><cliOutput><opRet>0</opRet>" + body + "</cliOutput>";
      return new Exited(0, output, "");
    }
  }

  /**
   * A stub manager of a one-node cluster for the AOT training run. It admits the agent and connects
   * to it.
   */
  private static final class AotTrainingStubManager {
    private final ClusterCa ca = ClusterCa.create(new ClusterId("aot-training"));
    private final NodeName node;

    AotTrainingStubManager(NodeName node) {
      this.node = node;
    }

    AddressedAdmission admission(NodePublicKey key) {
      JoinAdmission admission =
          new JoinAdmission(
              new ClusterName("aot-training"),
              ca.cluster(),
              node,
              CertificatePemCodec.encode(issueCertificate(key.key(), CertificateRole.AGENT)),
              CertificatePemCodec.encode(ca.certificate()),
              Optional.empty());
      return new AddressedAdmission(key.fingerprint(), admission);
    }

    private X509Certificate issueCertificate(PublicKey key, CertificateRole role) {
      return ca.issue(key, role, node.value(), ClusterCa.NO_EXPIRY);
    }

    BoundedHttpClient connect(InetSocketAddress address) {
      TlsIdentity unadmitted = TlsIdentity.selfSigned(node.value());
      TlsIdentity self =
          unadmitted.withCertificate(
              issueCertificate(unadmitted.publicKey(), CertificateRole.MANAGER), ca.certificate());
      return BoundedHttpClient.tls(
          address,
          () -> ClusterTls.of(self),
          new ExpectedPeer.Member(CertificateRole.AGENT, node.value()));
    }
  }
}
