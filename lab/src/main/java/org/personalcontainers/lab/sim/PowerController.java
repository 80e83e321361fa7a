package org.personalcontainers.lab.sim;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.ScenarioEvent.Crash;
import org.personalcontainers.lab.sim.ScenarioEvent.Edge;

/** Powers machines off and on, including in the middle of a step. */
final class PowerController {
  private final SimulationContext context;
  private final Map<NodeName, ArmedCrash> armed = new HashMap<>();
  private final Set<NodeName> dead = new HashSet<>();
  private Optional<NodeName> activeNode = Optional.empty();
  private long pauseBeforeDispatch;

  PowerController(SimulationContext context) {
    this.context = context;
  }

  /** A crash that waits for its effect. */
  private static final class ArmedCrash {
    private final Crash crash;
    private int remaining;

    ArmedCrash(Crash crash) {
      this.crash = crash;
      this.remaining = crash.effect();
    }
  }

  void arm(Crash crash) {
    armed.put(crash.node(), new ArmedCrash(crash));
  }

  /** Attributes all effects to this node until {@link #exitStep} is called. */
  void enterStep(NodeName node) {
    activeNode = Optional.of(node);
  }

  void exitStep() {
    activeNode = Optional.empty();
  }

  void beforeEffect(String effect) {
    checkCrash(Edge.BEFORE, effect);
  }

  void afterEffect(String effect) {
    checkCrash(Edge.AFTER, effect);
    activeNode.ifPresent(
        node -> context.crashInjector().afterEffect(context.nodes().get(node), effect));
  }

  private void checkCrash(Edge edge, String effect) {
    activeNode
        .flatMap(node -> Optional.ofNullable(armed.get(node)))
        .filter(pending -> pending.crash.edge() == edge)
        .ifPresent(pending -> count(pending, edge + " " + effect));
  }

  private void count(ArmedCrash pending, String where) {
    pending.remaining--;
    if (pending.remaining <= 0) {
      armed.remove(pending.crash.node());
      throw new InjectedCrashException(where, () -> fail(pending.crash, where));
    }
  }

  /** Cuts the power during an effect. */
  private void fail(Crash crash, String where) {
    SimNode node = context.nodes().get(crash.node());
    context.history().log(() -> node.name() + " loses power " + where);
    context.recordFault(
        crash.edge() == Edge.BEFORE ? FaultKind.CRASH_BEFORE_EFFECT : FaultKind.CRASH_AFTER_EFFECT,
        node.name());
    powerOff(node, crash.downtime());
  }

  void powerOff(SimNode node, long downtime) {
    if (node.isOn()) {
      context.history().log(() -> node.name() + " is off");
      node.stop();
      context.machines().powerOff(node.name());
      context.timeline().after(downtime, () -> boot(node));
    }
  }

  void powerOffPermanently(SimNode node) {
    dead.add(node.name());
    powerOff(node, 0);
  }

  boolean isDead(NodeName node) {
    return dead.contains(node);
  }

  Set<NodeName> dead() {
    return dead;
  }

  private void boot(SimNode node) {
    if (!node.isOn() && !dead.contains(node.name())) {
      context.history().log(() -> node.name() + " boots");
      context.machines().powerOn(node.name());
      node.start();
    }
  }

  void pauseBeforeDispatch(long milliseconds) {
    pauseBeforeDispatch = milliseconds;
  }

  /** Called after the lease check. The leader can pause here and dispatch when it resumes. */
  void beforeDispatch(SimNode leader) {
    if (pauseBeforeDispatch > 0) {
      context.recordClusterFault(FaultKind.LEADER_PAUSED);
      context.history().log(() -> leader.name() + " pauses for " + pauseBeforeDispatch + " ms");
      leader.manager().pause(pauseBeforeDispatch);
      pauseBeforeDispatch = 0;
    }
  }

  void stopFaults() {
    armed.clear();
    pauseBeforeDispatch = 0;
    context.nodes().all().forEach(this::boot);
    context.nodes().all().forEach(node -> node.agent().stopFaults());
  }
}
