package org.personalcontainers.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.json.AgentProtocol;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.disk.FileTrees;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.join.JoinCandidate;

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
    return AgentProtocol.write(new StepRequest.Known(new Fence(1, 1, 1), step), StepPayload.NONE);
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
}
