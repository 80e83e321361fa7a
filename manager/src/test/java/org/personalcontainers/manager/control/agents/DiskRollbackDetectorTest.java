package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;

/** An agent persists a fence before it reports it, so a lower fence means a rollback. */
class DiskRollbackDetectorTest {
  private static final Fence EARLIER = new Fence(1, 7, 2);
  private static final Fence CURRENT = new Fence(1, 7, 3);

  private final AtomicInteger rollbacks = new AtomicInteger();
  private final DiskRollbackDetector detector =
      new DiskRollbackDetector(rollbacks::incrementAndGet);

  private void report(Optional<Fence> before) {
    detector.check(
        new ObserveResponse(
            "a",
            Optional.of(CURRENT),
            Optional.empty(),
            before,
            FreshNodes.observation(new NodeName("pi1"))));
  }

  @Test
  void detectsFenceLowerThanPreviouslyReported() {
    List.of(EARLIER, CURRENT, CURRENT).forEach(before -> report(Optional.of(before)));
    assertEquals(0, rollbacks.get());
    List.of(EARLIER, CURRENT).forEach(before -> report(Optional.of(before)));
    assertEquals(1, rollbacks.get());
  }

  @Test
  void ignoresResponseWithoutPreviousFence() {
    report(Optional.of(CURRENT));
    report(Optional.empty());
    assertEquals(0, rollbacks.get());
  }
}
