package org.personalcontainers.manager.workload.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.RegistryResponse.Cause;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.WorkloadTask.PullImages;
import org.personalcontainers.core.status.AnonymousVolumes;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.StandbyStatus.ImageState;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.operation.OperationDriver;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.deploy.StackDeployer;
import org.personalcontainers.manager.workload.registry.ImagePullHandler;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests what a deployment does with the volumes and the download of its images. */
@ResourceLock("StackFileWriter.LOCK")
class ImageDeploymentTest {
  private static final String DIGEST = "sha256:" + "a".repeat(64);
  private static final String DATA = "/var/lib/postgresql/data";
  private static final NodeName PI2 = new NodeName("pi2");
  private static final Map<String, List<String>> VOLUMES =
      Map.of(
          "postgres:17", List.of(DATA),
          "postgres:18", List.of("/var/lib/postgresql"),
          "redis:7", List.of("/data"),
          "hostile:1", List.of("data/../data/link/", "/data/{{.Service.Name}}"),
          "app:1", List.of("/data/uploads"));

  private final StackApiFixture stacks = new StackApiFixture();
  private final ApiContext context = stacks.users().fixture().context();
  private final List<String> described = new CopyOnWriteArrayList<>();
  private final List<AnonymousVolumes.Rename> renamed = new CopyOnWriteArrayList<>();
  private final Set<String> onNodes = ConcurrentHashMap.newKeySet();
  private volatile Optional<Cause> registryError = Optional.empty();
  private volatile List<AnonymousVolumes.Volume> anonymousOnPi2 = List.of();

  @BeforeEach
  void connectAgents() {
    stacks.users().fixture().setRegistryGateway((_, request) -> respond(request));
    stacks
        .users()
        .fixture()
        .agents()
        .on(AgentEndpoints.LIST_DOCKER_VOLUMES, (_, _) -> new DockerVolumes(List.of()))
        .on(
            AgentEndpoints.LIST_ANONYMOUS_VOLUMES,
            (node, _) -> new AnonymousVolumes(node.name().equals(PI2) ? anonymousOnPi2 : List.of()))
        .on(
            AgentEndpoints.RENAME_ANONYMOUS_VOLUME,
            (_, call) -> {
              renamed.add(call.body().orElseThrow());
              return NoBody.INSTANCE;
            });
  }

  private RegistryResponse respond(RegistryRequest request) {
    if (request instanceof RegistryRequest.Describe describe) {
      described.add(describe.image().value());
      return registryError
          .<RegistryResponse>map(cause -> new RegistryResponse.Failed(cause, ""))
          .orElse(
              new RegistryResponse.Described(
                  details(describe.image()).withDigest(Optional.of(DIGEST))));
    }
    return request instanceof RegistryRequest.DescribeLocal(var image)
            && onNodes.contains(image.withoutDigest().value())
        ? new RegistryResponse.Described(details(image))
        : new RegistryResponse.Failed(Cause.NOT_FOUND, "");
  }

  private static ImageDetails details(ImageReference image) {
    return ImageDetails.UNKNOWN.withVolumes(
        VOLUMES.getOrDefault(image.withoutDigest().value(), List.of()));
  }

  private static String file(String image, String settings) {
    return "services: {db: {image: '%s', %s}}\nvolumes: {v: {}}\n".formatted(image, settings);
  }

  private DeployStackResult deploy(String image, String settings) throws InterruptedException {
    ServerResponse response = stacks.deploy("shop", file(image, settings), Map.of());
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(DeployStackResult.class).read(response.body());
  }

  private ErrorCode refusal(String image, String settings) throws InterruptedException {
    byte[] body = stacks.submit("shop", file(image, settings), Map.of()).body();
    return JsonCodec.of(ApiError.class).read(body).code();
  }

  private static String storage(DeployStackResult plan) {
    return String.join(
        " ", plan.storage().stream().map(it -> it.target() + "=" + it.kind()).toList());
  }

