package org.personalcontainers.agent.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how files are written. */
class NodeFileSystemTest {
  @TempDir private Path root;

  /** This matters in directories that other users can write to. */
  @Test
  void doesNotFollowSymlinkAtTemporaryPath() throws IOException {
    Path shadow = Files.writeString(root.resolve("shadow"), "root:secret");
    Files.createDirectory(root.resolve("run"));
    Files.createSymbolicLink(root.resolve("run/.sign.personal-containers"), shadow);
    NodeFileSystem files = new NodeFileSystem(root);
    files.write("/run/sign", "new");
    assertEquals(Optional.of("new"), files.read("/run/sign"));
    assertEquals("root:secret", Files.readString(shadow));
  }
}
