package org.personalcontainers.manager.workload.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.manager.api.StackApiFixture;

/**
 * After swarm rolls back a deployment, the previous revision's secrets and certificates are still
 * in use.
 */
class FallbackRevisionUsageTest {
  private static final String WITH_SECRET =
      """
      services: {web: {image: 'shop:1', secrets: [token]}}
      secrets: {token: {external: true}}
      """;

  private final StackApiFixture fixture = new StackApiFixture();

  private static String shop(int version) {
    return "services: {web: {image: 'shop:%d'}}\n".formatted(version);
  }

  private static String site(String domain) {
    return """
    services:
      web:
        image: httpd:2.4
        deploy:
          labels:
            traefik.enable: "true"
            traefik.http.routers.site.rule: "Host(`%s`)"
    """
        .formatted(domain);
  }

  private void deployAndStart(String text) throws InterruptedException {
    assertEquals(200, fixture.deploy("shop", text, Map.of()).status());
  }

  @Test
  void keepsSecretUntilNextRevisionHasStarted() throws InterruptedException {
    fixture.storeSecret("token", "one");
    deployAndStart(WITH_SECRET);
    fixture.deployUnobserved("shop", shop(2));
    assertEquals(409, fixture.removeSecret("token").status());
    fixture.observeRollback("shop");
    assertEquals(409, fixture.removeSecret("token").status());
    deployAndStart(shop(3));
    assertEquals(204, fixture.removeSecret("token").status());
  }

  @Test
  void keepsCertificatesUntilNextRevisionHasStarted() throws IOException, InterruptedException {
    fixture.applySpec("ingress: {email: me@example.org}\n");
    deployAndStart(site("old.example.org"));
    fixture.deployAndFail("shop", site("new.example.org"));
    assertTrue(fixture.certificates().contains("old.example.org"), fixture.certificates());
    assertTrue(fixture.certificates().contains("new.example.org"), fixture.certificates());
    deployAndStart(site("newer.example.org"));
    assertFalse(fixture.certificates().contains("old.example.org"), fixture.certificates());
  }

  /** The desired state records only the revision that ran before both. */
  private void startWhileBeingReplaced(String text, String failing) throws InterruptedException {
    fixture.deployUnobserved("shop", text);
    fixture.observeRollout("shop");
    fixture.deployUnobserved("shop", failing);
    fixture.observeRollback("shop");
  }

  @Test
  void keepsSecretOfRevisionThatStartedWhileBeingReplaced() throws InterruptedException {
    fixture.storeSecret("token", "one");
    deployAndStart(shop(1));
    startWhileBeingReplaced(WITH_SECRET, shop(3));
    assertEquals(409, fixture.removeSecret("token").status());
  }

  @Test
  void keepsCertificatesOfRevisionThatStartedWhileBeingReplaced()
      throws IOException, InterruptedException {
    fixture.applySpec("ingress: {email: me@example.org}\n");
    deployAndStart(site("old.example.org"));
    startWhileBeingReplaced(site("new.example.org"), site("newer.example.org"));
    assertTrue(fixture.certificates().contains("new.example.org"), fixture.certificates());
    assertFalse(fixture.certificates().contains("old.example.org"), fixture.certificates());
  }

  /** Users stop and start a stack to recreate its networks. */
  @Test
  void startUsesLastRunRevisionInsteadOfFailedOne() throws InterruptedException {
    deployAndStart(shop(1));
    ContentHash good = fixture.desired("shop").content();
    fixture.deployAndFail("shop", shop(2));
    assertEquals(200, fixture.perform("shop", "stop").status());
    assertEquals(200, fixture.perform("shop", "start").status());
    assertEquals(good, fixture.desired("shop").content());
    deployAndStart(shop(3));
    assertEquals(200, fixture.perform("shop", "rollback").status());
    assertEquals(good, fixture.desired("shop").content());
  }
}
