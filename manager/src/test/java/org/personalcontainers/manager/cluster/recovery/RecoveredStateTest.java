package org.personalcontainers.manager.cluster.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.cluster.recovery.ClusterRecovery.RecoveredState;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.history.SpecHistory;

class RecoveredStateTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final String NODES =
      """
      # The cluster in the attic.
      cluster: home
      nodes:
        pi1: {address: 192.168.1.11}
        pi2: {address: 192.168.1.12}
        pi3: {address: 192.168.1.13}
      """;

  private static DocumentSet recover(String yaml) {
    ClusterSpec spec = SpecUpdater.parseSpec(yaml);
    ClusterState first = ClusterState.initial(spec, Ledger.empty(new ClusterId("test")));
    List<DocumentWrite> writes =
        new ArrayList<>(
            new SpecHistory(new TreeMap<>())
                .writes(first, new RevisionList.Entry(2, Instant.EPOCH, "anna", "edit"), yaml));
    writes.add(ClusterStateDocument.write(first.withSpec(spec), DocumentWrite.ABSENT));
    writes.add(
        new DocumentWrite.Put(
            new DocumentName("invited/pi3"),
            DocumentWrite.ABSENT,
            DocumentContent.of("pi3." + "c".repeat(16))));
    return new RecoveredState(
            DocumentSet.EMPTY.overwrite(1, writes),
            PI1,
            new TreeSet<>(List.of(PI2, PI3)),
            2,
            new Attribution("root", Instant.EPOCH))
        .documents(Set.of(new MemberId(PI1, "a".repeat(16)), new MemberId(PI2, "b".repeat(16))));
  }

  @Test
  void removesLostNodesRevokesTheirManagersAndStartsOperation() {
    DocumentSet documents = recover(NODES);
    ClusterState state = RecoveredState.stateOf(documents);

    assertEquals(Set.of(PI1), state.spec().nodes().keySet());
    assertEquals(StorageSpec.Driver.GLUSTER, state.spec().storage().driver());
    assertTrue(state.ledger().isRemoved(PI2) && state.ledger().isRemoved(PI3));
    assertEquals(
        List.of("b".repeat(16), "c".repeat(16)), RevocationList.of(documents.all()).keys());
    assertEquals(
        new ClusterTask.RecoverCluster(List.of(PI1), new TreeSet<>(List.of(PI2, PI3))),
        state.ledger().operations().running().getFirst().task());
    String yaml = new SpecHistory(documents.all()).yaml(state);
    assertTrue(yaml.startsWith("# The cluster in the attic."), yaml);
  }

  @Test
  void dropsEveryReferenceToLostNodes() {
    String yaml =
        NODES
            + """
            managers: [pi1, pi2, pi3]
            ingress: {nodes: [pi2]}
            storage: {volumes: {docker: {nodes: [pi1, pi2], arbiter: pi3}}}
            """;
    ClusterSpec spec = RecoveredState.stateOf(recover(yaml)).spec();

    assertTrue(spec.ingress().isIngressNode(PI1));
    assertEquals(1, spec.storage().volumes().firstEntry().getValue().replicas());
  }
}
