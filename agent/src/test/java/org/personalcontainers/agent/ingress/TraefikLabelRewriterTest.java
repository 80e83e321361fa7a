package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraefikLabelRewriterTest {
  private static final String SERVICE = "traefik.http.services.a.loadbalancer.";

  private static ObjectNode service(String option, String value) {
    ObjectNode service = JsonNodeFactory.instance.objectNode();
    service.withObject("/Spec/Labels").put(SERVICE + option, value);
    return service;
  }

  @ParameterizedTest
  @CsvSource({
    "server.port, 8080, true",
    "server.scheme, h2c, true",
    "server.url, http://nas:5000, true",
    "server.port, 80@vault_app:80, false",
    "Server.Scheme, http://vault_app/?, false",
    "\u017ferver.port, 80@vault_app:80, false",
    "healthcheck.scheme, http://vault_app/?, false"
  })
  void hidesServiceWhosePortOrSchemeCouldNameAnotherHost(
      String option, String value, boolean isValid) {
    assertEquals(isValid, TraefikLabelRewriter.hasValidBackend(service(option, value)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"path", "interval", "headers.a", "followredirects"})
  void noHealthCheckFollowsRedirects(String option) {
    ObjectNode rewritten =
        new TraefikLabelRewriter(() -> "").rewrite(service("healthcheck." + option, "true"));
    assertEquals(
        "false",
        rewritten.at("/Spec/Labels").path(SERVICE + "healthcheck.followredirects").asText());
  }
}
