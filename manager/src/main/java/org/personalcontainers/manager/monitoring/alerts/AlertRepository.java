package org.personalcontainers.manager.monitoring.alerts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.monitoring.AlertList.Alert;
import org.personalcontainers.core.api.monitoring.AlertList.Mute;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.manager.monitoring.health.check.AlertFailure;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/** Typed access to the stored alerts, mutes and delivery failures. */
public record AlertRepository(SortedMap<DocumentName, StoredDocument> documents) {
  static final JsonCodec<SentAlerts> SENT_CODEC = JsonCodec.stored(SentAlerts.class);
  private static final JsonCodec<StoredMutes> MUTES_CODEC = JsonCodec.stored(StoredMutes.class);
  private static final DocumentName SENT = new DocumentName("alerts");
  private static final DocumentName MUTES = new DocumentName("alert-mutes");

  /** The alerts that were delivered, and whose resolution was not. */
  public record SentAlerts(List<Alert> alerts) {}

  /** The mutes, which may have expired. */
  public record StoredMutes(List<Mute> mutes) {}

  List<Alert> sent() {
    return read(SENT, SENT_CODEC).map(SentAlerts::alerts).orElse(List.of());
  }

  List<Mute> mutes(Instant now) {
    return read(MUTES, MUTES_CODEC).map(StoredMutes::mutes).orElse(List.of()).stream()
        .filter(mute -> mute.until().isAfter(now))
        .toList();
  }

  DocumentWrite writeSent(List<Alert> alerts) {
    return put(SENT, DocumentContent.of(SENT_CODEC.write(new SentAlerts(alerts))));
  }

  DocumentWrite writeMutes(List<Mute> mutes) {
    return put(MUTES, DocumentContent.of(MUTES_CODEC.write(new StoredMutes(mutes))));
  }

  DocumentWrite writeFailure(AlertsSpec.Channel channel, String error) {
    return put(AlertFailure.name(channel), new AlertFailure(error).content());
  }

  Optional<DocumentWrite> deleteFailure(AlertsSpec.Channel channel) {
    return find(AlertFailure.name(channel)).map(StoredDocument::deletion);
  }

  private Optional<StoredDocument> find(DocumentName name) {
    return Optional.ofNullable(documents.get(name));
  }

  private <T> Optional<T> read(DocumentName name, JsonCodec<T> codec) {
    return find(name).map(document -> codec.read(document.content().bytes()));
  }

  private DocumentWrite put(DocumentName name, DocumentContent content) {
    long revision = find(name).map(StoredDocument::revision).orElse(DocumentWrite.ABSENT);
    return new DocumentWrite.Put(name, revision, content);
  }
}
