package org.personalcontainers.manager.workload.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.api.workload.SourceList.State;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.project.ComposeProject;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.deploy.StackHistoryView;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * One poll of a source. Each stack has its own result, so a broken one holds up no other.
 *
 * @param source as it was stored when the poll began
 * @param deployments held while a commit is loaded, because the heap has no room for the files of
 *     several
 */
record SourcePoll(ApiContext context, SourceRecord source, GitClone git, Lock deployments) {
  private static final int MAX_STACKS = 100;
  private static final int MAX_MESSAGE_LENGTH = 600;

  private static final int MAX_LOADS = 2;

  /** Returns false if the repository cannot be read. */
  boolean run(boolean hasSpecChanged) throws InterruptedException {
    String knownHosts = source.access().knownHosts();
    try {
      GitClone.Fetched head = git.fetch(source.settings(), source.access(), source.isForced());
      knownHosts = head.knownHosts();
      apply(head.commit(), hasSpecChanged);
      finish(Optional.of(head.commit()), Optional.empty(), knownHosts);
      return true;
    } catch (InvalidValueException e) {
      finish(
          source.status().commit(),
          Optional.of(new SourceList.Problem(e.problem(), e.remedy())),
          knownHosts);
      return true;
    } catch (IOException | UncheckedIOException e) {
      String access =
          source.settings().url().isHttps()
              ? "the login"
              : "that the repository has the key from pcctl source ls";
      finish(
          source.status().commit(),
          Optional.of(
              new SourceList.Problem(
                  "cannot read " + source.settings().url() + ": " + e.getMessage(),
                  "check the server, the URL, the branch, and %s; then run: pcctl source sync %s"
                      .formatted(access, source.name()))),
          knownHosts);
      return false;
    }
  }

  private void apply(String commit, boolean hasSpecChanged)
      throws IOException, InterruptedException {
    Optional<String> last = source.status().commit();
    boolean isNew = !last.equals(Optional.of(commit));
    if (isNew && last.isPresent() && !source.isForced() && !git.contains(last.get())) {
      throw new InvalidValueException(
          "the branch was rewritten: its commit %s does not follow %s"
              .formatted(SourceList.shortCommit(commit), SourceList.shortCommit(last.get())),
          "if that is intended, run: pcctl source sync " + source.name() + " --force");
    }
    Predicate<String> isDue =
        name ->
            isNew
                || hasSpecChanged
                || source.request().isPresent()
                || source.stack(name).filter(SourcePoll::isRetried).isPresent();
    if (!isNew
        && source.request().isEmpty()
        && source.status().stacks().keySet().stream().noneMatch(isDue)) {
      return;
    }
    deployments.lockInterruptibly();
    try {
      load(commit, isDue);
    } finally {
      deployments.unlock();
    }
  }

  /** Runs with the lock, so that only the source that stopped the leader has an unfinished load. */
  private void load(String commit, Predicate<String> isDue)
      throws IOException, InterruptedException {
    int loads = source.unfinishedLoads(commit);
    if (loads >= MAX_LOADS) {
      throw new InvalidValueException(
          "commit %s is skipped, because the leader stopped twice while it loaded that commit"
              .formatted(SourceList.shortCommit(commit)),
          "push another commit; or, to try this one again, run: pcctl source sync "
              + source.name());
    }
    // Later polls of the same leader are not recorded, so that an idle cluster writes nothing.
    if (loads > 0 || !git.hasLoaded(commit)) {
      setLoading(Optional.of(new SourceRecord.Loading(commit, loads + 1)));
    }
    try {
      syncAll(commit, isDue);
    } catch (InvalidValueException | IOException | UncheckedIOException e) {
      finishLoading(commit);
      throw e;
    }
    finishLoading(commit);
  }

  private void finishLoading(String commit) {
    git.markLoaded(commit);
    setLoading(Optional.empty());
  }

  private void setLoading(Optional<SourceRecord.Loading> loading) {
    SourceRecord.update(context, source.name(), it -> it.withLoading(loading));
  }

  private void syncAll(String commit, Predicate<String> isDue)
      throws IOException, InterruptedException {
    SortedMap<String, String> composeFiles = composeFiles(commit);
    for (var directory : composeFiles.entrySet()) {
      if (isDue.test(directory.getKey())) {
        sync(directory.getKey(), directory.getValue(), commit);
      }
    }
    source
        .status()
        .stacks()
        .forEach((name, stack) -> {
          if (!composeFiles.containsKey(name) && stack.state() != State.MISSING) {
            replace(name, Optional.of(stack), missing(name, stack, commit));
          }
        });
  }

  /** The cause can be in the cluster, such as a secret that is not set yet. */
  private static boolean isRetried(SourceList.Stack stack) {
    return stack.attempt().isEmpty()
        && stack.state().isAttached()
        && stack.state() != State.MISSING;
  }

  private LocalFilePath root() {
    return LocalFilePath.of(source.settings().path().orElse("."));
  }

