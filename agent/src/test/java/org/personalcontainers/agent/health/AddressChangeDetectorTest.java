package org.personalcontainers.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

class AddressChangeDetectorTest {
  private static final NodeName PI2 = new NodeName("pi2");
  private static final IpAddress OLD = new IpAddress("192.168.1.12");
  private static final IpAddress SILENT = new IpAddress("192.168.1.50");
  private static final String HEADER = "IP address  HW type  Flags  HW address  Mask  Device\n";

  @TempDir Path root;

  private void writeTable(String rows) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("proc/net")).resolve("arp"), HEADER + rows);
  }

  @Test
  void findsOnlyAddressesOfTheSameMachineThatAnswer() throws IOException {
    var detector = new AddressChangeDetector(root, address -> !address.equals(SILENT));
    writeTable("192.168.1.12  0x1  0x2  02:00:00:00:00:02  *  eth0\n");
    detector.update(PI2, OLD, true);
    writeTable(
        """
        192.168.1.12  0x1  0x0  02:00:00:00:00:02  *  eth0
        192.168.1.13  0x1  0x2  02:00:00:00:00:03  *  eth0
        192.168.1.50  0x1  0x2  02:00:00:00:00:02  *  eth0
        192.168.1.99  0x1  0x2  02:00:00:00:00:02  *  eth0
        """);

    detector.update(PI2, OLD, false);
    assertEquals(List.of(new IpAddress("192.168.1.99")), detector.otherAddresses(PI2));

    detector.update(PI2, OLD, true);
    assertEquals(List.of(), detector.otherAddresses(PI2));
  }
}
