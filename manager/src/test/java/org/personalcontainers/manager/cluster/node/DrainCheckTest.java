package org.personalcontainers.manager.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** A drain moves tasks to other nodes. It is rejected if it would stop all of them. */
class DrainCheckTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");

  private static ServerResponse drain(ApiFixture fixture, String node) throws InterruptedException {
    return post(fixture, RequestTarget.of("/v1/nodes/" + node + "/drain"), new byte[0]);
  }

  private static ServerResponse post(ApiFixture fixture, RequestTarget target, byte[] body)
      throws InterruptedException {
    return fixture
        .api()
        .handle(new ServerRequest("POST", target.path(), target.query(), body, ANNA));
  }

  private static void assertRejected(ApiFixture fixture, String message, String remedy)
      throws InterruptedException {
    ServerResponse rejected = drain(fixture, "pi1");
    assertEquals(409, rejected.status());
    assertEquals(
        ApiError.of(ErrorCode.CONFLICT, message, remedy),
        JsonCodec.of(ApiError.class).read(rejected.body()));
  }

  /** Neither drain has reached the swarm yet. */
  @Test
  void rejectsDrainOfLastActiveNode() throws InterruptedException {
    ApiFixture fixture = ApiFixture.of("nothing-to-do");
    assertEquals(200, drain(fixture, "pi3").status());
    assertEquals(200, drain(fixture, "pi2").status());
    assertRejected(
        fixture,
        "cannot drain node pi1: it is the last active node",
        "activate another node first: pcctl node activate pi2");
  }

  /** A drained manager still votes, so quorum is not affected. */
  @Test
  void drainsOnlyManagerIfAnotherNodeIsActive() throws InterruptedException {
    ApiFixture fixture = ApiFixture.of("two-fresh-nodes");
    FakeClusterAccess cluster = fixture.cluster();
    cluster.awaitChange(cluster.changes(), Duration.ofSeconds(1));
    assertEquals(200, drain(fixture, "pi1").status());
  }

  @Test
  void rejectsDrainOfOnlyNode() throws InterruptedException {
    ApiFixture fixture = ApiFixture.of("one-fresh-node");
    FakeClusterAccess cluster = fixture.cluster();
    cluster.awaitChange(cluster.changes(), Duration.ofSeconds(1));
    assertRejected(
        fixture,
        "cannot drain node pi1: it is the only node, so all services would stop",
        "to stop a single stack, run: pcctl stack stop STACK");
  }

  @Test
  void dryRunListsServiceWithLocalVolume() throws InterruptedException {
    ApiFixture fixture = ApiFixture.of("stack-runs");
    deploy(
        fixture,
        "services: {db: {image: 'db:1', volumes: ['data:/d']}}\nvolumes: {data: {x-storage: local}}");
    assertEquals(1, stopWarnings(fixture, "pi1").size());
    assertEquals(List.of(), stopWarnings(fixture, "pi2"));
  }

  /** Only pi2 has the label. */
  @Test
  void dryRunListsPinnedServices() throws InterruptedException {
    ApiFixture fixture = ApiFixture.of("stack-runs");
    deploy(
        fixture,
        """
        services:
          db: {image: "db:1", deploy: {placement: {constraints: [node.hostname == pi3]}}}
          films: {image: "films:1", deploy: {placement: {constraints: [node.labels.media==true]}}}
          web: {image: "web:1", deploy: {placement: {constraints: [node.hostname != pi2]}}}
          metrics: {image: "metrics:1", deploy: {mode: global}}
          arm: {image: "arm:1", deploy: {placement: {constraints: [node.platform.arch == arm64]}}}
        """);
    assertEquals(List.of(), stopWarnings(fixture, "pi1"));
    assertEquals(1, stopWarnings(fixture, "pi2").size());
    assertTrue(stopWarnings(fixture, "pi2").getFirst().contains("films"));
    assertEquals(1, stopWarnings(fixture, "pi3").size());
    assertTrue(stopWarnings(fixture, "pi3").getFirst().matches(".*\\bdb\\b.*"));
  }

  private static void deploy(ApiFixture fixture, String text) throws InterruptedException {
    DeployStackRequest request =
        new DeployStackRequest("shop.yml", text, new TreeMap<>(), new TreeMap<>());
    byte[] body = JsonCodec.of(DeployStackRequest.class).write(request);
    assertEquals(200, post(fixture, RequestTarget.of("/v1/stacks/shop"), body).status());
  }

  private static List<String> stopWarnings(ApiFixture fixture, String node)
      throws InterruptedException {
    RequestTarget target = RequestTarget.of("/v1/nodes/" + node + "/drain").with("dry_run", "true");
    ApplySpecResult dryRunResult =
        JsonCodec.of(ApplySpecResult.class).read(post(fixture, target, new byte[0]).body());
    return dryRunResult.plan().waiting().stream()
        .filter(wait -> wait.kind() == PlanResponse.Kind.MANUAL_ACTION)
        .map(PlanResponse.Wait::text)
        .toList();
  }
}
