package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/** Tests which decisions pending nodes receive, and how often. */
class PendingNodesTest {
  private final PendingNodes pendingNodes = new PendingNodes(System::nanoTime);
  private final NodePublicKey pi2 = FakeJoinNetwork.newKey();

  private JoinDecision poll(int connection) throws InterruptedException {
    JoiningNode node = new JoiningNode(new NodeName("pi2"), new IpAddress("192.168.1.12"), "m2");
    Nonce nonce = Nonce.generate(new Random(connection));
    JoinHello hello = new JoinHello(FakeJoinNetwork.HOME, FakeJoinNetwork.KEY.id(), node, nonce);
    JoinProof proof = new JoinProof("00".repeat(32));
    return pendingNodes.poll(
        pi2, new JoinPoll(hello, proof, Optional.empty(), Optional.empty()), Duration.ZERO);
  }

  /** The first response may be lost, and the claim would then last for two minutes. */
  @Test
  void sendsReleaseOncePerConnection() throws Exception {
    Nonce claim = Nonce.generate(new Random(7));
    assertInstanceOf(JoinDecision.Pending.class, poll(1));
    pendingNodes.release(pi2.fingerprint(), claim);
    for (int connection = 1; connection <= 2; connection++) {
      assertEquals(new JoinDecision.Released(claim), poll(connection));
      assertInstanceOf(JoinDecision.Pending.class, poll(connection));
    }
  }
}
