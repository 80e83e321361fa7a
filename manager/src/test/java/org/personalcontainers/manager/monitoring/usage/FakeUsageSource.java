package org.personalcontainers.manager.monitoring.usage;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.manager.control.agents.AgentSource;

/** A node with four CPUs on which one second passes between two readings. */
public final class FakeUsageSource implements AgentSource<UsageCounters> {
  private static final long GIB = 1L << 30;

  private final Map<String, Integer> millicores = new TreeMap<>();
  private final Map<String, Long> cpuMicros = new TreeMap<>();
  private long seconds;
  private long busyTicks;
  private boolean reachable = true;
  private Optional<Integer> temperature = Optional.empty();

  /** Runs one container of the service, which uses 64 MiB. */
  public synchronized void run(String service, int cpuMillicores) {
    millicores.put(service, cpuMillicores);
  }

  public synchronized void reboot() {
    seconds = 0;
    busyTicks = 0;
    millicores.clear();
    cpuMicros.clear();
  }

  public synchronized void setReachable(boolean value) {
    reachable = value;
  }

  public synchronized void setTemperature(int celsius) {
    temperature = Optional.of(celsius);
  }

  @Override
  public synchronized UsageCounters read() throws IOException {
    if (!reachable) {
      throw new IOException("connection refused");
    }
    seconds++;
    millicores.forEach((service, used) -> {
      cpuMicros.merge(service, used * 1000L, Long::sum);
      busyTicks += used / 10;
    });
    return new UsageCounters(
        seconds * 1000,
        4,
        busyTicks,
        seconds * 400,
        GIB,
        4 * GIB,
        5 * GIB,
        30 * GIB,
        temperature,
        cpuMicros.entrySet().stream()
            .map(entry ->
                new UsageCounters.Container(
                    entry.getKey(),
                    new SwarmServiceName(entry.getKey()),
                    entry.getValue(),
                    64 << 20))
            .toList());
  }
}
