package org.personalcontainers.manager.control.preview;

import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.VolumeName;

/** Copies volumes with another number of pending heals. */
public final class HealFixtures {
  private HealFixtures() {}

  public static SortedMap<VolumeName, GlusterVolume> withPendingHeals(
      Fact<Integer> heals, SortedMap<VolumeName, GlusterVolume> volumes) {
    TreeMap<VolumeName, GlusterVolume> all = new TreeMap<>(volumes);
    all.replaceAll((name, volume) -> volume.toBuilder().pendingHeals(heals).build());
    return all;
  }
}
