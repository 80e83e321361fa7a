package org.personalcontainers.agent.health;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.health.MachineHealth.OomKills;
import org.personalcontainers.core.health.MachineHealth.OomVictim;
import org.personalcontainers.core.process.CommandRunner;

/** Follows the kernel's count of OOM kills, and reads the kernel log only when the count rises. */
final class OomKillProbe {
  /** Kills are reported until there was none for this long. */
  private static final Duration RETENTION = Duration.ofMinutes(15);

  private static final List<String> KERNEL_LOG =
      List.of(
          "journalctl",
          "--dmesg",
          "--priority=err",
          "--since=-" + RETENTION.toMinutes() + "min",
          "--output=cat");
  private static final Pattern KILL =
      Pattern.compile(
          "(Memory cgroup )?[Oo]ut of memory.*: Killed process \\d+ \\((.+)\\) total-vm");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Path root;
  private final CommandRunner runner;
  private final LongSupplier nanoClock;
  private Optional<Long> lastTotal = Optional.empty();
  private Optional<OomKills> recent = Optional.empty();
  private long lastKill;

  OomKillProbe(Path root, CommandRunner runner, LongSupplier nanoClock) {
    this.root = root;
    this.runner = runner;
    this.nanoClock = nanoClock;
  }

  Optional<OomKills> read() throws IOException {
    long total = KernelFile.read(root.resolve("proc/vmstat")).field("oom_kill ");
    long now = nanoClock.getAsLong();
    recent = recent.filter(_ -> now - lastKill < RETENTION.toNanos());
    if (total > lastTotal.orElse(0L)) {
      List<OomVictim> victims = loggedVictims();
      // The count starts at boot, so only the log shows whether kills before this process are
      // recent.
      long added = lastTotal.map(last -> total - last).orElse((long) victims.size());
      if (added > 0) {
        long count = recent.map(OomKills::count).orElse(0L) + added;
        recent = Optional.of(new OomKills(count, victims.reversed().stream().findFirst()));
        lastKill = now;
      }
    }
    lastTotal = Optional.of(total);
    return recent;
  }

  private List<OomVictim> loggedVictims() {
    return runner.run(TIMEOUT, KERNEL_LOG) instanceof CommandRunner.Exited(_, String log, _)
        ? KILL.matcher(log)
            .results()
            .map(kill -> new OomVictim(printable(kill.group(2)), kill.group(1) != null))
            .toList()
        : List.of();
  }

  /** A process in a container chooses its own name, which ends up in terminals and alerts. */
  private static String printable(String process) {
    return process.replaceAll("[^\\w .:/-]", "?");
  }
}
