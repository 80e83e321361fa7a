package org.personalcontainers.agent.mount;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.agent.network.HostsFile;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Generates and parses the systemd mount unit for a volume or a bind-mounted directory. */
public record MountUnit(HostPath mountPoint, MountStatus.Source source, List<NodeName> servers) {
  static final String HEADER =
      "# Written by the Personal Containers agent; changes are overwritten.\n";

  /**
   * A crashed Docker leaves its mounts of block volumes behind, and they prevent every detach.
   * Removing them is safe only while Docker is stopped and cannot start a container.
   */
  private static final String REMOVE_STALE_MOUNTS =
      """
      [Service]
      ExecStartPre=-/bin/sh -c 'findmnt -lno TARGET | grep "[.]block/_data$$" | xargs -I{} umount -cl {}'
      """;

  private static final String WHERE = "Where=";
  private static final String WHAT = "What=";

  /** Matches the first server and the volume name. A directory source has no colon. */
  private static final Pattern VOLUME_SOURCE = Pattern.compile("([^:]+):/(.+)");

  private static final Pattern BACKUP_SERVERS =
      Pattern.compile("backup-volfile-servers=([^,\\s]+)");

  private static final String READY_UNIT_PREFIX = "personal-containers-gluster-ready@";
  private static final String READY_UNIT = READY_UNIT_PREFIX + ".service";
  private static final String READY_SCRIPT = "/var/lib/personal-containers/agent/gluster-ready";

  /**
   * Followed by the volume name. The marker is on a tmpfs, because after a boot the state of the
   * bricks is unknown.
   */
  private static final String READY_MARKER_PREFIX = "/run/personal-containers/volume-ready.";

  private static final String UNESCAPED_CHARACTERS =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

  /**
   * Waits for the bricks, because a mount fails permanently if it starts before they have
   * registered their ports. When the unit's timeout expires, the mount is attempted anyway.
   */
  private static final String READY_SCRIPT_TEXT =
      """
      #!/bin/sh
      # Waits until at least half of the volume's bricks are online. Exits immediately if this node is not in the
      # pool or its glusterd is not running, because the volume is then mounted from other nodes.
      #   gluster-ready VOLUME
      while :; do
        # The agent creates this marker when the leader has observed the bricks online, possibly while this loop runs.
        [ ! -e "/run/personal-containers/volume-ready.$1" ] || exit 0
        case $(systemctl is-active glusterd.service) in inactive | failed) exit 0 ;; esac
        info=$(gluster --mode=script --xml volume info "$1")
        case $info in *'<opErrno>30806<'*) exit 0 ;; esac
        bricks=$(printf '%s' "$info" | sed -n 's:.*<brickCount>\\([0-9]*\\)<.*:\\1:p')
        online=$(gluster --mode=script --xml volume status "$1" | tr -d '\\n' | sed 's:<node>:\\n&:g' | grep '<path>/' | grep -c '<status>1<')
        [ -n "$bricks" ] && [ "$bricks" -gt 0 ] && [ $((online * 2)) -ge "$bricks" ] && exit 0
        sleep 0.5
      done
      """;

  private static final String READY_UNIT_TEXT =
      HEADER
          + """
          [Unit]
          Description=Wait for the bricks of volume %%i
          After=glusterd.service
          Wants=glusterd.service
          [Service]
          Type=oneshot
          TimeoutStartSec=60
          ExecStart=/bin/sh %s %%i
          """
              .formatted(READY_SCRIPT);

  /** Returns the mount point of any mount unit. */
  static Optional<HostPath> parseMountPoint(String text) {
    return value(text, WHERE).flatMap(MountTable::parsePath);
  }

  /** Parses a unit that an agent wrote. Returns empty if it was edited into another format. */
  static Optional<MountUnit> parse(String text) {
    try {
      return parseMountPoint(text)
          .flatMap(mountPoint -> value(text, WHAT).map(what -> parse(mountPoint, what, text)));
    } catch (InvalidValueException e) {
      return Optional.empty();
    }
  }

  private static MountUnit parse(HostPath mountPoint, String what, String text) {
    Matcher matcher = VOLUME_SOURCE.matcher(what);
    if (!matcher.matches()) {
      return new MountUnit(
          mountPoint, new MountStatus.Source.Directory(new HostPath(what)), List.of());
    }
    List<NodeName> servers =
        Stream.concat(Stream.of(matcher.group(1)), backupServers(text))
            .filter(host -> !isAddress(host))
            .map(NodeName::new)
            .toList();
    return new MountUnit(
        mountPoint, new MountStatus.Source.Volume(new VolumeName(matcher.group(2))), servers);
  }

  /** The only address is the one that {@link VolfileServers} adds for this node. */
  private static boolean isAddress(String host) {
    return InvalidValueException.ifValid(() -> new IpAddress(host)).isPresent();
  }

