package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;

final class VersionCommandTest {
  private static final String JAVA = System.getProperty("java.runtime.version");

  @Test
  void constantMatchesBuildVersion() {
    assertEquals(System.getProperty("build.version"), VersionCommand.NUMBER);
  }

  @Test
  void printsTableByDefault() {
    CliResult result = CliResult.run("version");
    assertEquals(ExitCode.SUCCESS, result.code());
    assertEquals("pcctl  " + VersionCommand.NUMBER + "\njava   " + JAVA + "\n", result.out());
  }

  @Test
  void printsJsonAndYaml() {
    assertEquals(
        "{\n  \"pcctl\": \"" + VersionCommand.NUMBER + "\",\n  \"java\": \"" + JAVA + "\"\n}\n",
        CliResult.run("version", "--output", "json").out());
    assertEquals(
        "pcctl: " + VersionCommand.NUMBER + "\njava: " + JAVA + "\n",
        CliResult.run("version", "-o", "yaml").out());
  }

  @Test
  void supportsVersionOption() {
    assertEquals(CliResult.run("version"), CliResult.run("--version"));
  }
}
