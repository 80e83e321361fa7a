package org.personalcontainers.core.compose.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.value.InvalidValueException;

class HaproxyRouteParserTest {
  private static final String HASH = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";
  private static final String RULE = "(Host(`A.test`) || Host(`b.test`)) && PathPrefix(`/x`)";

  /** Parses a service that uses every kind of label, with one label added or replaced. */
  private static List<HaproxyRoute> parse(String change) {
    Map<String, String> labels = new HashMap<>();
    for (String label :
        List.of(
            "routers.r.rule=" + RULE,
            "routers.r.middlewares=hsts, auth@swarm,retry",
            "services.s.loadBalancer.server.port=8080",
            "services.s.loadbalancer.healthcheck.path=/healthz",
            "middlewares.hsts.headers.stsseconds=60",
            "middlewares.auth.basicauth.users=me:$2y$08$" + HASH,
            "middlewares.retry.retry.attempts=3",
            change)) {
      String[] parts = label.split("=", 2);
      labels.put("traefik.http." + parts[0], parts[1]);
    }
    return HaproxyRouteParser.parse(labels);
  }

  @Test
  void translatesRouterWithServiceAndMiddlewares() {
    assertEquals(
        List.of(
            new HaproxyRoute(
                "r",
                Set.of("websecure"),
                List.of("a.test", "b.test"),
                Optional.of("/x"),
                RULE.length(),
                8080,
                Optional.of(
                    new HaproxyRoute.HealthCheck("localhost", "/healthz", 8080, "30s", "5s")),
                Optional.of(
                    new HaproxyRoute.BasicAuth(
                        List.of(new BasicAuthLogin("me", "$2y$08$" + HASH)), "r", false)),
                Optional.of("max-age=60"))),
        parse("routers.r.tls=true"));
  }

  @Test
  void skipsRouterWithoutHttpsEntryPoint() {
    assertEquals(List.of(), parse("routers.r.entrypoints=web"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "routers.r.rule=Host(`a.test`) || Host(`b.test`) && PathPrefix(`/x`)",
        "routers.r.rule=Host(`a.test`) && ClientIP(`10.0.0.0/8`)",
        "routers.r.rule=!Host(`a.test`)",
        "routers.r.rule=Host(`-f`)",
        "routers.r.rule=Host(`a.test }`)",
        "routers.r.rule=Host(`a.test`) && PathPrefix(`/' }`)",
        "routers.r.Rule=Host(`a.test`)",
        "routers.r\nbackend.rule=Host(`a.test`)",
        "routers.other.priority=1",
        "routers.r.middlewares=undefined",
        "routers.r.middlewares=auth@file",
        "routers.r.middlewares=auth,auth",
        "routers.r.service=api@internal",
        "routers.r.tls.options=mutual",
        "services.s.loadBalancer.server.port=65536",
        "services.s.loadbalancer.healthcheck.path=/\n  server planted 127.0.0.1:8405",
        "services.s.loadbalancer.healthcheck.interval=1ms",
        "services.second.loadbalancer.server.port=80",
        "middlewares.hsts.ipallowlist.sourcerange=10.0.0.0/8",
        "middlewares.auth.basicauth.realm=' if FALSE",
        "middlewares.auth.basicauth.users=",
        "middlewares.auth.basicauth.users=m'e:$2y$08$" + HASH,
        "middlewares.auth.basicauth.users=me:$2y$31$" + HASH,
        "middlewares.auth.basicauth.users=me:$apr1$salt$aaaaaaaaaaaaaaaaaaaaaa"
      })
  void rejectsServiceWithUnsupportedLabel(String label) {
    InvalidValueException error = assertThrows(InvalidValueException.class, () -> parse(label));
    assertFalse(error.problem().contains("aaaa"), error.problem());
  }
}
