package org.personalcontainers.transport.http;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Limits the connections of a server, in total and per address. Jetty's own limit stops accepting,
 * which would let unauthenticated peers lock out members. Here they are evicted instead.
 */
final class OpenConnections {
  private final ServerLimits limits;
  private final Predicate<RemotePeer> isMember;
  private final List<ServerConnection> open = new CopyOnWriteArrayList<>();

  OpenConnections(ServerLimits limits, Predicate<RemotePeer> isMember) {
    this.limits = limits;
    this.isMember = isMember;
  }

  /** Returns false if a limit is reached. Only the accepting thread calls this. */
  boolean add(ServerConnection connection) {
    Optional<InetAddress> origin = connection.origin();
    long fromOrigin =
        open.stream().filter(other -> !other.isProxy() && other.origin().equals(origin)).count();
    if (origin.isPresent() && fromOrigin >= limits.connectionsPerAddress()) {
      return false;
    }
    if (open.size() >= limits.connections()) {
      selectForEviction(origin).ifPresent(OpenConnections::evict);
    }
    return open.size() < limits.connections() && open.add(connection);
  }

  private static void evict(ServerConnection connection) {
    connection.logRefusal(
        RefusalLog.Reason.CONNECTION_LIMIT, "closed to make room for another client");
    connection.abort();
  }

  /**
   * Selects the oldest unauthenticated connection of the address that has the most. An address can
   * therefore displace only addresses that have more connections than it has. Connections with a
   * token or a session cookie are selected only if there are no anonymous ones.
   */
  private Optional<ServerConnection> selectForEviction(Optional<InetAddress> newOrigin) {
    List<ServerConnection> candidates =
        open.stream().filter(connection -> !isMember.test(connection.peer())).toList();
    boolean allTrusted = candidates.stream().allMatch(ServerConnection::isTrusted);
    Map<Optional<InetAddress>, List<ServerConnection>> unauthenticated =
        candidates.stream()
            .filter(connection -> allTrusted || !connection.isTrusted())
            .collect(
                Collectors.groupingBy(
                    ServerConnection::origin, LinkedHashMap::new, Collectors.toList()));
    int newOriginCount = unauthenticated.getOrDefault(newOrigin, List.of()).size();
    return unauthenticated.values().stream()
        .max(Comparator.comparingInt(List::size))
        .filter(busiest -> busiest.size() > newOriginCount)
        .map(List::getFirst);
  }

  void remove(ServerConnection connection) {
    open.remove(connection);
  }

  int count() {
    return open.size();
  }

  void abort() {
    open.forEach(ServerConnection::abort);
  }
}
