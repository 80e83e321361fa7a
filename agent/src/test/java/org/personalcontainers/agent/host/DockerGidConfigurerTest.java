package org.personalcontainers.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.GroupId;

class DockerGidConfigurerTest {
  @TempDir Path root;

  private final List<String> commands = new ArrayList<>();

  /** Simulates a disk that is so busy that the given command times out. */
  private void setGidWithTimeoutIn(String slowCommand) throws IOException {
    Path groups = Files.createDirectory(root.resolve("etc")).resolve("group");
    Files.writeString(groups, "docker:x:994:me\n");
    Files.createFile(Files.createDirectory(root.resolve("run")).resolve("docker.sock"));
    DockerGidConfigurer group =
        new DockerGidConfigurer(new NodeFileSystem(root), (_, argv, _) -> run(argv, slowCommand));
    assertThrows(IOException.class, () -> group.setGid(new GroupId(4242)));
  }

  private CommandRunner.Result run(List<String> argv, String slowCommand) {
    if (argv.getFirst().equals(slowCommand)) {
      return new CommandRunner.Aborted(slowCommand + " timed out after 30s");
    }
    commands.add(String.join(" ", argv));
    return new CommandRunner.Exited(0, "", "");
  }

  @Test
  void socketStaysAccessibleWhenSyncTimesOut() throws IOException {
    setGidWithTimeoutIn("sync");
    assertEquals(List.of("chgrp 4242 /run/docker.sock", "groupmod -g 4242 docker"), commands);
  }

  @Test
  void restoresSocketGroupWhenGroupmodFails() throws IOException {
    setGidWithTimeoutIn("groupmod");
    assertEquals(List.of("chgrp 4242 /run/docker.sock", "chgrp docker /run/docker.sock"), commands);
  }
}
