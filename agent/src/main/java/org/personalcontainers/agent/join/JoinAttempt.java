package org.personalcontainers.agent.join;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/**
 * Runs the client side of the join protocol on one connection. Does not depend on the wall clock.
 */
record JoinAttempt(
    JoinFile joinFile,
    NodePublicKey ownKey,
    MembershipStore membership,
    JoinStatusProvider status,
    RandomGenerator random,
    BooleanSupplier hasManager) {
  private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(10);

  /** The server holds a poll for 25 seconds. */
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(40);

  /** The result of an attempt. */
  sealed interface Result {
    /** This node is now a member. */
    record Joined() implements Result {}

    /** The server is this node itself. */
    record OwnAddress() implements Result {}

    /**
     * The server could not prove that it has the join key, so the client sent it no proof or
     * status.
     */
    record KeyMismatch() implements Result {}

    record Rejected(String reason) implements Result {}

    record Redirected(AgentAddress contact) implements Result {}
  }

  /** Receives the events of an attempt. */
  interface Listener {
    /** Called when the server has proven that it has the join key. */
    void onServerVerified();

    /** Called for each decision of a verified server, before it is applied. */
    void onDecision(JoinDecision decision);

    /**
     * Blocks until a rate-limited request can be retried.
     *
     * @throws IOException if the attempt is no longer needed
     */
    void awaitRetry(Duration retryAfter) throws IOException;
  }

  /**
   * Polls until there is a result. Throws if the connection is lost. A node that has lost its key
   * also sends its request to itself, because its own manager may be the leader.
   */
  Result run(JoinConnection connection, JoiningNode joiningNode, Listener listener)
      throws IOException {
    if (!connection.serverKey().equals(ownKey)) {
      return request(connection, joiningNode, listener);
    }
    boolean askOwnManager =
        hasManager.getAsBoolean()
            && membership.state() instanceof MembershipState.Free
            && !InetAddress.ofLiteral(joiningNode.address().value()).isLoopbackAddress();
    Result result =
        askOwnManager ? request(connection, joiningNode, listener) : new Result.OwnAddress();
    return result instanceof Result.KeyMismatch ? new Result.OwnAddress() : result;
  }

  private Result request(JoinConnection connection, JoiningNode joiningNode, Listener listener)
      throws IOException {
    JoinHello hello =
        new JoinHello(joinFile.cluster(), joinFile.key().id(), joiningNode, Nonce.generate(random));
    JoinChallenge challenge = connection.hello(hello, HELLO_TIMEOUT);
    JoinTranscript transcript =
        new JoinTranscript(
            joinFile.cluster(),
            JoinTranscript.binding(connection.exporter()),
            ownKey,
            connection.serverKey(),
            hello.nonce(),
            challenge.nonce(),
            joiningNode);
    if (!transcript.proof(joinFile.key(), JoinSide.SERVER).equals(challenge.proof())) {
      return new Result.KeyMismatch();
    }
    listener.onServerVerified();
    return pollUntilDone(
        connection, hello, transcript.proof(joinFile.key(), JoinSide.CLIENT), listener);
  }

  /**
   * Sends the response to a claim without a status, to avoid the delay. The server keeps the
   * previous status.
   */
  private Result pollUntilDone(
      JoinConnection connection, JoinHello hello, JoinProof proof, Listener listener)
      throws IOException {
    Optional<BootstrapClaimResponse> response = Optional.empty();
    Optional<Result> result = Optional.empty();
    while (result.isEmpty()) {
      JoinPoll poll =
          new JoinPoll(
              hello, proof, response.isEmpty() ? status.collect() : Optional.empty(), response);
      JoinDecision decision = send(connection, poll, listener);
      listener.onDecision(decision);
      response = handleClaim(decision);
      result = toResult(decision);
    }
    return result.get();
  }

  /**
   * Retries on the same connection, because a new one would need another hello request and add
   * load.
   */
  private static JoinDecision send(JoinConnection connection, JoinPoll poll, Listener listener)
      throws IOException {
    while (true) {
      try {
        return connection.poll(poll, POLL_TIMEOUT);
      } catch (JoinRateLimitedException e) {
        listener.awaitRetry(e.retryAfter());
      }
    }
  }

  private Optional<BootstrapClaimResponse> handleClaim(JoinDecision decision) {
    return switch (decision) {
      case JoinDecision.Claimed(BootstrapClaim claim) -> Optional.of(claim(claim));
      case JoinDecision.Released(Nonce claim) -> {
        membership.release(claim);
        yield Optional.empty();
      }
      case JoinDecision.Pending _,
          JoinDecision.Admitted _,
          JoinDecision.Rejected _,
          JoinDecision.Redirect _ ->
          Optional.empty();
    };
  }

  /** Prefetches the status, because the new cluster's leader will request it within a second. */
  private BootstrapClaimResponse claim(BootstrapClaim claim) {
    BootstrapClaimResponse response = membership.claim(claim);
    status.prefetch();
    return response;
  }

  private Optional<Result> toResult(JoinDecision decision) {
    return switch (decision) {
      case JoinDecision.Pending _, JoinDecision.Released _ -> resultIfJoined();
      case JoinDecision.Claimed _ -> Optional.empty();
      case JoinDecision.Admitted(JoinAdmission admission) ->
          Optional.of(acceptAdmission(admission));
      case JoinDecision.Rejected(String reason, var _) -> Optional.of(new Result.Rejected(reason));
      case JoinDecision.Redirect(AgentAddress contact) ->
          Optional.of(new Result.Redirected(contact));
    };
  }

  /** Another server may have admitted this node in the meantime. */
  Optional<Result> resultIfJoined() {
    return switch (membership.state()) {
      case MembershipState.Member _ -> Optional.of(new Result.Joined());
      case MembershipState.Free _, MembershipState.Claimed _ -> Optional.empty();
    };
  }

  private Result acceptAdmission(JoinAdmission admission) {
    return switch (membership.admit(admission)) {
      case AdmissionDelivery.Joined _ -> new Result.Joined();
      case AdmissionDelivery.Rejected(String reason) -> new Result.Rejected(reason);
      case AdmissionDelivery.Queued _, AdmissionDelivery.Disconnected _ ->
          throw new IllegalStateException("a local admission must be either accepted or rejected");
    };
  }
}
