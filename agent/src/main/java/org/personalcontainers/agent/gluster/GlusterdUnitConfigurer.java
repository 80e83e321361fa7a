package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.HostStatus.GlusterdUnit;

/**
 * Configures glusterd's systemd unit. With the packaged unit, a restart kills the bricks, recovery
 * from a crash takes a minute, only six starts per hour are allowed, and a dead peer is never
 * detected while a request to it is pending.
 */
public final class GlusterdUnitConfigurer {
  private static final String UNIT = "glusterd.service";

  /**
   * Sets the peer timeout and the brick port range. The firewall blocks that range for containers
   * and users whatever the destination, so it must not overlap the ephemeral ports as Gluster's
   * default range does. The packaged unit sets other environment variables.
   */
  private static final String OPTIONS =
      "GLUSTERD_OPTIONS=--xlator-option=management.transport.tcp-user-timeout=10"
          + " --xlator-option=management.base-port=24009 --xlator-option=management.max-port=24135";

  /** Matches the exact name, because mount clients are named glusterfs. */
  private static final String STOP_BRICKS = "pkill -x glusterfsd";

  /**
   * The package's preinst installs the same drop-in and script if glusterd has never run. At
   * shutdown the bricks are stopped explicitly. Otherwise they would outlive the network, and
   * writing clients would wait for them.
   */
  private static final String DROP_IN =
      """
      # Written by the Personal Containers agent; changes are overwritten.
      [Unit]
      StartLimitIntervalSec=0
      [Service]
      KillMode=process
      Restart=always
      RestartSec=2
      Environment="%s"
      ExecStartPre=-%s
      ExecStopPost=-/bin/sh -c '[ "$$(systemctl is-system-running)" != stopping ] || %s'
      """
          .formatted(OPTIONS, GlusterdPreStartScript.COMMAND, STOP_BRICKS);

  private static final List<String> PROPERTIES =
      List.of(
          "KillMode",
          "Restart",
          "UnitFileState",
          "Environment",
          "ExecStartPre",
          "ExecStopPost",
          "ActiveState");

  /** Compared with what systemd has loaded, which can differ from the files on disk. */
  private static final List<String> EXPECTED_PROPERTIES =
      List.of("KillMode=process", "Restart=always", "UnitFileState=enabled");

  /**
   * These states mean that glusterd was stopped manually, because systemd restarts it after a
   * crash.
   */
  private static final Set<String> STOPPED = Set.of("ActiveState=inactive", "ActiveState=failed");

  /**
   * Exists from before the configuration changes until glusterd has restarted. systemd reports the
   * loaded configuration, not the one that the process was started with. A reboot removes the
   * marker and restarts glusterd.
   */
  private static final String RESTART_MARKER = "/run/personal-containers/glusterd-needs-restart";

  /** Longer than systemd's own timeout, because a restart whose result is unknown is repeated. */
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(6);

  /**
   * One of these directories changes when a unit starts or stops, when systemd reloads, and when
   * the unit is enabled, disabled or masked.
   */
  private static final List<String> SYSTEMD_STATE =
      List.of(
          "/run/systemd/units",
          "/run/systemd",
          SystemdClient.UNIT_DIRECTORY,
          SystemdClient.UNIT_DIRECTORY + "multi-user.target.wants");

  private record CachedProperties(List<String> stamps, List<String> lines) {}

  private volatile CachedProperties cached = new CachedProperties(List.of(), List.of());
  private final NodeFileSystem files;
  private final SystemdClient systemd;
  private final InterruptedPeerHandshakes handshakes;
  private final GlusterdPreStartScript preStartScript;

  public GlusterdUnitConfigurer(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.handshakes = new InterruptedPeerHandshakes(files);
    this.preStartScript = new GlusterdPreStartScript(files);
    this.systemd = new SystemdClient(runner);
  }

  /**
   * Installs the drop-in and restarts glusterd, which reads its options only at startup and then
   * also drops peers with a null UUID. The drop-in keeps the bricks running.
   */
  public void configure() throws IOException {
    if (observe() == GlusterdUnit.CONFIGURED) {
      return;
    }
    files.write(RESTART_MARKER, "");
    preStartScript.write();
    files.write(SystemdClient.UNIT_DIRECTORY + UNIT + ".d/personal-containers.conf", DROP_IN);
    systemd.enable(UNIT);
    CommandRunner.Result restart =
        isActive()
            ? systemd.restartAlone(RESTART_TIMEOUT, UNIT)
            : systemd.restart(RESTART_TIMEOUT, UNIT);
    if (restart instanceof CommandRunner.Exited(int exitCode, _, _)
        && (exitCode == 0 || !isActive())) {
      // If glusterd failed to start, systemd's next attempt uses the new configuration.
      files.remove(RESTART_MARKER);
    }
    handshakes.removeAll();
  }

  private boolean isActive() throws IOException {
    return systemd.properties(UNIT, List.of("ActiveState")).contains("ActiveState=active");
  }

