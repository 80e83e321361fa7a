package org.personalcontainers.manager.workload.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.request.ApiException;

class FixedAddressValidatorTest {
  private final PlanningInput input =
      ApiFixture.of("nothing-to-do").cluster().lastPass().orElseThrow().input();

  private String remedy(ClusterSpec spec) {
    byte[] stack = StackCatalogue.find("pihole").orElseThrow();
    var values = VariableValues.plain(Map.of("PIHOLE_PASSWORD", "secret"));
    var parsed = (ComposeParseResult.Parsed) ComposeYaml.parse("pihole", stack, values);
    var check = new FixedAddressValidator(spec, input);
    return assertThrows(
            ApiException.class, () -> check.validate(new String(stack, UTF_8), parsed.file()))
        .error()
        .remedy();
  }

  @Test
  void showsNetworkAndLabelsToAdd() {
    assertEquals(
        """
        Use only free addresses outside your router's DHCP range, and compare subnet and gateway with "ip route"
        Run "pcctl cluster edit" and add this under networks:
          lan:
            driver: macvlan
            subnet: 192.168.1.0/24
            gateway: 192.168.1.1
            parent: eth0
            pool: 192.168.1.208/28
            addresses: {pihole1: 192.168.1.53, pihole2: 192.168.1.54}
        Choose a different node for each label:
          pcctl node label pi1 pihole=1
          pcctl node label pi2 pihole=2\
        """,
        remedy(input.spec().toBuilder().networks(new TreeMap<>()).build()));
  }

  @Test
  void showsOnlyAddressesForExistingNetwork() {
    String remedy = remedy(input.spec());
    assertTrue(remedy.contains("under networks.lan:\n    addresses: {pihole1: 192."), remedy);
  }
}
