package org.personalcontainers.agent.executor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.RemoveBricks;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** Executes steps that are a transaction across the whole Gluster pool. */
record GlusterPoolStepExecutor(NodeName node, GlusterDaemon gluster, HostSystem host) {
  /**
   * Requires quorum. Gluster also accepts changes in a minority partition, and that version may win
   * when the other peers return.
   */
  StepResult execute(PoolStep step) {
    return StepResults.ifKnown(
        gluster.pool(),
        pool ->
            hasQuorum(pool, Map.of()) || hasQuorum(pool, hosts())
                ? execute(step, pool)
                : StepResults.retry(
                    "this node is not connected to a majority of the Gluster nodes"));
  }

  private Map<NodeName, IpAddress> hosts() {
    return host.status()
        .ifKnown()
        .<Map<NodeName, IpAddress>>map(HostStatus::hosts)
        .orElse(Map.of());
  }

  /** Peers that the hosts file makes unreachable were removed from the cluster and have no vote. */
  private static boolean hasQuorum(GlusterPool pool, Map<NodeName, IpAddress> hosts) {
    List<GlusterPeer> voters =
        pool.peers().values().stream().filter(peer -> !isRemoved(peer, hosts)).toList();
    long peers =
        voters.stream()
            .filter(peer -> peer.connection() == GlusterPeer.Connection.CONNECTED)
            .filter(peer -> peer.state() == GlusterPeer.State.IN_CLUSTER)
            .count();
    return (peers + 1) * 2 > voters.size() + 1;
  }

  /** If the pool knows a removed node by address, the hosts file no longer has that address. */
  private static boolean isRemoved(GlusterPeer peer, Map<NodeName, IpAddress> hosts) {
    if (peer.hostname().matches("[0-9.]+")) {
      return hosts.containsValue(IpAddress.UNROUTABLE)
          && hosts.values().stream().noneMatch(address -> address.value().equals(peer.hostname()));
    }
    return hosts.keySet().stream()
        .filter(name -> name.value().equals(NodeName.withoutDomain(peer.hostname())))
        .anyMatch(name -> IpAddress.UNROUTABLE.equals(hosts.get(name)));
  }

  private StepResult execute(PoolStep step, GlusterPool pool) {
    return switch (step) {
      case PoolStep.ProbePeer probe -> probe(probe, pool);
      case VolumeStep.CreateVolume create -> create(create, pool);
      case VolumeStep.ConvertDirectory convert -> convert(convert, pool);
      case VolumeStep.DeleteIncompleteVolume delete -> deleteIncomplete(delete);
      case VolumeStep.DeleteVolume delete ->
          withVolume(delete.volume(), delete.expected(), this::stopAndDelete);
      case VolumeStep.SetVolumeOptions set ->
          withVolume(set.volume(), set.expected(), volume -> setOptions(set, volume));
      case VolumeStep.StartVolume start ->
          withVolume(start.volume(), start.expected(), this::start);
      case BrickStep.ReplaceBrick replace ->
          withVolume(replace.volume(), replace.expected(), v -> replace(replace, v, pool));
      case BrickStep.AddBricks add ->
          withVolume(add.volume(), add.expected(), volume -> addBricks(add, volume, pool));
      case RemoveBricks remove ->
          withVolume(remove.volume(), remove.expected(), v -> removeBricks(remove, v, pool));
      case PoolStep.DetachPeer detach -> detach(detach, pool);
      case VolumeStep.HealVolume heal -> withVolume(heal.volume(), heal.expected(), this::heal);
    };
  }

  private StepResult probe(PoolStep.ProbePeer step, GlusterPool pool) {
    for (GlusterPeer peer : pool.peers().values()) {
      if (peer.hostname().equals(step.peer().value())) {
        return peer.id().equals(step.expected())
            ? StepResults.done()
            : StepResults.stale(
                step.peer() + " is already in the Gluster pool as peer " + peer.id());
      }
    }
    return switch (StepResults.from(gluster.probe(step.peer()))) {
      case StepResult.Done done -> verifyProbedPeer(step);
      case StepResult other -> other;
    };
  }

