package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.agent.docker.IngressContainer;
import org.personalcontainers.agent.network.HostAddresses;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/**
 * Forwards the internal entry point from the node's private addresses to the ingress container.
 * Swarm does not publish that port, so nothing listens on it while the agent is not running.
 * Thread-safe.
 */
public final class InternalIngressForwarder {
  /** Empty once the entry point is removed. Absent if it was never configured. */
  private static final String SAVED = "/var/lib/personal-containers/agent/internal-ingress.json";

  private static final JsonCodec<InternalIngress> CODEC = JsonCodec.stored(InternalIngress.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Keeps other machines from routing to the container's own address through this node. The table
   * stays when the entry point is removed, because internal apps may still be running.
   */
  private static final String RULES =
      """
      table inet personal_containers_ingress
      delete table inet personal_containers_ingress
      table inet personal_containers_ingress {
        chain forward {
          type filter hook forward priority filter - 5; policy accept;
          ct status dnat accept
          oifname "docker_gwbridge" tcp dport %d ct direction original drop
        }
      }
      """
          .formatted(InternalIngress.CONTAINER_PORT);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final IngressContainer container;
  private final SortedMap<IpAddress, TcpForwarder> listeners = new TreeMap<>();
  private volatile Optional<InternalIngressStatus> status = Optional.empty();

  public InternalIngressForwarder(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
    this.container = new IngressContainer(files.resolve("/run/docker.sock"));
  }

  public Optional<InternalIngressStatus> observe() {
    return status;
  }

  public synchronized void configure(Optional<InternalIngress> config) throws IOException {
    if (!config.equals(status.map(InternalIngressStatus::config))) {
      files.write(
          SAVED,
          config
              .map(CODEC::write)
              .map(json -> new String(json, StandardCharsets.UTF_8))
              .orElse(""));
      restore();
    }
  }

  /** Applies the saved configuration, so that the entry point works without a manager. */
  public synchronized void restore() throws IOException {
    Optional<String> saved = files.read(SAVED);
    if (saved.isEmpty()) {
      return;
    }
    listeners.values().forEach(TcpForwarder::close);
    listeners.clear();
    runner.runChecked(TIMEOUT, List.of("nft", "-f", "-"), RULES);
    try {
      status =
          saved
              .filter(json -> !json.isEmpty())
              .map(json -> listen(CODEC.read(json.getBytes(StandardCharsets.UTF_8))));
    } catch (DecodeException e) {
      throw new IOException("cannot read " + SAVED + ": " + e.getMessage(), e);
    }
  }

  /** Follows the node's addresses, and returns whether the status changed. */
  public synchronized boolean refresh() {
    Optional<InternalIngressStatus> before = status;
    status = before.map(current -> listen(current.config()));
    return !status.equals(before);
  }

  private InternalIngressStatus listen(InternalIngress config) {
    Optional<String> problem = Optional.empty();
    try {
      Set<IpAddress> addresses = HostAddresses.within(config.addresses());
      listeners.forEach((address, listener) -> {
        if (!addresses.contains(address)) {
          listener.close();
        }
      });
      listeners.values().removeIf(listener -> !listener.isOpen());
      for (IpAddress address : addresses) {
        if (!listeners.containsKey(address)) {
          listeners.put(address, open(InetAddress.ofLiteral(address.value()), config));
        }
      }
    } catch (IOException e) {
      problem = Optional.of(String.valueOf(e.getMessage()));
    }
    return new InternalIngressStatus(config, new TreeSet<>(listeners.keySet()), problem);
  }

  private TcpForwarder open(InetAddress address, InternalIngress config) throws IOException {
    return new TcpForwarder(
        new InetSocketAddress(address, config.port()),
        client -> isAllowed(client, address, config.addresses()),
        container::internalEntryPoint);
  }

  /**
   * Binding to a private address is not enough. A cloud provider or a router can forward public
   * traffic to it, and Linux accepts packets for an address on every interface. So the client must
   * have a private address, and must be on the listener's network, in a VPN or on this node.
   */
  private static boolean isAllowed(InetAddress client, InetAddress listener, Subnet addresses) {
    if (!InternalIngress.isPrivate(HostAddresses.of(client))) {
      return false;
    }
    try (DatagramSocket route = new DatagramSocket()) {
      // Sends nothing, but makes the kernel select the local address that leads to the client.
      route.connect(new InetSocketAddress(client, InternalIngress.CONTAINER_PORT));
      if (addresses.contains(HostAddresses.of(route.getLocalAddress()))) {
        return true;
      }
      NetworkInterface via = NetworkInterface.getByInetAddress(route.getLocalAddress());
      return via != null
          && (via.isPointToPoint()
              || HostAddresses.isContainerInterface(via.getName())
              || via.inetAddresses().anyMatch(listener::equals));
    } catch (SocketException e) {
      return false;
    }
  }
}
