package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.BlockScenarios.CONTENT;
import static org.personalcontainers.lab.sim.BlockScenarios.DATA;
import static org.personalcontainers.lab.sim.BlockScenarios.LOGS;
import static org.personalcontainers.lab.sim.BlockScenarios.QUEUE;
import static org.personalcontainers.lab.sim.BlockScenarios.STACK;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.lab.sim.CrashInjector.ReachedPoint;
import org.personalcontainers.lab.sim.CrashInjector.Victim;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.lab.sim.world.World;
import org.personalcontainers.manager.control.planner.Planner;

/** Runs fixed scenarios in which pi1 first holds the volume. Times count from the first fault. */
final class BlockVolumeTest {
  private static final long DEPLOYMENT = 60_000;
  private static final long START = 90_000;
  private static final long LONG = 120_000;
  private static final long GIB = 1L << 30;

  private final List<ScheduledEvent> events = new ArrayList<>();
  private final Set<Step> steps = new LinkedHashSet<>();
  private final List<PlanningInput> inputs = new ArrayList<>();
  private ClusterSpec spec = spec(3, 1, 2, 3);
  private List<List<BlockVolumeName>> groups = List.of(List.of(DATA));
  private UnaryOperator<Plan> planFilter = plan -> plan;
  private long seed = 1;

