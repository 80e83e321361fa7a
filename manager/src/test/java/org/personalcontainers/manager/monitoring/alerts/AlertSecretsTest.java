package org.personalcontainers.manager.monitoring.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.api.UserApiFixture;
import org.personalcontainers.transport.http.ServerResponse;

/** The rules for secrets that alert channels use. */
class AlertSecretsTest {
  private static final String ALERTS = "alerts: {heartbeat: secret:ping}\n";

  private final StackApiFixture api = new StackApiFixture();

  private static void assertError(int status, String text, ServerResponse response) {
    String body = new String(response.body(), StandardCharsets.UTF_8);
    assertEquals(status, response.status(), body);
    assertTrue(body.contains(text), body);
  }

  @Test
  void secretMustExistAndCannotBeRemovedWhileInUse() throws Exception {
    assertError(422, "pcctl secret set ping", api.submitSpec(ALERTS));
    api.storeSecret("ping", "https://example.org/abc");
    api.applySpec(ALERTS);
    assertError(409, "in use by an alert channel", api.removeSecret("ping"));
    api.applySpec("");
    assertEquals(204, api.removeSecret("ping").status());
  }

  @Test
  void deployerCannotChangeOrMountSecret() throws Exception {
    UserApiFixture.Client ci = api.users().add("ci", UserRole.DEPLOYER);
    api.actAs(ci);
    api.storeSecret("ping", "https://example.org/abc");
    api.actAs(UserApiFixture.ROOT);
    api.applySpec(ALERTS);
    api.actAs(ci);
    String compose =
        "services: {web: {image: nginx, secrets: [ping]}}\nsecrets: {ping: {external: true}}\n";

    assertEquals(403, api.setSecret("ping", "https://example.net/").status());
    assertEquals(403, api.submit("shop", compose, Map.of()).status());
  }
}
