package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** A pool of three members with one volume, from recorded gluster output. */
abstract class HealthyPoolFixture {
  static final VolumeName DOCKERDIR = new VolumeName("dockerdir");

  /** A timeout that is never reached, even on a busy machine. */
  static final Duration LONG_TIMEOUT = Duration.ofMinutes(1);

  final ScriptedCommandRunner runner = new ScriptedCommandRunner();
  final GlusterCliAdapter gluster = adapter(runner, Duration.ZERO, () -> false, LONG_TIMEOUT);

  /** Returns an adapter with the given cache and heal count settings. */
  static GlusterCliAdapter adapter(
      CommandRunner runner,
      Duration cacheTtl,
      BooleanSupplier isBackgroundPoll,
      Duration healCountTimeout) {
    return new GlusterCliAdapter(
        new NodeName("pi1"),
        runner,
        cacheTtl,
        isBackgroundPoll,
        Duration.ofMinutes(1),
        healCountTimeout);
  }

  ScriptedCommandRunner healthy() {
    return runner
        .respondWithSample("pool list", "pool-list.xml")
        .respondWithSample("volume info", "volume-info.xml")
        .respondWithSample("volume status", "volume-status.xml")
        .respondWithSample("volume heal", "heal-summary.xml");
  }

  GlusterVolume volume() {
    return volume(gluster);
  }

  static GlusterVolume volume(GlusterCliAdapter adapter) {
    SortedMap<VolumeName, GlusterVolume> volumes =
        adapter.volumes().ifKnown().orElseThrow(() -> new AssertionError(adapter.volumes()));
    return Objects.requireNonNull(volumes.get(DOCKERDIR));
  }
}
