package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.recovery.ClusterRecovery;
import org.personalcontainers.manager.control.agents.FakeAgents;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.identity.ClusterCa;

/** Damages the real store of a single manager, and rebuilds it from its export. */
class StoreRebuilderTest {
  private static final DocumentName SECRET = new DocumentName("secret/token");
  private static final DocumentContent VALUE = DocumentContent.of("confidential");

  private static final RequestContext LOCAL =
      RequestContext.of(new Caller("root", UserRole.ADMIN, "local"));
  private static final RequestContext REMOTE =
      RequestContext.of(
          new Caller("anna", UserRole.ADMIN, "192.0.2.1", CallerIdentity.Method.TOKEN, "1"));

  @TempDir private Path directory = Path.of("");

  private SingleManagerFixture bootstrapAndStop() throws Exception {
    SingleManagerFixture fixture = new SingleManagerFixture(directory);
    ClusterId id = new ClusterId("test");
    ClusterSpec spec =
        FreshNodes.spec(1)
            .withNodes(
                new TreeMap<>(
                    Map.of(
                        SingleManagerFixture.PI1,
                        NodeSpec.of(SingleManagerFixture.PI1, fixture.address()))));
    try (ClusterLifecycle lifecycle = fixture.start()) {
      lifecycle.bootstrap(
          fixture.address(),
          List.of(
              ClusterStateDocument.write(
                  ClusterState.initial(spec, Ledger.empty(id)), DocumentWrite.ABSENT),
              new DocumentWrite.Put(
                  new DocumentName("authority"),
                  DocumentWrite.ABSENT,
                  DocumentContent.of(ClusterCa.create(id).pem())),
              new DocumentWrite.Put(SECRET, DocumentWrite.ABSENT, VALUE)));
      eventually(
          "the export",
          () -> Files.exists(fixture.paths().raftDirectory().resolve("export/~index.json")));
    }
    return fixture;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm -r log snapshots",
        "rm -r log metadata members addresses",
        "for file in log/*; do head -c 4096 /dev/zero | tr '\\0' '\\377' > $file; done"
      })
  void recoversEncryptedDocumentsFromExport(String damage) throws Exception {
    SingleManagerFixture fixture = bootstrapAndStop();
    Path raft = fixture.paths().raftDirectory();
    assertEquals(
        0, new ProcessBuilder("sh", "-c", damage).directory(raft.toFile()).start().waitFor());

    try (ClusterLifecycle lifecycle = fixture.start()) {
      ApiContext context =
          new ApiContext(lifecycle, InstantSource.system(), fixture.eventLog(), new FakeAgents());
      eventually(
          "the election",
          () -> !lifecycle.isMember() || lifecycle.raftRole() instanceof RaftRole.Leader);
      assertTrue(
          assertThrows(ApiException.class, context::state)
              .error()
              .remedy()
              .contains("pcctl cluster recover"));
      ClusterRecovery recovery =
          new ClusterRecovery(
              context,
              SingleManagerFixture.PI1,
              _ -> BoundedHttpClient.unix(directory.resolve("missing.sock")));
      RecoveryDiagnosis diagnosis = recovery.diagnose(LOCAL);
      assertEquals(RecoveryDiagnosis.Situation.RAFT_LOGS_LOST, diagnosis.situation());
      assertEquals(
          403,
          assertThrows(ApiException.class, () -> recovery.rebuild(REMOTE, diagnosis.confirmation()))
              .status());
      assertRejectsBadConfirmations(recovery, diagnosis);

      recovery.rebuild(LOCAL, diagnosis.confirmation());

      assertEquals(2, context.state().epoch());
      assertEquals(VALUE, Objects.requireNonNull(lifecycle.documents().get(SECRET)).content());
      assertTrue(
          assertThrows(ApiException.class, () -> recovery.diagnose(LOCAL))
              .error()
              .message()
              .startsWith("nothing to recover"));
      eventually("the new export", () -> Files.exists(raft.resolve("export/~index.json")));
      assertTrue(
          Files.readString(raft.resolve("export/secret~token.json"), StandardCharsets.ISO_8859_1)
              .startsWith("encrypted "));
    }
    try (Stream<Path> files = Files.list(fixture.paths().stateDirectory())) {
      assertEquals(
          1,
          files
              .filter(file ->
                  file.toString().contains("raft.before-recovery")
                      && Files.exists(file.resolve("export/cluster.json")))
              .count());
    }
  }

  @Test
  void offersRecoveryIfLeaderWithoutLogIsElectedDuringDiagnosis() {
    ClusterRecovery recovery = electDuringSurvey(FakeClusterAccess::fallBehindExport);

    assertEquals(RecoveryDiagnosis.Situation.RAFT_LOGS_LOST, recovery.diagnose(LOCAL).situation());
  }

  @Test
  void refusesRecoveryIfLeaderWithCompleteLogIsElectedDuringDiagnosis() {
    ClusterRecovery recovery = electDuringSurvey(_ -> {});

    assertEquals(409, assertThrows(ApiException.class, () -> recovery.diagnose(LOCAL)).status());
  }

  private ClusterRecovery electDuringSurvey(Consumer<FakeClusterAccess> afterElection) {
    FakeClusterAccess cluster =
        FakeClusterAccess.of(Path.of("src/test/resources/plans/stack-runs"));
    cluster.write(
        List.of(
            new DocumentWrite.Put(
                new DocumentName("authority"),
                DocumentWrite.ABSENT,
                DocumentContent.of(ClusterCa.create(new ClusterId("test")).pem()))));
    cluster.setRaftMembers(SingleManagerFixture.PI1);
    cluster.damageLog();
    cluster.loseLeader();
    EventLog events = new EventLog(SingleManagerFixture.PI1, InstantSource.system());
    return new ClusterRecovery(
        new ApiContext(cluster, InstantSource.system(), events, new FakeAgents()),
        SingleManagerFixture.PI1,
        _ -> {
          cluster.follow(new MemberId(new NodeName("pi2"), "0123456789abcdef"));
          afterElection.accept(cluster);
          return BoundedHttpClient.unix(directory.resolve("missing.sock"));
        });
  }

  /** Without the new store, a missing Raft directory makes the manager delete its keys. */
  @Test
  void finishesReplacementAfterCrashBetweenRenames() throws Exception {
    SingleManagerFixture fixture = bootstrapAndStop();
    RaftStoreFactory stores = fixture.storeFactory(fixture.identity());
    stores.rebuild(stores.rebuilder().newest(new TreeMap<>()).orElseThrow().documents());
    Files.move(fixture.paths().raftDirectory(), directory.resolve("old"));

    try (ClusterLifecycle lifecycle = fixture.start()) {
      eventually("the documents", () -> lifecycle.documents().containsKey(SECRET));
      assertEquals(VALUE, Objects.requireNonNull(lifecycle.documents().get(SECRET)).content());
    }
  }

  private static void assertRejectsBadConfirmations(
      ClusterRecovery recovery, RecoveryDiagnosis diagnosis) {
    var other =
        new RecoveryDiagnosis.Confirmation(
            diagnosis.situation(), 1, List.of(new NodeName("pi2")), new TreeMap<>(), false);
    var unchecked =
        new RecoveryDiagnosis.Confirmation(
            diagnosis.situation(),
            1,
            List.of(),
            new TreeMap<>(Map.of(new VolumeName("docker"), SurvivingBricks.Outcome.UNKNOWN)),
            false);
    assertTrue(
        assertThrows(ApiException.class, () -> recovery.rebuild(LOCAL, unchecked))
            .error()
            .remedy()
            .contains("--allow-unchecked-volumes"));
    assertEquals(
        409, assertThrows(ApiException.class, () -> recovery.rebuild(LOCAL, other)).status());
  }
}
