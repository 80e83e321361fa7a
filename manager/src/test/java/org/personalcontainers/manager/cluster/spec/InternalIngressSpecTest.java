package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.check.IngressMismatch;

/** Tests how stacks follow {@code ingress.internal} in cluster.yml. */
class InternalIngressSpecTest {
  private static final String INTERNAL = "ingress: {internal: {address: 10.12.0.1}}\n";
  private static final String ADMIN = "${PCCTL_ADMIN_ENTRYPOINT:-websecure}";
  private static final String TOOL =
      """
      services:
        web:
          image: tool
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.routers.tool.rule: Host(`tool.example.org`)
              traefik.http.routers.tool.entrypoints: %s
      """;

  private final StackApiFixture fixture = new StackApiFixture();

  private void assertEntryPoint(String name) {
    String newest = fixture.storedRevisions("tool").getFirst();
    assertTrue(newest.contains("entrypoints: " + name), newest);
  }

  private void assertMismatch(boolean outdated) {
    assertEquals(
        List.of(outdated),
        fixture.ingressMismatches().stream().map(IngressMismatch::outdated).toList());
  }

  @Test
  void adminToolFollowsEntryPoint() throws IOException, InterruptedException {
    fixture.deploy("tool", TOOL.formatted(ADMIN), Map.of());
    fixture.deploy("other", "services: {web: {image: other}}\n", Map.of());

    fixture.applySpec(INTERNAL);
    assertEntryPoint("internal");
    assertEquals(List.of(), fixture.ingressMismatches());

    fixture.applySpec("");
    assertEntryPoint("websecure");
    assertEquals(1, fixture.storedRevisions("other").size());
  }

  @Test
  void catalogueStacksFollowDomainAndEntryPoint() throws IOException, InterruptedException {
    List<String> names = List.of("logging", "monitoring", "netdata", "tracing", "verdaccio");
    String stacks = "stacks: {" + String.join(": {}, ", names) + ": {}}\n";
    fixture.applySpec(stacks + "ingress: {domain: old.example.org}\n");
    fixture.applySpec(
        stacks + "ingress: {domain: new.example.org, internal: {address: 10.12.0.1}}\n");
    for (String name : names) {
      String newest = fixture.storedRevisions(name).getFirst();
      assertTrue(newest.contains(".new.example.org"), newest);
      assertFalse(newest.contains("websecure"), newest);
    }
  }

  @Test
  void rollbackRestoresPreviousFileWithCurrentEntryPoint()
      throws IOException, InterruptedException {
    fixture.deploy("tool", TOOL.formatted(ADMIN).replace("image: tool", "image: old"), Map.of());
    fixture.deploy("tool", TOOL.formatted(ADMIN), Map.of());
    fixture.applySpec(INTERNAL);

    assertEquals(200, fixture.perform("tool", "rollback").status());
    assertEntryPoint("internal");
    assertTrue(fixture.storedRevisions("tool").getFirst().contains("image: old"));
    assertEquals(List.of(), fixture.ingressMismatches());
  }

  @Test
  void startUsesCurrentEntryPoint() throws IOException, InterruptedException {
    fixture.deploy("tool", TOOL.formatted(ADMIN), Map.of());
    fixture.perform("tool", "stop");
    fixture.applySpec(INTERNAL);

    assertEquals(200, fixture.perform("tool", "start").status());
    assertEntryPoint("internal");
    assertEquals(List.of(), fixture.ingressMismatches());
  }

  @Test
  void startAndRollbackWarnIfFileCannotBeRenderedAgain() throws IOException, InterruptedException {
    // This is valid only without the internal entry point.
    String text = TOOL.formatted(ADMIN) + "      replicas: ${PCCTL_INTERNAL_ADDRESS:-1}\n";
    fixture.deploy("tool", text, Map.of());
    fixture.deploy("tool", text.replace("image: tool", "image: new"), Map.of());
    fixture.perform("tool", "stop");
    fixture.applySpec(INTERNAL);

    for (String action : List.of("start", "rollback")) {
      String body = new String(fixture.perform("tool", action).body(), StandardCharsets.UTF_8);
      assertTrue(body.contains("may be public; to update them, run: pcctl stack deploy"), body);
    }
    assertMismatch(true);
  }

  @Test
  void copyOfCatalogueStackGetsIngressDomain() throws IOException, InterruptedException {
    fixture.applySpec("ingress: {domain: home.example.org}\n");
    String copy =
        "x-settings: {DOMAIN: {type: domain}}\n"
            + TOOL.formatted(ADMIN).replace("example.org", "${DOMAIN}");

    assertEquals(200, fixture.deploy("netdata", copy, Map.of()).status());
    assertTrue(fixture.storedRevisions("netdata").getFirst().contains("tool.home.example.org"));
  }

  @Test
  void registryKeepsItsFirstDomain() throws IOException, InterruptedException {
    fixture.applySpec("stacks: {registry: {}}\ningress: {domain: old.example.org}\n");
    fixture.applySpec(
        "stacks: {registry: {set: {gc_hour: 5}}}\ningress: {domain: new.example.org}\n");

    List<String> revisions = fixture.storedRevisions("registry");
    assertEquals(2, revisions.size());
    assertTrue(revisions.getFirst().contains("registry.old.example.org"), revisions.getFirst());
    assertEquals(List.of(), fixture.ingressMismatches());
  }

  @Test
  void internalStackStaysPrivateWithoutEntryPoint() throws IOException, InterruptedException {
    fixture.applySpec(INTERNAL);
    fixture.deploy("tool", TOOL.formatted("internal"), Map.of());
    fixture.applySpec("");
    assertEntryPoint("internal");
    assertMismatch(false);
  }

  @Test
  void rejectsPublishedPortInEitherOrder() throws IOException, InterruptedException {
    String publishes = "services: {web: {image: web, ports: ['%d:80']}}\n";
    assertEquals(200, fixture.deploy("web", publishes.formatted(8443), Map.of()).status());
    assertEquals(422, fixture.submitSpec(INTERNAL).status());

    fixture.applySpec("ingress: {internal: {address: 10.12.0.1, port: 9443}}\n");
    assertEquals(422, fixture.deploy("web", publishes.formatted(9443), Map.of()).status());
  }
}