  /** Returns the name of the compose file in each directory that has one. */
  private SortedMap<String, String> composeFiles(String commit) throws IOException {
    Optional<GitClone.Entry> root =
        new CommitFiles(git, commit).find(root()).filter(GitClone.Entry::isDirectory);
    SortedMap<String, String> found =
        root.isPresent()
            ? git.findInSubdirectories(root.get(), ComposeProject.FILE_NAMES)
            : new TreeMap<>();
    found.keySet().removeIf(name -> !name.matches("[^.\\p{C}]\\P{C}{0,99}"));
    if ((found.isEmpty() && source.status().stacks().isEmpty()) || found.size() > MAX_STACKS) {
      throw new InvalidValueException(
          "commit %s has %d files like %s"
              .formatted(
                  SourceList.shortCommit(commit),
                  found.size(),
                  LocalFilePath.of(root() + "/STACK/compose.yml")),
          "use 1 to "
              + MAX_STACKS
              + " directories, one for each stack; to choose their parent, add the source again with --path");
    }
    return found;
  }

  private void sync(String directory, String composeFile, String commit)
      throws InterruptedException {
    SourceRecord current = SourceRecord.require(context.cluster().documents(), source.name());
    Optional<SourceList.Stack> before = current.stack(directory);
    if (!current.settings().equals(source.settings())
        || before.filter(it -> it.state() == State.DETACHED).isPresent()) {
      return;
    }
    SourceList.Stack waiting = SourceList.Stack.of(State.WAITING, commit);
    SourceList.Stack after;
    try {
      SourceStackDeployer deployer =
          new SourceStackDeployer(context, source, new StackName(directory));
      if (before.isEmpty() && deployer.isUnused()) {
        // Stored first, so that the next leader knows whose stack it is.
        replace(directory, before, Optional.of(waiting));
        before = Optional.of(waiting);
      }
      after =
          before.filter(it -> it.state().isAttached()).isPresent()
              ? deployer.deploy(
                  before.orElseThrow(), commit, load(deployer.name(), composeFile, commit))
              : waiting.with(
                  State.CONFLICT,
                  "a stack with this name is not from this source",
                  "to ignore the directory, use pcctl source detach; to deploy it over that stack, run: pcctl source attach "
                      + source.name()
                      + " "
                      + directory);
    } catch (InvalidValueException e) {
      after = waiting.with(State.REJECTED, oneLine(e.problem()), e.remedy());
    } catch (UncheckedIOException e) {
      after =
          waiting.with(
              State.REJECTED,
              "cannot read its files: " + e.getMessage(),
              "check the files; the next poll tries again");
    } catch (ApiException e) {
      ApiError error = e.error();
      after =
          error.code() == ErrorCode.NO_LEADER
              ? waiting
              : waiting.with(
                  State.REJECTED,
                  oneLine(
                      error.problems().isEmpty()
                          ? error.message()
                          : String.join("; ", error.problems())),
                  remedy(error));
    }
    replace(directory, before, Optional.of(after));
  }

  private DeployStackRequest load(StackName name, String composeFile, String commit) {
    VariableValues known =
        new VariableValues(new StackHistoryView(context, name).source().settings());
    return new SourceStackLoader(
            new CommitFiles(git, commit), LocalFilePath.of(root() + "/" + name), known)
        .load(composeFile);
  }

  private String remedy(ApiError error) {
    if (error.code() == ErrorCode.FORBIDDEN
        && !error.problems().isEmpty()
        && !source.settings().admin()) {
      return "change the file, or give the source more rights: run pcctl source add again with --allow KIND=NAME or --admin";
    }
    return error.remedy().isEmpty() || error.locations().isPresent()
        ? "fix the cause; the next poll tries again"
        : error.remedy();
  }

  private static String oneLine(String text) {
    return text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH))
        .replaceAll("\\p{C}+", "; ");
  }

  private Optional<SourceList.Stack> missing(
      String directory, SourceList.Stack before, String commit) {
    return InvalidValueException.ifValid(() -> new StackName(directory))
        .filter(name ->
            before.state().isAttached()
                && new StackStateLookup(context, name).currentContent().isPresent())
        .map(name ->
            SourceList.Stack.of(State.MISSING, commit)
                .with(
                    State.MISSING,
                    "its directory is gone, and nothing was removed",
                    "restore the directory; or, to remove the stack, run: pcctl source detach %s %s && pcctl stack rm %2$s"
                        .formatted(source.name(), name)));
  }

  /** Updates the stacks whose deployment has not passed its health check. It runs no git. */
  void followDeployments() {
    source
        .status()
        .stacks()
        .forEach((name, stack) -> {
          if (stack.state() == State.DEPLOYING || stack.state() == State.FAILED) {
            replace(
                name,
                Optional.of(stack),
                Optional.of(
                    new SourceStackDeployer(context, source, new StackName(name)).follow(stack)));
          }
        });
  }

  /** Does nothing if an admin has attached or detached the stack in the meantime. */
  private void replace(
      String directory, Optional<SourceList.Stack> before, Optional<SourceList.Stack> after) {
    SourceRecord.update(
        context,
        source.name(),
        it -> it.stack(directory).equals(before) ? it.withStack(directory, after) : it);
  }

  /** A request that arrived during the poll gets its own poll. */
  private void finish(
      Optional<String> commit, Optional<SourceList.Problem> problem, String knownHosts) {
    SourceRecord.update(
        context,
        source.name(),
        it ->
            !it.request().equals(source.request())
                ? it
                : new SourceRecord(
                    it.name(),
                    it.settings(),
                    new SourceRecord.Access(
                        it.access().login(), it.access().ca(), it.access().key(), knownHosts),
                    new SourceList.Status(commit, problem, it.status().stacks()),
                    Optional.empty(),
                    it.loading()));
  }
}
