package org.personalcontainers.gluster.heal;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.command.LockRetry;

/**
 * Keeps the self-heal daemons from filling a new brick. They would start before the mounts know the
 * brick, and it would miss changes to the files that were already copied. See ADR 87.
 */
public record HealPause(GlusterCli gluster, CommandRunner runner, VolumeName volume) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** glusterd runs the programs in this directory on each volfile that it writes. */
  private static final String LOCATE_FILTER =
      """
      xlators=$(glusterfs --print-xlatordir)
      directory=${xlators%/*}/filter
      filter=$directory/personal-containers-$1
      """;

  private static final String INSTALL_FILTER =
      "mkdir -p \"$directory\"; cat > \"$filter\"; chmod 755 \"$filter\"";
  private static final String REMOVE_FILTER =
      "rm -f \"$filter\"; rmdir --ignore-fail-on-non-empty \"$directory\"";

  /**
   * Pauses healing and adds the bricks. Healing stays paused, even if that fails.
   *
   * @param brickCount the number of bricks before the change
   */
  public DaemonResult pauseAnd(int brickCount, Supplier<DaemonResult> addBricks) {
    Supplier<DaemonResult> add = () -> retryIfBusy(addBricks);
    return brickCount > 1 ? ifDone(turnOff(), add) : withFilter(add);
  }

  /**
   * Gluster rejects the option for a volume with one brick. Until it can be set, a volfile filter
   * turns off this node's daemon, which is the one that copies from the local brick.
   */
  private DaemonResult withFilter(Supplier<DaemonResult> addBricks) {
    DaemonResult installed =
        ifDone(
            run("volume", "reset", volume.value(), GlusterVolume.SELF_HEAL_OPTION),
            () -> changeFilter(INSTALL_FILTER, filter()));
    DaemonResult added = ifDone(installed, addBricks);
    if (ifDone(added, this::turnOff) instanceof DaemonResult.Done) {
      changeFilter(REMOVE_FILTER, "");
    }
    return added;
  }

  /** Changes only the option's default. If a crash leaves the filter behind, it deletes itself. */
  private String filter() {
    return """
    #!/bin/sh
    [ -n "$(find "$0" -mmin -10)" ] || exec rm "$0"
    case $1 in
      */%s-shd.vol) sed -i 's/option self-heal-daemon enable/option self-heal-daemon off/' "$1" ;;
    esac
    """
        .formatted(volume);
  }

  private DaemonResult turnOff() {
    return run("volume", "set", volume.value(), GlusterVolume.SELF_HEAL_OPTION, "off");
  }

  private DaemonResult run(String... args) {
    return retryIfBusy(() -> gluster.run(TIMEOUT, args).toResult());
  }

  private static DaemonResult retryIfBusy(Supplier<DaemonResult> command) {
    return LockRetry.run(command, DaemonResult.Busy.class::isInstance);
  }

  private DaemonResult changeFilter(String script, String input) {
    List<String> command = List.of("sh", "-ec", LOCATE_FILTER + script, "sh", volume.value());
    return switch (runner.run(TIMEOUT, command, input)) {
      case CommandRunner.Exited(int exit, _, String error) ->
          exit == 0
              ? new DaemonResult.Done()
              : new DaemonResult.Rejected("cannot pause healing: " + error.strip());
      case CommandRunner.Aborted(String reason) -> new DaemonResult.Indeterminate(reason);
      case CommandRunner.NotStarted(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private static DaemonResult ifDone(DaemonResult result, Supplier<DaemonResult> next) {
    return result instanceof DaemonResult.Done ? next.get() : result;
  }
}
