package org.personalcontainers.manager.workload.stack;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * A stored Git source. It is written only when it changes.
 *
 * @param request the poll that a user has asked for, until it has finished
 * @param loading the commit that a leader has begun to load, until it has finished
 */
public record SourceRecord(
    SourceName name,
    SourceList.Settings settings,
    Access access,
    SourceList.Status status,
    Optional<Request> request,
    Optional<Loading> loading) {
  private static final String KIND = "source";
  private static final int MAX_ATTEMPTS = 5;
  private static final JsonCodec<SourceRecord> CODEC = JsonCodec.stored(SourceRecord.class);

  /**
   * What git needs to connect.
   *
   * @param knownHosts the server's SSH key from the first connection
   */
  public record Access(
      Optional<SourceList.Login> login,
      Optional<String> ca,
      Optional<DeployKey> key,
      String knownHosts) {}

  public record DeployKey(String privateKey, String publicKey) {
    @Override
    public String toString() {
      return publicKey;
    }
  }

  public record Request(String id, boolean force) {}

  public record Loading(String commit, int attempts) {}

  public static List<StoredDocument> documents(SortedMap<DocumentName, StoredDocument> all) {
    return all.values().stream()
        .filter(document -> document.name().value().startsWith(KIND + "/"))
        .toList();
  }

  public static Optional<SourceRecord> read(StoredDocument document) {
    return DecodeException.ifDecodable(() -> CODEC.read(document.content().bytes()));
  }

  public static List<SourceRecord> all(SortedMap<DocumentName, StoredDocument> documents) {
    return documents(documents).stream().flatMap(document -> read(document).stream()).toList();
  }

  public static Optional<SourceRecord> find(
      SortedMap<DocumentName, StoredDocument> documents, SourceName name) {
    return Optional.ofNullable(documents.get(document(name))).flatMap(SourceRecord::read);
  }

  public static SourceRecord require(
      SortedMap<DocumentName, StoredDocument> documents, SourceName name) {
    return find(documents, name)
        .orElseThrow(() ->
            ApiException.notFound(
                "source \"" + name + "\" not found", ApiParameters.SOURCE.remedy()));
  }

  /** Returns the source to which the stack is attached. */
  public static Optional<SourceRecord> of(
      SortedMap<DocumentName, StoredDocument> documents, StackName stack) {
    return all(documents).stream()
        .filter(
            source -> source.stack(stack.value()).filter(it -> it.state().isAttached()).isPresent())
        .findFirst();
  }

  public static DocumentName document(SourceName name) {
    return DocumentName.of(KIND, name);
  }

  /** Changes a source. The function runs again after a concurrent change. */
  public static SourceRecord update(
      ApiContext context, SourceName name, UnaryOperator<SourceRecord> change) {
    for (int attempt = 1; ; attempt++) {
      SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
      SourceRecord before = require(documents, name);
      SourceRecord after = change.apply(before);
      try {
        if (!after.equals(before)) {
          context.write(after.write(documents));
        }
        return after;
      } catch (ApiException e) {
        if (e.error().code() != ErrorCode.CONFLICT || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  public DocumentWrite write(SortedMap<DocumentName, StoredDocument> documents) {
    return new DocumentWrite.Put(
        document(name),
        DocumentWrite.revisionIn(documents, document(name)),
        DocumentContent.of(CODEC.write(this)));
  }

  public Optional<SourceList.Stack> stack(String directory) {
    return Optional.ofNullable(status.stacks().get(directory));
  }

  public SourceRecord withStack(String directory, Optional<SourceList.Stack> stack) {
    SortedMap<String, SourceList.Stack> stacks = new TreeMap<>(status.stacks());
    stacks.compute(directory, (_, _) -> stack.orElse(null));
    return new SourceRecord(
        name,
        settings,
        access,
        new SourceList.Status(status.commit(), status.problem(), stacks),
        request,
        loading);
  }

  /**
   * Asks for a poll. An unfinished request stays forced, and an interrupted commit is tried again.
   */
  public SourceRecord withRequest(boolean force) {
    return new SourceRecord(
        name,
        settings,
        access,
        status,
        Optional.of(new Request(UUID.randomUUID().toString(), force || isForced())),
        Optional.empty());
  }

  /** Returns how often a leader has begun to load the commit without finishing. */
  public int unfinishedLoads(String commit) {
    return loading.filter(it -> it.commit().equals(commit)).map(Loading::attempts).orElse(0);
  }

  public SourceRecord withLoading(Optional<Loading> next) {
    return new SourceRecord(name, settings, access, status, request, next);
  }

  public boolean isForced() {
    return request.filter(Request::force).isPresent();
  }

  public UserName owner() {
    return new UserName(name.actor());
  }

  public SourceList.Source summary() {
    return new SourceList.Source(
        name, settings, access.key().map(DeployKey::publicKey), request.isPresent(), status);
  }

  /** Returns whether a Git source has made the request. */
  public static boolean isRequester(RequestContext request) {
    return request.actor().startsWith(SourceName.ACTOR_PREFIX);
  }
}
