package org.personalcontainers.manager.workload.image;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.workload.RegistryList;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * A stored registry login.
 *
 * @param stack the stack that declares the login; empty if a user logged in
 */
public record RegistryLoginRecord(
    RegistryCredential credential, Instant at, String by, Optional<StackName> stack) {
  private static final String KIND = "registry";
  private static final JsonCodec<RegistryLoginRecord> CODEC =
      JsonCodec.stored(RegistryLoginRecord.class);

  /** Skips documents that cannot be decoded. A new login overwrites them. */
  public static List<RegistryLoginRecord> all(SortedMap<DocumentName, StoredDocument> documents) {
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(KIND + "/"))
        .flatMap(document -> read(document).stream())
        .toList();
  }

  public static List<RegistryCredential> credentials(
      SortedMap<DocumentName, StoredDocument> documents) {
    return all(documents).stream().map(RegistryLoginRecord::credential).toList();
  }

  public static Optional<RegistryLoginRecord> read(StoredDocument document) {
    return DecodeException.ifDecodable(() -> CODEC.read(document.content().bytes()));
  }

  /** Uses a hash, because a host can be longer than a document name. */
  public static DocumentName name(RegistryHost registry) {
    return DocumentName.of(
        KIND, ContentHash.of(registry.value().getBytes(StandardCharsets.UTF_8)).value());
  }

  public DocumentWrite write(long revision) {
    return new DocumentWrite.Put(
        name(credential.registry()), revision, DocumentContent.of(CODEC.write(this)));
  }

  public RegistryList.Registry summary() {
    return new RegistryList.Registry(credential.registry(), credential.username(), at, by);
  }
}
