package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Scenario.Trigger;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.manager.control.planner.Planner;

/** Changes the bricks of a volume in a running cluster, with and without power cuts. */
final class BrickChangeSimulationTest {
  private static final long SEEDS = Long.getLong("sim.brickSeeds", 3);
  private static final long EDIT_TIME = 120_000;

  /** A change to the volume, and whether it needs an approval in a healthy cluster. */
  enum Change {
    GROW(on(1), on(1, 2, 3), false),
    OTHER_DISK(on(1, 2, 3), onUsb(on(1, 2, 3)), false),
    OTHER_NODE(on(1, 2, 3), on(2, 3, 4), false),
    ONLY_BRICK_TO_OTHER_NODE(on(1), on(2), false),
    ARBITER_TO_REPLICA(withArbiter(3), on(1, 2, 3), false),
    ARBITER_TO_OTHER_NODE(withArbiter(3), withArbiter(4), false),
    ARBITER_VOLUME_TO_OTHER_DISK(withArbiter(3), onUsb(withArbiter(3)), false),
    REPLICA_TO_ARBITER(on(1, 2, 3), withArbiter(3), true),
    SHRINK(on(1, 2, 3), on(2), true);

    @SuppressWarnings("ImmutableEnumChecker")
    private final VolumeSpec before;

    @SuppressWarnings("ImmutableEnumChecker")
    private final VolumeSpec after;

    private final boolean needsApproval;

    Change(VolumeSpec before, VolumeSpec after, boolean needsApproval) {
      this.before = before;
      this.after = after;
      this.needsApproval = needsApproval;
    }
  }

  private static VolumeSpec on(int... nodes) {
    return VolumeSpec.builder(new VolumeName("docker"), VolumeSpec.DEFAULT_MOUNT)
        .replicas(nodes.length)
        .nodes(IntStream.of(nodes).mapToObj(SpecGenerator::name).toList())
        .build();
  }

  private static VolumeSpec withArbiter(int node) {
    return on(1, 2).toBuilder().arbiter(Optional.of(SpecGenerator.name(node))).build();
  }

  private static VolumeSpec onUsb(VolumeSpec volume) {
    return volume.toBuilder().bricks(new HostPath("/media/usb")).build();
  }

  @ParameterizedTest
  @EnumSource
  void asksForApprovalOnlyIfACopyIsLost(Change change) {
    Simulation.Result result = run(1, change.before, List.of(edit(0, change.after)));
    assertEquals(new Outcome.Converged(), result.outcome());
    assertEquals(change.needsApproval ? 1 : 0, result.interventions().approvals());
  }

