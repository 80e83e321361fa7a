package org.personalcontainers.agent.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.disk.IoErrorText;

/** Checks for the hardware of a Raspberry Pi. */
record HardwareChecks(NodeName node, Path root) {
  DiagnosticResult pageSize() {
    DiagnosticCheck check = DiagnosticCheck.on(node, "page-size");
    long kib =
        KernelFile.tryRead(root.resolve("proc/1/smaps"))
            .map(it -> it.field("KernelPageSize:"))
            .orElse(0L);
    if (kib == 0) {
      return check.skipped("The kernel does not report its page size.");
    }
    return kib == 4
        ? check.passed("The kernel uses 4 KiB memory pages.")
        : check.warning(
            "The kernel uses %d KiB memory pages. Images that are built for 4 KiB crash at startup, often with \"<jemalloc>: Unsupported system page size\"."
                .formatted(kib),
            "On a Raspberry Pi 5, add the line kernel=kernel8.img to /boot/firmware/config.txt and reboot. On other machines, install a kernel with 4 KiB pages.");
  }

  DiagnosticResult sdCard(NodeStatus status) {
    Fact<List<HostPath>> bricks =
        status
            .pool()
            .flatMap(pool ->
                status
                    .volumes()
                    .map(volumes ->
                        volumes.values().stream()
                            .flatMap(it -> it.bricks().stream())
                            .filter(it -> it.host().equals(pool.self()))
                            .map(Brick::path)
                            .toList()));
    return DiagnosticCheck.on(node, "sd-card").given(bricks, this::sdCard);
  }

  DiagnosticResult sdCard(List<HostPath> bricks) {
    DiagnosticCheck check = DiagnosticCheck.on(node, "sd-card");
    List<String> found = new ArrayList<>();
    try {
      MountTable mounts =
          MountTable.parse(KernelFile.read(root.resolve("proc/1/mountinfo")).text());
      for (HostPath brick : bricks) {
        Path real = root.resolve(brick.value().substring(1)).toRealPath();
        var mount = mounts.containing("/" + root.toRealPath().relativize(real));
        if (mount.isPresent()
            && isOnSdCard(root.resolve("sys/dev/block").resolve(mount.get().device()))) {
          found.add(brick.value());
        }
      }
    } catch (IOException e) {
      return check.skipped("Cannot find the disks of the bricks: " + IoErrorText.of(e) + ".");
    }
    return found.isEmpty()
        ? check.passed("No replicated data is on an SD card.")
        : check.warning(
            "Replicated data is on an SD card: "
                + String.join(", ", found)
                + ". Every write waits for the slowest copy, and cards wear out and can lose synced data in a power cut.",
            "Move the bricks to an SSD; see the storage guide. To measure the disks, run: pcctl cluster selftest");
  }

  /** Follows a partition to its disk, and LVM or LUKS to their devices. The type of eMMC is MMC. */
  private static boolean isOnSdCard(Path device) throws IOException {
    for (Path lower : KernelFile.list(device.resolve("slaves"), "*")) {
      if (isOnSdCard(lower)) {
        return true;
      }
    }
    return Stream.of("device/type", "../device/type")
        .flatMap(file -> KernelFile.tryRead(device.resolve(file)).stream())
        .anyMatch(type -> type.text().strip().equals("SD"));
  }
}
