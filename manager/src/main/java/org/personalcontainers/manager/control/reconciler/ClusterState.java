package org.personalcontainers.manager.control.reconciler;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.NodeRemoval;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The state that the leader plans from: the spec, the ledger and the desired resources. It is
 * always committed as a whole.
 *
 * @param epoch raised only by a recovery or a restore
 * @param supersededBy a fence that an agent reported and that is higher than this state's fence;
 *     while it is set, the leader does not reconcile until the operator starts the next epoch
 * @param desired the desired stacks and certificates; empty if there are none
 */
public record ClusterState(
    long epoch,
    ClusterSpec spec,
    Ledger ledger,
    Optional<Fence> supersededBy,
    Optional<DesiredResources> desired) {
  /**
   * The desired stacks and certificates.
   *
   * @param certificateBundle the hash of the certificate bundle that ingress nodes must have
   */
  public record DesiredResources(
      SortedMap<StackName, DesiredStack> stacks, Optional<ContentHash> certificateBundle) {
    public DesiredResources {
      stacks = SortedCopies.copy(stacks);
    }

    private static Optional<DesiredResources> of(
        SortedMap<StackName, DesiredStack> stacks, Optional<ContentHash> certificateBundle) {
      return stacks.isEmpty() && certificateBundle.isEmpty()
          ? Optional.empty()
          : Optional.of(new DesiredResources(stacks, certificateBundle));
    }
  }

  public Optional<ContentHash> certificateBundle() {
    return desired.flatMap(DesiredResources::certificateBundle);
  }

  public SortedMap<StackName, DesiredStack> stacks() {
    return desired.map(DesiredResources::stacks).orElseGet(Collections::emptySortedMap);
  }

  /** Returns the state of a new cluster. */
  public static ClusterState initial(ClusterSpec spec, Ledger ledger) {
    return new ClusterState(1, spec, ledger, Optional.empty(), Optional.empty());
  }

  public ClusterState with(Ledger updated) {
    return new ClusterState(epoch, spec, updated, supersededBy, desired);
  }

  /** Returns the state with a new operation. The caller checks for conflicts. */
  public ClusterState withStarted(OperationTask task, String requestedBy, Instant now) {
    return with(
        ledger.with(
            ledger.operations().withStarted(task, requestedBy, ledger.revision()).stamped(now)));
  }

  public ClusterState withFinished(
      Operation operation, Operation.State result, String message, Instant now) {
    Operation finished = operation.finished(result, Optional.of(message), ledger.revision());
    return with(ledger.with(ledger.operations().with(finished).stamped(now)));
  }

  /** Returns the state with the next revision of the spec. */
  public ClusterState withSpec(ClusterSpec updated) {
    return new ClusterState(
        epoch, updated, ledger.nextRevision(updated.nodes().keySet()), supersededBy, desired);
  }

  /** Returns the state after the operator has removed the node. */
  public ClusterState withoutNode(NodeName node) {
    return with(ledger.withNodeRemoved(node));
  }

  /** Returns the state with the entry, and with the next revision of the spec. */
  public ClusterState with(LedgerEntry.NodeReplaced entry) {
    ClusterState revised = withSpec(new NodeRemoval(spec, ledger, entry.oldNode()).remainingSpec());
    return revised.with(write(revised.ledger, entry));
  }

  public ClusterState withSupersededBy(Fence higher) {
    return new ClusterState(epoch, spec, ledger, Optional.of(higher), desired);
  }

  /** Starts a new epoch that is higher than any epoch an agent has reported. */
  public ClusterState withNextEpoch() {
    long highest = Math.max(epoch, supersededBy.map(Fence::epoch).orElse(0L));
    return new ClusterState(highest + 1, spec, ledger, Optional.empty(), desired);
  }

  /** A stack with partial data stays stopped, whichever change would start it. */
  public ClusterState withStacks(SortedMap<StackName, DesiredStack> next) {
    SortedMap<StackName, DesiredStack> guarded = new TreeMap<>(next);
    guarded.replaceAll((name, stack) -> {
      Optional<DesiredStack.PartialData> partial = partialData(name);
      Optional<PendingImport> pending = pendingImport(name);
      return switch (stack) {
        case DesiredStack.Running run when isIncomplete(name) ->
            new DesiredStack.Stopped(run.content(), run.settings(), partial, pending);
        case DesiredStack.Stopped(var content, var settings, var own, var ownImport) ->
            new DesiredStack.Stopped(
                content, settings, own.or(() -> partial), ownImport.or(() -> pending));
        default -> stack;
      };
    });
    return replaceStacks(guarded);
  }

  public Optional<DesiredStack.PartialData> partialData(StackName name) {
    return stacks().get(name) instanceof DesiredStack.Stopped stopped
        ? stopped.partialData()
        : Optional.empty();
  }

  public Optional<PendingImport> pendingImport(StackName name) {
    return stacks().get(name) instanceof DesiredStack.Stopped stopped
        ? stopped.pendingImport()
        : Optional.empty();
  }

  /** Returns whether a restore or an import has written only a part of the stack's data. */
  public boolean isIncomplete(StackName name) {
    return partialData(name).isPresent() || pendingImport(name).isPresent();
  }

  /** Returns the state after a restore of the stack has succeeded. */
  public ClusterState withCompleteData(StackName name) {
    return stacks().get(name)
            instanceof DesiredStack.Stopped(var content, var settings, _, var pending)
        ? replaceStacks(
            SortedCopies.with(
                stacks(),
                name,
                new DesiredStack.Stopped(content, settings, Optional.empty(), pending)))
        : this;
  }

  /** Changes or ends the import of a stopped stack. */
  public ClusterState withImport(StackName name, Optional<PendingImport> pending) {
    return stacks().get(name)
            instanceof DesiredStack.Stopped(var content, var settings, var partial, _)
        ? replaceStacks(
            SortedCopies.with(
                stacks(), name, new DesiredStack.Stopped(content, settings, partial, pending)))
        : this;
  }

  private ClusterState replaceStacks(SortedMap<StackName, DesiredStack> stacks) {
    return new ClusterState(
        epoch, spec, ledger, supersededBy, DesiredResources.of(stacks, certificateBundle()));
  }

  public ClusterState withCertificateBundle(ContentHash content) {
    return new ClusterState(
        epoch, spec, ledger, supersededBy, DesiredResources.of(stacks(), Optional.of(content)));
  }

  /**
   * Applies the ledger entries of the steps and consumes their approvals. The leader commits the
   * result before it dispatches them.
   */
  ClusterState withIntent(List<Step> steps) {
    Ledger updated = ledger;
    for (Step step : steps) {
      if (step instanceof WriteLedger(var entry)) {
        updated = write(updated, entry);
      }
      if (step.needsApproval()) {
        updated = updated.withoutApproval(ApprovalIds.idFor(step, ledger.revision()));
      }
    }
    return with(updated);
  }

  /**
   * Applies only the ledger entries that need no approval: resources that are pending or were
   * observed as created.
   */
  ClusterState withSafeEntries(List<Step> steps) {
    Ledger updated = ledger;
    for (Step step : steps) {
      if (step instanceof WriteLedger(var entry) && step.impact() == Impact.SAFE) {
        updated = write(updated, entry);
      }
    }
    return with(updated);
  }

  private static Ledger write(Ledger current, LedgerEntry entry) {
    return switch (LedgerWriter.write(current, entry)) {
      case LedgerWriter.Outcome.Written(Ledger updated) -> updated;
      case LedgerWriter.Outcome.Rejected _ -> current;
    };
  }

  /** Returns a planning input for display. It has no Raft members. */
  public PlanningInput planningInput(SortedMap<NodeName, Observation> observations) {
    return planningInput(observations, Collections.emptySortedSet());
  }

  /** Returns the planning input for these observations. */
  public PlanningInput planningInput(
      SortedMap<NodeName, Observation> observations, SortedSet<NodeName> raftMembers) {
    return new PlanningInput(
        spec, observations, ledger, stacks(), certificateBundle(), raftMembers);
  }

  /** Combines this state with the observations of an earlier planning input. */
  public PlanningInput planningInput(PlanningInput previous) {
    return planningInput(previous.observations(), previous.raftMembers());
  }

  /** Returns the fence that a leader with this state sends to agents. */
  public Fence fence(long term) {
    return new Fence(epoch, term, ledger.revision());
  }
}
