package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.OperationSimulation.ADMIN;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.cluster.ShutdownRequest;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;
import org.personalcontainers.lab.sim.world.SimRepository;
import org.personalcontainers.manager.cluster.maintenance.ShutdownHandler;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.planner.ShutdownPlanner;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.storage.backup.BackupService;
import org.personalcontainers.manager.storage.backup.BackupSetupService;
import org.personalcontainers.manager.workload.deploy.StackDeployer;

/**
 * Runs backups, restores and maintenance with hung jobs, full disks, wrong clocks and new leaders.
 */
final class BackupSimulationTest {
  private static final StackName SHOP = new StackName("shop");
  private static final StackName WIKI = new StackName("wiki");
  private static final DataLocation DATA = new DataLocation.Block(BlockScenarios.DATA);
  private static final long MIB = 1 << 20;
  private static final Duration DEADLINE = Duration.ofMinutes(20);
  private static final Duration SOON = Duration.ofMinutes(2);

  private static final String CLUSTER =
      """
      cluster: home
      nodes: {pi1: {address: 192.168.1.11}, pi2: {address: 192.168.1.12}, pi3: {address: 192.168.1.13}}
      storage: {block_volumes: true}
      """;

  private static final String COMPOSE =
      """
      services:
        app: {image: "app:1", labels: {org.personalcontainers.backup.stop: "true"}, volumes: ["data:/data"]}
      volumes: {data: {}}
      """;

  private static OperationSimulation cluster(long seed) throws InterruptedException {
    var cluster = new OperationSimulation(seed, SpecUpdater.parseSpec(CLUSTER));
    var credentials =
        new BackupMessages.Credentials(
            new RepositoryUrl("/mnt/backups"),
            Optional.empty(),
            new TreeMap<>(),
            Optional.of(SimRepository.KEY.value()));
    cluster.request(api ->
        new BackupSetupService(api)
            .setUp(ADMIN, new BackupMessages.Setup(credentials, false, TimeZoneName.UTC)));
    deploy(cluster, SHOP);
    deploy(cluster, WIKI);
    cluster.run(Duration.ofMinutes(1));
    cluster.world().stackFiles().write(DATA, 100 * MIB);
    return cluster;
  }

  private static void deploy(OperationSimulation cluster, StackName stack)
      throws InterruptedException {
    var request = new DeployStackRequest("compose.yml", COMPOSE, new TreeMap<>(), new TreeMap<>());
    cluster.request(api ->
        new StackDeployer(api, stack).deploy(request, Optional.empty(), true, _ -> {}, ADMIN));
  }

  private static OperationId backUp(OperationSimulation cluster, StackName stack)
      throws InterruptedException {
    return cluster
        .request(api ->
            new BackupService(api)
                .start(
                    ADMIN,
                    new BackupMessages.Selection(List.of(stack)),
                    it ->
                        new BackupAction.BackUp(it, BackupAction.Reason.MANUAL, Optional.empty())))
        .operations()
        .getFirst()
        .id();
  }

  private static List<BackupList.Item> backups(OperationSimulation cluster, StackName stack) {
    return cluster.world().repository().backups().stream()
        .filter(it ->
            it.stack().equals(Optional.of(stack)) && it.reason() != BackupAction.Reason.RESTORE)
        .toList();
  }

  private static OperationId restore(OperationSimulation cluster, StackName stack)
      throws InterruptedException {
    BackupId backup = backups(cluster, stack).getFirst().id();
    return cluster
        .request(api ->
            new BackupService(api)
                .restore(
                    ADMIN, backup, new BackupMessages.Restore(Optional.empty(), Optional.empty())))
        .operations()
        .getFirst()
        .id();
  }

  private static OperationId reboot(OperationSimulation cluster) throws InterruptedException {
    var request =
        new MaintenanceStatus.Request(
            MaintenanceTask.MaintainNodes.Work.REBOOT, Optional.empty(), Optional.empty(), true);
    return cluster.maintenance().start(ADMIN, request).operations().getFirst().id();
  }

