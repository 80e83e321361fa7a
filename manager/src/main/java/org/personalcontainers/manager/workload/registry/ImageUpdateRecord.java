package org.personalcontainers.manager.workload.registry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * The stored result of the update checks of one stack. It is written only when it changes.
 *
 * @param findings the services with an available update or a failed check
 * @param rolledBack the digests that are never deployed again automatically, oldest first
 */
public record ImageUpdateRecord(SortedMap<ServiceName, Finding> findings, List<String> rolledBack) {
  private static final String KIND = "image-update";
  private static final JsonCodec<ImageUpdateRecord> CODEC =
      JsonCodec.stored(ImageUpdateRecord.class);
  private static final int MAX_ROLLED_BACK = 100;

  static final ImageUpdateRecord NONE = new ImageUpdateRecord(new TreeMap<>(), List.of());

  public ImageUpdateRecord {
    findings = SortedCopies.copy(findings);
    rolledBack =
        List.copyOf(
            rolledBack.subList(
                Math.max(0, rolledBack.size() - MAX_ROLLED_BACK), rolledBack.size()));
  }

  /**
   * The result of a check.
   *
   * @param current the service's image at that time
   * @param available the newer image; empty if the check failed
   * @param error why the check failed, with the remedy
   */
  public record Finding(
      ImageReference current, Optional<ImageReference> available, Optional<String> error) {}

  /** Returns the findings of all stacks. */
  public static List<StackList.ImageUpdate> list(
      SortedMap<DocumentName, StoredDocument> documents) {
    List<StackList.ImageUpdate> updates = new ArrayList<>();
    for (StackName stack : stacks(documents)) {
      ImageUpdateRecord record = load(documents, stack);
      record.findings.forEach((service, finding) ->
          updates.add(
              new StackList.ImageUpdate(
                  stack,
                  service,
                  finding.available(),
                  finding.available().filter(record::isRolledBack).isPresent(),
                  finding.error())));
    }
    return updates;
  }

  static List<StackName> stacks(SortedMap<DocumentName, StoredDocument> documents) {
    return documents.keySet().stream()
        .map(DocumentName::value)
        .filter(name -> name.startsWith(KIND + "/"))
        .map(name -> new StackName(name.substring(KIND.length() + 1)))
        .toList();
  }

  static ImageUpdateRecord load(
      SortedMap<DocumentName, StoredDocument> documents, StackName stack) {
    StoredDocument document = documents.get(DocumentName.of(KIND, stack));
    try {
      return document == null ? NONE : CODEC.read(document.content().bytes());
    } catch (DecodeException e) {
      return NONE;
    }
  }

  /** Applies the change, and returns whether it changed the stored record. */
  static boolean update(
      ApiContext context, StackName stack, UnaryOperator<ImageUpdateRecord> change) {
    SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
    ImageUpdateRecord before = load(documents, stack);
    ImageUpdateRecord after = change.apply(before);
    if (after.equals(before)) {
      return false;
    }
    DocumentName name = DocumentName.of(KIND, stack);
    long revision = DocumentWrite.revisionIn(documents, name);
    context.write(
        after.equals(NONE)
            ? new DocumentWrite.Delete(name, revision)
            : new DocumentWrite.Put(name, revision, DocumentContent.of(CODEC.write(after))));
    return true;
  }

  boolean isRolledBack(ImageReference image) {
    return image.digest().filter(rolledBack::contains).isPresent();
  }

  ImageUpdateRecord withRolledBack(Collection<String> digests) {
    return new ImageUpdateRecord(
        findings, Stream.concat(rolledBack.stream(), digests.stream()).distinct().toList());
  }

  /** Sets or removes the finding of the services. */
  ImageUpdateRecord with(Collection<ServiceName> services, Optional<Finding> finding) {
    SortedMap<ServiceName, Finding> changed = new TreeMap<>(findings);
    services.forEach(service -> changed.compute(service, (_, _) -> finding.orElse(null)));
    return new ImageUpdateRecord(changed, rolledBack);
  }

  /** Drops the findings of services that no longer have the given image. */
  ImageUpdateRecord retain(Map<ServiceName, ImageReference> images) {
    SortedMap<ServiceName, Finding> kept = new TreeMap<>(findings);
    kept.entrySet()
        .removeIf(entry -> !entry.getValue().current().equals(images.get(entry.getKey())));
    return new ImageUpdateRecord(kept, rolledBack);
  }
}
