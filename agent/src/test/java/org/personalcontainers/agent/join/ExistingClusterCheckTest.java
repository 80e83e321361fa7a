package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.join.JoinClient.ExistingClusterCheck;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.transport.join.JoinDecision;

/** The system disk of pi1 was replaced, and pi2 is still in their cluster. */
class ExistingClusterCheckTest {
  private static final AgentAddress PI2 = FakeJoinNetwork.contact("pi2");
  private static final JoinDecision REJECTED =
      new JoinDecision.Rejected("run: pcctl node replace pi1", Optional.of(FakeJoinNetwork.HOME));

  @TempDir private Path directory;

  private final AtomicLong nanoClock = new AtomicLong();
  private final ExistingClusterCheck check = new ExistingClusterCheck(nanoClock::get);

  @Test
  void remembersClusterUntilValidityExpires() {
    check.recordDecision(PI2, REJECTED);
    check.recordDecision(
        PI2,
        new JoinDecision.Rejected(
            "the contacted node has no manager available to handle the join request"));
    nanoClock.addAndGet(ExistingClusterCheck.VALIDITY.toNanos() - 1);
    String message = check.conflict().orElseThrow();
    assertTrue(message.startsWith("cluster home already exists"), message);
    assertTrue(message.contains("run: pcctl node replace pi1 (on pi2)"), message);
    nanoClock.incrementAndGet();
    assertEquals(Optional.empty(), check.conflict());
  }

  @Test
  void detectsClusterWhereNodeIsPending() {
    check.recordDecision(
        PI2,
        new JoinDecision.Pending("the join key has expired", Optional.of(FakeJoinNetwork.HOME)));
    assertTrue(check.conflict().isPresent());
  }

  @Test
  void reportsNoConflictUntilAClusterResponds() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 61, 0)) {
      FakeJoinNetwork.Node pi1 = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1", "pi2");
      FakeJoinNetwork.Node pi2 = network.addNode("pi2", FakeJoinNetwork.KEY, "pi1", "pi2");
      pi1.startJoining();
      pi2.startJoining();
      JoinProtocolTest.eventually(
          "both nodes have a join request",
          () -> !pi1.pendingNames().isEmpty() && !pi2.pendingNames().isEmpty());
      assertEquals(Optional.empty(), pi1.client.existingClusterConflict());
      pi2.alwaysDecide(REJECTED);
      JoinProtocolTest.eventually(
          "pi1 detects the cluster", () -> pi1.client.existingClusterConflict().isPresent());
    }
  }
}
