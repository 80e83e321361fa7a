package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Scenario.Trigger;
import org.personalcontainers.lab.sim.ScenarioEvent.Change;
import org.personalcontainers.lab.sim.ScenarioEvent.Crash;
import org.personalcontainers.lab.sim.ScenarioEvent.Edge;
import org.personalcontainers.lab.sim.ScenarioEvent.LossyNetwork;
import org.personalcontainers.lab.sim.SimNetwork.MessageFault;
import org.personalcontainers.lab.sim.world.SimDaemon;

/** Generates the random scenario of one run. */
final class FaultGenerator {
  private static final long MAX_EVENT_TIME = 90_000;

  private final SimRandom random;
  private final List<NodeName> names;

  private FaultGenerator(SimRandom random, int size) {
    this.random = random;
    List<NodeName> all = new ArrayList<>();
    for (int number = 1; number <= size; number++) {
      all.add(SpecGenerator.name(number));
    }
    this.names = List.copyOf(all);
  }

  static Scenario generate(SimRandom random) {
    var spec = new SpecGenerator(random.split()).generate();
    return new FaultGenerator(random.split(), spec.nodes().size()).scenario(spec);
  }

  private Scenario scenario(ClusterSpec spec) {
    List<ScheduledEvent> events = new ArrayList<>();
    int count = random.withProbability(0.05) ? 0 : random.between(1, 9);
    for (int i = 0; i < count; i++) {
      events.add(nextEvent());
    }
    events.sort(java.util.Comparator.comparingLong(ScheduledEvent::time));
    long end = events.isEmpty() ? 0 : events.getLast().time() + 10_000;
    return new Scenario(spec, events, end);
  }

  /** Most events occur during cluster creation, when the most changes are in progress. */
  private ScheduledEvent nextEvent() {
    long time = random.between(0, random.withProbability(0.6) ? 15_000 : MAX_EVENT_TIME);
    Trigger trigger = random.withProbability(0.7) ? Trigger.DURING_JOB : Trigger.IMMEDIATE;
    if (random.withProbability(0.15)) {
      return new ScheduledEvent(time, Trigger.IMMEDIATE, operatorAction());
    }
    return fault(random.pick(List.of(FaultKind.values())), time, trigger);
  }

  private ScenarioEvent operatorAction() {
    if (random.withProbability(0.3)) {
      return new ScenarioEvent.Approved();
    }
    return new ScenarioEvent.Edited(
        switch (random.between(0, 5)) {
          case 0 -> new SpecEdit.NodeAdded(SpecGenerator.plain(names.size() + 1));
          case 1 -> new SpecEdit.NodeRemoved(node());
          case 2 ->
              new SpecEdit.LabelSet(node(), new LabelName("media"), "v" + random.between(1, 9));
          case 3 ->
              new SpecEdit.AvailabilitySet(node(), random.pick(List.of(Availability.values())));
          case 4 -> new SpecEdit.FirewallSwitched(random.pick(List.of(FirewallMode.values())));
          default -> new SpecEdit.NetworkAdded(SpecGenerator.overlay("extra", Optional.empty()));
        });
  }

