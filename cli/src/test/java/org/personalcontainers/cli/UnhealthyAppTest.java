package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Tests what pcctl prints about the result of the leader's health check. */
final class UnhealthyAppTest extends ShopStackFixture {
  private static final String HEALTH = "--health=/healthz";

  /** The ingress returns 502 for every revision except those with the image shop:1. */
  @BeforeEach
  void serveOnlyFirstImage() {
    fixture.apiFixture().setIngress((_, _, _) -> OptionalInt.of(runsFirstImage() ? 200 : 502));
  }

  private boolean runsFirstImage() {
    return desiredStack().orElseThrow() instanceof DesiredStack.Running run
        && new StackRepository(cluster.documents())
            .find(SHOP, run.content())
            .orElseThrow()
            .text()
            .contains("shop:1");
  }

  private CliResult deploy(String image, String option) {
    return fixture.run("app", "deploy", image, "--name=shop", "--domain=shop.example.org", option);
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  @Test
  void reportsRollbackOfUnhealthyUpdate() {
    assertEquals(ExitCode.SUCCESS, deploy("shop:1", HEALTH).code());

    CliResult result = deploy("shop:2", HEALTH);

    assertEquals(ExitCode.FAILURE, result.code(), result.err());
    assertContains(
        """
        error: the update failed and was rolled back:
          app: https://shop.example.org/healthz returns 502
        """,
        result.err());
    assertContains("Revision 1 is running again\n", result.err());
    String list = fixture.run("app", "ls").out();
    assertContains("Rolled back", list);
    assertTrue(runsFirstImage());
    assertContains("revision 2 failed: app: https://shop.example.org/healthz returns 502", list);
    String history = fixture.run("app", "history", "shop").out();
    assertEquals(1, history.lines().filter(line -> line.contains("Rolled back")).count(), history);
    assertContains("Running", history);
  }

  @Test
  void deployingRestoredRevisionClearsRollback() {
    deploy("shop:1", HEALTH);
    deploy("shop:2", HEALTH);

    assertEquals(ExitCode.SUCCESS, deploy("shop:1", HEALTH).code());

    assertContains("Running", fixture.run("app", "ls").out());
  }

  /** The user repeats the command, for example after a lost response. */
  @Test
  void unhealthyFirstDeploymentFailsAgainWhenUnchanged() {
    for (int i = 0; i < 2; i++) {
      CliResult result = deploy("shop:2", HEALTH);

      assertEquals(ExitCode.FAILURE, result.code(), result.err());
      assertContains("error: the stack is running but unhealthy:\n", result.err());
      assertContains("https://shop.example.org/healthz returns 502", result.err());
    }
  }

  @Test
  void warnsOnceButKeepsAppWithoutHealthPath() {
    deploy("shop:1", "--port=81");

    CliResult result = deploy("shop:2", "--port=81");

    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertContains(
        "https://shop.example.org returns 502: the container does not respond on port 81",
        result.err());
    assertFalse(runsFirstImage());
    assertFalse(deploy("shop:2", "--port=81").err().contains("502"));
  }
}
