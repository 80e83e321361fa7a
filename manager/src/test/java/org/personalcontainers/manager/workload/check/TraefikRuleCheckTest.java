package org.personalcontainers.manager.workload.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Two stacks with different router names use the same routing rule. */
class TraefikRuleCheckTest {
  private static final String BLOG = "Host(`blog.example.org`)";

  private final StackApiFixture fixture = new StackApiFixture();

  @BeforeEach
  void deploy() throws InterruptedException {
    assertAccepted("nginx", BLOG, "");
  }

  /**
   * Deploys a stack with one router.
   *
   * @param extraLabel an additional label of the router
   */
  private ServerResponse deploy(String name, String rule, String extraLabel)
      throws InterruptedException {
    return fixture.deploy(name, file(name, rule, extraLabel), Map.of());
  }

  private static String file(String name, String rule, String extraLabel) {
    return """
    services:
      web:
        image: %1$s:1
        deploy:
          labels:
            traefik.enable: "true"
            traefik.http.routers.%1$s.rule: "%2$s"
            traefik.http.routers.%1$s.%3$s
    """
        .formatted(name, rule, extraLabel.isEmpty() ? "tls: \"true\"" : extraLabel);
  }

  @Test
  void rejectsRuleOfStackThatBackupHasStopped() throws InterruptedException {
    var action =
        new BackupAction.BackUp(
            Optional.of(new StackName("nginx")), BackupAction.Reason.MANUAL, Optional.empty());
    var stopping =
        new BackupProgress(
            Instant.EPOCH, true, List.of(), List.of(), List.of(), Optional.empty(), List.of());
    fixture
        .cluster()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(
                state.withStarted(
                    new WorkloadTask.Backup(action, Optional.of(stopping)),
                    "anna",
                    Instant.EPOCH)));

    assertEquals(422, fixture.submit("other", file("other", BLOG, ""), Map.of()).status());
  }

  private void assertAccepted(String name, String rule, String extraLabel)
      throws InterruptedException {
    assertEquals(200, deploy(name, rule, extraLabel).status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "entrypoints: websecure"})
  void rejectsSecondStackAndNamesFirst(String extraLabel) throws InterruptedException {
    ServerResponse response = deploy("ghost", BLOG, extraLabel);
    assertEquals(422, response.status());
    ApiError error = JsonCodec.of(ApiError.class).read(response.body());
    assertEquals(
        List.of("rule Host(`blog.example.org`) is already used by stack \"nginx\""),
        error.problems());
    assertTrue(error.remedy().endsWith("pcctl stack rm nginx"), error.remedy());
    assertEquals(List.of(), fixture.storedRevisions("ghost"));
  }

  @Test
  void rejectsDomainOfWebUi() throws Exception {
    fixture.applySpec("ingress: {domain: example.org, ui: public}\n");
    ServerResponse response = deploy("ghost", "Host(`cluster.example.org`)", "");
    assertEquals(
        List.of("domain cluster.example.org is already used by the web UI"),
        JsonCodec.of(ApiError.class).read(response.body()).problems());
  }

  @Test
  void acceptsOtherPathOtherPriorityAndOwnUpdate() throws InterruptedException {
    assertAccepted("ghost", BLOG + " && PathPrefix(`/news`)", "");
    assertAccepted("closed", BLOG, "priority: \"1000\"");
    assertAccepted("nginx", BLOG, "entrypoints: websecure");
  }

  @Test
  void stoppedStackConflictsOnlyWhenStarted() throws InterruptedException {
    assertEquals(200, fixture.perform("nginx", "stop").status());
    assertAccepted("ghost", BLOG, "");
    assertEquals(422, fixture.perform("nginx", "start").status());
  }
}
