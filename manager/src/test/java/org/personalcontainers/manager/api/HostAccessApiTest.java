package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.transport.http.ServerResponse;

class HostAccessApiTest {
  private static final String STICK = "/dev/serial/by-id/usb-stick";
  private final StackApiFixture stacks = new StackApiFixture();

  private String deploy(String name, String keys, int status) throws InterruptedException {
    ServerResponse response =
        stacks.deploy(
            name,
            "services: {app: {image: a, " + keys + "}}\nvolumes: {cache: {x-storage: local}}\n",
            Map.of());
    String body = new String(response.body(), StandardCharsets.UTF_8);
    assertEquals(status, response.status(), body);
    return body;
  }

  /** Runs the passes for the grant and for its label. */
  private List<String> labeledNodes() {
    stacks.cluster().executePlan();
    stacks.cluster().executePlan();
    return stacks
        .cluster()
        .lastPass()
        .orElseThrow()
        .input()
        .swarm()
        .orElseThrow()
        .cluster()
        .nodes()
        .values()
        .stream()
        .filter(node ->
            node.labels().keySet().stream()
                .anyMatch(label -> label.value().startsWith(HostAccess.LABEL_PREFIX)))
        .map(node -> node.hostname().value())
        .toList();
  }

  @Test
  void refusesLanAddressUnlessOneNodeHasCable() throws InterruptedException {
    List.of("pi1", "pi2", "pi3").forEach(node -> stacks.observeHardware(node, true));
    assertTrue(deploy("home", "x-lan-address: 192.168.1.60", 422).contains("pi1 is on Wi-Fi"));

    stacks.observeHardware("pi2", false);
    assertTrue(deploy("home", "x-lan-address: 192.168.1.60", 200).contains("can run only on pi2"));
    assertEquals(List.of("pi2"), labeledNodes());
  }

  @Test
  void refusesAddressOfNodeAndOfMacvlanPool() throws InterruptedException {
    stacks.observeHardware("pi1", false);
    assertTrue(deploy("home", "x-lan-address: 192.168.1.12", 422).contains("used by node pi2"));
    assertTrue(deploy("home", "x-lan-address: 192.168.1.210", 422).contains("used by network lan"));
  }

  @Test
  void labelFollowsDeviceAndStaysWhileAgentIsUnreachable() throws InterruptedException {
    assertTrue(
        deploy("radio", "devices: [" + STICK + "]", 200).contains("until a node has device"));
    stacks.observeHardware("pi2", false, STICK);
    assertEquals(List.of("pi2"), labeledNodes());

    stacks.observeHardware("pi2", false);
    stacks.observeHardware("pi3", false, STICK);
    assertEquals(List.of("pi3"), labeledNodes());

    stacks
        .cluster()
        .observe(
            new NodeName("pi3"), new Observation.Unreachable("timed out", Duration.ofMinutes(1)));
    assertEquals(List.of("pi3"), labeledNodes());
  }

  @Test
  void createsLocalVolumeOnNodeOfDevice() throws InterruptedException {
    stacks.observeHardware("pi3", false, STICK);
    String result = deploy("radio", "devices: [" + STICK + "], volumes: [cache:/cache]", 200);
    assertTrue(result.contains("\"node\":\"pi3\""), result);
  }

  @Test
  void deviceIsNotMissingWhileOnlyShareIsUnavailable() throws InterruptedException {
    stacks.observeHardware("pi2", false, STICK);
    deploy("tv", "devices: [" + STICK + "]", 200);
    var placement = new DeviceAndLanPlacement(stacks.cluster().lastPass().orElseThrow().input());
    Predicate<String> isMissingWith =
        constraint ->
            placement.isMissing(
                placement.desired().getFirst(),
                Optional.of(
                    ServiceStatus.builder("a")
                        .scheduling(new ServiceStatus.Scheduling(List.of(constraint), 0, true))
                        .build()));
    assertFalse(isMissingWith.test(new ShareName("media").constraint()));
    assertTrue(isMissingWith.test("node.hostname == pi1"));
  }
}
