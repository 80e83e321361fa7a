package org.personalcontainers.manager.workload.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.transport.http.ServerResponse;

/** One file is deployed under two stack names, so its Traefik names conflict. */
class TraefikNameCheckTest {
  private static final String SITE =
      """
      services:
        web:
          image: httpd:2.4
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.routers.site.rule: "Host(`${DOMAIN:-example.org}`)"
              traefik.http.routers.site.middlewares: https
              traefik.http.middlewares.https.redirectscheme.scheme: ${SCHEME:-https}
      """;

  private final StackApiFixture fixture = new StackApiFixture();

  private void assertAccepted(String name, String text) throws InterruptedException {
    assertEquals(200, fixture.deploy(name, text, Map.of()).status());
  }

  /** Returns the same site with its own router name and domain. */
  private static String another(String name) {
    return SITE.replace("routers.site", "routers." + name)
        .replace("example.org", name + ".example.org");
  }

  private static ApiError assertRejected(ServerResponse response) {
    assertEquals(422, response.status());
    return JsonCodec.of(ApiError.class).read(response.body());
  }

  @Test
  void rejectsSecondStackAndKeepsFirst() throws InterruptedException {
    assertAccepted("first", SITE);
    ApiError error =
        assertRejected(fixture.deploy("second", SITE, Map.of("DOMAIN", "test.example.org")));
    assertEquals(
        List.of("traefik.http.routers.site is already used by stack \"first\""), error.problems());
    assertTrue(error.remedy().endsWith("traefik.http.routers.second.rule"), error.remedy());
    assertEquals(List.of(), fixture.storedRevisions("second"));
    assertAccepted("first", SITE);
  }

  @Test
  void stoppedStackConflictsOnlyWhenStarted() throws InterruptedException {
    assertAccepted("first", SITE);
    assertEquals(200, fixture.perform("first", "stop").status());
    assertAccepted("second", SITE);
    assertRejected(fixture.perform("first", "start"));
  }

  /** Both stacks were stored without the conflict check. */
  @Test
  void allowsExistingConflictToRemain() throws InterruptedException {
    assertAccepted("first", SITE);
    DesiredStack.Running first = fixture.desired("first");
    assertEquals(200, fixture.perform("first", "stop").status());
    assertAccepted("second", SITE);
    fixture.forceDesired("first", first);
    assertAccepted("first", SITE.replace("httpd:2.4", "httpd:2.5"));
    assertRejected(fixture.deploy("first", SITE, Map.of("DOMAIN", "other.example.org")));
  }

  @Test
  void suggestsUnusedName() throws InterruptedException {
    assertAccepted("first", SITE);
    assertEquals(
        "Traefik names must differ from those of stack \"first\": rename them in the labels, for"
            + " example traefik.http.routers.site-2.rule",
        assertRejected(fixture.deploy("site", SITE, Map.of())).remedy());
  }

  /** Otherwise the stack would silently start with an empty volume. */
  @Test
  void keepsVolumeNamesThatUseComposeProjectName() throws InterruptedException {
    assertAccepted(
        "weblog",
        """
        services: {web: {image: blog, volumes: ['data:/data']}}
        volumes: {data: {name: '${COMPOSE_PROJECT_NAME:-blog}_data'}}
        """);
    String compose = fixture.storedRevisions("weblog").getFirst();
    assertTrue(compose.contains("blog_data"), compose);
    assertFalse(compose.contains("weblog_data"), compose);
  }

  @Test
  void sharesIdenticalMiddleware() throws InterruptedException {
    assertAccepted("first", SITE);
    assertAccepted("second", another("second"));
    assertRejected(fixture.deploy("third", another("third"), Map.of("SCHEME", "http")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"whoami", "httpd"})
  void catalogueStacksUseStackNameForRouters(String name) throws InterruptedException {
    String text = new String(StackCatalogue.find(name).orElseThrow(), StandardCharsets.UTF_8);
    for (String stack : List.of(name, "other")) {
      String domain = name.toUpperCase(Locale.ROOT) + "_DOMAIN";
      Map<String, String> values = Map.of(domain, stack + ".example.org");
      assertEquals(200, fixture.deploy(stack, text, values).status());
      String rule = "traefik.http.routers." + stack + ".rule=Host(`" + stack + ".example.org`)";
      assertTrue(fixture.storedRevisions(stack).getFirst().contains(rule), rule);
    }
  }
}
