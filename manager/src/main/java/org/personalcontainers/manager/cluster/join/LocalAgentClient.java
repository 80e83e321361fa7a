package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.PreBootstrapState;

/** The agent on this manager's node, which receives join requests. All calls are idempotent. */
public interface LocalAgentClient {
  PreBootstrapState candidates() throws IOException;

  BootstrapReservationResult claim(BootstrapReservationRequest request) throws IOException;

  AdmissionDelivery admit(AddressedAdmission admission) throws IOException;
}