  /** Checks the peer ID, because Gluster adds any machine that responds at the probed host name. */
  private StepResult verifyProbedPeer(PoolStep.ProbePeer step) {
    return StepResults.ifKnown(
        gluster.pool(),
        pool ->
            pool.peers().containsKey(step.expected())
                ? StepResults.done()
                : StepResults.stale(
                    step.peer()
                        + " does not have the expected Gluster peer ID "
                        + step.expected()));
  }

  private StepResult create(VolumeStep.CreateVolume step, GlusterPool pool) {
    return StepResults.ifKnown(
        gluster.volumes(),
        volumes -> {
          GlusterVolume existing = volumes.get(step.volume());
          if (existing != null) {
            return consistsOf(existing, step.bricks(), pool)
                ? StepResults.done()
                : StepResults.stale(
                    "volume " + step.volume() + " already exists with different bricks");
          }
          return createOnEmptyBricks(step);
        });
  }

  private StepResult convert(VolumeStep.ConvertDirectory step, GlusterPool pool) {
    return ifLocalBricksMatch(
        step.volume(),
        List.of(step.directory()),
        _ -> true,
        () ->
            StepResults.ifKnown(
                gluster.volumes(), volumes -> convert(step, pool, volumes.get(step.volume()))));
  }

  /** Sets the options before the start, because they restrict access to the files. */
  private StepResult convert(
      VolumeStep.ConvertDirectory step, GlusterPool pool, @Nullable GlusterVolume existing) {
    if (existing != null && !consistsOf(existing, List.of(step.directory()), pool)) {
      return StepResults.stale("volume " + step.volume() + " already exists with different bricks");
    }
    DaemonResult result =
        existing == null
            ? gluster.createFromDirectory(step.volume(), step.directory())
            : new DaemonResult.Done();
    boolean hasOptions =
        existing != null && existing.options().entrySet().containsAll(step.options().entrySet());
    if (result instanceof DaemonResult.Done && !hasOptions) {
      result = gluster.set(step.volume(), step.options());
    }
    return StepResults.from(
        result instanceof DaemonResult.Done ? gluster.start(step.volume()) : result);
  }

  private boolean consistsOf(
      GlusterVolume volume, List<BrickLocation> locations, GlusterPool pool) {
    return volume.bricks().size() == locations.size()
        && locations.stream().allMatch(location -> brickAt(volume, location, pool).isPresent());
  }

  private Optional<Brick> brickAt(GlusterVolume volume, BrickLocation location, GlusterPool pool) {
    return brickAt(volume, location, pool, Optional.empty());
  }

  private Optional<Brick> brickAt(
      GlusterVolume volume,
      BrickLocation location,
      GlusterPool pool,
      Optional<SortedMap<NodeName, PeerId>> formerPeers) {
    Optional<PeerId> id = formerPeers.map(peers -> peers.get(location.node()));
    return volume.bricks().stream()
        .filter(brick -> brick.path().equals(location.path()))
        .filter(brick ->
            id.map(brick.host()::equals).orElseGet(() -> isOnNode(brick, location.node(), pool)))
        .findFirst();
  }

  /** Returns the name or address by which the pool knows the brick's node. */
  private String hostOf(Brick brick, GlusterPool pool) {
    GlusterPeer peer = pool.peers().get(brick.host());
    return peer == null ? node.value() : peer.hostname();
  }

  private boolean isOnNode(Brick brick, NodeName name, GlusterPool pool) {
    if (brick.host().equals(pool.self())) {
      return name.equals(node);
    }
    GlusterPeer peer = pool.peers().get(brick.host());
    return peer != null && isNamed(peer, name);
  }

  /** An adopted pool can know a node by its address or its full domain name. */
  private boolean isNamed(GlusterPeer peer, NodeName name) {
    return NodeName.withoutDomain(peer.hostname()).equals(name.value())
        || host.status()
            .ifKnown()
            .map(status -> status.hosts().get(name))
            .filter(address -> address.value().equals(peer.hostname()))
            .isPresent();
  }

