package org.personalcontainers.transport.http;

import java.time.Duration;

/**
 * The limits of a server. They bound its memory use for any input.
 *
 * @param connections the total; further connections are closed immediately
 * @param connectionsPerAddress the limit per network address; it does not apply to Unix sockets
 * @param headBytes the size of the request line and headers
 * @param bodyBytes the size of one body
 * @param unauthenticatedBodyBytes the size of one body from a peer that is not a member
 * @param totalBodyBytes the total size of all bodies in progress from members; other peers share an
 *     additional quarter of it
 * @param handshake the time from connecting to identifying the peer
 * @param idle the time between requests
 * @param request the time from the first to the last byte of a request
 * @param response the time for the client to read the response, or one write of a stream
 */
public record ServerLimits(
    int connections,
    int connectionsPerAddress,
    int headBytes,
    int bodyBytes,
    int unauthenticatedBodyBytes,
    int totalBodyBytes,
    Duration handshake,
    Duration idle,
    Duration request,
    Duration response) {

  /** One incoming and one outgoing TLS record, each with its plaintext. */
  private static final int TLS_BUFFERS = 4 * 20 * 1024;

  public ServerLimits {
    if (connections < 1 || connectionsPerAddress < 1 || headBytes < 64) {
      throw new IllegalArgumentException("the limits must allow at least one small request");
    }
    if (unauthenticatedBodyBytes > unauthenticatedShare(totalBodyBytes)
        || bodyBytes > totalBodyBytes) {
      throw new IllegalArgumentException("the limit for one body exceeds the limit for all bodies");
    }
  }

  static int unauthenticatedShare(int totalBodyBytes) {
    return totalBodyBytes / 4;
  }

  /** Returns the limit for streamed responses, which leaves most connections for requests. */
  int streams() {
    return Math.max(1, connections / 4);
  }

  /** Returns limits for a daemon with a 32 MB heap. */
  public static ServerLimits forDaemon() {
    return new ServerLimits(
        64,
        16,
        8 * 1024,
        1 << 20,
        256 * 1024,
        4 << 20,
        Duration.ofSeconds(10),
        Duration.ofSeconds(90),
        Duration.ofSeconds(15),
        Duration.ofSeconds(15));
  }

  /**
   * Returns limits for a port that browsers use. Each opens six connections, several can share an
   * address, and they also send the cookies of other apps on the same host or domain.
   */
  public ServerLimits withBrowsers() {
    return new ServerLimits(
        connections,
        2 * connectionsPerAddress,
        2 * headBytes,
        bodyBytes,
        unauthenticatedBodyBytes,
        totalBodyBytes,
        handshake,
        idle,
        request,
        response);
  }

  /**
   * Returns the calculated maximum memory of all connections: buffers, heads, TLS records and
   * bodies, which a handler typically copies once.
   */
  public long maxMemoryBytes() {
    long perConnection = 4L * headBytes + TLS_BUFFERS;
    long bodies = (long) totalBodyBytes + unauthenticatedShare(totalBodyBytes);
    return connections * perConnection + 2 * bodies;
  }
}
