package org.personalcontainers.core.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeapLimiterTest {
  @Test
  void returnsMemoryAfterEachBurst() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:-ShrinkHeapInSteps",
                "-Xms8m",
                "-Xmn3m",
                "-Xmx384m",
                "-cp",
                System.getProperty("java.class.path"),
                HeapLimiterTest.class.getName())
            .start();
    try {
      assertTrue(process.waitFor(1, TimeUnit.MINUTES), "the heap has not shrunk");
      assertEquals(0, process.exitValue());
    } finally {
      process.destroyForcibly();
    }
  }

  /** Promotes 100 MB of garbage twice, with 5 MB of live data. */
  public static void main(String[] args) throws InterruptedException {
    Thread.startVirtualThread(HeapLimiter::run);
    byte[][] live = new byte[5_000][];
    for (int burst = 0; burst < 2; burst++) {
      for (int i = 0; i < 100_000; i++) {
        live[i % live.length] = new byte[1_000];
      }
      while (Runtime.getRuntime().totalMemory() > 50_000_000) {
        Thread.sleep(50);
      }
    }
  }
}
