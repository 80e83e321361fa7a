package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.history.LabeledSpecs;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the API's requests and responses without a socket. */
class ManagerApiTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");

  private final ApiFixture fixture = ApiFixture.of("nothing-to-do");
  private ManagerApi api = fixture.api();

  @Test
  void unchangedSpecWritesNothing() throws InterruptedException {
    SpecRevision revision = spec();
    long before = fixture.cluster().changes();
    ApplySpecResult specChange = applySpec(revision);
    assertEquals(ApplySpecResult.Outcome.UNCHANGED, specChange.outcome());
    assertEquals(revision.revision(), specChange.revision());
    assertEquals(before, fixture.cluster().changes());
  }

  @Test
  void appliesSpecWithCommentsAndAuthorAfterDryRun() throws InterruptedException {
    SpecRevision old = spec();
    SpecRevision updated = new SpecRevision(old.revision(), "# mine\n" + withLabel(old.yaml()));
    ApplySpecResult dryRunResult = read(ApplySpecResult.class, put("/v1/spec", "dry_run", updated));
    assertEquals(ApplySpecResult.Outcome.DRY_RUN, dryRunResult.outcome());
    assertTrue(dryRunResult.diff().startsWith("+ # mine\n"), dryRunResult.diff());
    assertEquals(old, spec());

    ApplySpecResult specChange = applySpec(updated);
    assertEquals(ApplySpecResult.Outcome.CHANGED, specChange.outcome());
    assertEquals(old.revision() + 1, specChange.revision());
    assertEquals(new SpecRevision(old.revision() + 1, updated.yaml()), spec());
    RevisionList.Entry entry = read(RevisionList.class, get("/v1/history")).revisions().getFirst();
    assertEquals(old.revision() + 1, entry.revision());
    assertEquals("anna", entry.by());
    assertEquals(dryRunResult.diff(), revision(entry.revision()).diff());
  }

  @Test
  void concurrentEditGetsConflictWithDiff() throws InterruptedException {
    SpecRevision old = spec();
    applySpec(new SpecRevision(old.revision(), "# first\n" + old.yaml()));
    ServerResponse response =
        put("/v1/spec", "", new SpecRevision(old.revision(), "# second\n" + old.yaml()));
    assertEquals(409, response.status());
    ApiError.Conflict newer = read(ApiError.class, response).conflict().orElseThrow();
    assertEquals(old.revision() + 1, newer.revision());
    assertEquals("anna", newer.by());
    assertTrue(newer.diff().contains("+ # first"), newer.diff());
    assertTrue(spec().yaml().startsWith("# first"), spec().yaml());
  }

  @Test
  void invalidSpecReportsAllProblemsAndChangesNothing() throws InterruptedException {
    SpecRevision old = spec();
    String bad = "clustre: home\nnodes: {pi1: {address: nowhere}}\n";
    ServerResponse response = put("/v1/spec", "", new SpecRevision(old.revision(), bad));
    assertEquals(422, response.status());
    List<String> problems = read(ApiError.class, response).problems();
    assertTrue(problems.size() >= 2, problems.toString());
    assertTrue(problems.getFirst().startsWith("cluster.yml:1:1: clustre: "), problems.toString());
    assertEquals(old, spec());
  }

  @Test
  void rollbackAppliesOldTextAsNewRevision() throws InterruptedException {
    SpecRevision old = spec();
    applySpec(new SpecRevision(old.revision(), "# first\n" + old.yaml()));
    applySpec(new SpecRevision(old.revision() + 1, "# second\n" + old.yaml()));
    byte[] body =
        JsonCodec.of(RevisionList.RollbackTarget.class)
            .write(new RevisionList.RollbackTarget(old.revision() + 1, old.revision() + 2));
    ApplySpecResult specChange =
        read(ApplySpecResult.class, call("POST", RequestTarget.of("/v1/rollback"), body));
    assertEquals(old.revision() + 3, specChange.revision());
    assertTrue(spec().yaml().startsWith("# first"), spec().yaml());
    assertEquals(
        "rollback to " + (old.revision() + 1), revision(specChange.revision()).entry().reason());
  }

  @Test
  void keepsLastHundredRevisions() throws InterruptedException {
    SpecRevision old = spec();
    for (long revision = 1; revision <= 102; revision++) {
      applySpec(new SpecRevision(revision, "# " + revision + "\n" + old.yaml()));
    }
    List<RevisionList.Entry> entries = read(RevisionList.class, get("/v1/history")).revisions();
    assertEquals(100, entries.size());
    assertEquals(103, entries.getFirst().revision());
    assertEquals(404, get("/v1/history/3").status());
  }

  @Test
  void previewsOtherFileWithoutWriting() throws InterruptedException {
    byte[] body =
        JsonCodec.of(PlanResponse.Request.class)
            .write(new PlanResponse.Request(Optional.of(withLabel(spec().yaml()))));
    long before = fixture.cluster().changes();
    PlanResponse plan = read(PlanResponse.class, call("POST", RequestTarget.of("/v1/plan"), body));
    assertTrue(
        plan.steps().stream().anyMatch(step -> step.text().contains("set labels of pi2")),
        plan.steps().toString());
    assertEquals(before, fixture.cluster().changes());
  }

  @Test
  void planOfConvergedClusterIsEmpty() throws InterruptedException {
    ServerResponse response =
        call("POST", RequestTarget.of("/v1/plan"), "{}".getBytes(StandardCharsets.UTF_8));
    String json = new String(response.body(), StandardCharsets.UTF_8);
    assertTrue(json.contains("\"steps\":[],\"waiting\":[]"), json);
  }

  @Test
  void labelEditsOnlyThatNodesLines() throws InterruptedException {
    SpecRevision old = spec();
    applySpec(new SpecRevision(old.revision(), "# keep me\n" + old.yaml()));
    byte[] labels = "{\"set\":{\"media\":\"yes\"},\"remove\":[]}".getBytes(StandardCharsets.UTF_8);
    ApplySpecResult specChange =
        read(ApplySpecResult.class, call("POST", RequestTarget.of("/v1/nodes/pi2/label"), labels));
    assertTrue(specChange.diff().contains("+   pi2: {address: "), specChange.diff());
    assertTrue(specChange.diff().contains("media: \"yes\""), specChange.diff());
    assertTrue(spec().yaml().startsWith("# keep me\n"), spec().yaml());
    assertEquals(
        specChange.revision(),
        read(ApplySpecResult.class, call("POST", RequestTarget.of("/v1/nodes/pi2/label"), labels))
            .revision());
  }

  @Test
  void drainsNodeOnlyIfSafe() throws InterruptedException {
    ApplySpecResult drained =
        read(
            ApplySpecResult.class,
            call("POST", RequestTarget.of("/v1/nodes/pi3/drain"), new byte[0]));
    assertEquals(ApplySpecResult.Outcome.CHANGED, drained.outcome());
    api = ApiFixture.of("no-leader").api();
    ServerResponse rejected = call("POST", RequestTarget.of("/v1/nodes/pi1/drain"), new byte[0]);
    assertEquals(409, rejected.status());
    assertTrue(
        read(ApiError.class, rejected)
            .message()
            .startsWith("cannot drain node pi1: no swarm manager is reachable"));
  }

  @Test
  void approvesPendingApproval() throws InterruptedException {
    ApiFixture failedBrick = ApiFixture.of("brick-disk-not-mounted");
    api = failedBrick.api();
    List<ApprovalList.Approval> pendingApprovals =
        read(ApprovalList.class, get("/v1/approvals")).approvals();
    assertFalse(pendingApprovals.isEmpty(), "the scenario has no pending approval");
    RequestTarget target = RequestTarget.of("/v1/approvals/" + pendingApprovals.getFirst().id());
    ApprovalList.Approval approved =
        read(ApprovalList.Approval.class, call("POST", target, new byte[0]));
    assertEquals(ApprovalList.State.APPROVED, approved.state());
    assertTrue(
        failedBrick.cluster().state().orElseThrow().ledger().approvals().contains(approved.id()));
    ClusterEvent event = read(EventList.class, get("/v1/events")).all().getFirst();
    assertEquals(EventType.APPROVAL_GRANTED, event.type());
    assertEquals(Optional.of(new ClusterEvent.Actor("anna", "local")), event.actor());
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/nothing, 404",
    "DELETE, /v1/spec, 405",
    "GET, /v1/nodes/pi7, 404",
    "GET, /v1/nodes/Pi_7, 400",
    "PUT, /v1/spec, 400",
    "GET, /v1/history/x, 400",
    "GET, /v1/history/99, 404",
    "GET, /v1/history/-1, 400",
    "DELETE, /v1/keys/beefbeefbeefbeef, 404",
    "POST, /v1/nodes/pi8/admit, 404",
    "POST, /v1/nodes/pi9/admit, 204",
    "POST, /v1/nodes/pi9/replace, 404",
    "POST, /v1/nodes/pi1/replace, 409",
    "DELETE, /v1/keys/4f7a09c1deadbeef, 204",
    "GET, /v1/nodes, 200",
    "GET, /v1/nodes/pi1, 200",
    "GET, /v1/networks, 200",
    "GET, /v1/volumes, 200",
    "GET, /v1/keys, 200",
    "GET, /v1/cluster, 200"
  })
  void returnsExpectedStatusCode(String method, String path, int status)
      throws InterruptedException {
    assertEquals(status, call(method, RequestTarget.of(path), new byte[0]).status());
  }

  @Test
  void rejectsPartialFingerprint() throws InterruptedException {
    RequestTarget target = RequestTarget.of("/v1/nodes/pi9/admit").with("fingerprint", "ab");
    assertEquals(400, call("POST", target, new byte[0]).status());
    assertEquals(List.of(), fixture.admitted());
  }

  @Test
  void suggestsBootstrapWithoutCluster() throws InterruptedException {
    api = new ApiFixture(FakeClusterAccess.none()).api();
    ServerResponse response = get("/v1/status");
    assertEquals(421, response.status());
    assertEquals(
        "to create a cluster, or to see which cluster this node belongs to, run: pcctl cluster"
            + " bootstrap",
        read(ApiError.class, response).remedy());
  }

  /** A restarting manager must not return a permanent error. */
  @Test
  void restartedMemberWithoutLeaderReturnsUnavailable() throws InterruptedException {
    api = new ApiFixture(FakeClusterAccess.justStarted()).api();
    for (String path : List.of("/v1/cluster", "/v1/status", "/v1/spec")) {
      ServerResponse response = get(path);
      assertEquals(503, response.status(), path);
      assertEquals(
          "try again; running services are not affected",
          read(ApiError.class, response).remedy(),
          path);
    }
  }

  @Test
  void rejectsBlankApprovalId() throws InterruptedException {
    ServerRequest request =
        new ServerRequest(
            "POST",
            "/v1/approvals/ ",
            new TreeMap<>(),
            new byte[0],
            new RemotePeer.LocalUser("root", "root"));
    assertEquals(400, api.handle(request).status());
  }

  /** Running bootstrap again resumes it. */
  @Test
  void leaderOfInterruptedBootstrapReportsNoCluster() throws InterruptedException {
    FakeClusterAccess interrupted = FakeClusterAccess.justStarted();
    interrupted.lead();
    api = new ApiFixture(interrupted).api();
    assertEquals(421, get("/v1/cluster").status());
  }

  @Test
  void followerNamesLeaderAndServesStoredState() throws InterruptedException {
    fixture.cluster().follow(new MemberId(new NodeName("pi2"), "ab".repeat(8)));
    ServerResponse response = get("/v1/status");
    assertEquals(503, response.status());
    assertEquals("send the request to pi2", read(ApiError.class, response).remedy());
    assertEquals(200, get("/v1/spec").status());
    assertEquals(
        Optional.of(new NodeName("pi2")), read(ClusterInfo.class, get("/v1/cluster")).leader());
  }

  @Test
  void reportsUnknownOutcomeOfCommit() throws InterruptedException {
    SpecRevision old = spec();
    fixture.cluster().forceChangeResult(new CommitResult.Unknown("no quorum"));
    ServerResponse response =
        put("/v1/spec", "", new SpecRevision(old.revision(), "# x\n" + old.yaml()));
    assertEquals(503, response.status());
    assertTrue(
        read(ApiError.class, response)
            .message()
            .startsWith("the change may or may not have been saved"));
  }

  private static String withLabel(String yaml) {
    return NodeYamlEditor.edit(
        yaml, LabeledSpecs.withLabel(yaml, new NodeName("pi2")), new NodeName("pi2"));
  }

  private SpecRevision spec() throws InterruptedException {
    return read(SpecRevision.class, get("/v1/spec"));
  }

  private ApplySpecResult applySpec(SpecRevision revision) throws InterruptedException {
    return read(ApplySpecResult.class, put("/v1/spec", "", revision));
  }

  private RevisionList.Revision revision(long revision) throws InterruptedException {
    return read(RevisionList.Revision.class, get("/v1/history/" + revision));
  }

  private ServerResponse put(String path, String query, SpecRevision revision)
      throws InterruptedException {
    RequestTarget target =
        query.isEmpty() ? RequestTarget.of(path) : RequestTarget.of(path).with(query, "true");
    return call("PUT", target, JsonCodec.of(SpecRevision.class).write(revision));
  }

  private ServerResponse get(String path) throws InterruptedException {
    return call("GET", RequestTarget.of(path), new byte[0]);
  }

  private ServerResponse call(String method, RequestTarget target, byte[] body)
      throws InterruptedException {
    return api.handle(new ServerRequest(method, target.path(), target.query(), body, ANNA));
  }

  private static <T> T read(Class<T> type, ServerResponse response) {
    return JsonCodec.of(type).read(response.body());
  }
}