  private static Stream<String> backupServers(String text) {
    return BACKUP_SERVERS
        .matcher(text)
        .results()
        .flatMap(match -> Stream.of(match.group(1).split(":")));
  }

  /** Returns the value of a key, with systemd's escaping removed. */
  private static Optional<String> value(String text, String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .map(line -> line.substring(key.length()).strip())
        .map(value -> value.replace("%%", "%").replace("\\\\", "\\"));
  }

  /** Returns the content of all files that the mount needs, by path. The mount unit is last. */
  Map<String, String> files(Optional<HostsFile.Entry> self) {
    Map<String, String> files = new LinkedHashMap<>();
    if (source instanceof MountStatus.Source.Volume) {
      files.put(GlusterMountScript.PATH, GlusterMountScript.TEXT);
      files.put(READY_SCRIPT, READY_SCRIPT_TEXT);
      files.put(SystemdClient.UNIT_DIRECTORY + READY_UNIT, READY_UNIT_TEXT);
    }
    files.put(SystemdClient.UNIT_DIRECTORY + dockerDropIn(), dockerDropInText());
    files.put(SystemdClient.UNIT_DIRECTORY + name(), text(self));
    return files;
  }

  /** Returns the path of the marker file that skips the wait for bricks. Bind mounts have none. */
  Optional<String> readyMarker() {
    return source instanceof MountStatus.Source.Volume(VolumeName volume)
        ? Optional.of(READY_MARKER_PREFIX + volume)
        : Optional.empty();
  }

  String name() {
    return name(mountPoint);
  }

  static String name(HostPath mountPoint) {
    return escaped(mountPoint) + ".mount";
  }

  /**
   * Escapes the mount point like systemd-escape --path. A mount unit must be named after its mount
   * point.
   */
  private static String escaped(HostPath mountPoint) {
    StringBuilder name = new StringBuilder();
    for (byte next : mountPoint.value().substring(1).getBytes(StandardCharsets.UTF_8)) {
      name.append(escaped((char) (next & 0xff), name.isEmpty()));
    }
    return name.toString();
  }

  private static String escaped(char next, boolean first) {
    if (next == '/') {
      return "-";
    }
    boolean plain = UNESCAPED_CHARACTERS.indexOf(next) >= 0 || (next == '.' && !first);
    return plain ? String.valueOf(next) : "\\x%02x".formatted((int) next);
  }

  String text(Optional<HostsFile.Entry> self) {
    return HEADER
        + switch (source) {
          case MountStatus.Source.Volume(VolumeName volume) ->
              text(volume, VolfileServers.of(servers, self));
          case MountStatus.Source.Directory(HostPath directory) -> text(directory);
          case MountStatus.Source.Other(String what) ->
              throw new IllegalArgumentException("cannot mount " + what + ": unsupported source");
        }
        + "[Install]\nWantedBy=multi-user.target\n";
  }

  /** Uses Wants instead of Requires, so that the mount is attempted even if the bricks are late. */
  private String text(VolumeName volume, VolfileServers hosts) {
    return """
    [Unit]
    Description=Volume %1$s at %2$s
    After=glusterd.service %3$s%1$s.service
    Wants=glusterd.service %3$s%1$s.service
    [Mount]
    What=%4$s
    Where=%2$s
    Type=%6$s
    Options=_netdev,nosuid,nodev%5$s
    TimeoutSec=60
    """
        .formatted(
            volume,
            unitValue(mountPoint),
            READY_UNIT_PREFIX,
            hosts.source(volume),
            hosts.backupOption(),
            MountTable.GLUSTER);
  }

  /** The condition stops systemd from creating a missing source directory on the wrong disk. */
  private String text(HostPath directory) {
    return """
    [Unit]
    Description=%1$s at %2$s
    ConditionPathIsDirectory=%1$s
    [Mount]
    What=%1$s
    Where=%2$s
    Type=none
    Options=bind,nosuid,nodev
    """
        .formatted(unitValue(directory), unitValue(mountPoint));
  }

  String dockerDropIn() {
    return "docker.service.d/personal-containers-" + escaped(mountPoint) + ".conf";
  }

  /**
   * Uses Wants instead of Requires, so that a failed mount does not stop Docker and its socket.
   * Also disables the start limit: with the packaged unit, systemd gives up on Docker after three
   * exits in a minute. WantsMountsFor would need systemd 256, which Ubuntu 24.04 does not have.
   */
  String dockerDropInText() {
    return HEADER
        + "[Unit]\nStartLimitIntervalSec=0\nWants=%1$s\nAfter=%1$s\n".formatted(name())
        + (mountPoint.equals(BlockVolumeName.STORE_MOUNT) ? REMOVE_STALE_MOUNTS : "");
  }

  private static String unitValue(HostPath path) {
    return path.value().replace("\\", "\\\\").replace("%", "%%");
  }
}
