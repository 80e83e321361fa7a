package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.SwarmPredictions.asManager;
import static org.personalcontainers.core.step.SwarmPredictions.asWorker;

import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** A step that changes one node object in the swarm. */
public sealed interface MemberStep extends SwarmStep {
  SwarmNodeId member();

  @Override
  default Set<StepLock> locks() {
    return Set.of(StepLock.on(StepLock.Kind.MEMBER, member()));
  }

  /**
   * Replaces a node's labels. The step is stale if they have changed since it was planned. It
   * ignores the node's version, which changes every few seconds while a task keeps failing.
   */
  record LabelNode(
      NodeName node,
      SwarmNodeId member,
      NodeName name,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels)
      implements MemberStep {

    public LabelNode {
      expected = SortedCopies.copy(expected);
      labels = SortedCopies.copy(labels);
    }

    @Override
    public String action() {
      var visible = SortedCopies.without(labels, LabelName.MANAGED_LABELS);
      return visible.isEmpty()
          ? "remove all labels from " + name
          : "set labels of " + name + " to " + StepText.pairs(visible);
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withLabels(labels));
    }
  }

  record SetAvailability(
      NodeName node, SwarmNodeId member, NodeName name, Availability availability, long version)
      implements MemberStep {

    @Override
    public Impact impact() {
      return availability == Availability.DRAIN ? Impact.DISRUPTIVE : Impact.SAFE;
    }

    @Override
    public String action() {
      return "set availability of " + name + " to " + StepText.lowerCase(availability);
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withAvailability(availability));
    }
  }

  record PromoteNode(NodeName node, SwarmNodeId member, NodeName name, long version)
      implements MemberStep {

    @Override
    public String action() {
      return "promote " + name + " to manager";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withRole(SwarmRole.MANAGER));
      state.update(name, status -> asManager(status, member, state.swarm(node)));
    }
  }

  record DemoteNode(NodeName node, SwarmNodeId member, NodeName name, long version)
      implements MemberStep {

    @Override
    public Impact impact() {
      return Impact.DISRUPTIVE;
    }

    @Override
    public String action() {
      return "demote " + name + " to worker";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withRole(SwarmRole.WORKER));
      state.updateAll(status -> isMember(status) ? asWorker(status, member) : status);
    }

    /** Also matches a rolled-back manager, which recovers once it is demoted. */
    private boolean isMember(NodeStatus status) {
      return switch (status.swarm()) {
        case Fact.Known<SwarmMembership>(SwarmMembership.Member self) -> self.id().equals(member);
        case Fact.Known<SwarmMembership>(SwarmMembership.RolledBack self) ->
            self.id().equals(member);
        default -> false;
      };
    }
  }

  /**
   * Removes a node from the swarm. Either it is down and its machine now reports another node ID,
   * or the operator has removed it and it is down or drained.
   */
  record RemoveMember(NodeName node, SwarmNodeId member, NodeName name, long version)
      implements MemberStep {

    @Override
    public String action() {
      return "remove swarm node "
          + member
          + (name.value().equals(member.value()) ? " (incomplete join)" : " (" + name + ")");
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(current -> current.withoutNode(member));
    }
  }
}
