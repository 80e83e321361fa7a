package org.personalcontainers.lab.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.lab.sim.world.GlusterFiles.BrickEntry;
import org.personalcontainers.lab.sim.world.GlusterFiles.Definition;

/** Simulates the volume commands that glusterd runs together with its connected peers. */
final class SimVolumeCommands {
  private static final long LOCK_TIMEOUT = 10_000;
  private static final long RESTART_DURATION = 5_000;

  private final World world;
  private final Machine machine;
  private final GlusterTransaction transaction;
  private final BrickClaims claims;

  SimVolumeCommands(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
    this.transaction = new GlusterTransaction(world, machine);
    this.claims = new BrickClaims(world, machine);
  }

  private DaemonResult inTransaction(long duration, Supplier<DaemonResult> action) {
    return transaction.findBlocker().orElseGet(() -> withLock(duration, action));
  }

  /** If the node dies during the command, the other peers stay locked for a while. */
  private DaemonResult withLock(long duration, Supplier<DaemonResult> action) {
    transaction.lock(LOCK_TIMEOUT);
    DaemonResult result = action.get();
    transaction.occupy(duration);
    return result;
  }

  DaemonResult create(
      VolumeName name,
      List<BrickLocation> locations,
      int arbiters,
      SortedMap<String, String> options) {
    return inTransaction(
        380,
        () -> {
          if (machine.disks().gluster.volumes().containsKey(name)) {
            return new DaemonResult.Rejected("Volume " + name + " already exists");
          }
          Optional<DaemonResult> disconnected = disconnected(machine, locations);
          return disconnected.orElseGet(() -> claimAndCreate(name, locations, arbiters, options));
        });
  }

  /** Claims the directory whatever it contains. */
  DaemonResult createFromDirectory(VolumeName name, BrickLocation location) {
    return inTransaction(
        380,
        () -> {
          BrickFiles.Directory directory = machine.bricks().directory(name, location.number());
          if (machine.disks().gluster.volumes().containsKey(name) || directory == null) {
            return new DaemonResult.Rejected(
                "Volume " + name + " already exists, or its directory is missing");
          }
          VolumeId id = new VolumeId(world.nextId("volume"));
          BrickFiles.Directory claimed =
              new BrickFiles.Directory(
                  new BrickContent.Claimed(id), directory.kind(), 0, directory.tree());
          machine.effect(
              "claim of " + location.path(),
              () -> machine.writeBricks(machine.bricks().with(name, location, claimed)));
          commit(
              "volume " + name,
              name,
              new Definition(
                  id,
                  1,
                  GlusterVolume.State.CREATED,
                  0,
                  brickEntries(List.of(location)),
                  new TreeMap<>()));
          return new DaemonResult.Done();
        });
  }

  private Optional<DaemonResult> disconnected(Machine from, List<BrickLocation> locations) {
    return locations.stream()
        .filter(location -> !transaction.isConnected(from, location.node()))
        .findFirst()
        .map(location ->
            new DaemonResult.Rejected(
                from.name() + ": Host " + location.node() + " not connected"));
  }

  /**
   * Each member checks and claims its own bricks in turn. If one fails, the earlier bricks stay
   * claimed.
   */
  private DaemonResult claimAndCreate(
      VolumeName name,
      List<BrickLocation> locations,
      int arbiters,
      SortedMap<String, String> options) {
    VolumeId id = new VolumeId(world.nextId("volume"));
    Definition definition =
        new Definition(
            id, 1, GlusterVolume.State.CREATED, arbiters, brickEntries(locations), new TreeMap<>());
    List<Machine> members = new ArrayList<>(transaction.participants());
    members.addFirst(machine);
    for (Machine member : members) {
      Optional<DaemonResult> failure =
          disconnected(member, locations)
              .or(() -> claims.claim(member, name, definition, definition.bricks()));
      if (failure.isPresent()) {
        return failure.get();
      }
    }
    commit("volume " + name, name, definition);
    if (!options.isEmpty()) {
      commit("options of " + name, name, definition.with(options));
    }
    machine.brickDisk().xattrs().sync();
    return new DaemonResult.Done();
  }

  private List<BrickEntry> brickEntries(List<BrickLocation> locations) {
    return locations.stream().map(location -> BrickEntry.at(peer(location), location)).toList();
  }

