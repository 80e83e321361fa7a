package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.cluster.MaintainedCluster;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealNodes;

/** Tests what a block volume needs a kernel of its own for. */
@RealNodes(value = 4, vms = "pi4", memory = "1G")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BlockVolumeOnVmTest extends VmWithBlockVolume {
  private static final long GIB = 1L << 30;

  @BeforeEach
  void awaitHealthy() {
    ClusterHealthCheck.await(lab, TIMEOUT);
  }

  @Test
  @Order(1)
  void growsWhileMountedUpToItsLimit() {
    String writer = awaitWriter();
    assertEquals(GIB, imageBytes());

    for (long size : List.of(2 * GIB, 3 * GIB)) {
      vm.output("fallocate", "--length", "700M", DATA + "/filler-" + size);
      await("the file system to grow", () -> fileSystemBytes() > size - GIB / 2);
      assertEquals(size, imageBytes());
    }

    assertEquals(writer, awaitWriter());
    vm.shell("rm " + DATA + "/filler-*");
  }

  /** The node stays off for the check, because the next attach would replay the journal. */
  @Test
  @Order(2)
  void detachesCleanlyAtShutdownAndAttachesAfterBoot() {
    String writer = awaitWriter();

    vm.run("systemctl", "poweroff");
    await("the VM to power off", () -> !vm.isRunning());
    BlockStoreProbe.Copy copy = store.copies(VOLUME).getFirst();
    String superblock = copy.node().output("dumpe2fs", "-h", VOLUME.image().value());
    lab.boot(vm.name(), BrickDiskState.ATTACHED);

    assertFalse(superblock.contains("needs_recovery"), superblock);
    assertTrue(superblock.matches("(?s).*Filesystem state: +clean\n.*"), superblock);
    assertNotEquals(writer, awaitWriter());
    assertEquals(writer, vm.output("cat", DATA + "/stopped"));
  }

  /** This kernel still lists the file system as writable after the error. */
  @Test
  @Order(3)
  void mountsAgainAfterFileSystemError() {
    String writer = awaitWriter();

    vm.output("mount", "-o", "remount,abort", VOLUME.mountPoint().value());

    await("a new container", () -> !awaitWriter().equals(writer));
  }

  @Test
  @Order(4)
  void rebootsAsAnOperation() {
    String writer = awaitWriter();
    String boot = MaintainedCluster.bootId(vm);
    LabStack.pcctl(lab, "node reboot pi4 --force --yes --no-wait");
    new MaintainedCluster(lab).awaitEnd(Operation.State.SUCCEEDED);

    assertNotEquals(boot, MaintainedCluster.bootId(vm));
    assertNotEquals(writer, awaitWriter());
    assertEquals(writer, vm.output("cat", DATA + "/stopped"));
  }

  private long imageBytes() {
    return store.copies(VOLUME).getFirst().sizeBytes();
  }

  private long fileSystemBytes() {
    return Long.parseLong(vm.shell("echo $(($(stat -f -c '%b * %S' " + DATA + ")))"));
  }
}
