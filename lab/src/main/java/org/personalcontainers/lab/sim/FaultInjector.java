package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Scenario.Trigger;
import org.personalcontainers.lab.sim.ScenarioEvent.DisksWiped;
import org.personalcontainers.lab.sim.world.DiskSnapshot;
import org.personalcontainers.lab.sim.world.World;

/**
 * Injects the events of a scenario when they are due. Skips faults that would destroy the last
 * replica of any data.
 */
final class FaultInjector {
  private final SimulationContext context;
  private final SimOperator operator;
  private final DiskLossSafetyCheck safetyCheck;
  private final List<DeferredFault> deferred = new ArrayList<>();
  private Mode mode = Mode.ACTIVE;
  private long faultsEnd;

  /** A fault that waits for a job to start on a matching node. */
  private record DeferredFault(Predicate<NodeName> target, Runnable action) {}

  /** Whether faults are still injected. */
  private enum Mode {
    ACTIVE,
    STOPPED
  }

  FaultInjector(SimulationContext context, SimOperator operator) {
    this.context = context;
    this.operator = operator;
    this.safetyCheck = new DiskLossSafetyCheck(context);
  }

  void schedule(Scenario scenario) {
    faultsEnd = scenario.faultsEnd();
    scenario
        .events()
        .forEach(scheduled -> context.timeline().at(scheduled.time(), () -> onDue(scheduled)));
  }

  void stopFaults() {
    mode = Mode.STOPPED;
    deferred.clear();
    context.stopFaults();
  }

  private void onDue(ScheduledEvent scheduled) {
    ScenarioEvent event = scheduled.event();
    when(scheduled.trigger(), jobNode -> appliesTo(event, jobNode), () -> inject(event));
  }

  private void when(Trigger trigger, Predicate<NodeName> target, Runnable action) {
    switch (trigger) {
      case IMMEDIATE -> action.run();
      case DURING_JOB -> deferred.add(new DeferredFault(target, action));
    }
  }

  /** Schedules the deferred faults for this node so that they occur while the job runs. */
  void onJobStart(NodeName node) {
    if (deferred.isEmpty()) {
      return;
    }
    List<DeferredFault> triggered =
        deferred.stream().filter(fault -> fault.target().test(node)).toList();
    deferred.removeAll(triggered);
    triggered.forEach(
        fault -> context.timeline().after(context.random().between(0L, 300L), fault.action()));
  }

  private static boolean appliesTo(ScenarioEvent event, NodeName jobNode) {
    return switch (event) {
      case ScenarioEvent.PowerCut cut -> cut.node().equals(jobNode);
      case ScenarioEvent.PermanentFailure cut -> cut.node().equals(jobNode);
      case ScenarioEvent.Reboot reboot -> reboot.node().equals(jobNode);
      case ScenarioEvent.DisksWiped wiped -> wiped.node().equals(jobNode);
      case ScenarioEvent.BricksWiped wiped -> wiped.node().equals(jobNode);
      case ScenarioEvent.BrickDiskLate late -> late.node().equals(jobNode);
      case ScenarioEvent.DaemonUnresponsive unresponsive -> unresponsive.node().equals(jobNode);
      case ScenarioEvent.WrongClock clock -> clock.node().equals(jobNode);
      case ScenarioEvent.AgentStalled stalled -> stalled.node().equals(jobNode);
      case ScenarioEvent.AgentRestarted restarted -> restarted.node().equals(jobNode);
      case ScenarioEvent.ManualChange change -> change.node().equals(jobNode);
      default -> true;
    };
  }

