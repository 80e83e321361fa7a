package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Uses mountinfo lines from real nodes. */
class MountTableTest {
  private static final MountTable TABLE =
      MountTable.parse(
          """
          75 73 7:2 / / rw,noatime - ext4 /dev/sys rw
          192 75 0:48 / /proc rw,nosuid shared:12 - proc proc rw
          271 75 7:9 / /gluster rw,noatime - ext4 /dev/brick rw
          278 75 7:2 /var/lib/docker /var/lib/docker rw,noatime shared:211 - ext4 /dev/sys rw
          300 75 7:9 /volumes/data/brick.1 /mnt/data rw,noatime shared:9 - ext4 /dev/brick rw
          301 75 0:60 / /opt/docker rw,relatime shared:8 - fuse.glusterfs pi1:/docker rw
          302 75 0:61 / /mnt/nfs rw - nfs4 nas:/share rw
          303 75 0:62 / /mnt/odd\\040name rw - fuse.glusterfs pi1:/odd rw
          304 302 0:63 / /mnt/nfs rw - fuse.glusterfs pi1:old rw
          """);

  private static Optional<MountStatus.Source> at(String mountPoint) {
    return TABLE.at(new HostPath(mountPoint));
  }

  @Test
  void identifiesVolumeByName() {
    assertEquals(
        Optional.of(new MountStatus.Source.Volume(new VolumeName("docker"))), at("/opt/docker"));
  }

  @Test
  void lastMountIsVisible() {
    assertEquals(Optional.of(new MountStatus.Source.Volume(new VolumeName("old"))), at("/mnt/nfs"));
  }

  @Test
  void returnsDeviceOfVisibleMount() {
    assertEquals(Optional.of("0:63"), TABLE.device("/mnt/nfs"));
    assertEquals(Optional.empty(), TABLE.device("/opt"));
  }

  private static boolean isUnderlyingDirectory(String host, String containerEntry) {
    MountTable.MountEntry line = MountTable.parse(containerEntry).visible().iterator().next();
    return MountTable.parse(host).isUnderlyingDirectory(new HostPath("/opt/docker"), line);
  }

  @Test
  void detectsUnderlyingDirectory() {
    String volume = "301 75 0:60 / /opt/docker rw - fuse.glusterfs pi1:/docker rw\n";
    String disk = "75 73 7:2 / / rw - ext4 /dev/sys rw\n" + volume;
    assertTrue(isUnderlyingDirectory(disk, "9 8 7:2 /opt/docker /data rw - ext4 /dev/sys rw"));
    assertTrue(isUnderlyingDirectory(disk, "9 8 7:2 /opt/docker/blog /data rw - ext4 /dev/sys rw"));
    assertFalse(isUnderlyingDirectory(disk, "9 8 7:2 /opt/docker-old /data rw - ext4 /dev/sys rw"));
    assertFalse(isUnderlyingDirectory(disk, "9 8 7:2 /opt /data rw - ext4 /dev/sys rw"));
    assertFalse(isUnderlyingDirectory(disk, "9 8 7:9 /opt/docker /data rw - ext4 /dev/other rw"));
    String subvolumes =
        """
        75 73 0:30 /@ / rw - btrfs /dev/sys rw
        76 75 0:30 /@opt /opt rw - btrfs /dev/sys rw
        """;
    assertTrue(
        isUnderlyingDirectory(subvolumes + volume, "9 8 0:30 /@opt/docker /data rw - btrfs x rw"));
    assertFalse(
        isUnderlyingDirectory(subvolumes + volume, "9 8 0:30 /@/opt/docker /data rw - btrfs x rw"));
  }

  @Test
  void resolvesBindMountSource() {
    HostPath brick = new HostPath("/gluster/volumes/data/brick.1");
    assertEquals(Optional.of(new MountStatus.Source.Directory(brick)), at("/mnt/data"));
  }

  /** The layout of Debian's installer. The top level and other directories can be mounted too. */
  @Test
  void resolvesBindMountFromSubvolume() {
    MountTable table =
        MountTable.parse(
            """
            75 73 0:30 /@rootfs / rw - btrfs /dev/sys rw,subvolid=256,subvol=/@rootfs
            76 75 0:30 / /mnt/top rw - btrfs /dev/sys rw,subvolid=5,subvol=/
            77 75 0:30 /@data /data rw - btrfs /dev/sys rw,subvolid=257,subvol=/@data
            78 75 0:30 /@rootfs/srv /export rw - btrfs /dev/sys rw,subvolid=256,subvol=/@rootfs
            79 75 0:30 /@rootfs/srv/docker /opt/docker rw - btrfs /dev/sys rw,subvol=/@rootfs
            80 75 0:30 /@data/films /mnt/films rw - btrfs /dev/sys rw,subvol=/@data
            """);
    assertEquals(
        Optional.of(new MountStatus.Source.Directory(new HostPath("/srv/docker"))),
        table.at(new HostPath("/opt/docker")));
    assertEquals(
        Optional.of(new MountStatus.Source.Directory(new HostPath("/data/films"))),
        table.at(new HostPath("/mnt/films")));
  }

  @Test
  void wholeDiskIsOtherSource() {
    assertInstanceOf(MountStatus.Source.Other.class, at("/gluster").orElseThrow());
  }

  @Test
  void returnsEmptyForUnmountedPath() {
    assertEquals(Optional.empty(), at("/opt"));
    assertEquals(Optional.empty(), at("/gluster/volumes"));
  }

  @Test
  void omitsInvalidMountPoint() {
    assertEquals(
        List.of(new HostPath("/opt/docker"), new HostPath("/mnt/nfs")), TABLE.glusterMountPoints());
  }

  @Test
  void findsBindMountsOfDirectoryInAnotherProcess() {
    HostPath directory = new HostPath("/gluster/volumes/data/brick.1");
    Predicate<String> isBound =
        mount ->
            TABLE.isBoundIn(directory, MountTable.parse("9 1 " + mount + " /data rw - ext4 x rw"));

    assertEquals(
        List.of("7:9 /volumes/data/brick.1", "7:9 /volumes/data/brick.1/blog"),
        Stream.of(
                "7:9 /volumes/data/brick.1",
                "7:9 /volumes/data/brick.1/blog",
                "7:9 /volumes/data/brick.10",
                "7:9 /",
                "7:2 /volumes/data/brick.1")
            .filter(isBound)
            .toList());
  }
}
