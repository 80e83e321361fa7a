package org.personalcontainers.cli.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationProgress;

class BackupProgressTextTest {
  private final BackupProgressText text = new BackupProgressText();

  private String status(String phase, long gibibytes, int minute) {
    var item =
        new OperationList.Item(
            new OperationId("1"),
            OperationList.Kind.BACK_UP,
            "back up",
            Optional.empty(),
            Operation.State.RUNNING,
            "anna",
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.of(new OperationProgress(phase, gibibytes << 30, 10L << 30)),
            Optional.empty(),
            true,
            List.of(),
            "",
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty());
    return text.status(item, Duration.ofMinutes(minute));
  }

  @Test
  void estimatesTimeFromRateOfCurrentPart() {
    assertEquals("photos: 1.00 GiB of 10.00 GiB", status("photos", 1, 0));
    assertEquals("photos: 2.00 GiB of 10.00 GiB, 16m left", status("photos", 2, 2));
    assertEquals("films: 5.00 GiB of 10.00 GiB", status("films", 5, 3));
    assertEquals("films: 6.00 GiB of 10.00 GiB, 4m left", status("films", 6, 4));
  }
}
