package org.personalcontainers.lab.drill.bootstrap;

import static java.util.stream.Collectors.joining;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Preview;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.cluster.DaemonSocket;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Bootstraps fresh nodes several times and injects one fault at a random point in each run. The
 * cluster must converge without manual action, and no resource may be created twice.
 */
public final class KilledBootstrapDrill implements Drill {
  private static final int ROUNDS = 8;
  private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(2);
  private static final Executor BACKGROUND = Thread::startVirtualThread;

  @Override
  public String name() {
    return "killed-bootstrap";
  }

  @Override
  public String description() {
    return "wipe all nodes and kill pcctl, a manager, an agent or the power during a bootstrap, "
        + ROUNDS
        + " times";
  }

  @Override
  public InitialState initialState() {
    return InitialState.BARE;
  }

  @Override
  public void run(DrillContext context) {
    prepare(context);
    List<String> steps = plannedSteps(context);
    List<BootstrapFaultPicker.Injection> injections =
        new BootstrapFaultPicker(context.seed()).pick(steps, context.fullOrShort(ROUNDS, 3));
    context.log(
        "seed %d picks %d of %d fault points"
            .formatted(context.seed(), injections.size(), steps.size()));
    for (int round = 0; round < injections.size(); round++) {
      if (round > 0) {
        prepare(context);
      }
      context.log("%d of %d: %s".formatted(round + 1, injections.size(), injections.get(round)));
      runRound(context, injections.get(round));
    }
  }

  /** Wipes the nodes and waits for their join requests. */
  private static void prepare(DrillContext context) {
    context.names().forEach(context.lab()::wipe);
    LabBootstrapper bootstrapper = new LabBootstrapper(context.lab());
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
  }

  /** Returns the steps that agents would execute, and the Raft joins. */
  private static List<String> plannedSteps(DrillContext context) {
    String json =
        bootstrapNode(context)
            .output("pcctl", "cluster", "bootstrap", "--dry-run", "--output", "json");
    Preview preview = JsonCodec.large(Preview.class).read(json.getBytes(StandardCharsets.UTF_8));
    List<String> steps = new ArrayList<>();
    preview
        .plan()
        .steps()
        .forEach(step -> step.node().ifPresent(node -> steps.add(node + ": " + step.text())));
    context.names().stream()
        .skip(1)
        .forEach(node -> steps.add(node + ": " + BootstrapFaultPoint.JOINED));
    return steps;
  }

  private static RealNode bootstrapNode(DrillContext context) {
    return context.nodes().getFirst();
  }

  private static void runRound(DrillContext context, BootstrapFaultPicker.Injection injection) {
    RealNode bootstrapNode = bootstrapNode(context);
    RealNode victim =
        context.node(injection.fault().node(bootstrapNode.name().value(), injection.point()));
    RealNode executor = context.node(injection.point().node());
    try (BootstrapMonitor monitor =
        BootstrapMonitor.watchFor(injection.point(), socket(bootstrapNode), socket(executor))) {
      CompletableFuture<CommandResult> command =
          CompletableFuture.supplyAsync(() -> bootstrap(bootstrapNode), BACKGROUND);
      monitor.awaitCluster(CREATION_TIMEOUT);
      Supplier<BootstrapFault> fault =
          injection.fault().prepare(context, victim, injection.point());
      context.check(
          monitor.awaitFaultPoint(BOOTSTRAP_TIMEOUT),
          "the fault point was not reached: " + injection.point().step());
      BootstrapFault injected = fault.get();
      long startNanos = System.nanoTime();
      List<NodeResourceSnapshot> snapshots = takeSnapshots(context, injected, victim);
      awaitHealthy(context, startNanos, "killed " + injected.description() + " on " + victim);
      assertNothingRecreated(context, snapshots);
      assertCompleted(context, injected, victim, command);
    }
  }

  private static Path socket(RealNode manager) {
    return manager.hostPath(DaemonSocket.MANAGER.path());
  }

  /** Logs the cluster's status and events on failure, because the nodes are removed afterwards. */
  private static void awaitHealthy(DrillContext context, long startNanos, String description) {
    try {
      context.awaitHealthy(RECOVERY_TIMEOUT, startNanos, description);
    } catch (LabException unhealthy) {
      context.log(bootstrapNode(context).run("pcctl", "cluster", "status").toString());
      context.log(bootstrapNode(context).run("pcctl", "events").toString());
      throw unhealthy;
    }
  }

  private static CommandResult bootstrap(RealNode node) {
    return node.runWithin(BOOTSTRAP_TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
  }

  /**
   * A node that lost power is inspected after it boots. The other nodes are inspected while it
   * boots, because a resource could be recreated before it is back.
   */
  private static List<NodeResourceSnapshot> takeSnapshots(
      DrillContext context, BootstrapFault injected, RealNode victim) {
    List<CompletableFuture<NodeResourceSnapshot>> others =
        context.nodes().stream()
            .filter(RealNode::isRunning)
            .map(node ->
                CompletableFuture.supplyAsync(() -> NodeResourceSnapshot.of(node), BACKGROUND))
            .toList();
    if (injected == BootstrapFault.POWER) {
      context.boot(victim.name());
    }
    List<NodeResourceSnapshot> snapshots =
        new ArrayList<>(others.stream().map(CompletableFuture::join).toList());
    if (injected == BootstrapFault.POWER) {
      snapshots.add(NodeResourceSnapshot.of(victim));
    }
    return snapshots;
  }

  private static void assertNothingRecreated(
      DrillContext context, List<NodeResourceSnapshot> snapshots) {
    String lost =
        snapshots.stream()
            .flatMap(snapshot -> snapshot.lostSince().stream())
            .collect(joining("; "));
    context.check(lost.isEmpty(), "recreated or lost: " + lost);
    for (RealNode node : context.nodes()) {
      context.check(NodeResourceSnapshot.of(node).bricks() == 1, "more than one brick on " + node);
    }
  }

  /** If pcctl was not killed, it must have succeeded. Running it again must succeed too. */
  private static void assertCompleted(
      DrillContext context,
      BootstrapFault injected,
      RealNode victim,
      CompletableFuture<CommandResult> command) {
    RealNode bootstrapNode = bootstrapNode(context);
    boolean killed =
        injected == BootstrapFault.COMMAND
            || (injected == BootstrapFault.POWER && victim.name().equals(bootstrapNode.name()));
    if (!killed) {
      CommandResult output = command.join();
      context.check(output.ok(), "pcctl was not killed but failed: " + output);
    }
    CommandResult again = bootstrap(bootstrapNode);
    context.check(again.ok(), "the repeated bootstrap failed: " + again);
  }
}
