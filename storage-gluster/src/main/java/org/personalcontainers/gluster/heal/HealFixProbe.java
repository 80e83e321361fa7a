package org.personalcontainers.gluster.heal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;

/** Finds out which replication translator this node's self-heal daemon has loaded. See ADR 92. */
public final class HealFixProbe {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** One process serves all volumes, and loads a translator again when a volume changes. */
  private static final Duration TTL = Duration.ofMinutes(1);

  private static final String STOCK = "/xlator/cluster/afr.so";
  private static final String FIXED = "/xlator/cluster/replicate-heal-fix-";

  private final CommandRunner runner;
  private final LongSupplier nanos;
  private @Nullable Daemon last;

  private record Daemon(String pid, CachedFact<Boolean> hasFix) {}

  public HealFixProbe(CommandRunner runner, LongSupplier nanos) {
    this.runner = runner;
    this.nanos = nanos;
  }

  /** Returns empty if the daemon has exited, or has not loaded a translator yet. */
  public synchronized Optional<Boolean> isLoadedBy(String pid) {
    if (last == null || !last.pid().equals(pid)) {
      last = new Daemon(pid, new CachedFact<>(TTL, nanos, () -> read(pid)));
    }
    return last.hasFix().get().ifKnown();
  }

  private Fact<Boolean> read(String pid) {
    List<String> command =
        List.of("grep", "-oF", "-e", STOCK, "-e", FIXED, "/proc/" + pid + "/maps");
    return runner
        .run(TIMEOUT, command)
        .output()
        .map(found -> Fact.known(found.lines().allMatch(FIXED::equals)))
        .orElse(Fact.unknown("the self-heal daemon has not loaded a translator"));
  }
}
