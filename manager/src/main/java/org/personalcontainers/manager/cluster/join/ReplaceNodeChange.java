package org.personalcontainers.manager.cluster.join;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * Gives a member's name to a new machine that the operator confirmed, and revokes the old machine's
 * key, in one commit. The spec does not change: the planner sees an empty node and sets it up.
 */
record ReplaceNodeChange(
    JoinStore store,
    InstantSource clock,
    JoiningNode candidate,
    NodePublicKey identity,
    String actor)
    implements StateChangeRequest {
  @Override
  public StateChangeRequest.Proposal apply(ClusterState state) {
    NodeName name = candidate.name();
    Optional<NodeSpec> nodeSpec = state.spec().node(name);
    Optional<StoredDocument> document =
        Optional.ofNullable(store.documents().get(AdmissionRecord.name(name)));
    if (nodeSpec.isEmpty() || document.isEmpty()) {
      return new StateChangeRequest.Proposal.Rejected(
          "cannot replace node " + name + ": it is not a member");
    }
    if (!nodeSpec.get().address().equals(candidate.address())) {
      return new StateChangeRequest.Proposal.Rejected(
          "the node's address is %s in cluster.yml, but its join request came from %s"
              .formatted(nodeSpec.get().address(), candidate.address()));
    }
    var record = new AdmissionRecord(candidate, identity, actor, clock.instant(), Optional.empty());
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(record.overwrite(document.get().revision()));
    revoke(AdmissionRecord.read(document.get()).key().fingerprint()).ifPresent(writes::add);
    return new StateChangeRequest.Proposal.Accepted(state, writes);
  }

  /** Cloned disks share one key, which stays valid while another member uses it. */
  private Optional<DocumentWrite> revoke(KeyFingerprint oldKey) {
    SortedMap<DocumentName, StoredDocument> all = store.documents();
    return AdmissionRecord.isKeyUsedByOtherNode(all, candidate.name(), oldKey)
        ? RevocationList.reinstate(all, identity.fingerprint())
        : Optional.of(RevocationList.replace(all, oldKey, identity.fingerprint()));
  }
}
