package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.MemberStep.DemoteNode;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepLock;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;

/**
 * Promotes and demotes nodes until the swarm managers match the spec. Avoids an even number of
 * managers: two managers tolerate no more failures than one and fail twice as often. An instance is
 * used for one pass.
 */
final class SwarmManagerPlanner {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.MANAGERS.unnamed();

  private final PlanningInput input;
  private final SwarmView view;
  private final PlanBuilder builder;
  private final List<SwarmNode> currentManagers;
  private final Collection<NodeName> desiredManagers;
  private final List<NodeName> promotable = new ArrayList<>();
  private final Set<NodeName> outside;

  SwarmManagerPlanner(
      PlanningInput input, SwarmView view, Set<NodeName> outside, PlanBuilder builder) {
    this.input = input;
    this.view = view;
    this.outside = outside;
    this.builder = builder;
    this.currentManagers =
        view.cluster().nodes().values().stream()
            .filter(n -> n.role() == SwarmRole.MANAGER && !hasRunningDemotion(n))
            .sorted(Comparator.comparing(SwarmNode::hostname).thenComparing(SwarmNode::id))
            .toList();
    this.desiredManagers = DesiredManagers.names(input, staying());
    desiredManagers.stream().filter(this::canBecomeManager).forEach(promotable::add);
  }

  /** Returns true if a demotion of this manager is running. */
  private boolean hasRunningDemotion(SwarmNode manager) {
    return RunningSteps.all(input)
        .anyMatch(
            step -> step instanceof DemoteNode demote && demote.member().equals(manager.id()));
  }

  private List<NodeName> unlisted() {
    return DesiredManagers.unlisted(input, staying());
  }

  private List<NodeName> staying() {
    return currentManagers.stream()
        .filter(manager -> SwarmJoinPlanner.isStaying(input, manager))
        .map(SwarmNode::hostname)
        .toList();
  }

  /**
   * A node with a conflicting running step is left for a later pass, because its promotion would
   * not start now.
   */
  private boolean canBecomeManager(NodeName node) {
    Optional<SwarmNode> worker = worker(node);
    return outside.contains(node)
        ? !hasJoined(node)
            && RunningSteps.on(input, node).noneMatch(SwarmManagerPlanner::holdsDockerLock)
        : worker.isPresent()
            && !isBeingDemoted(node)
            && RunningSteps.all(input).noneMatch(step -> holdsMemberLock(step, worker.get()));
  }

  private Optional<SwarmNode> worker(NodeName node) {
    return input.member(node).filter(member -> member.role() == SwarmRole.WORKER);
  }

  /**
   * The swarm lists the node as a worker, but the node still runs as a manager. Promoting it now
   * would take a long time.
   */
  private boolean isBeingDemoted(NodeName node) {
    return DesiredManagers.canDemote(currentManagers)
        && worker(node)
            .flatMap(member -> input.status(node))
            .flatMap(status -> status.swarm().ifKnown())
            .filter(membership ->
                membership instanceof SwarmMembership.Member(_, var role, _, _)
                    && role == SwarmRole.MANAGER)
            .isPresent();
  }

  /** The swarm already lists the node as a manager; the node's own status is slightly older. */
  private boolean hasJoined(NodeName node) {
    return currentManagers.stream().anyMatch(m -> m.hostname().equals(node) && !m.isDown());
  }

  private static boolean holdsDockerLock(Step running) {
    return running.locks().contains(StepLock.of(StepLock.Kind.DOCKER));
  }

  private static boolean holdsMemberLock(Step running, SwarmNode worker) {
    return running.locks().contains(StepLock.on(StepLock.Kind.MEMBER, worker.id()));
  }

  /** Returns the number of nodes that running steps are turning into managers. */
  private int pendingPromotions() {
    return (int) RunningSteps.all(input).distinct().filter(this::addsManager).count();
  }

