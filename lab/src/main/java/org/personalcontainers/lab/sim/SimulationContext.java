package org.personalcontainers.lab.sim;

import java.util.Comparator;
import java.util.Optional;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.oracle.InvariantViolationException;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** The components that one run shares. */
final class SimulationContext {
  private final Timeline timeline = new Timeline(this::advance);
  private final FaultCoverage coverage = new FaultCoverage();
  private final SimNodes nodes = new SimNodes();
  private final SimRandom random;
  private final PlanFunction planner;
  private final RunHistory history;
  private final SimNetwork network;
  private final SimRaft store;
  private final WorldAdapter machines;
  private final PowerController power;
  private final CrashInjector crashInjector;
  private final FaultInjector faultInjector;
  private final SimOperator operator;
  private long commitsUnknownUntil;
  private int clusterIdCount;
  private Optional<ClusterId> bootstrapped = Optional.empty();

  SimulationContext(
      SimRandom random, PlanFunction planner, ClusterSpec spec, RunHistory.Tracing tracing) {
    this.random = random;
    this.planner = planner;
    this.history = new RunHistory(timeline, tracing);
    this.network = new SimNetwork(timeline, random.split(), this::recordFault);
    this.store = new SimRaft(this);
    this.machines = new WorldAdapter(this);
    this.power = new PowerController(this);
    this.crashInjector = new CrashInjector(this);
    this.operator = new SimOperator(this, spec);
    this.faultInjector = new FaultInjector(this, operator);
  }

  private void advance(long time) {
    machines.advanceTo(time);
    Optional<String> violation = machines.world().blockImages().violation();
    if (violation.isPresent()) {
      throw new InvariantViolationException("ONE_WRITER", violation.get());
    }
  }

  Timeline timeline() {
    return timeline;
  }

  SimRandom random() {
    return random;
  }

  PlanFunction planner() {
    return planner;
  }

  RunHistory history() {
    return history;
  }

  SimNetwork network() {
    return network;
  }

  SimRaft store() {
    return store;
  }

  WorldAdapter machines() {
    return machines;
  }

  PowerController power() {
    return power;
  }

  CrashInjector crashInjector() {
    return crashInjector;
  }

  FaultInjector faultInjector() {
    return faultInjector;
  }

  SimOperator operator() {
    return operator;
  }

  SimNodes nodes() {
    return nodes;
  }

  FaultCoverage coverage() {
    return coverage;
  }

  void add(NodeSpec node) {
    if (nodes.find(node.name()).isEmpty()) {
      SimNode machine = new SimNode(this, node.name(), machines.add(node));
      nodes.add(machine);
      machine.start();
    }
  }

  ClusterId newClusterId() {
    clusterIdCount++;
    return new ClusterId("cluster-" + clusterIdCount);
  }

  void bootstrapped(ClusterId id) {
    history.log(() -> "cluster " + id + " is bootstrapped");
    if (bootstrapped.isPresent()) {
      throw new InvariantViolationException(
          "ONE_CLUSTER",
          "cluster " + id + " was bootstrapped although " + bootstrapped.get() + " already exists");
    }
    bootstrapped = Optional.of(id);
  }

  Optional<ClusterId> bootstrapped() {
    return bootstrapped;
  }

  /** Returns the leader with the highest term. */
  Optional<SimManager> leader() {
    return nodes.all().stream()
        .filter(SimNode::isManagerResponsive)
        .map(SimNode::manager)
        .filter(manager -> manager.term().isPresent())
        .max(Comparator.comparing(manager -> manager.term().orElseThrow()));
  }

  void recordFault(FaultKind kind, NodeName node) {
    recordFault(kind, nodes.get(node).agent().isBusy());
  }

  /** Records a fault that affects all nodes. */
  void recordClusterFault(FaultKind kind) {
    recordFault(kind, nodes.all().stream().anyMatch(node -> node.agent().isBusy()));
  }

  private void recordFault(FaultKind kind, boolean busy) {
    coverage.record(kind, busy ? FaultCoverage.Activity.MID_EFFECT : FaultCoverage.Activity.IDLE);
    history.log(() -> "!! " + kind.description());
  }

  void dropCommitResponses(long milliseconds) {
    commitsUnknownUntil = timeline.now() + milliseconds;
  }

  /** Can hide the outcome from the proposer. The commit itself is not affected. */
  SimRaft.Outcome maybeDropResponse(SimRaft.Outcome outcome) {
    if (commitsUnknownUntil > timeline.now() && random.withProbability(0.5)) {
      recordClusterFault(FaultKind.COMMIT_UNKNOWN);
      return new SimRaft.Outcome.Unknown();
    }
    return outcome;
  }

  void stopFaults() {
    commitsUnknownUntil = 0;
    network.stopFaults();
    machines.stopFaults();
    power.stopFaults();
  }
}
