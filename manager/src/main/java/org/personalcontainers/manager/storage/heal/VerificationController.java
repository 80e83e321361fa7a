package org.personalcontainers.manager.storage.heal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.storage.CopyDifference;
import org.personalcontainers.core.operation.BlockVolumeTask.VerifyCopies;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ShardChecksums;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.stack.VerificationRecord;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;

/**
 * Compares the copies of block volumes on the leader. It also starts a comparison each month, and
 * after most bricks have restarted together, because copies can then differ without Gluster's
 * knowledge.
 */
public final class VerificationController implements OperationHandler<VerifyCopies> {
  public static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final String REQUESTER = "maintenance";
  private static final Duration PERIOD = Duration.ofDays(30);

  /** After this time, the position is saved. */
  private static final Duration BATCH_TIME = Duration.ofSeconds(15);

  private static final Duration READING_INTERVAL = Duration.ofSeconds(1);

  /** Limits what one repair saves on each brick to 2 GiB. The next comparison finds the rest. */
  private static final int MAX_SHARDS = 128;

  /** After a power cut, the disks are first needed for the recovery of the apps. */
  private static final Duration START_DELAY = Duration.ofMinutes(2);

  private final ApiContext context;
  private Optional<Instant> dueSince = Optional.empty();

  public VerificationController(ApiContext context) {
    this.context = context;
  }

  /**
   * Starts a comparison if one is due. It also records the boots during a comparison, because a
   * rolling reboot would otherwise look like a power cut afterwards.
   */
  public void runPass() throws InterruptedException {
    Optional<PlanningInput> observed = context.cluster().lastPass().map(ReconcilePass::input);
    if (observed.isPresent()) {
      schedule(observed.get());
    }
  }

  @Override
  public Class<VerifyCopies> type() {
    return VerifyCopies.class;
  }

  @Override
  public Wait advance(RunningOperation running, VerifyCopies task) throws InterruptedException {
    if (isPaused()) {
      return Wait.TURN;
    }
    compare(context.lastPass().input(), running, task);
    return Wait.LENGTHY_WORK;
  }

  /** These operations stop apps or copy data, which takes longer while all bricks are read. */
  private boolean isPaused() {
    return !context.state().ledger().operations().blocking().isEmpty();
  }

  private VerificationRecord record() {
    return VerificationRecord.DOCUMENT.read(context.cluster().documents());
  }

  private List<DocumentWrite> writes(VerificationRecord next) {
    return VerificationRecord.DOCUMENT.write(context.cluster().documents(), next).stream().toList();
  }

  private void schedule(PlanningInput input) throws InterruptedException {
    List<BrickLocation> bricks = VerificationService.dataBricks(input);
    SortedMap<NodeName, String> bootIds = new TreeMap<>();
    for (BrickLocation brick : bricks) {
      input
          .known(brick.node(), NodeStatus::machine)
          .flatMap(MachineStatus::bootId)
          .ifPresent(id -> bootIds.put(brick.node(), id));
    }
    if (bricks.size() < 2 || bootIds.size() < bricks.size()) {
      return;
    }
    VerificationRecord last = record();
    Instant now = context.clock().instant();
    Instant lastStart =
        last.lastStart().filter(time -> !Schedule.isInFuture(time, now)).orElse(now);
    long restarted =
        bootIds.entrySet().stream()
            .filter(it ->
                !it.getValue().equals(last.bootIds().getOrDefault(it.getKey(), it.getValue())))
            .count();
    List<BlockVolumeName> volumes = VerificationService.volumes(context.state().ledger());
    if (volumes.isEmpty()
        || (2 * restarted <= bricks.size() && lastStart.plus(PERIOD).isAfter(now))) {
      if (!last.equals(last.withSchedule(lastStart, bootIds))) {
        context.changeReadingStore(state ->
            new Proposal.Accepted(state, writes(record().withSchedule(lastStart, bootIds))));
      }
      dueSince = Optional.empty();
    } else if (dueSince.isEmpty()) {
      dueSince = Optional.of(now);
    } else if (dueSince.get().plus(START_DELAY).isBefore(now)
        && context.state().ledger().operations().running(VerifyCopies.class).isEmpty()) {
      VerifyCopies task = new VerifyCopies(volumes);
      context.changeReadingStore(state ->
          state.ledger().operations().conflictWith(task.scope()).isPresent()
              ? new Proposal.Accepted(state)
              : new Proposal.Accepted(
                  state.withStarted(task, REQUESTER, now),
                  writes(record().withSchedule(now, bootIds))));
    }
  }

