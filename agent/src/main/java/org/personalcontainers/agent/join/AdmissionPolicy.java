package org.personalcontainers.agent.join;

import java.util.Optional;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinTranscript;

/** Decides on join requests. Implementations are thread-safe. */
interface AdmissionPolicy {
  /**
   * Returns the server's proof of the join key, or empty if the key is unknown. Blocks for a few
   * seconds at most.
   */
  Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript) throws InterruptedException;

  /** Verifies the client's proof, then decides. May block for half a minute. */
  JoinDecision decide(JoinPoll poll, JoinTranscript transcript) throws InterruptedException;
}
