package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.world.DiskSnapshot;
import org.personalcontainers.lab.sim.world.EffectListener;
import org.personalcontainers.lab.sim.world.Machine;
import org.personalcontainers.lab.sim.world.SequentialStatusCollector;
import org.personalcontainers.lab.sim.world.SimDaemon;
import org.personalcontainers.lab.sim.world.World;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Connects a run to the simulated machines, both for the agents and for fault injection. */
final class WorldAdapter {
  private final SimulationContext context;
  private final World world;
  private final Map<NodeName, SequentialStatusCollector> observers = new HashMap<>();

  WorldAdapter(SimulationContext context) {
    this.context = context;
    this.world = new World(this::onEffect);
  }

  World world() {
    return world;
  }

  private void onEffect(NodeName machine, EffectListener.Phase phase, String effect) {
    switch (phase) {
      case BEFORE -> context.power().beforeEffect(effect);
      case AFTER -> {
        context.history().log(() -> "   " + machine + ": " + effect);
        context.power().afterEffect(effect);
      }
    }
  }

  NodeExecutor add(NodeSpec node) {
    Machine machine = world.add(node.name(), node.address());
    SequentialStatusCollector observer =
        new SequentialStatusCollector(
            node.name(), machine.docker(), machine.gluster(), machine.host());
    observers.put(node.name(), observer);
    Function<StepPayload, StepExecutor> executor =
        payload ->
            new StepExecutor(
                node.name(),
                machine.docker(),
                machine.gluster(),
                machine.host(),
                (via, swarm, role) -> token(node.name(), via, swarm, role),
                payload);
    return new MachineExecutor(node.name(), observer, executor, machine);
  }

  private StepPayload payload(NodeStep step) {
    return switch (step) {
      case HostStep.InstallStorageCertificate install ->
          StepPayload.of(new StorageCertificates(install.name(), ""));
      case SwarmStep.DeployStack deploy ->
          context
              .store()
              .newest()
              .flatMap(it ->
                  new StackRepository(it.documents().all())
                      .payload(deploy.stack(), deploy.content()))
              .map(StepPayload::of)
              .orElse(StepPayload.NONE);
      default -> StepPayload.NONE;
    };
  }

  private final class MachineExecutor implements NodeExecutor {
    private final NodeName name;
    private final SequentialStatusCollector observer;
    private final Function<StepPayload, StepExecutor> executor;
    private final Machine machine;

    MachineExecutor(
        NodeName name,
        SequentialStatusCollector observer,
        Function<StepPayload, StepExecutor> executor,
        Machine machine) {
      this.name = name;
      this.observer = observer;
      this.executor = executor;
      this.machine = machine;
    }

    @Override
    public NodeStatus observe() {
      return observer.observe();
    }

    @Override
    public StepResult execute(NodeStep step) {
      context.power().enterStep(name);
      try {
        return executor.apply(payload(step)).execute(step);
      } finally {
        context.power().exitStep();
      }
    }

    @Override
    public long takeElapsed() {
      return machine.takeElapsed().toMillis();
    }
  }

  private Fact<JoinToken> token(NodeName requester, NodeName via, SwarmId swarm, SwarmRole role) {
    boolean reachable =
        context.nodes().find(via).filter(SimNode::isOn).isPresent()
            && context.network().reaches(requester, via);
    return reachable
        ? machine(via).docker().joinToken(swarm, role)
        : Fact.unknown(via + " is unreachable from " + requester);
  }

  private Machine machine(NodeName name) {
    return world.machine(name);
  }

  /** Returns the machine's status directly, bypassing the network. */
  NodeStatus observe(NodeName name) {
    SequentialStatusCollector observer = observers.get(name);
    if (observer == null) {
      throw new IllegalStateException("unknown machine " + name);
    }
    return observer.observe();
  }

  void advanceTo(long time) {
    world.advanceTo(Duration.ofMillis(time));
  }

  void powerOff(NodeName name) {
    machine(name).powerOff();
  }

  void powerOn(NodeName name) {
    if (!machine(name).isOn()) {
      machine(name).boot();
    }
  }

  void wipe(NodeName name) {
    machine(name).wipe();
  }

  void wipeBricks(NodeName name) {
    machine(name).wipeBrickDisk();
  }

  void detachBrickDisk(NodeName name) {
    machine(name).detachBrickDisk();
  }

  void attachBrickDisk(NodeName name) {
    machine(name).attachBrickDisk();
  }

  DiskSnapshot snapshot(NodeName name) {
    return machine(name).snapshot();
  }

  void restore(NodeName name, DiskSnapshot image) {
    machine(name).restore(image);
  }

  void makeUnresponsive(NodeName name, SimDaemon daemon, long duration) {
    machine(name).stall(daemon, Duration.ofMillis(context.timeline().now() + duration));
  }

  void skewClock(NodeName name) {
    machine(name).skewClock();
  }

  void fixClock(NodeName name) {
    machine(name).fixClock();
  }

  void partition(Set<NodeName> side) {
    for (NodeName one : world.machines().keySet()) {
      for (NodeName other : world.machines().keySet()) {
        if (side.contains(one) && !side.contains(other)) {
          world.partition(one, other);
        }
      }
    }
  }

  void healPartitions() {
    world.reconnectAll();
  }

  void stopFaults() {
    world.reconnectAll();
    for (Machine machine : world.machines().values()) {
      machine.fixClock();
      attachBrickDisk(machine.name());
      for (SimDaemon daemon : SimDaemon.values()) {
        machine.stall(daemon, Duration.ZERO);
      }
    }
  }

  /** Whether a manual change had an effect. */
  enum ChangeResult {
    CHANGED,
    UNCHANGED
  }

  ChangeResult change(NodeName name, ScenarioEvent.Change change) {
    return new ManualChangeInjector(world, machine(name)).apply(change);
  }
}
