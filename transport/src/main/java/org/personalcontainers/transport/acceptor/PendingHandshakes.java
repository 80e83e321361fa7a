package org.personalcontainers.transport.acceptor;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.LockSupport;

/** The connections that have not completed the TLS handshake. */
final class PendingHandshakes {
  private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(100);

  private final MutualTlsAcceptor.Limits limits;
  private final SequencedMap<Socket, InetAddress> pending = new LinkedHashMap<>();

  PendingHandshakes(MutualTlsAcceptor.Limits limits) {
    this.limits = limits;
  }

  /** A slot that is held until it is closed. */
  interface Slot extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Returns empty if the address has reached its limit, or if all slots are taken and no other
   * address has more.
   */
  synchronized Optional<Slot> register(Socket client) {
    InetAddress address = client.getInetAddress();
    if (countFrom(address) == limits.perAddress() || !ensureCapacity(address)) {
      return Optional.empty();
    }
    pending.put(client, address);
    return Optional.of(() -> unregister(client));
  }

  private int countFrom(InetAddress address) {
    return Collections.frequency(pending.values(), address);
  }

  /**
   * Evicts the oldest connection of the address that has the most, so that a flooding client
   * displaces only other flooding clients.
   */
  private boolean ensureCapacity(InetAddress newAddress) {
    if (pending.size() < limits.total()) {
      return true;
    }
    int max = pending.values().stream().mapToInt(this::countFrom).max().orElse(0);
    if (max <= countFrom(newAddress)) {
      return false;
    }
    Socket evicted =
        pending.entrySet().stream()
            .filter(entry -> countFrom(entry.getValue()) == max)
            .map(Map.Entry::getKey)
            .findFirst()
            .orElseThrow();
    unregister(evicted);
    refuse(evicted, RefusalLog.Reason.CONNECTION_LIMIT, "closed to make room for another client");
    return true;
  }

  private synchronized void unregister(Socket client) {
    pending.remove(client);
  }

  synchronized void closeAll() {
    pending.keySet().forEach(Sockets::closeQuietly);
    pending.clear();
  }

  static void refuse(Socket client, RefusalLog.Reason reason, String detail) {
    RefusalLog.PROCESS.record(
        reason,
        client.getInetAddress().getHostAddress(),
        "port " + client.getLocalPort() + ": " + detail);
    Sockets.closeQuietly(client);
  }

  /**
   * Pauses after a failed accept. Most likely the process is out of file descriptors, or the source
   * is closed.
   */
  static void backOff() {
    LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
  }
}
