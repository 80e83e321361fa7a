package org.personalcontainers.manager.workload.certificates;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/** Typed access to the stored certificates, ACME orders and ACME account. */
public record CertificateRepository(SortedMap<DocumentName, StoredDocument> documents) {
  private static final DocumentName ACCOUNT = new DocumentName("acme-account");
  private static final DocumentName UI_ROUTE = new DocumentName("ui-route");
  private static final String CERTIFICATE = "certificate";
  private static final String ORDER = "certificate-order";
  private static final String WILDCARD_PLACEHOLDER = "ALL";
  private static final JsonCodec<AcmeAccountRecord> ACCOUNTS =
      JsonCodec.stored(AcmeAccountRecord.class);
  private static final JsonCodec<CertificateRecord> CERTIFICATES =
      JsonCodec.stored(CertificateRecord.class);
  private static final JsonCodec<AcmeOrderRecord> ORDERS = JsonCodec.stored(AcmeOrderRecord.class);
  private static final JsonCodec<UiRoute> UI_ROUTES = JsonCodec.stored(UiRoute.class);

  /** Returns the account at the given ACME server. */
  Optional<AcmeAccountRecord> account(URI directory) {
    return account().filter(account -> account.directory().equals(directory));
  }

  /** Returns whether the stored account belongs to a different ACME server. */
  boolean hasAccountAtOtherServer(URI directory) {
    return account().isPresent() && account(directory).isEmpty();
  }

  private Optional<AcmeAccountRecord> account() {
    return Optional.ofNullable(documents.get(ACCOUNT))
        .flatMap(document -> read(ACCOUNTS, document));
  }

  public Optional<UiRoute> uiRoute() {
    return Optional.ofNullable(documents.get(UI_ROUTE))
        .flatMap(document -> read(UI_ROUTES, document));
  }

  public SortedMap<CertificateDomain, CertificateRecord> certificates() {
    return all(CERTIFICATE, CERTIFICATES);
  }

  public SortedMap<CertificateDomain, AcmeOrderRecord> orders() {
    return all(ORDER, ORDERS);
  }

  private <T> SortedMap<CertificateDomain, T> all(String kind, JsonCodec<T> codec) {
    SortedMap<CertificateDomain, T> all = new TreeMap<>();
    String prefix = kind + "/";
    for (StoredDocument document : documents.values()) {
      String name = document.name().value();
      if (name.startsWith(prefix)) {
        read(codec, document)
            .ifPresent(record -> all.put(name(name.substring(prefix.length())), record));
      }
    }
    return all;
  }

  /**
   * Document names cannot contain an asterisk. The placeholder is unambiguous because domain names
   * are lower case.
   */
  private static DocumentName document(String kind, CertificateDomain name) {
    return DocumentName.of(kind, name.value().replace("*", WILDCARD_PLACEHOLDER));
  }

  private static CertificateDomain name(String document) {
    return new CertificateDomain(document.replace(WILDCARD_PLACEHOLDER, "*"));
  }

  /** A document that cannot be decoded counts as absent and is overwritten. */
  private static <T> Optional<T> read(JsonCodec<T> codec, StoredDocument document) {
    return DecodeException.ifDecodable(() -> codec.read(document.content().bytes()));
  }

  /** Returns the certificates and challenge responses to install on the ingress nodes. */
  public CertificateBundle bundle() {
    SortedMap<CertificateDomain, CertificateRecord> certificates = certificates();
    SortedMap<CertificateDomain, TlsCertificate> installed = new TreeMap<>();
    certificates.forEach((name, record) -> {
      if (!isSupersededByWildcard(name, record, certificates)) {
        installed.put(name, record.certificate());
      }
    });
    SortedMap<ChallengeToken, String> challengeResponses = new TreeMap<>();
    for (AcmeOrderRecord order : orders().values()) {
      order
          .placement()
          .ifPresent(placement -> challengeResponses.putAll(placement.challengeResponses()));
    }
    return new CertificateBundle(installed, challengeResponses, uiRoute());
  }

  /**
   * Traefik prefers an exact certificate to a wildcard, so it would keep serving one that is no
   * longer renewed, even after it expires.
   */
  private static boolean isSupersededByWildcard(
      CertificateDomain name,
      CertificateRecord record,
      SortedMap<CertificateDomain, CertificateRecord> certificates) {
    return certificates.entrySet().stream()
        .anyMatch(other -> other.getKey().covers(name) && other.getValue().supersedes(record));
  }

  /** Returns the cluster state with the hash of the current bundle. */
  ClusterState withBundleHash(ClusterState before) {
    CertificateBundle bundle = bundle();
    boolean stillEmpty =
        before.certificateBundle().isEmpty() && bundle.equals(CertificateBundle.none());
    return stillEmpty ? before : before.withCertificateBundle(bundle.content());
  }

  DocumentWrite write(AcmeAccountRecord account) {
    return put(ACCOUNT, ACCOUNTS.write(account));
  }

  DocumentWrite write(CertificateDomain name, CertificateRecord certificate) {
    return put(document(CERTIFICATE, name), CERTIFICATES.write(certificate));
  }

  public DocumentWrite write(CertificateDomain name, AcmeOrderRecord order) {
    return put(document(ORDER, name), ORDERS.write(order));
  }

  List<DocumentWrite> writeUiRoute(Optional<UiRoute> route) {
    return route
        .map(next -> List.of(put(UI_ROUTE, UI_ROUTES.write(next))))
        .orElseGet(() -> delete(UI_ROUTE));
  }

  List<DocumentWrite> deleteOrder(CertificateDomain name) {
    return delete(document(ORDER, name));
  }

  List<DocumentWrite> deleteCertificate(CertificateDomain name) {
    return delete(document(CERTIFICATE, name));
  }

  private DocumentWrite put(DocumentName name, byte[] json) {
    return new DocumentWrite.Put(name, revision(name), DocumentContent.of(json));
  }

  private List<DocumentWrite> delete(DocumentName name) {
    return documents.containsKey(name)
        ? List.of(new DocumentWrite.Delete(name, revision(name)))
        : List.of();
  }

  private long revision(DocumentName name) {
    return DocumentWrite.revisionIn(documents, name);
  }

  /** Returns whether the documents are still at the revisions that the writes expect. */
  boolean isCurrent(List<DocumentWrite> writes) {
    return writes.stream().allMatch(write -> revision(write.name()) == write.expectedRevision());
  }

  /** Returns the repository as it would be after the writes. */
  CertificateRepository after(List<DocumentWrite> writes) {
    SortedMap<DocumentName, StoredDocument> after = new TreeMap<>(documents);
    for (DocumentWrite write : writes) {
      switch (write) {
        case DocumentWrite.Put put ->
            after.put(
                put.name(),
                new StoredDocument(put.name(), DocumentWrite.ABSENT + 1, put.content()));
        case DocumentWrite.Delete delete -> after.remove(delete.name());
      }
    }
    return new CertificateRepository(after);
  }
}
