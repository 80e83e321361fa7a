package org.personalcontainers.manager.workload.source;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.api.workload.SourceList.State;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.deploy.FormValues;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.SourceRecord;

/** Adds, changes and removes Git sources. {@link SourceController} does the polling. */
public record SourceService(ApiContext context) {
  private static final int MAX_SOURCES = 16;

  public SourceList list() {
    context.state();
    return new SourceList(
        SourceRecord.all(context.cluster().documents()).stream()
            .map(SourceRecord::summary)
            .toList());
  }

  public SourceList.Source set(
      RequestContext request, SourceName name, SourceList.SetRequest body) {
    context.lastPass();
    validate(body);
    SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
    Optional<SourceRecord> old = SourceRecord.find(documents, name);
    if (old.isEmpty() && SourceRecord.documents(documents).size() >= MAX_SOURCES) {
      throw ApiException.conflict(
          "too many sources (the limit is " + MAX_SOURCES + ")",
          "to remove one, run: pcctl source rm NAME");
    }
    SourceList.Settings settings = body.settings();
    Optional<SourceRecord> sameUrl = old.filter(it -> it.settings().url().equals(settings.url()));
    var access =
        new SourceRecord.Access(
            body.login().or(() -> sameUrl.flatMap(it -> it.access().login())),
            body.ca().or(() -> sameUrl.flatMap(it -> it.access().ca())),
            settings.url().isHttps() || request.isDryRun()
                ? Optional.empty()
                : Optional.of(
                    old.flatMap(it -> it.access().key()).orElseGet(() -> generateKey(name))),
            "");
    var status =
        new SourceList.Status(
            sameUrl
                .filter(it -> it.settings().branch().equals(settings.branch()))
                .flatMap(it -> it.status().commit()),
            Optional.empty(),
            old.map(it -> it.status().stacks()).orElseGet(TreeMap::new));
    SourceRecord source =
        new SourceRecord(name, settings, access, status, Optional.empty(), Optional.empty())
            .withRequest(false);
    if (!request.isDryRun()) {
      context.write(source.write(documents));
    }
    recordEvent(
        request,
        EventType.SOURCE_CHANGED,
        name,
        "source %s follows %s with %s rights"
            .formatted(name, settings.url(), settings.admin() ? "an admin's" : "a deployer's"));
    return source.summary();
  }

  private static void validate(SourceList.SetRequest body) {
    SourceList.Settings settings = body.settings();
    if (settings.branch().filter(it -> !it.matches("\\w[\\w./+-]{0,199}")).isPresent()) {
      throw ApiException.unprocessable("branch: invalid name", "use a name such as main");
    }
    if (settings
        .path()
        .filter(it -> FormValues.field("path", () -> LocalFilePath.of(it)).isOutside())
        .isPresent()) {
      throw ApiException.unprocessable(
          "path: it is outside the repository", "use a relative path, such as stacks");
    }
    if (!settings.url().isHttps() && (body.login().isPresent() || body.ca().isPresent())) {
      throw ApiException.unprocessable(
          "a password and a CA apply only to HTTPS",
          "omit them; for SSH, the cluster generates a key");
    }
  }

  private SourceRecord.DeployKey generateKey(SourceName name) {
    try {
      return GitClone.generateKey(
          new ProcessCommandRunner(List.of()), name + "@" + context.state().spec().cluster());
    } catch (IOException e) {
      throw ApiException.unavailable(
          "cannot generate an SSH key: " + e.getMessage(),
          "install openssh-client on the managers");
    }
  }

  public SourceList.Source sync(RequestContext request, SourceName name, boolean force) {
    if (force) {
      request.caller().require(UserRole.ADMIN, "a forced poll");
    }
    if (context.state().spec().isPaused()) {
      throw ApiException.conflict(
          "a restored cluster does not poll until it is resumed", "run: pcctl cluster resume");
    }
    return change(request, name, it -> it.withRequest(force));
  }

  public SourceList.Source attach(RequestContext request, SourceName name, StackName stack)
      throws InterruptedException {
    SourceRecord source = SourceRecord.require(context.cluster().documents(), name);
    var waiting = SourceList.Stack.of(State.WAITING, requireDirectory(source, stack).commit());
    if (source.stack(stack.value()).filter(it -> it.state().isAttached()).isEmpty()) {
      requireDetached(stack);
    }
    if (!source.settings().admin()) {
      new StackOwnership(context, stack).transfer(Optional.of(source.owner()), request);
    }
    SourceList.Source result =
        change(
            request,
            name,
            it -> it.withStack(stack.value(), Optional.of(waiting)).withRequest(false));
    recordEvent(request, EventType.SOURCE_CHANGED, name, "attached stack " + stack);
    return result;
  }

  public SourceList.Source detach(RequestContext request, SourceName name, StackName stack)
      throws InterruptedException {
    SourceList.Source result =
        change(
            request,
            name,
            it ->
                it.withStack(
                    stack.value(),
                    Optional.of(
                        SourceList.Stack.of(
                            State.DETACHED, requireDirectory(it, stack).commit()))));
    release(request, name, stack::equals);
    recordEvent(request, EventType.SOURCE_CHANGED, name, "detached stack " + stack);
    return result;
  }

  public NoBody remove(RequestContext request, SourceName name) throws InterruptedException {
    context.lastPass();
    SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
    DocumentName document = SourceRecord.document(SourceRecord.require(documents, name).name());
    if (!request.isDryRun()) {
      context.write(
          new DocumentWrite.Delete(document, DocumentWrite.revisionIn(documents, document)));
    }
    release(request, name, _ -> true);
    recordEvent(request, EventType.SOURCE_REMOVED, name, "removed source " + name);
    return NoBody.INSTANCE;
  }

  /** Throws if a source deploys the stack. */
  public void requireDetached(StackName stack) {
    Optional<SourceName> source =
        SourceRecord.of(context.cluster().documents(), stack).map(SourceRecord::name);
    if (source.isPresent()) {
      throw ApiException.conflict(
          "stack \"%s\" is deployed from Git by source \"%s\"".formatted(stack, source.get()),
          "change it in the repository, or first run: pcctl source detach "
              + source.get()
              + " "
              + stack);
    }
  }

  /** Gives stacks of the source to the admins. */
  private void release(RequestContext request, SourceName name, Predicate<StackName> selected)
      throws InterruptedException {
    for (var owned : StackOwnership.read(context.cluster().documents()).owners().entrySet()) {
      if (owned.getValue().value().equals(name.actor()) && selected.test(owned.getKey())) {
        new StackOwnership(context, owned.getKey()).transfer(Optional.empty(), request);
      }
    }
  }

  private static SourceList.Stack requireDirectory(SourceRecord source, StackName stack) {
    return source
        .stack(stack.value())
        .orElseThrow(() ->
            ApiException.notFound(
                "source \"%s\" has no directory \"%s\"".formatted(source.name(), stack),
                "to list its stacks, run: pcctl source ls"));
  }

  private SourceList.Source change(
      RequestContext request, SourceName name, UnaryOperator<SourceRecord> change) {
    context.lastPass();
    return (request.isDryRun()
            ? change.apply(SourceRecord.require(context.cluster().documents(), name))
            : SourceRecord.update(context, name, change))
        .summary();
  }

  private void recordEvent(
      RequestContext request, EventType type, SourceName name, String message) {
    if (!request.isDryRun()) {
      context.recordEvent(request, type, EventSubject.Kind.SOURCE.named(name), message);
    }
  }
}
