package org.personalcontainers.core.doctor;

import org.personalcontainers.core.value.IpAddress;

/** The speed of a TCP connection from one node to another. */
public record LinkSpeed(long bitsPerSecond, long roundTripMicros) {
  /** Where a node waits for the connection of one measurement. */
  public record Sender(IpAddress address, int port) {}
}