  static List<ScenarioEvent> losses() {
    return List.of(
        new ScenarioEvent.PowerCut(pi(1), LONG),
        new ScenarioEvent.Partition(nodes(1), LONG),
        new ScenarioEvent.OnlyStorageReachable(pi(1), LONG),
        new ScenarioEvent.Frozen(pi(1), LONG));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void fencesLostHolderMovesVolumeAndReadmitsHolder(ScenarioEvent loss) {
    at(0, loss);
    expectWriters(40_000, 2);
    expectWriters(LONG + 30_000, 2);
    assertEquals(Simulation.Interventions.NONE, assertConverges().interventions());
    assertEquals(List.of(pi(1), pi(2)), holders());
    assertEquals(List.of(nodes(1), nodes()), fences());
  }

  @ParameterizedTest
  @MethodSource("losses")
  void onlyPowerCutIsSafeWithoutFence(ScenarioEvent loss) {
    script(0, world -> world.blockImages().disableFences());
    at(0, loss);
    expectWriters(LONG + 30_000, 2);
    if (loss instanceof ScenarioEvent.PowerCut) {
      assertConverges();
    } else {
      assertEquals(
          "ONE_WRITER", assertInstanceOf(Outcome.Failed.class, run().outcome()).invariant());
    }
  }

  /** Simulated steps take up to 1.2 s each: the fence, the attach and the label. */
  @Test
  void labelsNewHolderWithinFourSecondsOfFence() {
    at(0, new ScenarioEvent.PowerCut(pi(1), LONG));
    script(LONG, _ -> {});
    List<Duration> times = new ArrayList<>();
    script(
        0,
        world ->
            planFilter =
                plan -> {
                  if (plan.steps().stream().anyMatch(MemberStep.LabelNode.class::isInstance)) {
                    times.add(world.now());
                  }
                  return plan;
                });
    for (seed = 1; seed <= 5; seed++) {
      times.clear();
      planFilter = plan -> plan;
      assertConverges();
      assertTrue(times.getLast().minus(times.getFirst()).toMillis() < 4_000, times::toString);
    }
  }

  static List<ScenarioEvent> harmlessFaults() {
    return List.of(
        new ScenarioEvent.AgentStalled(pi(1), LONG),
        new ScenarioEvent.AgentRestarted(pi(1)),
        new ScenarioEvent.LeaderKilled(),
        new ScenarioEvent.PowerCut(pi(2), LONG));
  }

  @ParameterizedTest
  @MethodSource("harmlessFaults")
  void movesNothingWhileHolderWorks(ScenarioEvent fault) {
    at(0, fault);
    expectWriters(LONG - 1, 1);
    assertConverges();
    assertEquals(List.of(pi(1)), holders());
    assertEquals(List.of(), fences());
  }

  @Test
  void returnsUnattendedAfterPowerCutOfAllNodes() {
    for (seed = 1; seed <= 5; seed++) {
      events.clear();
      at(0, new ScenarioEvent.PowerCutAll(20_000));
      script(90_000, world -> assertEquals(1, world.blockImages().writers(DATA).size()));
      assertEquals(Simulation.Interventions.NONE, assertConverges().interventions());
    }
  }

  @Test
  void fenceSurvivesPowerCutOfOtherNodes() {
    at(0, new ScenarioEvent.OnlyStorageReachable(pi(1), 2 * LONG));
    at(60_000, new ScenarioEvent.PowerCut(pi(2), 10_000));
    at(60_000, new ScenarioEvent.PowerCut(pi(3), 10_000));
    script(2 * LONG - 1, world -> assertEquals(1, world.blockImages().writers(DATA).size()));
    assertConverges();
  }

  @Test
  void keepsVolumeWritableWithoutManagers() {
    spec = spec(5, 1, 4, 5);
    at(0, new ScenarioEvent.Partition(nodes(2, 3), LONG));
    at(0, new ScenarioEvent.PowerCut(pi(2), LONG));
    expectWriters(LONG - 1, 1);
    assertConverges();
    assertEquals(List.of(pi(1)), holders());
  }

  @Test
  void waitsForFenceOnMajorityOfBricks() {
    spec = spec(5, 1, 2, 4);
    at(0, new ScenarioEvent.AgentStalled(pi(4), LONG));
    at(0, new ScenarioEvent.OnlyStorageReachable(pi(1), 2 * LONG));
    expectWriters(LONG - 1, 1);
    expectWriters(LONG + 30_000, 2);
    assertConverges();
  }

  @Test
  void staysWithHolderWhileBlockStoreHasNoQuorum() {
    spec = spec(5, 1, 4, 5);
    at(0, new ScenarioEvent.Partition(nodes(1, 4), LONG));
    expectWriters(LONG - 1, 1);
    assertConverges();
    assertEquals(List.of(), fences());
  }

  @ParameterizedTest
  @EnumSource
  void survivesCrashAtEveryPointOfFailover(Victim victim) {
    crashAtEveryPoint(new ScenarioEvent.OnlyStorageReachable(pi(1), 60_000), victim);
  }

  @ParameterizedTest
  @EnumSource
  void survivesCrashAtEveryPointOfDrain(Victim victim) {
    crashAtEveryPoint(drain(1), victim);
  }

  private void crashAtEveryPoint(ScenarioEvent cause, Victim victim) {
    expectWriters(-1, 1);
    int before = assertConverges().points().size();
    at(0, cause);
    script(90_000, _ -> {});
    List<ReachedPoint> points = assertConverges().points();
    assertTrue(points.size() > before + 15, points::toString);
    for (ReachedPoint point : points.subList(before, points.size())) {
      at(-1, new ScenarioEvent.Killed(point.point(), victim));
      assertEquals(new Outcome.Converged(), run(RunHistory.Tracing.OFF).outcome(), point::toString);
      events.removeLast();
    }
  }

  @Test
  void drainMovesGroupTogetherWithoutFence() {
    groups = List.of(List.of(DATA, LOGS), List.of(QUEUE));
    at(0, drain(1));
    expectWriters(10_000, 3);
    assertConverges();
    assertEquals(List.of(DATA, LOGS), ledger().heldBy(pi(3)));
    assertEquals(List.of(), fences());
  }

  @Test
  void remountsOnSameNodeAfterIoError() {
    at(0, new ScenarioEvent.IoError(pi(1)));
    expectWriters(45_000, 1);
    assertConverges();
    assertEquals(List.of(pi(1), pi(1)), holders());
  }

  @Test
  void movesWithoutFenceIfOnlyDockerFails() {
    script(0, world -> nodes(2, 3).forEach(other -> world.partition(pi(1), other)));
    script(0, world -> world.exemptStorage(pi(1)));
    expectWriters(LONG, 2);
    assertConverges();
    assertEquals(List.of(), fences());
  }

  @Test
  void growsUpToLimit() {
    for (int round = 0; round < 4; round++) {
      at(round * 40_000L, new ScenarioEvent.Filled(DATA, 100 * GIB));
    }
    assertConverges();
    assertEquals(BlockScenarios.LIMIT_BYTES, device(DATA).orElseThrow().sizeBytes());
  }

  @Test
  void growthThatDoesNotFitDelaysNoSmallerOne() {
    groups = List.of(List.of(DATA), List.of(LOGS));
    script(0, world -> world.blockImages().setCapacity(4 * GIB));
    at(0, new ScenarioEvent.Filled(DATA, GIB));
    at(40_000, new ScenarioEvent.Filled(DATA, 2 * GIB));
    at(80_000, new ScenarioEvent.Filled(LOGS, GIB));
    script(LONG, _ -> assertEquals(2 * GIB, device(LOGS).orElseThrow().sizeBytes()));
    script(LONG, world -> world.blockImages().setCapacity(100 * GIB));
    assertConverges();
  }

  @Test
  void leavesDamagedVolumeDetachedUntilItIsRepaired() {
    script(0, world -> world.blockImages().setDamaged(DATA, true));
    at(0, new ScenarioEvent.IoError(pi(1)));
    expectWriters(LONG);
    script(LONG, world -> world.blockImages().setDamaged(DATA, false));
    assertConverges();
  }

  @Test
  void neverCreatesMissingImageAgain() {
    script(0, world -> world.blockImages().lose(DATA));
    at(0, new ScenarioEvent.PowerCut(pi(1), LONG));
    script(LONG, world -> assertFalse(world.blockImages().exists(DATA)));
    at(LONG, new ScenarioEvent.StackChanged(STACK, new DesiredStack.Removed()));
    assertConverges();
  }

  @Test
  void keepsImageOfStoppedAndRemovedStack() {
    at(
        0,
        new ScenarioEvent.StackChanged(STACK, new DesiredStack.Stopped(CONTENT, Optional.empty())));
    expectWriters(10_000);
    at(10_000, deployment());
    expectWriters(20_000, 1);
    at(20_000, new ScenarioEvent.StackChanged(STACK, new DesiredStack.Removed()));
    expectWriters(30_000);
    script(30_000, world -> assertTrue(world.blockImages().exists(DATA)));
    assertConverges();
    assertEquals(Optional.empty(), ledger().holder(DATA));
  }

  @Test
  void returnsAfterSwitchOfStorageTls() {
    at(0, new ScenarioEvent.Edited(new SpecEdit.StorageTlsSet(true)));
    assertEquals(1, assertConverges().interventions().approvals());
  }

  @Test
  void continuesOnSurvivorAfterDisasterRecovery() {
    at(0, new ScenarioEvent.MajorityLost(nodes(1, 3), 2 * LONG));
    at(60_000, new ScenarioEvent.Recovered(pi(2), nodes(1, 3)));
    expectWriters(2 * LONG - 1, 2);
    at(3 * LONG, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(SpecGenerator.plain(1))));
    assertConverges();
    assertEquals(nodes(3), ledger().fenced());
  }

