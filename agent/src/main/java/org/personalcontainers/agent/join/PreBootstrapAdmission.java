package org.personalcontainers.agent.join;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;

/**
 * The admission policy before a cluster exists: nodes with the same join.yml become pending, and
 * none is admitted.
 */
record PreBootstrapAdmission(JoinFile joinFile, PendingNodes pendingNodes, Duration pollTimeout)
    implements AdmissionPolicy {
  @Override
  public Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript) {
    JoinProof proof = transcript.proof(joinFile.key(), JoinSide.SERVER);
    return matchesJoinFile(hello) ? Optional.of(proof) : Optional.empty();
  }

  private boolean matchesJoinFile(JoinHello hello) {
    return hello.key().equals(joinFile.key().id()) && hello.cluster().equals(joinFile.cluster());
  }

  /** Never reports what was wrong, so that a client without the key learns nothing. */
  @Override
  public JoinDecision decide(JoinPoll poll, JoinTranscript transcript) throws InterruptedException {
    JoinProof expected = transcript.proof(joinFile.key(), JoinSide.CLIENT);
    return matchesJoinFile(poll.hello()) && expected.equals(poll.proof())
        ? pendingNodes.poll(transcript.clientKey(), poll, pollTimeout)
        : JoinServer.INVALID_PROOF;
  }
}
