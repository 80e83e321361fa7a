package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;

/** Restarts the local glusterd, which then reloads its state from disk. */
record GlusterdRestarter(VolumeInspector inspector, CommandRunner runner) {
  static final String STATE_DIRECTORY = "/var/lib/glusterd";

  private static final List<String> KILL_BRICKS =
      List.of("sh", "-c", "pkill -x glusterfsd || true");

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(60);

  /** Runs the commands that change glusterd's files, restarts glusterd and verifies the result. */
  DaemonResult restartAfter(List<List<String>> changes, Supplier<DaemonResult> verify) {
    List<List<String>> commands = new ArrayList<>(changes);
    // Debian's unit allows six starts per hour unless its failure counter is reset.
    commands.add(List.of("systemctl", "reset-failed", "glusterd"));
    for (List<String> command : commands) {
      if (!succeeds(COMMAND_TIMEOUT, command)) {
        return new DaemonResult.Indeterminate("`" + String.join(" ", command) + "` failed");
      }
    }
    boolean restarted = succeeds(RESTART_TIMEOUT, List.of("systemctl", "restart", "glusterd"));
    inspector.reset();
    return restarted
        ? verify.get()
        : new DaemonResult.Indeterminate(
            "failed to restart glusterd; for details, run: journalctl -u glusterd");
  }

  /**
   * Deletes the peer and volume definitions but keeps the UUID and the brick data. Brick processes
   * are killed, because glusterd would no longer know their ports. The files are deleted while
   * glusterd runs: stopping it first would leave it stopped if this process died.
   */
  DaemonResult resetState(Supplier<DaemonResult> verify) {
    List<String> find = new ArrayList<>(List.of("find", STATE_DIRECTORY, "-mindepth", "1"));
    find.addAll(List.of("-maxdepth", "1"));
    for (String retained :
        List.of("glusterd.info", "hooks", "groups", "unreadable", "secure-access")) {
      find.addAll(List.of("!", "-name", retained));
    }
    find.addAll(List.of("-exec", "rm", "-rf", "{}", "+"));
    return restartAfter(List.of(find, List.of("sync", STATE_DIRECTORY), KILL_BRICKS), verify);
  }

  /** Mount clients and the self-heal daemon are the same program. */
  DaemonResult killClients() {
    return succeeds(COMMAND_TIMEOUT, List.of("sh", "-c", "pkill -KILL -x glusterfs || [ $? = 1 ]"))
        ? new DaemonResult.Done()
        : new DaemonResult.Indeterminate("failed to kill the glusterfs processes");
  }

  private boolean succeeds(Duration timeout, List<String> command) {
    return runner.run(timeout, command).succeeded();
  }
}
