package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** An approval arrives after the cluster has changed. */
class LateApprovalTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");

  private final ApiFixture fixture = ApiFixture.of("brick-disk-not-mounted");
  private final FakeClusterAccess cluster = fixture.cluster();
  private final ManagerApi api = fixture.api();

  private ServerResponse send(String method, String path) throws InterruptedException {
    return api.handle(new ServerRequest(method, path, new TreeMap<>(), new byte[0], ANNA));
  }

  private List<ApprovalList.Approval> list() throws InterruptedException {
    return JsonCodec.of(ApprovalList.class).read(send("GET", "/v1/approvals").body()).approvals();
  }

  private void makeVolumesUnknown() {
    cluster
        .lastPass()
        .orElseThrow()
        .input()
        .statuses()
        .forEach((node, status) ->
            cluster.observe(
                node,
                new Observation.Reachable(
                    status.withVolumes(new Fact.Unknown<>("busy")), List.of())));
  }

  @Test
  void waitsForStepThatIsBrieflyMissingFromPlan() throws Exception {
    ApprovalId id = list().getFirst().id();
    var complete = cluster.lastPass().orElseThrow().input().observations();
    makeVolumesUnknown();
    assertEquals(List.of(), list());
    var response = new FutureTask<>(() -> send("POST", "/v1/approvals/" + id));
    Thread.ofVirtual().start(response);
    eventually("the request to wait", () -> cluster.waits() > 0);
    complete.forEach(cluster::observe);
    assertEquals(200, response.get().status());
    assertEquals(Set.of(id), cluster.state().orElseThrow().ledger().approvals());
  }

  @Test
  void rejectsApprovalOfStepThatStaysMissing() throws InterruptedException {
    ApprovalId id = list().getFirst().id();
    makeVolumesUnknown();
    assertEquals(404, send("POST", "/v1/approvals/" + id).status());
    assertEquals(Set.of(), cluster.state().orElseThrow().ledger().approvals());
  }

  /** No pass has run since the change, so the old approval is still listed. */
  @Test
  void rejectsApprovalForOlderRevision() throws InterruptedException {
    String path = "/v1/approvals/" + list().getFirst().id();
    cluster.freezeLastPass();
    cluster.change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(state.spec())));

    assertEquals(409, send("POST", path).status());
    assertEquals(Set.of(), cluster.state().orElseThrow().ledger().approvals());
  }
}
