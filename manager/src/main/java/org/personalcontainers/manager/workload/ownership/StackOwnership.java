package org.personalcontainers.manager.workload.ownership;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.StackOwners;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Changes the owner of one stack name. The owners of all stacks are stored in one document. */
public record StackOwnership(ApiContext context, StackName name) {
  public static final DocumentName DOCUMENT = new DocumentName("stack-owners");
  private static final JsonCodec<StackOwners> CODEC = JsonCodec.stored(StackOwners.class);
  private static final int MAX_ENTRIES = 1000;

  public static StackOwners read(SortedMap<DocumentName, StoredDocument> documents) {
    return Optional.ofNullable(documents.get(DOCUMENT))
        .map(document -> CODEC.read(document.content().bytes()))
        .orElseGet(() -> new StackOwners(new TreeMap<>()));
  }

  /** Gives an unused name to a deployer. Does nothing for an admin, or if the name has an owner. */
  public void claim(RequestContext request, BindSourceUploads uploads) throws InterruptedException {
    Caller caller = request.caller();
    if (caller.role() == UserRole.ADMIN
        || read(context.cluster().documents()).of(name).isPresent()) {
      return;
    }
    Stream<String> volumes =
        context.dockerVolumes(context.lastPass().input(), false).values().stream()
            .flatMap(node -> node.volumes().stream().map(DockerVolumes.Volume::name));
    Stream<String> pinned =
        new VolumePins(context.cluster().documents())
            .entries().stream().map(VolumePins.Entry::volume);
    if (Stream.concat(volumes, pinned).anyMatch(volume -> volume.startsWith(name + "_"))
        || LocalBindPlan.directory(context.state().spec(), name)
            .filter(uploads::exists)
            .isPresent()) {
      throw StackAuthorizer.notOwner(caller, name);
    }
    transfer(caller.user(), request);
  }

  /** Gives the stack to a user, or to the admins if the owner is empty. */
  public StackOwners transfer(Optional<UserName> owner, RequestContext request)
      throws InterruptedException {
    context.lastPass();
    check(owner, request);
    if (!request.isDryRun()) {
      context.changeReadingStore(state -> {
        check(owner, request);
        long revision = DocumentWrite.revisionIn(context.cluster().documents(), DOCUMENT);
        DocumentContent content = DocumentContent.of(CODEC.write(with(owner)));
        return new Proposal.Accepted(
            state, List.of(new DocumentWrite.Put(DOCUMENT, revision, content)));
      });
      context.recordEvent(
          request,
          EventType.STACK_OWNER_CHANGED,
          EventSubject.Kind.STACK.named(name),
          "gave stack " + name + " to " + StackAuthorizer.describe(owner));
    }
    return with(owner);
  }

  /** Runs again on the reconciler thread, so that no deployment can interleave. */
  private void check(Optional<UserName> owner, RequestContext request) {
    owner.ifPresent(user -> StackAuthorizer.of(context, request).checkTransfer(name, user));
  }

  private StackOwners with(Optional<UserName> owner) {
    SortedMap<StackName, UserName> all =
        new TreeMap<>(read(context.cluster().documents()).owners());
    all.compute(name, (_, _) -> owner.orElse(null));
    if (all.size() > MAX_ENTRIES) {
      throw ApiException.conflict(
          "too many stack names have an owner (the limit is " + MAX_ENTRIES + ")",
          "to release a name, an admin can run: pcctl stack owner STACK --none");
    }
    return new StackOwners(all);
  }
}
