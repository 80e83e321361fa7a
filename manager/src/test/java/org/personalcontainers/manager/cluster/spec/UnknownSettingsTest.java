package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests stack settings in cluster.yml that the stack does not have. */
class UnknownSettingsTest {
  private static final String OLD = "stacks: {core: {set: {bygone: x}}}\n";

  private final StackApiFixture fixture = new StackApiFixture();

  private void assertRejected(String yaml, String... parts)
      throws IOException, InterruptedException {
    ServerResponse response = fixture.submitSpec(yaml);
    String body = new String(response.body(), StandardCharsets.UTF_8);
    assertEquals(422, response.status(), body);
    for (String part : parts) {
      assertTrue(body.contains(part), body);
    }
  }

  @Test
  void reportsAllUnknownSettingsWithSuggestions() throws IOException, InterruptedException {
    assertRejected(
        "stacks: {core: {set: {traefik_verison: v3}}, whoami: {set: {colour: red}}}\n",
        "stacks.core.set.traefik_verison: unknown setting for stack core",
        "did you mean \\\"traefik_version\\\"?",
        "stacks.whoami.set.colour",
        "valid settings: whoami_domain");
  }

  /** The setting is already in the spec, so every later change includes it. */
  @Test
  void acceptsUnknownSettingAlreadyInSpec() throws IOException, InterruptedException {
    fixture
        .cluster()
        .change(state -> {
          String yaml = ClusterYaml.print(state.spec());
          String old = yaml.substring(0, yaml.indexOf("stacks:")) + OLD;
          ClusterSpecResult result = ClusterYaml.parse("cluster.yml", old);
          ClusterSpecResult.Valid valid = assertInstanceOf(ClusterSpecResult.Valid.class, result);
          return new Proposal.Accepted(state.withSpec(valid.spec()), List.of());
        });
    fixture.applySpec(OLD + "ingress: {domain: home.example.org}\n");
    assertRejected("stacks: {core: {set: {bygone: y}}}\n", "stacks.core.set.bygone");
  }

  @Test
  void acceptsSettingsOfOwnFileWithCatalogueName() throws IOException, InterruptedException {
    String shop = "services: {web: {image: 'shop:${VERSION:-none}'}}\n";
    assertEquals(200, fixture.deploy("httpd", shop, Map.of()).status());
    fixture.applySpec("stacks: {httpd: {set: {version: one}}}\n");
    String newest = fixture.storedRevisions("httpd").getFirst();
    assertTrue(newest.contains("shop:one"), newest);
  }
}