  private PeerId peer(BrickLocation location) {
    return GlusterTransaction.peer(machine, location.node())
        .orElseThrow(() -> new IllegalStateException(location.node() + " is no longer a peer"));
  }

  /**
   * Commits locally first, then on the peers. A peer that misses the change gets it in the next
   * handshake.
   */
  private void commit(String description, VolumeName name, Definition definition) {
    List<Machine> peers = transaction.participants();
    machine.effect(description, () -> store(machine, name, definition));
    for (Machine participant : peers) {
      machine.effect(
          description + " on " + participant.name(), () -> store(participant, name, definition));
    }
  }

  private static void store(Machine member, VolumeName name, Definition definition) {
    member.disks().gluster = member.disks().gluster.with(name, definition);
    member.glusterd().stopStrayBricks();
    member.glusterd().startBricks();
  }

  /** A peer that misses the deletion brings the volume back in the next handshake. */
  DaemonResult delete(VolumeName name, Definition definition) {
    return inTransaction(
        400,
        () -> {
          if (definition.state() == GlusterVolume.State.STARTED) {
            return new DaemonResult.Rejected(
                "Volume " + name + " has been started. Stop it first.");
          }
          if (transaction.participants().size() < machine.disks().gluster.peers().size()) {
            return new DaemonResult.Rejected("Some of the peers are down");
          }
          List<Machine> peers = transaction.participants();
          if (peers.stream()
              .anyMatch(participant -> !participant.disks().gluster.volumes().containsKey(name))) {
            return new DaemonResult.Rejected("Staging failed: Volume " + name + " does not exist");
          }
          world.volumeData().markDeleted(definition.id());
          machine.effect("deletion of volume " + name, () -> removeDefinition(machine, name));
          for (Machine participant : peers) {
            machine.effect(
                "deletion of volume " + name + " on " + participant.name(),
                () -> removeDefinition(participant, name));
          }
          return new DaemonResult.Done();
        });
  }

  private static void removeDefinition(Machine member, VolumeName name) {
    member.disks().gluster = member.disks().gluster.without(name);
  }

  DaemonResult set(VolumeName name, Definition definition, SortedMap<String, String> options) {
    return inTransaction(
        220,
        () -> {
          if (definition.options().entrySet().containsAll(options.entrySet())) {
            return new DaemonResult.Done();
          }
          commit("options of " + name, name, definition.with(options));
          return new DaemonResult.Done();
        });
  }

  DaemonResult start(VolumeName name, Definition definition) {
    return inTransaction(
        definition.state() == GlusterVolume.State.STARTED ? 300 : 2_550,
        () -> {
          markEmptyBricks(name, definition);
          boolean started = definition.state() == GlusterVolume.State.STARTED;
          if (started) {
            startDeadBricks(name);
          } else {
            commit("start of " + name, name, definition.started());
          }
          return new DaemonResult.Done();
        });
  }

  /** A restarted glusterd starts its bricks when it connects to a peer, and sets no xattrs. */
  DaemonResult startLocalBrick(VolumeName name) {
    machine.addElapsed(RESTART_DURATION);
    machine.effect("start of the local brick of " + name, () -> machine.glusterd().restart());
    return new DaemonResult.Done();
  }

  private void markEmptyBricks(VolumeName name, Definition definition) {
    claims.markEmpty(machine, name, definition);
    transaction
        .participants()
        .forEach(participant -> claims.markEmpty(participant, name, definition));
  }

  DaemonResult stop(VolumeName name) {
    Definition definition = machine.disks().gluster.volumes().get(name);
    if (definition == null || definition.state() != GlusterVolume.State.STARTED) {
      return new DaemonResult.Rejected("Volume " + name + " is not in the started state");
    }
    return inTransaction(
        500,
        () -> {
          commit("stop of " + name, name, definition.stopped());
          return new DaemonResult.Done();
        });
  }

  private void startDeadBricks(VolumeName name) {
    machine.effect(
        "bricks of " + name,
        () -> {
          machine.glusterd().startBricks();
          transaction.participants().forEach(participant -> participant.glusterd().startBricks());
        });
  }

  DaemonResult replace(
      VolumeName name, Definition definition, BrickLocation old, BrickLocation replacement) {
    return inTransaction(
        3_400,
        () -> {
          Optional<BrickEntry> oldBrick =
              definition.bricks().stream()
                  .filter(brick -> brick.location().equals(old))
                  .findFirst();
          if (oldBrick.isEmpty()) {
            return new DaemonResult.Rejected(
                "brick: " + old.node() + ":" + old.path() + " does not exist in volume: " + name);
          }
          return disconnected(machine, List.of(replacement))
              .orElseGet(() -> replaceBrick(name, definition, oldBrick.get(), replacement));
        });
  }

