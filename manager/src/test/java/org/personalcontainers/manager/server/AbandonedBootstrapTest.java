package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.membership.ManagerStatus;
import org.personalcontainers.manager.cluster.membership.MemberCommand;
import org.personalcontainers.manager.cluster.membership.RaftPeer;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;

/**
 * A manager whose bootstrap was interrupted is invited by a cluster that was bootstrapped on
 * another node.
 */
final class AbandonedBootstrapTest {
  private static final String OTHER_GROUP = "elsewhere";
  private static final MemberId LEADER = new MemberId(new NodeName("pi2"), "0123456789abcdef");
  private static final DocumentWrite WRITE =
      new DocumentWrite.Put(
          new DocumentName("document"), DocumentWrite.ABSENT, DocumentContent.of("content"));

  private final ClusterCa ca = ClusterCa.create(new ClusterId("other"));
  private final SingleManagerFixture manager;

  AbandonedBootstrapTest(@TempDir Path directory) throws IOException {
    manager = new SingleManagerFixture(directory);
  }

  /** Leaves a store in which only these writes were committed before the power failed. */
  private void crashAfterWriting(DocumentWrite... writes) throws IOException {
    try (DocumentStore store =
        manager.storeFactory(manager.identity()).bootstrap(manager.address()).store()) {
      eventually("it is the leader", () -> store.role() instanceof RaftRole.Leader);
      if (writes.length > 0 && store.role() instanceof RaftRole.Leader(long term)) {
        assertInstanceOf(StoreResult.Committed.class, store.commit(term, List.of(writes)));
      }
    }
  }

  private StoreResult bootstrap(ClusterLifecycle lifecycle)
      throws IOException, InterruptedException {
    return lifecycle.bootstrap(manager.address(), List.of(WRITE));
  }

  private static ManagerStatus execute(ClusterLifecycle lifecycle, MemberCommand.Action action) {
    try {
      return lifecycle.execute(new MemberCommand(SingleManagerFixture.PI1, action));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ManagerStatus invite(ClusterLifecycle lifecycle) {
    PublicKey key = execute(lifecycle, new MemberCommand.Identify()).key().key();
    String name = SingleManagerFixture.PI1.value();
    return execute(
        lifecycle,
        new MemberCommand.Join(
            OTHER_GROUP,
            manager.address(),
            List.of(new RaftPeer(LEADER, new MemberAddress("127.0.0.1", 1))),
            CertificatePemCodec.encode(
                ca.issue(key, CertificateRole.MANAGER, name, ClusterCa.NO_EXPIRY)),
            CertificatePemCodec.encode(ca.certificate()),
            new EncryptionKeyring.Keys(List.of())));
  }

  private boolean staysLeaderWhenInvited(ClusterLifecycle lifecycle) {
    assertNotEquals(Optional.of(OTHER_GROUP), invite(lifecycle).group());
    return lifecycle.raftRole() instanceof RaftRole.Leader;
  }

  @Test
  void replacesEmptyStore() throws Exception {
    crashAfterWriting();
    try (ClusterLifecycle lifecycle = manager.start()) {
      eventually("it is the leader", () -> lifecycle.raftRole() instanceof RaftRole.Leader);
      assertEquals(Optional.of(OTHER_GROUP), invite(lifecycle).group());
      assertTrue(manager.identity().identity().member().isPresent(), "it has its certificate");
    }
  }

  /** Until it is the leader, it has not replayed its log and its store looks empty. */
  @Test
  void keepsNonEmptyStoreWhenInvitedEarly() throws Exception {
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertInstanceOf(StoreResult.Committed.class, bootstrap(lifecycle));
    }
    try (ClusterLifecycle lifecycle = manager.start()) {
      eventually("it is the leader again", () -> staysLeaderWhenInvited(lifecycle));
      assertTrue(staysLeaderWhenInvited(lifecycle));
      assertTrue(lifecycle.documents().containsKey(new DocumentName("document")));
    }
  }

  /** The log is replayed when the manager becomes the leader, not when it starts. */
  @Test
  void issuesMissingCertificateOnBecomingLeader() throws Exception {
    crashAfterWriting(
        new DocumentWrite.Put(
            new DocumentName("authority"), DocumentWrite.ABSENT, DocumentContent.of(ca.pem())));
    assertTrue(manager.identity().identity().member().isEmpty());
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertTrue(lifecycle.awaitLeadership());
      assertTrue(manager.identity().identity().member().isPresent());
    }
  }

  /** A file in place of the log directory simulates a failure such as a full disk. */
  @Test
  void retriesFailedStoreCreation() throws Exception {
    Files.createDirectories(manager.paths().raftDirectory());
    Files.createFile(manager.paths().raftDirectory().resolve("log"));
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertThrows(IOException.class, () -> bootstrap(lifecycle));
      assertInstanceOf(StoreResult.Committed.class, bootstrap(lifecycle));
    }
  }

  @Test
  void resumesBootstrapOnSameNode() throws Exception {
    crashAfterWriting();
    try (ClusterLifecycle lifecycle = manager.start()) {
      assertInstanceOf(StoreResult.Committed.class, bootstrap(lifecycle));
      assertTrue(staysLeaderWhenInvited(lifecycle));
    }
  }
}
