package org.personalcontainers.manager.monitoring.health.check;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.secret.SecretRepository;

/** A stored record that deliveries to an alert channel keep failing. */
public record AlertFailure(String error) {
  private static final JsonCodec<AlertFailure> CODEC = JsonCodec.stored(AlertFailure.class);

  public static DocumentName name(AlertsSpec.Channel channel) {
    return DocumentName.of("alert-failure", channel.label());
  }

  /** Returns why the channel does not work: a missing secret, or the stored error. */
  public static Optional<String> find(
      AlertsSpec spec,
      AlertsSpec.Channel channel,
      SortedMap<DocumentName, StoredDocument> documents) {
    return spec.secrets(channel).stream()
        .filter(secret -> new SecretRepository(documents).find(secret).isEmpty())
        .findFirst()
        .map(AlertFailure::missing)
        .or(() ->
            Optional.ofNullable(documents.get(name(channel)))
                .map(document -> CODEC.read(document.content().bytes()).error()));
  }

  public static String missing(SecretName secret) {
    return "secret \"" + secret + "\" does not exist";
  }

  public DocumentContent content() {
    return DocumentContent.of(CODEC.write(this));
  }
}
