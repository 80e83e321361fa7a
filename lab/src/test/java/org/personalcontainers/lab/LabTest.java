package org.personalcontainers.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the lab's command line without nodes. */
class LabTest {
  private final StringWriter errors = new StringWriter();

  @Test
  void everyNodeCommandHasAnExample() {
    Map<String, CommandLine> commands = Lab.commandLine().getSubcommands();
    for (String command : GuideCommands.COMMAND_NAMES) {
      String help = Objects.requireNonNull(commands.get(command), command).getUsageMessage();
      assertTrue(help.contains("./pcctl lab " + command), help);
    }
  }

  @Test
  void rejectsInvalidLabName() {
    assertEquals(2, run("status", "--lab", "My Lab"));
    assertTrue(errors.toString().contains("invalid lab name \"My Lab\""), errors.toString());
  }

  /** Needs root, because the command checks for root before it looks for the lab. */
  @Test
  @Tag("e2e")
  @Tag("smoke")
  void rejectsMissingLabWithHint() {
    assertEquals(2, run("exec", "--lab", "not-there", "pi1", "--", "true"));
    assertTrue(errors.toString().contains("lab up"), errors.toString());
  }

  @Test
  void rejectsImageInPlaceOfNode() {
    assertEquals(2, run("load", "busybox:1", "podinfo"));
    assertTrue(errors.toString().contains("invalid node name \"busybox:1\""), errors.toString());
  }

  @Test
  void rejectsIdleBenchWithoutRounds() {
    assertEquals(2, run("bench", "idle", "--rounds", "0"));
    assertTrue(errors.toString().contains("must be at least 1"), errors.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"bootstrap", "apply", "failover"})
  void rejectsFewerThanFiveRounds(String bench) {
    assertEquals(2, run("bench", bench, "--rounds", "4"));
    assertTrue(errors.toString().contains("must be at least 5"), errors.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "up --memory 1G, add --vm",
    "up --vm --memory 1GB, invalid memory size",
    "up --vm pi4, --vm pi4 is not one of the nodes",
    "up --arch riscv, use amd64 or arm64"
  })
  void rejectsInvalidVmOptions(String command, String error) {
    assertEquals(2, run(command.split(" ")));
    assertTrue(errors.toString().contains(error), errors.toString());
  }

  @Test
  void rejectsUnknownCommand() {
    assertEquals(2, run("explode"));
  }

  private int run(String... arguments) {
    return Lab.commandLine().setErr(new PrintWriter(errors, true)).execute(arguments);
  }
}
