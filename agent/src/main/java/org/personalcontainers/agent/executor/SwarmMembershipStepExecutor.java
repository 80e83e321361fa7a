package org.personalcontainers.agent.executor;

import static org.personalcontainers.agent.executor.StepResults.stale;

import java.util.Optional;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmMembership.ClockSkew;
import org.personalcontainers.core.status.SwarmMembership.Inactive;
import org.personalcontainers.core.status.SwarmMembership.Member;
import org.personalcontainers.core.status.SwarmMembership.Pending;
import org.personalcontainers.core.status.SwarmMembership.RolledBack;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.StepResult;

/** Executes steps that change this node's own swarm membership. */
record SwarmMembershipStepExecutor(DockerDaemon docker, JoinTokenSource tokens) {
  StepResult init(DaemonStep.InitSwarm step) {
    return StepResults.ifKnown(docker.membership(), membership -> init(step, membership));
  }

  private StepResult init(DaemonStep.InitSwarm step, SwarmMembership membership) {
    return switch (membership) {
      case Inactive inactive -> StepResults.from(docker.init(step.advertise(), step.pool()));
      case Member member -> stale("the node is already in a swarm as " + member.id());
      case Pending pending -> joinPending(pending);
      case ClockSkew clockSkew -> needsRestart(clockSkew);
      case RolledBack rolledBack -> needsRemoval(rolledBack);
    };
  }

  StepResult join(DaemonStep.JoinSwarm step) {
    return StepResults.ifKnown(docker.membership(), membership -> join(step, membership));
  }

  private StepResult join(DaemonStep.JoinSwarm step, SwarmMembership membership) {
    return switch (membership) {
      case Inactive inactive -> joinWithToken(step);
      case Member member -> verifyJoined(step, member);
      case Pending pending -> joinPending(pending);
      case ClockSkew clockSkew -> needsRestart(clockSkew);
      case RolledBack rolledBack -> needsRemoval(rolledBack);
    };
  }

  private StepResult joinWithToken(DaemonStep.JoinSwarm step) {
    return StepResults.ifKnown(
        tokens.token(step.via(), step.swarm(), step.role()),
        token -> StepResults.from(docker.join(step.advertise(), step.remote(), token)));
  }

  /**
   * A worker does not know the ID of its swarm. Only the swarm managers can confirm that it joined
   * the right one.
   */
  private static StepResult verifyJoined(DaemonStep.JoinSwarm step, Member member) {
    boolean joined =
        member.role() == step.role() && member.swarm().equals(Optional.of(step.swarm()));
    return joined ? StepResults.done() : stale("the node is already in a swarm as " + member.id());
  }

  StepResult abandonJoin() {
    return StepResults.ifKnown(docker.membership(), this::abandonJoin);
  }

  private StepResult abandonJoin(SwarmMembership membership) {
    return switch (membership) {
      case Inactive inactive -> StepResults.done();
      case Pending pending -> StepResults.from(docker.abortJoin());
      case Member member ->
          stale("the join has completed; the node is in the swarm as " + member.id());
      case ClockSkew clockSkew -> needsRestart(clockSkew);
      case RolledBack rolledBack -> needsRemoval(rolledBack);
    };
  }

  StepResult leave(DaemonStep.LeaveSwarm step) {
    return StepResults.ifKnown(docker.membership(), membership -> leave(step, membership));
  }

  private StepResult leave(DaemonStep.LeaveSwarm step, SwarmMembership membership) {
    return switch (membership) {
      case Inactive inactive -> StepResults.done();
      case Member member when member.id().equals(step.expected()) ->
          StepResults.from(docker.leave());
      case Member member ->
          stale("the node has swarm node ID " + member.id() + ", expected " + step.expected());
      case Pending pending -> stale("the node has not joined the swarm yet: " + pending.reason());
      case ClockSkew clockSkew -> needsRestart(clockSkew);
      case RolledBack rolledBack -> needsRemoval(rolledBack);
    };
  }

  StepResult restartDocker() {
    return StepResults.ifKnown(docker.membership(), this::restartDocker);
  }

  private StepResult restartDocker(SwarmMembership membership) {
    return switch (membership) {
      case ClockSkew clockSkew -> StepResults.from(docker.restart());
      case Inactive _, Pending _, Member _ -> StepResults.done();
      case RolledBack rolledBack -> needsRemoval(rolledBack);
    };
  }

  private static StepResult joinPending(Pending pending) {
    return StepResults.retry(
        "an earlier swarm init or join did not finish and must be canceled first: "
            + pending.reason());
  }

  private static StepResult needsRemoval(RolledBack rolledBack) {
    return StepResults.retry(
        "the other swarm managers must remove this node first: " + rolledBack.reason());
  }

  private static StepResult needsRestart(ClockSkew clockSkew) {
    return StepResults.retry("Docker must be restarted first: " + clockSkew.reason());
  }
}
