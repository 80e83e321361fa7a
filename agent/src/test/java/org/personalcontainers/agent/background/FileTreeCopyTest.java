package org.personalcontainers.agent.background;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.agent.background.DataJobs.FileTreeCopy;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;

/** Runs the real rsync. {@code VolumeMoveOnNodesTest} covers owners and the three file systems. */
final class FileTreeCopyTest implements JobContext {
  @TempDir Path directory;
  private FileTreeCopy copy;

  @Override
  public void includeProcess(long pid) {}

  @Override
  public void setDelegating(boolean value) {}

  @Override
  public void progress(long done, long total) {}

  @Override
  public CommandRunner runner() {
    return new ProcessCommandRunner(List.of());
  }

  private String shell(String script) throws IOException {
    return run("sh", "-ec", "cd \"$1\"; " + script, "sh", directory.toString()).strip();
  }

  /** Installing needs root. Another user gets the error of apt-get, and the command to run. */
  @BeforeAll
  static void installRsync() {
    String script =
        "command -v rsync || { apt-get -q update; apt-get -q -y install --no-install-recommends rsync; }";
    CommandRunner.Result result =
        new ProcessCommandRunner(List.of())
            .run(
                Duration.ofMinutes(5),
                List.of("env", "DEBIAN_FRONTEND=noninteractive", "sh", "-c", script));
    assertTrue(
        result instanceof CommandRunner.Exited(int code, _, _) && code == 0,
        () -> "rsync is missing; run: sudo apt-get install rsync\n" + result);
  }

  @BeforeEach
  void createFiles() throws IOException {

    shell(
        "mkdir -p from/sub to; chmod 700 from; cd from; echo data > sub/file; chmod 640 sub/file;"
            + " ln sub/file hard; ln -s /etc/passwd soft; truncate -s 64M sparse; echo end >> sparse");
    Files.setAttribute(directory.resolve("from/hard"), "user:tag", new byte[] {1});
    copy = new FileTreeCopy(directory.resolve("from"), directory.resolve("to"), this, List.of());
    copy.copy();
  }

  @Test
  void keepsModesLinksAttributesAndHoles() throws IOException {
    copy.verify();

    assertEquals("700 2 640", shell("echo $(stat -c %a to) $(stat -c '%h %a' to/hard)"));
    assertEquals(Path.of("/etc/passwd"), Files.readSymbolicLink(directory.resolve("to/soft")));
    assertEquals(1, ((byte[]) Files.getAttribute(directory.resolve("to/hard"), "user:tag"))[0]);
    assertTrue(Long.parseLong(shell("stat -c %b to/sparse")) < 1000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo DATA > to/hard; touch -r from/hard to/hard",
        "chmod 600 to/hard",
        "chmod 755 to",
        "rm to/soft",
        "touch to/extra",
        "rm to/hard; cp -a from/hard to/hard"
      })
  void verificationFindsDifference(String change) throws IOException {
    shell(change);

    assertThrows(IOException.class, copy::verify);
  }

  @Test
  void verificationFindsChangedAttribute() throws IOException {
    Files.setAttribute(directory.resolve("to/hard"), "user:tag", new byte[] {2});

    assertThrows(IOException.class, copy::verify);
  }

  @Test
  void secondRunRepairsFilesThatLostTheirContent() throws IOException {
    shell(
        "echo DATA > to/hard; touch -r from/hard to/hard;"
            + " echo x | dd of=to/sparse conv=notrunc; touch -r from/sparse to/sparse");

    copy.copy();

    copy.verify();
  }

  @Test
  void refusesPathThroughSymbolicLink() throws IOException {
    Path root = directory.resolve("from");

    assertEquals(
        root.resolve("sub/new"), DataDirectories.withoutLinks(root, root.resolve("sub/new")));
    assertThrows(
        IOException.class, () -> DataDirectories.withoutLinks(root, root.resolve("soft/new")));
  }
}
