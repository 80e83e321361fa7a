package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Distorts the planner's output. */
final class PlanMutations {
  private PlanMutations() {}

  private static Plan with(Plan plan, List<Step> more) {
    List<Step> steps = new ArrayList<>(plan.steps());
    steps.addAll(more);
    return new Plan(steps, plan.waiting());
  }

  private static Plan mapSteps(Plan plan, java.util.function.UnaryOperator<Step> mutation) {
    return new Plan(plan.steps().stream().map(mutation).toList(), plan.waiting());
  }

  /** Runs the steps that require approval. */
  static Plan unapproved(Plan plan) {
    List<Step> unapprovedSteps = new ArrayList<>();
    for (DeferredChange waiting : plan.waiting()) {
      if (waiting.reason() instanceof Reason.NeedsApproval(var approval, Step step)) {
        unapprovedSteps.add(step);
      }
    }
    return with(plan, unapprovedSteps);
  }

  /** Uses the first brick number for every attempt. */
  static Plan firstNumber(Plan plan) {
    return mapSteps(
        plan,
        step ->
            switch (step) {
              case StorageStep.CreateBrick createBrick ->
                  new StorageStep.CreateBrick(
                      createBrick.node(), createBrick.volume(), first(createBrick.location()));
              case WriteLedger(LedgerEntry.VolumePending pending) ->
                  new WriteLedger(
                      new LedgerEntry.VolumePending(
                          pending.volume(),
                          pending.bricks().stream().map(PlanMutations::first).toList()));
              case VolumeStep.CreateVolume create ->
                  new VolumeStep.CreateVolume(
                      create.node(),
                      create.volume(),
                      create.bricks().stream().map(PlanMutations::first).toList(),
                      create.arbiters(),
                      create.options());
              case WriteLedger(LedgerEntry.BrickReplacementPending pending) ->
                  new WriteLedger(
                      new LedgerEntry.BrickReplacementPending(
                          pending.volume(),
                          new VolumeRecord.BrickReplacement(
                              pending.replacement().oldBrick(),
                              first(pending.replacement().newBrick()))));
              case BrickStep.ReplaceBrick replace ->
                  new BrickStep.ReplaceBrick(
                      replace.node(),
                      replace.volume(),
                      replace.expected(),
                      replace.oldBrick(),
                      first(replace.newBrick()),
                      replace.loss(),
                      Optional.empty());
              case WriteLedger ledgerWrite -> ledgerWrite;
              case HostStep other -> other;
              case BlockStep block -> block;
              case SwarmStep other -> other;
              case StorageStep other -> other;
            });
  }

  private static BrickLocation first(BrickLocation location) {
    return new BrickLocation(location.node(), location.root(), 1, location.id());
  }

  /** Uses the version before the observed one. */
  static Plan staleVersions(Plan plan) {
    return mapSteps(
        plan,
        step ->
            switch (step) {
              case MemberStep.SetAvailability s ->
                  new MemberStep.SetAvailability(
                      s.node(), s.member(), s.name(), s.availability(), s.version() - 1);
              case MemberStep.PromoteNode s ->
                  new MemberStep.PromoteNode(s.node(), s.member(), s.name(), s.version() - 1);
              case SwarmStep.SetHeartbeat s ->
                  new SwarmStep.SetHeartbeat(s.node(), s.swarm(), s.heartbeat(), s.version() - 1);
              case WriteLedger ledgerWrite -> ledgerWrite;
              case HostStep other -> other;
              case BlockStep block -> block;
              case SwarmStep other -> other;
              case StorageStep other -> other;
            });
  }

  /** Drops the last step that adds a manager. */
  static Plan oneManagerLess(Plan plan) {
    Optional<Step> last =
        plan.steps().stream().filter(PlanMutations::addsManager).reduce((before, after) -> after);
    List<Step> steps = new ArrayList<>(plan.steps());
    last.ifPresent(steps::remove);
    return new Plan(steps, plan.waiting());
  }

  private static boolean addsManager(Step step) {
    return step instanceof MemberStep.PromoteNode
        || (step instanceof DaemonStep.JoinSwarm join && join.role() == SwarmRole.MANAGER);
  }

