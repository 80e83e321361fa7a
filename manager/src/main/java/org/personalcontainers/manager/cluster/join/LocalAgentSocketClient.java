package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import java.time.Duration;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.PreBootstrapState;

/** Calls the local agent over its Unix socket. */
public record LocalAgentSocketClient(BoundedHttpClient socket) implements LocalAgentClient {
  private static final Duration ADMIT_TIMEOUT = Duration.ofSeconds(10);

  /** The agent observes its node before it responds, which can take 15 seconds. */
  private static final Duration CANDIDATES_TIMEOUT = Duration.ofSeconds(20);

  /** Some nodes can respond to a claim only after they have reconnected. */
  private static final Duration CLAIM_TIMEOUT = Duration.ofMinutes(2);

  @Override
  public PreBootstrapState candidates() throws IOException {
    return socket.send(AgentEndpoints.GET_BOOTSTRAP_CANDIDATES.call(), CANDIDATES_TIMEOUT);
  }

  @Override
  public BootstrapReservationResult claim(BootstrapReservationRequest request) throws IOException {
    return socket.send(AgentEndpoints.CLAIM.call(request), CLAIM_TIMEOUT);
  }

  @Override
  public AdmissionDelivery admit(AddressedAdmission admission) throws IOException {
    return socket.send(AgentEndpoints.ADMIT.call(admission), ADMIT_TIMEOUT);
  }
}
