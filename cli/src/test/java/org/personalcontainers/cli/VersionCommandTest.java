package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.process.BuildVersion;

final class VersionCommandTest {
  private static final String JAVA = System.getProperty("java.runtime.version");

  @Test
  void printsTableByDefault() {
    CliResult result = CliResult.run("version");
    assertEquals(ExitCode.SUCCESS, result.code());
    assertEquals("pcctl  " + BuildVersion.NUMBER + "\njava   " + JAVA + "\n", result.out());
  }

  @Test
  void printsJsonAndYaml() {
    assertEquals(
        "{\n  \"pcctl\": \"" + BuildVersion.NUMBER + "\",\n  \"java\": \"" + JAVA + "\"\n}\n",
        CliResult.run("version", "--output", "json").out());
    assertEquals(
        "pcctl: " + BuildVersion.NUMBER + "\njava: " + JAVA + "\n",
        CliResult.run("version", "-o", "yaml").out());
  }

  @Test
  void supportsVersionOption() {
    assertEquals(CliResult.run("version"), CliResult.run("--version"));
  }
}
