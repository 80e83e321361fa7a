package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.rendered.ClusterSecret;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.secret.SecretRecord;
import org.personalcontainers.manager.store.secret.SecretRepository;

/**
 * Typed access to the stored stacks. The last few revisions of each stack are kept.
 *
 * @param secretOverrides secret values to use instead of the stored ones
 */
public record StackRepository(
    SortedMap<DocumentName, StoredDocument> documents,
    SortedMap<SecretName, ClusterSecret> secretOverrides) {
  private static final String PENDING_KIND = "stack-pending";
  private static final String IMPORT_KIND = "stack-import";
  private static final JsonCodec<PendingImport> IMPORT_CODEC =
      JsonCodec.stored(PendingImport.class);

  /** The number of latest revisions that are kept, whatever their cause. */
  private static final int MAX_REVISIONS = 10;

  /** The number of versions that are kept, however often the stack is scaled or restarted. */
  private static final int MAX_VERSIONS = 5;

  public StackRepository {
    secretOverrides = SortedCopies.copy(secretOverrides);
  }

  public StackRepository(SortedMap<DocumentName, StoredDocument> documents) {
    this(documents, Collections.emptySortedMap());
  }

  public static StackRepository of(ApiContext context) {
    return new StackRepository(context.cluster().documents());
  }

  /** Returns a view in which the secret has the given value. */
  public StackRepository with(SecretName name, ClusterSecret secret) {
    return new StackRepository(documents, new TreeMap<>(Map.of(name, secret)));
  }

  /** Decodes only the secrets that the revision uses, which is usually none. */
  private SortedMap<SecretName, ClusterSecret> secrets(StackRevision revision) {
    Set<SecretName> used = revision.secretUses().references().keySet();
    SortedMap<SecretName, ClusterSecret> secrets = new SecretRepository(documents).load(used);
    secrets.putAll(secretOverrides);
    return secrets;
  }

  /** Renders the revision with the current secret values. Empty if a secret is missing. */
  public Optional<SecretReferences.Resolved> resolveSecrets(
      StackName stack, StackRevision revision) {
    SortedMap<SecretName, ClusterSecret> secrets = secrets(revision);
    return revision.secretUses().missing(secrets).isEmpty()
        ? Optional.of(
            revision.secretUses().resolve(stack, revision.stack(), revision.services(), secrets))
        : Optional.empty();
  }

  /** Returns the secrets that the revision needs but that are missing. */
  public SortedSet<SecretName> missingSecrets(StackRevision revision) {
    return revision.secretUses().missing(secrets(revision));
  }

  /** Throws if the revision needs a secret that is missing. */
  public void requireSecrets(StackRevision revision) {
    SortedSet<SecretName> missing = missingSecrets(revision);
    if (!missing.isEmpty()) {
      throw ApiException.conflict(
          "the stack uses secret \"%s\", which no longer exists or cannot be read"
              .formatted(missing.first()),
          "to set it again, run: pcctl secret set " + missing.first());
    }
  }

  /** Returns the names of all secrets, including unreadable ones. */
  public Set<SecretName> secrets() {
    return new SecretRepository(documents).all().keySet();
  }

  /** Returns the stack's revisions, newest first. */
  public List<StackRevision> revisions(StackName stack) {
    return newestFirst(stack).toList();
  }

  /** Decodes lazily, because most lookups need only the newest revision. */
  private Stream<StackRevision> newestFirst(StackName stack) {
    return documents(stack).stream()
        .sorted(Comparator.comparingInt(StackRepository::number).reversed())
        .flatMap(document -> read(document).stream());
  }

  /**
   * Returns the stored revisions that the leader rolled back, newest first. They are evicted like
   * other old revisions, and omitted if the same content was deployed again.
   */
  public List<StackRevision> rolledBack(StackName stack) {
    return distinctRevisions(stack).stream()
        .filter(old -> old.rollbackReason().isPresent())
        .toList();
  }

  /** Returns the newest revision of each content, newest first. */
  public List<StackRevision> distinctRevisions(StackName stack) {
    Set<ContentHash> seen = new HashSet<>();
    return revisions(stack).stream().filter(old -> seen.add(old.stack().content())).toList();
  }

  /** A revision that cannot be decoded is ignored. */
  private static Optional<StackRevision> read(StoredDocument document) {
    return DecodeException.ifDecodable(() -> StackRevision.read(document));
  }

  private List<StoredDocument> documents(StackName stack) {
    String prefix = StackRevision.KIND + "/" + stack + "/";
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(prefix))
        .toList();
  }

  /** Returns the newest revision that has this content with the current secret values. */
  public Optional<StackRevision> find(StackName stack, ContentHash content) {
    return newestFirst(stack).filter(revision -> hasContent(stack, revision, content)).findFirst();
  }

  /** Returns the revision with this number if it is still stored. */
  public Optional<StackRevision> find(StackName stack, int number) {
    return newestFirst(stack).filter(revision -> revision.number() == number).findFirst();
  }

  /**
   * Returns the running revision, provided that its secrets have not changed since it was deployed.
   */
  public Optional<StackRevision> find(StackName stack, SettledStack running) {
    return newestFirst(stack).filter(revision -> runs(stack, revision, running)).findFirst();
  }

  private boolean runs(StackName stack, StackRevision revision, SettledStack running) {
    return resolveSecrets(stack, revision)
        .filter(resolved -> resolved.services().equals(running.services()))
        .isPresent();
  }

  /**
   * Returns the revision with this content, or the newest one if none matches, for example because
   * a secret is missing.
   */
  public Optional<StackRevision> current(StackName stack, ContentHash content) {
    return find(stack, content).or(() -> newestFirst(stack).findFirst());
  }

  /** Returns the current revision of each stack that should be running. */
  public SortedMap<StackName, StackRevision> running(SortedMap<StackName, DesiredStack> desired) {
    SortedMap<StackName, StackRevision> running = new TreeMap<>();
    desired.forEach((name, stack) -> {
      if (stack instanceof DesiredStack.Running run) {
        current(name, run.content()).ifPresent(revision -> running.put(name, revision));
      }
    });
    return running;
  }

  private boolean hasContent(StackName stack, StackRevision revision, ContentHash content) {
    return resolveSecrets(stack, revision)
        .filter(resolved -> resolved.stack().content().equals(content))
        .isPresent();
  }

  /** Returns the payload for a deploy step with this content. */
  public Optional<RenderedStack> payload(StackName stack, ContentHash content) {
    return rendered(stack, content)
        .flatMap(found -> new StackFileRepository(documents).attach(stack, found));
  }

  /** Returns the stack with this content, without the content of its large files. */
  public Optional<RenderedStack> rendered(StackName stack, ContentHash content) {
    return find(stack, content)
        .flatMap(revision -> resolveSecrets(stack, revision))
        .map(SecretReferences.Resolved::stack);
  }

  /** Returns the revision that waits for a backup. It can remain after its operation has ended. */
  public Optional<StackRevision> pending(StackName stack) {
    return Optional.ofNullable(documents.get(DocumentName.of(PENDING_KIND, stack)))
        .flatMap(StackRepository::read);
  }

  public DocumentWrite writePending(AuthorizedRevision pending) {
    DocumentName name = DocumentName.of(PENDING_KIND, pending.stack());
    return new DocumentWrite.Put(
        name, DocumentWrite.revisionIn(documents, name), pending.revision().encode());
  }

  public Optional<DocumentWrite> deletePending(StackName stack) {
    return delete(DocumentName.of(PENDING_KIND, stack));
  }

  /** Returns the names of the documents that make up a revision, including its secrets. */
  public static List<DocumentName> documentsOf(StackName stack, StackRevision revision) {
    return Stream.of(
            Stream.of(StackRevision.name(stack, revision.number())),
            StackFileRepository.referenced(stack, revision.stack())
                .map(StackFileRepository.Chunk::name),
            revision.secretUses().references().keySet().stream().map(SecretRecord::name))
        .flatMap(names -> names)
        .toList();
  }

  public int nextNumber(StackName stack) {
    return documents(stack).stream().mapToInt(StackRepository::number).max().orElse(0) + 1;
  }

  private static int number(StoredDocument document) {
    String name = document.name().value();
    return Integer.parseInt(name.substring(name.lastIndexOf('/') + 1));
  }

  /** Returns the stored size of all stacks after the writes. */
  public long bytes(List<DocumentWrite> writes) {
    Set<DocumentName> written =
        writes.stream().map(DocumentWrite::name).collect(Collectors.toSet());
    long others =
        documents.values().stream()
            .filter(document -> document.name().value().startsWith(StackRevision.KIND + "/"))
            .filter(document -> !written.contains(document.name()))
            .mapToLong(document -> document.content().size())
            .sum();
    return others + DocumentSet.bytes(writes) + fileBytes(writes, written);
  }

  /** Counts the files that revisions refer to after the writes. All others are deleted. */
  private long fileBytes(List<DocumentWrite> writes, Set<DocumentName> written) {
    Stream<StoredDocument> remaining =
        new StackFileRepository(documents)
            .stacks().stream()
                .flatMap(stack -> documents(stack).stream())
                .filter(document -> !written.contains(document.name()));
    Stream<StoredDocument> added =
        writes.stream()
            .flatMap(write ->
                write instanceof DocumentWrite.Put put
                    ? Stream.of(
                        new StoredDocument(put.name(), put.expectedRevision(), put.content()))
                    : Stream.empty());
    return Stream.concat(remaining, added)
        .flatMap(document ->
            read(document).stream()
                .flatMap(revision ->
                    StackFileRepository.referenced(
                        StackFileRepository.stackOf(document.name()), revision.stack())))
        .distinct()
        .mapToLong(StackFileRepository.Chunk::bytes)
        .sum();
  }

  /**
   * Returns the writes that store the revision and evict old ones. The latest revisions are kept,
   * and so are the latest versions that did not fail.
   *
   * @param failed the number of a revision that never worked, which is marked as rolled back
   * @param kept the revisions that ran or were healthy last, which are never evicted for their age
   */
  List<DocumentWrite> writes(
      StackName stack, StackRevision revision, Optional<Integer> failed, List<Integer> kept) {
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(revision.write(stack));
    List<StackRevision> versions = new ArrayList<>(List.of(revision));
    int count = 1;
    for (StackRevision old : revisions(stack)) {
      Optional<Integer> number = Optional.of(old.number());
      boolean hasJustFailed = number.equals(failed) && old.rollbackReason().isEmpty();
      boolean isNewVersion =
          !hasJustFailed
              && old.rollbackReason().isEmpty()
              && versions.size() < MAX_VERSIONS
              && versions.stream().noneMatch(old::isSameVersion);
      if (isNewVersion) {
        versions.add(old);
      }
      if (++count > MAX_REVISIONS && !isNewVersion && !kept.contains(old.number())) {
        delete(StackRevision.name(stack, old.number())).ifPresent(writes::add);
      } else if (hasJustFailed) {
        markRolledBack(stack, old.number(), "swarm rolled back the update").ifPresent(writes::add);
      }
    }
    return writes;
  }

  public Optional<DocumentWrite> markRolledBack(StackName stack, int number, String reason) {
    return update(stack, number, old -> old.rolledBack(reason));
  }

  /** Records the images that an earlier revision ran. A rollback to it authorizes it again. */
  public Optional<DocumentWrite> recordImages(
      StackName stack, int number, Map<ServiceName, ServiceOverride> images) {
    return update(stack, number, old -> old.withOverrides(images));
  }

  private Optional<DocumentWrite> update(
      StackName stack, int number, UnaryOperator<StackRevision> change) {
    return Optional.ofNullable(documents.get(StackRevision.name(stack, number)))
        .flatMap(old ->
            read(old)
                .map(change)
                .map(next -> new DocumentWrite.Put(old.name(), old.revision(), next.encode())));
  }

  private Optional<DocumentWrite> delete(DocumentName name) {
    return Optional.ofNullable(documents.get(name)).map(StoredDocument::deletion);
  }

  /** Deletes all revisions except the given ones, oldest first. */
  List<DocumentWrite> deleteRevisions(StackName stack, List<Integer> needed) {
    return revisions(stack).reversed().stream()
        .map(StackRevision::number)
        .filter(number -> !needed.contains(number))
        .flatMap(number -> delete(StackRevision.name(stack, number)).stream())
        .toList();
  }

  /** Returns the import that has created the stack and copied all its data. */
  public Optional<PendingImport> finishedImport(StackName stack) {
    return importDocument(stack).map(document -> IMPORT_CODEC.read(document.content().bytes()));
  }

  public DocumentWrite writeFinishedImport(StackName stack, PendingImport attempt) {
    DocumentName name = DocumentName.of(IMPORT_KIND, stack);
    return new DocumentWrite.Put(
        name,
        DocumentWrite.revisionIn(documents, name),
        DocumentContent.of(IMPORT_CODEC.write(attempt)));
  }

  private Optional<StoredDocument> importDocument(StackName stack) {
    return Optional.ofNullable(documents.get(DocumentName.of(IMPORT_KIND, stack)));
  }

  /** Deletes all revisions of the stack, and the record of its import. */
  public List<DocumentWrite> deleteRevisions(StackName stack) {
    return Stream.concat(
            Stream.concat(documents(stack).stream(), importDocument(stack).stream())
                .map(StoredDocument::deletion),
            deletePending(stack).stream())
        .toList();
  }
}
