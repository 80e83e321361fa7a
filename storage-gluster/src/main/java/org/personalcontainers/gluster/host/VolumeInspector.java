package org.personalcontainers.gluster.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.BrickProcesses;
import org.personalcontainers.gluster.command.BrickProcesses.ProcessStatus;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.command.GlusterErrors;
import org.personalcontainers.gluster.command.GlusterOutputException;
import org.personalcontainers.gluster.command.GlusterReply;
import org.personalcontainers.gluster.command.GlusterVolumeInfo;
import org.personalcontainers.gluster.command.LockRetry;
import org.personalcontainers.gluster.command.XmlElement;
import org.personalcontainers.gluster.heal.AsyncHealCount;
import org.personalcontainers.gluster.heal.HealCounter;
import org.personalcontainers.gluster.heal.HealFixProbe;
import org.personalcontainers.gluster.heal.SelfHealDaemons;

/** Reads the pool and the volumes from the local glusterd. */
final class VolumeInspector {
  /**
   * The query contacts all members. If one has just failed, it hangs for glusterd's
   * transport.tcp-user-timeout, which the agent sets to 10 s. The packaged default has no timeout,
   * and a pending query then delays failure detection by many minutes.
   */
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(15);

  /** A self-heal daemon starts within this time, even on a busy node. */
  private static final Duration SELF_HEAL_START_TIMEOUT = Duration.ofSeconds(30);

  /**
   * How long background polls reuse a heal count of zero. Other observations count again, because
   * plans depend on them and files can become pending while all bricks are online, for example
   * after a brief client disconnect or on a full disk. The leader requests such an observation
   * every 30 s, and a shorter time would repeat its count.
   */
  private static final Duration IDLE_HEAL_COUNT_TTL = Duration.ofSeconds(45);

  private static final int LOCK_CONFLICT_ERRNO = 30802;

  private final GlusterCli gluster;
  private final GlusterLock lock;
  private final Duration cacheTtl;
  private final BooleanSupplier isBackgroundPoll;
  private final HandshakeTracker handshakes;
  private final Duration healCountTimeout;
  private final SelfHealDaemons selfHealDaemons =
      new SelfHealDaemons(SELF_HEAL_START_TIMEOUT, System::nanoTime);
  private final Map<VolumeName, CachedHealCount> cachedHealCounts = new ConcurrentHashMap<>();
  private final Map<VolumeName, AsyncHealCount> counts = new ConcurrentHashMap<>();
  private final HealCounter healCounter;
  private final HealFixProbe healFix;
  private volatile long countsResumeAt = System.nanoTime();

  /**
   * Creates an inspector.
   *
   * @param healCountTimeout how long an observation waits for the heal count
   */
  VolumeInspector(
      GlusterCli gluster,
      GlusterLock lock,
      Duration cacheTtl,
      BooleanSupplier isBackgroundPoll,
      HandshakeTracker handshakes,
      HealFixProbe healFix,
      Duration healCountTimeout) {
    this.gluster = gluster;
    this.lock = lock;
    this.cacheTtl = cacheTtl;
    this.isBackgroundPoll = isBackgroundPoll;
    this.handshakes = handshakes;
    this.healFix = healFix;
    this.healCountTimeout = healCountTimeout;
    this.healCounter = new HealCounter(gluster, System::nanoTime);
  }

  /**
   * The number of files pending heal, valid while the volume and its brick processes stay the same.
   * The two are read at different times.
   */
  private record CachedHealCount(
      GlusterVolumeInfo info,
      Map<GlusterVolumeInfo.BrickAddress, ProcessStatus> bricks,
      CachedFact<Integer> pending) {}

  Fact<GlusterPool> pool() {
    Fact<GlusterPool> pool = gluster.queryLocal("pool", "list").toFact(PoolListParser::parse);
    if (pool instanceof Fact.Unknown<GlusterPool>) {
      reset();
    }
    return pool.flatMap(observed -> Fact.known(handshakes.markStuck(observed)));
  }

  /** Returns true if a peer handshake is in progress. */
  boolean isSettling() {
    return handshakes.isSettling();
  }

  /** Call when glusterd was restarted or is about to be. */
  void reset() {
    handshakes.reset();
    selfHealDaemons.reset();
  }

  /** Records that a command has just started the volume's self-heal daemons. */
  void recordSelfHealStart(VolumeName volume) {
    selfHealDaemons.recordStart(volume);
  }

  Fact<List<GlusterVolumeInfo>> infos() {
    return gluster.queryLocal("volume", "info").toFact(GlusterVolumeInfo::parseAll);
  }

