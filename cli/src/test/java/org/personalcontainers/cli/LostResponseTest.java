package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.transport.http.RequestHandler;

/** Tests a manager that loses power before it responds. */
final class LostResponseTest {
  @TempDir Path directory;

  private String errorOf(String... args) throws IOException {
    RequestHandler crashing =
        _ -> {
          throw new InterruptedException("simulated power failure");
        };
    try (CliFixture fixture = CliFixture.of(crashing, "manager.sock", directory)) {
      CliResult result = fixture.run(args);
      assertEquals(ExitCode.UNREACHABLE, result.code(), result.err());
      return result.err();
    }
  }

  /** Repeating a rollback would go back two versions. */
  @Test
  void suggestsCheckingResultBeforeRetry() throws IOException {
    String rollback = errorOf("stack", "rollback", "shop");
    assertTrue(
        rollback.contains("before you retry, check the result with: pcctl stack ps shop"),
        rollback);
  }

  /** Enrollment codes cannot be listed, and a second one is harmless. */
  @Test
  void suggestsRetryWhenResultCannotBeChecked() throws IOException {
    String error = errorOf("user", "enroll", "anna");
    assertTrue(error.contains("have been applied: run the command again"), error);
  }
}
