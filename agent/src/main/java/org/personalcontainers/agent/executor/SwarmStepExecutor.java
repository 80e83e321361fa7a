package org.personalcontainers.agent.executor;

import java.util.function.Function;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;

/** Executes steps that change the swarm's settings and nodes. */
record SwarmStepExecutor(DockerDaemon docker) {
  private static final int LABEL_ATTEMPTS = 5;

  /** Runs the action if this node is a swarm manager of the swarm with the given ID. */
  static StepResult withSwarm(
      DockerDaemon docker, SwarmId swarmId, Function<SwarmStatus, StepResult> action) {
    return StepResults.ifKnown(
        docker.cluster(),
        swarm ->
            swarm.id().equals(swarmId)
                ? action.apply(swarm)
                : StepResults.stale(
                    "this node manages swarm " + swarm.id() + ", expected " + swarmId));
  }

  StepResult setHeartbeat(SwarmStep.SetHeartbeat step) {
    return withSwarm(docker, step.swarm(), swarm -> setHeartbeat(step, swarm));
  }

  private StepResult setHeartbeat(SwarmStep.SetHeartbeat step, SwarmStatus swarm) {
    if (swarm.heartbeat().equals(step.heartbeat())) {
      return StepResults.done();
    }
    if (swarm.version() != step.version()) {
      return versionConflict("the swarm spec", step.version(), swarm.version());
    }
    return StepResults.from(docker.setHeartbeat(step.heartbeat(), step.version()));
  }

  /** The node can also change between the read and the write. Each attempt compares the labels. */
  StepResult label(MemberStep.LabelNode step) {
    for (int attempt = 1; ; attempt++) {
      DaemonResult result = docker.relabel(step.member(), step.expected(), step.labels());
      if (!(result instanceof DaemonResult.Outdated) || attempt == LABEL_ATTEMPTS) {
        return StepResults.from(result);
      }
    }
  }

  StepResult setAvailability(MemberStep.SetAvailability step) {
    SwarmNodeUpdate change = new SwarmNodeUpdate.ToAvailability(step.availability());
    return updateNode(step.member(), step.name(), step.version(), change);
  }

  StepResult promote(MemberStep.PromoteNode step) {
    SwarmNodeUpdate change = new SwarmNodeUpdate.ToRole(SwarmRole.MANAGER);
    return updateNode(step.member(), step.name(), step.version(), change);
  }

  StepResult demote(MemberStep.DemoteNode step) {
    SwarmNodeUpdate change = new SwarmNodeUpdate.ToRole(SwarmRole.WORKER);
    return updateNode(step.member(), step.name(), step.version(), change);
  }

  private StepResult updateNode(
      SwarmNodeId id, NodeName name, long version, SwarmNodeUpdate change) {
    return StepResults.ifKnown(
        docker.cluster(), swarm -> updateNode(swarm, id, name, version, change));
  }

  private StepResult updateNode(
      SwarmStatus swarm, SwarmNodeId id, NodeName name, long version, SwarmNodeUpdate change) {
    SwarmNode member = swarm.nodes().get(id);
    if (member == null || !member.hostname().equals(name)) {
      return StepResults.stale("the swarm has no node " + id + " named " + name);
    }
    if (isApplied(member, change)) {
      return StepResults.done();
    }
    if (member.version() != version) {
      return versionConflict("swarm node " + name, version, member.version());
    }
    return StepResults.from(docker.update(id, change, version));
  }

  private static boolean isApplied(SwarmNode member, SwarmNodeUpdate change) {
    return switch (change) {
      case SwarmNodeUpdate.ToAvailability(var availability) ->
          member.availability() == availability;
      case SwarmNodeUpdate.ToRole(var role) -> member.role() == role;
    };
  }

  StepResult remove(MemberStep.RemoveMember step) {
    return StepResults.ifKnown(docker.cluster(), swarm -> remove(step, swarm));
  }

  private StepResult remove(MemberStep.RemoveMember step, SwarmStatus swarm) {
    SwarmNode member = swarm.nodes().get(step.member());
    if (member == null) {
      return StepResults.done();
    }
    if (!member.hostname().equals(step.name())) {
      return StepResults.stale(
          "swarm node " + member.id() + " has the unexpected host name " + member.hostname());
    }
    if (member.version() != step.version()) {
      return versionConflict("swarm node " + step.name(), step.version(), member.version());
    }
    return StepResults.from(docker.remove(step.member()));
  }

  private static StepResult versionConflict(String subject, long expected, long actual) {
    return StepResults.stale(subject + " is at version " + actual + ", expected " + expected);
  }
}
