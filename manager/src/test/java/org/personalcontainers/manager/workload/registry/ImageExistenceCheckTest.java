package org.personalcontainers.manager.workload.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.api.UserApiFixture;

@ResourceLock("StackFileWriter.LOCK")
class ImageExistenceCheckTest {
  private static final RegistryResponse NOT_FOUND = failed(RegistryResponse.Cause.NOT_FOUND);
  private static final NodeName PI2 = new NodeName("pi2");

  private final StackApiFixture stacks = new StackApiFixture();
  private final List<String> inspected = new CopyOnWriteArrayList<>();
  private volatile ApiFixture.AgentStub<RegistryRequest, RegistryResponse> nodes =
      (_, _) -> NOT_FOUND;
  private volatile ApiFixture.AgentStub<RegistryRequest, RegistryResponse> registry =
      (_, _) -> NOT_FOUND;

  private static RegistryResponse failed(RegistryResponse.Cause cause) {
    return new RegistryResponse.Failed(cause, "");
  }

  private static String file(String tag) {
    return "services:\n  web:\n    image: shop:" + tag + "\n  db:\n    image: redis:1\n";
  }

  private int update() throws InterruptedException {
    return stacks.submit("shop", file("1.O"), Map.of()).status();
  }

  /** The first deployment stops no container, so its image can be pushed later. */
  @BeforeEach
  void deployWithoutCheck() throws InterruptedException {
    stacks
        .users()
        .fixture()
        .setRegistryGateway((node, request) -> {
          if (request instanceof RegistryRequest.Inspect inspect) {
            inspected.add(inspect.image().value());
            return registry.respond(node, request);
          }
          return nodes.respond(node, request);
        });
    assertEquals(200, stacks.deploy("shop", file("1.0"), Map.of()).status());
  }

  @Test
  void refusesMissingTagInThePlanAndInTheChange() throws InterruptedException {
    DesiredStack.Running before = stacks.desired("shop");
    var call =
        WorkloadApi.DEPLOY_STACK
            .call(new DeployStackRequest("shop.yml", file("1.O"), new TreeMap<>(), new TreeMap<>()))
            .with(ApiParameters.STACK, new StackName("shop"));
    for (var request : List.of(call.dryRun(), call)) {
      byte[] body = stacks.users().send(UserApiFixture.ROOT, request).body();
      assertEquals(ErrorCode.IMAGE_NOT_FOUND, JsonCodec.of(ApiError.class).read(body).code());
    }
    assertEquals(before, stacks.desired("shop"));
    assertEquals(List.of("shop:1.O", "shop:1.O"), inspected);
  }

  @Test
  void acceptsImageOnOneNodeWithoutAskingTheRegistry() throws InterruptedException {
    nodes = (node, _) -> node.name().equals(PI2) ? new RegistryResponse.Done() : NOT_FOUND;
    assertEquals(200, update());
    assertEquals(List.of(), inspected);
  }

  @Test
  void acceptsImageIfANodeDoesNotRespond() throws InterruptedException {
    nodes =
        (node, _) -> {
          if (node.name().equals(PI2)) {
            throw new IOException("timed out");
          }
          return NOT_FOUND;
        };
    assertEquals(200, update());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOT_FOUND")
  void acceptsImageAfterAnyOtherRegistryError(RegistryResponse.Cause cause)
      throws InterruptedException {
    registry = (_, _) -> failed(cause);
    assertEquals(200, update());
  }

  @Test
  void acceptsImageIfTheRegistryTimesOut() throws InterruptedException {
    registry =
        (_, _) -> {
          throw new IOException("timed out");
        };
    assertEquals(200, update());
  }
}