  private static void assertEnds(
      Operation.State expected, OperationSimulation cluster, OperationId id, Duration limit)
      throws InterruptedException {
    cluster.runUntil(
        limit,
        "operation " + id + " ends",
        () -> !cluster.state().ledger().operations().isRunning(id));
    Operation operation = cluster.state().ledger().operations().get(id).orElseThrow();
    assertEquals(expected, operation.state(), operation.toString());
  }

  private static boolean reports(OperationSimulation cluster, FindingCode code)
      throws InterruptedException {
    return cluster.findings().stream().anyMatch(it -> it.code() == code);
  }

  private static Predicate<BackgroundJob> savesPartOf(StackName stack) {
    return job ->
        job instanceof BackgroundJob.Backup(BackupJob.SavePart save, _)
            && save.stack().equals(Optional.of(stack));
  }

  private static boolean writes(BackgroundJob job) {
    return job instanceof BackgroundJob.Backup(BackupJob.RestorePart _, _);
  }

  @Test
  void hungBackupDelaysNoOtherAndFailsAndStartsItsStack() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    cluster.world().jobFaults().hang(savesPartOf(SHOP));
    OperationId hung = backUp(cluster, SHOP);

    assertEnds(Operation.State.SUCCEEDED, cluster, backUp(cluster, WIKI), SOON);
    assertFalse(cluster.isRunning(SHOP));
    assertEnds(Operation.State.FAILED, cluster, hung, DEADLINE);
    cluster.run(SOON);
    assertTrue(cluster.isRunning(SHOP));
    assertTrue(reports(cluster, FindingCode.BACKUP_FAILED));
  }

  @Test
  void slowBackupContinuesAndGivesWayToRestoreAndReboot() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    assertEnds(Operation.State.SUCCEEDED, cluster, backUp(cluster, WIKI), SOON);
    cluster.world().jobFaults().slowDown(savesPartOf(SHOP), Duration.ofMinutes(40));
    OperationId slow = backUp(cluster, SHOP);
    cluster.run(SOON);

    assertEnds(Operation.State.SUCCEEDED, cluster, restore(cluster, WIKI), SOON);
    assertEnds(Operation.State.SUCCEEDED, cluster, reboot(cluster), DEADLINE);
    assertEnds(Operation.State.SUCCEEDED, cluster, slow, Duration.ofMinutes(45));
  }

  @Test
  void restoreThatDoesNotFitChangesNothing() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    // The files fit into the volume of 1 GiB, but a restore asks for room to spare.

    cluster.world().blockImages().setCapacity(2048 * MIB + 100 * MIB);
    cluster.world().stackFiles().write(DATA, 1000 * MIB);
    assertEnds(Operation.State.SUCCEEDED, cluster, backUp(cluster, SHOP), SOON);

    assertEnds(Operation.State.FAILED, cluster, restore(cluster, SHOP), SOON);
    cluster.run(SOON);
    assertTrue(cluster.isRunning(SHOP));
  }

  @Test
  void hungRestoreLeavesItsStackStoppedUntilItIsRepeated() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    assertEnds(Operation.State.SUCCEEDED, cluster, backUp(cluster, SHOP), SOON);
    cluster.world().jobFaults().hang(BackupSimulationTest::writes);

    assertEnds(Operation.State.FAILED, cluster, restore(cluster, SHOP), DEADLINE);
    assertTrue(reports(cluster, FindingCode.RESTORE_FAILED));
    assertThrows(ApiException.class, () -> deploy(cluster, SHOP));
    assertEnds(Operation.State.FAILED, cluster, backUp(cluster, SHOP), SOON);

    cluster.world().jobFaults().hang(_ -> false);
    assertEnds(Operation.State.SUCCEEDED, cluster, restore(cluster, SHOP), SOON);
    cluster.run(SOON);
    assertTrue(cluster.isRunning(SHOP));
    assertFalse(reports(cluster, FindingCode.RESTORE_FAILED));
  }

  @Test
  void scheduleContinuesAfterClockWasOneMonthAhead() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    cluster.setClockError(Duration.ofDays(30));
    cluster.run(Duration.ofMinutes(5));
    cluster.setClockError(Duration.ZERO);
    cluster.run(SOON);
    int before = backups(cluster, SHOP).size();

    cluster.setClockError(Duration.ofHours(2));
    cluster.runUntil(DEADLINE, "the nightly backup", () -> backups(cluster, SHOP).size() > before);
  }

  @Test
  void retryThatMustWaitCommitsNothing() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    cluster.world().jobFaults().hang(savesPartOf(SHOP));
    assertEnds(Operation.State.FAILED, cluster, backUp(cluster, SHOP), DEADLINE);
    cluster.world().jobFaults().hang(job -> job instanceof BackgroundJob.Reboot);
    reboot(cluster);
    cluster.run(SOON);
    cluster.setClockError(Duration.ofMinutes(40));
    cluster.run(SOON);
    assertTrue(BackupRecords.isRunning(cluster.state().ledger(), Optional.of(SHOP)));

    long before = cluster.commits();
    cluster.run(SOON);
    assertTrue(cluster.commits() - before < 3, cluster.commits() - before + " commits");
  }

  @Test
  void reportsWindowThatFindingHasBlocked() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    cluster.world().jobFaults().hang(savesPartOf(SHOP));
    assertEnds(Operation.State.FAILED, cluster, backUp(cluster, SHOP), DEADLINE);
    cluster
        .maintenance()
        .configure(
            ADMIN,
            new MaintenanceSpec(
                Optional.of(new MaintenanceSpec.Window("01:00")), TimeZoneName.UTC, true));
    cluster.run(SOON);
    assertFalse(reports(cluster, FindingCode.MAINTENANCE_WINDOW_MISSED));

    cluster.setClockError(Duration.ofHours(3));
    cluster.run(SOON);
    assertTrue(reports(cluster, FindingCode.MAINTENANCE_WINDOW_MISSED));
  }

  @Test
  void forcedRebootStopsAtSameFindingOfAnotherStack() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    backUp(cluster, SHOP);
    backUp(cluster, WIKI);
    cluster.awaitOperations(SOON);
    cluster.world().jobFaults().hang(BackupSimulationTest::writes);
    assertEnds(Operation.State.FAILED, cluster, restore(cluster, SHOP), DEADLINE);
    restore(cluster, WIKI);
    cluster.run(Duration.ofMinutes(10));

    assertEnds(Operation.State.FAILED, cluster, reboot(cluster), Duration.ofMinutes(40));
    assertEnds(Operation.State.SUCCEEDED, cluster, reboot(cluster), DEADLINE);
  }

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("operation.seeds", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyOperationEndsAndNoStackStaysStoppedWithoutFinding(long seed)
      throws InterruptedException {
    OperationSimulation cluster = cluster(seed);
    backUp(cluster, SHOP);
    backUp(cluster, WIKI);
    cluster.awaitOperations(DEADLINE);
    for (int i = 0; i < 12; i++) {
      try {
        requestOperation(cluster);
      } catch (ApiException | UnknownOutcomeException refused) {
        // The cluster can refuse any request, for example without a leader.
      }
      cluster.run(Duration.ofSeconds(cluster.random().between(0, 20)));
      injectFault(cluster);
      cluster.run(Duration.ofSeconds(cluster.random().between(0, 90)));
    }

    cluster.world().jobFaults().hang(_ -> false);
    cluster.run(SOON);
    cluster.awaitOperations(Duration.ofHours(2));
    cluster.run(SOON);
    cluster.awaitOperations(DEADLINE);
    cluster.run(Duration.ofSeconds(40));
    for (StackName stack : List.of(SHOP, WIKI)) {
      assertTrue(
          cluster.isRunning(stack)
              || cluster.findings().stream()
                  .anyMatch(it ->
                      it.code() == FindingCode.RESTORE_FAILED
                          && it.subject().equals(EventSubject.Kind.STACK.named(stack))),
          stack + " is stopped; " + cluster.state().ledger().operations());
    }
  }

  private static void requestOperation(OperationSimulation cluster) throws InterruptedException {
    StackName stack = cluster.random().pick(List.of(SHOP, WIKI));
    switch (cluster.random().between(0, 5)) {
      case 0, 1 -> backUp(cluster, stack);
      case 2, 3 -> restore(cluster, stack);
      case 4 -> deploy(cluster, stack);
      default -> reboot(cluster);
    }
  }

  private static void injectFault(OperationSimulation cluster) {
    SimRandom random = cluster.random();
    switch (random.between(0, 6)) {
      case 0 -> cluster.killLeader();
      case 1 ->
          cluster.cutPower(
              SpecGenerator.name(random.between(1, 3)),
              Duration.ofSeconds(random.between(10, 120)));
      case 2 -> cluster.setClockError(Duration.ofHours(random.between(-1000, 1000)));
      case 3 ->
          cluster
              .world()
              .jobFaults()
              .hang(job -> job instanceof BackgroundJob.Backup && random.withProbability(0.2));
      case 4 -> cluster.world().jobFaults().hang(BackupSimulationTest::writes);
      case 5 -> {
        cluster.world().blockImages().setCapacity(2048 * MIB);
        cluster.world().stackFiles().write(DATA, 1000 * MIB);
      }
      default -> cluster.world().jobFaults().hang(_ -> false);
    }
  }

  /** A simulated node gets its power back after half a minute. */
  private static OperationId shutDown(OperationSimulation cluster) throws InterruptedException {
    return cluster
        .request(api -> new ShutdownHandler(api).start(ADMIN, new ShutdownRequest(60)))
        .operations()
        .getFirst()
        .id();
  }

  private static List<String> bootIds(OperationSimulation cluster) throws InterruptedException {
    return List.copyOf(
        cluster.request(api -> ShutdownPlanner.bootIds(api.lastPass().input())).values());
  }

  @Test
  void shutdownInterruptsBackupAndSurvivesHungJobAndNewLeader() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    cluster.world().jobFaults().hang(savesPartOf(SHOP));
    OperationId backup = backUp(cluster, SHOP);
    cluster.run(SOON);
    List<String> before = bootIds(cluster);
    cluster.world().jobFaults().hang(BackgroundJob.AwaitTasksStopped.class::isInstance);

    OperationId shutdown = shutDown(cluster);
    assertEquals(shutdown, shutDown(cluster));
    cluster.killLeader();

    assertEnds(Operation.State.SUCCEEDED, cluster, shutdown, Duration.ofMinutes(4));
    assertEnds(Operation.State.SUCCEEDED, cluster, backup, Duration.ofMinutes(4));
    assertTrue(Collections.disjoint(before, bootIds(cluster)));
    assertStarted(cluster);
  }

  @Test
  void shutdownDoesNotContinueAfterMostNodesLostPower() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    String survivor = bootIds(cluster).getFirst();
    OperationId shutdown = shutDown(cluster);

    cluster.cutPower(new NodeName("pi2"), Duration.ofMinutes(1));
    cluster.cutPower(new NodeName("pi3"), Duration.ofMinutes(1));

    assertEnds(Operation.State.FAILED, cluster, shutdown, Duration.ofMinutes(4));
    cluster.run(SOON);
    assertEquals(survivor, bootIds(cluster).getFirst());
    assertStarted(cluster);
  }

  @Test
  void expiredShutdownPowersOffNoNode() throws InterruptedException {
    OperationSimulation cluster = cluster(1);
    List<String> before = bootIds(cluster);
    OperationId shutdown = shutDown(cluster);

    cluster.setClockError(Duration.ofMinutes(30));

    assertEnds(Operation.State.FAILED, cluster, shutdown, SOON);
    cluster.run(SOON);
    assertEquals(before, bootIds(cluster));
    assertStarted(cluster);
  }

  private static void assertStarted(OperationSimulation cluster) throws InterruptedException {
    PlanningInput input = cluster.request(api -> api.lastPass().input());
    for (NodeName node : input.spec().nodes().keySet()) {
      assertEquals(Availability.ACTIVE, input.member(node).orElseThrow().availability());
    }
    assertTrue(input.ledger().blocks().holder(new BlockVolumeName("wiki_data")).isPresent());
  }
}
