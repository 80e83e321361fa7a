package org.personalcontainers.manager.cluster.recovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.RevisionList;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.cluster.membership.FormerManagers;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.manager.store.history.SpecHistory;

/**
 * The content of the store after a recovery.
 *
 * @param before the documents that the cluster continues from
 * @param self the node that becomes the only Raft member
 * @param epoch higher than every epoch that is known
 */
record RecoveredState(
    DocumentSet before,
    NodeName self,
    SortedSet<NodeName> lost,
    long epoch,
    Attribution attribution) {
  static ClusterState stateOf(DocumentSet documents) {
    return ClusterStateDocument.read(stateDocument(documents));
  }

  private static StoredDocument stateDocument(DocumentSet documents) {
    return Objects.requireNonNull(documents.all().get(ClusterStateDocument.NAME));
  }

  String specDiff() {
    return lost.isEmpty() ? "" : LineDiff.of(history().yaml(stateOf(before)), yaml());
  }

  private SpecHistory history() {
    return new SpecHistory(before.all());
  }

  private String yaml() {
    ClusterState old = stateOf(before);
    return NodeYamlEditor.remove(history().yaml(old), reducedSpec(old.spec(), lost), lost);
  }

  ClusterState state() {
    ClusterState old = stateOf(before);
    var next = new ClusterState(epoch, old.spec(), old.ledger(), Optional.empty(), old.desired());
    if (lost.isEmpty()) {
      return next;
    }
    next = next.withSpec(SpecUpdater.parseSpec(yaml()));
    for (NodeName node : lost) {
      next = next.withoutNode(node);
    }
    return next.with(next.ledger().with(operations(next)));
  }

  /** The other operations were planned for nodes and bricks that no longer exist. */
  private Operations operations(ClusterState next) {
    long revision = next.ledger().revision();
    Operations operations = next.ledger().operations();
    for (Operation running : operations.running()) {
      operations =
          operations.with(
              running.finished(
                  Operation.State.FAILED,
                  Optional.of("the cluster was recovered while it was running"),
                  revision));
    }
    List<NodeName> survivors =
        Stream.concat(Stream.of(self), next.spec().nodes().keySet().stream()).distinct().toList();
    return operations
        .withStarted(new OperationTask.RecoverCluster(survivors, lost), attribution.by(), revision)
        .stamped(attribution.at());
  }

  /** Returns all documents of the new store, which replaces a Raft group with these members. */
  DocumentSet documents(Set<MemberId> formerMembers) {
    long index =
        before.all().values().stream().mapToLong(StoredDocument::revision).max().orElseThrow() + 1;
    ClusterState next = state();
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(ClusterStateDocument.write(next, stateDocument(before).revision()));
    if (!lost.isEmpty()) {
      RevisionList.Entry entry =
          new RevisionList.Entry(
              next.ledger().revision(),
              attribution.at(),
              attribution.by(),
              "recover without " + NameListFormatter.format(lost));
      writes.addAll(history().writes(stateOf(before), entry, yaml()));
    }
    DocumentSet result = before.overwrite(index, writes);
    for (NodeName node : lost) {
      result = result.overwrite(index, AdmissionRevocation.writes(result.all(), node));
    }
    return FormerManagers.dismiss(result, formerMembers, self, index);
  }

  /**
   * Derives a valid spec for the nodes that remain. A list that names a lost node falls back to its
   * default. The storage driver is kept.
   */
  private static ClusterSpec reducedSpec(ClusterSpec spec, Set<NodeName> lost) {
    ClusterSpec reduced = spec.withoutNodes(lost);
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
    volumes.replaceAll((_, volume) -> without(volume, lost, reduced.nodes().size()));
    return reduced.toBuilder()
        .storage(spec.storage().with(spec.storage().driver(), volumes))
        .build();
  }

  private static VolumeSpec without(VolumeSpec volume, Set<NodeName> lost, int remaining) {
    int bricks = volume.replicas() + (volume.arbiter().isPresent() ? 1 : 0);
    if (bricks <= remaining
        && Collections.disjoint(volume.nodes(), lost)
        && volume.arbiter().filter(lost::contains).isEmpty()) {
      return volume;
    }
    int highestOdd = remaining % 2 == 1 ? remaining : remaining - 1;
    return volume.toBuilder()
        .replicas(Math.min(bricks, highestOdd))
        .arbiter(Optional.empty())
        .nodes(List.of())
        .build();
  }
}
