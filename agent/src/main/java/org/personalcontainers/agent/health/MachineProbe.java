package org.personalcontainers.agent.health;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;

/**
 * Measures the disks, the memory and the hardware. It writes nothing, because a disk can be full.
 */
public final class MachineProbe implements Supplier<Optional<Fact<MachineHealth>>> {
  /** After this time the caller gets the previous result, and the measurement continues. */
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  /** How long the previous result is used while a measurement is still running. */
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private static final Pattern STALLED = Pattern.compile("full avg10=\\S+ avg60=([0-9]+)");

  private final Path root;
  private final Supplier<Map<VolumeName, List<HostPath>>> brickRoots;
  private final DiskProbe disks;
  private final OomKillProbe oomKills;
  private final RaspberryPiProbe raspberryPi;
  private final LongSupplier nanoClock;
  private long startedAt;
  private CompletableFuture<Optional<Fact<MachineHealth>>> pending =
      CompletableFuture.completedFuture(Optional.empty());
  private volatile Optional<Fact<MachineHealth>> latest = pending.join();

  public MachineProbe(
      Path root,
      Supplier<Map<VolumeName, List<HostPath>>> brickRoots,
      CommandRunner runner,
      LongSupplier nanoClock) {
    this.root = root;
    this.nanoClock = nanoClock;
    this.brickRoots = brickRoots;
    this.disks = new DiskProbe(root, runner, nanoClock);
    this.oomKills = new OomKillProbe(root, runner, nanoClock);
    this.raspberryPi = new RaspberryPiProbe(root, nanoClock);
  }

  @Override
  public Optional<Fact<MachineHealth>> get() {
    return start()
        .copy()
        .completeOnTimeout(latest, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private synchronized CompletableFuture<Optional<Fact<MachineHealth>>> start() {
    if (pending.isDone()) {
      startedAt = nanoClock.getAsLong();
      pending =
          CompletableFuture.supplyAsync(() -> Optional.of(measure()), Thread::startVirtualThread);
    }
    return nanoClock.getAsLong() - startedAt < MAX_AGE.toNanos()
        ? pending
        : CompletableFuture.completedFuture(
            Optional.of(
                Fact.unknown("the measurement hangs, possibly on a disk that does not respond")));
  }

  Fact<MachineHealth> measure() {
    Fact<MachineHealth> result;
    try {
      result =
          Fact.known(
              new MachineHealth(
                  disks.read(brickRoots.get()), memory(), oomKills.read(), raspberryPi.read()));
    } catch (IOException | RuntimeException e) {
      result = Fact.unknown("cannot measure the machine: " + e);
    }
    latest = Optional.of(result);
    return result;
  }

  private MachineHealth.Memory memory() throws IOException {
    KernelFile memory = KernelFile.read(root.resolve("proc/meminfo"));
    return new MachineHealth.Memory(
        memory.field("MemTotal:") << 10, memory.field("MemAvailable:") << 10, stalledPercent());
  }

  /** Raspberry Pi OS measures pressure only if the kernel command line has psi=1. */
  private Optional<Integer> stalledPercent() {
    return KernelFile.tryRead(root.resolve("proc/pressure/memory"))
        .map(file -> STALLED.matcher(file.text()))
        .filter(Matcher::find)
        .map(match -> Integer.valueOf(match.group(1)));
  }
}
