package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.cluster.MaintainedCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests what a block volume needs a kernel of its own for. The VM is a worker without a brick. */
@RealNodes(value = 4, vms = "pi4", memory = "1G")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BlockVolumeOnVmTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final BlockVolumeName VOLUME = new BlockVolumeName("files_data");
  private static final String DATA = VOLUME.dataDirectory().value();
  private static final long GIB = 1L << 30;
  private static final long REMAINING_MIB = 160;
  private static final long WRITTEN_MIB = 200;

  /** The file "stopped" is not synced, so only a clean unmount stores it. */
  private static final String WRITER =
      """
      services:
        writer:
          image: busybox:lab
          command:
            - sh
            - -c
            - |
              trap 'hostname > /data/stopped; exit' TERM
              while :; do
                hostname | dd of=/data/running conv=fsync status=none
                sleep 1
              done
          volumes: [data:/data]
          deploy:
            placement: {constraints: [node.hostname == pi4]}
      volumes:
        data: {x-size: 3G}
      """;

  private RealLab lab;
  private RealNode vm;
  private LabStack stack;
  private BlockStoreProbe store;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    vm = lab.node("pi4");
    stack = new LabStack(lab, "files");
    store = new BlockStoreProbe(lab);
    Parallel.forEach(List.of(lab.node("pi1"), vm), BusyboxImage::createOn);
    CatalogueCluster.bootstrap(lab);
    ClusterHealthCheck.await(lab, TIMEOUT);
    stack.deploy(WRITER);
  }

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

  /**
   * Writeback to a loop device on FUSE needs the Gluster client, which needs memory itself. An
   * emulated CPU sends less than 30 MiB a minute to the bricks, so a file in /run takes most of the
   * memory first.
   */
  @Test
  @Order(5)
  void writesMoreThanItsMemory() {
    String writer = awaitWriter();
    vm.shell("mkdir /run/ballast && mount -t tmpfs -o size=100% ballast /run/ballast");
    vm.output("fallocate", "--length", availableMib() - REMAINING_MIB + "M", "/run/ballast/file");
    long available = availableMib();
    long reclaimed = reclaimedPages();

    String write =
        "docker exec %s dd if=/dev/zero of=/data/large bs=1M count=%d conv=fsync"
            .formatted(writer, WRITTEN_MIB);
    vm.outputWithin(TIMEOUT, write.split(" "));

    assertTrue(available < WRITTEN_MIB, available + " MiB were available");
    assertTrue(reclaimedPages() > reclaimed, "the kernel did not have to reclaim memory");
    assertEquals(writer, awaitWriter());
    String kernelLog = vm.output("dmesg");
    assertFalse(kernelLog.contains("Out of memory"), kernelLog);
    stack.stop();
    store.awaitHealed();
    store.verifyCopies(VOLUME);
  }

  private long availableMib() {
    return Long.parseLong(vm.shell("awk '/^MemAvailable/ { print $2 }' /proc/meminfo")) >> 10;
  }

  private long reclaimedPages() {
    return Long.parseLong(vm.shell("awk '/^pgsteal_file/ { print $2 }' /proc/vmstat"));
  }

  /** Returns the ID of the running container, once it has written to the volume. */
  private String awaitWriter() {
    await(
        "the container to write",
        () -> {
          String container = stack.container(vm, "writer");
          return !container.isEmpty() && vm.run("cat", DATA + "/running").text().equals(container);
        });
    return stack.container(vm, "writer");
  }

  private long imageBytes() {
    return store.copies(VOLUME).getFirst().sizeBytes();
  }

  private long fileSystemBytes() {
    return Long.parseLong(vm.shell("echo $(($(stat -f -c '%b * %S' " + DATA + ")))"));
  }

  private static void await(String description, BooleanSupplier condition) {
    Await.until(TIMEOUT, Duration.ofSeconds(3), description, condition);
  }
}
