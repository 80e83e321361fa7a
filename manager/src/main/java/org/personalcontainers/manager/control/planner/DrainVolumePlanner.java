package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.BlockPlacement.Claim;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/**
 * Moves the block volumes off a draining node one stack at a time, because databases that stop and
 * start together slow each other down. It only removes their labels; {@link BlockVolumePlanner}
 * does the rest. The last stack is left to swarm's drain.
 */
final class DrainVolumePlanner {
  private final PlanningInput input;
  private final SwarmView view;
  private final SwarmNode member;
  private final NodeName node;
  private final BlockPlacement placement;

  DrainVolumePlanner(PlanningInput input, SwarmView view, SwarmNode member) {
    this.input = input;
    this.view = view;
    this.member = member;
    this.node = member.hostname();
    this.placement = new BlockPlacement(input);
  }

  /** Plans the next move, and returns whether the drain has to wait for a move. */
  boolean plan(PlanBuilder builder) {
    SortedMap<StackName, List<Claim>> remaining =
        placement.claims().values().stream()
            .filter(claim -> claim.target().equals(Optional.of(node)))
            .collect(Collectors.groupingBy(Claim::stack, TreeMap::new, Collectors.toList()));
    if (remaining.isEmpty()
        || member.availability() == Availability.DRAIN
        || placement.status(node).isEmpty()) {
      return false;
    }
    Optional<Claim> moving =
        placement.claims().values().stream().filter(this::isMoving).findFirst();
    if (moving.isPresent()) {
      builder.waitFor(
          PlanSubject.Kind.AVAILABILITY.named(node),
          node,
          "stack " + moving.get().stack() + " to start with its volumes");
      return true;
    }
    // On a paused node, swarm does not stop a task whose label is removed.
    if (member.availability() == Availability.PAUSE) {
      return false;
    }
    Optional<List<Claim>> next =
        remaining.headMap(remaining.lastKey()).values().stream()
            .filter(claims -> claims.stream().allMatch(this::canMove))
            .findFirst();
    next.ifPresent(claims -> removeLabels(claims, builder));
    return next.isPresent();
  }

  /** The volumes of a stopped stack belong to the operation that uses them. */
  private boolean canMove(Claim claim) {
    return !placement.services(claim.group()).isEmpty()
        && placement.candidates(claim.group()).stream()
            .limit(1)
            .anyMatch(target -> placement.missingImages(target, claim.group()) == 0);
  }

  /** A service that cannot start does not hold up the drain. */
  private boolean isMoving(Claim claim) {
    return claim
        .target()
        .filter(target -> placement.mayTake(target, claim.group()))
        .flatMap(input::member)
        .filter(target ->
            claim.group().volumes().stream().anyMatch(volume -> isAwaited(volume, target))
                || placement.services(claim.group()).stream()
                    .anyMatch(it -> it.awaitsHealthcheck().isPresent() && !it.isCrashLooping()))
        .isPresent();
  }

  private boolean isAwaited(BlockVolumeName volume, SwarmNode target) {
    return input.ledger().blocks().volume(volume).filter(it -> it.created()).isPresent()
        && !target.labels().containsKey(volume.label());
  }

  private void removeLabels(List<Claim> claims, PlanBuilder builder) {
    SortedMap<LabelName, String> labels = new TreeMap<>(member.labels());
    claims.stream()
        .flatMap(claim -> claim.group().volumes().stream())
        .forEach(volume -> labels.remove(volume.label()));
    builder.add(
        PlanSubject.Kind.LABELS.named(node),
        new MemberStep.LabelNode(view.via(), member.id(), node, member.labels(), labels));
  }
}
