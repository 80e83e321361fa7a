package org.personalcontainers.manager.store.secret;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.personalcontainers.core.compose.rendered.ClusterSecret;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/** Typed access to the stored secrets. */
public record SecretRepository(SortedMap<DocumentName, StoredDocument> documents) {
  private static final String PREFIX = SecretRecord.KIND + "/";

  /**
   * A secret and its document's metadata.
   *
   * @param record empty if it cannot be decoded; it can still be overwritten or removed
   * @param bytes the stored size
   */
  public record StoredSecret(Optional<SecretRecord> record, long revision, int bytes) {}

  public SortedMap<SecretName, StoredSecret> all() {
    SortedMap<SecretName, StoredSecret> all = new TreeMap<>();
    documents
        .tailMap(new DocumentName(SecretRecord.KIND))
        .forEach((name, document) -> {
          if (name.value().startsWith(PREFIX)) {
            all.put(new SecretName(name.value().substring(PREFIX.length())), load(document));
          }
        });
    return all;
  }

  private static StoredSecret load(StoredDocument document) {
    return new StoredSecret(read(document), document.revision(), document.content().size());
  }

  /** Returns the stored size of all secrets. */
  public long bytes() {
    return all().values().stream().mapToLong(StoredSecret::bytes).sum();
  }

  private static Optional<SecretRecord> read(StoredDocument document) {
    return DecodeException.ifDecodable(() -> SecretRecord.read(document));
  }

  public Optional<StoredSecret> find(SecretName secret) {
    return Optional.ofNullable(documents.get(SecretRecord.name(secret)))
        .map(SecretRepository::load);
  }

  /** Returns the secret's value as text, or empty if it does not exist. */
  public Optional<String> text(SecretName secret) {
    return find(secret)
        .flatMap(StoredSecret::record)
        .map(record -> Base64.getDecoder().decode(record.value()))
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  public static DocumentWrite delete(SecretName secret, StoredSecret stored) {
    return new DocumentWrite.Delete(SecretRecord.name(secret), stored.revision());
  }

  /** Returns the named secrets that exist and are readable, in the form that stacks use. */
  public SortedMap<SecretName, ClusterSecret> load(Set<SecretName> names) {
    SortedMap<SecretName, ClusterSecret> stored = new TreeMap<>();
    for (SecretName name : names) {
      find(name)
          .flatMap(StoredSecret::record)
          .ifPresent(record -> stored.put(name, record.resolved()));
    }
    return stored;
  }

  /**
   * Returns the name under which to store a credential of cluster.yml. A new value gets a new name,
   * so that the file changes.
   *
   * @param current the name that cluster.yml has now
   */
  public SecretName nameFor(String value, Optional<SecretName> current, String prefix) {
    return current
        .filter(name -> text(name).equals(Optional.of(value)))
        .or(() ->
            IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> new SecretName(prefix + "." + number))
                .filter(name -> find(name).isEmpty())
                .findFirst())
        .orElseThrow();
  }
}
