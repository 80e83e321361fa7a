package org.personalcontainers.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.JoinService.ClonedDiskCheck;
import org.personalcontainers.agent.join.MembershipStore;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.JoinAdmission;

class ClonedDiskCheckTest {
  @TempDir Path root;
  private final List<String> log = new ArrayList<>();

  @BeforeEach
  void prepareDisk() throws IOException {
    setHardwareId("10000000a1b2c3d4\0");
    check();
    TlsIdentity.selfSigned("raspberrypi").store(paths().identity());
    check();
    assertTrue(hasKey());
  }

  private AgentPaths paths() {
    return new AgentPaths(root, 0);
  }

  private void setHardwareId(String hardwareId) throws IOException {
    Files.createDirectories(root.resolve("proc/device-tree"));
    Files.writeString(root.resolve("proc/device-tree/serial-number"), hardwareId);
  }

  private void check() throws IOException {
    new ClonedDiskCheck(paths(), log::add).resetKeyIfCloned();
  }

  private boolean hasKey() throws IOException {
    return TlsIdentity.load(paths().identity()).isPresent();
  }

  @Test
  void copiedDiskGetsNewKey() throws IOException {
    setHardwareId("10000000ffffffff\0");
    check();
    assertFalse(hasKey());
    assertEquals(1, log.size(), log.toString());
    TlsIdentity.selfSigned("pi2").store(paths().identity());
    check();
    assertTrue(hasKey());
  }

  @Test
  void memberKeepsKeyOnNewHardware() throws IOException {
    JoinAdmission admission =
        new JoinAdmission(
            new ClusterName("home"),
            new ClusterId("home-1"),
            new NodeName("pi1"),
            "node certificate",
            "CA certificate",
            Optional.empty());
    MembershipStore.load(paths().membership(), System::nanoTime, admitted -> {}).admit(admission);
    setHardwareId("10000000ffffffff\0");
    check();
    assertTrue(hasKey());
  }

  @Test
  void keepsKeyWithoutHardwareId() throws IOException {
    Files.delete(root.resolve("proc/device-tree/serial-number"));
    check();
    assertTrue(hasKey());
  }
}