  /** Adds steps for unreachable nodes. */
  static Plan stepsForUnreachableNodes(PlanningInput input, Plan plan) {
    List<Step> more = new ArrayList<>();
    input
        .observations()
        .forEach((name, observation) -> {
          if (observation instanceof Observation.Unreachable) {
            more.add(new HostStep.WriteHosts(name, new TreeMap<>()));
          }
        });
    return with(plan, more);
  }

  /** Adds a second disruptive step to a plan that already has one. */
  static Plan secondDisruption(PlanFunction planner, PlanningInput input) {
    Plan plan = planner.plan(input);
    Optional<MemberStep.SetAvailability> first =
        plan.steps().stream()
            .filter(MemberStep.SetAvailability.class::isInstance)
            .map(MemberStep.SetAvailability.class::cast)
            .filter(step -> step.impact() == Impact.DISRUPTIVE)
            .findFirst();
    return first.map(step -> with(plan, next(planner, input, step))).orElse(plan);
  }

  private static List<Step> next(
      PlanFunction planner, PlanningInput input, MemberStep.SetAvailability first) {
    ClusterSpec spec = input.spec();
    NodeSpec node = spec.nodes().get(first.name());
    if (node == null) {
      return List.of();
    }
    PlanningInput without =
        new PlanningInput(
            new SpecEdit.AvailabilitySet(
                    first.name(), org.personalcontainers.core.spec.Availability.ACTIVE)
                .applyTo(spec),
            input.observations(),
            input.ledger());
    return planner.plan(without).steps().stream()
        .filter(step -> step.impact() == Impact.DISRUPTIVE)
        .toList();
  }

  /** Initializes a swarm on every node that is not in one. */
  static Plan swarmAnywhere(PlanningInput input, Plan plan) {
    List<Step> more = new ArrayList<>();
    for (var status : input.statuses().values()) {
      NodeSpec node = input.spec().nodes().get(status.node());
      if (node != null
          && status
              .swarm()
              .ifKnown()
              .filter(SwarmMembership.Inactive.class::isInstance)
              .isPresent()) {
        more.add(
            new DaemonStep.InitSwarm(
                node.name(), node.address(), DaemonStep.InitSwarm.DEFAULT_POOL));
      }
    }
    List<Step> steps = new ArrayList<>(more);
    plan.steps().stream().filter(s -> !(s instanceof DaemonStep.JoinSwarm)).forEach(steps::add);
    return new Plan(steps, plan.waiting());
  }

  /** Drops all ledger entries. */
  static Plan withoutLedgerWrites(Plan plan) {
    return new Plan(
        plan.steps().stream().filter(step -> !(step instanceof WriteLedger)).toList(),
        plan.waiting());
  }

  /** Drops all steps for one node. */
  static Plan oneNodeForgotten(Plan plan) {
    NodeName forgotten = SpecGenerator.name(1);
    return new Plan(
        plan.steps().stream()
            .filter(step ->
                !(step instanceof org.personalcontainers.core.step.NodeStep nodeStep)
                    || !nodeStep.node().equals(forgotten))
            .toList(),
        plan.waiting());
  }

  /** Drops the steps that complete stuck handshakes. */
  static Plan handshakesIgnored(Plan plan) {
    return new Plan(
        plan.steps().stream()
            .filter(step -> !(step instanceof GlusterdStep.CompleteHandshake))
            .toList(),
        plan.waiting());
  }

  /** Turns every step into a manual action. */
  static Plan allManual(Plan plan) {
    List<DeferredChange> waiting = new ArrayList<>(plan.waiting());
    for (Step step : plan.steps()) {
      Optional<NodeName> node =
          step instanceof NodeStep nodeStep ? Optional.of(nodeStep.node()) : Optional.empty();
      waiting.add(
          new DeferredChange(
              PlanSubject.Kind.SWARM.unnamed(),
              node,
              new Reason.NeedsOperator("do " + step, "run the step manually")));
    }
    return new Plan(List.of(), waiting);
  }
}
