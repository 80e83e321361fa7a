package org.personalcontainers.manager.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Function;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.manager.control.agents.AgentConnector;

/**
 * The ports of managers and agents, which are the same on every node.
 *
 * @param bindAddress the manager's bind address; the wildcard address, except in the AOT training
 *     run
 * @param peer the port of the manager peer group
 * @param agents maps a node's address to that of its agent
 */
public record ManagerPorts(
    InetAddress bindAddress,
    int api,
    int peer,
    int raft,
    Function<IpAddress, InetSocketAddress> agents) {
  private static final int API = 7670;
  private static final int PEER = 7672;
  private static final int RAFT = 7673;

  public static ManagerPorts defaults() {
    InetAddress wildcard = new InetSocketAddress(0).getAddress();
    return new ManagerPorts(wildcard, API, PEER, RAFT, AgentConnector::defaultAddress);
  }
}
