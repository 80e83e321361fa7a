package org.personalcontainers.manager.store.atomix;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The types of request between Raft members, with their timeouts. */
enum RaftRequestType {
  APPEND(2),
  POLL(2),
  VOTE(2),
  CONFIGURE(5),
  INSTALL(5),
  JOIN(10),
  LEAVE(10),
  RECONFIGURE(10),

  /** Sent by a starting member. A TLS handshake can take seconds on a machine that is booting. */
  LAST_ACK(10);

  private final Duration timeout;

  RaftRequestType(int seconds) {
    timeout = Duration.ofSeconds(seconds);
  }

  /** Appends and votes wait for the disk, so a stall that causes no election must not fail them. */
  Duration timeout(Duration electionTimeout) {
    return Collections.max(List.of(timeout, electionTimeout));
  }

  /**
   * Returns the subject, which includes the group name. After quorum is lost permanently, the
   * survivors use a new name, so that returning members cannot communicate with them.
   */
  String subjectIn(String group) {
    return group + "/" + name().toLowerCase(Locale.ROOT);
  }
}
