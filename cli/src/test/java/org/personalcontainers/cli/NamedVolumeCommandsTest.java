package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.operation.OperationDriver;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.storage.data.DataOperationHandler;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Moves and deletes named volumes through the real API, planner and controller. */
final class NamedVolumeCommandsTest {
  private static final StackName SHOP = new StackName("shop");
  private static final BlockVolumeName DATA = new BlockVolumeName("shop_data");
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final DataLocation BLOCK = new DataLocation.Block(DATA);
  private static final DataLocation LOCAL = new DataLocation.Local("shop_data", PI1);
  private static final DataLocation SHARED = shared("services/shop/data.volume");
  private static final long GIB = 1L << 30;

  @TempDir Path directory;
  private CliFixture fixture;
  private FakeClusterAccess cluster;
  private final Map<JobId, Set<NodeName>> started = new HashMap<>();
  private DataUsage source = new DataUsage(10, 1000, 0);
  private DataUsage target = new DataUsage(0, 0, 100 * GIB);
  private JobStatus copyResult = new JobStatus.Succeeded();
  private final Set<DataLocation> existing = new HashSet<>();
  private final List<Long> sizesAtCopy = new ArrayList<>();

  private static DataLocation shared(String path) {
    return new DataLocation.Shared(
        VolumeSpec.DEFAULT_MOUNT, VolumeSpec.DEFAULT_MOUNT.resolve(path));
  }

  @BeforeEach
  void start() throws IOException {
    fixture = CliFixture.of("stack-runs", directory);
    ApiFixture api = fixture.apiFixture();
    cluster = api.cluster();
    input()
        .statuses()
        .values()
        .forEach(it -> observe(it.toBuilder().blocks(Optional.of(BlockStatus.NONE))));
    var volume =
        new DockerVolumes.Volume("shop_data", Optional.of("shop"), true, Optional.empty(), false);
    api.setVolumeSource((node, _) ->
        new DockerVolumes(
            existing.contains(new DataLocation.Local("shop_data", node.name()))
                ? List.of(volume)
                : List.of()));
    api.setUploadSink((_, request) ->
        new UploadResult(
            request.path(),
            existing.contains(new DataLocation.Shared(VolumeSpec.DEFAULT_MOUNT, request.path()))
                ? UploadResult.UploadState.EXISTS
                : UploadResult.UploadState.PENDING));
    cluster.setController(() -> {
      input().statuses().values().forEach(this::finishJobs);
      new OperationDriver(
              api.context(),
              List.of(new DataOperationHandler(api.context())),
              Runnable::run,
              System.err::println)
          .runPass(Duration.ZERO);
      if (state().stacks().get(SHOP) instanceof DesiredStack.Running run && !run.hasPassed()) {
        DesiredStack passed = run.withGate(run.gate().orElseThrow().passed(List.of()));
        cluster.change(it ->
            new Proposal.Accepted(it.withStacks(SortedCopies.with(it.stacks(), SHOP, passed))));
      }
    });
  }

  @AfterEach
  void stop() throws IOException {
    fixture.close();
  }

  private void finishJobs(NodeStatus node) {
    List<JobReport> jobs = new ArrayList<>();
    for (JobReport job : node.jobs()) {
      String name = job.id().name();
      if (started.computeIfAbsent(job.id(), _ -> new HashSet<>()).add(node.node())
          && name.equals("copy")) {
        assertFalse(isInSwarm());
        node.blocks()
            .flatMap(it -> it.device(DATA))
            .ifPresent(it -> sizesAtCopy.add(it.sizeBytes()));
      }
      JobStatus result =
          switch (name) {
            case "measure-source" -> new JobStatus.Succeeded(JobResults.DATA_USAGE.encode(source));
            case "measure-target" -> new JobStatus.Succeeded(JobResults.DATA_USAGE.encode(target));
            case "copy" -> copyResult;
            default -> new JobStatus.Succeeded();
          };
      jobs.add(new JobReport(job.id(), result, false));
    }
    if (!jobs.equals(node.jobs())) {
      observe(node.toBuilder().backgroundJobs(jobs));
    }
  }

  private void observe(NodeStatus.Builder node) {
    NodeStatus status = node.build();
    cluster.observe(status.node(), new Observation.Reachable(status, List.of()));
  }

  private PlanningInput input() {
    return cluster.lastPass().orElseThrow().input();
  }

  private ClusterState state() {
    return cluster.state().orElseThrow();
  }

  private boolean isInSwarm() {
    return input()
        .swarm()
        .orElseThrow()
        .cluster()
        .stacks()
        .ifKnown()
        .orElseThrow()
        .containsKey(SHOP);
  }

  private void settle() throws InterruptedException {
    for (int pass = 0; pass < 10; pass++) {
      cluster.awaitChange(cluster.changes(), Duration.ZERO);
    }
  }

