package org.personalcontainers.manager.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * Detects that this machine was booted from a copy of another machine's disk.
 *
 * <p>Agents cannot tell the two managers apart and would follow the one elected last. The clone
 * therefore presents no certificate to agents, from its first connection until its process exits,
 * so that it cannot take over while the original reboots.
 */
final class CloneDetector {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ManagerIdentity identity;
  private final ManagerPaths paths;
  private final Consumer<String> log;
  private final Duration timeout;
  private volatile Optional<String> cloneMessage = Optional.empty();

  CloneDetector(ManagerIdentity identity, ManagerPaths paths, Consumer<String> log) {
    this(identity, paths, log, TIMEOUT);
  }

  /**
   * Creates the detector.
   *
   * @param timeout how long to wait for an agent
   */
  CloneDetector(
      ManagerIdentity identity, ManagerPaths paths, Consumer<String> log, Duration timeout) {
    this.identity = identity;
    this.paths = paths;
    this.log = log;
    this.timeout = timeout;
  }

  /** Returns the agent connector for the manager of this store. */
  AgentConnector connector(DocumentStore store) {
    return AgentConnector.overTls(() -> tls(store), paths.ports().agents());
  }

  /** Called after the TCP connection is established and before anything is sent. */
  private ClusterTls tls(DocumentStore store) {
    return cloneMessage.isPresent()
            || specIfAddressIsNotLocal(store).filter(this::isOriginalRunning).isPresent()
        ? ClusterTls.of(TlsIdentity.selfSigned(identity.node().value()))
        : identity.tls();
  }

  /**
   * Returns this node's spec if this is the only manager and the machine does not have the
   * configured address.
   */
  private Optional<NodeSpec> specIfAddressIsNotLocal(DocumentStore store) {
    return store.members().size() > 1
        ? Optional.empty()
        : ClusterStateDocument.of(store)
            .flatMap(state -> state.spec().node(identity.node()))
            .filter(node -> !isLocal(InetAddress.ofLiteral(node.address().value())));
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  /**
   * Compares the agent at the configured address with the local one, because a router can forward
   * that address to this machine. No response from that address means no clone. If the local agent
   * does not respond, for example while starting, the next connection checks again.
   */
  private boolean isOriginalRunning(NodeSpec node) {
    Optional<String> remoteId =
        fetchInstanceId(
            AgentConnector.overTls(identity::tls, paths.ports().agents()).connect(node));
    if (remoteId.isEmpty()) {
      return false;
    }
    Optional<String> localId = fetchInstanceId(BoundedHttpClient.unix(paths.agentSocket()));
    if (localId.isPresent() && !localId.equals(remoteId)) {
      reportClone(node);
    }
    return !localId.equals(remoteId);
  }

  private Optional<String> fetchInstanceId(BoundedHttpClient agent) {
    try (agent) {
      return Optional.of(agent.send(AgentEndpoints.GET_NODE.call(), timeout).instanceId());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private synchronized void reportClone(NodeSpec node) {
    if (cloneMessage.isEmpty()) {
      String message =
          """
          this machine is a clone of node %s, which is running at %s, so its manager is disabled; \
          see "Cloned disks" in docs/troubleshooting.md\
          """
              .formatted(node.name(), node.address());
      cloneMessage = Optional.of(message);
      log.accept(message);
    }
  }

  /**
   * Rejects API requests on a clone, because changes would have no effect and its state is stale.
   */
  RequestHandler guard(RequestHandler api) {
    return request ->
        cloneMessage.isPresent()
            ? ServerResponse.error(ErrorCode.CONFLICT, cloneMessage.get())
            : api.handle(request);
  }
}
