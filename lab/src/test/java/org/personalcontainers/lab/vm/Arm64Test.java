package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.real.RealNodes;

/** A node with the architecture of a Raspberry Pi joins three others, and uses their storage. */
@RealNodes(value = 4, vms = "pi4", architecture = "arm64")
class Arm64Test extends VmWithBlockVolume {
  @Test
  void runsThePackagesAsMemberOfTheSwarm() {
    assertEquals("arm64", vm.output("dpkg", "--print-architecture"));
    assertEquals(
        lab.node("pi1").output("pcctl", "version").lines().findFirst(),
        vm.output("pcctl", "version").lines().findFirst());
    assertEquals(
        "aarch64 ready",
        lab.node("pi1")
            .shell(
                "docker node inspect pi4 -f '{{.Description.Platform.Architecture}} {{.Status.State}}'"));
  }

  @Test
  void mountsBothVolumes() {
    vm.shell("uname -m > /opt/docker/machine && sync /opt/docker/machine");

    assertEquals("aarch64", lab.node("pi1").output("cat", "/opt/docker/machine"));
    assertEquals(
        "fuse.glusterfs",
        vm.output("findmnt", "-no", "FSTYPE", BlockVolumeName.STORE_MOUNT.toString()));
  }

  @Test
  void storesWritesOfServiceInEveryCopyOfItsBlockVolume() {
    String writer = awaitWriter();

    stack.stop();

    store.awaitHealed();
    store.verifyCopies(VOLUME);
    String file = DATA.substring(VOLUME.mountPoint().value().length()) + "/stopped";
    assertEquals(
        writer, lab.node("pi1").output("debugfs", "-R", "cat " + file, VOLUME.image().value()));
  }
}