  private DaemonResult replaceBrick(
      VolumeName name, Definition definition, BrickEntry old, BrickLocation replacement) {
    Machine host = machine.resolve(replacement.node());
    if (host == null) {
      return new DaemonResult.Rejected("Host " + replacement.node() + " not connected");
    }
    BrickEntry brick = BrickEntry.at(peer(replacement), replacement);
    Definition next = definition.with(old, brick);
    Optional<DaemonResult> failure = claims.claim(host, name, next, List.of(brick));
    if (failure.isPresent()) {
      return failure.get();
    }
    if (!host.glusterd().canMount()) {
      host.glusterd().restart();
      return new DaemonResult.Indeterminate("Commit failed on localhost.");
    }
    commit("brick of " + name, name, next);
    return new DaemonResult.Done();
  }

  DaemonResult addBricks(
      VolumeName name,
      Definition definition,
      List<BrickLocation> locations,
      int replicas,
      int arbiters) {
    return inTransaction(
        5_000,
        () -> {
          // Gluster accepts the option only for a volume with several bricks.
          boolean replicated = definition.bricks().size() > 1;
          Definition before = replicated ? pauseHealing(name, definition) : definition;
          if (definition.arbiters() > 0) {
            return new DaemonResult.Rejected(
                "Increasing replica count for arbiter volumes is not supported.");
          }
          if (definition.bricks().size() + locations.size() != replicas) {
            return new DaemonResult.Rejected("Incorrect number of bricks supplied");
          }
          return disconnected(machine, locations)
              .orElseGet(() -> claimAndAdd(name, before, locations, arbiters));
        });
  }

  private DaemonResult claimAndAdd(
      VolumeName name, Definition definition, List<BrickLocation> locations, int arbiters) {
    List<BrickEntry> added = brickEntries(locations);
    Definition next =
        definition.withBricks(
            Stream.concat(definition.bricks().stream(), added.stream()).toList(), arbiters);
    List<Machine> members = new ArrayList<>(transaction.participants());
    members.addFirst(machine);
    for (Machine member : members) {
      Optional<DaemonResult> failure =
          disconnected(member, locations).or(() -> claims.claim(member, name, next, added));
      if (failure.isPresent()) {
        return failure.get();
      }
    }
    commit("new bricks of " + name, name, next);
    if (definition.bricks().size() == 1) {
      pauseHealing(name, next);
    }
    return new DaemonResult.Done();
  }

  private Definition pauseHealing(VolumeName name, Definition definition) {
    Definition paused =
        definition.with(new TreeMap<>(Map.of(GlusterVolume.SELF_HEAL_OPTION, "off")));
    commit("options of " + name, name, paused);
    return paused;
  }

  DaemonResult removeBricks(
      VolumeName name, Definition definition, List<BrickLocation> locations, int replicas) {
    return inTransaction(
        1_000,
        () -> {
          List<BrickEntry> remaining =
              definition.bricks().stream()
                  .filter(brick -> !locations.contains(brick.location()))
                  .toList();
          if (remaining.size() != replicas
              || definition.bricks().size() - locations.size() != replicas) {
            return new DaemonResult.Rejected("Incorrect brick for volume " + name);
          }
          if (remaining.stream().anyMatch(definition::isArbiter)) {
            return new DaemonResult.Rejected("Removed bricks must contain arbiter");
          }
          commit("removal of bricks of " + name, name, definition.withBricks(remaining, 0));
          return new DaemonResult.Done();
        });
  }

  DaemonResult heal(VolumeName name, Definition definition) {
    return inTransaction(
        110,
        () -> {
          if (definition.state() != GlusterVolume.State.STARTED) {
            return new DaemonResult.Rejected("Volume " + name + " is not started.");
          }
          if (definition.bricks().size() == 1) {
            return new DaemonResult.Rejected(
                "This command is supported for only volumes of replicate/disperse type.");
          }
          if (VolumeData.isHealPaused(definition)) {
            return new DaemonResult.Rejected("Self-heal-daemon is disabled.");
          }
          world.volumeData().healNow(definition);
          return new DaemonResult.Done();
        });
  }
}
