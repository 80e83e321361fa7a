package org.personalcontainers.manager.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Checks that another node can run tasks before a node is drained, and lists the services that are
 * pinned to the node and will stop. Quorum is not checked: a drained manager still votes, and its
 * bricks stay online.
 */
public record DrainCheck(ClusterSpec spec, SwarmView swarm, NodeName node) {
  /** Returns a warning for each service that stops until the node is activated again. */
  public static List<PlanResponse.Wait> check(ApiContext context, NodeName node) {
    SwarmView swarm = context.lastPass().input().swarm().orElseThrow(() -> swarmUnavailable(node));
    DrainCheck drainCheck = new DrainCheck(context.state().spec(), swarm, node);
    drainCheck.check();
    return drainCheck.warnings(context);
  }

  /** Lists what a drain interrupts. */
  public List<PlanResponse.Wait> warnings(ApiContext context) {
    List<PlanResponse.Wait> warnings = stoppedServiceWarnings(context);
    ingressWarning(context).ifPresent(warnings::add);
    BlockLedger blocks = context.state().ledger().blocks();
    for (BlockVolumeName volume : blocks.heldBy(node)) {
      warnings.add(
          new PlanResponse.Wait(
              PlanResponse.Kind.DEPENDENCY,
              PlanSubject.Kind.STACK.named(blocks.volume(volume).orElseThrow().stack()),
              node,
              "the services that use volume %s are interrupted while it moves".formatted(volume),
              Optional.empty()));
    }
    return warnings;
  }

  private static ApiException swarmUnavailable(NodeName node) {
    return ApiException.conflict(
        "cannot drain node "
            + node
            + ": no swarm manager is reachable, so the state of the other nodes is unknown",
        "wait until a swarm manager is reachable: pcctl cluster status --watch");
  }

  private void check() {
    if (others().noneMatch(this::acceptsTasks)) {
      throw spec.nodes().size() == 1 ? onlyNode() : lastActiveNode();
    }
  }

  private Stream<SwarmNode> others() {
    return swarm.cluster().nodes().values().stream()
        .filter(SwarmNode::isReady)
        .filter(member -> !member.hostname().equals(node));
  }

  private Stream<SwarmNode> membersOfNode() {
    return swarm.cluster().nodes().values().stream()
        .filter(member -> member.hostname().equals(node));
  }

  /** The spec takes precedence, because a recent change may not have reached the swarm yet. */
  private boolean acceptsTasks(SwarmNode member) {
    Availability desired =
        Optional.ofNullable(spec.nodes().get(member.hostname()))
            .map(NodeSpec::availability)
            .orElse(member.availability());
    return desired == Availability.ACTIVE;
  }

  PinnedServices pinnedServices() {
    return new PinnedServices(
        membersOfNode().toList(), others().filter(this::acceptsTasks).toList());
  }

  private List<PlanResponse.Wait> stoppedServiceWarnings(ApiContext context) {
    PinnedServices pinned = pinnedServices();
    StackRepository stackRepository = StackRepository.of(context);
    List<PlanResponse.Wait> warnings = new ArrayList<>();
    for (var entry : context.state().stacks().entrySet()) {
      var stack = entry.getKey();
      var desired = entry.getValue();
      if (desired instanceof DesiredStack.Running run) {
        stackRepository.current(stack, run.content()).stream()
            .flatMap(record -> pinned.in(record.stack()).stream())
            .forEach(service -> warnings.add(stopWarning(stack, service)));
      }
    }
    return warnings;
  }

  private Optional<PlanResponse.Wait> ingressWarning(ApiContext context) {
    boolean isLast =
        others()
            .filter(this::acceptsTasks)
            .noneMatch(other -> spec.ingress().isIngressNode(other.hostname()));
    return StackCatalogue.INGRESS_STACKS.stream()
        .filter(stack -> context.state().stacks().get(stack) instanceof DesiredStack.Running)
        .filter(
            _ -> spec.ingress().isIngressNode(node) && (isLast || spec.ingress().vip().isEmpty()))
        .findFirst()
        .map(stack ->
            new PlanResponse.Wait(
                PlanResponse.Kind.MANUAL_ACTION,
                PlanSubject.Kind.STACK.named(stack),
                node,
                "the ingress on %s stops; if your router forwards to it, all sites are unreachable"
                    .formatted(node),
                Optional.of(
                    isLast
                        ? "add another node to ingress.nodes in cluster.yml"
                        : "forward to another node, or to a floating address: pcctl cluster vip ADDRESS")));
  }

  private PlanResponse.Wait stopWarning(StackName stack, ServiceName service) {
    return new PlanResponse.Wait(
        PlanResponse.Kind.MANUAL_ACTION,
        PlanSubject.Kind.STACK.named(stack),
        node,
        "stack %s: service %s can run only on %s and stops".formatted(stack, service, node),
        Optional.of("to start it again, run: pcctl node activate " + node));
  }

  private ApiException onlyNode() {
    return ApiException.conflict(
        "cannot drain node " + node + ": it is the only node, so all services would stop",
        "to stop a single stack, run: pcctl stack stop STACK");
  }

  private ApiException lastActiveNode() {
    String remedy =
        others()
            .map(SwarmNode::hostname)
            .filter(spec.nodes()::containsKey)
            .findFirst()
            .map(other -> "activate another node first: pcctl node activate " + other)
            .orElse("start another node first; to list nodes, run: pcctl node ls");
    return ApiException.conflict(
        "cannot drain node " + node + ": it is the last active node", remedy);
  }

  /**
   * Finds the services whose constraints, devices or named volumes allow only one node.
   *
   * @param node the node's swarm entries; there are several if it has rejoined
   * @param others the other active nodes
   */
  record PinnedServices(List<SwarmNode> node, List<SwarmNode> others) {

    PinnedServices {
      node = List.copyOf(node);
      others = List.copyOf(others);
    }

    List<ServiceName> in(RenderedStack stack) {
      return ComposeYaml.services(stack).filter(this::isPinned).map(ComposeService::name).toList();
    }

    private boolean isPinned(ComposeService service) {
      PlacementConstraints constraints =
          new PlacementConstraints(
              service.metadata().constraints().stream()
                  .filter(constraint -> !constraint.contains(BlockVolumeName.LABEL_PREFIX))
                  .toList());
      Predicate<SwarmNode> canRun =
          member ->
              constraints.allow(member)
                  && service
                      .resources()
                      .hostAccess()
                      .map(access -> member.labels().containsKey(access.label()))
                      .orElse(true)
                  && NamedVolumes.node(service).map(member.hostname()::equals).orElse(true);
      return node.stream().anyMatch(canRun) && others.stream().noneMatch(canRun);
    }
  }
}
