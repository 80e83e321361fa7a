package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.http.RequestHandler;

final class ElectionRetryTest {
  @TempDir Path directory;
  private final AtomicInteger attempts = new AtomicInteger();
  private int failures = 2;
  private String timeoutFactor = "1";

  /** Runs a command whose first requests to the path fail. Dry runs succeed. */
  private CliResult run(ErrorCode code, String path, String command) throws IOException {
    ManagerApi api = ApiFixture.of("nothing-to-do").api();
    RequestHandler electing =
        request ->
            request.path().equals(path)
                    && !request.query().containsKey("dry_run")
                    && attempts.incrementAndGet() <= failures
                ? new ApiException(code, "election", "").toResponse()
                : api.handle(request);
    try (CliFixture fixture = CliFixture.of(electing, "manager.sock", directory)) {
      fixture.variables().remove("PCCTL_NO_RETRY");
      return fixture.with("TEST_TIMEOUT_FACTOR", timeoutFactor).run(command.split(" ", -1));
    }
  }

  @Test
  void doesNotWarnAboutShortWait() throws IOException {
    assertEquals("", run(ErrorCode.NO_LEADER, "/v1/nodes", "node ls").err());
  }

  @Test
  void retriesReadAndWarnsOnce() throws IOException {
    failures = 6;
    CliResult result = run(ErrorCode.NO_LEADER, "/v1/nodes", "node ls");
    assertTrue(result.out().contains("pi1"), result::toString);
    assertEquals("warning: the leader is unavailable; retrying for up to 30s\n", result.err());
  }

  @Test
  void clusterStatusWaitsLongerOnSlowMachine() throws IOException {
    failures = 5;
    timeoutFactor = "3";
    CliResult result = run(ErrorCode.NO_LEADER, "/v1/status", "cluster status");
    assertEquals("warning: the leader is unavailable; retrying for up to 25s\n", result.err());
  }

  @Test
  void clusterStatusGivesUpEarly() throws IOException {
    failures = Integer.MAX_VALUE;

    CliResult result = run(ErrorCode.NO_LEADER, "/v1/status", "cluster status");

    assertTrue(result.err().contains("error: election"), result::toString);
    assertTrue(attempts.get() <= 15, "two attempts per second for 7s: " + attempts);
  }

  @Test
  void retriesChangeThatWasNotApplied() throws IOException {
    run(
        ErrorCode.NO_LEADER,
        "/v1/keys/4f7a09c1deadbeef",
        "cluster key revoke 4f7a09c1deadbeef --yes");
    assertEquals(3, attempts.get());
  }

  @Test
  void retriesIdempotentChangeWithUnknownOutcome() throws IOException {
    CliResult result =
        run(ErrorCode.UNKNOWN_OUTCOME, "/v1/nodes/pi1/label", "node label pi1 a=b --yes --no-wait");
    assertTrue(result.out().contains("saved"), result::toString);
  }

  @Test
  void doesNotRepeatOtherChangeWithUnknownOutcome() throws IOException {
    CliResult result =
        run(
            ErrorCode.UNKNOWN_OUTCOME,
            "/v1/keys/4f7a09c1deadbeef",
            "cluster key revoke 4f7a09c1deadbeef --yes");
    assertEquals(1, attempts.get(), result::toString);
    assertTrue(result.err().startsWith("error: election"), result::toString);
  }
}