  @Test
  void replacesDeadHolderAndKeepsItFenced() {
    spec = spec(4, 1, 2, 3);
    BrickLocation brick = new BrickLocation(pi(1), shared().brickRoot(), 1, new BrickId("old"));
    at(0, new ScenarioEvent.PermanentFailure(pi(1)));
    changeBricks(60_000, shared(1, 2, 3).toBuilder().nodes(List.of()).build());
    at(
        61_000,
        new ScenarioEvent.OperationRequested(
            new MaintenanceTask.ReplaceNode(pi(1), pi(4), List.of(brick))));
    for (seed = 1; seed <= 5; seed++) {
      assertConverges();
      assertTrue(inputs.getLast().isRemoved(pi(1)), inputs.getLast().ledger().operations() + "");
      assertEquals(nodes(1), ledger().fenced());
    }
  }

  @Test
  void detachesRunningNodeFromPoolOnlyAfterItsOtherSteps() {
    spec = spec(4, 1, 2, 3);
    BrickLocation brick = new BrickLocation(pi(3), shared().brickRoot(), 1, new BrickId("old"));
    changeBricks(0, shared(1, 2, 3).toBuilder().nodes(List.of()).build());
    at(
        1_000,
        new ScenarioEvent.OperationRequested(
            new MaintenanceTask.ReplaceNode(pi(3), pi(4), List.of(brick))));

    assertConverges();

    var detaching =
        inputs.stream()
            .map(input -> new Planner().plan(input).steps())
            .filter(steps -> steps.stream().anyMatch(PoolStep.DetachPeer.class::isInstance))
            .findFirst()
            .orElseThrow();
    assertEquals(
        List.of(), detaching.stream().filter(HostStep.StartJob.class::isInstance).toList());
  }

