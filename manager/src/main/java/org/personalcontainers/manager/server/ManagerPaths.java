package org.personalcontainers.manager.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.personalcontainers.core.value.NodeName;

/** The files and listen addresses of the manager. */
public record ManagerPaths(Path root, ManagerPorts ports) {
  /** A system property that overrides the root directory, for tests. */
  private static final String ROOT_PROPERTY = "personal-containers.root";

  public static ManagerPaths defaults() {
    return new ManagerPaths(
        Path.of(System.getProperty(ROOT_PROPERTY, "/")), ManagerPorts.defaults());
  }

  Path stateDirectory() {
    return root.resolve("var/lib/personal-containers/manager");
  }

  Path identityDirectory() {
    return stateDirectory().resolve("identity");
  }

  Path raftDirectory() {
    return stateDirectory().resolve("raft");
  }

  /** Returns the directory with the code of the ACME client process. */
  Path acmeDirectory() {
    return root.resolve("usr/share/personal-containers/personal-containers-manager/acme");
  }

  /**
   * Kept outside the Raft directory, so that a copy of the store does not include its encryption
   * keys.
   */
  Path keyringFile() {
    return stateDirectory().resolve("vault.json");
  }

  /** Returns the file with the alerts that this manager sent while there was no quorum. */
  Path quorumAlertsFile() {
    return stateDirectory().resolve("quorum-alerts.json");
  }

  Path socketDirectory() {
    return root.resolve("run/personal-containers");
  }

  Path socket() {
    return socketDirectory().resolve("manager.sock");
  }

  Path agentSocket() {
    return socketDirectory().resolve("agent.sock");
  }

  Path groupFile() {
    return root.resolve("etc/group");
  }

  InetSocketAddress apiAddress() {
    return new InetSocketAddress(ports.bindAddress(), ports.api());
  }

  InetSocketAddress raftAddress() {
    return new InetSocketAddress(ports.bindAddress(), ports.raft());
  }

  /** Returns the hostname without its domain, as it appears in cluster.yml. */
  NodeName nodeName() throws IOException {
    String host = Files.readString(root.resolve("proc/sys/kernel/hostname")).strip();
    return new NodeName(NodeName.withoutDomain(host));
  }
}
