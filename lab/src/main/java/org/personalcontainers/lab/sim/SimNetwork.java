package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.personalcontainers.core.value.NodeName;

/** Delivers messages between machines. It can delay, duplicate, reorder or drop them. */
final class SimNetwork {
  private static final long MIN_LATENCY = 1;
  private static final long MAX_NORMAL_LATENCY = 8;

  private final Timeline timeline;
  private final SimRandom random;
  private final FaultRecorder recorder;
  private final List<Disturbance> disturbances = new ArrayList<>();
  private final Map<Link, Long> lastArrivals = new HashMap<>();
  private Set<NodeName> island = Set.of();

  SimNetwork(Timeline timeline, SimRandom random, FaultRecorder recorder) {
    this.timeline = timeline;
    this.random = random;
    this.recorder = recorder;
  }

  /** One direction between two machines. */
  private record Link(NodeName from, NodeName to) {}

  /** A network fault that lasts for a while. */
  record Disturbance(MessageFault fault, double probability, long maxDelay, long until) {}

  /** What can happen to a message. */
  enum MessageFault {
    LOST(FaultKind.MESSAGE_LOST),
    DUPLICATED(FaultKind.MESSAGE_DUPLICATED),
    DELAYED(FaultKind.MESSAGE_DELAYED),
    REORDERED(FaultKind.MESSAGE_REORDERED);

    private final FaultKind kind;

    MessageFault(FaultKind kind) {
      this.kind = kind;
    }
  }

  void disturb(Disturbance disturbance) {
    disturbances.add(disturbance);
  }

  void partition(Set<NodeName> side) {
    island = new TreeSet<>(side);
  }

  void healPartition() {
    island = Set.of();
  }

  /** Stops all faults. Messages in flight still arrive as scheduled. */
  void stopFaults() {
    disturbances.clear();
    healPartition();
  }

  boolean reaches(NodeName from, NodeName to) {
    return island.contains(from) == island.contains(to);
  }

  void send(NodeName from, NodeName to, Runnable arrival) {
    if (from.equals(to)) {
      timeline.after(MIN_LATENCY, arrival);
      return;
    }
    Link link = new Link(from, to);
    long delay = random.between(MIN_LATENCY, MAX_NORMAL_LATENCY);
    if (disturbances.isEmpty()) {
      deliver(link, delay, arrival);
    } else {
      sendDisturbed(link, delay, arrival);
    }
  }

  private void sendDisturbed(Link link, long latency, Runnable arrival) {
    long delay = latency;
    disturbances.removeIf(d -> d.until() < timeline.now());
    for (Disturbance disturbance : disturbances) {
      if (!random.withProbability(disturbance.probability())) {
        continue;
      }
      switch (disturbance.fault()) {
        case LOST -> {
          recordFault(disturbance.fault().kind, link);
          return;
        }
        case DUPLICATED -> {
          recordFault(disturbance.fault().kind, link);
          deliver(link, latency + random.between(1, disturbance.maxDelay()), arrival);
        }
        case DELAYED -> {
          recordFault(disturbance.fault().kind, link);
          delay += random.between(500, disturbance.maxDelay());
        }
        case REORDERED -> delay += random.between(1, disturbance.maxDelay());
      }
    }
    deliver(link, delay, arrival);
  }

  private void deliver(Link link, long delay, Runnable arrival) {
    long due = timeline.now() + delay;
    Long last = lastArrivals.get(link);
    if (last != null && last > due + MAX_NORMAL_LATENCY) {
      recordFault(FaultKind.MESSAGE_REORDERED, link);
    } else {
      lastArrivals.put(link, due);
    }
    timeline.at(due, () -> arrive(link, arrival));
  }

  private void arrive(Link link, Runnable arrival) {
    if (reaches(link.from(), link.to())) {
      arrival.run();
    }
  }

  private void recordFault(FaultKind kind, Link link) {
    recorder.recordFault(kind, link.to());
  }

  /** Records an injected fault. */
  interface FaultRecorder {
    void recordFault(FaultKind kind, NodeName node);
  }
}
