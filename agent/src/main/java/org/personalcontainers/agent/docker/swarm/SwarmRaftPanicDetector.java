package org.personalcontainers.agent.docker.swarm;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;

/**
 * Searches the journal when the Docker daemon does not respond. It detects a swarm manager whose
 * Raft log is missing entries that it had acknowledged. Such a daemon panics at every start.
 */
public record SwarmRaftPanicDetector(Path root, CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Longer than the interval between two restarts of the daemon. */
  private static final String RECENT_ENTRIES = "--since=-20s";

  /** A pattern for journalctl --grep. */
  private static final String PANIC_PATTERN = "tocommit.*is out of range";

  /** Returns the reported membership if it is known. Otherwise checks the journal for the panic. */
  public Fact<SwarmMembership> orDetectPanic(Fact<SwarmMembership> reported) {
    return reported instanceof Fact.Unknown<SwarmMembership>
        ? detect().<Fact<SwarmMembership>>map(Fact::known).orElse(reported)
        : reported;
  }

  private Optional<SwarmMembership> detect() {
    SwarmNodeCertificate certificate = SwarmNodeCertificate.inDefaultDataRoot(root);
    Optional<SwarmNodeId> member = certificate.nodeId();
    boolean isManager = certificate.role().filter(role -> role == SwarmRole.MANAGER).isPresent();
    return isManager && member.isPresent()
        ? lastPanicLine().map(reason -> new SwarmMembership.RolledBack(member.get(), reason))
        : Optional.empty();
  }

  private Optional<String> lastPanicLine() {
    List<String> search =
        List.of(
            "journalctl",
            "--quiet",
            "--no-pager",
            "--output=cat",
            "--unit=docker.service",
            RECENT_ENTRIES,
            "--grep=" + PANIC_PATTERN);
    return runner.run(TIMEOUT, search).output().stream()
        .flatMap(String::lines)
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .reduce((a, b) -> b);
  }
}
