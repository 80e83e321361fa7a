package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;

/**
 * Detects peers that have just failed or been partitioned. glusterd needs ten seconds or more to
 * notice. Until then it lists them as connected, and a pool-wide command waits for them and can be
 * left half applied.
 */
record PeerReachabilityCheck(VolumeInspector inspector, CommandRunner runner) {
  /** Much longer than a connection to a busy peer takes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final int PORT = 24007;
  private static final String CONNECT_SCRIPT = "exec 3<>\"/dev/tcp/$0/" + PORT + "\"";

  /**
   * The errors for a host that is down. "Connection refused" is not one of them: that host is up,
   * and Gluster already knows that its glusterd is down.
   */
  private static final Pattern UNREACHABLE_ERROR =
      Pattern.compile("No route to host|Network is unreachable|timed out");

  /** The hosts file address of a node that was removed from the cluster. */
  private static final String UNROUTABLE_PREFIX = "255.255.255.255 ";

  /** Returns a failure if a pool-wide command should not run now. */
  Optional<DaemonResult> findBlocker() {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool>(GlusterPool pool) ->
          pool.peers().values().stream()
              .filter(peer -> peer.connection() == GlusterPeer.Connection.CONNECTED)
              .map(GlusterPeer::hostname)
              .filter(host -> isUnreachable(host) && !isRemoved(host))
              .findFirst()
              .map(PeerReachabilityCheck::unreachable);
      // If glusterd does not respond, the command itself fails with the reason.
      case Fact.Unknown<GlusterPool> unknown -> Optional.empty();
    };
  }

  private boolean isUnreachable(String host) {
    return switch (runner.run(TIMEOUT, List.of("bash", "-c", CONNECT_SCRIPT, host))) {
      case CommandRunner.Exited(_, _, String error) -> UNREACHABLE_ERROR.matcher(error).find();
      case CommandRunner.Aborted timedOut -> true;
      case CommandRunner.NotStarted notStarted -> false;
    };
  }

  /**
   * The glusterd of a removed node can stay connected indefinitely, although its name no longer
   * resolves to its address. The command that revokes its access must not wait for it.
   */
  private boolean isRemoved(String host) {
    return runner.run(TIMEOUT, List.of("getent", "-s", "files", "hosts", host))
            instanceof CommandRunner.Exited(_, String line, _)
        && line.startsWith(UNROUTABLE_PREFIX);
  }

  private static DaemonResult unreachable(String host) {
    return new DaemonResult.Busy(
        "peer %s is unreachable on port %s, but the local glusterd has not detected it yet"
            .formatted(host, PORT));
  }
}
