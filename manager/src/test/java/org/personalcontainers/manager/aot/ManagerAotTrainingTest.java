package org.personalcontainers.manager.aot;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagerAotTrainingTest {
  /** A loopback address that no other test uses. */
  private static final String LOCAL_ADDRESS = "127.0.2.1";

  @TempDir private Path root;

  /** The run throws if the bootstrap fails, no step is dispatched, or a request fails. */
  @Test
  void bootstrapsAndDispatchesStep() throws Exception {
    ManagerAotTraining.run(root, InetAddress.getByName(LOCAL_ADDRESS));
    assertTrue(Files.exists(root.resolve("var/lib/personal-containers/manager/raft-group.json")));
  }
}
