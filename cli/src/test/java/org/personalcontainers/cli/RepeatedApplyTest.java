package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.spec.yaml.ClusterYaml;

/** Tests applying a cluster.yml that is already stored but has not converged. */
final class RepeatedApplyTest {
  @TempDir private Path directory = Path.of("");

  private CliResult apply(CliFixture fixture, String option) throws IOException {
    String yaml = ClusterYaml.print(fixture.apiFixture().cluster().state().orElseThrow().spec());
    Path file = Files.writeString(directory.resolve("cluster.yml"), yaml);
    CliResult result = fixture.run("cluster", "apply", option, "--file", file.toString());
    assertTrue(result.out().startsWith("No changes: cluster home "), result.toString());
    return result;
  }

  @Test
  void reportsRemainingWorkAgain() throws IOException {
    try (CliFixture fixture = CliFixture.of("brick-disk-not-mounted", directory)) {
      fixture.apiFixture().cluster().stopExecutingSteps();
      CliResult again = apply(fixture, "--yes");
      assertEquals(ExitCode.APPROVAL_REQUIRED, again.code(), again.toString());
      assertTrue(again.err().startsWith("Remaining work:\n"), again.err());
      assertEquals(ExitCode.SUCCESS, apply(fixture, "--no-wait").code());
      assertEquals(ExitCode.SUCCESS, apply(fixture, "--dry-run").code());
    }
  }

  /** A timer can run the command every minute. */
  @Test
  void doesNotWaitForUnreachableNode() throws IOException {
    try (CliFixture fixture = CliFixture.of("node-off", directory)) {
      CliResult again = apply(fixture, "--yes");
      assertEquals(ExitCode.PARTLY_DONE, again.code(), again.toString());
      assertTrue(again.err().startsWith("Remaining work:\n"), again.err());
      assertEquals(0, fixture.apiFixture().cluster().waits());
    }
  }

  @Test
  void watchesWorkInProgress() throws IOException {
    try (CliFixture fixture = CliFixture.of("three-fresh-nodes", directory)) {
      CliResult again = apply(fixture, "--yes");
      assertEquals(ExitCode.SUCCESS, again.code(), again.err());
      assertTrue(again.out().endsWith("home: converged\n"), again.out());
      assertEquals(1, apply(fixture, "--yes").out().lines().count(), "nothing else is printed");
    }
  }
}