  private boolean addsManager(Step running) {
    return switch (running) {
      case DaemonStep.JoinSwarm join ->
          join.role() == SwarmRole.MANAGER
              && input.member(join.node()).isEmpty()
              && !hasJoined(join.node());
      case MemberStep.PromoteNode promote ->
          view.cluster()
              .node(promote.member())
              .filter(member -> member.role() == SwarmRole.WORKER)
              .isPresent();
      case Step other -> false;
    };
  }

  /** The nodes whose role changes in this pass. */
  record Changes(Optional<NodeName> leaving, Set<NodeName> joiningAsManagers) {}

  /** Plans promotions and demotions. The caller plans the joins. */
  Changes plan() {
    Optional<SwarmNode> leaving = planDemotion();
    int after = currentManagers.size() + pendingPromotions() - leaving.map(manager -> 1).orElse(0);
    int growth = isHandover() ? 1 : oddGrowth(after);
    Optional<NodeName> demotedNode = leaving.map(SwarmNode::hostname);
    if (leaving.isEmpty() && !isHandover()) {
      reportEven(after + growth);
      reportMissing(growth);
    }
    return new Changes(
        demotedNode, promoteAll(new LinkedHashSet<>(promotable.subList(0, growth)), demotedNode));
  }

  /** A manager whose demotion is deferred stays a manager and is counted. */
  private Optional<SwarmNode> planDemotion() {
    Optional<SwarmNode> chosen = chooseDemotion();
    chosen.ifPresent(manager -> demote(manager, chosen.map(SwarmNode::hostname)));
    return chosen.filter(manager -> builder.hasDisruption());
  }

  /** The only manager is being replaced, which temporarily requires two managers. */
  private boolean isHandover() {
    return currentManagers.size() == 1
        && desiredManagers.size() == 1
        && !promotable.isEmpty()
        && isSurplus(currentManagers.getFirst());
  }

  /** Returns how many promotable nodes to promote so that the number of managers ends up odd. */
  private int oddGrowth(int managers) {
    int total = desiredManagers.size() + unlisted().size();
    int missing = Math.max(0, Math.min(promotable.size(), total - managers));
    boolean odd = (managers + missing) % 2 == 1;
    return odd || missing == 0 ? missing : missing - 1;
  }

  private Optional<SwarmNode> chooseDemotion() {
    if (builder.hasDisruption()) {
      return Optional.empty();
    }
    return currentManagers.stream()
        .filter(this::shouldDemote)
        .filter(manager ->
            NodeOutageSafetyCheck.checkDemotion(input, manager)
                instanceof NodeOutageSafetyCheck.Result.Safe)
        .min(
            Comparator.<SwarmNode, Boolean>comparing(manager -> !isRemovedOrSuperseded(manager))
                .thenComparing(manager -> !manager.isDown()));
  }

  /**
   * After a forced new swarm, a lost manager cannot be demoted, and is a worker once it is down.
   */
  private boolean shouldDemote(SwarmNode manager) {
    if (input.ledger().lostNodes().contains(manager.hostname()) && !manager.isDown()) {
      return false;
    }
    return isRolledBack(manager)
        || isReplaceable(manager)
        || isSurplus(manager)
        || restoresOddCount(manager);
  }

  /**
   * A manager with outdated swarm state can start Docker again as a worker and can then be
   * promoted.
   */
  private boolean isRolledBack(SwarmNode manager) {
    return input
        .known(manager.hostname(), NodeStatus::swarm)
        .filter(membership ->
            membership instanceof SwarmMembership.RolledBack(var id, _) && id.equals(manager.id()))
        .isPresent();
  }

  /** A lost or removed manager is demoted when another node can replace it in the same pass. */
  private boolean isReplaceable(SwarmNode manager) {
    int after = currentManagers.size() + pendingPromotions() - 1;
    return isRemovedOrSuperseded(manager)
        && ((after + oddGrowth(after)) % 2 == 1 || needsNoReplacement(manager));
  }

  private boolean isRemovedOrSuperseded(SwarmNode manager) {
    return input.isRemoved(manager.hostname())
        || (manager.isDown() && SwarmJoinPlanner.isSuperseded(input, manager));
  }

