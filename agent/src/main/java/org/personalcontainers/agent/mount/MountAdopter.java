package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.VolumeName;

/** Takes over a volume that was mounted by hand, without unmounting it. */
record MountAdopter(NodeFileSystem files, CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String FSTAB = "/etc/fstab";

  /** The marker is on a tmpfs, because a reboot completes the adoption too. */
  private static String marker(HostPath mountPoint) {
    return "/run/personal-containers/adopted." + MountUnit.name(mountPoint);
  }

  boolean isIncomplete(HostPath mountPoint) {
    return files.exists(marker(mountPoint));
  }

  /** Runs before the agent's unit is written. */
  void begin(HostPath mountPoint) throws IOException {
    files.write(marker(mountPoint), "");
    String unit = SystemdClient.UNIT_DIRECTORY + MountUnit.name(mountPoint);
    Optional<String> previous = files.read(unit);
    if (previous.isPresent()) {
      files.write(unit + ".before-adoption", previous.get());
    }
    // The directory under the mount is reachable only in another mount namespace. As for a new
    // mount, a failure is ignored.
    runner.run(
        TIMEOUT,
        List.of(
            "systemd-run",
            "--quiet",
            "--wait",
            "--collect",
            "--property=PrivateMounts=yes",
            "sh",
            "-c",
            "umount --lazy \"$$0\" && ! mountpoint -q \"$$0\" && chattr +i \"$$0\"",
            mountPoint.value()));
  }

  /**
   * Runs after the agent's unit is written, so that a power cut cannot leave the node with neither.
   */
  void disableFstabEntry(HostPath mountPoint) throws IOException {
    String text = files.read(FSTAB).orElse("");
    String updated =
        text.replaceAll(
            "(?m)^[ \\t]*[^#\\s]\\S*[ \\t]+" + Pattern.quote(mountPoint.value()) + "/*[ \\t].*$",
            "# Replaced by a mount unit of the Personal Containers agent:\n# $0");
    if (!updated.equals(text)) {
      files.write(FSTAB, updated);
    }
  }

  /**
   * Applies the unit's options to the mount, and stops the brick. The leader starts it again, on a
   * port in the range that the firewall protects.
   */
  void complete(VolumeName volume, HostPath mountPoint) throws IOException {
    new SystemdClient(runner)
        .runChecked(
            TIMEOUT,
            List.of(
                "mount", "--internal-only", "-o", "remount,bind,nosuid,nodev", mountPoint.value()),
            "");
    String brick = "--volfile-id " + volume + "[.]";
    runner.run(TIMEOUT, List.of("pkill", "-f", "--", brick));
    runner.run(TIMEOUT, List.of("pidwait", "-f", "--", brick));
    forget(mountPoint);
  }

  void forget(HostPath mountPoint) throws IOException {
    files.remove(marker(mountPoint));
  }
}
