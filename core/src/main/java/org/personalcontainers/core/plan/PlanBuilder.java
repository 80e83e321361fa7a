package org.personalcontainers.core.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepLock;
import org.personalcontainers.core.step.StepTarget;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Builds a plan and enforces the rules that apply to all planners: one step per lock, one
 * disruption per plan, no destructive step without approval, no step on an unreachable node, and no
 * step whose lock is held by a running job.
 */
public final class PlanBuilder {
  private final PlanningInput input;
  private final List<Step> steps = new ArrayList<>();
  private final List<DeferredChange> waiting = new ArrayList<>();
  private final Map<Claim, Step> planned = new HashMap<>();
  private final Map<Claim, List<Step>> running = new HashMap<>();
  private final List<Step> runningDisruptions = new ArrayList<>();
  private final List<JobId> disruptingJobs;
  private Optional<Step> disruption = Optional.empty();

  public PlanBuilder(PlanningInput input) {
    this.input = input;
    this.disruptingJobs = input.disruptingJobs();
    input.observations().values().forEach(this::addRunningJobs);
  }

  private void addRunningJobs(Observation observation) {
    if (observation instanceof Observation.Reachable(var status, List<AgentJob> jobs)) {
      for (AgentJob job : jobs) {
        claims(job.step()).forEach(claim -> holders(claim).add(job.step()));
        if (job.step().impact() != Impact.SAFE) {
          runningDisruptions.add(job.step());
        }
      }
    }
  }

  /**
   * Returns the running steps that hold the lock. There can be several if requests arrived out of
   * order.
   */
  private List<Step> holders(Claim claim) {
    return running.computeIfAbsent(claim, _ -> new ArrayList<>());
  }

  /** Adds a step to the plan, or records why it has to wait. */
  public void add(PlanSubject subject, Step step) {
    Optional<Reason> blocker = blocker(step);
    if (blocker.isPresent()) {
      waiting.add(new DeferredChange(subject, step.targetNode(), blocker.get()));
    } else {
      accept(step);
    }
  }

  private void accept(Step step) {
    steps.add(step);
    claims(step).forEach(claim -> planned.put(claim, step));
    if (step.impact() != Impact.SAFE) {
      disruption = Optional.of(step);
    }
  }

  /** Adds a disruptive step unless the safety check failed. */
  public void addGuarded(PlanSubject subject, Step step, NodeOutageSafetyCheck.Result safety) {
    switch (safety) {
      case NodeOutageSafetyCheck.Result.Safe safe -> add(subject, step);
      case NodeOutageSafetyCheck.Result.Unsafe(List<String> reasons) ->
          waiting.add(new DeferredChange(subject, step.targetNode(), new Reason.Unsafe(reasons)));
    }
  }

  public void addWaiting(PlanSubject subject, NodeName node, Reason reason) {
    waiting.add(new DeferredChange(subject, Optional.of(node), reason));
  }

  public void addWaiting(PlanSubject subject, Reason reason) {
    waiting.add(new DeferredChange(subject, Optional.empty(), reason));
  }

  public void waitFor(PlanSubject subject, NodeName node, String prerequisite) {
    addWaiting(subject, node, new Reason.Prerequisite(prerequisite));
  }

  public void waitFor(PlanSubject subject, String prerequisite) {
    addWaiting(subject, new Reason.Prerequisite(prerequisite));
  }

  /** Returns whether a disruptive step is already planned or running. */
  public boolean hasDisruption() {
    return disruption.isPresent()
        || !runningDisruptions.isEmpty()
        || !input.disruptingJobs().isEmpty();
  }

  public Plan build() {
    return new Plan(steps, waiting);
  }

  private Optional<Reason> blocker(Step step) {
    return unreachable(step)
        .or(() -> new StorageTlsPrerequisites(input).findBlocker(step))
        .or(() -> new BrickFenceCheck(input).findBlocker(step))
        .or(() -> notApproved(step))
        .or(() -> secondDisruption(step))
        .or(() -> disruptingJob(step))
        .or(() -> lockTaken(step))
        .or(() -> lockHeldByJob(step));
  }

  private Optional<Reason> unreachable(Step step) {
    return step.targetNode()
        .filter(name -> input.status(name).isEmpty())
        .map(name -> new Reason.Unreachable(name + " did not respond"));
  }

  /** A running step has already consumed its approval, so no second approval is requested. */
  private Optional<Reason> notApproved(Step step) {
    if (!step.needsApproval()) {
      return Optional.empty();
    }
    ApprovalId approval = ApprovalIds.idFor(step, input.ledger().revision());
    if (input.ledger().approvals().contains(approval)) {
      return Optional.empty();
    }
    return Optional.of(
        runningDisruptions.contains(step)
            ? new Reason.Busy(step)
            : new Reason.NeedsApproval(approval, step));
  }

