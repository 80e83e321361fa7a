package org.personalcontainers.lab.drill.harness;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.LabException;

class AcknowledgedRevisionsTest {
  @Test
  void detectsLostRevisionDespiteLaterWrites() {
    for (List<Long> numbers : List.of(List.of(7L, 8L, 8L, 9L), List.of(6L, 8L, 7L, 9L))) {
      LabException lost =
          assertThrows(LabException.class, new AcknowledgedRevisions(numbers)::assertIncreasing);
      assertTrue(lost.getMessage().startsWith("revision 8 was acknowledged but lost"));
    }
  }

  @Test
  void allowsGaps() {
    new AcknowledgedRevisions(List.of()).assertIncreasing();
    new AcknowledgedRevisions(List.of(7L, 8L, 11L, 12L)).assertIncreasing();
  }
}
