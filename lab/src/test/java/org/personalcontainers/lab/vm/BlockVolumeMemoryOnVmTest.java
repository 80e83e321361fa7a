package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.RealNodes;

/** Tests a block volume on a node that is short of memory. */
@RealNodes(value = 4, vms = "pi4", memory = "1G")
class BlockVolumeMemoryOnVmTest extends VmWithBlockVolume {
  private static final long REMAINING_MIB = 160;
  private static final long WRITTEN_MIB = 200;

  /** The write takes up to ten minutes on an emulated CPU. */
  private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(15);

  /**
   * Writeback to a loop device on FUSE needs the Gluster client, which needs memory itself. An
   * emulated CPU sends less than 30 MiB a minute to the bricks, so a file in /run takes most of the
   * memory first.
   */
  @Test
  void writesMoreThanItsMemory() {
    String writer = awaitWriter();
    vm.shell("mkdir /run/ballast && mount -t tmpfs -o size=100% ballast /run/ballast");
    vm.output("fallocate", "--length", availableMib() - REMAINING_MIB + "M", "/run/ballast/file");
    long available = availableMib();
    long reclaimed = reclaimedPages();

    String write =
        "docker exec %s dd if=/dev/zero of=/data/large bs=1M count=%d conv=fsync"
            .formatted(writer, WRITTEN_MIB);
    vm.outputWithin(WRITE_TIMEOUT, write.split(" "));

    assertTrue(available < WRITTEN_MIB, available + " MiB were available");
    assertTrue(reclaimedPages() > reclaimed, "the kernel did not have to reclaim memory");
    assertEquals(writer, awaitWriter());
    String kernelLog = vm.output("dmesg");
    assertFalse(kernelLog.contains("Out of memory"), kernelLog);
    // A shutdown detaches the volume even if the emulated agent is too slow to answer the leader.
    vm.run("systemctl", "poweroff");
    await("the VM to power off", () -> !vm.isRunning());
    store.awaitHealed();
    store.verifyCopies(VOLUME);
  }

  private long availableMib() {
    return Long.parseLong(vm.shell("awk '/^MemAvailable/ { print $2 }' /proc/meminfo")) >> 10;
  }

  private long reclaimedPages() {
    return Long.parseLong(vm.shell("awk '/^pgsteal_file/ { print $2 }' /proc/vmstat"));
  }
}
