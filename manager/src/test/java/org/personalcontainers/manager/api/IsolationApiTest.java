package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.text;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.manager.cluster.spec.SpecStackDeployer;
import org.personalcontainers.transport.http.ServerResponse;

class IsolationApiTest {
  private static final String APP =
      "x-external-host-names: ['${PCCTL_STACK}.example.org']\nservices: {web: {image: nginx}}\n";
  private static final String CORE =
      new String(StackCatalogue.find("core").orElseThrow(), StandardCharsets.UTF_8);

  private final StackApiFixture stacks = new StackApiFixture();

  private String deploy(String name, String file, Map<String, String> values)
      throws InterruptedException {
    ServerResponse response = stacks.deploy(name, file, values);
    assertEquals(200, response.status(), text(response));
    stacks.executePlan();
    return text(response);
  }

  private int network(String stack) {
    return stacks.desired(stack).ingressNetwork().orElse(0);
  }

  @Test
  void keepsNetworkOfStoppedStackAndReusesThatOfRemovedOneLast() throws InterruptedException {
    deploy("core", CORE, Map.of("APP_NETWORKS", "3"));
    deploy("a", APP, Map.of());
    deploy("b", APP, Map.of());
    stacks.perform("a", "stop");
    stacks.remove("b");
    deploy("c", APP, Map.of());
    deploy("d", APP, Map.of());
    stacks.perform("a", "start");

    assertEquals(List.of(1, 3, 2), List.of(network("a"), network("c"), network("d")));
    assertEquals(1, stacks.storedRevisions("core").size());
  }

  @Test
  void concurrentDeploymentsGetDifferentNetworks() throws InterruptedException {
    stacks
        .cluster()
        .beforeNextChange(() -> Assertions.assertDoesNotThrow(() -> deploy("b", APP, Map.of())));
    deploy("a", APP, Map.of());

    assertEquals(List.of(2, 1), List.of(network("a"), network("b")));
  }

  @Test
  void stackWaitsUntilFullPoolIsEnlarged() throws InterruptedException {
    deploy("core", CORE, Map.of("APP_NETWORKS", "1"));
    deploy("a", APP, Map.of());
    assertTrue(deploy("b", APP, Map.of()).contains("no free network"));
    assertTrue(
        stacks.waitReasons("b").contains("core to join network proxy-isolated-2"),
        stacks.waitReasons("b"));

    SpecStackDeployer.enlargeIngressPool(stacks.users().fixture().context());

    assertEquals(8, network("core"));
  }

  @Test
  void fileThatNamesSharedNetworkStaysThereAndPlanAnnouncesMove() throws InterruptedException {
    deploy("a", APP + "networks: {proxy_traefik: {external: true}}", Map.of());
    assertEquals(0, network("a"));

    assertTrue(deploy("a", APP, Map.of()).contains("leaves the shared network"));
    assertFalse(stacks.storedRevisions("a").getFirst().contains("proxy_traefik"));
  }

  @Test
  void deployerReachesOnlyOwnStacks() throws InterruptedException {
    stacks
        .users()
        .fixture()
        .setResourceSource(
            (_, _) -> List.of("proxy-isolated-1", "a_default", "own_default", "own_clients"));
    deploy("a", APP, Map.of());
    stacks.actAs(stacks.users().add("mallory", UserRole.DEPLOYER));

    stacks.deployUnobserved(
        "own", APP + "networks: {proxy_isolated: {external: true, name: proxy-isolated-1}}");
    assertEquals(2, network("own"));

    assertEquals(
        403, stacks.submit("second", APP, Map.of("PCCTL_NETWORKS", "own_default")).status());
    stacks.executePlan();
    deploy("second", APP, Map.of("PCCTL_NETWORKS", "own_default"));
    for (String network : List.of("proxy-isolated-1", "a_default", "own_clients")) {
      assertEquals(
          403, stacks.submit("own", APP, Map.of("PCCTL_NETWORKS", network)).status(), network);
    }
    String throughIngress =
        "services: {web: {image: nginx, deploy: {labels: {traefik.http.middlewares.own.forwardauth.address: 'http://a_web/'}}}}";
    assertEquals(403, stacks.submit("own", throughIngress, Map.of()).status());
  }
}
