package org.personalcontainers.lab.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.BuiltPackages;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;

/** Checks that lintian reports no errors and only known warnings. */
@Tag("e2e")
class LintianTest {
  private static final Path LINTIAN = Path.of("/usr/bin/lintian");

  private static final Set<String> KNOWN =
      Set.of(
          // Lintian only recognizes Java versions up to 21.
          "unknown-java-class-version",
          // ui.jar contains only static files.
          "codeless-jar",
          // The daemons are in libexec and are started only by systemd.
          "no-manual-page");

  @Test
  void reportsOnlyKnownWarnings() {
    HostPrerequisites.ensureInstalled("lintian", "lintian");
    List<String> command = new ArrayList<>(List.of(LINTIAN.toString(), "--allow-root"));
    List<Path> files = BuiltPackages.fromCheckout().files();
    assertEquals(3, files.size(), "packages are missing; run: mvn -pl lab -am package");
    files.forEach(file -> command.add(file.toString()));

    CommandResult result = HostCommand.of(command).withTimeout(Duration.ofMinutes(5)).run();

    assertTrue(result.exitCode() == 0 || result.exitCode() == 2, result.toString());
    assertEquals(List.of(), result.out().lines().filter(line -> !isKnown(line)).toList());
  }

  private static boolean isKnown(String line) {
    return line.startsWith("W: ") && KNOWN.contains(line.split(" ", 4)[2]);
  }
}
