package org.personalcontainers.agent.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.health.MachineHealth.RaspberryPi;

/**
 * Reads the voltage alarm and the CPU temperature of a Raspberry Pi. The firmware's get_throttled
 * file has more details, but it is deprecated, and reading it logs a kernel warning.
 */
final class RaspberryPiProbe {
  /** The kernel keeps the alarm set for 2 s after a voltage drop. */
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(1900);

  /** A weak power supply fails only during load peaks, so each drop is reported for this long. */
  private static final Duration RETENTION = Duration.ofMinutes(15);

  private final Path root;
  private final LongSupplier nanoClock;
  private Optional<Path> alarm = Optional.empty();
  private volatile Optional<Long> lastDrop = Optional.empty();

  RaspberryPiProbe(Path root, LongSupplier nanoClock) {
    this.root = root;
    this.nanoClock = nanoClock;
  }

  Optional<RaspberryPi> read() throws IOException {
    if (alarm.isEmpty()) {
      alarm = findAlarm();
      alarm.ifPresent(file -> Thread.ofVirtual().name("voltage-alarm").start(() -> watch(file)));
    }
    alarm.ifPresent(this::sample);
    return alarm.map(_ -> new RaspberryPi(hasRecentDrop(), cpuCelsius()));
  }

  /** The numbers of hwmon devices depend on the order in which their drivers were loaded. */
  private Optional<Path> findAlarm() throws IOException {
    return KernelFile.list(root.resolve("sys/class/hwmon"), "hwmon*").stream()
        .filter(device ->
            KernelFile.tryRead(device.resolve("name"))
                .filter(name -> name.text().strip().equals("rpi_volt"))
                .isPresent())
        .map(device -> device.resolve("in0_lcrit_alarm"))
        .findFirst();
  }

  private void watch(Path file) {
    while (Files.exists(file)) {
      LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
      sample(file);
    }
  }

  private void sample(Path file) {
    long now = nanoClock.getAsLong();
    if (KernelFile.tryRead(file).filter(value -> value.number() == 1).isPresent()) {
      lastDrop = Optional.of(now);
    }
  }

  private boolean hasRecentDrop() {
    return lastDrop.filter(time -> nanoClock.getAsLong() - time < RETENTION.toNanos()).isPresent();
  }

  private Optional<Integer> cpuCelsius() {
    return KernelFile.tryRead(root.resolve("sys/class/thermal/thermal_zone0/temp"))
        .map(millidegrees -> (int) (millidegrees.number() / 1000));
  }
}
