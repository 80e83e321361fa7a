package org.personalcontainers.core.compose.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraefikLabelsTest {
  private static Optional<String> privilege(String label) {
    String[] parts = label.split("=", 2);
    return TraefikLabels.privilege("traefik." + parts[0], parts[1]);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host(`a.org`)",
        "Host(`a.org`) || Host(\"b.org\")",
        "(Host(`a.org`) || Host(`b.org`)) && PathPrefix(`/api`)",
        "Host(`a.org`) && !Path(`/x`) && (Method(`GET`) || Header(`A`, `b`))",
        "(Host(`a.org`) && Path(`/x`)) || Host(`b.org`) && PathRegexp(`^/(a|b)`)"
      })
  void acceptsRuleThatIsBoundToHostNames(String rule) {
    assertEquals(Optional.empty(), privilege("http.routers.a.rule=" + rule));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PathPrefix(`/`)",
        "HostRegexp(`.*`)",
        "!Host(`a.org`)",
        "Host(`*.org`)",
        "Host(`a.org`) || PathPrefix(`/`)",
        "Host(`a.org`) && Path(`/`) || Method(`GET`)",
        "(Host(`a.org`) || Method(`GET`)) && Path(`/`)",
        "Host(\"\\x76ault.org\")",
        "Host(`a.org`, `vault.org`)",
        "Host(`a.org`) && Path(\"\\\"`\") || Method(`GET`) && Path(\"`\")",
        "Host(`a.org`) /* && Path(`*/ || Method(\"GET\") /*`) */",
        "Header(\"A\", \"Host(`a.org`)\")"
      })
  void refusesRuleThatCanMatchOtherHostNames(String rule) {
    assertTrue(privilege("http.routers.a.rule=" + rule).isPresent());
    assertTrue(privilege("HTTP.Routers.a.Rule=" + rule).isPresent());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tcp.routers.a.rule=HostSNI(`*`)",
        "TCP.routers.a.entrypoints=web",
        "udp.routers.a.entrypoints=web",
        "tls.stores.default.defaultgeneratedcert.resolver=a",
        "http.routers.a.service=api@internal",
        "http.routers.a.middlewares=b, cluster-ui-rate@file",
        "http.routers.a.middlewares[0]=cluster-ui-rate@file",
        "http.routers.a.rulesyntax=v2",
        "http.services.a.loadbalancer.server.url=http://10.0.0.1",
        "http.services.a.loadbalancer.serverstransport=cluster-ui-on-pi1@file",
        "http.services.a.weighted.services[0].name=api@internal",
        "http.middlewares.a.basicauth.usersFile=/proc/self/cmdline",
        "http.middlewares.a.digestauth.usersfile=/proc/self/cmdline",
        "http.middlewares.a.forwardauth.tls.key=/run/key",
        "http.middlewares.a.ratelimit.redis.tls.ca=/run/key",
        "http.middlewares.a.errors.service=api@internal",
        "http.middlewares.a.chain.middlewares=b@file",
        "http.middlewares.a.replacepathregex.replacement=$1${1}",
        "http.middlewares.a.replacepathregex.replacement=$0$1",
        "http.middlewares.a.redirectregex.replacement=$1$1",
        "http.middlewares.a.replacepathregex.regex=.",
        "http.middlewares.a.replacepathregex.regex=^/a|.",
        "http.middlewares.a.replacepathregex.regex=^(?i)*.",
        "http.middlewares.a.replacepathregex.regex=^/((.*))",
        "http.middlewares.a.replacepathregex.regex=^/([)]?(.*))",
        "http.middlewares.a.plugin.b.c=d"
      })
  void refusesLabelThatReachesBeyondItsService(String label) {
    assertTrue(privilege(label).isPresent());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker.network=proxy_traefik",
        "http.routers.a.middlewares=b, c@swarm",
        "http.routers.a.tls.domains[0].main=a.org",
        "http.services.a.loadBalancer.sticky.cookie.name=b",
        "http.middlewares.a.headers.customRequestHeaders.X-Service=a@b",
        "http.middlewares.a.ratelimit.sourcecriterion.ipstrategy.depth=1",
        "http.middlewares.a.replacepathregex.regex=^/\\.well-known/(card|cal)dav/([^/]+)$",
        "http.middlewares.a.replacepathregex.replacement=/dav/$2/${1}",
        "http.middlewares.a.redirectregex.regex=https://(.*)/.well-known/(?:card|cal)dav",
        "http.middlewares.a.redirectregex.replacement=https://${1}/remote.php/dav",
        "http.middlewares.a.stripprefix.prefixes=/a"
      })
  void acceptsCommonLabel(String label) {
    assertEquals(Optional.empty(), privilege(label));
  }

  @Test
  void acceptsLongRuleWithoutStackOverflow() {
    String rule = "Host(`a.org`)" + " || Host(`a.org`) && Path(`/`)".repeat(5000);

    assertEquals(Optional.empty(), privilege("http.routers.a.rule=" + rule));
  }
}
