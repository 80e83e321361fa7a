package org.personalcontainers.agent.join;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinCodecs;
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
  static final String HELLO_PATH = "/v1/join-requests/hello";
  static final String POLL_PATH = "/v1/join-requests/poll";

  private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(35);

  @Override
  public Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript) {
    try {
      return Optional.of(
          JoinCodecs.CHALLENGE
              .read(
                  call(
                      HELLO_PATH,
                      JoinCodecs.FORWARDED_HELLO.write(new ForwardedJoin.Hello(hello, transcript)),
                      HELLO_TIMEOUT))
              .proof());
    } catch (IOException | DecodeException e) {
      return Optional.empty();
    }
  }

  @Override
  public JoinDecision decide(JoinPoll poll, JoinTranscript transcript) {
    try {
      return JoinCodecs.DECISION.read(
          call(
              POLL_PATH,
              JoinCodecs.FORWARDED_POLL.write(new ForwardedJoin(poll, transcript)),
              POLL_TIMEOUT));
    } catch (IOException | DecodeException e) {
      return new JoinDecision.Rejected(
          "the contacted node has no manager available to handle the join request");
    }
  }

  private byte[] call(String path, byte[] body, Duration timeout) throws IOException {
    try (BoundedHttpClient client = manager.get()) {
      ClientResponse response = client.call("POST", path, body, timeout);
      if (response.status() != 200) {
        throw new IOException("the manager returned status " + response.status());
      }
      return response.body();
    }
  }
}
