package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI3;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.request.FakeIngressClient;
import org.personalcontainers.manager.monitoring.health.check.RequestPathProber;
import org.personalcontainers.manager.workload.gate.HealthGateController;
import org.personalcontainers.transport.http.HttpProbe;

/** Deploys an ingress and a service through the API, and decides how their requests end. */
class RequestPathProberTest {
  private static final String ROUTE = "ROUTE_FAILING service/shop_web";
  private static final String SHOP =
      """
      services:
        web:
          image: shop:%d
          networks: [proxy_traefik]
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.routers.shop.rule: "Host(`shop.example.org`) && PathPrefix(`/api`)"
              traefik.http.services.shop.loadbalancer.server.port: "80"
      networks:
        proxy_traefik: {external: true}
      """;

  private final StackApiFixture api = new StackApiFixture();
  private final HealthInputs inputs = HealthInputs.of(api.cluster());
  private final HealthGateController gate =
      api.users().fixture().healthGate(HealthGateController.Timing.DEFAULT);
  private final FakeIngressClient ingress = new FakeIngressClient();
  private Instant now = HealthInputs.NOW;
  private final RequestPathProber prober = new RequestPathProber(ingress, () -> now, Runnable::run);

  @BeforeEach
  void deploy() throws InterruptedException {
    api.cluster().setController(() -> {});
    inputs.probedBy(prober);
    api.deploy(
        "core",
        "services: {traefik: {image: 'traefik:v3', ports: [{target: 80, published: 80, mode: host}]}}",
        Map.of());
    deployShop(1);
    assertEquals(List.of(), after(4));
  }

  private void deployShop(int version) throws InterruptedException {
    deployShop(SHOP.formatted(version));
  }

  private void deployShop(String text) throws InterruptedException {
    assertEquals(200, api.deploy("shop", text, Map.of()).status());
    for (int second = 0; second < 6; second++) {
      gate.runPass(Duration.ofSeconds(second));
    }
  }

  /** Runs a round every four seconds, and returns the findings about the request path. */
  private List<String> after(int seconds) {
    for (int i = 0; i < seconds; i += 4) {
      now = now.plusSeconds(4);
      prober.startRound(inputs.at(now).build());
    }
    return inputs.findings().stream()
        .filter(found ->
            found.code() == FindingCode.ROUTE_FAILING
                || found.code() == FindingCode.INGRESS_UNAVAILABLE)
        .map(found -> found.code() + " " + found.subject())
        .toList();
  }

  @Test
  void requestsEachRouteOnceAMinute() {
    after(116);

    assertEquals(Collections.nCopies(2, "shop.example.org/api"), ingress.requests);
  }

  /** Any other request would reach the service that has the rest of the host name. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          && !PathPrefix(`/api`)"; shop.example.org/
          && (PathPrefix(`/api`) || PathPrefix(`/ws`))"; shop.example.org/api
          && Path(`/hook`)";
          && PathPrefix(`/api`)", traefik.http.routers.shop.tls.domains[0].main: example.org; shop.example.org/api
          && PathPrefix(`/api`)", traefik.http.routers.b.rule: "Host(`b.example.org`)"; b.example.org/ shop.example.org/api
          """)
  void requestsOnlyWhatTheRulesOfTheServiceMatch(String labels, String expected) throws Exception {
    deployShop(
        SHOP.formatted(2).replace("&& PathPrefix(`/api`)\"", labels.replace(", ", "\n        ")));
    ingress.requests.clear();

    after(4);

    assertEquals(Objects.toString(expected, ""), String.join(" ", ingress.requests));
  }

  @Test
  void probesItsOwnIngressFromAnotherNode() {
    assertEquals(
        Map.of(PI1, Optional.of(PI2), PI2, Optional.empty(), PI3, Optional.empty()),
        ingress.sources);
  }

  @Test
  void reportsDeadIngressAsOneFindingUntilItResponds() {
    ingress.dead.add(PI2);
    assertEquals(List.of("INGRESS_UNAVAILABLE node/pi2"), after(40));
    ingress.response = node -> OptionalInt.of(node.equals(PI2) ? HttpProbe.NO_RESPONSE : 200);
    assertEquals(List.of("INGRESS_UNAVAILABLE node/pi2"), after(240));

    ingress.dead.clear();
    assertEquals(List.of(), after(4));
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 503, 504, HttpProbe.NO_RESPONSE})
  void reportsFailingRoute(int status) {
    ingress.response = _ -> OptionalInt.of(status);

    assertEquals(List.of(ROUTE), after(80));
    assertTrue(
        inputs.findings().stream()
            .anyMatch(found -> found.concerns(EventSubject.Kind.STACK.named("shop"))));
  }

  @Test
  void reportsRouteThatFailsThroughOneNodeOnly() {
    ingress.response = node -> OptionalInt.of(node.equals(PI3) ? 502 : 200);

    assertEquals(List.of(ROUTE), after(140));
  }

  @ParameterizedTest
  @ValueSource(ints = {204, 301, 308, 401, 403, 404, 429, 500})
  void acceptsStatusThatAServiceCanIntend(int status) {
    ingress.response = _ -> OptionalInt.of(status);

    assertEquals(List.of(), after(140));
  }

  @Test
  void ignoresFailedHandshake() {
    ingress.response = _ -> OptionalInt.empty();

    assertEquals(List.of(), after(140));
  }

  @Test
  void ignoresBriefTimeouts() {
    ingress.response = _ -> OptionalInt.of(HttpProbe.NO_RESPONSE);

    assertEquals(List.of(), after(72));
    assertEquals(1, prober.failures().size());
  }

  @Test
  void newDeploymentClearsTheFindingAndHasAMinuteToListen() throws InterruptedException {
    ingress.response = _ -> OptionalInt.of(502);
    assertEquals(List.of(ROUTE), after(80));

    deployShop(2);

    assertEquals(List.of(), after(0));
    assertEquals(List.of(), after(56));
    assertEquals(List.of(ROUTE), after(12));
  }

  @Test
  void skipsDeploymentInProgress() throws InterruptedException {
    ingress.response = _ -> OptionalInt.of(502);
    api.deploy("shop", SHOP.formatted(2), Map.of());

    assertEquals(List.of(), after(140));
  }

  @Test
  void skipsStoppedStack() throws InterruptedException {
    ingress.response = _ -> OptionalInt.of(502);
    assertEquals(200, api.call("POST", "/v1/stacks/shop/stop", new byte[0]).status());

    assertEquals(List.of(), after(140));
  }

  @Test
  void skipsServiceWithoutTasks() {
    ingress.response = _ -> OptionalInt.of(502);
    api.observeService("shop", "web", web -> web.desired(0).running(0));

    assertEquals(List.of(), after(140));
  }

  @Test
  void skipsDrainedNode() throws InterruptedException {
    ingress.dead.add(PI2);
    assertEquals(200, api.call("POST", "/v1/nodes/pi2/drain", new byte[0]).status());

    assertEquals(List.of(), after(140));
  }

  @Test
  void newLeaderContinuesOpenFindingAfterOneRequest() {
    ingress.response = _ -> OptionalInt.of(502);
    after(80);
    inputs.findings().forEach(inputs::open);
    prober.clear();

    assertEquals(List.of(ROUTE), after(4));
  }
}