  @Test
  void movesVolumeOffRunningNodeBeforeItIsReplaced() {
    spec = spec(5, 2, 3, 4);
    at(
        0,
        new ScenarioEvent.OperationRequested(
            new MaintenanceTask.ReplaceNode(pi(1), pi(5), List.of())));

    assertConverges();

    assertTrue(inputs.getLast().isRemoved(pi(1)), inputs.getLast().ledger().operations() + "");
    assertEquals(List.of(pi(1), pi(2)), holders());
    assertEquals(List.of(), fences());
  }

  /** The fenced node's own brick and a new one without the fence would be a quorum. */
  @Test
  void addsNoBrickOnNodeThatLacksFence() {
    spec = spec(5, 1, 2, 4);
    delayFence(pi(5), -1, 3 * LONG);
    at(0, new ScenarioEvent.OnlyStorageReachable(pi(1), 4 * LONG));
    at(LONG, new ScenarioEvent.PermanentFailure(pi(4)));
    changeBricks(LONG + 10_000, shared(1, 2, 5));
    script(4 * LONG, _ -> {});
    assertConverges();
  }

  @Test
  void startsNoBrickOnReinstalledNodeThatLacksFence() {
    spec = spec(5, 1, 2, 4);
    at(0, new ScenarioEvent.OnlyStorageReachable(pi(1), 4 * LONG));
    at(60_000, new ScenarioEvent.SystemDiskWiped(pi(4), 10_000));
    delayFence(pi(4), 60_000, 3 * LONG);
    script(4 * LONG, _ -> {});
    assertConverges();
  }

  /** The operator approves everything in the meantime. */
  private void delayFence(NodeName node, long from, long until) {
    script(from, _ -> planFilter = withoutFenceOn(node));
    IntStream.rangeClosed(3, 9).forEach(n -> at(n * 30_000L, new ScenarioEvent.Approved()));
    script(until, _ -> planFilter = plan -> plan);
  }

  /** Has the effect of a step that keeps failing. */
  private static UnaryOperator<Plan> withoutFenceOn(NodeName node) {
    return plan ->
        new Plan(
            plan.steps().stream()
                .filter(step ->
                    !(step instanceof BlockStep.WriteBrickFence write && write.node().equals(node)))
                .toList(),
            plan.waiting());
  }

  private void changeBricks(long time, VolumeSpec shared) {
    for (VolumeSpec volume : List.of(shared, BlockScenarios.store(shared))) {
      at(time, new ScenarioEvent.Edited(new SpecEdit.VolumeChanged(volume)));
    }
  }

