package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.ShareUrl;

/**
 * Runs share.sh for each NAS share in a systemd service. The agent reads only the state files of
 * that script, so a hung server cannot block it.
 */
public record ShareUnits(NodeFileSystem files, SystemdClient systemd) {
  private static final String DIRECTORY = "/var/lib/personal-containers/agent/shares/";
  private static final String SCRIPT = DIRECTORY + "share.sh";
  private static final String SAVED = ".json";
  private static final String OPTIONS = ".mount-options";
  private static final HostPath RUNTIME = new HostPath("/run/personal-containers-shares");
  private static final JsonCodec<ShareSpec> CODEC = JsonCodec.stored(ShareSpec.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * A request fails after five minutes, long after its container was stopped. Without lookupcache,
   * a node would miss the new files of another node for a minute.
   */
  private static final String NFS_OPTIONS =
      "soft,timeo=600,retrans=4,proto=tcp,nosharecache,lookupcache=positive";

  /** The server checks the permissions of the account, whatever the UID of a container is. */
  private static final String SMB_OPTIONS =
      "nosharesock,echo_interval=10,iocharset=utf8,noperm,file_mode=0660,dir_mode=0770";

  /** A damaged file counts as missing, so that the leader configures the share again. */
  public SortedMap<ShareName, ShareStatus> observe() throws IOException {
    SortedMap<ShareName, ShareStatus> shares = new TreeMap<>();
    for (String file : files.list(DIRECTORY)) {
      if (file.endsWith(SAVED)) {
        ShareName name = new ShareName(file.replace(SAVED, ""));
        byte[] json = files.read(DIRECTORY + file).orElse("").getBytes(StandardCharsets.ISO_8859_1);
        List<String> state =
            files
                .read(runtime(name, "state").value())
                .orElse(ShareStatus.State.MOUNTING.name())
                .lines()
                .toList();
        Optional<String> error = state.stream().skip(1).filter(line -> !line.isEmpty()).findFirst();
        DecodeException.ifDecodable(() -> CODEC.read(json))
            .ifPresent(config ->
                shares.put(
                    name,
                    new ShareStatus(config, ShareStatus.State.valueOf(state.getFirst()), error)));
      }
    }
    return shares;
  }

  /** Updates the script of another agent version. It takes effect at the next boot. */
  public void refresh() throws IOException {
    if (files.exists(SCRIPT)) {
      writeScript();
    }
  }

  private void writeScript() throws IOException {
    try (InputStream script = ShareUnits.class.getResourceAsStream("share.sh")) {
      String text = fileText(Objects.requireNonNull(script).readAllBytes());
      if (!files.read(SCRIPT).equals(Optional.of(text))) {
        files.write(SCRIPT, text);
      }
    }
  }

  /** The saved file is what the leader observes, so it comes last. */
  public DaemonResult configure(
      ShareName name, Optional<ShareSpec> config, Optional<SharePassword> password)
      throws IOException {
    Path link = files.resolve(name.path().value());
    Path target = Path.of(runtime(name, "current").value());
    boolean isLinked = Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target);
    String unit = "personal-containers-share-" + name + ".service";
    if (config.isEmpty()) {
      if (files.exists(SystemdClient.UNIT_DIRECTORY + unit)) {
        systemd.disableNow(TIMEOUT, unit);
        files.remove(SystemdClient.UNIT_DIRECTORY + unit);
      }
      if (isLinked) {
        files.remove(name.path().value());
      }
      files.remove(DIRECTORY + name + OPTIONS);
      files.remove(DIRECTORY + name + SAVED);
      return new DaemonResult.Done();
    }
    if (!isLinked) {
      if (files.exists(name.path().value())) {
        return new DaemonResult.Rejected(name.path() + " exists already");
      }
      files.createDirectories(ShareName.ROOT.value());
      Files.createSymbolicLink(link, target);
      files.syncDirectory(ShareName.ROOT.value());
    }
    writeScript();
    files.writePrivate(
        DIRECTORY + name + OPTIONS,
        fileText(mountOptions(config.get(), password).getBytes(StandardCharsets.UTF_8)));
    files.write(SystemdClient.UNIT_DIRECTORY + unit, unitText(name));
    systemd.enable(unit);
    files.syncDirectory(SystemdClient.UNIT_DIRECTORY + "multi-user.target.wants");
    systemd.restart(TIMEOUT, unit).orThrow("systemctl restart " + unit);
    files.write(DIRECTORY + name + SAVED, fileText(CODEC.write(config.get())));
    return new DaemonResult.Done();
  }

  private static String fileText(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static HostPath runtime(ShareName name, String file) {
    return RUNTIME.resolve(name + "/" + file);
  }

  /** The kernel reads two commas in a password as one. The script ignores a line break after it. */
  private static String mountOptions(ShareSpec share, Optional<SharePassword> password) {
    ShareUrl url = share.url();
    String extra = share.options().map(","::concat).orElse("");
    String account =
        ",username=%s,password=%s"
            .formatted(
                share.user().orElse("guest"),
                password.map(it -> it.text().replace(",", ",,")).orElse(""));
    return url.isSmb()
        ? "%s\ncifs\n//%1$s%s\n%s\n"
            .formatted(url.server(), url.path(), SMB_OPTIONS + extra + account)
        : "%s\nnfs\n%1$s:%s\n%s\n".formatted(url.server(), url.path(), NFS_OPTIONS + extra);
  }

  /**
   * No unit waits for the mount. At shutdown, this unit stops before systemd tries to unmount.
   * RuntimeDirectory is not used, because systemd deletes it recursively.
   */
  private static String unitText(ShareName name) {
    return MountUnit.HEADER
        + """
        [Unit]
        Description=NAS share %1$s
        Wants=network-online.target
        After=network-online.target %3$s
        StartLimitIntervalSec=0
        [Service]
        ExecStart=/bin/bash %2$s run %1$s
        ExecStopPost=/bin/bash %2$s stop %1$s
        TimeoutStopSec=20
        Restart=always
        RestartSec=2
        OOMScoreAdjust=-500
        [Install]
        WantedBy=multi-user.target
        """
            .formatted(name, SCRIPT, MountUnit.name(runtime(name, "mount")));
  }
}
