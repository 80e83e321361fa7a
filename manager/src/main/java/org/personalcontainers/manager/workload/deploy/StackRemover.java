package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.stack.StackFileWriter;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Removes a stack and its revisions, and keeps its data. */
public record StackRemover(ApiContext context, StackName name, StackStateLookup lookup) {
  public StackRemover(ApiContext context, StackName name) {
    this(context, name, new StackStateLookup(context, name));
  }

  /** Removes the stack. Stacks deployed outside of pcctl are rejected. */
  public DeployStackResult remove(RequestContext apiRequest) throws InterruptedException {
    context.lastPass();
    if (lookup.currentContent().isEmpty()
        && lookup.observed().filter(StackStatus::isManaged).isEmpty()) {
      throw lookup.notManaged();
    }
    List<DeployStackResult.Service> services = removedServices();
    ContentHash content = lookup.currentContent().orElse(ContentHash.of(new byte[0]));
    List<String> warnings = new ArrayList<>(stillInSpecWarnings());
    warnings.addAll(
        ImageVolumeCheck.of(context, name, lookup.effectiveRevision()).removalWarnings());
    RetainedDataWarnings data = new RetainedDataWarnings(context.state().spec());
    Optional<StackRevision> withData =
        lookup.currentRevision().filter(last -> !data.of(last).isEmpty());
    withData.map(data::of).ifPresent(warnings::addAll);
    List<DocumentWrite> passwords =
        withData
            .map(last -> new StackPasswords(StackRepository.of(context), name).retain(last))
            .orElse(List.of());
    if (withData.isPresent()
        && !new StackPasswords(StackRepository.of(context), name).of(withData).isEmpty()) {
      warnings.add("the stack's passwords are kept too, so that a new deployment can use the data");
    }
    if (apiRequest.isDryRun()) {
      return new DeployStackResult(name, Outcome.DRY_RUN, content, services, warnings);
    }
    context.changeReadingStore(state ->
        new Proposal.Accepted(
            state.withStacks(lookup.with(state.stacks(), new DesiredStack.Removed())),
            Stream.concat(
                    StackRepository.of(context).deleteRevisions(name).stream(), passwords.stream())
                .toList()));
    new StackFileWriter(context).cleanUp();
    return new DeployStackResult(name, Outcome.CHANGED, content, services, warnings);
  }

  /**
   * Lists the stored services if none is running, so that the user still has to confirm deleting
   * the stored revisions.
   */
  private List<DeployStackResult.Service> removedServices() {
    List<DeployStackResult.Service> observed = lookup.allServices(DeployStackResult.Kind.REMOVE);
    return observed.isEmpty()
        ? lookup.currentRevision().stream()
            .flatMap(revision -> revision.services().keySet().stream())
            .map(service -> new DeployStackResult.Service(service, DeployStackResult.Kind.REMOVE))
            .toList()
        : observed;
  }

  private List<String> stillInSpecWarnings() {
    return context.state().spec().stacks().containsKey(name)
        ? List.of(
            "the stack is still listed in cluster.yml; to remove it there, run: pcctl cluster edit")
        : List.of();
  }
}
