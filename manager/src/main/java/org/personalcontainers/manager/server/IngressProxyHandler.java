package org.personalcontainers.manager.server;

import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.workload.certificates.CertificateRepository;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.KeyFingerprint;

/** Recognizes the current key of the ingress. Requests pass through unchanged. */
record IngressProxyHandler(ClusterAccess cluster, RequestHandler next) implements RequestHandler {
  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    return next.handle(request);
  }

  @Override
  public boolean trusts(ServerRequest withoutBody) {
    return next.trusts(withoutBody);
  }

  @Override
  public boolean isProxy(KeyFingerprint key) {
    return new CertificateRepository(cluster.documents())
        .uiRoute()
        .map(route -> CertificatePemCodec.decode(route.client().chain()).getPublicKey())
        .filter(current -> KeyFingerprint.of(current).equals(key))
        .isPresent();
  }
}