  private StepResult createOnEmptyBricks(VolumeStep.CreateVolume step) {
    return ifLocalBricksMatch(
        step.volume(),
        step.bricks(),
        GlusterPoolStepExecutor::isEmpty,
        () ->
            StepResults.from(
                gluster.create(step.volume(), step.bricks(), step.arbiters(), step.options())));
  }

  private StepResult deleteIncomplete(VolumeStep.DeleteIncompleteVolume step) {
    return StepResults.ifKnown(
        gluster.volumes(),
        volumes ->
            volumes.containsKey(step.volume())
                ? withVolume(step.volume(), step.expected(), volume -> delete(step, volume))
                : StepResults.done());
  }

  /** Never deletes a volume that has been started, because it may hold data. */
  private StepResult delete(VolumeStep.DeleteIncompleteVolume step, GlusterVolume volume) {
    if (volume.state() != GlusterVolume.State.CREATED) {
      return StepResults.stale("volume " + step.volume() + " has already been started");
    }
    return step.emptyBrick().node().equals(node)
        ? ifLocalBricksMatch(
            step.volume(),
            List.of(step.emptyBrick()),
            GlusterPoolStepExecutor::isEmpty,
            () -> StepResults.from(gluster.delete(step.volume())))
        : StepResults.stale(
            "brick %s is on node %s, not on this node"
                .formatted(step.emptyBrick().path(), step.emptyBrick().node()));
  }

  /** Checks only the bricks on this node. Gluster checks the others on their own nodes. */
  private StepResult ifLocalBricksMatch(
      VolumeName volume,
      List<BrickLocation> locations,
      Predicate<BrickContent> condition,
      StepAction action) {
    if (locations.stream().noneMatch(location -> location.node().equals(node))) {
      return action.run();
    }
    return StepResults.ifKnown(
        host.bricks(),
        roots -> {
          Optional<BrickLocation> mismatch =
              locations.stream()
                  .filter(location -> location.node().equals(node))
                  .filter(location -> !brickMatches(roots.get(volume), location, condition))
                  .findFirst();
          return mismatch.isEmpty()
              ? action.run()
              : StepResults.stale(
                  mismatch.get().path()
                      + " is not the expected empty brick "
                      + mismatch.get().id());
        });
  }

  private interface StepAction {
    StepResult run();
  }

  private static boolean brickMatches(
      @Nullable BrickRootContent root, BrickLocation location, Predicate<BrickContent> condition) {
    if (root == null || !location.id().equals(root.markers().get(location.number()))) {
      return false;
    }
    BrickContent content = root.bricks().get(location.number());
    return content != null && condition.test(content);
  }

  private static boolean isEmpty(BrickContent content) {
    return content instanceof BrickContent.Empty;
  }

  private StepResult withVolume(
      VolumeName name, VolumeId expected, Function<GlusterVolume, StepResult> action) {
    return StepResults.ifKnown(
        gluster.volumes(),
        volumes -> {
          GlusterVolume actual = volumes.get(name);
          boolean matches = actual != null && actual.id().equals(expected);
          return matches
              ? action.apply(actual)
              : StepResults.stale("volume " + name + " with ID " + expected + " does not exist");
        });
  }

  private StepResult setOptions(VolumeStep.SetVolumeOptions step, GlusterVolume volume) {
    SortedMap<String, String> actual = volume.options();
    return actual.entrySet().containsAll(step.options().entrySet())
        ? StepResults.done()
        : StepResults.from(gluster.set(step.volume(), step.options()));
  }

  private StepResult stopAndDelete(GlusterVolume volume) {
    DaemonResult stopped =
        volume.state() == GlusterVolume.State.STARTED
            ? gluster.stop(volume.name())
            : new DaemonResult.Done();
    return StepResults.from(
        stopped instanceof DaemonResult.Done ? gluster.delete(volume.name()) : stopped);
  }

  private StepResult start(GlusterVolume volume) {
    boolean running =
        volume.state() == GlusterVolume.State.STARTED
            && !volume.hasSelfHealOffline()
            && volume.bricks().stream().noneMatch(brick -> brick.state() == Brick.State.OFFLINE);
    return running ? StepResults.done() : StepResults.from(gluster.start(volume.name()));
  }

