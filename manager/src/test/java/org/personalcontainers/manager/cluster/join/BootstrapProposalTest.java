package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.MachineFixtures;

/** Runs on pi1, which has a second address besides the one in its join request. */
final class BootstrapProposalTest {
  private static final IpAddress OTHER = new IpAddress("fd00::11");

  private final FakeLocalAgent agent = new FakeLocalAgent();

  @BeforeEach
  void reportSecondAddress() {
    NodeStatus status = FreshNodes.status(new NodeName("pi1"));
    agent.setStatus(MachineFixtures.withMachine(machine(), status));
  }

  private static MachineStatus machine() {
    return MachineFixtures.machine(new TreeMap<>(Map.of(OTHER, "eth0")), Optional.empty());
  }

  private IpAddress draftAddress(IpAddress address) {
    String yaml = "cluster: home\nnodes:\n  pi1: {address: \"%s\"}\n".formatted(address);
    BootstrapProposal draft = BootstrapProposal.of(agent, Optional.of(yaml), false);
    return draft.spec().nodes().values().iterator().next().address();
  }

  @Test
  void acceptsAnyAddressOfNode() {
    for (IpAddress own : List.of(OTHER, agent.self.node().address())) {
      assertEquals(own, draftAddress(own));
    }
    BootstrapException moved =
        assertThrows(BootstrapException.class, () -> draftAddress(new IpAddress("fd00::12")));
    assertEquals(
        List.of("node pi1 does not have address fd00::12; its addresses are " + OTHER),
        moved.rejection().problems());
  }
}
