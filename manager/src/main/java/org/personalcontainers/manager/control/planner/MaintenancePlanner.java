package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes.Phase;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Starts the jobs of a rolling reboot or upgrade, and decides whether its phase is complete. The
 * {@code MaintenanceHandler} then begins the next one, because that needs the health and a clock.
 */
public record MaintenancePlanner(PlanningInput input, Operation operation, MaintainNodes task) {
  static void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      OperationSteps steps = new OperationSteps(operation, input, builder);
      switch (operation.task()) {
        case MaintainNodes task -> new MaintenancePlanner(input, operation, task).planPhase(steps);
        case WorkloadTask.Rebalance task -> rebalance(steps, task.services());
        default -> {}
      }
    }
  }

  private static void rebalance(
      OperationSteps steps, List<WorkloadTask.Rebalance.Service> services) {
    PlanningInput.SwarmView view = steps.input().swarm().orElse(null);
    if (view == null || !(view.cluster().stacks() instanceof Fact.Known(var stacks))) {
      steps.waitFor("the swarm to report its services");
      return;
    }
    for (var next : services) {
      ServiceStatus service =
          Optional.ofNullable(stacks.get(next.stack()))
              .map(stack -> stack.services().get(next.name()))
              .orElse(null);
      if (service == null
          || !(steps.input().stacks().get(next.stack()) instanceof DesiredStack.Running)) {
        continue;
      }
      if (service.rollout().hasFailed()) {
        steps.fail(
            "the new tasks of " + next + " do not start; see: pcctl stack ps " + next.stack());
        return;
      }
      if (service.version() == next.version() && service.isHealthy()) {
        steps.add(
            new SwarmStep.ReplaceTasks(
                view.via(),
                view.cluster().id(),
                next.stack(),
                next.name(),
                next.version(),
                service.desired() > 1));
      }
      if (service.version() <= next.version() || !service.isHealthy()) {
        steps.progress("moving the tasks of " + next, services.indexOf(next), services.size());
        return;
      }
    }
    steps.succeed("the tasks were placed again");
  }

  private void planPhase(OperationSteps steps) {
    BackgroundJob job = job().orElse(null);
    if (job != null && jobStatus().orElse(null) instanceof JobStatus.Failed(String message)) {
      steps.fail("cannot %s on %s: %s".formatted(job.description(), task.node(), message));
      return;
    }
    steps.progress(
        activity(), task.position().index(), task.nodes().size() > 1 ? task.nodes().size() : 0);
    if (job != null && isStartable() && (Impact.of(job) == Impact.SAFE || risk().isEmpty())) {
      steps.add(new HostStep.StartJob(task.node(), jobId(), job));
    } else {
      awaited().ifPresent(event -> steps.waitFor(event));
    }
  }

  private String activity() {
    return switch (task.phase()) {
      case DOWNLOAD -> "preparing " + task.node();
      case CHECK -> "checking that the cluster is healthy and can do without " + task.node();
      case DRAIN -> "draining " + task.node();
      case INSTALL -> "installing packages on " + task.node();
      case REBOOT -> "rebooting " + task.node();
      case VERIFY -> "verifying " + task.node();
      case HEAL -> task.node() + " is back; waiting until the cluster is healthy";
      case MIGRATE -> "migrating the cluster state";
    };
  }

  private Optional<BackgroundJob> job() {
    return switch (task.phase()) {
      case DOWNLOAD, INSTALL ->
          task.work() == MaintainNodes.Work.REBOOT
              ? Optional.empty()
              : Optional.of(
                  new BackgroundJob.UpgradePackages(
                      task.work(), task.version(), task.schema(), task.phase() == Phase.INSTALL));
      case REBOOT ->
          task.position().bootId().filter(_ -> !hasRebooted()).map(BackgroundJob.Reboot::new);
      default -> Optional.empty();
    };
  }

  private JobId jobId() {
    return operation.job(task.phase().name().toLowerCase(Locale.ROOT));
  }

  public Optional<JobStatus> jobStatus() {
    return input.status(task.node()).flatMap(status -> status.job(jobId()));
  }

  private boolean isStartable() {
    return job().isPresent() && jobStatus().isEmpty() && bootId().isPresent();
  }

  public Optional<String> bootId() {
    return input.known(task.node(), NodeStatus::machine).flatMap(MachineStatus::bootId);
  }

  private boolean hasRebooted() {
    return bootId().isPresent() && !bootId().equals(task.position().bootId());
  }

  /** Returns what the phase is waiting for, or empty if it is complete. */
  public Optional<String> awaited() {
    NodeName node = task.node();
    if (bootId().isEmpty()) {
      return Optional.of(node + " to respond");
    }
    if (isStartable() && task.drains() && risk().isPresent()) {
      return risk();
    }
    return switch (task.phase()) {
      case DOWNLOAD, INSTALL ->
          unless(
              job().isEmpty() || jobStatus().orElse(null) instanceof JobStatus.Succeeded,
              "apt on " + node);
      case CHECK -> otherOperation().or(this::risk);
      case DRAIN -> input.drains(node) ? drain() : Optional.empty();
      case REBOOT -> unless(hasRebooted(), node + " to shut down");
      case VERIFY ->
          unless(
                  input.member(node).filter(SwarmNode::isReady).isPresent(),
                  node + " to be ready in the swarm")
              .or(this::mounts);
      case HEAL ->
          unless(
                  input.drains(node)
                      || input
                          .member(node)
                          .filter(it -> it.availability() != Availability.DRAIN)
                          .isPresent(),
                  node + " to be active")
              .or(this::heal)
              .or(this::startingService);
      case MIGRATE -> otherOperation();
    };
  }

  /** Returns whether it waits for work whose duration depends on the amount of data. */
  public boolean isLengthy() {
    return jobStatus().orElse(null) instanceof JobStatus.Running
        || (!task.drains()
            && bootId().isPresent()
            && (otherOperation().isPresent()
                || input.ledger().volumes().keySet().stream()
                    .anyMatch(volume -> input.pendingHeals(volume).orElse(0) > 0)));
  }

  private static Optional<String> unless(boolean done, String event) {
    return done ? Optional.empty() : Optional.of(event);
  }

  private Optional<String> otherOperation() {
    Phase awaited = task.phase() == Phase.MIGRATE ? Phase.MIGRATE : Phase.DRAIN;
    return input
        .ledger()
        .operations()
        .conflictWith(operation.withTask(task.at(awaited, Optional.empty())))
        .map(other -> "operation %s (%s)".formatted(other.id(), other.task().description()));
  }

  /** The loss of an essential manager is announced instead. */
  private Optional<String> risk() {
    if (input.isEssentialManager(task.node())) {
      return heal();
    }
    return NodeOutageSafetyCheck.checkNodeLoss(input, task.node(), operation)
            instanceof NodeOutageSafetyCheck.Result.Unsafe(var reasons)
        ? Optional.of("the safety check: " + String.join("; ", reasons))
        : Optional.empty();
  }

  private Optional<String> drain() {
    NodeName node = task.node();
    SwarmNode member =
        input.member(node).filter(it -> it.availability() == Availability.DRAIN).orElse(null);
    if (member == null || input.vip(node).isPresent()) {
      return Optional.of("the tasks to leave " + node);
    }
    BlockPlacement blocks = new BlockPlacement(input);
    return service(
            it -> it.placement().filter(tasks -> tasks.nodes().contains(member.id())).isPresent(),
            "leave " + node)
        .or(() ->
            input.ledger().blocks().heldBy(node).stream()
                .filter(volume -> !blocks.belongsOn(volume, node))
                .findFirst()
                .map(volume -> "volume " + volume + " to leave " + node))
        .or(() ->
            blocks.claims().values().stream()
                .filter(claim -> isMoving(blocks, claim))
                .findFirst()
                .map(claim -> "stack " + claim.stack() + " to start with its volumes"))
        .or(this::startingService);
  }

  /**
   * A move would take much longer if a brick or a leader stopped before its end. A service that no
   * node can run, for example without its device, is not moving.
   */
  private boolean isMoving(BlockPlacement blocks, BlockPlacement.Claim claim) {
    return claim.target().filter(target -> blocks.mayTake(target, claim.group())).isPresent()
        && input.observedStack(claim.stack()).stream()
            .flatMap(stack ->
                claim.group().services().stream()
                    .flatMap(name -> Stream.ofNullable(stack.services().get(name))))
            .anyMatch(
                service -> service.running() < service.desired() && !service.isCrashLooping());
  }

  /** A service with an error is a matter of the health findings. */
  private Optional<String> startingService() {
    return service(
        it ->
            it.error().isEmpty()
                && (it.running() < it.desired() || it.rollout() == ServiceStatus.Rollout.UPDATING),
        "start");
  }

  private Optional<String> service(Predicate<ServiceStatus> matches, String action) {
    return input
        .observedStacks()
        .map(stacks ->
            stacks.entrySet().stream()
                .filter(stack -> stack.getValue().services().values().stream().anyMatch(matches))
                .findFirst()
                .map(stack -> "stack " + stack.getKey() + " to " + action))
        .orElse(Optional.of("the swarm to report its services"));
  }

  private Optional<String> mounts() {
    var mounts = input.known(task.node(), NodeStatus::mounts);
    return input.spec().storage().volumes().values().stream()
        .map(VolumeSpec::mount)
        .filter(
            path -> mounts.map(all -> all.get(path)).filter(MountStatus::isResponsive).isEmpty())
        .findFirst()
        .map(path -> task.node() + " to mount " + path);
  }

  private Optional<String> heal() {
    return NodeOutageSafetyCheck.volumesOn(input, task.node()).stream()
        .filter(name ->
            input.pendingHeals(name).orElse(1) > 0
                || input.volume(name).orElseThrow().bricks().stream()
                    .anyMatch(brick -> !brick.isOnline()))
        .findFirst()
        .map(name -> "volume " + name + " to heal");
  }
}
