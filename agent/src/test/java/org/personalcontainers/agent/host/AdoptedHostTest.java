package org.personalcontainers.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.gluster.BrickDirectories;
import org.personalcontainers.agent.mount.MountController;
import org.personalcontainers.agent.mount.MountUnit;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.VolumeId;

/** Tests the agent on a node whose volume was created and mounted by hand. */
class AdoptedHostTest {
  private static final VolumeName VOLUME = new VolumeName("data");
  private static final HostPath MOUNT = new HostPath("/opt/docker");

  @TempDir Path root;
  private NodeFileSystem files;
  private final List<List<String>> commands = new ArrayList<>();
  private String xattr =
      "# file: /gluster/volumes\ntrusted.glusterfs.volume-id=0x" + "a".repeat(32);
  private final CommandRunner runner =
      (_, argv, _) -> {
        commands.add(argv);
        return new CommandRunner.Exited(
            0, argv.contains("getfattr") ? xattr : "/opt/docker|755|root|root\n", "");
      };

  @BeforeEach
  void setUpNode() throws IOException {
    files = new NodeFileSystem(root);
    files.write(
        "/proc/1/mountinfo", "40 22 0:35 / /opt/docker rw - fuse.glusterfs localhost:/data rw\n");
    files.write("/var/lib/glusterd/glusterd.info", "UUID=self\n");
    files.write(
        "/var/lib/glusterd/vols/data/bricks/pi1:-gluster-volumes",
        "uuid=self\npath=/gluster/volumes\n");
    files.write(
        "/var/lib/glusterd/vols/data/bricks/pi2:-srv-brick", "uuid=other\npath=/srv/brick\n");
    files.createDirectories("/gluster/volumes/.glusterfs");
  }

  @Test
  void identifiesAdoptedBrickByItsXattr() throws IOException {
    BrickId id = BrickId.adopted(new VolumeId("aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"));
    assertEquals(
        Map.of(BrickLocation.ADOPTED, id),
        Objects.requireNonNull(new BrickDirectories(files, runner).observe().get(VOLUME))
            .markers());
    xattr = "";
    assertEquals(
        Map.of(),
        Objects.requireNonNull(new BrickDirectories(files, runner).observe().get(VOLUME))
            .markers());
  }

  @Test
  void ignoresMountThatGlusterHookLeftBehind() throws IOException {
    files.write(
        "/proc/1/mountinfo",
        "41 22 0:36 / /tmp/S13create-subdir-mounts.sh.CzYZ6K rw - fuse.glusterfs localhost:/data rw\n");
    assertEquals(Map.of(), new MountController(files, runner).observe());
  }

  @Test
  void createsNothingInsideBrick() throws IOException {
    BrickLocation inside =
        new BrickLocation(
            new NodeName("pi1"), new HostPath("/gluster/volumes/media"), 1, new BrickId("id"));
    assertInstanceOf(
        DaemonResult.Rejected.class,
        new BrickDirectories(files, runner)
            .create(new VolumeName("media"), inside, new TreeSet<>()));
    assertEquals(List.of(".glusterfs"), files.list("/gluster/volumes"));
  }

  @Test
  void replacesOnlyItsFstabEntryAndKeepsVolumeMounted() throws IOException {
    String other = "/dev/sda1 /opt/docker2 ext4 defaults 0 2\n";
    String entry = "localhost:/data\t/opt/docker/ glusterfs defaults,_netdev 0 0\n";
    files.write("/etc/fstab", other + entry);
    MountController mounts = new MountController(files, runner);
    assertEquals(
        Optional.of(MountStatus.Adoption.UNMANAGED),
        Objects.requireNonNull(mounts.observe().get(MOUNT)).adoption());

    assertEquals(
        new DaemonResult.Done(),
        mounts.mount(new MountUnit(MOUNT, new MountStatus.Source.Volume(VOLUME), List.of())));

    assertEquals(
        other + "# Replaced by a mount unit of the Personal Containers agent:\n# " + entry,
        files.read("/etc/fstab").orElseThrow());
    assertFalse(
        commands.stream().anyMatch(argv -> argv.contains("umount") || argv.contains("restart")));
    assertEquals(
        Optional.of(MountStatus.Adoption.UNIT_INSTALLED),
        Objects.requireNonNull(mounts.observe().get(MOUNT)).adoption());
    mounts.completeAdoption(VOLUME, MOUNT);
    assertEquals(Optional.empty(), Objects.requireNonNull(mounts.observe().get(MOUNT)).adoption());
  }
}
