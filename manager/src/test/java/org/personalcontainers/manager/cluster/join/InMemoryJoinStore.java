package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/** An in-memory join store with the real commit rules. Tests can take away its leadership. */
final class InMemoryJoinStore implements JoinStore {
  private DocumentSet documents = DocumentSet.EMPTY;
  private long index;
  private RaftRole role = new RaftRole.Leader(1);
  boolean losesResults;

  /** If set, the next write is applied only together with the write after it. */
  boolean isSlow;

  /** Fails bootstrap before anything is written. */
  Optional<String> diskError = Optional.empty();

  Optional<IpAddress> bootstrapAddress = Optional.empty();

  private List<DocumentWrite> delayedWrites = List.of();

  synchronized void follow(String leader) {
    role = new RaftRole.Follower(new MemberId(new NodeName(leader), "0123456789ab"), 2);
  }

  synchronized void loseLeader() {
    role = new RaftRole.NoLeader(2);
  }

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
    if (isSlow) {
      isSlow = false;
      delayedWrites = writes;
      return new StoreResult.Unknown("the disk is slow");
    }
    if (!delayedWrites.isEmpty()) {
      applyWrites(delayedWrites);
      delayedWrites = List.of();
    }
    StoreResult outcome = applyWrites(writes);
    return losesResults ? new StoreResult.Unknown("the result was lost") : outcome;
  }

  private StoreResult applyWrites(List<DocumentWrite> writes) {
    index++;
    DocumentSet.Applied applied = documents.apply(index, writes);
    documents = applied.documents();
    return applied.result();
  }

  @Override
  public StoreResult bootstrap(IpAddress address, List<DocumentWrite> writes) throws IOException {
    this.bootstrapAddress = Optional.of(address);
    if (diskError.isPresent()) {
      throw new IOException(diskError.get());
    }
    return raftRole() instanceof RaftRole.Leader
        ? write(writes)
        : new StoreResult.NotLeader(Optional.empty());
  }

  @Override
  public void wake() {}
}
