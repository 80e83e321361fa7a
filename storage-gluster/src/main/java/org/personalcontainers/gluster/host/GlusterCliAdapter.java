package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.heal.AsyncHealCount;
import org.personalcontainers.gluster.heal.HealCounter;
import org.personalcontainers.gluster.heal.HealFixProbe;

/**
 * Implements the Gluster port with the gluster CLI.
 *
 * <p>replace-brick is always forced, and so is creating a volume with bricks on the system disk.
 * Gluster then accepts a directory that has another volume's xattr. This adapter rejects that for
 * local directories; directories on other nodes can be checked only by those nodes.
 */
public final class GlusterCliAdapter implements GlusterDaemon {
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofMinutes(1);

  /** A restarted glusterd connects to its peers within seconds and then starts its bricks. */
  private static final Duration BRICK_START_TIMEOUT = Duration.ofSeconds(20);

  private final GlusterLock lock = new GlusterLock(LOCK_TIMEOUT);
  private final VolumeInspector inspector;
  private final PeerReachabilityCheck reachability;
  private final PeerOperations peers;
  private final VolumeOperations volumes;
  private final LocalBrickStarter brickStarter;

  /**
   * Creates an adapter.
   *
   * @param cacheTtl how long the results of expensive queries are cached
   */
  public GlusterCliAdapter(NodeName node, CommandRunner runner, Duration cacheTtl) {
    this(node, runner, cacheTtl, () -> false);
  }

  /**
   * Creates an adapter that caches longer when idle.
   *
   * @param isBackgroundPoll whether the current observation is a background poll with no recent
   *     change; a heal count of zero is then cached longer
   */
  public GlusterCliAdapter(
      NodeName node, CommandRunner runner, Duration cacheTtl, BooleanSupplier isBackgroundPoll) {
    this(
        node,
        runner,
        cacheTtl,
        isBackgroundPoll,
        HANDSHAKE_TIMEOUT,
        AsyncHealCount.DEFAULT_TIMEOUT);
  }

  /**
   * Creates an adapter with a custom handshake timeout.
   *
   * @param handshakeTimeout a handshake that takes longer is considered stuck
   */
  public GlusterCliAdapter(
      NodeName node, CommandRunner runner, Duration cacheTtl, Duration handshakeTimeout) {
    this(node, runner, cacheTtl, () -> false, handshakeTimeout, AsyncHealCount.DEFAULT_TIMEOUT);
  }

  GlusterCliAdapter(
      NodeName node,
      CommandRunner runner,
      Duration cacheTtl,
      BooleanSupplier isBackgroundPoll,
      Duration handshakeTimeout,
      Duration healCountTimeout) {
    GlusterCli gluster = new GlusterCli(runner);
    this.inspector =
        new VolumeInspector(
            gluster,
            lock,
            cacheTtl,
            isBackgroundPoll,
            new HandshakeTracker(handshakeTimeout, System::nanoTime),
            new HealFixProbe(runner, System::nanoTime),
            healCountTimeout);
    this.reachability = new PeerReachabilityCheck(inspector, runner);
    GlusterdRestarter restarter = new GlusterdRestarter(inspector, runner);
    this.peers = new PeerOperations(gluster, inspector, new HostsFileCheck(runner), restarter);
    this.volumes = new VolumeOperations(gluster, inspector, restarter, node, runner);
    this.brickStarter =
        new LocalBrickStarter(inspector, restarter, BRICK_START_TIMEOUT, System::nanoTime);
  }

  HealCounter healCounter() {
    return inspector.healCounter();
  }

  private DaemonResult runLocal(Supplier<DaemonResult> operation) {
    return lock.withLock(() -> inspector.invalidateAfter(operation), DaemonResult.Busy::new);
  }

  /** Runs a command that needs every peer that glusterd lists as connected. */
  private DaemonResult runPoolWide(Supplier<DaemonResult> operation) {
    return runLocal(() -> reachability.findBlocker().orElseGet(operation));
  }

  @Override
  public Fact<GlusterPool> pool() {
    return inspector.pool();
  }

  @Override
  public Fact<SortedMap<VolumeName, GlusterVolume>> volumes() {
    return inspector.volumes();
  }

  /** For this time, no heal count starts, and no replicated volume is reported as healed. */
  public void skipHealCounts(Duration time) {
    inspector.skipHealCounts(time);
  }

  @Override
  public DaemonResult probe(NodeName peer) {
    return runPoolWide(() -> peers.probe(peer));
  }

