package org.personalcontainers.manager.preview;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.WriteLedger;

/** Applies the expected effects of steps to a planning input. */
final class PredictedState {
  private final TreeMap<NodeName, Observation> observations;
  private final SortedMap<StackName, DesiredStack> stacks;
  private final Optional<ContentHash> certificates;
  private Ledger ledger;

  private PredictedState(PlanningInput input) {
    this.observations = new TreeMap<>(input.observations());
    this.stacks = input.stacks();
    this.certificates = input.certificates();
    this.ledger = input.ledger();
  }

  static PlanningInput after(PlanningInput input, List<Step> steps) {
    PredictedState prediction = new PredictedState(input);
    steps.forEach(prediction::apply);
    return new PlanningInput(
        input.spec(),
        prediction.observations,
        prediction.ledger,
        prediction.stacks,
        prediction.certificates,
        input.raftMembers());
  }

  private void apply(Step step) {
    switch (step) {
      case HostStep host -> update(host.node(), status -> afterHostStep(status, host));
      case SwarmStep swarm -> new SwarmPrediction(this).apply(swarm);
      case StorageStep storage -> new StoragePrediction(this).apply(storage);
      case WriteLedger write -> write(write);
    }
  }

  /**
   * If two nodes are clones, the ledger rejects the second peer entry, and the next plan reports
   * the remedy.
   */
  private void write(WriteLedger write) {
    ledger =
        switch (LedgerWriter.write(ledger, write.entry())) {
          case LedgerWriter.Outcome.Written(Ledger written) -> written;
          case LedgerWriter.Outcome.Rejected rejected -> ledger;
        };
  }

  Ledger ledger() {
    return ledger;
  }

  /** Returns the content hash of each desired service of a stack. */
  SortedMap<ServiceName, ContentHash> services(StackName stack) {
    if (stacks.get(stack) instanceof DesiredStack.Running running) {
      return running.services();
    }
    throw new IllegalStateException(
        "a step was planned for stack " + stack + ", which should not be running");
  }

  NodeStatus status(NodeName node) {
    if (observations.get(node) instanceof Observation.Reachable(NodeStatus status, var jobs)) {
      return status;
    }
    throw new IllegalStateException("a step was planned on unreachable node " + node);
  }

  void update(NodeName node, UnaryOperator<NodeStatus> update) {
    observations.put(node, new Observation.Reachable(update.apply(status(node)), List.of()));
  }

  boolean anyStatus(Predicate<NodeStatus> condition) {
    return observations.values().stream()
        .anyMatch(
            observation ->
                observation instanceof Observation.Reachable(NodeStatus status, var jobs)
                    && condition.test(status));
  }

  /** Updates the status of all reachable nodes. */
  void updateAll(UnaryOperator<NodeStatus> update) {
    observations.replaceAll(
        (name, observation) ->
            switch (observation) {
              case Observation.Reachable(NodeStatus status, var jobs) ->
                  new Observation.Reachable(update.apply(status), List.of());
              case Observation.Unreachable unreachable -> unreachable;
            });
  }

  private static NodeStatus afterHostStep(NodeStatus status, HostStep step) {
    HostStatus host = status.host().ifKnown().orElseThrow();
    HostStatus changed =
        switch (step) {
          case HostStep.WriteHosts write -> host.toBuilder().hosts(write.hosts()).build();
          case HostStep.WriteFirewall write ->
              host.toBuilder().firewall(Optional.of(write.nodes())).build();
          case HostStep.RemoveFirewall remove ->
              host.toBuilder().firewall(Optional.empty()).build();
          case HostStep.ConfigureGlusterd configure ->
              host.toBuilder().glusterd(HostStatus.GlusterdUnit.CONFIGURED).build();
          case HostStep.InstallCertificates install ->
              host.toBuilder().certificates(Optional.of(install.content())).build();
          case HostStep.SetDockerGid setGid ->
              host.toBuilder().dockerGid(Optional.of(setGid.gid())).build();
        };
    return status.withHost(Fact.known(changed));
  }
}