  /** Returns the directory of this node's brick, or empty if there is none or it is unknown. */
  Optional<Path> localBrick(VolumeName volume) {
    Optional<PeerId> self = pool().ifKnown().map(GlusterPool::self);
    return infos().ifKnown().orElse(List.of()).stream()
        .filter(info -> info.name().equals(volume))
        .flatMap(info -> info.bricks().stream())
        .filter(brick -> self.equals(Optional.of(brick.host())))
        .map(brick -> Path.of(brick.path().value()))
        .findFirst();
  }

  Fact<SortedMap<VolumeName, GlusterVolume>> volumes() {
    return infos().flatMap(this::inspect);
  }

  private Fact<SortedMap<VolumeName, GlusterVolume>> inspect(List<GlusterVolumeInfo> infos) {
    if (infos.isEmpty()) {
      return Fact.known(new TreeMap<>());
    }
    return poolIfNeeded(infos)
        .flatMap(pool -> lock.withLock(() -> inspect(infos, pool), VolumeInspector::unknown));
  }

  /**
   * A started volume reports its own bricks. For other volumes, only the pool shows which nodes are
   * connected.
   */
  private Fact<Optional<GlusterPool>> poolIfNeeded(List<GlusterVolumeInfo> infos) {
    return infos.stream().allMatch(GlusterVolumeInfo::isStarted)
        ? Fact.known(Optional.empty())
        : pool().flatMap(pool -> Fact.known(Optional.of(pool)));
  }

  private static Fact<SortedMap<VolumeName, GlusterVolume>> unknown(String reason) {
    return Fact.unknown(reason);
  }

  private Fact<SortedMap<VolumeName, GlusterVolume>> inspect(
      List<GlusterVolumeInfo> infos, Optional<GlusterPool> pool) {
    return processes(infos).flatMap(processes -> Fact.known(toStatus(infos, pool, processes)));
  }

  private Fact<BrickProcesses> processes(List<GlusterVolumeInfo> infos) {
    List<GlusterVolumeInfo> running = infos.stream().filter(GlusterVolumeInfo::isStarted).toList();
    return running.isEmpty()
        ? Fact.known(BrickProcesses.NONE)
        : LockRetry.run(() -> status(running), VolumeInspector::isLockConflict)
            .toFact(BrickProcesses::of);
  }

  /** A status query for all volumes succeeds but omits the volumes whose lock it could not get. */
  private GlusterReply status(List<GlusterVolumeInfo> running) {
    // If glusterd restarts during the query, only a separate process fails without a delay.
    GlusterReply reply =
        isBackgroundPoll.getAsBoolean()
            ? gluster.queryPeers(STATUS_TIMEOUT, "volume", "status")
            : gluster.run(STATUS_TIMEOUT, "volume", "status");
    return reply
        .toFact(BrickProcesses::of)
        .ifKnown()
        .flatMap(output -> running.stream().filter(volume -> !output.includes(volume)).findFirst())
        .<GlusterReply>map(VolumeInspector::omitted)
        .orElse(reply);
  }

  /** Returns the error that Gluster reports when only that volume is queried. */
  private static GlusterReply omitted(GlusterVolumeInfo volume) {
    return new GlusterReply.Failure(
        LOCK_CONFLICT_ERRNO, "Another transaction is in progress for " + volume.name());
  }

  private static boolean isLockConflict(GlusterReply reply) {
    return reply instanceof GlusterReply.Failure(_, String text)
        && GlusterErrors.isLockConflict(text);
  }

  /** Starts all heal counts before waiting for any of them. */
  private SortedMap<VolumeName, GlusterVolume> toStatus(
      List<GlusterVolumeInfo> infos, Optional<GlusterPool> pool, BrickProcesses processes) {
    Map<GlusterVolumeInfo, Supplier<Fact<Integer>>> pendingCounts = new LinkedHashMap<>();
    infos.forEach(info -> pendingCounts.put(info, pendingHeals(info, processes)));
    TreeMap<VolumeName, GlusterVolume> observed = new TreeMap<>();
    pendingCounts.forEach(
        (info, count) -> observed.put(info.name(), toStatus(info, pool, processes, count.get())));
    return SortedCopies.copy(observed);
  }

  private GlusterVolume toStatus(
      GlusterVolumeInfo info,
      Optional<GlusterPool> pool,
      BrickProcesses processes,
      Fact<Integer> pendingHeals) {
    List<Brick> bricks =
        info.bricks().stream()
            .map(location ->
                new Brick(location.host(), location.path(), state(info, location, pool, processes)))
            .toList();
    return new GlusterVolume(
        info.name(),
        info.id(),
        info.state(),
        info.replicas(),
        info.arbiters(),
        bricks,
        info.options(),
        pendingHeals,
        Optional.of(
            selfHealDaemons.findStopped(info.name(), processes.selfHealDaemons(info.name()))),
        healCounter.target(info.name(), bricks).map(Brick::host),
        processes.localSelfHealPid(info.name()).flatMap(healFix::isLoadedBy));
  }

