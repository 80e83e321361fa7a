package org.personalcontainers.manager.workload.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.transport.http.RequestTarget;

/** The cluster's part of an import. Its attempts are called "first" and "second". */
class ComposeImportTest {
  private static final StackName SHOP = new StackName("shop");
  private static final String FILE =
      "services: {db: {image: 'db:1', volumes: ['data:/data']}}\nvolumes: {data: {}}";

  private final StackApiFixture stacks = new StackApiFixture();

  private int call(String action, String attempt, byte[] body) throws InterruptedException {
    RequestTarget target =
        RequestTarget.of("/v1/stacks/shop/import" + action)
            .with("source", "old:/shop")
            .with("attempt", attempt);
    return stacks.call("POST", target, body).status();
  }

  private boolean succeeds(String action, String attempt) throws InterruptedException {
    return call(action, attempt, new byte[0]) < 300;
  }

  private int begin(String attempt, String text) throws InterruptedException {
    var request = new DeployStackRequest("compose.yml", text, new TreeMap<>(), new TreeMap<>());
    return call("", attempt, JsonCodec.of(DeployStackRequest.class).write(request));
  }

  private ClusterState state() {
    return stacks.cluster().state().orElseThrow();
  }

  @Test
  void stackCannotRunUntilImportIsFinished() throws InterruptedException {
    assertEquals(200, begin("first", FILE));
    assertTrue(state().spec().storage().hasBlockStore());

    assertEquals(409, stacks.perform("shop", "start").status());
    assertEquals(409, stacks.submit("shop", FILE.replace("db:1", "db:2"), Map.of()).status());
    assertInstanceOf(DesiredStack.Stopped.class, state().stacks().get(SHOP));

    assertTrue(succeeds("/finish", "first"));
    assertEquals(200, stacks.perform("shop", "start").status());
    assertInstanceOf(DesiredStack.Running.class, state().stacks().get(SHOP));
  }

  @Test
  void lateRequestsOfEarlierAttemptFail() throws InterruptedException {
    assertEquals(200, begin("first", FILE));
    assertEquals(409, begin("second", FILE));

    assertTrue(succeeds("/resume", "second"));

    assertFalse(succeeds("/finish", "first"));
    assertEquals(409, begin("first", FILE));
    assertEquals(200, begin("second", FILE.replace("db:1", "db:2")));
    assertTrue(succeeds("/finish", "second"));
  }

  /** A client that could resume it would start the source again. */
  @Test
  void finishedImportCannotBeResumed() throws InterruptedException {
    assertEquals(200, begin("first", FILE));
    assertTrue(succeeds("/finish", "first"));

    assertFalse(succeeds("/resume", "second"));
    assertEquals(409, begin("first", FILE));
  }

  @Test
  void refusesToOverwriteDataOfTheCluster() throws InterruptedException {
    var volume =
        new DockerVolumes.Volume("shop_data", Optional.empty(), true, Optional.empty(), false);
    ApiFixture fixture = stacks.users().fixture();
    fixture.setVolumeSource((_, _) -> new DockerVolumes(List.of(volume)));
    fixture.setUploadSink(
        (_, request) -> new UploadResult(request.path(), UploadResult.UploadState.EXISTS));

    assertEquals(409, begin("first", FILE));
    assertEquals(
        409,
        begin(
            "first",
            "services: {db: {image: a, volumes: ['/opt/docker/services/shop/files:/files']}}"));
    assertEquals(200, begin("first", FILE.replace("data", "other")));
  }
}
