package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the hints for a change whose outcome is unknown. */
class UnknownOutcomeTest {
  private final StackApiFixture fixture = new StackApiFixture();

  private static String remedy(ServerResponse response) {
    assertEquals(503, response.status());
    return JsonCodec.of(ApiError.class).read(response.body()).remedy();
  }

  @Test
  void hintNamesCommandForAffectedResource() throws InterruptedException {
    fixture.loseCommitResults();
    assertEquals(
        "before you retry, check the result with: pcctl stack ps shop",
        remedy(fixture.submit("shop", "services: {web: {image: 'shop:1'}}\n", Map.of())));
    assertEquals(
        "before you retry, check the result with: pcctl secret ls",
        remedy(fixture.setSecret("token", "one")));
  }

  /**
   * The manager lost leadership before it validated the change, so the change itself was not
   * rejected.
   */
  @Test
  void suggestsRetryIfChangeWasNotValidated() throws InterruptedException {
    fixture
        .cluster()
        .forceChangeResult(new CommitResult.Rejected("this manager is no longer the leader"));
    assertEquals("try again", remedy(fixture.setSecret("token", "one")));
  }

  @Test
  void reportsFullStoreAsConflict() throws InterruptedException {
    fixture
        .cluster()
        .forceChangeResult(
            new CommitResult.Rejected("the store is full", Optional.of("free space")));
    assertEquals(
        ApiError.of(ErrorCode.CONFLICT, "the store is full", "free space"),
        JsonCodec.of(ApiError.class).read(fixture.setSecret("token", "one").body()));
  }
}
