package org.personalcontainers.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.Main;
import org.personalcontainers.lab.real.ChildJvm;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RetryingCli;

/** Runs all commands in the lab guide and the README. */
@Tag("e2e")
class LabGuideTest {
  private static final String LAB = "guide-" + ProcessHandle.current().pid();

  private static final Path HERE = Path.of("").toAbsolutePath();
  private static final Path CHECKOUT = HERE.resolve("..").normalize();

  @TempDir private Path scratch = Path.of("");

  @Test
  void guideMentionsEveryCommand() throws Exception {
    List<String> mentioned =
        GuideCommands.commands().stream().map(line -> line.split(" ")[0]).toList();

    assertEquals(new TreeSet<>(GuideCommands.COMMAND_NAMES), new TreeSet<>(mentioned));
  }

  /** The README's commands run in the lab that the guide creates. */
  @Test
  void everyCommandSucceeds() throws Exception {
    assertTrue(GuideCommands.commands().contains("up"), "the guide does not create a cluster");
    try {
      List<String> commands = GuideCommands.commands();
      for (int i = 0; i < commands.size(); i++) {
        run(commands.get(i));
        if (i == commands.indexOf("up")) {
          runReadmeCommands();
        } else if (commands.get(i).equals("up --demo")) {
          // The second run logs in with the password that the first one generated.
          run("up --demo");
        }
      }
    } finally {
      run("down");
    }
  }

  private void runReadmeCommands() throws Exception {
    List<String> commands = new ArrayList<>(GuideCommands.readmeCommands());
    assertEquals("lab down", commands.removeLast());
    for (String command : commands) {
      if (command.startsWith("lab ")) {
        run(command.substring("lab ".length()));
      } else {
        assertSucceeds(command, Main.class, CHECKOUT, List.of(command.split(" ")));
      }
    }
  }

  private void run(String command) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    if (arguments.contains("image.tar")) {
      createImageArchive();
    }
    // Images are shared by all labs.
    if (GuideCommands.COMMAND_NAMES.contains(arguments.getFirst())
        && !arguments.getFirst().equals("image")) {
      arguments.addAll(1, List.of("--lab", LAB));
    }
    arguments.replaceAll(
        argument -> argument.equals("image.tar") ? archive().toString() : argument);
    assertSucceeds(command, Lab.class, HERE, arguments);
  }

  private void assertSucceeds(
      String command, Class<?> main, Path directory, List<String> arguments) {
    CommandResult result = RetryingCli.run(() -> execute(main, directory, arguments));
    assertEquals(0, result.exitCode(), command + " printed: " + result.out());
  }

  private CommandResult execute(Class<?> main, Path directory, List<String> arguments) {
    try {
      Process process = start(main, directory, arguments, outputFile());
      assertTrue(process.waitFor(10, TimeUnit.MINUTES), arguments.toString());
      return new CommandResult(process.exitValue(), Files.readString(outputFile()), "");
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Builds a single-file image with the node's engine, so that no registry is needed. */
  private void createImageArchive() throws Exception {
    String script =
        "tar -C / -c usr/bin/busybox | docker import - guide:1 >/dev/null; docker save guide:1";
    Process process =
        start(
            Lab.class,
            HERE,
            List.of("exec", "--lab", LAB, "pi1", "--", "sh", "-c", script),
            archive());
    assertEquals(0, process.waitFor());
  }

  private Path archive() {
    return scratch.resolve("image.tar");
  }

  private Path outputFile() {
    return scratch.resolve("output");
  }

  private static Process start(
      Class<?> main, Path directory, List<String> arguments, Path outputFile) throws IOException {
    return ChildJvm.command(main, arguments)
        .directory(directory.toFile())
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectOutput(outputFile.toFile())
        .start();
  }
}
