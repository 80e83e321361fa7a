package org.personalcontainers.manager.workload.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackRequest.SourceType;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerResponse;

/** The cluster has replicated storage on pi1, pi2 and pi3. Only pi2 has the label "media". */
class BlockVolumeDeploymentTest {
  private static final StackName SHOP = new StackName("shop");
  private static final VolumeLocation ON_PI1 = VolumeLocation.local(new NodeName("pi1"));
  private static final VolumeLocation ON_PI3 = VolumeLocation.local(new NodeName("pi3"));
  private static final String POSTGRES =
      "services: {db: {image: 'postgres:17', volumes: ['./pg:/var/lib/postgresql/data', './app.conf:/app.conf']}}";
  private static final String PG =
      VolumeMount.nameOf(SHOP, new HostPath("/opt/docker/services/shop/pg"));

  private final StackApiFixture stacks = new StackApiFixture();
  private final ApiFixture fixture = stacks.users().fixture();

  private static String file(String volume) {
    return file("db:1", "", volume);
  }

  private static String file(String image, String deploy, String volume) {
    return "services: {db: {image: '%s', volumes: ['data:/data'], deploy: {%s}}}\nvolumes: {data: {%s}}"
        .formatted(image, deploy, volume);
  }

  private static DeployStackResult result(ServerResponse response) {
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(DeployStackResult.class).read(response.body());
  }

  private DeployStackResult deploy(String text) throws InterruptedException {
    return result(stacks.deploy("shop", text, Map.of()));
  }

  private DeployStackResult deployWithBinds(String text, SourceType pg, boolean dryRun)
      throws InterruptedException {
    SortedMap<BindSourcePath, BindSource> binds = new TreeMap<>();
    binds.put(BindSourcePath.of("./pg"), new BindSource(pg, Optional.empty()));
    binds.put(
        BindSourcePath.of("./app.conf"), new BindSource(SourceType.FILE, Optional.of("eA==")));
    binds.put(BindSourcePath.of("."), new BindSource(SourceType.NONE, Optional.empty()));
    var request =
        new DeployStackRequest(
            "shop.yml",
            text,
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.of(binds),
            Optional.empty(),
            Optional.empty());
    DeployStackResult result =
        result(
            stacks.call(
                "POST",
                RequestTarget.of("/v1/stacks/shop").with("dry_run", String.valueOf(dryRun)),
                JsonCodec.of(DeployStackRequest.class).write(request)));
    stacks.executePlan();
    return result;
  }

  private ClusterState state() {
    return stacks.cluster().state().orElseThrow();
  }

  private RenderedStack rendered() {
    ContentHash content =
        StackStateLookup.content(Objects.requireNonNull(state().stacks().get(SHOP))).orElseThrow();
    return new StackRepository(stacks.cluster().documents()).rendered(SHOP, content).orElseThrow();
  }

  private List<VolumeLocation> locations() {
    return NamedVolumes.mounts(rendered(), SHOP).stream()
        .flatMap(mount -> mount.location().stream())
        .toList();
  }

  private List<String> claimed(String stack) {
    return stacks.desired(stack).blockVolumeGroups().stream()
        .flatMap(group -> group.volumes().stream())
        .map(BlockVolumeName::value)
        .toList();
  }

  private void move(String volume, VolumeLocation location) throws InterruptedException {
    ApiContext context = fixture.context();
    context.changeReadingStore(state -> {
      Proposal.Accepted moved =
          new VolumeRelocation(
                  state, context.planningInput(state), stacks.cluster().documents(), SHOP)
              .propose(Map.of(volume, location), new Attribution("anna", Instant.EPOCH));
      return BlockStoreEditor.add(moved, context.history(), Instant.EPOCH, "anna").orElseThrow();
    });
    stacks.executePlan();
  }

  private void nodeIsUnreachable() {
    fixture.setVolumeSource((node, _) -> {
      if (node.name().value().equals("pi3")) {
        throw new IOException("connection refused");
      }
      return new DockerVolumes(List.of());
    });
  }

