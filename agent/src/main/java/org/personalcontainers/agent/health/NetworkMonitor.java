package org.personalcontainers.agent.health;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** Probes the ports of the other nodes in the background, and answers their probes (ADR 47). */
public final class NetworkMonitor implements Supplier<Fact<NetworkHealth>> {
  static final int PEERS_PER_ROUND = 5;

  /** Failed probes are repeated at every tick. A round starts at every second tick. */
  private static final Duration TICK = Duration.ofSeconds(5);

  private static final int TICKS_PER_ROUND = 2;
  private static final Duration LISTENING_TTL = Duration.ofSeconds(3);
  private static final Duration NFT_TIMEOUT = Duration.ofSeconds(10);

  private final NodeName self;
  private final Supplier<Fact<SortedMap<NodeName, IpAddress>>> hosts;
  private final CommandRunner runner;
  private final Consumer<String> log;
  private final CachedFact<SortedSet<ClusterPort>> listening;
  private final Map<NodeName, PeerProbeHistory> histories = new ConcurrentHashMap<>();
  private final AddressChangeDetector addressChanges;
  private volatile SortedMap<NodeName, InetAddress> nodes = new TreeMap<>();
  private volatile boolean answersUdpProbes;
  private Optional<UdpProbeResponder> responder = Optional.empty();
  private String lastProblem = "";

  /**
   * Creates a monitor.
   *
   * @param hosts the nodes of the cluster, including this one
   */
  public NetworkMonitor(
      NodeName self,
      Path root,
      Supplier<Fact<SortedMap<NodeName, IpAddress>>> hosts,
      CommandRunner runner,
      Consumer<String> log) {
    this.self = self;
    this.hosts = hosts;
    this.runner = runner;
    this.log = log;
    this.addressChanges = new AddressChangeDetector(root, AddressChangeDetector::answersPing);
    this.listening =
        new CachedFact<>(
            LISTENING_TTL, System::nanoTime, () -> Fact.known(ListeningPorts.read(root)));
  }

  @Override
  public Fact<NetworkHealth> get() {
    long now = System.nanoTime();
    List<NetworkHealth.Peer> peers =
        peers().stream()
            .flatMap(peer -> history(peer).report(peer, now).stream())
            .map(peer -> peer.withOtherAddresses(addressChanges.otherAddresses(peer.node())))
            .toList();
    return Fact.known(new NetworkHealth(answersUdpProbes, peers));
  }

  /** Runs until the thread is interrupted. */
  public void run() {
    try {
      for (long tick = 0; ; tick++) {
        long nextTick = System.nanoTime() + TICK.toNanos();
        boolean newRound = tick % TICKS_PER_ROUND == 0;
        if (updateNodes() || newRound) {
          updateResponder();
        }
        List<NodeName> peers = peers();
        List<NodeName> scheduled = newRound ? schedule(peers, tick / TICKS_PER_ROUND) : List.of();
        probe(
                peers.stream()
                    .filter(peer -> scheduled.contains(peer) || history(peer).needsRetry())
                    .toList())
            .forEach((peer, result) -> history(peer).add(result, System.nanoTime()));
        TimeUnit.NANOSECONDS.sleep(nextTick - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the peers that a round probes. */
  static List<NodeName> schedule(List<NodeName> peers, long round) {
    List<NodeName> rotated = new ArrayList<>(peers);
    Collections.rotate(rotated, (int) (-round * PEERS_PER_ROUND));
    return rotated.subList(0, Math.min(PEERS_PER_ROUND, rotated.size()));
  }

  /** Starts after this node, so that the nodes do not all probe the same peers at once. */
  List<NodeName> peers() {
    SortedMap<NodeName, InetAddress> all = nodes;
    List<NodeName> peers = new ArrayList<>(all.tailMap(self).keySet());
    peers.addAll(all.headMap(self).keySet());
    return peers.remove(self) ? peers : List.of();
  }

  Map<NodeName, PortProber.Result> probe(Collection<NodeName> peers) {
    SortedMap<NodeName, InetAddress> addresses = new TreeMap<>(nodes);
    InetAddress own = addresses.get(self);
    addresses.keySet().retainAll(peers);
    if (own == null || addresses.isEmpty()) {
      return Map.of();
    }
    boolean manager = listening().stream().anyMatch(ClusterPort::isForManagersOnly);
    Map<NodeName, PortProber.Result> results = new TreeMap<>();
    PortProber.inParallel(
            addresses.entrySet(),
            peer ->
                PortProber.probe(own, peer.getValue(), history(peer.getKey()).listening(), manager))
        .forEach((peer, result) -> {
          results.put(peer.getKey(), result);
          addressChanges.update(
              peer.getKey(),
              new IpAddress(peer.getValue().getHostAddress()),
              !result.open().isEmpty());
        });
    return results;
  }

  private PeerProbeHistory history(NodeName peer) {
    return histories.computeIfAbsent(peer, _ -> new PeerProbeHistory());
  }

  private SortedSet<ClusterPort> listening() {
    return listening.get().ifKnown().orElseThrow();
  }

  /** Returns whether the nodes have changed. */
  private boolean updateNodes() {
    if (!(hosts.get() instanceof Fact.Known<SortedMap<NodeName, IpAddress>>(var entries))) {
      return false;
    }
    SortedMap<NodeName, InetAddress> current = new TreeMap<>();
    entries.forEach((node, address) -> current.put(node, InetAddress.ofLiteral(address.value())));
    boolean changed = !current.equals(nodes);
    nodes = current;
    histories.keySet().retainAll(current.keySet());
    return changed;
  }

  /** Runs nft only if this node's probe of itself fails, for example after a flush of all rules. */
  private void updateResponder() {
    Optional<InetAddress> address =
        Optional.ofNullable(nodes.get(self)).filter(_ -> nodes.size() > 1);
    try {
      if (responder.isPresent() && !responder.map(r -> r.address().getAddress()).equals(address)) {
        answersUdpProbes = false;
        responder.get().close();
        responder = Optional.empty();
        load(UdpProbeResponder.DELETE_TABLE);
      }
      if (address.isEmpty()) {
        return;
      }
      if (responder.isEmpty()) {
        InetSocketAddress socket = new InetSocketAddress(address.get(), ClusterPort.AGENT.number());
        responder = Optional.of(new UdpProbeResponder(socket, this::received, this::listening));
      }
      if (!answersUdpProbes
          || PortProber.udp(
                  address.get(), new InetSocketAddress(address.get(), ClusterPort.VXLAN.number()))
              .isEmpty()) {
        load(responder.get().rules());
        answersUdpProbes = true;
      }
    } catch (IOException e) {
      answersUdpProbes = false;
      String problem = "cannot answer the UDP probes of other nodes: " + e.getMessage();
      if (!problem.equals(lastProblem)) {
        log.accept(problem);
      }
      lastProblem = problem;
    }
  }

  /** Returns whether the sender of a probe is a node. */
  private boolean received(InetAddress sender) {
    Optional<NodeName> node = nodeAt(sender);
    node.ifPresent(peer -> history(peer).received(System.nanoTime()));
    return node.isPresent();
  }

  /** Returns the name of the node that has the address, or else the address. */
  String nameOf(String address) {
    return nodeAt(InetAddress.ofLiteral(address)).map(NodeName::value).orElse(address);
  }

  private Optional<NodeName> nodeAt(InetAddress address) {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().equals(address))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private void load(String rules) throws IOException {
    runner.run(NFT_TIMEOUT, List.of("nft", "-f", "-"), rules).orThrow("nft");
  }
}