  @Override
  public DaemonResult restore(PeerId identity) {
    return runLocal(() -> peers.restore(identity));
  }

  @Override
  public DaemonResult completeHandshake(PeerId peer) {
    return runLocal(() -> peers.completeHandshake(peer));
  }

  @Override
  public DaemonResult reset() {
    return runLocal(peers::reset);
  }

  @Override
  public DaemonResult killClients() {
    return runLocal(peers::killClients);
  }

  @Override
  public DaemonResult create(
      VolumeName volume,
      List<BrickLocation> bricks,
      int arbiters,
      SortedMap<String, String> options) {
    return runPoolWide(() -> volumes.create(volume, bricks, arbiters, options));
  }

  @Override
  public DaemonResult stop(VolumeName volume) {
    return runPoolWide(() -> volumes.stop(volume));
  }

  @Override
  public DaemonResult createFromDirectory(VolumeName volume, BrickLocation directory) {
    return runPoolWide(() -> volumes.createFromDirectory(volume, directory));
  }

  @Override
  public DaemonResult delete(VolumeName volume) {
    return runPoolWide(() -> volumes.delete(volume));
  }

  @Override
  public DaemonResult set(VolumeName volume, SortedMap<String, String> options) {
    return runPoolWide(() -> volumes.set(volume, options));
  }

  @Override
  public DaemonResult start(VolumeName volume) {
    return runPoolWide(() -> volumes.start(volume));
  }

  /** Waits for the brick outside the lock, so that observations are not blocked. */
  @Override
  public DaemonResult startLocalBrick(VolumeName volume) {
    DaemonResult result = runLocal(() -> brickStarter.start(volume));
    return result instanceof DaemonResult.Done ? brickStarter.awaitOnline(volume) : result;
  }

  @Override
  public DaemonResult replace(
      VolumeName volume, String oldHost, BrickLocation old, BrickLocation replacement) {
    return runPoolWide(() -> volumes.replace(volume, oldHost, old, replacement));
  }

