package org.personalcontainers.manager.workload.certificates;

import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;

/** Sends requests to an ACME server. */
@FunctionalInterface
public interface AcmeGateway {
  /** Blocks for a few minutes at most. Server errors are returned as results, not thrown. */
  AcmeResponse send(AcmeRequest request) throws InterruptedException;
}