  /** A removed node is never kept just to keep the number of managers odd. */
  private boolean needsNoReplacement(SwarmNode manager) {
    return !desiredManagers.contains(manager.hostname())
        && (isOneTooMany() || (input.isRemoved(manager.hostname()) && allMissingAreLost()));
  }

  /**
   * Returns true if the node is in the spec but should not be a manager, and the desired managers
   * are covered.
   */
  private boolean isSurplus(SwarmNode manager) {
    return allInSpec() && !desiredManagers.contains(manager.hostname()) && isTargetCovered();
  }

  /** While a manager is missing from the spec, the set of managers is not rebalanced. */
  private boolean allInSpec() {
    return staying().stream().allMatch(input.spec().nodes()::containsKey);
  }

  /** There are enough managers without the surplus one, or its replacement is ready now. */
  private boolean isTargetCovered() {
    return promotable.isEmpty() ? isOneTooMany() : currentManagers.size() >= desiredManagers.size();
  }

  /**
   * No replacement is coming, and a demotion does not leave an even number of managers until a lost
   * node returns.
   */
  private boolean isOneTooMany() {
    return allMissingAreLost()
        && (currentManagers.size() % 2 == 0 || currentManagers.size() > desiredManagers.size());
  }

  /** Selects the last manager by name if the number is even and no node can be promoted. */
  private boolean restoresOddCount(SwarmNode manager) {
    return currentManagers.size() % 2 == 0
        && allInSpec()
        && promotable.isEmpty()
        && allMissingAreLost()
        && manager.equals(currentManagers.getLast());
  }

  private boolean allMissingAreLost() {
    return desiredManagers.stream()
        .filter(
            node -> currentManagers.stream().noneMatch(manager -> manager.hostname().equals(node)))
        .allMatch(node -> DesiredManagers.isLost(input, node));
  }

  private void demote(SwarmNode manager, Optional<NodeName> leaving) {
    NodeName via = ExecutingManagerSelector.select(input, view, leaving).orElse(view.via());
    SwarmStep step = new DemoteNode(via, manager.id(), manager.hostname(), manager.version());
    builder.addGuarded(SUBJECT, step, NodeOutageSafetyCheck.checkDemotion(input, manager));
  }

  private Set<NodeName> promoteAll(Set<NodeName> selected, Optional<NodeName> leaving) {
    NodeName via = ExecutingManagerSelector.select(input, view, leaving).orElse(view.via());
    for (NodeName node : selected) {
      input.member(node).ifPresent(member -> promote(member, via));
    }
    selected.retainAll(outside);
    return selected;
  }

  private void promote(SwarmNode member, NodeName via) {
    builder.add(
        SUBJECT, new MemberStep.PromoteNode(via, member.id(), member.hostname(), member.version()));
  }

  /** Reports the desired managers that are not managers and are not promoted in this pass. */
  private void reportMissing(int growth) {
    desiredManagers.stream()
        .filter(node -> !staying().contains(node) && !promotable.subList(0, growth).contains(node))
        .forEach(node -> builder.addWaiting(SUBJECT, node, waitReason(node)));
  }

  private Reason waitReason(NodeName node) {
    if (isBeingDemoted(node)) {
      return new Reason.Prerequisite("the node's demotion to complete");
    }
    return unlisted().stream()
        .filter(_ -> promotable.contains(node))
        .findFirst()
        .<Reason>map(SwarmManagerPlanner::blockedByUnlisted)
        .orElseGet(() ->
            new Reason.Prerequisite(
                "a second node that can also become a manager, so that the number of managers"
                    + " stays odd"));
  }

  private static Reason blockedByUnlisted(NodeName unlistedManager) {
    return new Reason.NeedsOperator(
        unlistedManager + " is no longer in cluster.yml but is still a manager",
        "add it to cluster.yml again, or run: pcctl node rm " + unlistedManager);
  }

  private void reportEven(int managers) {
    if (managers % 2 == 0 && desiredManagers.stream().noneMatch(this::isBeingDemoted)) {
      builder.waitFor(
          SUBJECT, "one more node to become a manager, so that the number of managers is odd");
    }
  }
}
