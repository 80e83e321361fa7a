package org.personalcontainers.lab.drill.harness;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.DaemonSocket;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.transport.agent.AgentInfo;

/** Queries the managers and agents of a cluster during a drill. */
public record ManagerProbe(DrillContext context) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String IDENTITY =
      "/var/lib/personal-containers/manager/identity/identity.pem";

  /** Returns the running nodes that have a manager. */
  public List<RealNode> nodes() {
    return context.nodes().stream().filter(RealNode::isRunning).filter(this::hasManager).toList();
  }

  public boolean hasManager(RealNode node) {
    return node.run("systemctl", "-q", "is-enabled", "personal-containers-manager.service").ok();
  }

  /** Waits until all managers report the same leader, and returns its node. */
  public RealNode leader() {
    context.await(
        TIMEOUT, "all managers to report the same leader", () -> agreedLeader().isPresent());
    return context.node(agreedLeader().orElseThrow().value());
  }

  private Optional<NodeName> agreedLeader() {
    List<Optional<NodeName>> reported =
        nodes().stream().map(ManagerProbe::reportedLeader).distinct().toList();
    return reported.size() == 1 ? reported.getFirst() : Optional.empty();
  }

  /** Returns the manager nodes except the given one. */
  public List<RealNode> others(RealNode node) {
    return nodes().stream().filter(other -> !other.name().equals(node.name())).toList();
  }

  /**
   * Returns the leader according to this node's manager, or empty if there is none or the manager
   * is unreachable.
   */
  public static Optional<NodeName> reportedLeader(RealNode node) {
    return DaemonSocket.MANAGER
        .get(node, "/v1/cluster", JsonCodec.of(ClusterInfo.class))
        .flatMap(ClusterInfo::leader);
  }

  public static Optional<ClusterStatus> status(RealNode node) {
    return DaemonSocket.MANAGER.get(node, "/v1/status", JsonCodec.of(ClusterStatus.class));
  }

  public static List<ClusterEvent> events(RealNode node) {
    return DaemonSocket.MANAGER
        .get(node, "/v1/events", JsonCodec.large(EventList.class))
        .map(EventList::events)
        .orElse(List.of());
  }

  /** Returns the highest fence that the node's agent has seen. */
  public static Fence fence(RealNode node) {
    return DaemonSocket.AGENT
        .get(node, "/v1/node", JsonCodec.of(AgentInfo.class))
        .flatMap(AgentInfo::fence)
        .orElseThrow();
  }

  /** Returns a metric of this node's manager. */
  public static double metric(RealNode node, String name) {
    String socket = DaemonSocket.MANAGER.path();
    String all = node.output("curl", "-sf", "--unix-socket", socket, "http://node/metrics");
    return all.lines()
        .filter(line -> line.startsWith("personal_containers_manager_" + name + " "))
        .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow(() -> new LabException("the manager on " + node + " has no metric " + name));
  }

  /**
   * Sends a step to an agent with the certificate of another node's manager, and returns the
   * result.
   */
  public static StepResult sendStep(RealNode sender, RealNode agent, Fence fence, Step step) {
    String request =
        new String(
            AgentMessageCodec.write(new StepRequest.Known(fence, step), StepPayload.NONE),
            StandardCharsets.UTF_8);
    String response =
        sender.output(
            "curl",
            "-s",
            "-m",
            "20",
            "--cacert",
            IDENTITY,
            "--cert",
            IDENTITY,
            "--key",
            IDENTITY,
            "--data-binary",
            request,
            "https://" + agent.name() + ":7671/v1/steps");
    try {
      return AgentMessageCodec.readResult(response.getBytes(StandardCharsets.UTF_8));
    } catch (DecodeException e) {
      throw new LabException("unexpected response from the agent on " + agent + ": " + response, e);
    }
  }
}
