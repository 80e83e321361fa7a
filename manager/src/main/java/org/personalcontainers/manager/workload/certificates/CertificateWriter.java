package org.personalcontainers.manager.workload.certificates;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;

/** Commits certificate documents. */
record CertificateWriter(DocumentStore store, ClusterStateUpdater stateUpdater) {
  CertificateRepository repository() {
    return new CertificateRepository(store.all());
  }

  /**
   * Commits the writes together with the resulting bundle hash. Throws {@link
   * CertificatePassAbortedException} if the commit fails or its outcome is unknown.
   */
  void commit(List<DocumentWrite> writes) throws InterruptedException {
    CommitResult result =
        stateUpdater.change(before -> {
          CertificateRepository current = repository();
          return current.isCurrent(writes)
              ? new Proposal.Accepted(current.after(writes).withBundleHash(before), writes)
              : new Proposal.Rejected("the order was changed concurrently");
        });
    switch (result) {
      case CommitResult.Committed done -> {}
      case CommitResult.Rejected(String reason, _) ->
          throw new CertificatePassAbortedException(reason);
      case CommitResult.Unknown(String reason) -> throw new CertificatePassAbortedException(reason);
    }
  }

  /**
   * After an upgrade, the same documents may produce a different bundle, and the recorded one can
   * no longer be built.
   */
  void refreshBundleHash() throws InterruptedException {
    Optional<ContentHash> recorded =
        ClusterStateDocument.of(store).flatMap(ClusterState::certificateBundle);
    if (recorded.isPresent() && !recorded.equals(Optional.of(repository().bundle().content()))) {
      commit(List.of());
    }
  }
}