  /** Runs systemctl only if systemd's state may have changed, or if the unit was not active. */
  private List<String> properties() throws IOException {
    List<String> stamps =
        SYSTEMD_STATE.stream().flatMap(path -> files.stamp(path).stream()).toList();
    CachedProperties current = cached;
    if (stamps.size() < SYSTEMD_STATE.size()
        || !current.stamps().equals(stamps)
        || !current.lines().contains("ActiveState=active")) {
      current =
          new CachedProperties(
              stamps, systemd.properties(UNIT, PROPERTIES).lines().map(String::strip).toList());
      cached = current;
    }
    return current.lines();
  }

  public GlusterdUnit observe() throws IOException {
    List<String> lines = properties();
    boolean hasDropIn =
        has(lines, "Environment=", OPTIONS)
            && has(lines, "ExecStartPre=", "=" + GlusterdPreStartScript.COMMAND + " ")
            && has(lines, "ExecStopPost=", STOP_BRICKS)
            && preStartScript.isInstalled();
    boolean runsWithDropIn =
        lines.stream().noneMatch(STOPPED::contains) && !files.exists(RESTART_MARKER);
    return lines.containsAll(EXPECTED_PROPERTIES)
            && hasDropIn
            && runsWithDropIn
            && !handshakes.exists()
        ? GlusterdUnit.CONFIGURED
        : GlusterdUnit.UNCONFIGURED;
  }

  private static boolean has(List<String> lines, String property, String value) {
    return lines.stream().anyMatch(line -> line.startsWith(property) && line.contains(value));
  }

  /**
   * Installs the script that runs before each start of glusterd. glusterd does not sync its files,
   * so some can be empty after a power cut.
   *
   * <ul>
   *   <li>With an incomplete volume definition, or an empty file for a peer that has a brick,
   *       glusterd never starts again. The script moves such a volume aside, and glusterd fetches
   *       it from its peers once they are connected.
   *   <li>Without the client volfiles, no client can mount a volume from this node.
   * </ul>
   */
  private record GlusterdPreStartScript(NodeFileSystem files) {
    /** Next to the drop-in that references it. */
    private static final String PATH =
        SystemdClient.UNIT_DIRECTORY + "glusterd.service.d/personal-containers-before.sh";

    static final String COMMAND = "/bin/sh " + PATH;

    private static final String SCRIPT =
        """
        # Written by the Personal Containers agent; changes are overwritten.
        cd /var/lib/glusterd || exit

        # Restore empty peer files from the host name in a brick file. A peer without bricks was just probed: remove it.
        for peer in $(find peers -type f -empty); do
            id=${peer#peers/}
            host=$(grep -hsx -A 9 "uuid=$id" vols/*/bricks/* | sed -n 's/^hostname=//p' | head -n 1)
            if [ -n "$host" ]; then
                printf 'uuid=%s\\nstate=3\\nhostname1=%s\\n' "$id" "$host" > "$peer"
            else
                rm "$peer"
            fi
        done

        is_complete() {
            [ -s "$1/info" ] || return
            sed -n 's/^brick-[0-9]*=//p' "$1/info" | while read -r brick; do
                [ -s "$1/bricks/$brick" ] || exit 1
            done
        }

        # Move incomplete volumes aside. Stop their bricks too, because glusterd would no longer know their ports.
        for volume in vols/*; do
            if [ -d "$volume" ] && ! is_complete "$volume"; then
                pkill -f -- "--volfile-id ${volume#vols/}[.]"
                mkdir -p unreadable
                mv "$volume" "$(mktemp -d unreadable/XXXXXX)"
            fi
        done

        # Regenerate the volfiles. glusterd exits when it has written them.
        # shellcheck disable=SC2086 # word splitting is intended
        glusterd $GLUSTERD_OPTIONS --xlator-option '*.upgrade=on' -N
        """;

    boolean isInstalled() throws IOException {
      return files.read(PATH).equals(Optional.of(SCRIPT));
    }

    void write() throws IOException {
      files.write(PATH, SCRIPT);
    }
  }

  /**
   * Detects Gluster peer files with a null UUID. glusterd briefly has such a peer during the first
   * handshake. If the other node loses power at that moment, the entry remains. glusterd then
   * cannot list its pool and rejects further handshakes until it is restarted.
   */
  record InterruptedPeerHandshakes(NodeFileSystem files) {
    private static final String PEERS = "/var/lib/glusterd/peers";
    private static final String NULL_UUID = "uuid=00000000-0000-0000-0000-000000000000";

    /** A handshake normally takes one or two seconds. */
    private static final Duration MAX_HANDSHAKE_DURATION = Duration.ofSeconds(20);

    boolean exists() throws IOException {
      for (String peer : nullUuidPeerFiles()) {
        if (files.age(peer).compareTo(MAX_HANDSHAKE_DURATION) > 0) {
          return true;
        }
      }
      return false;
    }

    /**
     * Deletes the peer files. Call this after restarting glusterd, which ignores them at startup.
     */
    void removeAll() throws IOException {
      for (String peer : nullUuidPeerFiles()) {
        files.remove(peer);
      }
    }

    private List<String> nullUuidPeerFiles() throws IOException {
      List<String> peerFiles = new ArrayList<>();
      for (String name : files.list(PEERS)) {
        String peer = PEERS + "/" + name;
        if (files.read(peer).filter(text -> text.lines().anyMatch(NULL_UUID::equals)).isPresent()) {
          peerFiles.add(peer);
        }
      }
      return peerFiles;
    }
  }
}