  private ScheduledEvent fault(FaultKind kind, long time, Trigger trigger) {
    return switch (kind) {
      case TWO_BOOTSTRAPS ->
          new ScheduledEvent(
              secondBootstrapTime(), Trigger.IMMEDIATE, new ScenarioEvent.SecondBootstrap(node()));
      case OLD_NODE_IMAGE ->
          new ScheduledEvent(
              time, Trigger.IMMEDIATE, new ScenarioEvent.OldImage(node(), restore(trigger)));
      case OLD_MANAGER_IMAGE ->
          new ScheduledEvent(
              time, Trigger.IMMEDIATE, new ScenarioEvent.OldManagerImage(restore(trigger)));
      case CRASH_BEFORE_EFFECT -> new ScheduledEvent(time, Trigger.IMMEDIATE, crash(Edge.BEFORE));
      case CRASH_AFTER_EFFECT -> new ScheduledEvent(time, Trigger.IMMEDIATE, crash(Edge.AFTER));
      case JOB_OUTLIVES_LEADER ->
          new ScheduledEvent(
              time, Trigger.IMMEDIATE, new ScenarioEvent.SlowJobs(node(), duration()));
      case MESSAGE_LOST ->
          new ScheduledEvent(time, Trigger.IMMEDIATE, lossyNetwork(MessageFault.LOST, 8_000));
      case MESSAGE_DUPLICATED ->
          new ScheduledEvent(time, Trigger.IMMEDIATE, lossyNetwork(MessageFault.DUPLICATED, 8_000));
      case MESSAGE_DELAYED ->
          new ScheduledEvent(time, Trigger.IMMEDIATE, lossyNetwork(MessageFault.DELAYED, 8_000));
      case MESSAGE_REORDERED ->
          new ScheduledEvent(time, Trigger.IMMEDIATE, lossyNetwork(MessageFault.REORDERED, 800));
      case PARTITION -> new ScheduledEvent(time, trigger, partition());
      case POWER_CUT ->
          new ScheduledEvent(
              time,
              trigger,
              random.withProbability(0.1)
                  ? new ScenarioEvent.PermanentFailure(node())
                  : new ScenarioEvent.PowerCut(node(), downtime()));
      case POWER_CUT_ALL ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.PowerCutAll(downtime()));
      case REBOOT -> new ScheduledEvent(time, trigger, new ScenarioEvent.Reboot(node()));
      case DISKS_WIPED ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.DisksWiped(node(), downtime()));
      case BRICKS_WIPED ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.BricksWiped(node(), downtime()));
      case BRICK_DISK_LATE ->
          new ScheduledEvent(
              time, trigger, new ScenarioEvent.BrickDiskLate(node(), downtime(), duration()));
      case DAEMON_UNRESPONSIVE ->
          new ScheduledEvent(
              time,
              trigger,
              new ScenarioEvent.DaemonUnresponsive(
                  node(), random.pick(List.of(SimDaemon.values())), duration()));
      case WRONG_CLOCK ->
          new ScheduledEvent(
              time, trigger, new ScenarioEvent.WrongClock(node(), downtime(), duration()));
      case AGENT_STALLED ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.AgentStalled(node(), duration()));
      case AGENT_RESTARTED ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.AgentRestarted(node()));
      case LEADER_KILLED -> new ScheduledEvent(time, trigger, new ScenarioEvent.LeaderKilled());
      case LEADER_PAUSED ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.LeaderPaused(duration()));
      case COMMIT_UNKNOWN ->
          new ScheduledEvent(time, trigger, new ScenarioEvent.CommitsUnknown(duration()));
      case MANUAL_CHANGE ->
          new ScheduledEvent(
              time,
              trigger,
              new ScenarioEvent.ManualChange(node(), random.pick(List.of(Change.values()))));
    };
  }

  /** Half of the second bootstraps start while the claims of the first are in flight. */
  private long secondBootstrapTime() {
    return random.withProbability(0.5)
        ? Simulation.FIRST_BOOTSTRAP + random.between(1L, 20L)
        : random.between(0L, 400L);
  }

  private ScenarioEvent lossyNetwork(MessageFault fault, long maxDelay) {
    return new LossyNetwork(fault, random.pick(List.of(0.05, 0.2, 0.5)), maxDelay, duration());
  }

  private ScenarioEvent crash(Edge edge) {
    return new Crash(node(), edge, random.between(1, 4), downtime());
  }

  private ScenarioEvent partition() {
    TreeSet<NodeName> side = new TreeSet<>();
    for (NodeName name : names) {
      if (random.withProbability(0.4)) {
        side.add(name);
      }
    }
    return new ScenarioEvent.Partition(
        side.isEmpty() ? new TreeSet<>(List.of(node())) : side, duration());
  }

  private NodeName node() {
    return random.pick(names);
  }

  private long downtime() {
    return random.between(2_000L, 25_000L);
  }

  private long duration() {
    return random.between(1_000L, 25_000L);
  }

  /**
   * An image that should be restored during a job is restored early, because most jobs run early.
   */
  private ScenarioEvent.Restore restore(Trigger trigger) {
    long age =
        switch (trigger) {
          case DURING_JOB -> random.between(500L, 12_000L);
          case IMMEDIATE -> random.between(3_000L, 40_000L);
        };
    return new ScenarioEvent.Restore(age, trigger, downtime());
  }
}
