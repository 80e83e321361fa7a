package org.personalcontainers.manager.workload.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;

/** Tests automatic updates through the real API, with a registry that has one newest image. */
class ImageUpdateControllerTest {
  private static final StackName BLOG = new StackName("blog");

  private final StackApiFixture stacks = new StackApiFixture();
  private final ApiFixture fixture = stacks.users().fixture();
  private ImageUpdateController controller = newLeader();
  private RegistryResponse newest = latest("blog:1.0.1", "a");
  private int checks;
  private boolean quiet = true;

  private ImageUpdateController newLeader() {
    fixture.setRegistryGateway(this::respond);
    return new ImageUpdateController(fixture.context(), new Random(1), () -> quiet);
  }

  private RegistryResponse respond(NodeSpec node, RegistryRequest request) {
    if (request instanceof RegistryRequest.FindLatest) {
      checks++;
      return newest;
    }
    return new RegistryResponse.Done();
  }

  private static RegistryResponse latest(String image, String digit) {
    return new RegistryResponse.Latest(new ImageReference(image + "@sha256:" + digit.repeat(64)));
  }

  private void deploy(String policy) throws InterruptedException {
    String service =
        "{image: 'blog:1.0.0', deploy: {labels: {" + AutoUpdate.LABEL + ": " + policy + "}}}";
    String text = "services: {web: " + service + ", worker: " + service + ", db: {image: 'db:1'}}";
    assertEquals(200, stacks.deploy("blog", text, Map.of()).status());
    settle();
  }

  /** Executes the plan and lets the health gate finish. */
  private void settle() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      stacks.executePlan();
    }
  }

  /** Runs the passes before and after one interval. */
  private void check() throws InterruptedException {
    controller.runPass();
    fixture.advanceClock(Duration.ofMinutes(15));
    controller.runPass();
  }

  private String compose() {
    return stacks.storedRevisions("blog").getFirst();
  }

  private List<StackList.ImageUpdate> updates() {
    return ImageUpdateRecord.list(stacks.cluster().documents());
  }

  private long count(EventType type) {
    return fixture.eventLog().list().pending().stream()
        .filter(event -> event.type() == type)
        .count();
  }

  @Test
  void updatesLabeledServicesTogetherAndOnce() throws InterruptedException {
    deploy("patch");
    check();
    settle();
    check();
    assertEquals(2, compose().split("blog:1.0.1@sha256:", -1).length - 1, compose());
    assertTrue(compose().contains("db:1"), compose());
    assertEquals(1, count(EventType.IMAGE_UPDATED));
    assertEquals(2, checks);
  }

  @Test
  void redeployingTheFileKeepsTheUpdate() throws InterruptedException {
    deploy("patch");
    check();
    settle();
    deploy("minor");
    assertTrue(compose().contains("blog:1.0.1@"), compose());
  }

  @Test
  void neverRetriesImageThatHealthGateRolledBack() throws InterruptedException {
    deploy("patch");
    check();
    stacks.observeRollback("blog");
    settle();
    check();
    assertTrue(updates().getFirst().rolledBack());

    for (int i = 0; i < 6; i++) {
      deploy("patch, round: r" + i);
    }
    controller = newLeader();
    check();
    assertEquals(1, count(EventType.IMAGE_UPDATED));
    fixture.setRegistryGateway(this::respond);
    ImageUpdater updater = new ImageUpdater(fixture.context(), BLOG);
    RequestContext request = RequestContext.of(new Caller("ci", UserRole.DEPLOYER, "local"));
    assertEquals(409, assertThrows(ApiException.class, () -> updater.updateNow(request)).status());

    newest = latest("blog:1.0.1", "b");
    check();
    assertEquals(2, count(EventType.IMAGE_UPDATED));
  }

  @Test
  void neverRetriesImageThatUserRolledBack() throws InterruptedException {
    deploy("patch");
    check();
    settle();
    stacks.perform("blog", "rollback");
    settle();
    check();
    assertFalse(compose().contains("blog:1.0.1"), compose());
    assertEquals(2, checks);
  }

  @Test
  void rollbackRestoresDigestOfMovedTag() throws InterruptedException {
    deploy("digest");
    ImageReference first = new ImageReference("blog:1.0.0@sha256:" + "1".repeat(64));
    for (String service : List.of("web", "worker")) {
      stacks.observeService(
          "blog", service, status -> status.image("blog:1.0.0").digest(first.digest()));
    }
    newest = latest("blog:1.0.0", "2");
    check();
    settle();
    assertEquals(200, stacks.perform("blog", "rollback").status());
    assertTrue(compose().contains(first.value()), compose());
  }

  @Test
  void notifyReportsOnceAndThenWritesNothing() throws InterruptedException {
    deploy("notify");
    check();
    var documents = stacks.cluster().documents();
    controller = newLeader();
    check();
    assertEquals(documents, stacks.cluster().documents());
    assertEquals("1.0.1", updates().getFirst().available().orElseThrow().tag());
    assertEquals(1, count(EventType.IMAGE_UPDATE_AVAILABLE));
    assertEquals(0, count(EventType.IMAGE_UPDATED));

    stacks.remove("blog");
    check();
    assertEquals(List.of(), updates());
  }

  @Test
  void backsOffWhileRegistryFails() throws InterruptedException {
    newest = new RegistryResponse.Failed(RegistryResponse.Cause.RATE_LIMITED, "429");
    deploy("digest");
    for (int i = 0; i < 10; i++) {
      check();
    }
    assertEquals(3, checks);
    assertEquals(1, count(EventType.IMAGE_CHECK_FAILED));
    assertTrue(updates().getFirst().error().orElseThrow().contains("rate limit"));
  }

  @Test
  void waitsForTheWindowAndAHealthyCluster() throws InterruptedException {
    deploy("patch");
    int hour = fixture.context().clock().instant().atZone(ZoneOffset.UTC).plusHours(2).getHour();
    var settings =
        new MaintenanceSpec(
            Optional.of(new MaintenanceSpec.Window(hour + ":00")), TimeZoneName.UTC, true);
    fixture
        .context()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(
                state.withSpec(state.spec().toBuilder().maintenance(settings).build())));
    check();
    assertEquals(2, updates().size());

    quiet = false;
    fixture.advanceClock(Duration.ofHours(2));
    check();
    assertEquals(0, count(EventType.IMAGE_UPDATED));

    quiet = true;
    check();
    assertEquals(1, count(EventType.IMAGE_UPDATED));
  }
}
