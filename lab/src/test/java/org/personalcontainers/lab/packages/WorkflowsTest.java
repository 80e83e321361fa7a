package org.personalcontainers.lab.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;

/** Checks the GitHub workflows and the release scripts. micromamba installs actionlint. */
@Tag("e2e")
class WorkflowsTest {
  private static final Path TOOLS = Path.of("target/actionlint").toAbsolutePath();

  @Test
  void passActionlintAndShellcheck() {
    HostPrerequisites.ensureInstalled("shellcheck", "shellcheck");
    if (!Files.exists(TOOLS.resolve("bin/actionlint"))) {
      HostCommand.of(
              "micromamba",
              "create",
              "-y",
              "-p",
              TOOLS.toString(),
              "-c",
              "conda-forge",
              "--no-deps",
              "actionlint=1.7.12")
          .withTimeout(Duration.ofMinutes(10))
          .runChecked();
    }
    assertSilent("\"$0/bin/actionlint\" .github/workflows/*.yml");
    assertSilent(
        "shellcheck packaging/version.sh packaging/release.sh agent/src/heal-fix/heal-fix ui/*.sh");
  }

  private static void assertSilent(String script) {
    String checkout = Checkout.file("").toString();
    assertEquals(
        new CommandResult(0, "", ""),
        HostCommand.of("env", "-C", checkout, "sh", "-c", script, TOOLS.toString())
            .withTimeout(Duration.ofMinutes(10))
            .run(),
        script);
  }
}
