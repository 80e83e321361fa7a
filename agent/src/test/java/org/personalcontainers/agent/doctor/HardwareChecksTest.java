package org.personalcontainers.agent.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.diagnostic.DiagnosticResult.Outcome;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

class HardwareChecksTest {
  private static final NodeName NODE = new NodeName("pi1");

  @ParameterizedTest
  @CsvSource({"4, PASSED", "16, WARNING"})
  void warnsAboutLargePages(int kib, Outcome expected, @TempDir Path root) throws IOException {
    write(root, "proc/1/smaps", "Size:     64 kB\nKernelPageSize:     " + kib + " kB\n");
    assertEquals(expected, new HardwareChecks(NODE, root).pageSize().outcome());
  }

  @ParameterizedTest
  @CsvSource({
    "SD, /gluster, WARNING",
    "SD, /luks, WARNING",
    "SD, /ssd, PASSED",
    "MMC, /gluster, PASSED"
  })
  void warnsAboutBricksOnSdCards(String type, String brick, Outcome expected, @TempDir Path root)
      throws IOException {
    write(
        root,
        "proc/1/mountinfo",
        """
        20 1 179:2 / / rw - ext4 /dev/root rw
        21 20 8:1 / /ssd rw - ext4 /dev/sda1 rw
        22 20 254:0 / /luks rw - ext4 /dev/mapper/luks rw
        """);
    write(root, "sys/devices/mmcblk0/device/type", type + "\n");
    Path partition = Files.createDirectories(root.resolve("sys/devices/mmcblk0/mmcblk0p2"));
    Path lower = Files.createDirectories(root.resolve("sys/dev/block/254:0/slaves"));
    Files.createSymbolicLink(lower.resolve("mmcblk0p2"), partition);
    Files.createSymbolicLink(root.resolve("sys/dev/block/179:2"), partition);
    Files.createDirectories(root.resolve(brick.substring(1)));

    assertEquals(
        expected, new HardwareChecks(NODE, root).sdCard(List.of(new HostPath(brick))).outcome());
  }

  private static void write(Path root, String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).resolve("..").normalize());
    Files.writeString(root.resolve(name), text);
  }
}
