package org.personalcontainers.manager.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.plan.NodeRemoval;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests removing a node from the cluster. */
class NodeRemovalCheckTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");
  private static final NodeName PI4 = new NodeName("pi4");

  /** The node pi4 was deleted from cluster.yml but not removed with pcctl. */
  private final ApiFixture fixture = ApiFixture.of("node-removed-from-spec");

  @Test
  void removesUnmanagedNodeOnRequest() throws InterruptedException {
    ApplySpecResult dryRunResult =
        read(
            ApplySpecResult.class,
            remove(fixture, RequestTarget.of("/v1/nodes/pi4").with("dry_run", "true")));
    assertEquals(ApplySpecResult.Outcome.DRY_RUN, dryRunResult.outcome());
    assertTrue(
        steps(dryRunResult).stream().anyMatch(step -> step.contains("pi4")),
        dryRunResult.toString());
    assertFalse(isRemoved(fixture));
    assertEquals(
        ApplySpecResult.Outcome.CHANGED,
        read(ApplySpecResult.class, remove(fixture, RequestTarget.of("/v1/nodes/pi4"))).outcome());
    assertTrue(isRemoved(fixture));
  }

  @Test
  void rejectsRemovalUntilNodeHasReleasedItsBlockVolume() throws InterruptedException {
    BlockVolumeName volume = new BlockVolumeName("shop_data");
    RequestTarget target = RequestTarget.of("/v1/nodes/pi4");
    var assigned = new LedgerEntry.BlockAssigned(volume, new StackName("shop"), PI4, 1);
    fixture.cluster().change(StateChangeRequest.writing(assigned));

    assertEquals(409, remove(fixture, target).status());

    var released = new LedgerEntry.BlockReleased(volume, PI4, 1, false);
    fixture.cluster().change(StateChangeRequest.writing(released));
    assertNotEquals(409, remove(fixture, target).status());
  }

  private static List<String> steps(ApplySpecResult specChange) {
    return specChange.plan().steps().stream().map(PlanResponse.Step::text).toList();
  }

  private static boolean isRemoved(ApiFixture fixture) {
    return fixture.cluster().state().orElseThrow().ledger().isRemoved(PI4);
  }

  /** Two nodes have no replicated storage. */
  @Test
  void dryRunWarnsAboutUnreplicatedData() throws InterruptedException {
    ApiFixture two = ApiFixture.of("two-fresh-nodes");
    two.cluster().awaitChange(two.cluster().changes(), Duration.ZERO);
    ApplySpecResult dryRunResult =
        read(
            ApplySpecResult.class,
            remove(two, RequestTarget.of("/v1/nodes/pi2").with("dry_run", "true")));
    assertEquals(
        List.of(PlanSubject.Kind.VOLUME.named("docker")),
        dryRunResult.plan().waiting().stream()
            .filter(wait -> wait.kind() == PlanResponse.Kind.MANUAL_ACTION)
            .map(PlanResponse.Wait::subject)
            .toList());
  }

  /** Otherwise two of three managers could be removed, each check counting on the other. */
  @Test
  void rejectsRemovalUntilPreviousRemovalIsObserved() throws InterruptedException {
    RequestTarget target = RequestTarget.of("/v1/nodes/pi4");
    fixture.cluster().freezeLastPass();
    assertEquals(200, remove(fixture, target).status());
    ServerResponse tooEarly = remove(fixture, target);
    assertEquals(503, tooEarly.status());
    assertEquals("try again in a moment", read(ApiError.class, tooEarly).remedy());
  }

  @Test
  void rejectsRemovalOfRunningNodeWithBrick() throws InterruptedException {
    assertRejected(
        ApiFixture.of("other-managers"),
        "pi3",
        "cannot remove node pi3: it is running and has a brick of volume \"docker\"");
  }

  /** Shutting the node down first, as in a larger cluster, would not help. */
  @Test
  void suggestsReplaceIfVolumeNeedsNode() throws InterruptedException {
    ServerResponse rejected = remove(fixture, RequestTarget.of("/v1/nodes/pi3"));
    assertEquals(409, rejected.status());
    assertEquals(
        ApiError.of(
            ErrorCode.CONFLICT,
            "volume \"docker\" needs more nodes than would remain",
            "add another node, and then run: " + NodeRemoval.replaceCommand(new NodeName("pi3"))),
        read(ApiError.class, rejected));
  }

  /**
   * A volume created as local stays local after a third node joins, even if the spec says
   * replicated.
   */
  @Test
  void removesThirdNodeWithLocalVolumesAndKeepsOtherLines() throws InterruptedException {
    ApiFixture grown = ApiFixture.of("two-fresh-nodes");
    grown.cluster().awaitChange(grown.cluster().changes(), Duration.ZERO);
    String two =
        """
        # our home
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
          pi2: {address: 192.168.1.12}
        """;
    applySpec(grown, two + "  pi3: {address: 192.168.1.13}\n");
    assertEquals(200, remove(grown, RequestTarget.of("/v1/nodes/pi3")).status());
    ClusterState remaining = grown.cluster().state().orElseThrow();
    assertEquals(two, new SpecHistory(grown.cluster().documents()).yaml(remaining));
  }

  @Test
  void keepsStorageTlsAndUpdatesIngressNodes() throws InterruptedException {
    ApiFixture grown = ApiFixture.of("two-fresh-nodes");
    grown.cluster().awaitChange(grown.cluster().changes(), Duration.ZERO);
    applySpec(
        grown,
        """
        # our home
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
          pi2: {address: 192.168.1.12}
          pi3: {address: 192.168.1.13}
        storage: {tls: false}
        ingress: {nodes: [pi1, pi3]}
        """);

    assertEquals(200, remove(grown, RequestTarget.of("/v1/nodes/pi3")).status());

    ClusterState remaining = grown.cluster().state().orElseThrow();
    assertEquals(Optional.of(false), remaining.spec().storage().tls());
    assertEquals(
        new IngressSpec.NodeSelection.Listed(new TreeSet<>(List.of(ApiFixture.PI1))),
        remaining.spec().ingress().nodes());
    assertTrue(
        new SpecHistory(grown.cluster().documents()).yaml(remaining).startsWith("# our home"));
  }

  private static void applySpec(ApiFixture fixture, String yaml) throws InterruptedException {
    long revision = fixture.cluster().state().orElseThrow().ledger().revision();
    byte[] body = JsonCodec.of(SpecRevision.class).write(new SpecRevision(revision, yaml));
    RequestTarget target = RequestTarget.of("/v1/spec");
    ServerRequest request = new ServerRequest("PUT", target.path(), target.query(), body, ANNA);
    assertEquals(200, fixture.api().handle(request).status());
  }

  /** The volume was created, removed from cluster.yml, and deleted with the gluster CLI. */
  @Test
  void removesNodeWithBrickOfDeletedVolume() throws InterruptedException {
    ApiFixture four = ApiFixture.of("fourth-node");
    four.cluster()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(state.with(withVolumeOnPi4(state.ledger()))));
    assertEquals(200, remove(four, RequestTarget.of("/v1/nodes/pi4")).status());
  }

  /** Adds a volume whose only brick is on pi4. */
  private static Ledger withVolumeOnPi4(Ledger ledger) {
    VolumeName films = new VolumeName("films");
    BrickLocation brick =
        new BrickLocation(PI4, new HostPath("/gluster/volumes/films"), 1, new BrickId("films-1"));
    Ledger pending = with(ledger, new LedgerEntry.VolumePending(films, List.of(brick)));
    return with(pending, new LedgerEntry.VolumeCreated(films, new VolumeId("volume-films")));
  }

  private static Ledger with(Ledger ledger, LedgerEntry entry) {
    LedgerWriter.Outcome outcome = LedgerWriter.write(ledger, entry);
    return assertInstanceOf(LedgerWriter.Outcome.Written.class, outcome).ledger();
  }

  @Test
  void rejectsRemovalOfLeader() throws InterruptedException {
    assertRejected("pi1", "cannot remove node pi1: its manager is the current leader");
  }

  @Test
  void rejectsRemovalOfOnlyRaftMember() throws InterruptedException {
    fixture.cluster().setRaftMembers(new NodeName("pi1"));
    assertRejected("pi1", "cannot remove node pi1: it holds the only copy of the cluster state");
  }

  private void assertRejected(String node, String message) throws InterruptedException {
    assertRejected(fixture, node, message);
  }

  private static void assertRejected(ApiFixture fixture, String node, String message)
      throws InterruptedException {
    ServerResponse response = remove(fixture, RequestTarget.of("/v1/nodes/" + node));
    assertEquals(409, response.status());
    assertEquals(message, read(ApiError.class, response).message());
  }

  /** The node was deleted from cluster.yml, and another machine requests to join with its name. */
  @Test
  void suggestsRemovalWhenReplacingNodeNotInSpec() throws InterruptedException {
    DocumentName admission = DocumentName.of("admission", PI4);
    fixture
        .cluster()
        .write(
            List.of(
                new DocumentWrite.Put(admission, DocumentWrite.ABSENT, DocumentContent.of("{}"))));
    RequestTarget target = RequestTarget.of("/v1/nodes/pi4/replace");
    ServerResponse rejected =
        fixture
            .api()
            .handle(new ServerRequest("POST", target.path(), target.query(), new byte[0], ANNA));
    assertEquals(404, rejected.status());
    String remedy = read(ApiError.class, rejected).remedy();
    assertTrue(remedy.endsWith("pcctl node rm pi4"), remedy);
  }

  @Test
  void returnsNotFoundForUnknownNode() throws InterruptedException {
    assertEquals(404, remove(fixture, RequestTarget.of("/v1/nodes/pi7")).status());
  }

  private static ServerResponse remove(ApiFixture fixture, RequestTarget target)
      throws InterruptedException {
    return fixture
        .api()
        .handle(new ServerRequest("DELETE", target.path(), target.query(), new byte[0], ANNA));
  }

  private static <T> T read(Class<T> type, ServerResponse response) {
    return JsonCodec.of(type).read(response.body());
  }
}
