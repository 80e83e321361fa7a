package org.personalcontainers.cli.output;

import java.util.Locale;
import org.personalcontainers.core.api.monitoring.ClusterUsage;

/** Formats the resource usage of a node. */
public final class UsageLabels {
  private static final double GIB = 1 << 30;

  private UsageLabels() {}

  public static String cpu(ClusterUsage.Machine machine) {
    return String.format(Locale.ROOT, "%.0f%%", machine.cpuMillicores() / 10.0 / machine.cpus());
  }

  public static String memory(ClusterUsage.Machine machine) {
    return usedOfTotal(machine.memoryUsedBytes(), machine.memoryTotalBytes());
  }

  public static String disk(ClusterUsage.Machine machine) {
    return usedOfTotal(machine.diskUsedBytes(), machine.diskTotalBytes());
  }

  private static String usedOfTotal(long used, long total) {
    return String.format(Locale.ROOT, "%.1f/%.1f GiB", used / GIB, total / GIB);
  }
}