  private void deploy(String volume) throws InterruptedException {
    deploy("shop", "data", "volumes: {data: {" + volume + "}}", ExitCode.SUCCESS);
  }

  private void deploy(String stack, String mount, String rest, ExitCode code)
      throws InterruptedException {
    String compose = "services: {db: {image: 'db:1', volumes: ['" + mount + ":/data']}}\n" + rest;
    CliResult result =
        fixture.piped(compose, "stack", "deploy", "-", "--name", stack, "--yes", "--no-wait");
    assertEquals(code, result.code(), result.toString());
    settle();
  }

  private void run(String command, ExitCode code) throws InterruptedException {
    CliResult result = fixture.run(command.split(" "));
    assertEquals(code, result.code(), result.toString());
    settle();
  }

  private List<DataLocation> used() {
    StackData data = new StackData(state(), new StackRepository(cluster.documents()));
    return data.uses().stream().flatMap(use -> data.location(use.mount()).stream()).toList();
  }

  private Operation lastOperation() {
    return state().ledger().operations().all().getLast();
  }

  private List<DataLocation> lastDeleted() {
    return assertInstanceOf(DataTask.DeleteData.class, lastOperation().task()).locations();
  }

  private List<VolumePins.Entry> records() {
    return new VolumePins(cluster.documents()).entries();
  }

  @Test
  void attachesBlockVolumeOnAnotherNodeWithoutCopy() throws InterruptedException {
    deploy("");
    run("volume move shop_data", ExitCode.FAILURE);
    run("volume move shop_data --node pi9 --yes", ExitCode.INVALID_INPUT);
    run("volume move shop_data --node pi2 --dry-run", ExitCode.SUCCESS);
    assertEquals(Optional.of(PI1), state().ledger().blocks().holder(DATA));

    run("volume move shop_data --node pi2 --yes", ExitCode.SUCCESS);

    assertEquals(Optional.of(PI2), state().ledger().blocks().holder(DATA));
    assertEquals(Map.of(), started);
  }

  @Test
  void convertsLocalVolumeAndDeletesOnlyItsOldCopy() throws InterruptedException {
    deploy("x-storage: local");
    existing.add(LOCAL);
    source = new DataUsage(10, 2 * GIB, 0);
    run("volume move shop_data --to block --dry-run", ExitCode.SUCCESS);
    assertFalse(state().spec().storage().hasBlockStore());

    run("volume move shop_data --to block --node pi2 --yes", ExitCode.SUCCESS);

    assertEquals(List.of(BLOCK), used());
    assertEquals(List.of(3 * GIB), sizesAtCopy);
    assertEquals(Optional.of(PI2), state().ledger().blocks().holder(DATA));
    run("volume rm shop_data --yes", ExitCode.SUCCESS);
    assertEquals(List.of(LOCAL), lastDeleted());
    assertEquals(StorageKind.BLOCK, records().getFirst().kind());
  }

  @Test
  void movesThroughAllKinds() throws InterruptedException {
    deploy("");

    run("volume move shop_data --to shared --yes", ExitCode.SUCCESS);
    assertEquals(List.of(SHARED), used());
    run("volume move shop_data --to local --node pi1 --yes", ExitCode.SUCCESS);
    assertEquals(List.of(LOCAL), used());
    run("volume move shop_data --node pi2 --yes", ExitCode.SUCCESS);

    assertEquals(List.of(new DataLocation.Local("shop_data", PI2)), used());
    assertEquals(Set.of(PI1, PI2), started.get(lastOperation().job("copy")));
    existing.addAll(List.of(LOCAL, SHARED));
    run("volume rm shop_data --yes", ExitCode.SUCCESS);
    assertEquals(List.of(BLOCK, LOCAL, SHARED), lastDeleted());
  }

  @Test
  void movesDirectoryUnlessAnotherStackMountsPartOfIt() throws InterruptedException {
    deploy("shop", "/opt/docker/shop", "", ExitCode.SUCCESS);
    deploy("other", "/opt/docker/shop/logs", "", ExitCode.SUCCESS);
    existing.add(shared("shop"));
    run("volume move /opt/docker/shop --yes", ExitCode.FAILURE);
    run("stack rm other --yes", ExitCode.SUCCESS);
    run("volume rm /opt/docker/shop --yes", ExitCode.FAILURE);
    assertEquals(Operations.NONE, state().ledger().operations());

    run("volume move /opt/docker/shop --yes", ExitCode.SUCCESS);

    assertInstanceOf(DataLocation.Block.class, used().getFirst());
    assertEquals(3, started.getOrDefault(lastOperation().job("unused"), Set.of()).size());
    run("volume rm /opt/docker/shop --yes", ExitCode.SUCCESS);
    assertEquals(List.of(shared("shop")), lastDeleted());
  }

