package org.personalcontainers.manager.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickId;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.status.VolumeId;
import org.personalcontainers.core.step.StorageStep;

/** Predicts the effect of a storage step. */
final class StoragePrediction {
  private final PredictedState prediction;
  private final MountPrediction mounts;

  StoragePrediction(PredictedState prediction) {
    this.prediction = prediction;
    this.mounts = new MountPrediction(prediction);
  }

  void apply(StorageStep step) {
    switch (step) {
      case StorageStep.ProbePeer probe -> probe(probe);
      case StorageStep.RestorePeer restore -> restore(restore);
      case StorageStep.ResetPeer reset -> reset(reset);
      case StorageStep.CompleteHandshake complete -> completeHandshake(complete);
      case StorageStep.CreateBrick create -> createBrick(create);
      case StorageStep.CreateVolume create -> create(create);
      case StorageStep.DeleteIncompleteVolume delete -> delete(delete);
      case StorageStep.SetVolumeOptions set ->
          updateVolume(set.volume(), volume -> withOptions(volume, set));
      case StorageStep.StartVolume start ->
          updateVolume(start.volume(), StoragePrediction::started);
      case StorageStep.StartBrick start ->
          updateVolume(start.volume(), volume -> startedOn(start.node(), volume));
      case StorageStep.ReplaceBrick replace -> replace(replace);
      case StorageStep.HealVolume heal -> updateVolume(heal.volume(), StoragePrediction::healed);
      case StorageStep.MountVolume mount -> mounts.mount(mount);
      case StorageStep.CreateDirectories directories -> mounts.createDirectories(directories);
    }
  }

  /** The two pools merge, and the side that has volumes shares them with the other. */
  private void probe(StorageStep.ProbePeer step) {
    TreeMap<PeerId, GlusterPeer> all = new TreeMap<>(pool(step.node()).peers());
    all.putAll(pool(step.peer()).peers());
    for (NodeName side : List.of(step.node(), step.peer())) {
      all.put(pool(side).self(), peer(pool(side).self(), side));
    }
    var volumes = volumes(step.peer()).isEmpty() ? volumes(step.node()) : volumes(step.peer());
    prediction.updateAll(
        status ->
            status
                .pool()
                .ifKnown()
                .filter(pool -> all.containsKey(pool.self()))
                .map(pool -> status.withPool(Fact.known(poolOf(pool.self(), all))))
                .map(changed -> changed.withVolumes(Fact.known(volumes)))
                .orElse(status));
  }

  private SortedMap<VolumeName, GlusterVolume> volumes(NodeName node) {
    return prediction.status(node).volumes().ifKnown().orElse(new TreeMap<>());
  }

  private static GlusterPool poolOf(PeerId self, Map<PeerId, GlusterPeer> all) {
    TreeMap<PeerId, GlusterPeer> others = new TreeMap<>(all);
    others.remove(self);
    return new GlusterPool(self, others);
  }

