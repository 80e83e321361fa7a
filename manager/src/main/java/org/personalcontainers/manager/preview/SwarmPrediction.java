package org.personalcontainers.manager.preview;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NetworkName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.SwarmStep;

/** Predicts the effect of a swarm step. */
final class SwarmPrediction {
  private static final SwarmId SWARM = new SwarmId("(new swarm)");
  private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(5);

  private final PredictedState prediction;

  SwarmPrediction(PredictedState prediction) {
    this.prediction = prediction;
  }

  void apply(SwarmStep step) {
    switch (step) {
      case SwarmStep.InitSwarm init -> init(init);
      case SwarmStep.JoinSwarm join -> join(join);
      case SwarmStep.AbandonJoin abandon -> leave(abandon.node());
      case SwarmStep.LeaveSwarm leave -> leave(leave.node());
      case SwarmStep.RestartDocker restart ->
          setMembership(
              restart.node(),
              Fact.unknown("the swarm state cannot be predicted until Docker has restarted"));
      case SwarmStep.SetHeartbeat set ->
          updateSwarm(current -> current.withHeartbeat(set.heartbeat()));
      case SwarmStep.LabelNode label ->
          updateNode(label.member(), node -> node.withLabels(label.labels()));
      case SwarmStep.SetAvailability set ->
          updateNode(set.member(), node -> node.withAvailability(set.availability()));
      case SwarmStep.PromoteNode promote -> promote(promote);
      case SwarmStep.DemoteNode demote -> demote(demote);
      case SwarmStep.RemoveMember remove ->
          updateSwarm(current -> current.withoutNode(remove.member()));
      case SwarmStep.CreateOverlay create ->
          updateSwarm(current -> current.withNetwork(create.network()));
      case SwarmStep.CreateMacvlan create ->
          updateSwarm(current -> current.withNetwork(create.network()));
      case SwarmStep.CreateMacvlanRange range -> createRange(range);
      case SwarmStep.DeployStack deploy ->
          updateSwarm(current -> current.withStack(deploy.stack(), running(deploy)));
      case SwarmStep.RemoveStack remove ->
          updateSwarm(current -> current.withoutStack(remove.stack()));
    }
  }

  private void init(SwarmStep.InitSwarm step) {
    SwarmNode self = newNode(step.node(), step.advertise(), SwarmRole.MANAGER);
    SwarmStatus cluster =
        new SwarmStatus(SWARM, 1, DEFAULT_HEARTBEAT, 1, new TreeMap<>(), new TreeMap<>());
    setMembership(step.node(), Fact.known(membership(self, Optional.of(SWARM))));
    setView(step.node(), cluster.withNode(self));
  }

  private void join(SwarmStep.JoinSwarm step) {
    SwarmNode self = newNode(step.node(), step.advertise(), step.role());
    updateSwarm(current -> current.withNode(self));
    boolean isManager = step.role() == SwarmRole.MANAGER;
    Optional<SwarmId> swarmId = isManager ? Optional.of(step.swarm()) : Optional.empty();
    setMembership(step.node(), Fact.known(membership(self, swarmId)));
    if (isManager) {
      setView(step.node(), view(step.via()));
    }
  }

  private static SwarmNode newNode(NodeName node, IpAddress address, SwarmRole role) {
    return new SwarmNode(
        new SwarmNodeId("(new node " + node + ")"),
        node,
        address,
        role,
        Availability.ACTIVE,
        new TreeMap<>(),
        SwarmNode.State.READY,
        1);
  }

  private static SwarmMembership membership(SwarmNode self, Optional<SwarmId> swarm) {
    return new SwarmMembership.Member(self.id(), self.role(), swarm);
  }

  private void leave(NodeName node) {
    setMembership(node, Fact.known(new SwarmMembership.Inactive()));
    prediction.update(node, status -> status.withCluster(Fact.unknown("not a swarm manager")));
  }

  private void promote(SwarmStep.PromoteNode step) {
    updateNode(step.member(), node -> node.withRole(SwarmRole.MANAGER));
    SwarmStatus cluster = view(step.node());
    SwarmNode self = cluster.node(step.member()).orElseThrow();
    setMembership(step.name(), Fact.known(membership(self, Optional.of(cluster.id()))));
    setView(step.name(), cluster);
  }

  private void demote(SwarmStep.DemoteNode step) {
    updateNode(step.member(), node -> node.withRole(SwarmRole.WORKER));
    prediction.updateAll(
        status -> hasNodeId(status, step.member()) ? worker(status, step.member()) : status);
  }

  /** Also matches a rolled-back manager, which recovers once it is demoted. */
  private static boolean hasNodeId(NodeStatus status, SwarmNodeId id) {
    return switch (status.swarm()) {
      case Fact.Known<SwarmMembership>(SwarmMembership.Member member) -> member.id().equals(id);
      case Fact.Known<SwarmMembership>(SwarmMembership.RolledBack rolledBack) ->
          rolledBack.id().equals(id);
      default -> false;
    };
  }

  private static NodeStatus worker(NodeStatus status, SwarmNodeId id) {
    SwarmMembership worker = new SwarmMembership.Member(id, SwarmRole.WORKER, Optional.empty());
    return status.withSwarm(Fact.known(worker)).withCluster(Fact.unknown("not a swarm manager"));
  }

  private void createRange(SwarmStep.CreateMacvlanRange step) {
    MacvlanNodeConfig range =
        new MacvlanNodeConfig(
            step.network(), step.subnet(), step.gateway(), step.parent(), step.range());
    prediction.update(
        step.node(),
        status -> {
          TreeMap<NetworkName, MacvlanNodeConfig> updated =
              new TreeMap<>(status.networks().ifKnown().orElseThrow());
          updated.put(step.network(), range);
          return status.withNetworks(Fact.known(updated));
        });
  }

  private StackStatus running(SwarmStep.DeployStack step) {
    TreeMap<ServiceName, ServiceStatus> services = new TreeMap<>();
    prediction
        .services(step.stack())
        .forEach((name, content) -> services.put(name, running(content)));
    return new StackStatus(services);
  }

  private static ServiceStatus running(ContentHash content) {
    return ServiceStatus.builder("(new)").content(Optional.of(content)).build();
  }

  private SwarmStatus view(NodeName node) {
    return prediction.status(node).cluster().ifKnown().orElseThrow();
  }

  private void setView(NodeName node, SwarmStatus cluster) {
    prediction.update(node, status -> status.withCluster(Fact.known(cluster)));
  }

  private void setMembership(NodeName node, Fact<SwarmMembership> membership) {
    prediction.update(node, status -> status.withSwarm(membership));
  }

  /** Ignores views of another or an outdated swarm, which do not contain the member. */
  private void updateNode(SwarmNodeId member, UnaryOperator<SwarmNode> change) {
    updateSwarm(
        current ->
            current.node(member).map(node -> current.withNode(change.apply(node))).orElse(current));
  }

  private void updateSwarm(UnaryOperator<SwarmStatus> change) {
    prediction.updateAll(
        status ->
            switch (status.cluster()) {
              case Fact.Known<SwarmStatus>(SwarmStatus current) ->
                  status.withCluster(Fact.known(change.apply(current)));
              case Fact.Unknown<SwarmStatus> unknown -> status;
            });
  }
}