  private StepResult replace(BrickStep.ReplaceBrick step, GlusterVolume volume, GlusterPool pool) {
    Optional<Brick> old = brickAt(volume, step.oldBrick(), pool, step.formerPeers());
    boolean hasOld = old.isPresent();
    boolean hasNew = brickAt(volume, step.newBrick(), pool).isPresent();
    if (hasNew && !hasOld) {
      return StepResults.done();
    }
    if (hasNew || !hasOld) {
      return StepResults.stale(
          "volume %s does not have the expected bricks for replacing %s"
              .formatted(step.volume(), step.oldBrick().path()));
    }
    StepAction replaceBrick =
        () ->
            StepResults.from(
                gluster.replace(
                    step.volume(),
                    hostOf(old.orElseThrow(), pool),
                    step.oldBrick(),
                    step.newBrick()));
    StepAction replaceIfEmpty =
        () ->
            ifLocalBricksMatch(
                step.volume(),
                List.of(step.newBrick()),
                GlusterPoolStepExecutor::isEmpty,
                replaceBrick);
    return step.loss() == BrickStep.ReplaceBrick.Loss.NONE
        ? ifLocalBricksMatch(
            step.volume(), List.of(step.oldBrick()), BrickContent::isBlank, replaceIfEmpty)
        : replaceIfEmpty.run();
  }

  private StepResult addBricks(BrickStep.AddBricks step, GlusterVolume volume, GlusterPool pool) {
    long present = countPresent(volume, step.bricks(), pool);
    if (present == step.bricks().size()) {
      return StepResults.done();
    }
    if (present > 0 || volume.bricks().size() + step.bricks().size() != step.replicas()) {
      return bricksChanged(volume);
    }
    return ifLocalBricksMatch(
        step.volume(),
        step.bricks(),
        GlusterPoolStepExecutor::isEmpty,
        () ->
            StepResults.from(
                gluster.addBricks(step.volume(), step.bricks(), step.replicas(), step.arbiters())));
  }

  private StepResult removeBricks(RemoveBricks step, GlusterVolume volume, GlusterPool pool) {
    List<Brick> remaining = new ArrayList<>(volume.bricks());
    Map<NodeName, String> hosts = new HashMap<>();
    for (BrickLocation location : step.bricks()) {
      brickAt(volume, location, pool, step.formerPeers())
          .ifPresent(brick -> {
            remaining.remove(brick);
            hosts.put(location.node(), hostOf(brick, pool));
          });
    }
    int present = volume.bricks().size() - remaining.size();
    if (present == 0 && volume.bricks().size() == step.replicas()) {
      return StepResults.done();
    }
    if (present < step.bricks().size() || volume.bricks().size() - present != step.replicas()) {
      return bricksChanged(volume);
    }

    if (step.loss() == RemoveBricks.Loss.NONE && volume.allBricksOnline() && !volume.isHealed()) {
      return StepResults.retry("files of volume " + step.volume() + " are pending heal");
    }
    return remaining.stream().allMatch(Brick::isOnline)
        ? StepResults.from(
            gluster.removeBricks(step.volume(), step.bricks(), step.replicas(), hosts))
        : StepResults.stale("a remaining brick of volume " + step.volume() + " is not online");
  }

  private long countPresent(GlusterVolume volume, List<BrickLocation> bricks, GlusterPool pool) {
    return bricks.stream().filter(location -> brickAt(volume, location, pool).isPresent()).count();
  }

  private static StepResult bricksChanged(GlusterVolume volume) {
    return StepResults.stale("volume " + volume.name() + " does not have the expected bricks");
  }

  private StepResult detach(PoolStep.DetachPeer step, GlusterPool pool) {
    GlusterPeer peer = pool.peers().get(step.expected());
    return peer == null ? StepResults.done() : StepResults.from(gluster.detach(peer.hostname()));
  }

  private StepResult heal(GlusterVolume volume) {
    boolean healed = volume.replicas() == 1 || volume.isHealed();
    return healed ? StepResults.done() : StepResults.from(gluster.heal(volume.name()));
  }
}
