package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.BlockScenarios.DATA;
import static org.personalcontainers.lab.sim.BlockScenarios.STACK;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.DataTask.MoveData.Copy;
import org.personalcontainers.core.operation.DataTask.Phase;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.CrashInjector.ReachedPoint;
import org.personalcontainers.lab.sim.CrashInjector.Victim;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.lab.sim.world.SimDaemon;
import org.personalcontainers.lab.sim.world.World;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.planner.Planner;

/** Moves and deletes the data of a stack, with a crash at each point of the operation. */
final class NamedVolumeOperationsTest {
  private static final long START = 120_000;
  private static final NodeName PI1 = SpecGenerator.name(1);
  private static final NodeName PI2 = SpecGenerator.name(2);
  private static final DataLocation BLOCK = new DataLocation.Block(DATA);
  private static final DataLocation LOCAL = new DataLocation.Local(DATA.value(), PI1);
  private static final DataLocation REMOTE = new DataLocation.Local(DATA.value(), PI2);
  private static final DataLocation SHARED =
      new DataLocation.Shared(VolumeSpec.DEFAULT_MOUNT, VolumeSpec.DEFAULT_MOUNT.resolve("shop"));

  private final List<ScheduledEvent> events = new ArrayList<>();
  private final List<PlanningInput> inputs = new ArrayList<>();
  private final List<World> worlds = new ArrayList<>();
  private long faultsEnd = START + 1;

  static List<List<Copy>> routes() {
    return List.of(
        List.of(new Copy(PI1, LOCAL, BLOCK)),
        List.of(new Copy(PI2, BLOCK, REMOTE)),
        List.of(new Copy(PI1, LOCAL, SHARED), new Copy(PI2, SHARED, REMOTE)));
  }

  /** The local data is larger than a new block volume. */
  @ParameterizedTest
  @MethodSource("routes")
  void copiesAllDataAfterAnyCrash(List<Copy> route) {
    var task =
        new DataTask.MoveData(
            STACK,
            DATA.value(),
            route,
            BlockScenarios.LIMIT_BYTES,
            Optional.empty(),
            Phase.PREPARING);
    long bytes = task.source().equals(BLOCK) ? 1000 : 3L << 29;
    deploy(task.source(), bytes);

    crashAtEveryPoint(
        task,
        (state, world) -> {
          assertEquals(bytes, world.stackFiles().size(task.source()));
          boolean succeeded = state == Operation.State.SUCCEEDED;
          assertTrue(!succeeded || world.stackFiles().size(task.target()) == bytes);
          assertEquals(
              BLOCK.equals(succeeded ? task.target() : task.source()) ? 1 : 0,
              world.blockImages().writers(DATA).size());
        });
  }

  @Test
  void attachesVolumeOnRequestedNodeAfterAnyCrash() {
    deploy(BLOCK, 1000);

    crashAtEveryPoint(
        new BlockVolumeTask.MoveBlockVolume(STACK, DATA, PI2),
        (_, world) -> assertEquals(1, world.blockImages().writers(DATA).size()));

    run();
    assertEquals(List.of(PI2), worlds.getLast().blockImages().writers(DATA));
  }

  @Test
  void moveWaitsForTargetThatIsSlowAndFailsIfItIsLost() {
    deploy(BLOCK, 1000);
    at(
        START,
        new ScenarioEvent.OperationRequested(
            new BlockVolumeTask.MoveBlockVolume(STACK, DATA, PI2)));
    at(START, new ScenarioEvent.DaemonUnresponsive(PI2, SimDaemon.HOST, 20_000));
    faultsEnd = START + 30_000;

    assertEquals(new Outcome.Converged(), run().outcome());
    assertEquals(Optional.of(Operation.State.SUCCEEDED), state());
    assertEquals(List.of(PI2), worlds.getLast().blockImages().writers(DATA));

    at(START + 5_000, new ScenarioEvent.PermanentFailure(PI2));
    run();
    assertEquals(Optional.of(Operation.State.FAILED), state());
  }

