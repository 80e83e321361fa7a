package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.cert.ChallengeToken;

/** Serves HTTP-01 challenge responses to ACME servers. */
@FunctionalInterface
public interface ChallengeResponder {
  /**
   * Replaces the set of responses that are served. Idempotent.
   *
   * @param address the address to listen on; empty if there are no responses
   */
  void serve(Optional<String> address, SortedMap<ChallengeToken, String> responses)
      throws IOException;
}
