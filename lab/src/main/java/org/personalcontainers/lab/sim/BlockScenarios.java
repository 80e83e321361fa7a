package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Scenario.Trigger;

/** Adds block volumes to a scenario, and faults that last long enough to move them. */
record BlockScenarios(SimRandom random, List<NodeName> nodes) {
  static final StackName STACK = new StackName("shop");
  static final BlockVolumeName DATA = new BlockVolumeName("shop_data");
  static final BlockVolumeName LOGS = new BlockVolumeName("shop_logs");
  static final BlockVolumeName QUEUE = new BlockVolumeName("shop_queue");
  static final long LIMIT_BYTES = 4L << 30;
  static final ContentHash CONTENT = ContentHash.of(new byte[0]);

  /** They always accept tasks, so that one remains if the other fails permanently. */
  private static final Set<NodeName> ACTIVE = Set.of(SpecGenerator.name(1), SpecGenerator.name(2));

  /** Returns a stack without services, with one group of volumes for each list. */
  static DesiredStack stack(List<List<BlockVolumeName>> groups) {
    List<BlockVolumeGroup> all = new ArrayList<>();
    for (List<BlockVolumeName> volumes : groups) {
      Map<BlockVolumeName, Long> limits = new TreeMap<>();
      volumes.forEach(volume -> limits.put(volume, LIMIT_BYTES));
      all.add(new BlockVolumeGroup(new TreeMap<>(limits), new TreeSet<>(), List.of()));
    }
    return new DesiredStack.Running(CONTENT, new TreeMap<>(), 0).withBlockVolumes(all);
  }

  /** Returns a block store with the bricks of the shared volume. */
  static VolumeSpec store(VolumeSpec shared) {
    return VolumeSpec.builder(BlockVolumeName.STORE, BlockVolumeName.STORE_MOUNT)
        .replicas(shared.replicas())
        .arbiter(shared.arbiter())
        .nodes(shared.nodes())
        .tree(VolumeSpec.Layout.NONE)
        .build();
  }

  static Scenario addTo(Scenario scenario, SimRandom random) {
    ClusterSpec spec = scenario.spec();
    VolumeSpec shared = spec.storage().volumes().get(new VolumeName("docker"));
    if (shared == null || spec.storage().driver() != StorageSpec.Driver.GLUSTER) {
      return scenario;
    }
    spec = new SpecEdit.VolumeChanged(store(shared)).applyTo(spec);
    for (NodeName node : ACTIVE) {
      spec = new SpecEdit.AvailabilitySet(node, Availability.ACTIVE).applyTo(spec);
    }
    List<ScheduledEvent> events = new ArrayList<>(scenario.events());
    events.addAll(new BlockScenarios(random, List.copyOf(spec.nodes().keySet())).events());
    events.removeIf(scheduled -> deactivates(scheduled.event()));
    events.sort(Comparator.comparingLong(ScheduledEvent::time));
    return new Scenario(spec, events, events.getLast().time() + random.between(10_000L, 60_000L));
  }

  private static boolean deactivates(ScenarioEvent event) {
    return event instanceof ScenarioEvent.Edited(SpecEdit edit)
        && ((edit instanceof SpecEdit.AvailabilitySet set && ACTIVE.contains(set.node()))
            || (edit instanceof SpecEdit.NodeRemoved removed && ACTIVE.contains(removed.node())));
  }

  private List<ScheduledEvent> events() {
    List<ScheduledEvent> events = new ArrayList<>();
    events.add(new ScheduledEvent(random.between(0L, 40_000L), Trigger.IMMEDIATE, deployment()));
    long time = 50_000;
    for (int count = random.between(2, 8); count > 0; count--) {
      time += random.between(0L, 45_000L);
      Trigger trigger = random.withProbability(0.3) ? Trigger.DURING_JOB : Trigger.IMMEDIATE;
      events.add(new ScheduledEvent(time, trigger, random.withProbability(0.5) ? loss() : other()));
    }
    return events;
  }

  private ScenarioEvent deployment() {
    return new ScenarioEvent.StackChanged(
        STACK,
        stack(
            random.withProbability(0.5)
                ? List.of(List.of(DATA, LOGS), List.of(QUEUE))
                : List.of(List.of(DATA), List.of(LOGS), List.of(QUEUE))));
  }

  private ScenarioEvent loss() {
    NodeName node = random.pick(nodes);
    long duration = random.between(10_000L, 90_000L);
    return switch (random.between(0, 8)) {
      case 0, 1 -> new ScenarioEvent.PowerCut(node, duration);
      case 2, 3 -> new ScenarioEvent.Partition(new TreeSet<>(Set.of(node)), duration);
      case 4, 5 -> new ScenarioEvent.OnlyStorageReachable(node, duration);
      case 6, 7 -> new ScenarioEvent.Frozen(node, duration);
      default -> new ScenarioEvent.PermanentFailure(node);
    };
  }

  private ScenarioEvent other() {
    NodeName node = random.pick(nodes);
    long duration = random.between(3_000L, 40_000L);
    return switch (random.between(0, 12)) {
      case 0 -> new ScenarioEvent.IoError(node);
      case 1 -> new ScenarioEvent.Filled(DATA, random.between(1L, LIMIT_BYTES));
      case 2 -> new ScenarioEvent.SystemDiskWiped(node, duration);
      case 3 -> new ScenarioEvent.LeaderKilled();
      case 4 -> new ScenarioEvent.LeaderPaused(duration);
      case 5 -> new ScenarioEvent.SlowJobs(node, duration);
      case 6 -> new ScenarioEvent.PowerCutAll(duration);
      case 7 -> new ScenarioEvent.Edited(new SpecEdit.AvailabilitySet(node, Availability.DRAIN));
      case 8 ->
          new ScenarioEvent.StackChanged(
              STACK, new DesiredStack.Stopped(CONTENT, Optional.empty()));
      case 9 ->
          new ScenarioEvent.Crash(node, ScenarioEvent.Edge.AFTER, random.between(1, 4), duration);
      case 10 ->
          new ScenarioEvent.LossyNetwork(SimNetwork.MessageFault.DELAYED, 0.3, 8_000, duration);
      case 11 -> new ScenarioEvent.Approved();
      default -> deployment();
    };
  }
}
