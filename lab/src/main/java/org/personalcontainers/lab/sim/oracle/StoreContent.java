package org.personalcontainers.lab.sim.oracle;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoreResult;

/** The contents of the simulated Raft store. */
public record StoreContent(SortedSet<NodeName> voters, ClusterState state, DocumentSet documents) {
  public StoreContent(SortedSet<NodeName> voters, ClusterState state) {
    this(voters, state, DocumentSet.EMPTY);
  }

  public StoreContent {
    voters = SortedCopies.copy(voters);
  }

  public ClusterSpec spec() {
    return state.spec();
  }

  public Ledger ledger() {
    return state.ledger();
  }

  public StoreContent with(ClusterState newer) {
    return new StoreContent(voters, newer, documents);
  }

  /** Returns empty if a document is at another revision. */
  public Optional<StoreContent> with(long index, List<DocumentWrite> writes) {
    if (writes.isEmpty()) {
      return Optional.of(this);
    }
    DocumentSet.Applied applied = documents.apply(index, writes);
    return Optional.of(new StoreContent(voters, state, applied.documents()))
        .filter(_ -> applied.result() instanceof StoreResult.Committed);
  }

  public int quorum() {
    return voters.size() / 2 + 1;
  }
}