  private void inject(ScenarioEvent event) {
    if (mode == Mode.STOPPED) {
      return;
    }
    context.history().log(() -> "## " + event);
    switch (event) {
      case ScenarioEvent.LossyNetwork lossy ->
          context
              .network()
              .disturb(
                  new SimNetwork.Disturbance(
                      lossy.fault(),
                      lossy.probability(),
                      lossy.maxDelay(),
                      fromNow(lossy.duration())));
      case ScenarioEvent.Partition partition -> partition(partition);
      case ScenarioEvent.Crash crash -> context.power().arm(crash);
      case ScenarioEvent.PowerCut cut -> powerCut(FaultKind.POWER_CUT, cut.node(), cut.downtime());
      case ScenarioEvent.PermanentFailure cut -> failPermanently(cut.node());
      case ScenarioEvent.PowerCutAll all -> powerCutAll(all.downtime());
      case ScenarioEvent.Reboot reboot -> powerCut(FaultKind.REBOOT, reboot.node(), 3_000);
      case ScenarioEvent.DisksWiped wiped -> wipe(wiped);
      case ScenarioEvent.BricksWiped wiped -> wipeBricks(wiped);
      case ScenarioEvent.BrickDiskLate late -> brickDiskLate(late);
      case ScenarioEvent.OldImage image ->
          scheduleRestore(FaultKind.OLD_NODE_IMAGE, image.node(), image.restore());
      case ScenarioEvent.OldManagerImage image ->
          context
              .leader()
              .ifPresent(leader ->
                  scheduleRestore(
                      FaultKind.OLD_MANAGER_IMAGE, leader.node().name(), image.restore()));
      case ScenarioEvent.DaemonUnresponsive unresponsive -> makeUnresponsive(unresponsive);
      case ScenarioEvent.WrongClock clock -> wrongClock(clock);
      case ScenarioEvent.AgentStalled stalled -> {
        context.recordFault(FaultKind.AGENT_STALLED, stalled.node());
        context.nodes().get(stalled.node()).agent().stall(stalled.duration());
      }
      case ScenarioEvent.AgentRestarted restarted -> {
        context.recordFault(FaultKind.AGENT_RESTARTED, restarted.node());
        context.nodes().get(restarted.node()).agent().restart();
      }
      case ScenarioEvent.LeaderKilled killed -> killLeader();
      case ScenarioEvent.LeaderPaused paused ->
          context.power().pauseBeforeDispatch(paused.duration());
      case ScenarioEvent.CommitsUnknown commits -> context.dropCommitResponses(commits.duration());
      case ScenarioEvent.SlowJobs slowJobs ->
          context.nodes().get(slowJobs.node()).agent().slow(slowJobs.duration());
      case ScenarioEvent.Killed killed -> context.crashInjector().arm(killed);
      case ScenarioEvent.SecondBootstrap second -> operator.attemptBootstrap(second.at());
      case ScenarioEvent.ManualChange manual -> change(manual);
      case ScenarioEvent.OperationRequested requested -> operator.start(requested.task());
      case ScenarioEvent.Edited edited -> operator.edit(edited.edit());
      case ScenarioEvent.Approved approved -> operator.approveAll();
      case ScenarioEvent.Replicated replicated -> operator.replicate(replicated);
      case ScenarioEvent.MajorityLost lost -> loseMajority(lost);
      case ScenarioEvent.Recovered recovered -> operator.recover(recovered);
      case ScenarioEvent.StackChanged changed -> operator.change(changed);
      case ScenarioEvent.OnlyStorageReachable cut -> cutOffControl(cut);
      case ScenarioEvent.Frozen frozen -> freeze(frozen);
      case ScenarioEvent.SystemDiskWiped wiped -> wipeSystemDisk(wiped);
      case ScenarioEvent.IoError error -> world().machine(error.node()).failBlockDevices();
      case ScenarioEvent.Filled(var volume, long bytes) ->
          world().blockImages().fill(volume, bytes);
      case ScenarioEvent.Scripted scripted -> scripted.action().accept(world());
    }
  }

  private World world() {
    return context.machines().world();
  }

  private void cutOffControl(ScenarioEvent.OnlyStorageReachable cut) {
    world().exemptStorage(cut.node());
    partition(new ScenarioEvent.Partition(new TreeSet<>(Set.of(cut.node())), cut.duration()));
  }

  /** The delayed timers cannot be moved back, so the node resumes before the faults stop. */
  private void freeze(ScenarioEvent.Frozen frozen) {
    SimNode node = context.nodes().get(frozen.node());
    long duration = Math.min(frozen.duration(), faultsEnd - context.timeline().now() - 5_000);
    if (node.isOn() && duration > 0) {
      partition(new ScenarioEvent.Partition(new TreeSet<>(Set.of(node.name())), duration));
      node.manager().pause(duration);
      node.agent().freeze(duration);
    }
  }

  private void wipeSystemDisk(ScenarioEvent.SystemDiskWiped wiped) {
    SimNode node = context.nodes().get(wiped.node());
    if (node.isOn() && context.store().canLose(node) && safetyCheck.canLoseSwarmNode(node.name())) {
      powerCut(FaultKind.DISKS_WIPED, node.name(), wiped.downtime());
      node.write(NodeDisk.EMPTY);
      world().machine(node.name()).wipeSystemDisk();
    }
  }

  private long fromNow(long milliseconds) {
    return context.timeline().now() + milliseconds;
  }

  private void partition(ScenarioEvent.Partition partition) {
    partition.side().forEach(node -> context.recordFault(FaultKind.PARTITION, node));
    context.network().partition(partition.side());
    context.machines().partition(partition.side());
    context
        .timeline()
        .after(
            partition.duration(),
            () -> {
              context.history().log(() -> "the partition ends");
              context.network().healPartition();
              context.machines().healPartitions();
            });
  }

