package org.personalcontainers.gluster.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.PeerId;

/** Probes this node's bricks in the background, because a failing disk can hang. Thread-safe. */
public final class StorageHealthProbe implements Supplier<Optional<Fact<StorageHealth>>> {
  private static final Duration WAIT = Duration.ofMillis(300);

  /** How long the previous result is used while a probe is still running. */
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final Path root;
  private final GlusterCliAdapter gluster;
  private final Supplier<Optional<NodeStatus>> status;
  private final Runnable observe;

  // Used only by the running probe.
  private final Map<HostPath, BrickProbe> probes = new HashMap<>();
  private List<GlusterVolume> volumes = List.of();
  private Optional<PeerId> self = Optional.empty();

  private CompletableFuture<Optional<Fact<StorageHealth>>> running =
      CompletableFuture.completedFuture(Optional.empty());
  private Optional<Fact<StorageHealth>> previous = running.join();
  private long startedAt;

  /**
   * Creates a probe.
   *
   * @param status returns the latest observation of this node
   * @param observe requests a new observation
   */
  public StorageHealthProbe(
      Path root,
      GlusterCliAdapter gluster,
      Supplier<Optional<NodeStatus>> status,
      Runnable observe) {
    this.root = root;
    this.gluster = gluster;
    this.status = status;
    this.observe = observe;
  }

  @Override
  public synchronized Optional<Fact<StorageHealth>> get() {
    if (running.isDone()) {
      previous = running.join();
      startedAt = System.nanoTime();
      running =
          CompletableFuture.supplyAsync(this::probe, Thread::startVirtualThread)
              .exceptionally(error -> Fact.unknown("cannot check the bricks: " + error))
              .thenApply(Optional::of);
      return running
          .copy()
          .completeOnTimeout(previous, WAIT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
    return System.nanoTime() - startedAt < MAX_AGE.toNanos()
        ? previous.map(fact -> fact.map(StorageHealthProbe::withoutListings))
        : Optional.of(Fact.unknown("a brick disk does not respond"));
  }

  /** Compared with those of the other bricks, an old listing would look like a loss of files. */
  private static StorageHealth withoutListings(StorageHealth health) {
    return new StorageHealth(
        health.bricks().stream()
            .map(it ->
                new StorageHealth.BrickHealth(
                    it.volume(),
                    it.path(),
                    it.metadataMissing(),
                    Optional.empty(),
                    it.backlog(),
                    it.splitBrain(),
                    it.databases()))
            .toList());
  }

  private Fact<StorageHealth> probe() {
    status.get().ifPresent(this::update);
    List<StorageHealth.BrickHealth> bricks = new ArrayList<>();
    for (GlusterVolume volume : volumes) {
      for (Brick brick : volume.bricks()) {
        if (volume.state() == GlusterVolume.State.STARTED
            && self.equals(Optional.of(brick.host()))) {
          probe(volume, brick).ifPresent(bricks::add);
        }
      }
    }
    probes.keySet().retainAll(bricks.stream().map(StorageHealth.BrickHealth::path).toList());
    return Fact.known(new StorageHealth(bricks));
  }

  /** Omits a brick that cannot be read. The observation reports missing and failing disks. */
  private Optional<StorageHealth.BrickHealth> probe(GlusterVolume volume, Brick brick) {
    BrickProbe probe =
        probes.computeIfAbsent(
            brick.path(),
            path ->
                new BrickProbe(
                    root.resolve(path.value().substring(1)), gluster.healCounter(), observe));
    try {
      return Optional.of(probe.probe(volume, brick, System.nanoTime()));
    } catch (IOException | UncheckedIOException | DirectoryIteratorException e) {
      return Optional.empty();
    }
  }

  /** Keeps the last known facts, because a busy glusterd does not change the bricks. */
  private void update(NodeStatus latest) {
    self = latest.pool().ifKnown().map(GlusterPool::self).or(() -> self);
    latest.volumes().ifKnown().ifPresent(known -> volumes = List.copyOf(known.values()));
  }
}
