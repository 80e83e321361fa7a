package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.ExitCode;

class VolumeCommandsTest {
  @TempDir Path directory;

  @Test
  void dryRunOfHealStartsNoOperation() throws IOException {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      assertEquals(
          "Would fully heal volume docker.\n",
          fixture.run("volume", "heal", "docker", "--full", "--dry-run").out());
      String status = fixture.run("volume", "status", "docker", "--watch").out();
      assertTrue(
          status.startsWith(
              """
              Volume:    docker
              Type:      replica 3
              Health:    HEALTHY
              Capacity:  unknown
              Heal:      no files pending

              """),
          status);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "status media, no such volume",
    "heal docker, must be online",
    "resolve docker --keep newest, --keep needs either a path or --all",
    "resolve docker /a --all --keep newest, --keep needs either a path or --all",
    "resolve docker ../a --keep newest, invalid path"
  })
  void rejectsBadRequest(String arguments, String phrase) throws IOException {
    try (CliFixture fixture = CliFixture.of("brick-process-killed", directory)) {
      CliResult result = fixture.run(("volume " + arguments).split(" "));
      assertNotEquals(ExitCode.SUCCESS, result.code());
      assertTrue(result.err().contains(phrase), result.err());
    }
  }
}
