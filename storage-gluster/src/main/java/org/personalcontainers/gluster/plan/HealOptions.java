package org.personalcontainers.gluster.plan;

import java.util.HashMap;
import java.util.Map;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.GlusterVolume;

/** The volume options that depend on which processes have the heal fix. See ADR 92. */
final class HealOptions {
  /** The seconds between two periodic heals. These repeat a heal that gave up. */
  private static final String INTERVAL = "cluster.heal-timeout";

  private static final String EVERY_MINUTE = "60";
  private static final String DAILY = "86400";

  /** Makes mounts heal data, although they lack the fix. It is off by default. */
  private static final String HEAL_IN_MOUNTS = "cluster.data-self-heal";

  /** The daemons report their translator within seconds after the volume has started. */
  static final Map<String, String> FOR_NEW_VOLUME = Map.of(INTERVAL, EVERY_MINUTE);

  private HealOptions() {}

  static Map<String, String> of(PoolView pool, VolumeRecord.Created created, GlusterVolume actual) {
    Map<String, String> options = new HashMap<>();
    options.put(INTERVAL, interval(pool, created, actual));
    // Gluster rejects the option for a volume with one brick.
    if (actual.options().containsKey(HEAL_IN_MOUNTS) && actual.bricks().size() > 1) {
      options.put(HEAL_IN_MOUNTS, "off");
    }
    return options;
  }

  /**
   * A daemon heals only for the bricks of its own node. While one is unknown, such as during a
   * reboot, the interval does not change.
   */
  private static String interval(
      PoolView pool, VolumeRecord.Created created, GlusterVolume actual) {
    if (created
        .allBricks()
        .flatMap(brick -> pool.volume(brick.node(), actual.name()).stream())
        .anyMatch(GlusterVolume::lacksHealFix)) {
      return DAILY;
    }
    boolean allHaveFix =
        created.bricks().stream()
            .map(brick -> pool.volume(brick.node(), actual.name()))
            .allMatch(report -> report.flatMap(GlusterVolume::healFixLoaded).orElse(false));
    return allHaveFix ? EVERY_MINUTE : actual.options().getOrDefault(INTERVAL, DAILY);
  }
}
