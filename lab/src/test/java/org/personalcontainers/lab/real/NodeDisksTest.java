package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests replaced, restored, late and full disks. */
@RealNodes(2)
class NodeDisksTest {
  private final RealLab lab;
  private final RealNode pi1;
  private final RealNode pi2;

  NodeDisksTest(RealLab lab) {
    this.lab = lab;
    this.pi1 = lab.node("pi1");
    this.pi2 = lab.node("pi2");
  }

  @Test
  void wipeEmptiesDisksButKeepsNameAndAddress() {
    pi1.shell("echo kept > /root/mine; echo kept > /gluster/mine; sync");
    String machineId = pi1.output("cat", "/etc/machine-id");
    String other = pi2.output("cat", "/proc/sys/kernel/random/boot_id", "/etc/machine-id");

    lab.wipe(pi1.name());

    assertFalse(pi1.run("ls", "/root/mine").ok());
    assertFalse(pi1.run("ls", "/gluster/mine").ok());
    assertNotEquals(machineId, pi1.output("cat", "/etc/machine-id"));
    assertEquals("pi1", pi1.output("hostname"));
    assertTrue(pi2.run("ping", "-c", "1", "-W", "5", pi1.address()).ok());
    assertEquals(other, pi2.output("cat", "/proc/sys/kernel/random/boot_id", "/etc/machine-id"));
  }

  @Test
  void nodesHaveDistinctIdentities() {
    for (String file : List.of("/etc/machine-id", "/etc/ssh/ssh_host_ed25519_key.pub")) {
      assertNotEquals(pi1.output("cat", file), pi2.output("cat", file), file);
    }
  }

  @Test
  void rewindRestoresOnlySystemDisk() {
    pi1.shell("echo old > /root/state; echo old > /gluster/state");
    lab.snapshot(pi1.name());
    pi1.shell("echo new > /root/state; echo new > /gluster/state; sync");

    lab.rewind(pi1.name());

    assertEquals("old", pi1.output("cat", "/root/state"));
    assertEquals("new", pi1.output("cat", "/gluster/state"));
  }

  @Test
  void rejectsRewindWithoutSnapshot() {
    LabException error = assertThrows(LabException.class, () -> lab.rewind(pi2.name()));

    assertTrue(error.getMessage().contains("lab snapshot pi2"), error.getMessage());
    assertTrue(pi2.isRunning());
  }

  @Test
  void mountsBrickDiskWhenAttachedLate() {
    pi1.shell("echo there > /gluster/late; sync");
    lab.kill(List.of(pi1.name()));

    assertEquals(SystemState.RUNNING, lab.boot(pi1.name(), BrickDiskState.DETACHED));
    assertFalse(pi1.run("mountpoint", "-q", "/gluster").ok());
    assertEquals("active", pi1.output("systemctl", "is-active", "glusterd"));

    lab.attach(pi1.name());

    Await.until(
        Duration.ofSeconds(10),
        "the disk to be mounted",
        () -> pi1.run("mountpoint", "-q", "/gluster").ok());
    assertEquals("there", pi1.output("cat", "/gluster/late"));
    assertThrows(LabException.class, () -> lab.attach(pi1.name()));
  }

  @Test
  void fillAffectsOnlyOneDisk() throws IOException {
    Path image = LabHome.fromEnvironment().pool().resolve("labs/" + lab.name() + "/pi1/brick.img");

    String file = lab.fill(pi1.name(), "/gluster");

    CommandResult more = pi1.run("dd", "if=/dev/zero", "of=/gluster/more", "bs=64k", "count=1");
    assertTrue(more.err().contains("No space left on device"), more.err());
    assertTrue(Files.size(image) <= 16L << 30);
    pi1.shell("dd if=/dev/zero of=/root/more bs=64k count=1 conv=fsync");
    pi2.shell("dd if=/dev/zero of=/gluster/more bs=64k count=1 conv=fsync");

    pi1.output("rm", file, "/gluster/more");
    pi1.shell("dd if=/dev/zero of=/gluster/more bs=64k count=1 conv=fsync");
  }

  @Test
  void rejectsFillingTmpfs() {
    LabException error = assertThrows(LabException.class, () -> lab.fill(pi1.name(), "/tmp"));

    assertTrue(
        error.getMessage().contains("is not on one of the node's disks"), error.getMessage());
  }
}
