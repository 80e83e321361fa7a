package org.personalcontainers.manager.workload.source;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.stack.SourceRecord;

/**
 * Polls the Git sources while this manager is the leader. A slow server delays only its own source.
 */
public final class SourceController {
  public static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofHours(1);

  /** It is on a disk, and systemd empties it for each start of the manager. */
  public static final Path CACHE = Path.of("/var/tmp");

  private final ApiContext context;
  private final CommandRunner runner;
  private final Path cache;
  private final Executor executor;
  private final Consumer<String> log;
  private final Lock deployments = new ReentrantLock();
  private final Map<DocumentName, Follower> followers = new HashMap<>();

  /** What the leader remembers about one source, so that an idle pass decodes nothing. */
  private static final class Follower {
    final GitClone git;
    long revision;
    long specRevision = -1;
    Optional<SourceRecord> source = Optional.empty();
    Optional<SourceRecord.Request> started = Optional.empty();
    Instant polledAt = Instant.EPOCH;
    Duration interval = POLL_INTERVAL;
    boolean hasFailed;
    volatile boolean busy;

    Follower(GitClone git) {
      this.git = git;
    }

    /**
     * Doubles the interval from the second failure on, because each fetch can be a large download.
     */
    void schedule(boolean hasSucceeded) {
      interval =
          hasSucceeded || !hasFailed
              ? POLL_INTERVAL
              : Collections.min(List.of(interval.multipliedBy(2), MAX_POLL_INTERVAL));
      hasFailed = !hasSucceeded;
    }
  }

  public SourceController(
      ApiContext context,
      CommandRunner runner,
      Path cache,
      Executor executor,
      Consumer<String> log) {
    this.context = context;
    this.runner = runner;
    this.cache = cache;
    this.executor = executor;
    this.log = log;
  }

  /**
   * A restored cluster polls only after it is resumed, so that a commit cannot start an app without
   * its data.
   */
  public void runPass() throws IOException {
    if (context
        .cluster()
        .lastPass()
        .filter(
            pass -> !pass.input().spec().isPaused() && pass.input().observedStacks().isPresent())
        .isEmpty()) {
      return;
    }
    // A poll can finish during this pass. Its source is used only if it was read after that.
    List<Follower> busy = followers.values().stream().filter(it -> it.busy).toList();
    SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
    for (var old : Map.copyOf(followers).entrySet()) {
      if (!documents.containsKey(old.getKey()) && !busy.contains(old.getValue())) {
        followers.remove(old.getKey());
        old.getValue().git.delete();
      }
    }
    for (StoredDocument document : SourceRecord.documents(documents)) {
      Follower follower =
          followers.computeIfAbsent(
              document.name(),
              _ ->
                  new Follower(new GitClone(runner, cache.resolve("source-" + UUID.randomUUID()))));
      if (follower.revision != document.revision()) {
        follower.revision = document.revision();
        follower.source = SourceRecord.read(document);
      }
      follower
          .source
          .filter(_ -> !busy.contains(follower))
          .ifPresent(source -> advance(follower, source));
    }
  }

  private void advance(Follower follower, SourceRecord source) {
    SourcePoll poll = new SourcePoll(context, source, follower.git, deployments);
    Instant now = context.clock().instant();
    boolean isRequested =
        source.request().isPresent() && !source.request().equals(follower.started);
    if (isRequested
        || Duration.between(follower.polledAt, now).abs().compareTo(follower.interval) >= 0) {
      follower.started = source.request();
      follower.polledAt = now;
      follower.busy = true;
      executor.execute(() -> run(follower, poll));
    } else {
      poll.followDeployments();
    }
  }

  private void run(Follower follower, SourcePoll poll) {
    try {
      long spec = context.state().ledger().revision();
      // A failed poll has not applied the change of cluster.yml.
      follower.schedule(
          poll.run(spec != follower.specRevision || poll.source().status().problem().isPresent()));
      follower.specRevision = spec;
    } catch (RuntimeException e) {
      log.accept("cannot poll source " + poll.source().name() + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      follower.busy = false;
    }
  }
}
