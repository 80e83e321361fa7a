package org.personalcontainers.agent.system;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.process.CommandRunner;

/**
 * Runs systemctl and other commands. A failed command results in an IOException with its error
 * output.
 */
public record SystemdClient(CommandRunner runner) {
  public static final String UNIT_DIRECTORY = "/etc/systemd/system/";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Enables the unit and reloads systemd. */
  public void enable(String unit) throws IOException {
    systemctl(List.of("enable", unit));
  }

  /** Enables the unit for the next boot without a reload, which costs half a second of CPU time. */
  public void enableWithoutReload(String unit) throws IOException {
    systemctl(List.of("enable", "--no-reload", unit));
  }

  /** Whether systemd has loaded the current version of a unit. */
  public enum UnitLoadState {
    /** The loaded unit matches the file and is enabled. */
    CURRENT,
    /**
     * The loaded unit may be out of date. systemd does not report which units were changed or
     * enabled since the last reload.
     */
    OUTDATED,
    /** The unit does not exist. systemd loads a new unit when it is started. */
    NOT_FOUND
  }

  public UnitLoadState loadState(String unit) throws IOException {
    List<String> lines =
        properties(unit, List.of("LoadState", "UnitFileState", "NeedDaemonReload"))
            .lines()
            .toList();
    if (lines.contains("LoadState=not-found")) {
      return UnitLoadState.NOT_FOUND;
    }
    return lines.containsAll(List.of("UnitFileState=enabled", "NeedDaemonReload=no"))
        ? UnitLoadState.CURRENT
        : UnitLoadState.OUTDATED;
  }

  /** Reloads systemd if the loaded unit differs from its files. */
  void reloadIfNeeded(String unit) throws IOException {
    if (properties(unit, List.of("NeedDaemonReload")).contains("=yes")) {
      daemonReload();
    }
  }

  /** Reloads all unit files. Running services and mounts are not affected. */
  public void daemonReload() throws IOException {
    systemctl(List.of("daemon-reload"));
  }

  /** Disables the unit without stopping it. */
  public void disable(String unit) throws IOException {
    systemctl(List.of("disable", unit));
  }

  /** Starts the unit. The caller must check whether it came up. */
  public void start(Duration timeout, String unit) {
    runner.run(TIMEOUT, List.of("systemctl", "reset-failed", unit));
    runner.run(timeout, List.of("systemctl", "start", unit));
  }

  /** Restarts the unit. After a successful result, the service runs in a new process. */
  public CommandRunner.Result restart(Duration timeout, String unit) {
    runner.run(TIMEOUT, List.of("systemctl", "reset-failed", unit));
    return runner.run(timeout, List.of("systemctl", "restart", unit));
  }

  /** Restarts a running unit, but not the units that require it, such as a mount in /etc/fstab. */
  public CommandRunner.Result restartAlone(Duration timeout, String unit) {
    return runner.run(
        timeout, List.of("systemctl", "restart", "--job-mode=ignore-dependencies", unit));
  }

  public String properties(String unit, List<String> names) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("show", unit));
    names.forEach(name -> arguments.addAll(List.of("-p", name)));
    return systemctl(arguments);
  }

  /** Disables and stops a unit. */
  public void disableNow(Duration timeout, String unit) throws IOException {
    runner.runChecked(timeout, List.of("systemctl", "disable", "--now", unit));
  }

  private String systemctl(List<String> arguments) throws IOException {
    List<String> argv = new ArrayList<>(List.of("systemctl"));
    argv.addAll(arguments);
    return runner.runChecked(TIMEOUT, argv);
  }
}