  private void compare(PlanningInput input, RunningOperation running, VerifyCopies task)
      throws InterruptedException {
    VerifyCopies.Cursor start = task.position();
    BlockVolumeName volume = task.volumes().get(start.volume());
    Optional<CopyDifference> found = record().difference(volume);
    int shard = start.shard();
    int shards = start.shards();
    boolean exists = VerificationService.volumes(context.state().ledger()).contains(volume);
    List<BrickLocation> bricks = VerificationService.dataBricks(input);
    if (exists && bricks.isEmpty()) {
      return;
    }
    long deadline = System.nanoTime() + BATCH_TIME.toNanos();
    try (Copies copies = new Copies(context.agents(), input.spec(), bricks, volume)) {
      while (exists
          && (shard == 0 || shard < shards)
          && System.nanoTime() < deadline
          && !isPaused()) {
        ShardComparison comparison = new ShardComparison();
        ShardComparison.Verdict verdict = copies.compare(shard, comparison);
        if (verdict == ShardComparison.Verdict.PENDING_HEAL) {
          break;
        }
        if (verdict == ShardComparison.Verdict.DIFFERENT
            && found.filter(it -> it.shards().size() >= MAX_SHARDS).isEmpty()) {
          CopyDifference here =
              new CopyDifference(new TreeSet<>(Set.of(shard)), comparison.outliers());
          found = Optional.of(found.map(here::plus).orElse(here));
        }
        if (verdict == ShardComparison.Verdict.EQUAL && found.isPresent()) {
          found = found.get().without(shard);
        }
        shards = (int) Math.ceilDiv(copies.imageBytes, BlockVolumeName.SHARD_BYTES);
        shard++;
      }
    } catch (UnreadableCopyException e) {
      running.finish(Operation.State.FAILED, String.valueOf(e.getMessage()));
      return;
    } catch (IOException nodeIsDown) {
      // A later pass continues, when the node is back.
    }
    if (!exists || (shard > 0 && shard >= shards)) {
      save(
          running,
          task,
          new VerifyCopies.Cursor(start.volume() + 1, 0, 0),
          found.filter(_ -> exists));
    } else if (shard > start.shard()) {
      save(running, task, new VerifyCopies.Cursor(start.volume(), shard, shards), found);
    }
  }

  private void save(
      RunningOperation running,
      VerifyCopies task,
      VerifyCopies.Cursor next,
      Optional<CopyDifference> found)
      throws InterruptedException {
    BlockVolumeName compared = task.volumes().get(task.position().volume());
    VerificationRecord record = record().with(compared, found);
    String differences =
        task.volumes().stream()
            .flatMap(volume ->
                record
                    .difference(volume)
                    .map(it -> "volume " + volume + " differs " + it.description())
                    .stream())
            .collect(Collectors.joining("; "));
    // The record is read again, because a boot can be recorded before this change is committed.
    StateChangeRequest saved =
        state -> new Proposal.Accepted(state, writes(record().with(compared, found)));
    if (next.volume() < task.volumes().size()) {
      running.enter(new VerifyCopies(task.volumes(), next), saved);
    } else if (differences.isEmpty()) {
      running.finish(Operation.State.SUCCEEDED, "all copies are equal", saved);
    } else {
      running.finish(
          Operation.State.FAILED,
          differences + "; nothing was changed; to repair a volume, run: pcctl volume resolve NAME",
          saved);
    }
  }

  /** A brick's disk has returned an error. */
  private static final class UnreadableCopyException extends IOException {
    private static final long serialVersionUID = 1;

    UnreadableCopyException(String message) {
      super(message);
    }
  }

  /** The connections to the agents that have the copies of a volume. */
  private static final class Copies implements AutoCloseable {
    private final Map<BrickLocation, BoundedHttpClient> agents = new LinkedHashMap<>();
    private final BlockVolumeName volume;
    private long imageBytes;

    Copies(
        AgentConnector connector,
        ClusterSpec spec,
        List<BrickLocation> bricks,
        BlockVolumeName volume) {
      this.volume = volume;
      bricks.forEach(brick ->
          spec.node(brick.node()).ifPresent(node -> agents.put(brick, connector.connect(node))));
    }

    ShardComparison.Verdict compare(int shard, ShardComparison comparison)
        throws IOException, InterruptedException {
      ShardComparison.Verdict verdict = comparison.add(read(shard));
      while (verdict == ShardComparison.Verdict.READ_AGAIN) {
        Thread.sleep(READING_INTERVAL);
        verdict = comparison.add(read(shard));
      }
      return verdict;
    }

    /** Reads one brick after the other, so that each disk is free for the apps most of the time. */
    private SortedMap<NodeName, ShardChecksums> read(int shard) throws IOException {
      SortedMap<NodeName, ShardChecksums> copies = new TreeMap<>();
      for (Map.Entry<BrickLocation, BoundedHttpClient> agent : agents.entrySet()) {
        BrickLocation brick = agent.getKey();
        ShardChecksums copy =
            agent
                .getValue()
                .send(
                    AgentEndpoints.READ_SHARD_CHECKSUMS.call(
                        new ShardChecksums.Query(brick.path(), volume, shard)),
                    AgentConnector.TIMEOUT);
        if (copy.error().isPresent()) {
          throw new UnreadableCopyException(
              "cannot read shard %d of volume %s on %s: %s; check that node's brick disk"
                  .formatted(shard, volume, brick.node(), copy.error().get()));
        }
        imageBytes = Math.max(imageBytes, copy.imageBytes());
        copies.put(brick.node(), copy);
      }
      return copies;
    }

    @Override
    public void close() {
      agents.values().forEach(BoundedHttpClient::close);
    }
  }
}
