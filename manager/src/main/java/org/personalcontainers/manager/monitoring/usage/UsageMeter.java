package org.personalcontainers.manager.monitoring.usage;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.ClusterUsage;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.manager.control.agents.AgentSource;

/** Measures the usage of one node since the previous measurement. Thread-safe. */
final class UsageMeter {
  private static final int MAX_ERROR_LENGTH = 300;

  private final NodeName node;
  private final AgentSource<UsageCounters> source;
  private final Duration minWindow;
  private final Duration maxWindow;
  private Optional<UsageCounters> previous = Optional.empty();
  private Optional<Measurement> last = Optional.empty();
  private long lastNanos;

  /**
   * The usage of a node.
   *
   * @param containers one entry for each container
   */
  record Measurement(ClusterUsage.Node node, List<ClusterUsage.Service> containers) {}

  /**
   * Creates a meter.
   *
   * @param minWindow the shortest time to measure over; the result is reused for as long
   * @param maxWindow after a longer pause, the meter starts again and blocks for minWindow
   */
  UsageMeter(
      NodeName node, AgentSource<UsageCounters> source, Duration minWindow, Duration maxWindow) {
    this.node = node;
    this.source = source;
    this.minWindow = minWindow;
    this.maxWindow = maxWindow;
  }

  synchronized Measurement measure() throws InterruptedException {
    long age = System.nanoTime() - lastNanos;
    if (last.isPresent() && age < minWindow.toNanos()) {
      return last.get();
    }
    Optional<UsageCounters> baseline = previous.filter(_ -> age < maxWindow.toNanos());
    previous = Optional.empty();
    Measurement measurement;
    try {
      measurement = measureSince(baseline);
    } catch (IOException e) {
      String message = String.valueOf(e.getMessage());
      String error = message.substring(0, Math.min(message.length(), MAX_ERROR_LENGTH));
      measurement =
          new Measurement(
              new ClusterUsage.Node(node, Optional.empty(), Optional.of(error)), List.of());
    }
    last = Optional.of(measurement);
    lastNanos = System.nanoTime();
    return measurement;
  }

  /** A baseline from before a reboot is discarded. */
  private Measurement measureSince(Optional<UsageCounters> baseline)
      throws IOException, InterruptedException {
    UsageCounters end = source.read();
    UsageCounters start;
    if (baseline.isPresent() && baseline.get().uptimeMillis() < end.uptimeMillis()) {
      start = baseline.get();
    } else {
      start = end;
      Thread.sleep(minWindow);
      end = source.read();
    }
    previous = Optional.of(end);
    return new Measurement(
        new ClusterUsage.Node(node, Optional.of(machine(start, end)), Optional.empty()),
        containers(start, end));
  }

  private static ClusterUsage.Machine machine(UsageCounters start, UsageCounters end) {
    long total = Math.max(1, end.totalTicks() - start.totalTicks());
    long busy = Math.clamp(end.busyTicks() - start.busyTicks(), 0, total);
    return new ClusterUsage.Machine(
        end.cpus(),
        busy * end.cpus() * 1000 / total,
        end.memoryUsedBytes(),
        end.memoryTotalBytes(),
        end.diskUsedBytes(),
        end.diskTotalBytes(),
        end.temperatureCelsius());
  }

  /** A container has no CPU usage in the first measurement that includes it. */
  private List<ClusterUsage.Service> containers(UsageCounters start, UsageCounters end) {
    Map<String, Long> startMicros = new HashMap<>();
    start.containers().forEach(container -> startMicros.put(container.id(), container.cpuMicros()));
    long millis = Math.max(1, end.uptimeMillis() - start.uptimeMillis());
    return end.containers().stream()
        .map(
            container -> {
              long micros = container.cpuMicros();
              long used = Math.max(0, micros - startMicros.getOrDefault(container.id(), micros));
              return new ClusterUsage.Service(
                  container.service(), 1, used / millis, container.memoryBytes(), List.of(node));
            })
        .toList();
  }
}
