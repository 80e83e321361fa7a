package org.personalcontainers.manager.workload.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.preview.MachineFixtures;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.http.ServerResponse;

/** The cluster has the nodes pi1, pi2 and pi3. */
class IpvsFallbackTest {
  private static final ServiceName WEB = new ServiceName("web");
  private static final String PORT = "ports: ['8080:80']";

  private final StackApiFixture stacks = new StackApiFixture();

  private void observeIpvsOnPi3(Optional<Boolean> ipvs) throws InterruptedException {
    for (NodeStatus status :
        stacks.cluster().lastPass().orElseThrow().input().statuses().values()) {
      Optional<Boolean> fact = status.node().equals(new NodeName("pi3")) ? ipvs : Optional.of(true);
      NodeStatus next = MachineFixtures.withMachine(MachineFixtures.withIpvs(fact), status);
      stacks.cluster().observe(status.node(), new Observation.Reachable(next, List.of()));
    }
    stacks.executePlan();
  }

  private DeployStackResult deploy(String settings) throws InterruptedException {
    String text = "services: {web: {image: 'web:1', %s}}\nvolumes: {data: {}}".formatted(settings);
    ServerResponse response = stacks.deploy("shop", text, Map.of());
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(DeployStackResult.class).read(response.body());
  }

  private ComposeFile rendered() {
    return new StackRepository(stacks.cluster().documents())
        .revisions(new StackName("shop"))
        .getFirst()
        .renderedServices()
        .file();
  }

  private String setting(String... path) {
    return rendered().deploySetting(WEB, path).orElse("unset");
  }

  private List<String> ports() {
    return Objects.requireNonNull(rendered().services().get(WEB)).resources().ports().stream()
        .map(port ->
            "%s:%s %s %s"
                .formatted(
                    port.published().map(Object::toString).orElse(""),
                    port.target(),
                    port.protocol(),
                    port.mode()))
        .toList();
  }

  @Test
  void usesDnsrrAndHostPortsIfOneNodeLacksIpvs() throws InterruptedException {
    observeIpvsOnPi3(Optional.of(false));
    List<String> notices =
        deploy(
                "ports: ['8080:80', '5000-5001:6000-6001/udp', '90-91:9', '70', {target: 1, published: 2}]")
            .notices();

    assertEquals("dnsrr", setting("endpoint_mode"));
    assertEquals(
        List.of(
            "8080:80 TCP HOST",
            "5000:6000 UDP HOST",
            "5001:6001 UDP HOST",
            "90:9 TCP HOST",
            "91:9 TCP HOST",
            ":70 TCP HOST",
            "2:1 TCP HOST"),
        ports());
    assertEquals("unset", setting("update_config", "order"));
    assertEquals(
        List.of(
            "IPVS is missing on pi3, so these services use endpoint_mode: dnsrr instead of a virtual IP: web",
            "service web publishes its ports in host mode, so they answer only on the nodes that run it"),
        notices);
  }

  @Test
  void stopsOldTaskFirstAndWarnsAboutReplicas() throws InterruptedException {
    observeIpvsOnPi3(Optional.of(false));
    String notices =
        deploy(PORT + ", deploy: {replicas: 3, update_config: {order: start-first}}")
            .notices()
            .toString();

    assertEquals("stop-first", setting("update_config", "order"));
    assertTrue(notices.contains("each of its 3 replicas needs its own node"), notices);
    assertTrue(notices.contains("uses stop-first"), notices);
  }

  @Test
  void refusesMoreReplicasThanNodesForPublishedPort() throws InterruptedException {
    observeIpvsOnPi3(Optional.of(false));
    String text = "services: {web: {image: 'web:1', %s, deploy: {replicas: 4}}}".formatted(PORT);

    ServerResponse response = stacks.deploy("shop", text, Map.of());

    String error = new String(response.body(), StandardCharsets.UTF_8);
    assertTrue(error.contains("cannot run 4 replicas"), error);
    assertEquals(422, response.status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PORT + ", deploy: {endpoint_mode: vip}",
        "ports: ['81:81', {target: 80, published: 8080, mode: ingress}]",
        "ports: ['10000-20000:10000-20000/udp']",
        PORT + ", volumes: ['/srv/data:/data'], deploy: {replicas: 2}",
        PORT + ", volumes: ['data:/data'], deploy: {replicas: 2}"
      })
  void warnsAboutServiceThatKeepsItsVirtualIp(String settings) throws InterruptedException {
    deploy(settings);
    observeIpvsOnPi3(Optional.of(false));
    DeployStackResult result = deploy(settings);

    assertEquals(Outcome.UNCHANGED, result.outcome());
    assertTrue(
        result.notices().toString().contains("web keeps its virtual IP"),
        result.notices()::toString);
  }

  @Test
  void unknownFactNeitherAddsNorRemovesFallback() throws InterruptedException {
    observeIpvsOnPi3(Optional.empty());
    assertEquals(List.of(), deploy(PORT).notices());
    assertEquals("unset", setting("endpoint_mode"));

    observeIpvsOnPi3(Optional.of(false));
    assertEquals("unset", setting("endpoint_mode"), "only a deployment changes the stack");
    assertEquals(Outcome.CHANGED, deploy(PORT).outcome());

    observeIpvsOnPi3(Optional.empty());
    assertEquals(Outcome.UNCHANGED, deploy(PORT).outcome());

    observeIpvsOnPi3(Optional.of(true));
    assertEquals(List.of(), deploy(PORT).notices());
    assertEquals(List.of("8080:80 TCP INGRESS"), ports());
  }
}
