package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** An approval arrives just after another user has changed the spec. */
class LateApprovalTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");

  private final ApiFixture fixture = ApiFixture.of("brick-disk-not-mounted");
  private final FakeClusterAccess cluster = fixture.cluster();
  private final ManagerApi api = fixture.api();

  private ServerResponse send(String method, String path) throws InterruptedException {
    return api.handle(new ServerRequest(method, path, new TreeMap<>(), new byte[0], ANNA));
  }

  /** No pass has run since the change, so the old approval is still listed. */
  @Test
  void rejectsApprovalForOlderRevision() throws InterruptedException {
    ApprovalList pending =
        JsonCodec.of(ApprovalList.class).read(send("GET", "/v1/approvals").body());
    cluster.freezeLastPass();
    cluster.change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(state.spec())));
    String path = "/v1/approvals/" + pending.approvals().getFirst().id();
    assertEquals(409, send("POST", path).status());
    assertEquals(Set.of(), cluster.state().orElseThrow().ledger().approvals());
  }
}