  private Optional<Reason> secondDisruption(Step step) {
    if (step.impact() == Impact.SAFE) {
      return Optional.empty();
    }
    return disruption
        .<Reason>map(Reason.Queued::new)
        .or(() -> runningDisruption(step).map(Reason.Busy::new));
  }

  private Optional<Reason> disruptingJob(Step step) {
    return disruptingJobs.stream()
        .filter(_ -> step.impact() != Impact.SAFE)
        .findFirst()
        .map(job -> new Reason.Prerequisite("job " + job + " to finish"));
  }

  private Optional<Step> runningDisruption(Step step) {
    return runningDisruptions.stream().filter(other -> !other.equals(step)).findFirst();
  }

  private Optional<Reason> lockTaken(Step step) {
    for (Claim claim : claims(step)) {
      Step other = planned.get(claim);
      if (other != null) {
        return Optional.of(new Reason.Queued(other));
      }
    }
    return Optional.empty();
  }

  private Optional<Reason> lockHeldByJob(Step step) {
    for (Claim claim : claims(step)) {
      Optional<Step> other = holders(claim).stream().filter(held -> !held.equals(step)).findFirst();
      if (other.isPresent()) {
        return other.map(Reason.Busy::new);
      }
    }
    return Optional.empty();
  }

  /** A lock and the target on which it is held. The target is empty for a cluster-wide lock. */
  private record Claim(StepLock lock, Optional<StepTarget> scope) {}

  private static List<Claim> claims(Step step) {
    return step.locks().stream().map(lock -> new Claim(lock, scope(lock, step))).toList();
  }

  private static Optional<StepTarget> scope(StepLock lock, Step step) {
    return switch (lock.kind().scope()) {
      case CLUSTER -> Optional.empty();
      case NODE -> Optional.of(step.target());
    };
  }

  /** Delays the Gluster steps that would fail or hang because a node's TLS setup is incomplete. */
  private record StorageTlsPrerequisites(PlanningInput input) {
    Optional<Reason> findBlocker(Step step) {
      if (input.ledger().storageTls().isEmpty()) {
        return Optional.empty();
      }
      if (step instanceof MountStep.MountVolume mount
          && mount.source() instanceof MountStatus.Source.Volume
          && input.ledger().isSwitchingStorageTls()) {
        return Optional.of(new Reason.Prerequisite("the TLS setting to be changed"));
      }
      Optional<NodeName> incomplete =
          switch (step) {
            case PoolStep.ProbePeer probe ->
                findIncomplete(probe.node()).or(() -> findIncomplete(probe.peer()));
            case PoolStep command ->
                Stream.concat(Stream.of(command.node()), peers())
                    .filter(peer -> !isConfigured(peer))
                    .findFirst();
            case MountStep.SwitchMount mount -> findIncomplete(mount.node());
            case MountStep.MountVolume mount
                when mount.source() instanceof MountStatus.Source.Volume ->
                findIncomplete(mount.node());
            default -> Optional.empty();
          };
      return incomplete.map(
          node -> new Reason.Prerequisite("storage TLS to be configured on " + node));
    }

    /** Returns the node if it cannot authenticate, or else a peer that does not accept it yet. */
    private Optional<NodeName> findIncomplete(NodeName node) {
      if (!isConfigured(node)) {
        return Optional.of(node);
      }
      if (!input.ledger().usesStorageTls()) {
        return Optional.empty();
      }
      String name = certificate(node).orElseThrow().name();
      return peers()
          .filter(peer -> certificate(peer).filter(it -> !it.trusted().contains(name)).isPresent())
          .findFirst();
    }

    /** Returns the Gluster peers that report their configuration. */
    private Stream<NodeName> peers() {
      return input.ledger().peers().keySet().stream()
          .filter(peer -> input.storageTls(peer).isPresent());
    }

    private boolean isConfigured(NodeName node) {
      if (!input.ledger().usesStorageTls()) {
        return input
            .storageTls(node)
            .filter(tls -> tls.key().isPresent() && tls.mode() != StorageTlsStatus.Mode.OFF)
            .isEmpty();
      }
      Optional<String> name = input.ledger().storageName(node);
      return input
              .storageTls(node)
              .filter(tls -> tls.mode() == StorageTlsStatus.Mode.ON)
              .isPresent()
          && certificate(node).filter(it -> name.equals(Optional.of(it.name()))).isPresent();
    }

    private Optional<StorageTlsStatus.Certificate> certificate(NodeName node) {
      return input.storageTls(node).flatMap(StorageTlsStatus::certificate);
    }
  }
}
