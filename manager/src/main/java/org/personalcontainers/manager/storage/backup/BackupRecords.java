package org.personalcontainers.manager.storage.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;

/** The stored credentials of the repository, and the results of the last operations. */
public record BackupRecords(SortedMap<DocumentName, StoredDocument> documents) {
  private static final DocumentName ACCESS = new DocumentName("backup/access");
  private static final DocumentName RESULTS = new DocumentName("backup/results");
  private static final JsonCodec<RepositoryAccess> ACCESS_CODEC =
      JsonCodec.stored(RepositoryAccess.class);
  private static final JsonCodec<Results> RESULTS_CODEC = JsonCodec.stored(Results.class);

  /**
   * The kinds of documents in the cluster's own backup. A new cluster has its own CA and join keys.
   */
  static final Set<String> RESTORED_KINDS =
      Set.of(
          "user",
          "secret",
          "registry",
          "source",
          "certificate",
          "acme-account",
          "catalogue",
          "stack-owners",
          "stack-passwords");

  /**
   * The results since the repository was set up.
   *
   * @param lastRun when the schedule last started the backups
   * @param lastTest when it last started the restore tests
   */
  public record Results(
      Instant since,
      Instant lastRun,
      Instant lastTest,
      SortedMap<String, BackupStatus.Result> byAction) {
    static Results start(Instant now) {
      return new Results(now, now, now, new TreeMap<>());
    }

    public BackupStatus.Result backup(Optional<StackName> stack) {
      return of(new BackupAction.BackUp(stack, BackupAction.Reason.MANUAL, Optional.empty()));
    }

    public BackupStatus.Result of(BackupAction action) {
      return byAction.getOrDefault(key(action), BackupStatus.Result.NONE);
    }

    /** Also drops the results of removed stacks. */
    Results with(
        BackupAction action, BackupStatus.Result result, List<Optional<StackName>> targets) {
      SortedMap<String, BackupStatus.Result> all = new TreeMap<>(byAction);
      all.put(key(action), result);
      all.keySet()
          .removeIf(key -> targets.stream().noneMatch(target -> key.endsWith(suffix(target))));
      return new Results(since, lastRun, lastTest, all);
    }

    private static String key(BackupAction action) {
      return switch (action) {
            case BackupAction.TestRestore _ -> "test";
            case BackupAction.Prune _ -> "prune";
            default -> "backup";
          }
          + suffix(action.stack());
    }

    private static String suffix(Optional<StackName> stack) {
      return "/" + stack.map(StackName::value).orElse("");
    }
  }

  static BackupRecords of(ApiContext context) {
    return new BackupRecords(context.cluster().documents());
  }

  /** Returns the cluster itself, as an empty value, and then its stacks. */
  public static List<Optional<StackName>> targets(SortedMap<StackName, DesiredStack> stacks) {
    return Stream.concat(
            Stream.of(Optional.<StackName>empty()),
            stacks.keySet().stream()
                .filter(name -> !(stacks.get(name) instanceof DesiredStack.Removed))
                .map(Optional::of))
        .toList();
  }

  /** Returns whether a backup of the stack has begun, or is in the queue. */
  public static boolean isRunning(Ledger ledger, Optional<StackName> stack) {
    return ledger.operations().running(WorkloadTask.Backup.class).stream()
        .anyMatch(it ->
            it.action() instanceof BackupAction.BackUp backUp && backUp.stack().equals(stack));
  }

  public Optional<RepositoryAccess> access() {
    return Optional.ofNullable(documents.get(ACCESS))
        .map(document -> ACCESS_CODEC.read(document.content().bytes()));
  }

  /** Returns empty unless the credentials are for the repository in cluster.yml. */
  public Optional<RepositoryAccess> access(ClusterSpec spec) {
    return access()
        .filter(access ->
            spec.backup().map(BackupSpec::repository).equals(Optional.of(access.repository())));
  }

  public Results results() {
    return Optional.ofNullable(documents.get(RESULTS))
        .map(document -> RESULTS_CODEC.read(document.content().bytes()))
        .orElse(Results.start(Instant.EPOCH));
  }

  DocumentWrite write(RepositoryAccess access) {
    return new DocumentWrite.Put(
        ACCESS,
        DocumentWrite.revisionIn(documents, ACCESS),
        DocumentContent.of(ACCESS_CODEC.write(access)));
  }

  DocumentWrite write(Results results) {
    return new DocumentWrite.Put(
        RESULTS,
        DocumentWrite.revisionIn(documents, RESULTS),
        DocumentContent.of(RESULTS_CODEC.write(results)));
  }

  static String kind(String document) {
    return document.split("/", 2)[0];
  }

  /** Returns the route through which a job gets its part of the manifest from this manager. */
  public static AgentRoute exportRoute(ClusterAccess cluster) {
    return AgentRoute.of(
        AgentEndpoints.EXPORT_DOCUMENTS,
        request ->
            export(
                cluster,
                request.query(ApiParameters.STACK),
                request.query(ApiParameters.STACK_REVISION)));
  }

  public static BackupManifest.Export export(
      ClusterAccess cluster, Optional<StackName> stack, Optional<Long> number) throws IOException {
    ClusterState state =
        cluster.state().orElseThrow(() -> new IOException("the manager has no cluster state"));
    SortedMap<DocumentName, StoredDocument> documents = cluster.documents();
    Optional<StackRevision> revision =
        stack.flatMap(
            name -> number.flatMap(it -> new StackRepository(documents).find(name, it.intValue())));
    if (revision.isPresent() != number.isPresent()) {
      throw new IOException("the manager does not have the stack's revision");
    }
    List<DocumentName> names =
        stack.isPresent()
            ? revision.map(it -> StackRepository.documentsOf(stack.get(), it)).orElse(List.of())
            : documents.keySet().stream()
                .filter(name -> RESTORED_KINDS.contains(kind(name.value())))
                .toList();
    if (documents.containsKey(StackOwnership.DOCUMENT)) {
      names = Stream.concat(names.stream(), Stream.of(StackOwnership.DOCUMENT)).toList();
    }
    SortedMap<String, String> contents = new TreeMap<>();
    for (DocumentName name : names) {
      StoredDocument document = documents.get(name);
      if (document == null || StoreEncryption.isCiphertext(document)) {
        throw new IOException("the manager cannot read document " + name);
      }
      contents.put(name.value(), document.content().text());
    }
    SortedSet<StackName> stacks =
        new TreeSet<>(targets(state.stacks()).stream().flatMap(Optional::stream).toList());
    SortedSet<StackName> running = new TreeSet<>(stacks);
    running.removeIf(name -> !(state.stacks().get(name) instanceof DesiredStack.Running));
    return new BackupManifest.Export(
        new SpecHistory(documents).yaml(state),
        revision.map(StackRevision::text).orElse(""),
        stacks,
        running,
        contents);
  }
}
