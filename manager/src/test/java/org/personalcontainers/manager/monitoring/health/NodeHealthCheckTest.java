package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

class NodeHealthCheckTest {
  private static final String REPLACE = "pcctl node replace";

  /** This happens if the node was removed and the spec was then rolled back. */
  @Test
  void explainsHowToRejoinUnadmittedNode() {
    HealthInputs inputs = HealthInputs.healthy().unreachable(HealthInputs.PI2);
    FakeClusterAccess cluster = inputs.cluster();
    String usual = inputs.findings().getFirst().remedy();

    cluster.write(List.of(RevocationList.with(cluster.documents(), "ab".repeat(32))));
    assertTrue(inputs.findings().getFirst().remedy().contains("join.yml"));

    DocumentName admission = DocumentName.of("admission", HealthInputs.PI2);
    cluster.write(
        List.of(new DocumentWrite.Put(admission, DocumentWrite.ABSENT, DocumentContent.of("{}"))));
    assertEquals(usual, inputs.findings().getFirst().remedy());
  }

  @Test
  void reportsNothingForHealthyCluster() {
    assertEquals(List.of(), HealthInputs.healthy().summary());
  }

  @Test
  void doesNotReportSlowAgentAsUnreachable() {
    HealthInputs inputs = HealthInputs.healthy();
    inputs
        .cluster()
        .observe(HealthInputs.PI2, new Observation.Unreachable("timed out", Duration.ZERO));
    assertEquals(List.of("NODE_NOT_READY node/pi2"), inputs.summary());
  }

  /** The view that lists the manager as down can be its own. That is no second swarm. */
  @Test
  void recommendsOnlyRestartForManagerThatRespondsButIsDown() {
    for (NodeName node : List.of(HealthInputs.PI1, HealthInputs.PI2, HealthInputs.PI3)) {
      HealthInputs inputs =
          HealthInputs.healthy().member(node, member -> member.withState(SwarmNode.State.DOWN));

      assertEquals(List.of("NODE_NOT_READY node/" + node), inputs.summary());
      assertTrue(remedy(inputs).endsWith("systemctl restart docker"), remedy(inputs));
    }
  }

  @Test
  void reportsDeadNodeAsOneFinding() {
    assertEquals(
        List.of("NODE_UNREACHABLE node/pi2"),
        HealthInputs.healthy().unreachable(HealthInputs.PI2).summary());
  }

  @Test
  void reportsAgentIfTheManagerOfItsNodeStillResponds() {
    HealthInputs inputs = HealthInputs.healthy().agentUnreachable(HealthInputs.PI2);

    assertEquals(List.of("AGENT_UNRESPONSIVE node/pi2"), inputs.summary());
    assertTrue(remedy(inputs).endsWith("systemctl restart personal-containers-agent"));
    assertFalse(remedy(inputs).contains(REPLACE));
  }

  @Test
  void frozenAgentOfTheOnlyManagerIsNoSwarmOutage() {
    HealthInputs inputs = HealthInputs.healthy();
    inputs.cluster().setRaftMembers(HealthInputs.PI1);
    inputs
        .statuses(status -> status.withCluster(Fact.unknown("not a manager")))
        .agentUnreachable(HealthInputs.PI1);

    assertEquals(List.of("AGENT_UNRESPONSIVE node/pi1"), inputs.summary());
  }

  @Test
  void suggestsNoReplacementWhileTheSwarmHearsFromTheNode() {
    assertFalse(remedy(HealthInputs.healthy().unreachable(HealthInputs.PI2)).contains(REPLACE));
  }

  @Test
  void listsLocalVolumesBeforeSuggestingReplacement() throws InterruptedException {
    StackApiFixture api = new StackApiFixture();
    api.deploy(
        "shop",
        "services: {db: {image: 'postgres:17', volumes: ['data:/data'], deploy: {placement: {constraints: [node.hostname == pi2]}}}}\nvolumes: {data: {x-storage: local}}\n",
        Map.of());

    String remedy = remedy(dead(HealthInputs.of(api.cluster()), HealthInputs.PI2));

    assertTrue(remedy.substring(0, remedy.indexOf(REPLACE)).contains("shop_data"), remedy);
  }

  @Test
  void listsLocalVolumeButNotReplicatedOne() {
    assertTrue(
        remedy(dead(HealthInputs.of("local-driver-after-growth"), HealthInputs.PI2))
            .contains("/opt/docker"));
    assertFalse(remedy(dead(HealthInputs.healthy(), HealthInputs.PI2)).contains("/opt/docker"));
  }

  private static HealthInputs dead(HealthInputs inputs, NodeName node) {
    return inputs.unreachable(node).member(node, member -> member.withState(SwarmNode.State.DOWN));
  }

  private static String remedy(HealthInputs inputs) {
    return inputs.findings().getFirst().remedy();
  }
}
