package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;

/** Tests that the lists of stacks and apps show what the health monitor knows. */
final class StackHealthTest extends ShopStackFixture {
  private static final NodeName PI2 = new NodeName("pi2");

  private String out(String... command) {
    return fixture.run(command).out();
  }

  @Test
  void appWhoseRouteFailsIsDegraded() throws Exception {
    String core =
        file(
            "core.yml",
            "services: {traefik: {image: 'traefik:v3', ports: [{target: 80, published: 80, mode: host}]}}");
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", core, "--yes").code());
    assertEquals(
        ExitCode.SUCCESS,
        fixture.run("app", "deploy", "wiki:1", "--domain", "wiki.example.org", "--yes").code());
    ApiFixture api = fixture.apiFixture();
    assertTrue(out("app", "ls").contains("Running"));

    api.probedIngress().response = _ -> OptionalInt.of(502);
    for (int round = 0; !out("app", "ls").contains("Degraded"); round++) {
      assertTrue(round < 20, () -> api.probedIngress().requests + out("app", "ls"));
      // The monitor probes only while the reconciler observes the nodes.
      cluster.observe(
          PI2, Objects.requireNonNull(api.context().lastPass().input().observations().get(PI2)));
      api.health().runOnce();
      api.advanceClock(Duration.ofSeconds(30));
    }

    assertTrue(out("app", "ps", "wiki").contains("ROUTE_FAILING"));
    assertEquals(ExitCode.FAILURE, fixture.run("cluster", "status").code());
  }

  @Test
  void showsAgeOfLastKnownState() {
    assertFalse(out("stack", "ls").contains("as of"));
    fixture.apiFixture().advanceClock(Duration.ofSeconds(7));

    cluster.observe(PI2, new Observation.Unreachable("timed out", Duration.ofSeconds(5)));

    assertTrue(out("stack", "ls").contains("Running (as of 7s ago)"));
    assertTrue(out("stack", "ps").contains("Running (as of 7s ago)"));
  }
}
