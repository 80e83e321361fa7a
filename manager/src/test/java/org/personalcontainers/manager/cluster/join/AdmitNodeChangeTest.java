package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.LabeledSpecs;
import org.personalcontainers.manager.store.history.SpecHistory;

/** Tests how a join edits the operator's cluster.yml. */
class AdmitNodeChangeTest extends AdmissionFixture {
  private static final String YAML =
      """
      # our home
      cluster: home
      nodes:   # in the cellar
        pi1: {address: 192.168.1.11}   # the loud one

      firewall: false   # the router has a firewall
      """;

  @Test
  void joinAddsOneLineAndKeepsOthers() {
    applySpec(YAML);
    RevisionList.Revision stored = admitPi4();
    assertEquals(
        YAML.replace("loud one\n", "loud one\n  pi4: {address: 192.168.1.14}\n"), stored.yaml());
    assertEquals("+   pi4: {address: 192.168.1.14}\n", stored.diff());
    assertEquals(new RevisionList.Entry(3, Instant.EPOCH, "join", "admit pi4"), stored.entry());
  }

  @Test
  void regeneratesFlowStyleFileAndRecordsDiff() {
    String nodes = "nodes: {pi1: {address: 192.168.1.11}}\n";
    applySpec("cluster: home\n" + nodes);
    RevisionList.Revision stored = admitPi4();
    assertEquals(ClusterYaml.print(store.state().orElseThrow().spec()), stored.yaml());
    assertTrue(stored.diff().startsWith("- " + nodes), stored.diff());
  }

  @Test
  void thirdNodeRestoresReplicasOnlyAfterRecovery() {
    applySpec(
        YAML.replace("loud one\n", "loud one\n  pi5: {address: 192.168.1.15}\n")
            + "storage: {driver: gluster, volumes: {docker: {replicas: 1}}}\n");
    VolumeName docker = new VolumeName("docker");
    ClusterState state = store.state().orElseThrow();
    Ledger ledger = state.ledger();
    for (LedgerEntry entry :
        List.of(
            new LedgerEntry.VolumePending(docker, List.of()),
            new LedgerEntry.VolumeCreated(docker, new VolumeId("id")))) {
      ledger =
          assertInstanceOf(LedgerWriter.Outcome.Written.class, LedgerWriter.write(ledger, entry))
              .ledger();
    }
    OperationTask task =
        new ClusterTask.RecoverCluster(
            List.of(new NodeName("pi1")), new TreeSet<>(Set.of(new NodeName("pi2"))));
    Ledger recovered = ledger.with(Operations.NONE.withStarted(task, "ann", 1));

    assertEquals(List.of(1), replicasAfterJoin(state.with(ledger)));
    assertEquals(List.of(3), replicasAfterJoin(state.with(recovered)));
  }

  private List<Integer> replicasAfterJoin(ClusterState state) {
    return proposal(pi4, state).state().spec().storage().volumes().values().stream()
        .map(VolumeSpec::replicas)
        .toList();
  }

  private void applySpec(String yaml) {
    StateChangeRequest change =
        state -> {
          ClusterState next = state.withSpec(LabeledSpecs.parse(yaml));
          RevisionList.Entry entry =
              new RevisionList.Entry(next.ledger().revision(), Instant.EPOCH, "ann", "apply");
          SpecHistory history = new SpecHistory(store.documents());
          return new StateChangeRequest.Proposal.Accepted(next, history.writes(state, entry, yaml));
        };
    assertEquals(new CommitResult.Committed(), store.change(change));
  }

  private RevisionList.Revision admitPi4() {
    assertEquals(new CommitResult.Committed(), store.change(admitChange(pi4)));
    return new SpecHistory(store.documents()).find(revision()).orElseThrow();
  }

  private AdmitNodeChange admitChange(JoinTestNode machine) {
    return new AdmitNodeChange(
        store, now::get, machine.node(), machine.key(), Optional.empty(), "join");
  }

  /** A commit cannot write a document twice, so the second change waits and builds on the first. */
  @Test
  void twoJoinsInOnePassWriteSameHistoryDocument() {
    StateChangeRequest.Proposal.Accepted first = proposal(pi4, store.state().orElseThrow());
    StateChangeRequest.Proposal.Accepted second =
        proposal(JoinTestNode.of("pi5", 15), first.state());
    Set<DocumentName> both = names(first);
    both.retainAll(names(second));
    assertEquals(Set.of(DocumentName.of("history", 2)), both);
  }

  private StateChangeRequest.Proposal.Accepted proposal(JoinTestNode machine, ClusterState state) {
    return assertInstanceOf(
        StateChangeRequest.Proposal.Accepted.class, admitChange(machine).apply(state));
  }

  private static Set<DocumentName> names(StateChangeRequest.Proposal.Accepted next) {
    return next.writes().stream()
        .map(DocumentWrite::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
