package org.personalcontainers.manager.cluster.join;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.JoinAdmission;

/** Stores the cluster CA and issues admissions with it. */
public final class ClusterCaRecords {
  private static final DocumentName NAME = new DocumentName("authority");

  private ClusterCaRecords() {}

  static DocumentWrite write(ClusterCa ca) {
    return new DocumentWrite.Put(NAME, DocumentWrite.ABSENT, DocumentContent.of(ca.pem()));
  }

  /** Returns the cluster CA, or empty before bootstrap. */
  public static Optional<ClusterCa> clusterCa(SortedMap<DocumentName, StoredDocument> all) {
    return Optional.ofNullable(all.get(NAME))
        .map(document -> ClusterCa.fromPem(document.content().text()));
  }

  /** Builds a node's admission. Each call issues a new certificate for the same key. */
  static AddressedAdmission admission(ClusterCa ca, ClusterName cluster, AdmissionRecord record) {
    String name = record.node().name().value();
    JoinAdmission admission =
        new JoinAdmission(
            cluster,
            ca.cluster(),
            record.node().name(),
            CertificatePemCodec.encode(
                ca.issue(record.key().key(), CertificateRole.AGENT, name, ClusterCa.NO_EXPIRY)),
            CertificatePemCodec.encode(ca.certificate()),
            record.claim());
    return new AddressedAdmission(record.key().fingerprint(), admission);
  }
}
