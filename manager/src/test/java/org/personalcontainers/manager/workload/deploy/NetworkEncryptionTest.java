package org.personalcontainers.manager.workload.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.preview.MachineFixtures;

/** Deploys the core stack with Portainer on the nodes pi1, pi2 and pi3. */
class NetworkEncryptionTest {
  private final StackApiFixture stacks = new StackApiFixture();

  @ParameterizedTest
  @CsvSource({"true, '', true", "false, '', false", "true, off, false", "false, on, true"})
  void encryptsPortainerNetworkIfEveryKernelSupportsIt(
      boolean ipsecOnPi3, String setting, boolean expected) throws InterruptedException {
    for (NodeStatus status :
        stacks.cluster().lastPass().orElseThrow().input().statuses().values()) {
      boolean ipsec = ipsecOnPi3 || !status.node().value().equals("pi3");
      NodeStatus next = MachineFixtures.withMachine(MachineFixtures.withIpsec(ipsec), status);
      stacks.cluster().observe(status.node(), new Observation.Reachable(next, List.of()));
    }
    stacks.executePlan();
    Map<String, String> values =
        new HashMap<>(Map.of("DOMAIN", "example.org", "PORTAINER_PASSWORD", "a-long-password"));
    if (!setting.isEmpty()) {
      values.put("PORTAINER_ENCRYPTION", setting);
    }
    String text = new String(StackCatalogue.find("core").orElseThrow(), StandardCharsets.UTF_8);

    assertEquals(200, stacks.deploy("core", text, values).status());

    ComposeFile file =
        RenderedServices.parse(stacks.storedRevisions("core").getFirst()).orElseThrow().file();
    String network =
        ComposeYaml.networks(file, StackCatalogue.CORE_STACK).getOrDefault("core_portainer", "");
    assertTrue(network.contains("overlay"), network);
    assertEquals(expected, network.contains("encrypted"), network);
  }
}
