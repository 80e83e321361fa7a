package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;

/**
 * The Gluster client through which one block volume is attached. Each attach gets a new one. A
 * client remembers which copies of a shard are current, and does not notice that a later holder has
 * outdated one. A client also has a shard cache, which one image cannot exceed.
 */
public record ImageClient(NodeFileSystem files, CommandRunner runner, BlockVolumeName volume) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A new client waits for each brick until its connection fails, which takes 10 s by default. */
  private static final String OPTIONS =
      "_netdev,nosuid,nodev,xlator-option=*-client-*.transport.tcp-user-timeout=5";

  public String image() {
    return volume.clientMount().resolve(volume.imageName()).value();
  }

  /**
   * Returns the client's process ID. At shutdown, it ends before the block store's mount.
   *
   * @param fenced the nodes that are asked last for the volume's definition, because they may be
   *     dead
   */
  public String start(Set<NodeName> fenced) throws IOException {
    stop();
    String storeUnit = MountUnit.name(BlockVolumeName.STORE_MOUNT);
    MountUnit store =
        files
            .read(SystemdClient.UNIT_DIRECTORY + storeUnit)
            .flatMap(MountUnit::parse)
            .orElseThrow(() -> new IOException(storeUnit + " is missing"));
    List<NodeName> nodes =
        store.servers().stream().sorted(Comparator.comparing(fenced::contains)).toList();
    VolfileServers servers =
        files.exists("/var/lib/glusterd/vols/" + BlockVolumeName.STORE)
            ? VolfileServers.localFirst(nodes, VolfileServers.self(files))
            : VolfileServers.of(nodes, VolfileServers.self(files));
    GlusterMountScript.install(files);
    files.createPrivateDirectory(BlockVolumeName.CLIENT_ROOT.value());
    runner.runChecked(
        TIMEOUT,
        List.of(
            "systemd-mount",
            "--quiet",
            "--collect",
            "--no-ask-password",
            "--type=" + MountTable.GLUSTER,
            "--options=" + OPTIONS + servers.backupOption(),
            "--property=After=" + escaped(storeUnit),
            "--property=Before=docker.service " + escaped(MountUnit.name(volume.mountPoint())),
            // The kernel needs this process to free the memory of unwritten pages.
            "--property=OOMScoreAdjust=-1000",
            servers.source(BlockVolumeName.STORE),
            volume.clientMount().value()),
        "");
    return runner
        .runChecked(
            TIMEOUT,
            List.of(
                "pgrep",
                "--newest",
                "--full",
                "glusterfs .* " + volume.clientMount().value().replace(".", "[.]") + "$"))
        .strip();
  }

  private static String escaped(String unit) {
    return unit.replace("\\", "\\\\");
  }

  /** The mount outlives its process, and an idle file system does not notice. */
  public boolean isRunning(String pid) {
    try {
      return files.readPseudoFile("/proc/" + pid + "/comm").equals("glusterfs\n");
    } catch (IOException exited) {
      return false;
    }
  }

  /**
   * Also ends a client that hangs, or that a container's copy of the mount would keep alive. No
   * device may use it.
   */
  public void stop() throws IOException {
    if (files.list(BlockVolumeName.CLIENT_ROOT.value()).contains(volume.value())) {
      String unit = MountUnit.name(volume.clientMount());
      runner.run(TIMEOUT, List.of("systemctl", "kill", "--signal=KILL", unit));
      runner.run(
          TIMEOUT, List.of("umount", "--no-canonicalize", "--lazy", volume.clientMount().value()));
      runner.run(TIMEOUT, List.of("systemctl", "stop", unit));
      files.remove(volume.clientMount().value());
    }
  }
}
