package org.personalcontainers.transport.acceptor;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Counts and logs refused connections, joins and requests. Every refusal is counted. In one minute,
 * each reason is logged once per peer and for at most five peers, so that a flood cannot fill the
 * journal. Thread-safe.
 */
public final class RefusalLog {
  /** All listeners of a daemon share one journal and one set of metrics. */
  public static final RefusalLog PROCESS = new RefusalLog(System::nanoTime);

  static final int MAX_PEERS = 5;
  static final Duration WINDOW = Duration.ofMinutes(1);
  private static final int MAX_DETAIL_LENGTH = 240;

  /** The cause of a refusal. */
  public enum Reason {
    CONNECTION_LIMIT("connection"),
    TLS_HANDSHAKE("connection"),
    TIMEOUT("connection"),
    INVALID_REQUEST("request"),
    OVERLOADED("request"),
    UNAUTHENTICATED("request"),
    FORBIDDEN("request"),
    RATE_LIMITED("request"),
    JOIN("join request");

    private final String subject;

    Reason(String subject) {
      this.subject = subject;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final class Tally {
    final Set<String> loggedPeers = new HashSet<>();
    long windowStart;
    long total;
    long suppressed;
  }

  private final LongSupplier nanos;
  private final Map<Reason, Tally> tallies = new EnumMap<>(Reason.class);
  private volatile Consumer<String> output = _ -> {};

  RefusalLog(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Sets the destination of the log lines. Until then, refusals are only counted. */
  public void logTo(Consumer<String> log) {
    output = log;
  }

  /**
   * Records a refusal.
   *
   * @param peer the peer's IP address, or its user on a Unix socket
   * @param detail can contain text that the peer sent
   */
  public void record(Reason reason, String peer, String detail) {
    long suppressed;
    synchronized (this) {
      Tally tally = tally(reason);
      tally.total++;
      long now = nanos.getAsLong();
      if (tally.loggedPeers.isEmpty() || now - tally.windowStart >= WINDOW.toNanos()) {
        tally.loggedPeers.clear();
        tally.windowStart = now;
      }
      if (tally.loggedPeers.size() == MAX_PEERS || !tally.loggedPeers.add(peer)) {
        tally.suppressed++;
        return;
      }
      suppressed = tally.suppressed;
      tally.suppressed = 0;
    }
    output.accept(
        "refused %s from %s (%s): %s%s"
            .formatted(
                reason.subject,
                printable(peer),
                reason.label(),
                printable(detail),
                suppressed == 0 ? "" : "; " + suppressed + " earlier refusals were not logged"));
  }

  public synchronized long count(Reason reason) {
    return tally(reason).total;
  }

  private Tally tally(Reason reason) {
    return tallies.computeIfAbsent(reason, _ -> new Tally());
  }

  /** Keeps printable ASCII only, so that a peer cannot forge lines or control a terminal. */
  private static String printable(String text) {
    return text.substring(0, Math.min(text.length(), MAX_DETAIL_LENGTH)).replaceAll("[^ -~]", "?");
  }
}