  private static Brick.State state(
      GlusterVolumeInfo info,
      GlusterVolumeInfo.BrickAddress location,
      Optional<GlusterPool> pool,
      BrickProcesses processes) {
    if (info.isStarted()) {
      return processes.of(info, location);
    }
    return pool.filter(members -> isConnected(members, location.host())).isPresent()
        ? Brick.State.OFFLINE
        : Brick.State.UNKNOWN;
  }

  private static boolean isConnected(GlusterPool pool, PeerId host) {
    GlusterPeer peer = pool.peers().get(host);
    return pool.self().equals(host)
        || (peer != null && peer.connection() == GlusterPeer.Connection.CONNECTED);
  }

  /** A cached count is discarded when a brick process changes or a command runs. */
  private Supplier<Fact<Integer>> pendingHeals(GlusterVolumeInfo info, BrickProcesses processes) {
    Map<GlusterVolumeInfo.BrickAddress, ProcessStatus> brickProcesses = processes.of(info);
    CachedHealCount cached =
        cachedHealCounts.compute(
            info.name(),
            (name, before) ->
                before != null
                        && before.info().equals(info)
                        && before.bricks().equals(brickProcesses)
                    ? before
                    : new CachedHealCount(
                        info,
                        brickProcesses,
                        cache(() -> pendingHeals(info, brickProcesses.values()))));
    AsyncHealCount count =
        counts.computeIfAbsent(info.name(), _ -> new AsyncHealCount(healCountTimeout));
    return info.replicas() > 1 && System.nanoTime() - countsResumeAt < 0
        ? count::lastKnown
        : count.start(cached.pending());
  }

  void skipHealCounts(Duration time) {
    countsResumeAt = System.nanoTime() + time.toNanos();
  }

  private CachedFact<Integer> cache(Supplier<Fact<Integer>> query) {
    return new CachedFact<>(this::ttl, System::nanoTime, query);
  }

  private Duration ttl(int pending) {
    return pending == 0 && isBackgroundPoll.getAsBoolean() ? IDLE_HEAL_COUNT_TTL : cacheTtl;
  }

  /** Runs the operation and then clears the cached heal counts. */
  <T> T invalidateAfter(Supplier<T> operation) {
    try {
      return operation.get();
    } finally {
      cachedHealCounts.clear();
    }
  }

  /**
   * Does not query while a brick's node is unreachable: each query would wait ten seconds, and that
   * brick's state would still be unknown.
   */
  private Fact<Integer> pendingHeals(GlusterVolumeInfo info, Collection<ProcessStatus> bricks) {
    if (!info.isStarted()) {
      return Fact.unknown("volume " + info.name() + " is not started");
    }
    if (info.replicas() == 1) {
      return Fact.known(0);
    }
    if (bricks.size() < info.bricks().size()) {
      return Fact.unknown("a brick of volume " + info.name() + " is unreachable");
    }
    return healCounter.count(info.name());
  }

  HealCounter healCounter() {
    return healCounter;
  }

  /** Returns true if few enough files are pending for Gluster to list them all. */
  boolean canListPendingFiles(VolumeName volume) {
    return healCounter.canInspectAll(volume);
  }

  /** Parses {@code pool list}, which includes the local node as localhost. */
  static final class PoolListParser {
    private static final String SELF = "localhost";

    private PoolListParser() {}

    static GlusterPool parse(XmlElement output) {
      TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
      PeerId self = null;
      for (XmlElement member : output.at("peerStatus").all("peer")) {
        PeerId id = new PeerId(member.requiredText("uuid"));
        if (isSelf(member)) {
          self = requireUnique(self, id);
        } else {
          peers.put(id, peer(id, member));
        }
      }
      if (self == null) {
        throw new GlusterOutputException("the pool list does not include this node");
      }
      return new GlusterPool(self, peers);
    }

    private static PeerId requireUnique(@Nullable PeerId before, PeerId id) {
      if (before != null) {
        throw new GlusterOutputException("the pool list includes this node twice");
      }
      return id;
    }

    /** Only remote peers have a state. */
    private static boolean isSelf(XmlElement member) {
      return member.requiredText("hostname").equals(SELF) && member.find("state").isEmpty();
    }

    private static GlusterPeer peer(PeerId id, XmlElement peer) {
      GlusterPeer.Connection connection =
          peer.number("connected") == 1
              ? GlusterPeer.Connection.CONNECTED
              : GlusterPeer.Connection.DISCONNECTED;
      return new GlusterPeer(
          id, peer.requiredText("hostname"), connection, peerState(peer.number("state")));
    }

    private static GlusterPeer.State peerState(int state) {
      return switch (state) {
        case 3 -> GlusterPeer.State.IN_CLUSTER;
        case 6 -> GlusterPeer.State.REJECTED;
        case 7 -> GlusterPeer.State.LEAVING;
        default -> GlusterPeer.State.JOINING;
      };
    }
  }
}