  private static GlusterPeer peer(PeerId id, NodeName name) {
    return new GlusterPeer(
        id, name.value(), GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
  }

  private GlusterPool pool(NodeName node) {
    return prediction.status(node).pool().ifKnown().orElseThrow();
  }

  private void restore(StorageStep.RestorePeer step) {
    GlusterPool emptyPool = new GlusterPool(step.restored(), new TreeMap<>());
    prediction.update(step.node(), status -> status.withPool(Fact.known(emptyPool)));
  }

  private void reset(StorageStep.ResetPeer step) {
    GlusterPool emptyPool = new GlusterPool(step.expected(), new TreeMap<>());
    prediction.update(
        step.node(),
        status -> status.withPool(Fact.known(emptyPool)).withVolumes(Fact.known(new TreeMap<>())));
  }

  private void completeHandshake(StorageStep.CompleteHandshake step) {
    GlusterPool current = pool(step.node());
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>(current.peers());
    peers.put(step.expected(), peer(step.expected(), step.peer()));
    prediction.update(
        step.node(), status -> status.withPool(Fact.known(new GlusterPool(current.self(), peers))));
  }

  private void createBrick(StorageStep.CreateBrick step) {
    putBrick(step.location(), step.volume(), new BrickContent.Empty());
  }

  private void putBrick(BrickLocation location, VolumeName volume, BrickContent content) {
    prediction.update(
        location.node(),
        status -> {
          TreeMap<VolumeName, BrickRootContent> roots =
              new TreeMap<>(status.bricks().ifKnown().orElseThrow());
          BrickRootContent root =
              roots.getOrDefault(volume, new BrickRootContent(new TreeMap<>(), new TreeMap<>()));
          TreeMap<Integer, BrickId> markers = new TreeMap<>(root.markers());
          TreeMap<Integer, BrickContent> bricks = new TreeMap<>(root.bricks());
          markers.put(location.number(), location.id());
          bricks.put(location.number(), content);
          roots.put(volume, new BrickRootContent(markers, bricks));
          return status.withBricks(Fact.known(roots));
        });
  }

  private void create(StorageStep.CreateVolume step) {
    VolumeId id = new VolumeId("(new volume " + step.volume() + ")");
    List<Brick> bricks =
        step.bricks().stream().map(location -> brick(location, Brick.State.OFFLINE)).toList();
    GlusterVolume volume =
        GlusterVolume.builder(step.volume(), id, bricks)
            .state(GlusterVolume.State.CREATED)
            .arbiters(step.arbiters())
            .options(step.options())
            .pendingHeals(Fact.unknown("the volume is not started yet"))
            .build();
    prediction.updateAll(status -> withVolume(status, volume));
    step.bricks()
        .forEach(location -> putBrick(location, step.volume(), new BrickContent.Claimed(id)));
  }

  private void delete(StorageStep.DeleteIncompleteVolume step) {
    prediction.updateAll(
        status ->
            status
                .volumes()
                .ifKnown()
                .map(
                    volumes -> {
                      TreeMap<VolumeName, GlusterVolume> updated = new TreeMap<>(volumes);
                      updated.remove(step.volume());
                      return status.withVolumes(Fact.known(updated));
                    })
                .orElse(status));
  }

  private Brick brick(BrickLocation location, Brick.State state) {
    PeerId host =
        Optional.ofNullable(prediction.ledger().peers().get(location.node())).orElseThrow();
    return new Brick(host, location.path(), state);
  }

  private static NodeStatus withVolume(NodeStatus status, GlusterVolume volume) {
    return status
        .volumes()
        .ifKnown()
        .map(
            volumes -> {
              TreeMap<VolumeName, GlusterVolume> updated = new TreeMap<>(volumes);
              updated.put(volume.name(), volume);
              return status.withVolumes(Fact.known(updated));
            })
        .orElse(status);
  }

  private void updateVolume(VolumeName name, UnaryOperator<GlusterVolume> change) {
    prediction.updateAll(
        status ->
            status
                .volumes()
                .ifKnown()
                .flatMap(volumes -> Optional.ofNullable(volumes.get(name)))
                .map(volume -> withVolume(status, change.apply(volume)))
                .orElse(status));
  }

  private static GlusterVolume withOptions(
      GlusterVolume volume, StorageStep.SetVolumeOptions step) {
    TreeMap<String, String> options = new TreeMap<>(volume.options());
    options.putAll(step.options());
    return volume.toBuilder().options(options).build();
  }

  private static GlusterVolume started(GlusterVolume volume) {
    List<Brick> online =
        volume.bricks().stream()
            .map(b -> b.state() == Brick.State.UNKNOWN ? b : withState(b, Brick.State.ONLINE))
            .toList();
    return with(volume, GlusterVolume.State.STARTED, online);
  }

  private GlusterVolume startedOn(NodeName node, GlusterVolume volume) {
    PeerId host = prediction.ledger().peers().get(node);
    List<Brick> bricks =
        volume.bricks().stream()
            .map(b -> b.host().equals(host) ? withState(b, Brick.State.ONLINE) : b)
            .toList();
    return with(volume, volume.state(), bricks);
  }

  private static GlusterVolume healed(GlusterVolume volume) {
    return with(volume, volume.state(), volume.bricks());
  }

  private static Brick withState(Brick brick, Brick.State state) {
    return new Brick(brick.host(), brick.path(), state);
  }

  /** Returns the volume with all self-heal daemons running and no pending heals. */
  private static GlusterVolume with(
      GlusterVolume volume, GlusterVolume.State state, List<Brick> bricks) {
    return volume.toBuilder()
        .state(state)
        .bricks(bricks)
        .pendingHeals(Fact.known(0))
        .selfHealOffline(Optional.empty())
        .build();
  }

  private void replace(StorageStep.ReplaceBrick step) {
    Brick old = brick(step.oldBrick(), Brick.State.ONLINE);
    Brick replacement = brick(step.newBrick(), Brick.State.ONLINE);
    updateVolume(
        step.volume(),
        volume -> {
          List<Brick> bricks = new ArrayList<>(volume.bricks());
          bricks.replaceAll(b -> isSameLocation(b, old) ? replacement : b);
          return with(volume, volume.state(), bricks);
        });
    putBrick(step.newBrick(), step.volume(), new BrickContent.Claimed(step.expected()));
  }

  private static boolean isSameLocation(Brick one, Brick other) {
    return one.host().equals(other.host()) && one.path().equals(other.path());
  }
}