  private StackRevision current() {
    return new StackStateLookup(context, new StackName("shop")).effectiveRevision().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres:17 | volumes: ['v:/var/lib/postgresql'] | /var/lib/postgresql=BLOCK /var/lib/postgresql/data=BLOCK
          postgres:17 | volumes: ['v:/var/lib/postgresql/data/'] | /var/lib/postgresql/data/=BLOCK
          postgres:17 | init: true | /var/lib/postgresql/data=BLOCK
          postgres:18 | init: true | /var/lib/postgresql=BLOCK
          postgres:17 | environment: {PGDATA: /pg} | /pg=BLOCK /var/lib/postgresql/data=TEMPORARY
          postgres:18 | environment: {PGDATA: /var/lib/postgresql/x}, volumes: ['v:/var/lib/postgresql/x'] | /var/lib/postgresql/x=BLOCK /var/lib/postgresql=TEMPORARY
          postgres:17 | tmpfs: [/var/lib/postgresql/data] | /var/lib/postgresql/data=TEMPORARY
          postgres:17 | command: [psql] | /var/lib/postgresql/data=TEMPORARY
          postgres:17 | deploy: {replicas: 2} | /var/lib/postgresql/data=TEMPORARY
          redis:7 | init: true | /data=TEMPORARY
          app:1 | volumes: ['v:/data'] | /data=BLOCK /data/uploads=BLOCK
          app:1 | volumes: ['v:/dat'] | /dat=BLOCK /data/uploads=TEMPORARY
          """)
  void planListsEveryDeclaredPath(String image, String settings, String expected)
      throws InterruptedException {
    assertEquals(expected, storage(deploy(image, settings)));
  }

  @Test
  void deployerGetsOnlyOwnNamedVolumeForDeclaredPath() throws InterruptedException {
    stacks.actAs(stacks.users().add("dora", UserRole.DEPLOYER));

    assertEquals(ErrorCode.FORBIDDEN, refusal("127.0.0.1:1/app:1", "init: true"));
    assertEquals(List.of(), described);
    assertEquals(ErrorCode.UNPROCESSABLE, refusal("hostile:1", "volumes: ['v:/data']"));
    assertTrue(
        deploy("app:1", "volumes: ['v:/data']")
            .storage()
            .getLast()
            .source()
            .startsWith("shop_db-uploads-"));
  }

  @Test
  void addedVolumeStaysIfTheNextImageDoesNotDeclareIt() throws InterruptedException {
    onNodes.add("postgres:18");
    String before = storage(deploy("postgres:17", "volumes: ['v:/var/lib/postgresql']"));

    assertEquals(before, storage(deploy("postgres:18", "volumes: ['v:/var/lib/postgresql']")));
  }

  @Test
  void givesDataOfRunningTaskToTheAddedVolume() throws InterruptedException {
    registryError = Optional.of(Cause.NETWORK);
    deploy("postgres:17", "volumes: ['v:/var/lib/postgresql']");
    anonymousOnPi2 =
        List.of(new AnonymousVolumes.Volume(new SwarmServiceName("shop_db"), DATA, "1a"));
    onNodes.add("postgres:17");

    assertEquals(409, stacks.perform("shop", "stop").status());
    assertEquals(ErrorCode.CONFLICT, refusal("postgres:17", "volumes: ['v:" + DATA + "']"));
    assertEquals(List.of(), renamed);

    var added = deploy("postgres:17", "volumes: ['v:/var/lib/postgresql']").storage().getLast();
    assertEquals(Optional.of(PI2), added.node());
    assertEquals(
        List.of(new AnonymousVolumes.Rename("1a", new StackName("shop"), added.source())), renamed);
    assertEquals(
        Optional.of("pause"),
        current()
            .renderedServices()
            .file()
            .deploySetting(new ServiceName("db"), "update_config", "failure_action"));
  }

  @Test
  void warnsThatNewVolumeHidesFilesAndRollbackShowsThemAgain() throws InterruptedException {
    onNodes.add("app:1");
    deploy("web:1", "volumes: ['v:/data']");
    StackRevision first = current();

    List<String> warnings = deploy("app:1", "volumes: ['v:/data']").notices();

    assertTrue(warnings.toString().contains("db:/data/uploads gets a new, empty volume"));
    assertEquals(Set.of(), first.imageDetailsWithVolumesOf(Optional.of(current())).keptVolumes());
  }

  @Test
  void imageThatIsPinnedLaterKeepsItsDetails() throws InterruptedException {
    deploy("redis:7", "init: true");
    var pinned = Map.of(new ServiceName("db"), ServiceOverride.ofImage("redis:7@" + DIGEST));

    assertEquals(List.of("db:/data"), current().withOverrides(pinned).temporaryImageVolumes());
  }

  @Test
  void unchangedFileRecordsThatDataIsTemporary() throws InterruptedException {
    registryError = Optional.of(Cause.NETWORK);
    deploy("redis:7", "init: true");
    anonymousOnPi2 =
        List.of(new AnonymousVolumes.Volume(new SwarmServiceName("shop_db"), "/data", "1a"));
    onNodes.add("redis:7");

    DeployStackResult plan = deploy("redis:7", "init: true");

    assertEquals("/data=TEMPORARY", storage(plan));
    assertEquals(List.of(), plan.services());
    assertEquals(200, stacks.perform("shop", "stop").status());
  }

  @Test
  void updateWaitsUntilAllNodesHaveTheImage() throws InterruptedException {
    deploy("web:1", "init: true");
    OperationId pull = deploy("web:2", "init: true").pull().orElseThrow();

    report(pull, ImageState.PRESENT, ImageState.PULLING);
    assertTrue(current().images().containsValue("web:1"));

    report(pull, ImageState.PRESENT, ImageState.PRESENT);
    assertEquals(Operation.State.SUCCEEDED, operation(pull).state());
    assertEquals("web:2@" + DIGEST, current().imageDetails().pinned("web:2"));
  }

  @Test
  void imageFromClusterYmlIsPulledFirst() throws Exception {
    deploy("web:${TAG:-1}", "init: true");

    stacks.applySpec("stacks: {shop: {set: {tag: '2'}}}\n");

    assertTrue(current().images().containsValue("web:1"));
    assertEquals("", stacks.waitReasons("shop"));
    OperationId pull = context.state().ledger().operations().running().getFirst().id();
    report(pull, ImageState.PRESENT, ImageState.PRESENT);
    assertEquals("web:2@" + DIGEST, current().imageDetails().pinned("web:2"));
    assertEquals("cluster.yml", current().cause());
  }

  @Test
  void missingImageFromClusterYmlLeavesTheOldVersion() throws Exception {
    deploy("web:${TAG:-1}", "init: true");
    registryError = Optional.of(Cause.NOT_FOUND);

    assertEquals(422, stacks.submitSpec("stacks: {shop: {set: {tag: '2'}}}\n").status());

    assertTrue(current().images().containsValue("web:1"));
    assertTrue(stacks.waitReasons("shop").contains("settings in cluster.yml have changed"));
  }

  @Test
  void changeWithoutAConfirmedPlanDoesNotDeleteUnlistedData() throws Exception {
    registryError = Optional.of(Cause.NETWORK);
    deploy("redis:7", "environment: {A: '${A:-1}'}");
    anonymousOnPi2 =
        List.of(new AnonymousVolumes.Volume(new SwarmServiceName("shop_db"), "/data", "1a"));
    onNodes.add("redis:7");
    var commit =
        new DeployStackRequest(
            "compose.yml", file("redis:7", "init: true"), new TreeMap<>(), new TreeMap<>());
    var fromGit = RequestContext.unattended(new Caller("git", UserRole.ADMIN, "local"), "commit");

    assertEquals(409, stacks.submitSpec("stacks: {shop: {set: {a: '2'}}}\n").status());
    assertThrows(
        ApiException.class,
        () ->
            new StackDeployer(context, new StackName("shop"))
                .deploy(commit, Optional.empty(), false, _ -> {}, fromGit));
    assertEquals(1, stacks.storedRevisions("shop").size());
  }

  @Test
  void failedPullChangesNothing() throws InterruptedException {
    deploy("web:1", "init: true");
    OperationId pull = deploy("web:2", "init: true").pull().orElseThrow();

    report(new OperationId("999"), ImageState.PULLING, ImageState.FAILED);
    assertTrue(operation(pull).isRunning());
    report(pull, ImageState.PULLING, ImageState.FAILED);

    assertEquals(Operation.State.FAILED, operation(pull).state());
    assertEquals(1, stacks.storedRevisions("shop").size());
  }

  @Test
  void pullsOnlyOnNodesThatCanRunTheService() throws InterruptedException {
    String settings = "deploy: {placement: {constraints: [node.hostname == pi2]}}";
    deploy("web:1", settings);

    var task = (PullImages) operation(deploy("web:2", settings).pull().orElseThrow()).task();

    assertEquals(Set.of(PI2), task.pulls().getFirst().nodes());
  }

  @ParameterizedTest
  @CsvSource({
    "NOT_FOUND, IMAGE_NOT_FOUND",
    "RATE_LIMITED, UNPROCESSABLE",
    "TIMED_OUT, UNPROCESSABLE"
  })
  void refusesUpdateToImageThatTheNodesCannotGet(Cause cause, ErrorCode code)
      throws InterruptedException {
    deploy("web:1", "init: true");
    registryError = Optional.of(cause);

    assertEquals(code, refusal("web:2", "init: true"));
    assertEquals(1, stacks.storedRevisions("shop").size());
  }

  @Test
  void imageThatIsPresentNeedsNoRegistry() throws InterruptedException {
    deploy("web:1", "init: true");
    registryError = Optional.of(Cause.NETWORK);
    onNodes.add("web:2");

    assertFalse(deploy("web:2", "init: true").pull().isPresent());
    assertTrue(current().images().containsValue("web:2"));
  }

  private Operation operation(OperationId id) {
    return context.state().ledger().operations().get(id).orElseThrow();
  }

  /** Lets the nodes report the new image, and runs the operation. */
  private void report(OperationId id, ImageState others, ImageState onPi2) {
    for (var status : context.lastPass().input().statuses().values()) {
      var image =
          new StandbyStatus.Image(
              status.node().equals(PI2) ? onPi2 : others,
              Optional.empty(),
              Optional.of(id.value()),
              Optional.empty());
      var standby =
          new StandbyStatus(new TreeMap<>(Map.of("web:2@" + DIGEST, image)), 0, new TreeMap<>());
      stacks
          .cluster()
          .observe(
              status.node(),
              new Observation.Reachable(
                  status.toBuilder().standby(Optional.of(standby)).build(), List.of()));
    }
    new OperationDriver(context, List.of(new ImagePullHandler(context)), Runnable::run, _ -> {})
        .runPass(Duration.ZERO);
  }
}
