package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.transport.identity.ClusterCa;

/** Tests a single manager that has a snapshot but has lost its key file. */
final class MissingEncryptionKeyTest {
  @TempDir private Path directory;
  private SingleManagerFixture manager;

  @BeforeEach
  void setUp() throws IOException {
    manager = new SingleManagerFixture(directory);
  }

  /** Writes enough to trigger a snapshot and compact the log. */
  private void bootstrap(ClusterLifecycle lifecycle) throws IOException, InterruptedException {
    ClusterId cluster = new ClusterId("test");
    ClusterState state = ClusterState.initial(FreshNodes.spec(1), Ledger.empty(cluster));
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(ClusterStateDocument.write(state, DocumentWrite.ABSENT));
    writes.add(
        new DocumentWrite.Put(
            new DocumentName("authority"),
            DocumentWrite.ABSENT,
            DocumentContent.of(ClusterCa.create(cluster).pem())));
    assertInstanceOf(StoreResult.Committed.class, lifecycle.bootstrap(manager.address(), writes));
    for (int i = 0; i < 12; i++) {
      DocumentWrite large =
          new DocumentWrite.Put(
              new DocumentName("large/" + i),
              DocumentWrite.ABSENT,
              DocumentContent.of("x".repeat(100_000)));
      assertInstanceOf(StoreResult.Committed.class, lifecycle.write(List.of(large)));
    }
  }

  private boolean hasSnapshot() throws IOException {
    try (Stream<Path> files = Files.walk(manager.paths().raftDirectory().resolve("snapshots"))) {
      return files.anyMatch(Files::isRegularFile);
    }
  }

  @Test
  void startsWithoutLeadingAndReportsMissingKey() throws Exception {
    try (ClusterLifecycle lifecycle = manager.start()) {
      bootstrap(lifecycle);
      assertEquals(Optional.empty(), lifecycle.missingKey());
    }
    assertTrue(hasSnapshot());
    Path moved = Files.move(manager.paths().keyringFile(), directory.resolve("copy.json"));
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertTrue(lifecycle.missingKey().isPresent(), "the snapshot is loaded at startup");
      assertInstanceOf(RaftRole.NoLeader.class, lifecycle.raftRole());
    }
    Files.move(moved, manager.paths().keyringFile());
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertEquals(Optional.empty(), lifecycle.missingKey());
    }
  }

  @Test
  void deletesKeysWhenStoreIsLost() throws Exception {
    try (ClusterLifecycle lifecycle = manager.start()) {
      bootstrap(lifecycle);
    }
    Files.move(manager.paths().raftDirectory(), directory.resolve("lost"));
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertEquals(Optional.empty(), lifecycle.state());
      assertFalse(Files.exists(manager.paths().keyringFile()));
    }
  }
}
