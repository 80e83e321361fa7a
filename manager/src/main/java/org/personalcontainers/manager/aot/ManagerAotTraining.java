package org.personalcontainers.manager.aot;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.api.BootstrapMessages;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.server.Manager;
import org.personalcontainers.manager.server.ManagerPaths;
import org.personalcontainers.manager.server.ManagerPorts;
import org.personalcontainers.transport.disk.FileTrees;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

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
}
