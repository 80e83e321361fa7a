package org.personalcontainers.manager.storage.backup;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.backup.BackupKey;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Sets up the backup repository, and manages its credentials. */
public record BackupSetupService(ApiContext context) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String PASSWORD_CHARACTERS = "abcdefghjkmnpqrstuvwxyz23456789";

  public BackupMessages.Credentials setUp(RequestContext request, BackupMessages.Setup setup)
      throws InterruptedException {
    context.lastPass();
    Optional<RepositoryAccess> old = BackupRecords.of(context).access();
    BackupMessages.Credentials given = setup.credentials();
    boolean isSame = old.filter(it -> it.repository().equals(given.repository())).isPresent();
    String password =
        given
            .password()
            .or(() -> old.map(RepositoryAccess::password))
            .orElseGet(BackupSetupService::newPassword);
    RepositoryAccess access =
        access(
            given.repository(),
            password,
            isSame && given.environment().isEmpty()
                ? old.orElseThrow().environment()
                : given.environment(),
            old.map(RepositoryAccess::host).orElse(context.state().ledger().cluster().value()),
            given
                .recoveryKey()
                .or(() -> old.flatMap(RepositoryAccess::key).map(BackupKey::value))
                .orElseGet(BackupSetupService::newPassword));
    if (given.recoveryKey().isPresent() && check(access) == RepositoryQuery.State.READY) {
      checkKey(access, old.flatMap(RepositoryAccess::key));
    }
    if (request.isDryRun()) {
      check(access);
      return new BackupMessages.Credentials(
          access.repository(), Optional.empty(), new TreeMap<>(), Optional.empty());
    }
    if (old.isEmpty() && given.password().isEmpty()) {
      // Otherwise a failure could leave a repository whose password is lost.
      context.write(BackupRecords.of(context).write(access));
    }
    create(access);
    ClusterSpec spec = context.state().spec();
    BackupSpec backup =
        spec.backup()
            .orElse(BackupSpec.of(access.repository(), setup.timeZone()))
            .with(
                access.repository(),
                !setup.appendOnly() && spec.backup().filter(it -> isSame && !it.prune()).isEmpty(),
                spec.isPaused());
    configure(
        request,
        access,
        "set up backups",
        current -> current.toBuilder().backup(Optional.of(backup)).build());
    context.recordEvent(
        request,
        EventType.BACKUP_REPOSITORY_SET,
        EventSubject.CLUSTER,
        "set the backup repository to " + access.repository());
    return credentials(access);
  }

  /** With a wrong key, no backup is listed, and the new sheet could not restore them. */
  private void checkKey(RepositoryAccess access, Optional<BackupKey> stored) {
    RepositoryListing listing = RepositoryClient.of(context, access).list();
    if (listing.unverified() == 0) {
      return;
    }
    if (listing.backups().isEmpty()) {
      throw ApiException.unprocessable(
          "the recovery key fits no backup in the repository; nothing was changed",
          "copy it from the repository's recovery sheet");
    }
    if (stored.isPresent()
        && !stored.equals(access.key())
        && !RepositoryClient.of(context, access.withKey(stored)).list().backups().isEmpty()) {
      throw ApiException.conflict(
          "this cluster's own backups in the repository have another recovery key; nothing was changed",
          "restore the backups of the other cluster into a new one");
    }
  }

  static RepositoryAccess access(
      RepositoryUrl url,
      String password,
      SortedMap<String, String> environment,
      String host,
      String key) {
    try {
      if (password.isBlank() || !password.equals(password.strip())) {
        throw new InvalidValueException(
            "the password is empty, or starts or ends with white space", "check how it was copied");
      }
      if (!key.matches("([a-z0-9]{5}-){5}[a-z0-9]{5}")) {
        throw new InvalidValueException(
            "the recovery key is missing, or does not have six groups of five characters",
            "copy it from the recovery sheet");
      }
      return new RepositoryAccess(
          url, password, environment, host, Optional.of(new BackupKey(key)));
    } catch (InvalidValueException e) {
      throw ApiException.badRequest(e.problem(), e.remedy());
    }
  }

  /** Six groups of five characters have 148 bits, and are easy to type. */
  private static String newPassword() {
    return Stream.generate(() ->
            RANDOM
                .ints(5, 0, PASSWORD_CHARACTERS.length())
                .mapToObj(i -> PASSWORD_CHARACTERS.substring(i, i + 1))
                .collect(Collectors.joining()))
        .limit(6)
        .collect(Collectors.joining("-"));
  }

  private RepositoryQuery.State check(RepositoryAccess access) {
    RepositoryUrl url = access.repository();
    if (url.isDirectory()
        && context.state().spec().storage().volumes().values().stream()
            .anyMatch(it -> Path.of(url.value()).normalize().startsWith(it.mount().value()))) {
      throw ApiException.unprocessable(
          url + " is on a volume of the cluster, and would be lost with it",
          "use a NAS, another machine or S3");
    }
    RepositoryQuery.State found = RepositoryClient.of(context, access).check().state();
    if (found == RepositoryQuery.State.WRONG_PASSWORD) {
      throw ApiException.unprocessable(
          RepositoryClient.WRONG_PASSWORD,
          "give its password with --password-file, or choose another location");
    }
    if (url.isDirectory()) {
      requireOnAllNodes(access, it -> it.state() != RepositoryQuery.State.NO_DIRECTORY);
    }
    return found;
  }

  private void create(RepositoryAccess access) {
    if (check(access) != RepositoryQuery.State.READY) {
      RepositoryClient.of(context, access)
          .send(AgentEndpoints.CREATE_REPOSITORY, new RepositoryQuery(access));
    }
    requireOnAllNodes(access, it -> it.state() == RepositoryQuery.State.READY);
  }

  /** Each node backs up its own volumes, so all must reach the same repository. */
  void requireOnAllNodes(RepositoryAccess access, Predicate<RepositoryQuery.Found> isUsable) {
    PlanningInput input = context.lastPass().input();
    var query = new RepositoryQuery(access.withKey(Optional.empty()));
    var found =
        context
            .agents()
            .sendToAll(input, AgentEndpoints.CHECK_REPOSITORY.call(query), AgentConnector.TIMEOUT);
    for (NodeName node : input.statuses().keySet()) {
      RepositoryQuery.Found here =
          found.computeIfAbsent(node, _ -> new RepositoryClient(context, access, node).check());
      if (!isUsable.test(here) || !here.id().equals(found.firstEntry().getValue().id())) {
        RepositoryUrl url = access.repository();
        throw ApiException.unprocessable(
            "%s is not the same on all nodes: it is missing or different on %s"
                .formatted(url, node),
            url.isDirectory()
                ? "use a share that is mounted on all nodes (see pcctl share ls); for a disk on one node, use sftp:USER@NODE:"
                    + url
                    + " with --ssh-key"
                : "use an address that all nodes reach");
      }
    }
  }

  /** Stores the credentials together with the change of cluster.yml. No stack is deployed. */
  void configure(
      RequestContext request,
      RepositoryAccess access,
      String reason,
      UnaryOperator<ClusterSpec> change)
      throws InterruptedException {
    context.changeReadingStore(state -> {
      BackupRecords records = BackupRecords.of(context);
      Instant now = context.clock().instant();
      List<DocumentWrite> writes = new ArrayList<>(List.of(records.write(access)));
      ClusterSpec spec = change.apply(state.spec());
      if (records
          .access(state.spec())
          .filter(old -> old.repository().equals(access.repository()))
          .isEmpty()) {
        if (!state.ledger().operations().running(WorkloadTask.Backup.class).isEmpty()) {
          throw ApiException.conflict(
              "an operation is using the old repository",
              "wait for it, or cancel it; see: pcctl operation ls");
        }
        writes.add(records.write(BackupRecords.Results.start(now)));
      }
      if (spec.equals(state.spec())) {
        return new Proposal.Accepted(state, writes);
      }
      ClusterState next = state.withSpec(spec);
      var entry = new RevisionList.Entry(next.ledger().revision(), now, request.actor(), reason);
      writes.addAll(
          context
              .history()
              .writes(
                  state, entry, NodeYamlEditor.withSections(context.history().yaml(state), spec)));
      return new Proposal.Accepted(next, writes);
    });
  }

  public void resume(RequestContext request) throws InterruptedException {
    RepositoryAccess access = RepositoryClient.access(context);
    configure(
        request,
        access,
        "resume the restored cluster",
        spec ->
            spec.toBuilder()
                .backup(spec.backup().map(it -> it.with(it.repository(), it.prune(), false)))
                .build());
  }

  public BackupMessages.Credentials credentials(RequestContext request) {
    RepositoryAccess access = RepositoryClient.access(context);
    context.recordEvent(
        request,
        EventType.BACKUP_CREDENTIALS_READ,
        EventSubject.CLUSTER,
        "read the password of the backup repository");
    return credentials(access);
  }

  private static BackupMessages.Credentials credentials(RepositoryAccess access) {
    return new BackupMessages.Credentials(
        access.repository(),
        Optional.of(access.password()),
        access.environment(),
        access.key().map(BackupKey::value));
  }

  /** Both passwords work until the new one is stored, so an interruption does no harm. */
  public BackupMessages.Credentials changePassword(RequestContext request)
      throws InterruptedException {
    context.lastPass();
    RepositoryAccess old = RepositoryClient.access(context);
    if (context.state().spec().isPaused()
        || !context.state().ledger().operations().running(WorkloadTask.Backup.class).isEmpty()) {
      throw ApiException.conflict(
          "an operation or the original of this cluster may be using the repository",
          "wait for the operations, or resume the cluster; see: pcctl cluster status");
    }
    if (request.isDryRun()) {
      return new BackupMessages.Credentials(
          old.repository(), Optional.empty(), new TreeMap<>(), Optional.empty());
    }
    RepositoryAccess next = old.withPassword(newPassword());
    RepositoryClient repository = RepositoryClient.of(context, old);
    repository.send(
        AgentEndpoints.CHANGE_REPOSITORY_PASSWORD,
        new RepositoryQuery.PasswordChange(old, next.password(), true));
    context.write(BackupRecords.of(context).write(next));
    context.recordEvent(
        request,
        EventType.BACKUP_REPOSITORY_SET,
        EventSubject.CLUSTER,
        "changed the password of the backup repository");
    try {
      repository.send(
          AgentEndpoints.CHANGE_REPOSITORY_PASSWORD,
          new RepositoryQuery.PasswordChange(next, old.password(), false));
    } catch (ApiException e) {
      throw ApiException.unprocessable(
          "the cluster has a new password, but the old one may still work: " + e.error().message(),
          "print the new sheet with pcctl backup sheet, and remove the old password on the server with: restic key remove");
    }
    return credentials(next);
  }
}
