package org.personalcontainers.lab.drill.harness;

import java.util.List;
import org.personalcontainers.lab.real.LabException;

/**
 * The revision numbers of one writer in the order of acknowledgment. The number of a lost revision
 * is assigned again, so a loss is visible even after later writes.
 */
record AcknowledgedRevisions(List<Long> numbers) {
  AcknowledgedRevisions {
    numbers = List.copyOf(numbers);
  }

  /**
   * Gaps are allowed, because there are other writers and an unacknowledged write may have been
   * committed.
   */
  void assertIncreasing() {
    for (int index = 1; index < numbers.size(); index++) {
      long before = numbers.get(index - 1);
      long next = numbers.get(index);
      if (next <= before) {
        throw new LabException(
            "revision "
                + before
                + " was acknowledged but lost: "
                + next
                + " was assigned after it; to list the remaining revisions, run: pcctl cluster"
                + " history");
      }
    }
  }
}