  private static ScenarioEvent drain(int node) {
    return new ScenarioEvent.Edited(new SpecEdit.AvailabilitySet(pi(node), Availability.DRAIN));
  }

  private ScenarioEvent deployment() {
    return new ScenarioEvent.StackChanged(STACK, BlockScenarios.stack(groups));
  }

  private void expectWriters(long time, int... nodes) {
    script(
        time,
        world ->
            assertEquals(
                List.copyOf(nodes(nodes)), world.blockImages().writers(DATA), "at " + time));
  }

  private void script(long time, Consumer<World> action) {
    at(time, new ScenarioEvent.Scripted(action));
  }

  private void at(long time, ScenarioEvent event) {
    events.add(new ScheduledEvent(START + time, Scenario.Trigger.IMMEDIATE, event));
  }

  private Result assertConverges() {
    Result result = run();
    if (result.outcome() instanceof Outcome.Failed) {
      result.history().forEach(System.out::println);
    }
    assertEquals(new Outcome.Converged(), result.outcome());
    return result;
  }

  private Result run() {
    return run(RunHistory.Tracing.ON);
  }

  private Result run(RunHistory.Tracing tracing) {
    List<ScheduledEvent> all = new ArrayList<>(events);
    all.addFirst(new ScheduledEvent(DEPLOYMENT, Scenario.Trigger.IMMEDIATE, deployment()));
    long end = all.stream().mapToLong(ScheduledEvent::time).max().orElseThrow() + 1_000;
    Planner planner = new Planner();
    inputs.clear();
    return Simulation.run(
        seed,
        new Scenario(spec, all, end),
        input -> {
          Plan plan = planFilter.apply(planner.plan(input));
          inputs.add(input);
          steps.addAll(plan.steps());
          return plan;
        },
        tracing);
  }

  private BlockLedger ledger() {
    return inputs.getLast().ledger().blocks();
  }

  private Optional<BlockStatus.Device> device(BlockVolumeName volume) {
    return inputs.getLast().statuses().values().stream()
        .flatMap(status -> status.blocks().flatMap(blocks -> blocks.device(volume)).stream())
        .findFirst();
  }

  /** Returns the nodes to which the volume was assigned, in order. */
  private List<NodeName> holders() {
    return entries(LedgerEntry.BlockAssigned.class).stream()
        .map(LedgerEntry.BlockAssigned::node)
        .toList();
  }

  private List<SortedSet<NodeName>> fences() {
    return entries(LedgerEntry.FenceChanged.class).stream()
        .map(LedgerEntry.FenceChanged::nodes)
        .toList();
  }

  private <T> List<T> entries(Class<T> type) {
    return steps.stream()
        .map(step -> step instanceof WriteLedger(var entry) ? entry : step)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private static ClusterSpec spec(int size, int... bricks) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    IntStream.rangeClosed(1, size)
        .mapToObj(SpecGenerator::plain)
        .forEach(node -> nodes.put(node.name(), node));
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>();
    List.of(shared(bricks), BlockScenarios.store(shared(bricks)))
        .forEach(volume -> volumes.put(volume.name(), volume));
    return ClusterSpec.builder(new ClusterName("home"), nodes)
        .storage(new StorageSpec(StorageSpec.Driver.GLUSTER, volumes))
        .build();
  }

  private static VolumeSpec shared(int... bricks) {
    return VolumeSpec.builder(new VolumeName("docker"), VolumeSpec.DEFAULT_MOUNT)
        .replicas(3)
        .nodes(List.copyOf(nodes(bricks)))
        .build();
  }

  private static SortedSet<NodeName> nodes(int... numbers) {
    return new TreeSet<>(IntStream.of(numbers).mapToObj(SpecGenerator::name).toList());
  }

  private static NodeName pi(int number) {
    return SpecGenerator.name(number);
  }
}
