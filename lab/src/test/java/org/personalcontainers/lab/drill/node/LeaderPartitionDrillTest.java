package org.personalcontainers.lab.drill.node;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.LabException;

class LeaderPartitionDrillTest {
  @Test
  void allowsOneSlowFailover() {
    new LeaderPartitionDrill.FailoverTimes(List.of(20.9, 12.9, 3.0)).assertWithinTargets();
  }

  @Test
  void rejectsFailoverAboveLimit() {
    assertTrue(failureMessage(3.0, 21.1, 3.0).contains("slowest failover completed after 21.10 s"));
  }

  @Test
  void rejectsMedianAboveTarget() {
    assertTrue(failureMessage(13.1, 3.0, 14.0).contains("median failover completed after 13.10 s"));
  }

  private static String failureMessage(double first, double second, double third) {
    LeaderPartitionDrill.FailoverTimes times =
        new LeaderPartitionDrill.FailoverTimes(List.of(first, second, third));
    return assertThrows(LabException.class, times::assertWithinTargets).getMessage();
  }
}
