package org.personalcontainers.agent;

import static org.personalcontainers.core.api.ErrorCode.UNAVAILABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.transport.disk.FileStorage;
import org.personalcontainers.transport.http.AgentErrorException;

/**
 * Controls the systemd unit of this node's manager. A bootstrap only starts the unit, so after an
 * abandoned bootstrap it is gone at the next boot. The unit is enabled once the manager belongs to
 * a cluster.
 */
final class ManagerUnit {
  private static final String PACKAGE = "personal-containers-manager";
  private static final String UNIT = PACKAGE + ".service";

  /** The manager notifies systemd when its sockets are open. A slow machine needs minutes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The agent's package only recommends the manager's package. */
  private static final ApiError NOT_INSTALLED =
      ApiError.of(
          UNAVAILABLE,
          PACKAGE + " is not installed",
          "install it on the same node as personal-containers-agent");

  private final CommandRunner runner;
  private final Path enabledLink;
  private final Runnable unitsChanged;

  /**
   * Creates the controller.
   *
   * @param enabledLink the symlink that exists while the unit is enabled
   * @param unitsChanged schedules a deferred systemd daemon-reload
   */
  ManagerUnit(CommandRunner runner, Path enabledLink, Runnable unitsChanged) {
    this.runner = runner;
    this.enabledLink = enabledLink;
    this.unitsChanged = unitsChanged;
  }

  NoBody start() throws AgentErrorException {
    return requireSuccess(systemctl("start"));
  }

  /**
   * Enables and starts the unit, and returns the error if that fails. Skips the daemon-reload:
   * systemd has known the unit since the package was installed, a reload costs half a second of CPU
   * time, and a new cluster starts several managers.
   */
  Optional<ApiError> enableAndStart() {
    Optional<ApiError> error =
        systemctl("enable", "--now", "--no-reload").or(this::syncEnabledLink);
    unitsChanged.run();
    return error;
  }

  /** systemd does not sync the symlink, and the manager's data can be on a different disk. */
  private Optional<ApiError> syncEnabledLink() {
    try {
      FileStorage.local().syncDirectory(Objects.requireNonNull(enabledLink.getParent()));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(failed("enable", String.valueOf(e.getMessage())));
    }
  }

  boolean isEnabled() {
    return Files.exists(enabledLink, LinkOption.NOFOLLOW_LINKS);
  }

  /** Stops and disables the unit. */
  NoBody stop() throws AgentErrorException {
    return requireSuccess(
        systemctl("disable", "--now").filter(cause -> !cause.equals(NOT_INSTALLED)));
  }

  static NoBody requireSuccess(Optional<ApiError> error) throws AgentErrorException {
    if (error.isPresent()) {
      throw new AgentErrorException(error.get());
    }
    return NoBody.INSTANCE;
  }

  private Optional<ApiError> systemctl(String subcommand, String... options) {
    List<String> argv = new ArrayList<>(List.of("systemctl", subcommand, UNIT));
    argv.addAll(List.of(options));
    return runner.run(TIMEOUT, argv).error().map(cause -> toError(subcommand, cause));
  }

  private ApiError toError(String subcommand, String cause) {
    return isNotInstalled() ? NOT_INSTALLED : failed(subcommand, cause);
  }

  private boolean isNotInstalled() {
    List<String> argv = List.of("systemctl", "show", UNIT, "-p", "LoadState");
    return runner.run(TIMEOUT, argv) instanceof CommandRunner.Exited(_, String state, _)
        && state.contains("not-found");
  }

  /** The leader shows the message in a finding, which names the node and has its own remedy. */
  private static ApiError failed(String subcommand, String cause) {
    return ApiError.of(
        UNAVAILABLE, "systemd failed to %s %s: %s".formatted(subcommand, PACKAGE, cause), "");
  }
}
