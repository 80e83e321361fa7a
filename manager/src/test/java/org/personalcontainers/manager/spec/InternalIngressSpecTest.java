package org.personalcontainers.manager.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.api.StackApiFixture;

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

  private void assertWarns(String text) throws InterruptedException {
    assertTrue(fixture.warnings().contains(text), fixture.warnings());
  }

  @Test
  void adminToolFollowsEntryPoint() throws IOException, InterruptedException {
    fixture.deploy("tool", TOOL.formatted(ADMIN), Map.of());
    fixture.deploy("other", "services: {web: {image: other}}\n", Map.of());

    fixture.applySpec(INTERNAL);
    assertEntryPoint("internal");
    assertFalse(fixture.warnings().contains("stack tool"), fixture.warnings());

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
  void reportsAdminToolThatRollbackMadePublic() throws IOException, InterruptedException {
    fixture.deploy("tool", TOOL.formatted(ADMIN), Map.of());
    fixture.applySpec(INTERNAL);
    fixture.perform("tool", "rollback");
    assertWarns("the ingress section of cluster.yml has changed since it was deployed");
  }

  @Test
  void internalStackStaysPrivateWithoutEntryPoint() throws IOException, InterruptedException {
    fixture.applySpec(INTERNAL);
    fixture.deploy("tool", TOOL.formatted("internal"), Map.of());
    fixture.applySpec("");
    assertEntryPoint("internal");
    assertWarns("the cluster has no internal entry point");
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