  @Test
  void failedCopyLeavesStackRunningOnItsOldData() throws InterruptedException {
    deploy("x-storage: local");
    copyResult = new JobStatus.Failed("the copy differs");

    run("volume move shop_data --yes", ExitCode.FAILURE);

    assertEquals(List.of(LOCAL), used());
    assertTrue(isInSwarm());
    run("volume rm shop_data --yes", ExitCode.SUCCESS);
    assertEquals(List.of(BLOCK), lastDeleted());
    assertEquals(StorageKind.LOCAL, records().getFirst().kind());
  }

  @Test
  void refusesDeploymentsDuringCopyAndRestartsStackAfterCancellation() throws InterruptedException {
    deploy("x-storage: local");
    copyResult = new JobStatus.Running(1, 2);
    run("volume move shop_data --yes --no-wait", ExitCode.SUCCESS);
    assertFalse(isInSwarm());
    deploy("shop", "other", "volumes: {other: {}}", ExitCode.FAILURE);
    deploy("other", "shop_data", "volumes: {shop_data: {external: true}}", ExitCode.FAILURE);
    run("volume rm shop_data --yes", ExitCode.FAILURE);

    run("operation cancel 1 --yes", ExitCode.SUCCESS);

    assertEquals(List.of(LOCAL), used());
    assertTrue(isInSwarm());
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 100", "130, 0, 500", "5, 0, 2"})
  void failsBeforeStoppingIfTargetHasFilesOrIsTooSmall(long sourceGib, long files, long freeGib)
      throws InterruptedException {
    deploy("x-storage: local");
    source = new DataUsage(10, sourceGib * GIB, 0);
    target = new DataUsage(files, 0, freeGib * GIB);

    run("volume move shop_data --yes", ExitCode.FAILURE);

    assertEquals(Operation.State.FAILED, lastOperation().state());
    assertEquals(
        DataTask.Phase.PREPARING,
        assertInstanceOf(DataTask.MoveData.class, lastOperation().task()).phase());
  }

  @ParameterizedTest
  @EnumSource
  void deletesVolumeOnlyAfterItsStackIsRemoved(StorageKind kind) throws InterruptedException {
    deploy("x-storage: " + kind.keyword());
    List<DataLocation> data = used();
    existing.addAll(data);
    run("volume rm shop_data --yes", ExitCode.FAILURE);
    run("stack stop shop --yes", ExitCode.SUCCESS);
    run("volume rm shop_data --yes", ExitCode.FAILURE);
    run("stack rm shop --volumes --dry-run", ExitCode.SUCCESS);
    run("stack rm shop --volumes", ExitCode.INVALID_INPUT);
    assertEquals(data, used());

    run("stack rm shop --volumes --yes", ExitCode.SUCCESS);

    assertEquals(data, lastDeleted());
    assertEquals(List.of(), records());
    assertEquals(Map.of(), state().ledger().blocks().volumes());
  }

  @Test
  void keepsExternalVolumeOfRemovedStack() throws InterruptedException {
    deploy("external: true");

    run("stack rm shop --volumes --yes", ExitCode.SUCCESS);

    assertEquals(Operations.NONE, state().ledger().operations());
    assertFalse(isInSwarm());
  }

  @Test
  void keepsBlockVolumeThatRemovedStackTookOver() throws InterruptedException {
    deploy("");
    run("stack rm shop --yes", ExitCode.SUCCESS);
    deploy("store", "data", "volumes: {data: {external: true, name: shop_data}}", ExitCode.SUCCESS);

    run("stack rm store --volumes --yes", ExitCode.SUCCESS);

    assertEquals(Set.of(DATA), state().ledger().blocks().volumes().keySet());
  }

  @Test
  void offersOnlyLocalVolumesThatDidNotOptOut() throws InterruptedException {
    existing.add(LOCAL);
    deploy("");
    deploy("cache", "data", "volumes: {data: {x-storage: local}}", ExitCode.SUCCESS);

    assertEquals(
        List.of("shop_data"),
        new StackData(state(), new StackRepository(cluster.documents())).convertibleVolumes());
  }

  @Test
  void doesNotListBindingOfDeletedBlockVolume() {
    fixture
        .apiFixture()
        .setVolumeSource((_, _) ->
            new DockerVolumes(
                Stream.of(DATA.dockerVolume(), "shop_nas")
                    .map(name ->
                        new DockerVolumes.Volume(
                            name, Optional.of("shop"), false, Optional.empty(), false))
                    .toList()));
    String list = fixture.run("volume", "ls").out();
    assertTrue(list.contains("shop_nas"), list);
    assertFalse(list.contains("shop_data"), list);
  }
}
