package org.personalcontainers.agent.join;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinTranscript;

/**
 * The admission policy of a cluster member: forwards join requests to the local manager, which has
 * the join keys. If the manager is unavailable, the response reveals nothing and the client tries
 * other servers.
 *
 * @param manager creates a client for each forwarded request
 */
record ForwardingAdmission(Supplier<BoundedHttpClient> manager) implements AdmissionPolicy {
  private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(35);

  @Override
  public Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript) {
    var call = AgentEndpoints.FORWARD_JOIN_HELLO.call(new ForwardedJoin.Hello(hello, transcript));
    try (BoundedHttpClient client = manager.get()) {
      return Optional.of(client.send(call, HELLO_TIMEOUT).proof());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public JoinDecision decide(JoinPoll poll, JoinTranscript transcript) {
    var call = AgentEndpoints.FORWARD_JOIN_POLL.call(new ForwardedJoin(poll, transcript));
    try (BoundedHttpClient client = manager.get()) {
      return client.send(call, POLL_TIMEOUT);
    } catch (IOException e) {
      return new JoinDecision.Rejected(
          "the contacted node has no manager available to handle the join request");
    }
  }
}
