package org.personalcontainers.core.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnknownOutcomeHintTest {
  @ParameterizedTest
  @CsvSource({
    "/v1/stacks/blog, pcctl stack ps blog",
    "/v1/stacks/blog/rollback, pcctl stack ps blog",
    "/v1/secrets/token/rotation, pcctl secret ls",
    "/v1/certificates/blog.example.org/renew, pcctl cert ls",
    "/v1/approvals/4f7a09c1de, pcctl cluster approvals",
    "/v1/keys, pcctl cluster key ls",
    "/v1/keys/4f7a09c1de, pcctl cluster key ls",
    "/v1/nodes/pi2/replace, pcctl node ls",
    "/v1/nodes/pi2/drain, pcctl cluster history",
    "/v1/recovery, pcctl cluster status",
    "/v1/spec, pcctl cluster history"
  })
  void suggestsCommandThatShowsTheResult(String path, String command) {
    assertEquals(
        "before you retry, check the result with: " + command,
        new UnknownOutcomeHint(path).remedy());
  }

  /**
   * There is nothing to check if the client has no context yet or the cluster does not exist yet.
   */
  @ParameterizedTest
  @CsvSource({
    "/v1/enrollments, ask an admin to run: pcctl user enroll NAME",
    "/v1/users/anna, pcctl user ls",
    "/v1/tokens, pcctl token ls",
    "/v1/manager, run: pcctl cluster bootstrap",
    "/v1/bootstrap, run: pcctl cluster bootstrap"
  })
  void suggestsNextStepIfResultCannotBeChecked(String path, String expected) {
    String remedy = new UnknownOutcomeHint(path).remedy();
    assertTrue(remedy.contains(expected), remedy);
  }
}
