package org.personalcontainers.manager.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.transport.enrollment.MetricsCertificate;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;

class MetricsCertificateEndpointTest {
  private final FakeClusterAccess cluster =
      FakeClusterAccess.of(Path.of("src/test/resources/plans/nothing-to-do"));
  private final TlsIdentity key = TlsIdentity.selfSigned("prometheus");

  @BeforeEach
  void storeCa() {
    DocumentContent ca = DocumentContent.of(ClusterCa.create(new ClusterId("test")).pem());
    cluster.write(
        List.of(new DocumentWrite.Put(new DocumentName("authority"), DocumentWrite.ABSENT, ca)));
  }

  private ServerResponse request(CertificateRole role, String name) throws InterruptedException {
    RemotePeer peer = new RemotePeer.Certified(role, name, key.fingerprint());
    return new MetricsCertificateEndpoint(
            cluster, InstantSource.system(), _ -> ServerResponse.text(403, "next handler"))
        .handle(
            new ServerRequest(
                "POST",
                MetricsCertificate.PATH,
                new TreeMap<>(),
                key.publicKey().getEncoded(),
                peer));
  }

  @Test
  void issuesMetricsCertificateToAgent() throws InterruptedException {
    MetricsCertificate issued =
        JsonCodec.of(MetricsCertificate.class).read(request(CertificateRole.AGENT, "pi1").body());
    assertEquals(CertificateRole.METRICS, issued.withKey(key).member().orElseThrow().role());
  }

  @Test
  void issuesNothingToRemovedNodesOrOtherRoles() throws InterruptedException {
    assertEquals(403, request(CertificateRole.AGENT, "pi9").status());
    assertEquals(403, request(CertificateRole.USER, "pi1").status());
    assertEquals(403, request(CertificateRole.METRICS, "pi1").status());
  }
}