  private void powerCut(FaultKind kind, NodeName node, long downtime) {
    context.recordFault(kind, node);
    context.power().powerOff(context.nodes().get(node), downtime);
  }

  /**
   * At most one node fails permanently, and only if every quorum survives. None fails before the
   * cluster exists, because bootstrap needs all nodes.
   */
  private void failPermanently(NodeName node) {
    SimNode machine = context.nodes().get(node);
    if (context.bootstrapped().isPresent()
        && context.power().dead().isEmpty()
        && machine.isOn()
        && context.store().canLose(machine)
        && safetyCheck.canLoseSwarmNode(node)) {
      context.recordFault(FaultKind.POWER_CUT, node);
      context.power().powerOffPermanently(machine);
    }
  }

  /** The Raft model has one group, so the nodes return without their Raft state. */
  private void loseMajority(ScenarioEvent.MajorityLost lost) {
    for (NodeName node : lost.nodes()) {
      powerCut(FaultKind.POWER_CUT, node, lost.downtime());
      context.nodes().get(node).write(NodeDisk.EMPTY);
    }
  }

  private void powerCutAll(long downtime) {
    context.recordClusterFault(FaultKind.POWER_CUT_ALL);
    context.nodes().all().forEach(node -> context.power().powerOff(node, downtime));
  }

  private void wipe(DisksWiped wiped) {
    SimNode node = context.nodes().get(wiped.node());
    if (safetyCheck.canLoseDisks(node.name())) {
      powerCut(FaultKind.DISKS_WIPED, node.name(), wiped.downtime());
      node.write(NodeDisk.EMPTY);
      context.machines().wipe(node.name());
    }
  }

  private void wipeBricks(ScenarioEvent.BricksWiped wiped) {
    SimNode node = context.nodes().get(wiped.node());
    if (node.isOn() && safetyCheck.canLoseBricks(node.name())) {
      powerCut(FaultKind.BRICKS_WIPED, node.name(), wiped.downtime());
      context.machines().wipeBricks(node.name());
    }
  }

  private void brickDiskLate(ScenarioEvent.BrickDiskLate late) {
    SimNode node = context.nodes().get(late.node());
    if (node.isOn()) {
      powerCut(FaultKind.BRICK_DISK_LATE, late.node(), late.downtime());
      context.machines().detachBrickDisk(late.node());
      context
          .timeline()
          .after(
              late.downtime() + late.delay(),
              () -> context.machines().attachBrickDisk(late.node()));
    }
  }

  private void scheduleRestore(FaultKind kind, NodeName name, ScenarioEvent.Restore restore) {
    SimNode node = context.nodes().get(name);
    if (!node.isOn()) {
      return;
    }
    NodeDisk nodeDisk = node.disk();
    DiskSnapshot snapshot = context.machines().snapshot(name);
    Runnable action = () -> restoreImage(kind, node, nodeDisk, snapshot, restore.downtime());
    context.timeline().after(restore.age(), () -> when(restore.trigger(), name::equals, action));
  }

  private void restoreImage(
      FaultKind kind, SimNode node, NodeDisk nodeDisk, DiskSnapshot snapshot, long downtime) {
    if (mode == Mode.ACTIVE && node.isOn() && safetyCheck.canLoseDisks(node.name())) {
      powerCut(kind, node.name(), downtime);
      node.write(nodeDisk);
      context.machines().restore(node.name(), snapshot);
    }
  }

  private void makeUnresponsive(ScenarioEvent.DaemonUnresponsive unresponsive) {
    context.recordFault(FaultKind.DAEMON_UNRESPONSIVE, unresponsive.node());
    context
        .machines()
        .makeUnresponsive(unresponsive.node(), unresponsive.daemon(), unresponsive.duration());
  }

  private void wrongClock(ScenarioEvent.WrongClock clock) {
    SimNode node = context.nodes().get(clock.node());
    if (node.isOn()) {
      powerCut(FaultKind.WRONG_CLOCK, clock.node(), clock.downtime());
      context.machines().skewClock(clock.node());
      context
          .timeline()
          .after(
              clock.downtime() + clock.duration(), () -> context.machines().fixClock(clock.node()));
    }
  }

  private void killLeader() {
    Optional<SimManager> leader = context.leader();
    leader.ifPresent(manager -> {
      context.recordClusterFault(FaultKind.LEADER_KILLED);
      manager.kill();
      manager.node().later(4_000, manager::start);
    });
  }

  private void change(ScenarioEvent.ManualChange manual) {
    if (context.nodes().get(manual.node()).isOn()
        && context.machines().change(manual.node(), manual.change())
            == WorldAdapter.ChangeResult.CHANGED) {
      context.recordFault(FaultKind.MANUAL_CHANGE, manual.node());
    }
  }
}
