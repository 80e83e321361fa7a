package org.personalcontainers.lab.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.manager.cluster.join.JoinStore;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/** An in-memory join store with the real commit rules. */
final class LabJoinStore implements JoinStore {
  private DocumentSet documents = DocumentSet.EMPTY;
  private long index;
  private final RaftRole role = new RaftRole.Leader(1);

  @Override
  public synchronized Optional<ClusterState> state() {
    return Optional.ofNullable(documents.all().get(ClusterStateDocument.NAME))
        .map(ClusterStateDocument::read);
  }

  @Override
  public synchronized RaftRole raftRole() {
    return role;
  }

  @Override
  public synchronized SortedMap<DocumentName, StoredDocument> documents() {
    return documents.all();
  }

  @Override
  public synchronized CommitResult change(StateChangeRequest change) {
    StoredDocument before =
        Optional.ofNullable(documents.all().get(ClusterStateDocument.NAME)).orElseThrow();
    return switch (change.apply(ClusterStateDocument.read(before))) {
      case StateChangeRequest.Proposal.Rejected(String reason) -> new CommitResult.Rejected(reason);
      case StateChangeRequest.Proposal.Accepted(
              ClusterState state,
              List<DocumentWrite> extraWrites) -> {
        List<DocumentWrite> writes = new ArrayList<>(extraWrites);
        writes.add(ClusterStateDocument.write(state, before.revision()));
        yield write(writes) instanceof StoreResult.Committed
            ? new CommitResult.Committed()
            : new CommitResult.Rejected("modified concurrently");
      }
    };
  }

  @Override
  public synchronized StoreResult write(List<DocumentWrite> writes) {
    Optional<StoreResult.TooLarge> tooLarge = DocumentSet.validate(writes);
    if (tooLarge.isPresent()) {
      return tooLarge.get();
    }
    index++;
    DocumentSet.Applied applied = documents.apply(index, writes);
    documents = applied.documents();
    return applied.result();
  }

  @Override
  public StoreResult bootstrap(IpAddress address, List<DocumentWrite> writes) {
    return write(writes);
  }

  @Override
  public void wake() {}
}