  @ParameterizedTest
  @EnumSource
  void convergesAfterPowerCuts(Change change) {
    for (long seed = 7; seed < 7 + SEEDS; seed++) {
      SimRandom random = SimRandom.of(seed);
      NodeName node = SpecGenerator.name(random.between(1, 4));
      ScenarioEvent fault =
          seed % 3 == 0
              ? new ScenarioEvent.PowerCutAll(20_000)
              : new ScenarioEvent.Crash(
                  node,
                  random.pick(List.of(ScenarioEvent.Edge.values())),
                  random.between(1, 6),
                  random.between(5_000, 60_000));
      List<ScheduledEvent> events =
          List.of(
              edit(0, change.after),
              at(random.between(1, seed % 3 == 0 ? 40_000 : 1_000), fault),
              at(45_000, new ScenarioEvent.Approved()));
      assertEquals(
          new Outcome.Converged(), run(seed, change.before, events).outcome(), "seed " + seed);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OTHER_NODE", "ONLY_BRICK_TO_OTHER_NODE"})
  void healsOnlyAfterAllNodesHaveCheckedTheirMounts(Change change) {
    Set<NodeName> checked = new HashSet<>();
    List<Integer> checkedAtHeal = new ArrayList<>();

    run(
        1,
        change.before,
        List.of(edit(0, change.after)),
        step -> {
          switch (step) {
            case HostStep.StartJob(var node, _, BackgroundJob.AwaitMounts _) -> checked.add(node);
            case VolumeStep.SetVolumeOptions set when resumesHealing(set) ->
                checkedAtHeal.add(checked.size());
            default -> {}
          }
        });

    assertEquals(Set.of(4), Set.copyOf(checkedAtHeal));
  }

  @ParameterizedTest
  @EnumSource(names = {"GROW", "OTHER_DISK"})
  void looksUpFilesForEachNewBrickAfterHealingHasResumed(Change change) {
    List<String> order = new ArrayList<>();

    run(
        1,
        change.before,
        List.of(edit(0, change.after)),
        step -> {
          switch (step) {
            case BrickStep.AddBricks _ -> order.add("pause");
            case HostStep.StartJob(_, _, BackgroundJob.LookUpFiles _) -> order.add("look up");
            case VolumeStep.SetVolumeOptions set when resumesHealing(set) -> order.add("resume");
            default -> {}
          }
        });

    List<String> cycle = List.of("pause", "resume", "look up");
    assertEquals(
        Collections.nCopies(change == Change.GROW ? 2 : 3, cycle).stream()
            .flatMap(List::stream)
            .toList(),
        IntStream.range(0, order.size())
            .filter(i -> i == 0 || !order.get(i).equals(order.get(i - 1)))
            .mapToObj(order::get)
            .toList());
  }

  @Test
  void addsBrickOnlyAfterAllNodesHoldTheirMounts() {
    Set<NodeName> held = new HashSet<>();
    List<Integer> heldAtAddition = new ArrayList<>();

    run(
        1,
        Change.OTHER_NODE.before,
        List.of(edit(0, Change.OTHER_NODE.after)),
        step -> {
          switch (step) {
            case HostStep.StartJob(var node, _, BackgroundJob.HoldMounts _) -> held.add(node);
            case BrickStep.AddBricks _ -> heldAtAddition.add(held.size());
            default -> {}
          }
        });

    assertEquals(Set.of(4), Set.copyOf(heldAtAddition));
  }

  /** The agent stops at different times, before and after the brick is added. */
  @ParameterizedTest
  @ValueSource(longs = {6_000, 9_000, 12_000, 15_000, 18_000})
  void waitsForStoppedAgentOfRunningNodeWithoutBrick(long delay) {
    NodeName client = SpecGenerator.name(4);
    Change change = Change.ONLY_BRICK_TO_OTHER_NODE;
    List<Plan> plans = new ArrayList<>();

    Simulation.Result result =
        runPlans(
            1,
            change.before,
            List.of(
                edit(0, change.after), at(delay, new ScenarioEvent.AgentStalled(client, 90_000))),
            plans::add);

    assertEquals(new Outcome.Converged(), result.outcome());
    assertTrue(
        plans.stream()
            .flatMap(plan -> plan.steps().stream())
            .takeWhile(step -> !resumesHealing(step))
            .anyMatch(step ->
                step instanceof HostStep.StartJob(var node, _, BackgroundJob.AwaitMounts _)
                    && node.equals(client)),
        "healing resumed before the mounts were checked");
    assertTrue(
        plans.stream()
            .flatMap(plan -> plan.waiting().stream())
            .anyMatch(wait ->
                wait.subject().volume().isPresent()
                    && wait.node().equals(Optional.of(client))
                    && wait.reason() instanceof DeferredChange.Reason.Prerequisite),
        "no reason names the node");
  }

  @Test
  void changesBricksDespiteDeadNodeWithoutBrick() {
    Change change = Change.ONLY_BRICK_TO_OTHER_NODE;
    List<Step> steps = new ArrayList<>();

    run(
        1,
        change.before,
        List.of(
            at(0, new ScenarioEvent.PermanentFailure(SpecGenerator.name(4))),
            edit(10_000, change.after)),
        steps::add);

    assertTrue(steps.stream().anyMatch(BrickStep.RemoveBricks.class::isInstance));
  }

  private static boolean resumesHealing(Step step) {
    return step instanceof VolumeStep.SetVolumeOptions set
        && set.options().containsKey(GlusterVolume.SELF_HEAL_OPTION);
  }

  @Test
  void returnsToOldBricksIfChangeIsReverted() {
    for (long delay = 1_000; delay < 40_000; delay += 6_000) {
      List<ScheduledEvent> events = List.of(edit(0, onUsb(on(2, 3, 4))), edit(delay, on(1, 2, 3)));
      assertEquals(new Outcome.Converged(), run(delay, on(1, 2, 3), events).outcome(), "" + delay);
    }
  }

  @Test
  void replacesBrickOfDeadNodeAfterApproval() {
    List<ScheduledEvent> events =
        List.of(
            at(0, new ScenarioEvent.PermanentFailure(SpecGenerator.name(3))),
            edit(60_000, on(1, 2, 4)));
    Simulation.Result result = run(1, on(1, 2, 3), events);
    assertFalse(result.outcome() instanceof Outcome.Failed, result.outcome().describe());
    assertEquals(1, result.interventions().approvals());
    assertTrue(result.history().stream().anyMatch(line -> line.contains("BricksVerified")));
  }

  @Test
  void looksUpFilesForBrickThatReplacesOneOnDeadNode() {
    assertLooksUpFilesBeforeVerifying(
        List.of(
            at(0, new ScenarioEvent.PermanentFailure(SpecGenerator.name(3))),
            edit(60_000, on(1, 2, 4))));
  }

  @Test
  void looksUpFilesForBrickOnReplacedDisk() {
    assertLooksUpFilesBeforeVerifying(
        List.of(at(0, new ScenarioEvent.BricksWiped(SpecGenerator.name(3), 10_000))));
  }

  private static void assertLooksUpFilesBeforeVerifying(List<ScheduledEvent> events) {
    List<String> order = new ArrayList<>();

    run(
        1,
        on(1, 2, 3),
        events,
        step -> {
          switch (step) {
            case BrickStep.ReplaceBrick _ -> order.add("replace");
            case HostStep.StartJob(_, _, BackgroundJob.LookUpFiles _) -> order.add("look up");
            case WriteLedger(LedgerEntry.BricksVerified _) -> order.add("verify");
            default -> {}
          }
        });

    assertEquals(List.of("replace", "look up", "verify"), order.stream().distinct().toList());
  }

  @Test
  void replacesRunningNodeDespitePowerCut() {
    NodeName old = SpecGenerator.name(4);
    BrickLocation brick = new BrickLocation(old, on(4).brickRoot(), 1, new BrickId("old"));
    OperationTask task =
        new MaintenanceTask.ReplaceNode(old, SpecGenerator.name(3), List.of(brick));
    for (long seed = 1; seed <= SEEDS; seed++) {
      SimRandom random = SimRandom.of(seed);
      List<ScheduledEvent> events =
          List.of(
              edit(0, on(1, 2, 4).toBuilder().nodes(List.of()).build()),
              at(1_000, new ScenarioEvent.OperationRequested(task)),
              at(
                  random.between(2_000, 30_000),
                  new ScenarioEvent.PowerCut(SpecGenerator.name(random.between(1, 4)), 20_000)));
      Simulation.Result result = run(seed, on(1, 2, 4), events);
      assertEquals(new Outcome.Converged(), result.outcome(), "seed " + seed);
      assertTrue(
          result.history().stream().anyMatch(line -> line.contains("replaced node pi4")),
          "seed " + seed);
    }
  }

  private static ScheduledEvent edit(long delay, VolumeSpec volume) {
    return at(delay, new ScenarioEvent.Edited(new SpecEdit.VolumeChanged(volume)));
  }

  private static ScheduledEvent at(long delay, ScenarioEvent event) {
    return new ScheduledEvent(EDIT_TIME + delay, Trigger.IMMEDIATE, event);
  }

  private static Simulation.Result run(long seed, VolumeSpec volume, List<ScheduledEvent> events) {
    return run(seed, volume, events, _ -> {});
  }

  private static Simulation.Result run(
      long seed, VolumeSpec volume, List<ScheduledEvent> events, Consumer<Step> planned) {
    return runPlans(seed, volume, events, plan -> plan.steps().forEach(planned));
  }

  private static Simulation.Result runPlans(
      long seed, VolumeSpec volume, List<ScheduledEvent> events, Consumer<Plan> planned) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    IntStream.rangeClosed(1, 4).mapToObj(SpecGenerator::plain).forEach(n -> nodes.put(n.name(), n));
    ClusterSpec spec =
        ClusterSpec.builder(new ClusterName("home"), nodes)
            .storage(
                new StorageSpec(
                    StorageSpec.Driver.GLUSTER, new TreeMap<>(Map.of(volume.name(), volume))))
            .build();
    Scenario scenario = new Scenario(spec, events, events.getLast().time() + 30_000);
    Simulation.Result result =
        Simulation.run(
            seed,
            scenario,
            input -> {
              var plan = new Planner().plan(input);
              planned.accept(plan);
              return plan;
            },
            RunHistory.Tracing.ON);
    if (result.outcome() instanceof Outcome.Failed) {
      result.history().forEach(System.out::println);
    }
    return result;
  }
}
