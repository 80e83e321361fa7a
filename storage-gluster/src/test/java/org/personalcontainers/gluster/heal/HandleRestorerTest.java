package org.personalcontainers.gluster.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.gluster.host.ScriptedCommandRunner;

class HandleRestorerTest {
  private static final Path HANDLE =
      Path.of(".glusterfs/9c/98/9c983173-44f5-4b33-9a43-e4cc2d75a706");

  @TempDir private Path brick;

  @BeforeEach
  void createFileWithoutHandle() throws IOException {
    Files.createDirectories(brick.resolve(".glusterfs"));
    Files.writeString(Files.createDirectory(brick.resolve("app")).resolve("file"), "data");
  }

  private void restore(String file) {
    ScriptedCommandRunner runner =
        new ScriptedCommandRunner()
            .respond("getfattr", "trusted.gfid=0x9c98317344f54b339a43e4cc2d75a706\n");
    new HandleRestorer(runner, brick, "link").restore(Path.of(file));
  }

  @Test
  void restoresHandleAfterInterruptedRun() throws IOException {
    Files.createLink(brick.resolve(".glusterfs/link"), brick.resolve("app/file"));

    restore("app/file");

    assertTrue(Files.isSameFile(brick.resolve("app/file"), brick.resolve(HANDLE)));
    assertFalse(Files.exists(brick.resolve(".glusterfs/link")));
  }

  @Test
  void keepsExistingHandle() throws IOException {
    Files.createDirectories(brick.resolve(HANDLE).getParent());
    Files.writeString(brick.resolve(HANDLE), "other");

    restore("app/file");

    assertEquals("other", Files.readString(brick.resolve(HANDLE)));
  }

  @Test
  void doesNotFollowSymbolicLinkToDirectory() throws IOException {
    Files.createSymbolicLink(brick.resolve("alias"), brick.resolve("app"));

    restore("alias/file");

    assertFalse(Files.exists(brick.resolve(HANDLE)));
  }
}
