package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.status.ServiceStatus.Rollout;

/** Tests {@code pcctl stack stop} and {@code pcctl stack start} against the real API. */
final class StackStopStartTest extends ShopStackFixture {
  private String shopRow() {
    return fixture
        .run("stack", "ls")
        .out()
        .lines()
        .filter(line -> line.startsWith("shop"))
        .findFirst()
        .orElse("");
  }

  private void assertSuccess(CliResult result) {
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
  }

  @Test
  void stoppedStackKeepsConfigurationAndRestarts() throws IOException {
    assertSuccess(fixture.run("stack", "deploy", shop()));
    DesiredStack.Running before =
        assertInstanceOf(DesiredStack.Running.class, desiredStack().orElseThrow());
    assertSuccess(fixture.run("stack", "stop", "shop"));
    assertEquals(
        Optional.of(new DesiredStack.Stopped(before.content(), Optional.empty())), desiredStack());
    assertTrue(shopRow().matches("shop +Stopped +0/1 .*"), shopRow());
    assertTrue(cluster.lastPass().orElseThrow().plan().steps().isEmpty());
    CliResult again = fixture.run("stack", "stop", "shop");
    assertSuccess(again);
    assertTrue(again.out().contains("No changes"), again.out());
    assertTrue(fixture.run("stack", "logs", "shop").err().contains("pcctl stack start shop"));
    assertSuccess(fixture.run("stack", "start", "shop"));
    DesiredStack.Running after =
        assertInstanceOf(DesiredStack.Running.class, desiredStack().orElseThrow());
    assertEquals(before.services(), after.services());
    assertTrue(shopRow().matches("shop +Running +1/1 .*"), shopRow());
    assertTrue(documentText("stack/shop/1").contains("shop:1"), "the revision is stored only once");
    assertTrue(fixture.run("stack", "start", "shop").out().contains("No changes"));
  }

  @Test
  void dryRunDoesNotStop() throws IOException {
    assertSuccess(fixture.run("stack", "deploy", shop()));
    CliResult preview = fixture.run("stack", "stop", "shop", "--dry-run");
    assertSuccess(preview);
    assertTrue(preview.out().contains("web      Stop"), preview.out());
    assertInstanceOf(DesiredStack.Running.class, desiredStack().orElseThrow());
  }

  @Test
  void deployStartsStoppedStack() throws IOException {
    assertSuccess(fixture.run("stack", "deploy", shop()));
    assertSuccess(fixture.run("stack", "stop", "shop"));
    assertSuccess(fixture.run("stack", "deploy", shop()));
    assertTrue(shopRow().matches("shop +Running +1/1 .*"), shopRow());
  }

  @Test
  void stoppedStackCanBeRolledBackAndRemoved() throws IOException {
    assertSuccess(fixture.run("stack", "deploy", shop()));
    assertSuccess(fixture.run("stack", "deploy", shop(), "--set", "V=2"));
    assertSuccess(fixture.run("stack", "stop", "shop"));
    assertSuccess(fixture.run("stack", "rollback", "shop"));
    assertTrue(documentText("stack/shop/3").contains("shop:1"), documentText("stack/shop/3"));
    assertSuccess(fixture.run("stack", "stop", "shop"));
    assertSuccess(fixture.run("stack", "rm", "shop", "--yes"));
    assertEquals("", shopRow());
  }

  /** Removal also deletes the stored configuration. */
  @Test
  void removingStoppedStackNeedsConfirmation() throws IOException {
    assertSuccess(fixture.run("stack", "deploy", shop()));
    assertSuccess(fixture.run("stack", "stop", "shop"));
    CliResult unconfirmed = fixture.run("stack", "rm", "shop");
    assertEquals(ExitCode.INVALID_INPUT, unconfirmed.code(), unconfirmed.out());
    assertInstanceOf(DesiredStack.Stopped.class, desiredStack().orElseThrow());
    CliResult confirmed = fixture.atTerminal("y\n", "stack", "rm", "shop");
    assertSuccess(confirmed);
    assertTrue(confirmed.err().contains("Remove web from stack shop in cluster home?"));
    assertEquals("", shopRow());
  }

  @Test
  void removingUndeployedStackNeedsConfirmation() throws IOException {
    cluster.stopExecutingSteps();
    assertSuccess(fixture.run("stack", "deploy", shop(), "--no-wait"));
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("stack", "rm", "shop").code());
    assertInstanceOf(DesiredStack.Running.class, desiredStack().orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "start"})
  void rejectsUnknownOrUnmanagedStack(String command) throws IOException {
    CliResult result = fixture.run("stack", command, "shop");
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.out());
    assertTrue(result.err().contains("stack \"shop\" not found"), result.err());
    assertSuccess(fixture.run("stack", "deploy", shop()));
    assertSuccess(fixture.run("stack", "rm", "shop", "--yes"));
    reportService(Rollout.STEADY, Optional.empty(), 1, "", 120);
    CliResult unmanaged = fixture.run("stack", command, "shop");
    assertEquals(ExitCode.FAILURE, unmanaged.code(), unmanaged.out());
    assertTrue(unmanaged.err().contains("docker stack rm shop"), unmanaged.err());
  }
}
