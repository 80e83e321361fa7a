package org.personalcontainers.manager.monitoring.metrics;

import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Optional;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.transport.enrollment.MetricsCertificate;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.EcKeys;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Issues metrics certificates to the agents of current nodes. It stores nothing, so it needs no
 * leader. Other requests and clients go to the next handler.
 */
public record MetricsCertificateEndpoint(
    ClusterAccess cluster, InstantSource clock, RequestHandler next) implements RequestHandler {
  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    if (!request.method().equals("POST")
        || !request.path().equals(MetricsCertificate.PATH)
        || !isAgent(request.peer())) {
      return next.handle(request);
    }
    Optional<ClusterCa> ca = ClusterCaRecords.clusterCa(cluster.documents());
    if (ca.isEmpty()) {
      return ServerResponse.error(
          ErrorCode.UNAVAILABLE, "the cluster CA is not available on this manager yet");
    }
    try {
      MetricsCertificate issued =
          MetricsCertificate.issue(ca.get(), EcKeys.publicKey(request.body()), clock.instant());
      return ServerResponse.json(JsonCodec.of(MetricsCertificate.class).write(issued));
    } catch (GeneralSecurityException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, "the body is not a P-256 public key");
    }
  }

  private boolean isAgent(RemotePeer peer) {
    return peer instanceof RemotePeer.Certified agent
        && agent.role() == CertificateRole.AGENT
        && cluster
            .state()
            .filter(state -> state.spec().nodes().containsKey(new NodeName(agent.name())))
            .isPresent();
  }
}
