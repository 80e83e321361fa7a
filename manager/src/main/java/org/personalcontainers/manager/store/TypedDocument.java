package org.personalcontainers.manager.store;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;

/**
 * A document that holds one value. If it is missing or cannot be decoded, it has the initial value.
 */
public record TypedDocument<T>(DocumentName name, Class<T> type, T initial) {
  public T read(Map<DocumentName, StoredDocument> documents) {
    return Optional.ofNullable(documents.get(name))
        .flatMap(it ->
            DecodeException.ifDecodable(() -> JsonCodec.stored(type).read(it.content().bytes())))
        .orElse(initial);
  }

  /** Returns empty if the value is unchanged. */
  public Optional<DocumentWrite> write(Map<DocumentName, StoredDocument> documents, T value) {

    return read(documents).equals(value)
        ? Optional.empty()
        : Optional.of(
            new DocumentWrite.Put(
                name,
                DocumentWrite.revisionIn(documents, name),
                DocumentContent.of(JsonCodec.stored(type).write(value))));
  }
}
