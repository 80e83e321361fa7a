package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.MaintenanceTask.ShutDown;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.value.NodeName;

/**
 * The only planner during a shutdown. The {@code ShutdownHandler} begins each phase, because that
 * needs a clock.
 */
public record ShutdownPlanner(PlanningInput input, Operation operation) {
  /** Applies to a node that loses the leader. It is longer than the time limit for unmounting. */
  private static final int FALLBACK_DELAY_SECONDS = 60;

  /** Keeps the leader until all nodes have their job and the clients have seen the last phase. */
  private static final int DELAY_SECONDS = 3;

  /** Returns the current boot ID of each node that responds. */
  public static SortedMap<NodeName, String> bootIds(PlanningInput input) {
    SortedMap<NodeName, String> ids = new TreeMap<>();
    for (NodeName node : input.spec().nodes().keySet()) {
      input
          .known(node, NodeStatus::machine)
          .flatMap(MachineStatus::bootId)
          .ifPresent(id -> ids.put(node, id));
    }
    return ids;
  }

  private ShutDown task() {
    return (ShutDown) operation.task();
  }

  /**
   * Returns whether half of the responding managers have booted since, or empty if none responds.
   * The reboot of one manager in three does not end a shutdown.
   */
  public Optional<Boolean> hasRestarted() {
    SortedMap<NodeName, String> managers = bootIds(input);
    managers.keySet().retainAll(input.raftMembers());
    managers.keySet().retainAll(task().bootIds().keySet());
    long booted = managers.keySet().stream().filter(this::hasBooted).count();
    return managers.isEmpty() ? Optional.empty() : Optional.of(2 * booted >= managers.size());
  }

  private boolean hasBooted(NodeName node) {
    return input
        .known(node, NodeStatus::machine)
        .flatMap(MachineStatus::bootId)
        .filter(id -> !id.equals(task().bootIds().get(node)))
        .isPresent();
  }

  void plan(PlanBuilder builder) {
    OperationSteps steps = new OperationSteps(operation, input, builder);
    if (hasRestarted().orElse(true)) {
      steps.progress("waiting for the nodes to respond", 0, 0);
      return;
    }
    List<ShutDown.Phase> phases = List.of(ShutDown.Phase.values());
    steps.progress(activity(), phases.indexOf(task().phase()), phases.size() - 1);
    interruptJobs(steps);
    if (task().isReversible()) {
      input.swarm().ifPresent(view -> drain(view, steps));
    }
    if (task().phase() == ShutDown.Phase.DETACH) {
      BlockVolumePlanner.plan(input, builder);
    }
    task()
        .bootIds()
        .forEach((node, bootId) ->
            job(bootId)
                .filter(_ -> input.status(node).isPresent() && !hasBooted(node))
                .ifPresent(job -> steps.job(node, jobId().name(), job)));
  }

  public String activity() {
    return switch (task().phase()) {
      case STOP -> "stopping the stacks";
      case DETACH -> "detaching the block volumes";
      case UNMOUNT -> "stopping Docker and unmounting the volumes";
      case POWER_OFF -> "powering off";
    };
  }

  /** Their operations start them again later. A package installation is left to finish. */
  private void interruptJobs(OperationSteps steps) {
    for (NodeStatus status : input.statuses().values()) {
      for (JobReport job : status.jobs()) {
        if (job.status() instanceof JobStatus.Running
            && !job.disrupting()
            && !job.id().operation().equals(operation.id())) {
          steps.add(new HostStep.RemoveJob(status.node(), job.id()));
        }
      }
    }
  }

  private Optional<BackgroundJob> job(String bootId) {
    return switch (task().phase()) {
      case STOP -> Optional.of(new BackgroundJob.AwaitTasksStopped(task().timeoutSeconds()));
      case DETACH -> Optional.empty();
      case UNMOUNT -> Optional.of(new BackgroundJob.PowerOff(bootId, FALLBACK_DELAY_SECONDS));
      case POWER_OFF -> Optional.of(new BackgroundJob.PowerOff(bootId, DELAY_SECONDS));
    };
  }

  /**
   * Pauses all nodes first, so that no task moves. The services are not removed, because they would
   * lose the digests of their images.
   */
  private void drain(PlanningInput.SwarmView view, OperationSteps steps) {
    List<SwarmNode> members =
        view.cluster().nodes().values().stream()
            .filter(it -> !it.isDown() && input.spec().nodes().containsKey(it.hostname()))
            .toList();
    boolean pausing = members.stream().anyMatch(it -> it.availability() == Availability.ACTIVE);
    for (SwarmNode member : members) {
      if (member.availability() == (pausing ? Availability.ACTIVE : Availability.PAUSE)) {
        steps.add(
            new MemberStep.SetAvailability(
                view.via(),
                member.id(),
                member.hostname(),
                pausing ? Availability.PAUSE : Availability.DRAIN,
                member.version()));
      }
    }
  }

  private JobId jobId() {
    return operation.job(task().phase().name().toLowerCase(Locale.ROOT));
  }

  public Optional<JobStatus> jobStatus(NodeName node) {
    return input.status(node).flatMap(status -> status.job(jobId()));
  }

  /** Returns the nodes that have not completed the phase and still can. */
  public List<NodeName> pending() {
    BlockPlacement placement = new BlockPlacement(input);
    return task().bootIds().keySet().stream()
        .filter(node -> !placement.isLost(node) && !hasBooted(node) && isBusy(node))
        .toList();
  }

  private boolean isBusy(NodeName node) {
    return task().phase() == ShutDown.Phase.DETACH
        ? !input.ledger().blocks().heldBy(node).isEmpty()
        : jobStatus(node).map(JobStatus.Running.class::isInstance).orElse(true)
            || input.status(node).stream()
                .flatMap(it -> it.jobs().stream())
                .anyMatch(JobReport::disrupting);
  }
}
