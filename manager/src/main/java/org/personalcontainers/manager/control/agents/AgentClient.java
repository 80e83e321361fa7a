package org.personalcontainers.manager.control.agents;

import static org.personalcontainers.transport.agent.AgentEndpoints.OBSERVE;
import static org.personalcontainers.transport.agent.AgentEndpoints.WITHIN;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.UnexpectedPeerException;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;

/** The leader's side of the agent protocol. Calls block, with timeouts. */
final class AgentClient {
  /** The agent bounds its own observation, so an agent that takes longer is unreachable. */
  static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(15);

  /**
   * The agent responds to a step request within 25 s, if only to report that the step is still
   * running.
   */
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  /** An approval covers one execution, and this step may have been executed. */
  private static final String APPROVE_AGAIN_REMEDY =
      "check whether the step took effect; if it needs approval again, run: pcctl cluster"
          + " approvals";

  private static final long LONG_POLL_SECONDS = 25;
  private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(LONG_POLL_SECONDS + 20);

  private static final int MAX_ERROR_LENGTH = 300;

  private static final String INVALID_FENCE_SIGNATURE =
      "its agent reported a leader that this cluster cannot verify (invalid fence signature); the"
          + " agent was tampered with, is outdated, or belonged to another cluster; if you trust"
          + " the node, run there as root: rm /var/lib/personal-containers/agent/fence.json;"
          + " systemctl restart personal-containers-agent";

  private AgentClient() {}

  /**
   * Returns an observation that started at most the given number of milliseconds before the
   * request. Always sends the revoked keys, even if there are none, because a node may have been
   * admitted again.
   */
  static ObserveResult observe(
      BoundedHttpClient agent,
      Fence fence,
      long maxAgeMillis,
      boolean skipsHealCounts,
      RevokedKeys revokedKeys,
      FenceSigner signer,
      DiskRollbackDetector rollbackDetector) {
    var call =
        AgentEndpoints.fenced(OBSERVE, fence)
            .with(WITHIN, maxAgeMillis)
            .with(AgentEndpoints.SKIP_HEAL_COUNTS, skipsHealCounts)
            .with(AgentEndpoints.REVOKED, revokedKeys.toString())
            .withOptional(AgentEndpoints.SIGNATURE, signer.sign(fence));
    try {
      ObserveResponse observed = decode(agent.call(call, OBSERVE_TIMEOUT));
      rollbackDetector.check(observed);
      return toResult(observed, fence, signer);
    } catch (IOException | DecodeException e) {
      return new ObserveResult.Failure(describe(e), identityProblem(e));
    }
  }

  /**
   * Observes without a fence, which changes nothing on the agent. Accepts the agent's previous
   * observation if a new one is slow, because Docker and Gluster are slow without quorum.
   */
  static Observation observeReadOnly(BoundedHttpClient agent, Duration timeout) {
    var call = OBSERVE.with(WITHIN, 1000L).with(AgentEndpoints.LATEST_AFTER, 1L);
    try {
      return decode(agent.call(call, timeout)).observation();
    } catch (IOException | DecodeException e) {
      return new Observation.Unreachable(describe(e), Duration.ZERO, identityProblem(e));
    }
  }

  private static ObserveResponse decode(ClientResponse response) throws AgentErrorException {
    return AgentMessageCodec.readObserveResponse(response.orThrow().body());
  }

  private static Optional<Observation.IdentityProblem> identityProblem(Exception error) {
    if (error instanceof AgentErrorException response && response.error().code().status() == 403) {
      return Optional.of(new Observation.IdentityProblem.ManagerRevoked());
    }
    return error instanceof UnexpectedPeerException unexpected
            && unexpected.peer() instanceof RemotePeer.Unauthenticated peer
        ? Optional.of(new Observation.IdentityProblem.UnknownKey(peer.fingerprint().toString()))
        : Optional.empty();
  }

  private static ObserveResult toResult(
      ObserveResponse observed, Fence sentFence, FenceSigner signer) {
    Optional<Fence> higher = observed.fence().filter(sentFence::isSupersededBy);
    if (higher.isPresent() && !signer.verify(higher.get(), observed.signature())) {
      return new ObserveResult.Failure(INVALID_FENCE_SIGNATURE);
    }
    return switch (observed.observation()) {
      case Observation.Reachable observation ->
          new ObserveResult.Success(observation, observed.fence().orElse(sentFence));
      case Observation.Unreachable(String reason, Duration since, _) ->
          new ObserveResult.Failure(reason);
    };
  }

  /**
   * Waits until the hash of the agent's observation differs from the given one.
   *
   * @return the new hash, or empty if nothing changed
   */
  static Optional<String> watch(BoundedHttpClient agent, String hash) throws IOException {
    var call = OBSERVE.with(ApiParameters.HASH, hash).with(ApiParameters.WAIT, LONG_POLL_SECONDS);
    ClientResponse response = agent.call(call, WATCH_TIMEOUT);
    return response.status() == 204
        ? Optional.empty()
        : Optional.of(requireChanged(hash, decode(response).hash()));
  }

  /**
   * Rejects an unchanged hash, because an agent that does not wait would be polled in a tight loop.
   */
  private static String requireChanged(String previousHash, String newHash) throws IOException {
    if (newHash.equals(previousHash)) {
      throw new IOException("the agent did not wait for a change");
    }
    return newHash;
  }

  /** The result of requesting a swarm join token. */
  sealed interface TokenResult {
    record Granted(SwarmJoinTokenMessage secret) implements TokenResult {}

    record Denied(String reason) implements TokenResult {}
  }

  static TokenResult fetchJoinToken(
      BoundedHttpClient via, DaemonStep.JoinSwarm join, Duration timeout) {
    var call =
        AgentEndpoints.GET_JOIN_TOKEN
            .with(AgentEndpoints.SWARM, join.swarm())
            .with(AgentEndpoints.ROLE, join.role());
    try {
      return new TokenResult.Granted(via.send(call, timeout));
    } catch (IOException e) {
      return new TokenResult.Denied(describe(e));
    }
  }

  /**
   * Sends a step. An unknown outcome is harmless: the next pass observes the node, and a repeated
   * request attaches to the running job.
   */
  static StepResult dispatch(
      BoundedHttpClient agent, Fence fence, NodeStep step, StepPayload payload) {
    byte[] body = AgentMessageCodec.write(new StepRequest.Known(fence, step), payload);
    try {
      ClientResponse response = agent.call(AgentEndpoints.RUN_STEP.call(), body, STEP_TIMEOUT);
      return AgentMessageCodec.readResult(response.orThrow().body());
    } catch (AgentErrorException e) {
      return new StepResult.Retry(describe(e));
    } catch (RequestNotSentException e) {
      return new StepResult.Retry("the step was not sent: " + describe(e));
    } catch (IOException | DecodeException e) {
      String reason = "the outcome of the step is unknown: " + describe(e);
      return step.needsApproval()
          ? new StepResult.Blocked(reason, APPROVE_AGAIN_REMEDY)
          : new StepResult.Retry(reason);
    }
  }

  private static String describe(Exception e) {
    String text = String.valueOf(e.getMessage());
    return text.length() <= MAX_ERROR_LENGTH ? text : text.substring(0, MAX_ERROR_LENGTH) + " ...";
  }
}
