package org.personalcontainers.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.personalcontainers.agent.join.JoinFileLoader;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.NodeName;

/**
 * The paths that the agent uses and the port that it listens on.
 *
 * @param portNumber the TLS port, or 0 for any free port
 */
public record AgentPaths(Path root, int portNumber) {
  /** Overrides the root directory in tests. */
  private static final String ROOT_PROPERTY = "personal-containers.root";

  /** Overrides the port in tests. */
  private static final String PORT_PROPERTY = "personal-containers.agent-port";

  static AgentPaths fromSystemProperties() {
    return new AgentPaths(
        Path.of(System.getProperty(ROOT_PROPERTY, "/")),
        Integer.getInteger(PORT_PROPERTY, AgentAddress.AGENT_PORT));
  }

  /** Returns false in tests and training runs, which must not change this machine. */
  boolean isRealHost() {
    return root.equals(root.getRoot());
  }

  Path stateDirectory() {
    return root.resolve("var/lib/personal-containers/agent");
  }

  Path fence() {
    return stateDirectory().resolve("fence.json");
  }

  Path revokedKeys() {
    return stateDirectory().resolve("revoked");
  }

  Path socketDirectory() {
    return root.resolve("run/personal-containers");
  }

  public Path socket() {
    return socketDirectory().resolve("agent.sock");
  }

  public Path dockerSocket() {
    return root.resolve("run/docker.sock");
  }

  Path dockerMetricsSocket() {
    return root.resolve("run/docker/metrics.sock");
  }

  /** The directory that the Prometheus container mounts. */
  Path prometheus() {
    return stateDirectory().resolve("prometheus");
  }

  /** The directory that the ingress container mounts. */
  public Path ingress() {
    return socketDirectory().resolve("ingress");
  }

  Path managerSocket() {
    return socketDirectory().resolve("manager.sock");
  }

  /** The symlink that exists while the manager's unit is enabled. */
  Path managerEnabledLink() {
    return root.resolve(
        "etc/systemd/system/multi-user.target.wants/personal-containers-manager.service");
  }

  Path identity() {
    return root.resolve("var/lib/personal-containers/identity");
  }

  /** The file that records which cluster the node belongs to. */
  Path membership() {
    return identity().resolve("membership.json");
  }

  Path machineId() {
    return root.resolve("etc/machine-id");
  }

  JoinFileLoader joinFileLoader() {
    return new JoinFileLoader(
        root.resolve("etc/personal-containers/join.yml"),
        root.resolve("boot/firmware/personal-containers.yml"));
  }

  InetSocketAddress listenAddress() {
    return new InetSocketAddress(portNumber);
  }

  Path groupFile() {
    return root.resolve("etc/group");
  }

  /** Returns the host name without its domain, as it appears in cluster.yml. */
  NodeName readNodeName() throws IOException {
    String host = Files.readString(root.resolve("proc/sys/kernel/hostname")).strip();
    return new NodeName(NodeName.withoutDomain(host));
  }
}
