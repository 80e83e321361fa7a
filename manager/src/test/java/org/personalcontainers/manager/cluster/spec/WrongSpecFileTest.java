package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests applying a cluster.yml that is outdated or belongs to another cluster. */
class WrongSpecFileTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");

  private final ManagerApi api = ApiFixture.of("nothing-to-do").api();

  private ServerResponse call(String method, RequestTarget target, byte[] body)
      throws InterruptedException {
    return api.handle(new ServerRequest(method, target.path(), target.query(), body, ANNA));
  }

  private SpecRevision spec() throws InterruptedException {
    byte[] body = call("GET", RequestTarget.of("/v1/spec"), new byte[0]).body();
    return JsonCodec.of(SpecRevision.class).read(body);
  }

  private ServerResponse applySpec(RequestTarget target, long revision, String yaml)
      throws InterruptedException {
    return call(
        "PUT", target, JsonCodec.of(SpecRevision.class).write(new SpecRevision(revision, yaml)));
  }

  private static ApiError error(ServerResponse response) {
    return JsonCodec.of(ApiError.class).read(response.body());
  }

  @Test
  void rejectsFileOfAnotherCluster() throws InterruptedException {
    SpecRevision old = spec();
    String office = old.yaml().replace("cluster: home", "cluster: office");
    ServerResponse rejected = applySpec(RequestTarget.of("/v1/spec"), old.revision(), office);
    assertEquals(422, rejected.status());
    assertEquals(
        "the file is for cluster \"office\", but this is cluster \"home\"; nothing was changed",
        error(rejected).message());
    assertEquals(old, spec());
  }

  @Test
  void oldRevisionTextRequiresExplicitRevision() throws InterruptedException {
    RequestTarget withRevision = RequestTarget.of("/v1/spec");
    RequestTarget withoutRevision = withRevision.with("reject_old_revision", "true");
    String first = "# first\n" + spec().yaml();
    assertEquals(200, applySpec(withoutRevision, 1, first).status());
    assertEquals(200, applySpec(withoutRevision, 2, "# second\n" + first).status());
    assertEquals(200, applySpec(withoutRevision, 3, first).status(), "the spec is the same");
    assertEquals(200, applySpec(withoutRevision, 4, first.replace("media", "films")).status());
    ServerResponse rejected = applySpec(withoutRevision, 5, first);
    assertEquals(409, rejected.status());
    String message = error(rejected).message();
    assertTrue(message.startsWith("the file matches old revision 4 from 2"), message);
    assertTrue(message.endsWith("Z, and would undo 1 later change; nothing was changed"), message);
    assertEquals(
        "to roll back, run: pcctl cluster rollback 4; to apply the file anyway, add --revision 5",
        error(rejected).remedy());
    assertEquals(200, applySpec(withRevision, 5, first).status());
    assertEquals(
        200,
        applySpec(withoutRevision, 6, first).status(),
        "the text is the newest revision again");
  }

  @Test
  void rejectsNodeDeletionThatMakesVolumesLocal() throws InterruptedException {
    SpecRevision old = spec();
    String two =
        "cluster: home\nnodes:\n  pi1: {address: 192.168.1.11}\n  pi2: {address: 192.168.1.12}\n";
    ServerResponse rejected = applySpec(RequestTarget.of("/v1/spec"), old.revision(), two);
    assertEquals(422, rejected.status());
    String remedy = error(rejected).remedy();
    assertTrue(remedy.startsWith("keep pi3 in cluster.yml until "), remedy);
    assertEquals(old, spec());
  }
}
