package org.personalcontainers.manager.workload.certificates;

import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Keeps the stored route to the web UI in line with the spec and the Raft members. */
final class UiRouteUpdater {
  private static final int MIN_CHECK_SECONDS = 2;

  /** The rate of health checks that one manager gets from all ingress nodes together. */
  private static final int CHECKS_PER_SECOND = 2;

  private UiRouteUpdater() {}

  /** Commits the route if it has changed. A new route gets a new key, which revokes the old one. */
  static void update(PlanningInput input, CertificateWriter writer) throws InterruptedException {
    CertificateRepository repository = writer.repository();
    Optional<UiRoute> stored = repository.uiRoute();
    if (input.spec().ingress().uiHost().isEmpty()) {
      if (stored.isPresent()) {
        writer.commit(repository.writeUiRoute(Optional.empty()));
      }
    } else if (!managers(input).isEmpty()
        && stored.filter(old -> old.equals(route(input, old.ca(), old.client()))).isEmpty()) {
      ClusterCa ca = ClusterCaRecords.clusterCa(repository.documents()).orElseThrow();
      UiRoute route = route(input, CertificatePemCodec.encode(ca.certificate()), issueClient(ca));
      writer.commit(repository.writeUiRoute(Optional.of(route)));
    }
  }

  private static UiRoute route(PlanningInput input, String ca, TlsCertificate client) {
    IngressSpec ingress = input.spec().ingress();
    int nodes = (int) input.spec().nodes().keySet().stream().filter(ingress::isIngressNode).count();
    return new UiRoute(
        ingress.uiHost().orElseThrow(),
        ingress.ui() == IngressSpec.Ui.INTERNAL,
        managers(input),
        Math.max(MIN_CHECK_SECONDS, nodes / CHECKS_PER_SECOND),
        ca,
        client);
  }

  private static SortedMap<NodeName, IpAddress> managers(PlanningInput input) {
    SortedMap<NodeName, IpAddress> managers = new TreeMap<>();
    input.spec().nodes().forEach((name, node) -> managers.put(name, node.address()));
    managers.keySet().retainAll(input.raftMembers());
    return managers;
  }

  private static TlsCertificate issueClient(ClusterCa ca) {
    TlsIdentity key = TlsIdentity.selfSigned("ingress");
    X509Certificate certificate =
        ca.issue(key.publicKey(), CertificateRole.INGRESS, "ingress", ClusterCa.NO_EXPIRY);
    return new TlsCertificate(
        CertificatePemCodec.encode(certificate), new PrivateKeyPem(key.keyPem()));
  }
}