  @Test
  void firstNamedVolumeAddsBlockStoreInSameCommit() throws InterruptedException {
    long revision = state().ledger().revision();
    stacks.deployUnobserved("shop", file("x-size: 2G"));
    assertEquals(Optional.of(true), state().spec().storage().blockVolumes());
    assertTrue(state().spec().storage().hasBlockStore());
    assertEquals(
        state().spec(),
        SpecUpdater.parseSpec(fixture.context().history().find(revision + 1).orElseThrow().yaml()));
    BlockVolumeName volume = new BlockVolumeName("shop_data");
    BlockVolumeGroup group = stacks.desired("shop").blockVolumeGroups().getFirst();
    assertEquals(Map.of(volume, 2L << 30), group.limitBytes());
    assertEquals(List.of(), group.constraints());
    ComposeService db = NamedVolumes.mounts(rendered(), SHOP).getFirst().service();
    assertEquals(List.of(volume.constraint()), db.metadata().constraints());
    assertTrue(rendered().compose().contains(volume.dataDirectory().value()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x-storage: local",
        "x-storage: shared",
        "external: true",
        "driver_opts: {type: tmpfs, device: tmpfs}"
      })
  void otherVolumesLeaveClusterUnchanged(String volume) throws InterruptedException {
    ClusterSpec before = state().spec();
    deploy(file(volume));
    assertEquals(List.of(), claimed("shop"));
    assertEquals(before, state().spec());
  }

  @Test
  void limitsRestartsOnlyWithoutBlockVolume() throws InterruptedException {
    String limited = "restart_policy: {max_attempts: 3}";
    deploy(file("db:1", limited, ""));
    assertFalse(rendered().compose().contains("max_attempts"));
    deploy("services: {db: {image: 'db:1', deploy: {" + limited + "}}}");
    assertTrue(rendered().compose().contains("max_attempts"));
  }

  @Test
  void sharedVolumeIsDirectoryOfStack() throws InterruptedException {
    deploy(file("db:1", "mode: global", "x-storage: shared"));
    deploy(file("db:2", "mode: global", ""));
    assertEquals(
        Optional.of(new HostPath("/opt/docker/services/shop/data.volume")),
        NamedVolumes.mounts(rendered(), SHOP).getFirst().directory());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mode: global",
        "replicas: 2, placement: {max_replicas_per_node: 1}",
        "placement: {constraints: [node.platform.arch == aarch64]}"
      })
  void volumeWithoutSingleKnownNodeIsNeverBlockVolume(String deploy) throws InterruptedException {
    assertEquals(
        422, stacks.submit("shop", file("db:1", deploy, "x-storage: block"), Map.of()).status());
    deploy(file("db:1", deploy, ""));
    assertEquals(List.of(), claimed("shop"));
  }

  @Test
  void existingLocalVolumeStaysLocal() throws InterruptedException {
    var existing =
        new DockerVolumes.Volume("shop_data", Optional.empty(), true, Optional.empty(), false);
    fixture.setVolumeSource((node, _) ->
        new DockerVolumes(node.name().value().equals("pi3") ? List.of(existing) : List.of()));
    assertEquals(1, deploy(file("x-storage: block")).notices().size());
    assertEquals(List.of(ON_PI3), locations());
  }

