package org.personalcontainers.lab.sim;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.AgentGateway;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.manager.control.reconciler.ReconcilerClock;

/** One manager's connections to the agents, over the simulated network. */
final class SimAgentConnections implements AgentGateway {
  private final SimulationContext context;
  private final SimNode node;
  private final ReconcilerClock clock;
  private final Set<Step> inherited = new HashSet<>();

  SimAgentConnections(SimulationContext context, SimNode node, ReconcilerClock clock) {
    this.context = context;
    this.node = node;
    this.clock = clock;
  }

  @Override
  public void observe(NodeName name, Fence fence, long since, Consumer<ObserveResult> callback) {
    long maxAge = Math.max(0, clock.now() - since);
    context.nodes().find(name).ifPresent(other -> observe(other, fence, maxAge, callback));
  }

  private void observe(SimNode other, Fence fence, long maxAge, Consumer<ObserveResult> callback) {
    send(
        other,
        () ->
            other
                .agent()
                .observe(
                    fence,
                    maxAge,
                    result ->
                        respond(
                            other,
                            () -> {
                              recordInheritedJobs(other, fence, result);
                              callback.accept(result);
                            })));
  }

  /** Records running jobs that an earlier leader dispatched. */
  private void recordInheritedJobs(SimNode other, Fence leaderFence, ObserveResult.Success result) {
    result.observation().jobs().stream()
        .filter(job -> job.fence().term() < leaderFence.term() && inherited.add(job.step()))
        .forEach(job -> context.recordFault(FaultKind.JOB_OUTLIVES_LEADER, other.name()));
  }

  /** The leader can pause after its last lease check and dispatch the step when it resumes. */
  @Override
  public void dispatch(
      Fence fence, NodeStep step, long sendDeadline, Consumer<StepResult> callback) {
    context.power().beforeDispatch(node);
    clock.schedule(
        0,
        () ->
            context
                .nodes()
                .find(step.node())
                .ifPresent(other -> submit(other, fence, step, callback)));
  }

  private void submit(SimNode other, Fence fence, NodeStep step, Consumer<StepResult> callback) {
    send(
        other,
        () ->
            other
                .agent()
                .submit(fence, step, result -> respond(other, () -> callback.accept(result))));
  }

  private void send(SimNode to, Runnable arrival) {
    context.network().send(node.name(), to.name(), () -> to.receive(arrival));
  }

  /** Delivers a response if the requesting process is still running. */
  private void respond(SimNode from, Runnable delivery) {
    context.network().send(from.name(), node.name(), () -> clock.schedule(0, delivery));
  }
}
