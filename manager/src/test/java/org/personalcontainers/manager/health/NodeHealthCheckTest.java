package org.personalcontainers.manager.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.manager.cluster.FakeClusterAccess;
import org.personalcontainers.manager.join.RevocationList;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

class NodeHealthCheckTest {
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

  @Test
  void reportsDeadNodeAsOneFinding() {
    assertEquals(
        List.of("NODE_UNREACHABLE node/pi2"),
        HealthInputs.healthy().unreachable(HealthInputs.PI2).summary());
  }
}
