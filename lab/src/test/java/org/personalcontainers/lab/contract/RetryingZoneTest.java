package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.acme.dns.ChallengeRecord;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.core.value.DomainName;

/** Retries cover a short outage of the name server, but not a permanent one. */
class RetryingZoneTest {
  private static final ChallengeRecord CHALLENGE =
      new ChallengeRecord(new DomainName("lab.test"), "text");

  /** Times out a given number of times before it responds. */
  private static final class FlakyZone implements WritableZone {
    private final List<String> completed = new ArrayList<>();
    private int timeouts;

    FlakyZone(int timeouts) {
      this.timeouts = timeouts;
    }

    private void respond(String operation) throws IOException {
      if (timeouts > 0) {
        timeouts--;
        throw new IOException("timed out");
      }
      completed.add(operation);
    }

    @Override
    public void add(ChallengeRecord challenge) throws IOException {
      respond("put");
    }

    @Override
    public void remove(ChallengeRecord challenge) throws IOException {
      respond("take");
    }

    @Override
    public List<String> read(String name, RecordType type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void write(String name, RecordType type, String value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isPropagated(ChallengeRecord challenge) throws IOException {
      respond("shows");
      return true;
    }
  }

  @Test
  void retriesTimeoutsWithoutRepeatingCompletedCalls() throws Exception {
    FlakyZone flaky = new FlakyZone(2);
    WritableZone zone = new RetryingZone(flaky);
    zone.add(CHALLENGE);
    assertTrue(zone.isPropagated(CHALLENGE));
    flaky.timeouts = 1;
    zone.remove(CHALLENGE);
    assertEquals(List.of("put", "shows", "take"), flaky.completed);
  }

  @Test
  void failsWhenServerNeverResponds() {
    WritableZone zone = new RetryingZone(new FlakyZone(Integer.MAX_VALUE));
    assertThrows(IOException.class, () -> zone.add(CHALLENGE));
  }
}
