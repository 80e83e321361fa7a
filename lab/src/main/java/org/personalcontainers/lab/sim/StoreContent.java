package org.personalcontainers.lab.sim;

import java.util.SortedSet;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.manager.control.reconciler.ClusterState;

/** The contents of the simulated Raft store. */
record StoreContent(SortedSet<NodeName> voters, ClusterState state) {
  StoreContent {
    voters = SortedCopies.copy(voters);
  }

  ClusterSpec spec() {
    return state.spec();
  }

  Ledger ledger() {
    return state.ledger();
  }

  StoreContent with(ClusterState newer) {
    return new StoreContent(voters, newer);
  }

  int quorum() {
    return voters.size() / 2 + 1;
  }
}
