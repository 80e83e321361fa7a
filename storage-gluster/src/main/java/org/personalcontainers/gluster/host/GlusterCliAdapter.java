package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.PeerId;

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
}
