package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.ClusterResourceIds;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/**
 * Restores an old image of a node's system disk, including its Raft data, swarm membership and
 * Gluster pool state. It does so on a manager and on a worker, once while the other nodes run and
 * once during a cold start. Later spec changes must survive.
 */
public final class OldSystemDiskDrill implements Drill {
  private static final NodeName MANAGER = new NodeName("pi1");
  private static final NodeName WORKER = new NodeName("pi4");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration EVENT_TIMEOUT = Duration.ofMinutes(3);

  /**
   * The value of the age label of pi3 in the spec.
   *
   * @param since the time after which no step may set another value
   */
  record AgeLabel(String value, Instant since) {
    private static final Pattern LABEL_STEP =
        Pattern.compile("\\bset labels of pi3 to (?:\\S+ )*?age=(\\w+)");

    /** Returns true if the event reports a step that sets another value, whatever its result. */
    boolean isContradictedBy(ClusterEvent event) {
      Matcher matcher = LABEL_STEP.matcher(event.message());
      return event.time().isAfter(since) && matcher.find() && !value.equals(matcher.group(1));
    }
  }

  @Override
  public String name() {
    return "old-system-disk";
  }

  @Override
  public String description() {
    return "restore an old system disk image on a manager and on a fourth node, with and without a"
        + " power cut";
  }

  @Override
  public void run(DrillContext context) {
    context.ensureFourthNode();
    ClusterResourceIds before = ClusterResourceIds.of(context.anyRunningNode());
    rollBackManager(context, before);
    rollBackWorker(context, before);
  }

  private static void rollBackManager(DrillContext context, ClusterResourceIds before) {
    label(context, "old");
    context.awaitHealthy(System.nanoTime(), "before the snapshot of " + MANAGER);
    context.lab().snapshot(MANAGER);
    AgeLabel age = label(context, "new");
    restoreAndAwaitEvent(context, MANAGER, "the manager will not vote");
    assertCurrent(context, before, age);
    restoreDuringColdStart(context, MANAGER);
    assertCurrent(context, before, age);
  }

  private static void rollBackWorker(DrillContext context, ClusterResourceIds before) {
    RealNode worker = context.node(WORKER.value());
    context.check(!new ManagerProbe(context).hasManager(worker), worker + " must not be a manager");
    Fence oldFence = ManagerProbe.fence(worker);
    context.lab().snapshot(WORKER);
    AgeLabel age = label(context, "newer");
    context.awaitHealthy(System.nanoTime(), "before the snapshot of " + WORKER);
    restoreAndAwaitEvent(context, WORKER, "the agent lost data");
    assertCurrent(context, before, age);
    assertStaleStepRejected(context, oldFence);
    restoreDuringColdStart(context, WORKER);
    assertCurrent(context, before, age);
    assertStaleStepRejected(context, oldFence);
  }

  private static AgeLabel label(DrillContext context, String age) {
    context.anyRunningNode().output("pcctl", "node", "label", "pi3", "age=" + age, "--yes");
    return new AgeLabel(age, Instant.now());
  }

  private static void restoreWhileRunning(DrillContext context, NodeName node) {
    long startNanos = System.nanoTime();
    context.lab().rewind(node);
    context.awaitHealthy(
        startNanos, "old system disk of " + node + " restored while the other nodes were running");
  }

  private static void restoreAndAwaitEvent(DrillContext context, NodeName node, String text) {
    long lastEvent = context.events(0).last();
    long term = node.equals(MANAGER) ? Long.MAX_VALUE : term(context);
    restoreWhileRunning(context, node);
    context.await(
        EVENT_TIMEOUT,
        "an event that reports the disk rollback of " + node,
        () -> hasEvent(context, node, text, lastEvent) || term(context) > term);
  }

  /**
   * A newly elected leader has no earlier fence to compare an agent's with, so it reports no event.
   */
  private static long term(DrillContext context) {
    return ManagerProbe.fence(context.node(MANAGER.value())).term();
  }

  private static boolean hasEvent(DrillContext context, NodeName node, String text, long after) {
    return context.events(after).all().stream()
        .filter(event -> event.type() == EventType.DISK_ROLLBACK)
        .filter(event -> event.subject().equals(EventSubject.node(node)))
        .anyMatch(event -> event.message().contains(text));
  }

  private static void restoreDuringColdStart(DrillContext context, NodeName node) {
    context.lab().kill(context.names());
    context.lab().rewind(node);
    long startNanos = System.nanoTime();
    context.boot(context.names());
    context.awaitHealthy(
        startNanos, "old system disk of " + node + " restored during a cold start");
  }

  private static void assertCurrent(DrillContext context, ClusterResourceIds before, AgeLabel age) {
    for (RealNode node : new ManagerProbe(context).nodes()) {
      context.await(TIMEOUT, node + " to return the cluster spec", () -> canShowSpec(node));
      context.check(specHasLabel(node, age.value()), node + " returns an old spec");
      assertNoStaleSteps(context, node, age);
      ClusterResourceIds.of(node).assertUnchanged(before);
    }
    String label =
        context
            .anyRunningNode()
            .output("docker", "node", "inspect", "pi3", "--format", "{{.Spec.Labels.age}}");
    context.check(label.strip().equals(age.value()), "pi3 has an old label: " + label);
  }

  /** The events also show steps based on the old spec that were reverted before the check. */
  private static void assertNoStaleSteps(DrillContext context, RealNode node, AgeLabel age) {
    List<String> steps =
        context.events(node, 0).all().stream()
            .filter(age::isContradictedBy)
            .map(ClusterEvent::message)
            .toList();
    context.check(steps.isEmpty(), "steps were dispatched from an old spec: " + steps);
  }

  private static boolean specHasLabel(RealNode node, String age) {
    String command = "pcctl cluster show --output yaml | grep -q 'age: \"\\{0,1\\}" + age + "'";
    return node.run("sh", "-c", command).ok();
  }

  private static boolean canShowSpec(RealNode node) {
    return node.run("pcctl", "cluster", "show").ok();
  }

  /**
   * Sends a step with the highest fence in the old image. The agent must have seen a higher one by
   * now.
   */
  private static void assertStaleStepRejected(DrillContext context, Fence oldFence) {
    RealNode sender = context.node(MANAGER.value());
    RealNode agent = context.node(WORKER.value());
    StepResult result =
        ManagerProbe.sendStep(
            sender, agent, oldFence, new HostStep.WriteHosts(WORKER, new TreeMap<>()));
    context.check(
        result instanceof StepResult.Stale,
        agent + " did not reject a step with an old fence as stale: " + result);
  }
}