  @Test
  void unreachableNodeIsNotTakenAsEmpty() throws InterruptedException {
    nodeIsUnreachable();
    assertEquals(409, stacks.submit("shop", file("x-storage: block"), Map.of()).status());
    deploy(file(""));
    assertEquals(List.of(ON_PI1), locations());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"x-storage: local", "x-storage: shared", "external: true, name: shop_data"})
  void blockVolumeOfRemovedStackStaysBlockVolume(String volume) throws InterruptedException {
    deploy(file(""));
    stacks.remove("shop");
    nodeIsUnreachable();
    assertEquals(1, deploy(file(volume)).notices().size());
    assertEquals(List.of("shop_data"), claimed("shop"));
  }

  @Test
  void volumeInLedgerIsBlockVolumeWithoutRecord() throws InterruptedException {
    var assigned =
        new LedgerEntry.BlockAssigned(
            new BlockVolumeName("shop_data"), SHOP, new NodeName("pi1"), 1);
    var written = (LedgerWriter.Outcome.Written) LedgerWriter.write(state().ledger(), assigned);
    fixture
        .context()
        .change(state -> new Proposal.Accepted(state.with(written.ledger()), List.of()));
    deploy(file("x-storage: local"));
    assertEquals(List.of("shop_data"), claimed("shop"));
  }

  @Test
  void newSizeLimitRestartsNoService() throws InterruptedException {
    deploy(file(""));
    DeployStackResult change = deploy(file("x-size: 50G"));
    assertEquals(List.of(), change.services());
    assertEquals(
        List.of(50L << 30),
        List.copyOf(stacks.desired("shop").blockVolumeGroups().getFirst().limitBytes().values()));
  }

  @Test
  void localVolumeKeepsLinkedBlockVolumesOnItsNode() throws InterruptedException {
    deploy(
        """
        services:
          a: {image: "a:1", volumes: ["one:/1", "cache:/2"]}
          b: {image: "b:1", volumes: ["one:/1", "two:/2"], deploy: {placement: {constraints: [node.labels.media == true]}}}
          c: {image: "c:1", volumes: ["three:/3"]}
        volumes: {one: {}, two: {}, three: {}, cache: {x-storage: local}}
        """);
    List<BlockVolumeGroup> groups = stacks.desired("shop").blockVolumeGroups();
    assertEquals(
        "[[shop_one, shop_two], [shop_three]]",
        groups.stream().map(BlockVolumeGroup::volumes).toList().toString());
    assertEquals(
        List.of("node.hostname == pi2", "node.labels.media == true"),
        groups.getFirst().constraints());
    assertEquals(List.of(), groups.getLast().constraints());
  }

  @Test
  void everyChangeOfRunningStackKeepsItsClaim() throws InterruptedException {
    stacks.storeSecret("key", "one");
    String secret = "\nsecrets: {key: {external: true}}";
    deploy(file("").replace("deploy:", "secrets: [key], deploy:") + secret);
    stacks.storeSecret("key", "two");
    assertEquals(List.of("shop_data"), claimed("shop"));
    stacks.executePlan();
    deploy("services: {db: {image: 'db:2'}}");
    assertEquals(List.of(), claimed("shop"));
    result(stacks.perform("shop", "rollback"));
    assertEquals(List.of("shop_data"), claimed("shop"));
    result(stacks.perform("shop", "stop"));
    result(stacks.perform("shop", "start"));
    assertEquals(List.of("shop_data"), claimed("shop"));
    stacks.deployAndFail("shop", "services: {db: {image: 'db:3'}}");
    stacks.cluster().stopExecutingSteps();
    stacks.executePlan();
    assertTrue(stacks.desired("shop").rollback().isPresent());
    assertEquals(List.of("shop_data"), claimed("shop"));
  }

  @Test
  void twoRunningStacksCannotClaimSameVolume() throws InterruptedException {
    deploy(file(""));
    String other = file("external: true, name: shop_data");
    assertEquals(409, stacks.submit("backup", other, Map.of()).status());
    result(stacks.perform("shop", "stop"));
    result(stacks.deploy("backup", other, Map.of()));
    assertEquals(List.of("shop_data"), claimed("backup"));
    assertEquals(409, stacks.perform("shop", "start").status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "['/var/lib/personal-containers-storage/blocks:/x']}}",
        "['/var/lib/personal-containers-storage/x/../volumes/blog_data/data:/x']}}",
        "['v:/x']}}\nvolumes: {v: {external: true, name: blog_data.block}}",
        "['v:/x']}}\nvolumes: {v: {driver_opts: {type: none, o: bind, device: /var/lib/personal-containers-storage/volumes}}}"
      })
  void refusesMountsThatBypassPlacement(String mount) throws InterruptedException {
    ServerResponse response =
        stacks.submit("shop", "services: {db: {image: 'db:1', volumes: " + mount, Map.of());
    ApiError error = JsonCodec.of(ApiError.class).read(response.body());
    assertEquals(ErrorCode.INVALID_STACK, error.code());
    assertEquals(1, error.problems().size());
  }

  @Test
  void deployerGetsOnlyOwnBlockVolumes() throws InterruptedException {
    result(stacks.deploy("blog", file(""), Map.of()));
    stacks.remove("blog");
    stacks.executePlan();
    stacks.actAs(stacks.users().add("dora", UserRole.DEPLOYER));
    assertEquals(403, stacks.submit("blog", file(""), Map.of()).status());
    assertEquals(403, stacks.submit("shop", file("name: blog_data"), Map.of()).status());
    deploy(file(""));
    assertEquals(List.of("shop_data"), claimed("shop"));
    result(stacks.deploy("wiki", file("x-storage: shared"), Map.of()));
  }

  @Test
  void clusterFileCannotOrphanBlockVolumes() throws InterruptedException, IOException {
    deploy(file(""));
    stacks.applySpec("");
    assertTrue(state().spec().storage().hasBlockStore());
    assertEquals(422, stacks.submitSpec("storage: {block_volumes: false}\n").status());
    assertEquals(422, stacks.submitSpec("storage: {driver: local}\n").status());
    assertEquals(409, stacks.call("DELETE", "/v1/volumes/blocks", new byte[0]).status());
    stacks.applySpec("storage: {block_volumes: false, volumes: {blocks: {}}}\n");
    result(stacks.deploy("blog", file(""), Map.of()));
    assertEquals(List.of(), claimed("blog"));
    deploy(file("db:2", "", ""));
    assertEquals(List.of("shop_data"), claimed("shop"));
  }

  @Test
  void stackInClusterFileGetsBlockVolumeAndStore() throws InterruptedException, IOException {
    stacks.applySpec("stacks: {postgres: {}}\n");
    assertEquals(List.of("postgres_data"), claimed("postgres"));
    assertTrue(state().spec().storage().hasBlockStore());
  }

  @Test
  void newEmptyDatabaseDirectoryBecomesBlockVolume() throws InterruptedException {
    DeployStackResult plan = deployWithBinds(POSTGRES, SourceType.NONE, true);
    assertEquals(
        List.of(BindMapping.Action.CONFIG),
        plan.mounts().stream().map(BindMapping::action).toList());
    assertEquals(List.of(), deployWithBinds(POSTGRES, SourceType.NONE, false).notices());
    assertEquals(List.of(PG), claimed("shop"));
    assertEquals(
        ApplySpecResult.Outcome.UNCHANGED,
        deployWithBinds(POSTGRES, SourceType.DIRECTORY, false).outcome());
  }

  @Test
  void databaseDirectoryThatMayHaveDataStaysShared() throws InterruptedException {
    assertEquals(1, deployWithBinds(POSTGRES, SourceType.DIRECTORY, true).notices().size());
    assertEquals(
        1,
        deployWithBinds(POSTGRES.replace("./app.conf:", ".:"), SourceType.NONE, true)
            .notices()
            .size());
    fixture.setUploadSink(
        (_, request) -> new UploadResult(request.path(), UploadResult.UploadState.EXISTS));
    assertEquals(1, deployWithBinds(POSTGRES, SourceType.NONE, true).notices().size());
    fixture.setUploadSink((_, _) -> {
      throw new IOException("the volume is not mounted");
    });
    assertEquals(1, deployWithBinds(POSTGRES, SourceType.NONE, false).notices().size());
    assertEquals(List.of(VolumeLocation.SHARED), locations());
  }

  @Test
  void movedVolumeKeepsItsLocationInDeploymentsAndRollbacks() throws InterruptedException {
    deploy(file("db:1", "", "x-storage: local"));
    String second = file("db:2", "", "x-storage: local");
    for (VolumeLocation location :
        List.of(ON_PI3, VolumeLocation.BLOCK, VolumeLocation.SHARED, ON_PI1)) {
      deploy(second);
      move("shop_data", location);
      assertEquals(List.of(location), locations());
      assertEquals(ApplySpecResult.Outcome.UNCHANGED, deploy(second).outcome());
      result(stacks.perform("shop", "rollback"));
      assertTrue(rendered().compose().contains("db:1"));
      assertEquals(List.of(location), locations());
      assertEquals(location.equals(VolumeLocation.BLOCK), !claimed("shop").isEmpty());
    }
  }

  @Test
  void movesDirectoryOfStoppedStackWithoutItsLocalFiles() throws InterruptedException {
    deployWithBinds(POSTGRES, SourceType.DIRECTORY, false);
    RenderedStack before = rendered();
    result(stacks.perform("shop", "stop"));
    move(PG, VolumeLocation.BLOCK);
    assertInstanceOf(DesiredStack.Stopped.class, state().stacks().get(SHOP));
    result(stacks.perform("shop", "start"));
    assertEquals(List.of(PG), claimed("shop"));
    assertEquals(
        ApplySpecResult.Outcome.UNCHANGED,
        deployWithBinds(POSTGRES, SourceType.DIRECTORY, false).outcome());
    move(PG, VolumeLocation.SHARED);
    assertEquals(before, rendered());
  }

  @Test
  void planSaysWhereEachMountLives() throws InterruptedException {
    DeployStackResult plan =
        deployWithBinds(
            """
            services:
              a: {image: "a:1", volumes: ["data:/0", "./pg:/1", "/:/2", "/run/a.sock:/3", "nfs:/4", "/5"]}
              b: {image: "b:1", volumes: ["cache:/0"]}
            volumes: {data: {}, cache: {x-storage: local}, nfs: {driver_opts: {type: nfs}}}
            """,
            SourceType.NONE,
            true);
    assertEquals(
        List.of(
            "BLOCK shop_data true",
            "BLOCK " + PG + " true",
            "HOST / null",
            "HOST /run/a.sock null",
            "EXTERNAL shop_nfs null",
            "TEMPORARY  false",
            "LOCAL shop_cache false"),
        plan.storage().stream()
            .map(mount ->
                mount.kind() + " " + mount.source() + " " + mount.survivesNodeLoss().orElse(null))
            .toList());
    assertEquals(ON_PI1.node(), plan.storage().getLast().node());
    assertFalse(state().spec().storage().hasBlockStore());
  }

  @Test
  void healthCheckWaitsUntilVolumeIsMounted() throws InterruptedException {
    stacks.deployUnobserved("shop", file(""));
    stacks.cluster().executePlan();
    stacks.cluster().stopExecutingSteps();
    stacks.observeService(
        "shop", "db", db -> db.running(0).error(Optional.of(TaskError.of("no suitable node"))));
    stacks.executePlan();
    assertEquals(HealthGate.Status.PENDING, stacks.desired("shop").gate().orElseThrow().status());
    assertEquals(Optional.of(StackList.State.STARTING), stacks.state("shop"));

    PlanningInput.SwarmView swarm =
        stacks.cluster().lastPass().orElseThrow().input().swarm().orElseThrow();
    for (NodeStatus status :
        stacks.cluster().lastPass().orElseThrow().input().statuses().values()) {
      SwarmNode member = swarm.cluster().nodes().firstEntry().getValue();
      var labels =
          SortedCopies.with(
              member.labels(),
              new BlockVolumeName("shop_data").label(),
              BlockVolumeName.LABEL_VALUE);
      stacks
          .cluster()
          .observe(
              status.node(),
              new Observation.Reachable(
                  status.withCluster(
                      status.cluster().map(all -> all.withNode(member.withLabels(labels)))),
                  List.of()));
    }
    stacks.executePlan();
    assertEquals(HealthGate.Status.FAILED, stacks.desired("shop").gate().orElseThrow().status());
  }

  @Test
  void refusesMoveToNodeThatServiceCannotUse() throws InterruptedException {
    deploy(file("db:1", "placement: {constraints: [node.hostname == pi1]}", "x-storage: local"));
    assertThrows(ApiException.class, () -> move("shop_data", ON_PI3));
    assertEquals(List.of(ON_PI1), locations());
  }
}