  @Override
  public DaemonResult addBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, int arbiters) {
    return runPoolWide(() -> volumes.addBricks(volume, bricks, replicas, arbiters));
  }

  @Override
  public DaemonResult removeBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, Map<NodeName, String> hosts) {
    return runPoolWide(() -> volumes.removeBricks(volume, bricks, replicas, hosts));
  }

  @Override
  public DaemonResult detach(String host) {
    return runPoolWide(() -> peers.detach(host));
  }

  /** Listing the pending files is as slow as counting them, so it runs outside the lock. */
  @Override
  public DaemonResult heal(VolumeName volume) {
    DaemonResult result = runPoolWide(() -> volumes.heal(volume));
    return result instanceof DaemonResult.Done
        ? inspector.invalidateAfter(() -> volumes.lookUpPendingFiles(volume))
        : result;
  }

  /** Returns the volumes that had files in split-brain when they were last observed. */
  public SortedSet<VolumeName> splitBrainVolumes() {
    return healCounter().splitBrainVolumes();
  }

  /**
   * Starts only this node's brick of a volume, by restarting glusterd. A restarted glusterd sets no
   * xattrs. After it connects to a peer, it starts the local bricks that have their volume-id
   * xattr.
   */
  static final class LocalBrickStarter {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final long INITIAL_BACKOFF = Duration.ofMinutes(1).toNanos();
    private static final long MAX_BACKOFF = Duration.ofMinutes(10).toNanos();

    private final VolumeInspector inspector;
    private final GlusterdRestarter restarter;
    private final Duration timeout;
    private final LongSupplier nanos;
    private final Map<VolumeName, Failure> failures = new ConcurrentHashMap<>();

    /**
     * The last failed start. It is cleared when a later start brings the brick online.
     *
     * @param backoff the delay before the next start, which prevents a restart loop
     */
    private record Failure(long at, long backoff) {}

    /**
     * Creates a starter.
     *
     * @param timeout how long to wait for the brick
     */
    LocalBrickStarter(
        VolumeInspector inspector,
        GlusterdRestarter restarter,
        Duration timeout,
        LongSupplier nanos) {
      this.inspector = inspector;
      this.restarter = restarter;
      this.timeout = timeout;
      this.nanos = nanos;
    }

    /** Queries the pool first, because it may have changed since the last observation. */
    DaemonResult start(VolumeName volume) {
      return switch (inspector.pool()) {
        case Fact.Known<GlusterPool> settling when inspector.isSettling() ->
            new DaemonResult.Busy(
                "glusterd has just connected to the pool and may be about to start its bricks");
        case Fact.Known<GlusterPool> known when isTooSoon(volume) ->
            new DaemonResult.Busy(
                "a recent restart of glusterd did not start the brick; see the logs in"
                    + " /var/log/glusterfs/bricks");
        case Fact.Known<GlusterPool> settled ->
            restarter.restartAfter(List.of(), DaemonResult.Done::new);
        case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
      };
    }

    private boolean isTooSoon(VolumeName volume) {
      Failure last = failures.get(volume);
      return last != null && nanos.getAsLong() - last.at() < last.backoff();
    }

    DaemonResult awaitOnline(VolumeName volume) {
      long deadline = nanos.getAsLong() + timeout.toNanos();
      while (!isOnline(volume)) {
        if (nanos.getAsLong() - deadline >= 0) {
          recordFailure(volume);
          return new DaemonResult.Indeterminate(
              "the local brick of volume " + volume + " is not online yet");
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
      failures.remove(volume);
      return new DaemonResult.Done();
    }

    private void recordFailure(VolumeName volume) {
      long now = nanos.getAsLong();
      failures.merge(
          volume,
          new Failure(now, INITIAL_BACKOFF),
          (last, _) -> new Failure(now, Math.min(2 * last.backoff(), MAX_BACKOFF)));
    }

    private boolean isOnline(VolumeName volume) {
      Optional<PeerId> self = inspector.pool().ifKnown().map(GlusterPool::self);
      return inspector.volumes().ifKnown().map(volumes -> volumes.get(volume)).stream()
          .flatMap(observed -> observed.bricks().stream())
          .filter(Brick::isOnline)
          .anyMatch(brick -> self.equals(Optional.of(brick.host())));
    }
  }

  /**
   * Detects peers that have just failed or been partitioned. glusterd needs ten seconds or more to
   * notice. Until then it lists them as connected, and a pool-wide command waits for them and can
   * be left half applied.
   */
  private record PeerReachabilityCheck(VolumeInspector inspector, CommandRunner runner) {
    /** Much longer than a connection to a busy peer takes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final int PORT = 24007;
    private static final String CONNECT_SCRIPT = "exec 3<>\"/dev/tcp/$0/" + PORT + "\"";

    /**
     * The errors for a host that is down. "Connection refused" is not one of them: that host is up,
     * and Gluster already knows that its glusterd is down.
     */
    private static final Pattern UNREACHABLE_ERROR =
        Pattern.compile("No route to host|Network is unreachable|timed out");

    /** The hosts file address of a node that was removed from the cluster. */
    private static final String UNROUTABLE_PREFIX = "255.255.255.255 ";

    /** Returns a failure if a pool-wide command should not run now. */
    Optional<DaemonResult> findBlocker() {
      return switch (inspector.pool()) {
        case Fact.Known<GlusterPool>(GlusterPool pool) ->
            pool.peers().values().stream()
                .filter(peer -> peer.connection() == GlusterPeer.Connection.CONNECTED)
                .map(GlusterPeer::hostname)
                .filter(host -> isUnreachable(host) && !isRemoved(host))
                .findFirst()
                .map(PeerReachabilityCheck::unreachable);
        // If glusterd does not respond, the command itself fails with the reason.
        case Fact.Unknown<GlusterPool> unknown -> Optional.empty();
      };
    }

    private boolean isUnreachable(String host) {
      return switch (runner.run(TIMEOUT, List.of("bash", "-c", CONNECT_SCRIPT, host))) {
        case CommandRunner.Exited(_, _, String error) -> UNREACHABLE_ERROR.matcher(error).find();
        case CommandRunner.Aborted timedOut -> true;
        case CommandRunner.NotStarted notStarted -> false;
      };
    }

    /**
     * The glusterd of a removed node can stay connected indefinitely, although its name no longer
     * resolves to its address. The command that revokes its access must not wait for it.
     */
    private boolean isRemoved(String host) {
      return runner.run(TIMEOUT, List.of("getent", "-s", "files", "hosts", host))
              instanceof CommandRunner.Exited(_, String line, _)
          && line.startsWith(UNROUTABLE_PREFIX);
    }

    private static DaemonResult unreachable(String host) {
      return new DaemonResult.Busy(
          "peer %s is unreachable on port %s, but the local glusterd has not detected it yet"
              .formatted(host, PORT));
    }
  }
}
