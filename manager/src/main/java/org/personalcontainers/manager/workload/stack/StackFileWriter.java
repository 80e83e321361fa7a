package org.personalcontainers.manager.workload.stack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;

/** Stores the large files of a revision before the revision itself, and deletes unused ones. */
public record StackFileWriter(ApiContext context) {
  /** Protects new files from deletion until a revision refers to them. */
  private static final Lock LOCK = new ReentrantLock();

  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(15);
  private static final int MAX_WRITES = DocumentSet.MAX_COMMIT_WRITES / 2;

  public interface Change<R> {
    R commit() throws InterruptedException;
  }

  /** Stores the files, commits the change, and then deletes the files that no revision uses. */
  public <R> R commitWith(Map<DocumentName, String> files, Change<R> change)
      throws InterruptedException {
    if (files.isEmpty()) {
      R result = change.commit();
      cleanUp();
      return result;
    }
    if (!LOCK.tryLock(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      throw ApiException.unavailable(
          "another stack with large files is being deployed", "try again");
    }
    try {
      store(files);
      return change.commit();
    } finally {
      LOCK.unlock();
      cleanUp();
    }
  }

  /** Deletes the files that no revision uses, unless another deployment is about to do so. */
  public void cleanUp() throws InterruptedException {
    if (LOCK.tryLock()) {
      try {
        deleteUnused();
      } finally {
        LOCK.unlock();
      }
    }
  }

  /** Adds the documents that do not exist, in as many commits as they need. */
  public void store(Map<DocumentName, String> files) throws InterruptedException {
    List<DocumentWrite> batch = new ArrayList<>();
    for (Map.Entry<DocumentName, String> file : files.entrySet()) {
      if (!context.cluster().documents().containsKey(file.getKey())) {
        if (batch.size() == MAX_WRITES
            || DocumentSet.bytes(batch) + file.getValue().length()
                > StackFileRepository.CHUNK_BYTES) {
          commit(List.copyOf(batch));
          batch.clear();
        }
        batch.add(
            new DocumentWrite.Put(
                file.getKey(), DocumentWrite.ABSENT, DocumentContent.of(file.getValue())));
      }
    }
    if (!batch.isEmpty()) {
      commit(batch);
    }
  }

  private void commit(List<DocumentWrite> writes) throws InterruptedException {
    context.change(state -> new Proposal.Accepted(state, writes));
  }

  /**
   * Chooses the files on the reconciler thread, after any revision whose commit is still pending.
   * After a failure, the next deployment deletes them.
   */
  private void deleteUnused() throws InterruptedException {
    for (int left = unused().size(); left > 0; left -= MAX_WRITES) {
      CommitResult result =
          context
              .cluster()
              .change(
                  StateChangeRequest.readingStore(state ->
                      new Proposal.Accepted(state, unused().stream().limit(MAX_WRITES).toList())));
      if (!(result instanceof CommitResult.Committed)) {
        return;
      }
    }
  }

  private List<DocumentWrite> unused() {
    return new StackFileRepository(context.cluster().documents()).deleteUnused();
  }
}