  @Test
  void deletesDetachedImageAfterApprovalAndAnyCrash() {
    deploy(BLOCK, 1000);
    at(START - 1, new ScenarioEvent.StackChanged(STACK, new DesiredStack.Removed()));

    crashAtEveryPoint(
        new DataTask.DeleteData(Optional.of(STACK), List.of(BLOCK), PI2, Phase.PREPARING),
        (state, world) -> {
          boolean kept = state != Operation.State.SUCCEEDED;
          assertEquals(kept, world.blockImages().exists(DATA));
          assertEquals(kept, inputs.getLast().ledger().blocks().volume(DATA).isPresent());
        });

    assertEquals(1, run().interventions().approvals());
  }

  @Test
  void keepsImageThatStackUsesAgain() {
    deploy(BLOCK, 1000);
    at(
        START,
        new ScenarioEvent.OperationRequested(
            new DataTask.DeleteData(Optional.of(STACK), List.of(BLOCK), PI2, Phase.PREPARING)));

    assertEquals(new Outcome.Converged(), run().outcome());

    assertEquals(Optional.of(Operation.State.FAILED), state());
    assertEquals(1000, worlds.getLast().stackFiles().size(BLOCK));
  }

  private void deploy(DataLocation data, long bytes) {
    DesiredStack stack =
        BlockScenarios.stack(data.equals(BLOCK) ? List.of(List.of(DATA)) : List.of());
    at(START / 2, new ScenarioEvent.StackChanged(STACK, stack));
    at(
        START - 20_000,
        new ScenarioEvent.Scripted(world -> {
          worlds.clear();
          worlds.add(world);
          world.stackFiles().write(data, bytes);
        }));
  }

  /** A crash can make a job fail, or come before the operation is stored. Most crashes must not. */
  private void crashAtEveryPoint(OperationTask task, BiConsumer<Operation.State, World> check) {
    int before = run().points().size();
    at(START, new ScenarioEvent.OperationRequested(task));
    Result undisturbed = run();
    assertEquals(new Outcome.Converged(), undisturbed.outcome());
    assertEquals(Optional.of(Operation.State.SUCCEEDED), state());
    check.accept(Operation.State.SUCCEEDED, worlds.getLast());
    List<ReachedPoint> points = undisturbed.points().subList(before, undisturbed.points().size());
    List<Victim> victims = List.of(Victim.values());
    int succeeded = 0;
    for (ReachedPoint point : points) {
      Victim victim = victims.get(point.point().number() % victims.size());
      at(0, new ScenarioEvent.Killed(point.point(), victim));
      assertEquals(
          new Outcome.Converged(), run(RunHistory.Tracing.OFF).outcome(), victim + " at " + point);
      Operation.State state = state().orElse(Operation.State.FAILED);
      check.accept(state, worlds.getLast());
      succeeded += state == Operation.State.SUCCEEDED ? 1 : 0;
      events.removeLast();
    }
    assertTrue(
        points.size() > 8 && succeeded > points.size() / 2, succeeded + " of " + points.size());
  }

  private Optional<Operation.State> state() {
    return inputs.getLast().ledger().operations().all().stream().map(Operation::state).findFirst();
  }

  private void at(long time, ScenarioEvent event) {
    events.add(new ScheduledEvent(time, Scenario.Trigger.IMMEDIATE, event));
  }

  private Result run() {
    return run(RunHistory.Tracing.ON);
  }

  private Result run(RunHistory.Tracing tracing) {
    String yaml =
        """
        cluster: home
        nodes: {pi1: {address: 192.168.1.11}, pi2: {address: 192.168.1.12}, pi3: {address: 192.168.1.13}}
        storage: {block_volumes: true}
        """;
    Planner planner = new Planner();
    return Simulation.run(
        1,
        new Scenario(SpecUpdater.parseSpec(yaml), events, faultsEnd),
        input -> {
          inputs.clear();
          inputs.add(input);
          return planner.plan(input);
        },
        tracing);
  }
}
