package org.personalcontainers.manager.cluster.join;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * Admits a node in one atomic commit: the spec, the admission record, the join key's use count and
 * the history entry.
 *
 * @param key the join key that the node proved, or empty if an operator admitted it
 */
record AdmitNodeChange(
    JoinStore store,
    InstantSource clock,
    JoiningNode candidate,
    NodePublicKey identity,
    Optional<JoinKeyRecord> key,
    String actor)
    implements StateChangeRequest {
  private static final int REPLICAS = 3;

  static final String USED_UP = "the join key has reached its usage limit";
  static final String EXPIRED = "the join key has expired";
  static final String REVOKED =
      "the join key was revoked: put a new key in join.yml (see pcctl cluster key)";

  /**
   * Validates again, because other nodes may have been admitted, or the key revoked, since the
   * request arrived.
   */
  @Override
  public StateChangeRequest.Proposal apply(ClusterState state) {
    Optional<AdmissionRecord> existing = AdmissionRecord.of(store.documents(), candidate.name());
    if (existing.isPresent()) {
      return existing.get().key().equals(identity)
          ? new StateChangeRequest.Proposal.Accepted(state)
          : new StateChangeRequest.Proposal.Rejected(
              "another machine was already admitted as " + candidate.name());
    }
    Optional<StoredDocument> stored = storedKey();
    return key.flatMap(_ -> keyProblem(stored))
        .<StateChangeRequest.Proposal>map(StateChangeRequest.Proposal.Rejected::new)
        .orElseGet(() -> admit(state, admissionWrites(stored)));
  }

  /** Reads the current version of the join key. */
  private Optional<StoredDocument> storedKey() {
    return key.map(record -> JoinKeyRecord.name(record.key().id()))
        .flatMap(name -> Optional.ofNullable(store.documents().get(name)));
  }

  /** A missing key was evicted, which happens only to keys that are no longer valid. */
  private Optional<String> keyProblem(Optional<StoredDocument> stored) {
    return switch (stored.map(this::state).orElse(JoinKeyList.State.REVOKED)) {
      case ACTIVE -> Optional.empty();
      case REVOKED -> Optional.of(REVOKED);
      case EXPIRED -> Optional.of(EXPIRED);
      case EXHAUSTED -> Optional.of(USED_UP);
    };
  }

  private JoinKeyList.State state(StoredDocument stored) {
    return JoinKeyRecord.read(stored).state(clock.instant());
  }

  private StateChangeRequest.Proposal admit(ClusterState state, List<DocumentWrite> writes) {
    SortedMap<NodeName, NodeSpec> nodes = new TreeMap<>(state.spec().nodes());
    Optional<NodeSpec> nodeSpec = Optional.ofNullable(nodes.get(candidate.name()));
    if (nodeSpec.isPresent()) {
      return nodeSpec.get().address().equals(candidate.address())
          ? new StateChangeRequest.Proposal.Accepted(state, writes)
          : new StateChangeRequest.Proposal.Rejected(
              "the node's address is %s in cluster.yml, but its join request came from %s"
                  .formatted(nodeSpec.get().address(), candidate.address()));
    }
    nodes.put(candidate.name(), NodeSpec.of(candidate.name(), candidate.address()));
    return addToSpec(state, state.spec().withNodes(nodes), writes);
  }

  /** The edited cluster.yml must pass the same validation as a manual edit. */
  private StateChangeRequest.Proposal addToSpec(
      ClusterState state, ClusterSpec desired, List<DocumentWrite> writes) {
    SpecHistory history = new SpecHistory(store.documents());
    String yaml =
        NodeYamlEditor.withSections(
            NodeYamlEditor.edit(history.yaml(state), desired, candidate.name()),
            withRestoredReplicas(state, desired));
    return switch (ClusterYaml.parse("cluster.yml", yaml)) {
      case ClusterSpecResult.Invalid(var problems) ->
          new StateChangeRequest.Proposal.Rejected(
              "adding the node would make cluster.yml invalid: " + problems.getFirst().message());
      case ClusterSpecResult.Valid(var spec, var origins) -> {
        ClusterState next = state.withSpec(spec);
        List<DocumentWrite> all = new ArrayList<>(writes);
        all.addAll(history.writes(state, entry(next), yaml));
        yield new StateChangeRequest.Proposal.Accepted(next, all);
      }
    };
  }

  /** A recovery from lost nodes leaves one replica. The third node allows three again. */
  private static ClusterSpec withRestoredReplicas(ClusterState state, ClusterSpec spec) {
    if (state.ledger().lostNodes().isEmpty()
        || spec.nodes().size() != REPLICAS
        || spec.storage().driver() != StorageSpec.Driver.GLUSTER) {
      return spec;
    }
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
    volumes.replaceAll((name, volume) ->
        volume.replicas() == 1
                && volume.nodes().isEmpty()
                && state.ledger().volumes().get(name) instanceof VolumeRecord.Created
            ? volume.toBuilder().replicas(REPLICAS).build()
            : volume);
    return spec.toBuilder().storage(spec.storage().with(spec.storage().driver(), volumes)).build();
  }

  private RevisionList.Entry entry(ClusterState next) {
    return new RevisionList.Entry(
        next.ledger().revision(), clock.instant(), actor, "admit " + candidate.name());
  }

  private List<DocumentWrite> admissionWrites(Optional<StoredDocument> stored) {
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(
        new AdmissionRecord(candidate, identity, actor, clock.instant(), Optional.empty()).write());
    RevocationList.reinstate(store.documents(), identity.fingerprint()).ifPresent(writes::add);
    stored
        .filter(found -> JoinKeyRecord.read(found).usesLeft().isPresent())
        .map(found -> JoinKeyRecord.read(found).used().write(found.revision()))
        .ifPresent(writes::add);
    return writes;
  }
}
