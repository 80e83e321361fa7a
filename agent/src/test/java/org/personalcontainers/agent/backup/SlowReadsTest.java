package org.personalcontainers.agent.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.http.AgentErrorException;

class SlowReadsTest {
  private static final Duration LIFETIME = Duration.ofMinutes(1);

  @Test
  void keepsOnlyResultOfSlowRead() throws IOException, InterruptedException {
    SlowReads reads = new SlowReads(Duration.ofSeconds(1));
    Semaphore server = new Semaphore(0);
    AtomicInteger started = new AtomicInteger();
    Callable<Integer> read =
        () -> {
          int number = started.incrementAndGet();
          server.acquire();
          return number;
        };

    AgentErrorException first =
        assertThrows(AgentErrorException.class, () -> reads.await("list", LIFETIME, read));
    server.release(3);

    assertEquals(ErrorCode.IN_PROGRESS, first.error().code());
    assertEquals(1, reads.await("list", LIFETIME, read));
    assertEquals(1, reads.await("list", LIFETIME, read));
    assertEquals(2, reads.await("other", LIFETIME, read));
    assertEquals(3, reads.await("other", LIFETIME, read));
  }
}
