package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.status.AnonymousVolumes;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Tests stacks that run with settings other than those in cluster.yml. */
class OutdatedStackSettingsTest {
  private static final String SHOP =
      "services: {web: {image: shop, command: 'shop:${VERSION:-none}'}}\n";

  private final StackApiFixture fixture = new StackApiFixture();

  private void applySpec(String version) throws IOException, InterruptedException {
    fixture.applySpec("stacks: {shop: {set: {version: %s}}}\n".formatted(version));
  }

  private void assertNewestContains(String stack, String part) {
    String newest = fixture.storedRevisions(stack).getFirst();
    assertTrue(newest.contains(part), newest);
  }

  private void assertReportedOutdated(String stack) {
    String waits = fixture.waitReasons(stack);
    assertTrue(waits.contains("pcctl stack deploy"), waits);
  }

  @Test
  void reportsOutdatedSettingsAfterStart() throws IOException, InterruptedException {
    applySpec("one");
    assertEquals(200, fixture.deploy("shop", SHOP, Map.of()).status());
    assertEquals("", fixture.waitReasons("shop"));
    assertEquals(200, fixture.perform("shop", "stop").status());
    applySpec("two");
    assertEquals(200, fixture.perform("shop", "start").status());
    assertNewestContains("shop", "shop:one");
    assertReportedOutdated("shop");
  }

  @Test
  void reportsOutdatedSettingsAfterRollback() throws IOException, InterruptedException {
    applySpec("one");
    assertEquals(200, fixture.deploy("shop", SHOP, Map.of()).status());
    applySpec("two");
    assertNewestContains("shop", "shop:two");
    assertEquals(200, fixture.perform("shop", "rollback").status());
    assertNewestContains("shop", "shop:one");
    assertReportedOutdated("shop");
  }

  /** Changes to cluster.yml are still accepted. */
  @Test
  void keepsLastRunRevisionWhileSwarmIsUnobserved() throws IOException, InterruptedException {
    applySpec("one");
    assertEquals(200, fixture.deploy("shop", SHOP, Map.of()).status());
    applySpec("two");
    fixture.loseSwarmLeader();
    fixture
        .users()
        .fixture()
        .agents()
        .on(AgentEndpoints.LIST_ANONYMOUS_VOLUMES, (_, _) -> new AnonymousVolumes(List.of()));
    for (int i = 0; i < 12; i++) {
      applySpec("bad" + i);
    }
    assertNewestContains("shop", "shop:bad11");
    String oldest = fixture.storedRevisions("shop").getLast();
    assertTrue(oldest.contains("shop:two"), oldest);
  }

  /** Neither the stack nor its domain is listed under {@code stacks:}. */
  @Test
  void redeploysManuallyDeployedIngressWhenDomainChanges()
      throws IOException, InterruptedException {
    String core = new String(StackCatalogue.find("core").orElseThrow(), StandardCharsets.UTF_8);
    assertEquals(200, fixture.deploy("core", core, Map.of()).status());
    fixture.applySpec("ingress: {domain: home.example.org}\n");
    assertNewestContains("core", "admin.home.example.org");
    assertEquals("", fixture.waitReasons("core"));
    assertEquals(200, fixture.perform("core", "rollback").status());
    assertReportedOutdated("core");
  }
}
