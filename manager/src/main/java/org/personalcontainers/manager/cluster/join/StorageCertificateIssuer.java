package org.personalcontainers.manager.cluster.join;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.transport.identity.StorageCa;
import org.personalcontainers.transport.join.NodePublicKey;

/** Signs the nodes' certificates for Gluster. Thread-safe. */
public final class StorageCertificateIssuer {
  /** Documents of this kind are encrypted. */
  private static final DocumentName NAME = new DocumentName("authority/storage");

  private final DocumentStore store;
  private final InstantSource clock;
  private Optional<String> parsedPem = Optional.empty();
  private Optional<StorageCa> parsed = Optional.empty();

  public StorageCertificateIssuer(DocumentStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Returns empty if the storage CA does not exist and cannot be stored now. */
  public Optional<StorageCertificates> issue(HostStep.InstallStorageCertificate step) {
    Instant notAfter = clock.instant().plus(StorageCertificates.VALIDITY);
    return authority()
        .map(ca ->
            ca.issue(new NodePublicKey(step.key()).key(), step.name(), step.trusted(), notAfter));
  }

  /** Creates the CA on first use. It is always read back, so only a committed key signs. */
  private synchronized Optional<StorageCa> authority() {
    if (store.get(NAME).isEmpty() && store.role() instanceof RaftRole.Leader(long term)) {
      ClusterCaRecords.clusterCa(store.all())
          .map(clusterCa -> DocumentContent.of(StorageCa.create(clusterCa.cluster()).pem()))
          .ifPresent(pem ->
              store.commit(term, List.of(new DocumentWrite.Put(NAME, DocumentWrite.ABSENT, pem))));
    }
    Optional<String> stored = store.get(NAME).map(document -> document.content().text());
    if (!stored.equals(parsedPem)) {
      parsed = stored.map(StorageCa::fromPem);
      parsedPem = stored;
    }
    return parsed;
  }
}
