package org.personalcontainers.manager.control.planner;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.FailoverCheck;
import org.personalcontainers.core.plan.NodeResourceLabels;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Plans the labels and the availability of every swarm node, and the swarm's heartbeat period. */
final class SwarmNodePlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    input.swarm().ifPresent(view -> plan(input, view, builder));
  }

  private static void plan(PlanningInput input, SwarmView view, PlanBuilder builder) {
    planHeartbeat(input, view, builder);
    for (NodeSpec node : input.spec().nodes().values()) {
      input
          .member(node.name())
          .ifPresentOrElse(
              member -> compare(input, view, node, member, builder),
              () -> awaitHostname(input, view, node.name(), builder));
    }
  }

  /** A node that just joined reports its membership before the managers know its hostname. */
  private static void awaitHostname(
      PlanningInput input, SwarmView view, NodeName node, PlanBuilder builder) {
    input
        .known(node, NodeStatus::swarm)
        .filter(membership ->
            membership instanceof SwarmMembership.Member member
                && view.cluster().node(member.id()).isPresent())
        .ifPresent(_ ->
            builder.waitFor(
                PlanSubject.Kind.SWARM.unnamed(),
                node,
                "the swarm managers to receive the node's hostname"));
  }

  private static void planHeartbeat(PlanningInput input, SwarmView view, PlanBuilder builder) {
    Duration heartbeat = input.spec().failover().heartbeat();
    SwarmStatus cluster = view.cluster();
    if (!cluster.heartbeat().equals(heartbeat)) {
      builder.add(
          PlanSubject.Kind.HEARTBEAT.unnamed(),
          new SwarmStep.SetHeartbeat(view.via(), cluster.id(), heartbeat, cluster.version()));
    }
  }

  private static void compare(
      PlanningInput input, SwarmView view, NodeSpec node, SwarmNode member, PlanBuilder builder) {
    if (!member.isReady()) {
      builder.waitFor(
          PlanSubject.Kind.SWARM.unnamed(), node.name(), "the swarm to report the node as ready");
    }
    IpAddress address = address(input, node, member);
    if (!address.equals(node.address())) {
      builder.addWaiting(
          PlanSubject.Kind.SWARM.unnamed(),
          node.name(),
          addressMismatch(view, node, member, address));
    }
    Availability availability =
        input.drains(node.name())
            ? new DrainPlanner(input, view, member, builder).plan()
            : node.availability();
    if (member.availability() != availability) {
      builder.add(
          PlanSubject.Kind.AVAILABILITY.named(node.name()),
          new MemberStep.SetAvailability(
              view.via(), member.id(), node.name(), availability, member.version()));
    }
    new SwarmNodeLabels(input, node, member)
        .toUpdate()
        .ifPresent(labels ->
            builder.add(
                PlanSubject.Kind.LABELS.named(node.name()),
                new MemberStep.LabelNode(
                    view.via(), member.id(), node.name(), member.labels(), labels)));
  }

  /**
   * Returns the address that the node advertises. Managers report a worker's source address, but
   * overlay networks keep using the address that it joined with, which only its own Docker reports.
   * If that is unknown for a worker, the configured address is assumed.
   */
  private static IpAddress address(PlanningInput input, NodeSpec node, SwarmNode member) {
    return input
        .known(node.name(), NodeStatus::swarm)
        .filter(SwarmMembership.Member.class::isInstance)
        .map(SwarmMembership.Member.class::cast)
        .flatMap(SwarmMembership.Member::address)
        .orElse(member.role() == SwarmRole.WORKER ? node.address() : member.address());
  }

  /**
   * In a single-node swarm this is only a warning: no other node uses the address, and services
   * keep running.
   */
  private static Reason addressMismatch(
      SwarmView view, NodeSpec node, SwarmNode member, IpAddress address) {
    Reason.NeedsOperator mismatch =
        new Reason.NeedsOperator(
            "the node's swarm address is %s, but cluster.yml specifies %s"
                .formatted(address, node.address()),
            rejoinRemedy(view, node, member));
    return view.cluster().nodes().size() == 1
        ? new Reason.Advisory(mismatch.problem(), mismatch.remedy())
        : mismatch;
  }

  /**
   * A node's swarm address changes only if it leaves and rejoins, and the swarm ends when its only
   * manager leaves.
   */
  private static String rejoinRemedy(SwarmView view, NodeSpec node, SwarmNode member) {
    if (member.role() == SwarmRole.WORKER) {
      return "to rejoin with the new address, run on " + node.name() + ": docker swarm leave";
    }
    return countManagers(view) > 2
        ? "to rejoin with the new address, check that the other managers are up and run on "
            + node.name()
            + ": docker swarm leave --force"
        : "run \"docker swarm leave --force\" on every node, then approve creating a new swarm; the"
            + " stacks are redeployed automatically";
  }

  private static long countManagers(SwarmView view) {
    return view.cluster().nodes().values().stream()
        .filter(member -> member.role() == SwarmRole.MANAGER)
        .count();
  }

  /**
   * Merges the labels from the spec with labels that others set on a swarm node. An extra label
   * tracks which ones came from the spec, so that they can be removed when they leave the spec.
   */
  private record SwarmNodeLabels(PlanningInput input, NodeSpec node, SwarmNode member) {
    /** Returns the labels to set, or empty if they are up to date. */
    Optional<SortedMap<LabelName, String>> toUpdate() {
      TreeMap<LabelName, String> actual = new TreeMap<>(member.labels());
      Optional<String> tracked = Optional.ofNullable(actual.remove(LabelName.MANAGED_LABELS));
      TreeMap<LabelName, String> desired = new TreeMap<>(actual);
      tracked.stream()
          .flatMap(names -> Stream.of(names.split(",")))
          .forEach(name -> desired.keySet().removeIf(label -> label.value().equals(name)));
      desired.putAll(node.labels());
      NodeResourceLabels.update(input, node.name(), desired);
      desired.remove(IngressSpec.LABEL);
      if (!input.spec().ingress().isIngressNode(node.name())) {
        desired.put(IngressSpec.LABEL, "false");
      }

      boolean trackingCurrent = tracked.isEmpty() || tracked.get().equals(names());
      if (desired.equals(actual) && trackingCurrent) {
        return Optional.empty();
      }
      if (!node.labels().isEmpty()) {
        desired.put(LabelName.MANAGED_LABELS, names());
      }
      return Optional.of(desired);
    }

    private String names() {
      return node.labels().keySet().stream().map(LabelName::value).collect(Collectors.joining(","));
    }
  }

  /**
   * Empties a node without interrupting its services. Swarm's own drain stops tasks before their
   * replacements run, so the node is first paused, and its tasks are replaced by rolling updates.
   */
  record DrainPlanner(PlanningInput input, SwarmView view, SwarmNode member, PlanBuilder builder) {

    /** Returns the availability that the node must have now. */
    Availability plan() {
      if (member.isDown()) {
        return Availability.DRAIN;
      }
      if (view.cluster().stacks().ifKnown().isEmpty() && !input.stacks().isEmpty()) {
        await("the swarm to report its services");
        return member.availability();
      }
      SortedMap<StackName, StackStatus> stacks =
          new TreeMap<>(view.cluster().stacks().ifKnown().orElseGet(TreeMap::new));
      stacks.keySet().removeIf(name -> !(input.stacks().get(name) instanceof DesiredStack.Running));
      if (new DrainVolumePlanner(input, view, member).plan(builder)) {
        return member.availability();
      }
      if (member.availability() == Availability.ACTIVE && !stacks.isEmpty()) {
        return Availability.PAUSE;
      }
      if (input.vip(member.hostname()).isPresent()) {
        await("the floating address to move");
        return member.availability();
      }
      Optional<NodeName> pulling = pullingNode(stacks.values());
      if (pulling.isPresent() && member.availability() != Availability.DRAIN) {
        await(pulling.get() + " to pull the images of the services that move");
        return member.availability();
      }
      // One service at a time, because the other nodes may be small.
      for (var stack : stacks.entrySet()) {
        for (var service : stack.getValue().services().entrySet()) {
          if (isLeaving(stack.getKey(), service.getKey(), service.getValue())) {
            return member.availability();
          }
        }
      }
      return Availability.DRAIN;
    }

    /**
     * Plans the move of a service's tasks, and returns whether to wait for it. If the update fails,
     * swarm's drain moves them.
     */
    private boolean isLeaving(StackName stack, ServiceName name, ServiceStatus service) {
      ServiceStatus.Placement placement =
          service.placement().filter(it -> it.nodes().contains(member.id())).orElse(null);
      if (placement == null) {
        return false;
      }
      boolean canMove =
          placement.replaceable() && service.error().isEmpty() && hasOtherNode(placement);
      if (member.availability() == Availability.DRAIN
          || (canMove && service.rollout() == ServiceStatus.Rollout.UPDATING)) {
        await("service " + stack + "_" + name + " to leave the node");
        return true;
      }
      if (canMove && service.isHealthy() && placement.assigned().contains(member.id())) {
        builder.add(
            subject(),
            new SwarmStep.ReplaceTasks(
                view.via(), view.cluster().id(), stack, name, service.version(), false));
        return true;
      }
      return false;
    }

    /**
     * A failed pull does not stop the drain, because that would last until the registry is back.
     */
    private Optional<NodeName> pullingNode(Collection<StackStatus> stacks) {
      List<ServiceStatus> moving =
          stacks.stream()
              .flatMap(stack -> stack.services().values().stream())
              .filter(service ->
                  service.pinnedImage().isPresent()
                      && service
                          .placement()
                          .filter(it -> it.nodes().contains(member.id()))
                          .isPresent())
              .toList();
      return input.spec().nodes().keySet().stream()
          .filter(node -> !input.drains(node))
          .filter(node -> moving.stream().anyMatch(service -> isPulling(node, service)))
          .findFirst();
    }

    private boolean isPulling(NodeName node, ServiceStatus service) {
      return input
              .member(node)
              .filter(other -> other.isReady() && FailoverCheck.allows(service, other))
              .isPresent()
          && input
              .status(node)
              .flatMap(NodeStatus::standby)
              .filter(standby ->
                  !standby.hasImage(service)
                      && standby.image(service).flatMap(StandbyStatus.Image::error).isEmpty())
              .isPresent();
    }

    private boolean hasOtherNode(ServiceStatus.Placement placement) {
      return view.cluster().nodes().values().stream()
          .filter(other -> other.availability() == Availability.ACTIVE && other.isReady())
          .anyMatch(new PlacementConstraints(placement.constraints())::allow);
    }

    private void await(String event) {
      builder.waitFor(subject(), member.hostname(), event);
    }

    private PlanSubject subject() {
      return PlanSubject.Kind.AVAILABILITY.named(member.hostname());
    }
  }
}
