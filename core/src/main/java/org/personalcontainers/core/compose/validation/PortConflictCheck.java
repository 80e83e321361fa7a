package org.personalcontainers.core.compose.validation;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.ServicePort.Mode;
import org.personalcontainers.core.compose.ServicePort.Protocol;
import org.personalcontainers.core.compose.ServicePort.Range;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;

/**
 * Rejects ingress ports that are reserved or published twice, because swarm publishes them on every
 * node.
 */
public final class PortConflictCheck {
  private final ComposeDiagnostics diagnostics;
  private final Map<Protocol, NavigableMap<Integer, PublishedPort>> published =
      new EnumMap<>(Protocol.class);

  public PortConflictCheck(ComposeDiagnostics diagnostics) {
    this.diagnostics = diagnostics;
  }

  public ServicePort check(ComposeNode service, ComposeNode node, ServicePort port) {
    if (port.mode() == Mode.INGRESS) {
      port.published()
          .ifPresent(range -> publish(port.protocol(), new PublishedPort(service, node, range)));
    }
    return port;
  }

  public static boolean isReserved(Protocol protocol, Range range) {
    return ReservedPorts.findOverlap(protocol, range).isPresent();
  }

  private void publish(Protocol protocol, PublishedPort next) {
    ReservedPorts.findOverlap(protocol, next.range())
        .ifPresentOrElse(ports -> reject(next, ports), () -> register(protocol, next));
  }

  private void reject(PublishedPort next, ReservedPorts ports) {
    diagnostics.reject(
        next.node().path(),
        next.node().tree(),
        "this port is reserved for " + ports.owner() + " on every node",
        "use another published port, such as 2222:22; or, if the port is free on the service's"
            + " node, use the long syntax with mode: host");
  }

  /** The registered ranges do not overlap, so only the nearest lower one can conflict. */
  private void register(Protocol protocol, PublishedPort next) {
    NavigableMap<Integer, PublishedPort> ranges =
        published.computeIfAbsent(protocol, _ -> new TreeMap<>());
    Optional.ofNullable(ranges.floorEntry(next.range().last()))
        .map(Map.Entry::getValue)
        .filter(earlier -> earlier.range().overlaps(next.range()))
        .ifPresentOrElse(
            earlier -> reject(next, earlier), () -> ranges.put(next.range().first(), next));
  }

  private void reject(PublishedPort next, PublishedPort earlier) {
    diagnostics.reject(
        next.node().path(),
        next.node().tree(),
        "this port is already published by service %s in line %s"
            .formatted(earlier.service().path().last(), earlier.node().tree().position().line()),
        "use another published port, or put both services behind a proxy");
  }

  private record PublishedPort(ComposeNode service, ComposeNode node, Range range) {}

  /**
   * Ports that a daemon on every node needs. If a service published one, swarm would redirect its
   * traffic away from the daemon.
   */
  private record ReservedPorts(Protocol protocol, Range range, String owner) {
    private static final List<ReservedPorts> ALL =
        List.of(
            new ReservedPorts(Protocol.TCP, new Range(22, 22), "SSH"),
            new ReservedPorts(Protocol.TCP, new Range(2377, 2377), "swarm"),
            new ReservedPorts(Protocol.UDP, new Range(4789, 4789), "swarm"),
            new ReservedPorts(Protocol.TCP, new Range(7946, 7946), "swarm"),
            new ReservedPorts(Protocol.UDP, new Range(7946, 7946), "swarm"),
            new ReservedPorts(Protocol.TCP, new Range(7670, 7675), "managers and agents"),
            new ReservedPorts(Protocol.TCP, new Range(24_007, 24_135), "GlusterFS"));

    /** Returns the reserved ports that overlap the published range, if any. */
    static Optional<ReservedPorts> findOverlap(Protocol protocol, Range published) {
      return ALL.stream()
          .filter(ports -> ports.protocol == protocol && ports.range.overlaps(published))
          .findFirst();
    }
  }
}
