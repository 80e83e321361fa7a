package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

class ClusterLifecycleTest {
  private static final DocumentWrite NOTE =
      new DocumentWrite.Put(new DocumentName("note"), DocumentWrite.ABSENT, DocumentContent.of(""));

  /** Sets the field directly, because a real reset is too slow to hit the race. */
  @Test
  void waitsForChangeWhileStoreIsDiscarded(@TempDir Path directory) throws Exception {
    SingleManagerFixture fixture = new SingleManagerFixture(directory);
    VarHandle runtime =
        MethodHandles.privateLookupIn(ClusterLifecycle.class, MethodHandles.lookup())
            .findVarHandle(ClusterLifecycle.class, "runtime", Optional.class);
    try (ClusterLifecycle lifecycle = fixture.start()) {
      lifecycle.bootstrap(fixture.address(), List.of(NOTE));
      Object running = runtime.getVolatile(lifecycle);
      AtomicBoolean done = new AtomicBoolean();
      Thread resets =
          Thread.ofPlatform()
              .start(() -> {
                while (!done.get()) {
                  runtime.setVolatile(lifecycle, Optional.empty());
                  runtime.setVolatile(lifecycle, running);
                }
              });
      try {
        for (int i = 0; i < 2_000_000; i++) {
          lifecycle.awaitChange(-1, Duration.ZERO);
        }
      } finally {
        done.set(true);
        resets.join();
      }
    }
  }

  @Test
  void storesSchemaVersionAndKeepsEventsAcrossRestart(@TempDir Path directory) throws Exception {
    SingleManagerFixture fixture = new SingleManagerFixture(directory);
    Object first;
    try (ClusterLifecycle lifecycle = fixture.start()) {
      lifecycle.bootstrap(fixture.address(), List.of(NOTE));
      eventually("an event is stored", () -> !fixture.eventLog().list().events().isEmpty());
      first = fixture.eventLog().list().events().getFirst();
    }
    try (ClusterLifecycle lifecycle = fixture.start()) {
      eventually("the events are read", () -> !fixture.eventLog().list().events().isEmpty());
      assertEquals(first, fixture.eventLog().list().events().getFirst());
      assertTrue(lifecycle.documents().containsKey(new DocumentName("schema")));
    }
  }
}
