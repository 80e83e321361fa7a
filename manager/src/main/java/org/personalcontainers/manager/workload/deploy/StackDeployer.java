package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.DeploymentSummary;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.workload.check.DeploymentChecks;
import org.personalcontainers.manager.workload.check.DeploymentInput;
import org.personalcontainers.manager.workload.check.SubmittedFile;
import org.personalcontainers.manager.workload.image.ImageLookup;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.DeploymentSummarizer;
import org.personalcontainers.manager.workload.stack.IngressNetworkAssignments;
import org.personalcontainers.manager.workload.stack.MountStorageView;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * Deploys one stack in five stages:
 *
 * <ol>
 *   <li>parse: {@link RevisionBuilder} turns the file into a revision.
 *   <li>authorize: {@link StackAuthorizer} decides whether the caller can run it.
 *   <li>check: {@link DeploymentChecks} compares it with the cluster and the other stacks.
 *   <li>plan: {@link DeploymentPlan} lists what changes. A dry run ends here.
 *   <li>store: {@link DeploymentWriter} commits it, and the reconciler then sends it to swarm.
 * </ol>
 */
public record StackDeployer(ApiContext context, StackName name) {
  /**
   * Deploys a compose file.
   *
   * @param setsEmail whether the caller sets ingress.email after the deployment
   * @param precondition the caller's own condition, which can throw an {@link ApiException}
   */
  public DeployStackResult deploy(
      DeployStackRequest request,
      Optional<StackEdit> edit,
      boolean setsEmail,
      Consumer<StackRevision> precondition,
      RequestContext apiRequest)
      throws InterruptedException {
    context.lastPass();
    DeployRequestParser.Parsed parsed =
        new RevisionBuilder(context, name, apiRequest).parse(request, edit);
    SubmittedFile file =
        new SubmittedFile(
            context, apiRequest.caller(), request.file(), parsed.compose(), setsEmail);
    try {
      DeploymentInput input = authorize(parsed.revision(), apiRequest);
      List<String> warnings = check(input, Optional.of(file), parsed.warnings());
      precondition.accept(input.revision());
      DeploymentPlan plan = DeploymentPlan.of(context, input, warnings, apiRequest);
      StackData before = new StackData(context.state(), input.repository());
      DeployStackResult result = store(plan, parsed.files(), apiRequest);
      return withDetails(result, parsed, input.cluster(), before, apiRequest);
    } catch (ApiException e) {
      if (new IngressNetworkAssignments(StackRepository.of(context))
          .isTaken(name, parsed.revision().stack())) {
        // This ends, because another stack has taken a network before each repetition.
        return deploy(request, edit, setsEmail, precondition, apiRequest);
      }
      throw e;
    }
  }

  /**
   * Deploys a revision that was derived from a stored one, such as a rollback or a restart.
   *
   * @param files the documents that must be stored before the revision
   * @param notices the caller's own warnings
   */
  DeployStackResult redeploy(
      StackRevision revision,
      Map<DocumentName, String> files,
      List<String> notices,
      RequestContext apiRequest)
      throws InterruptedException {
    DeploymentInput input = authorize(revision, apiRequest);
    List<String> warnings = check(input, Optional.empty(), notices);
    DeploymentPlan plan = DeploymentPlan.of(context, input, warnings, apiRequest);
    return store(plan, files, apiRequest);
  }

  /** Looks up the images only after the authorization, because that contacts registries. */
  private DeploymentInput authorize(StackRevision revision, RequestContext apiRequest) {
    StackRevision marked = new RevisionBuilder(context, name, apiRequest).withMarkers(revision);
    StackAuthorizer.of(context, apiRequest).checkRevision(name, marked);
    StackRevision complete =
        marked.withUsedImageDetails(new ImageLookup(context, name).complete(marked));
    return DeploymentInput.of(context, StackRepository.of(context), name, complete);
  }

  private static List<String> check(
      DeploymentInput input, Optional<SubmittedFile> file, List<String> earlier) {
    List<String> warnings = new ArrayList<>(earlier);
    warnings.addAll(DeploymentChecks.checkRevision(input));
    file.ifPresent(it -> warnings.addAll(DeploymentChecks.checkFile(input, it)));
    return warnings;
  }

  private DeployStackResult store(
      DeploymentPlan plan, Map<DocumentName, String> files, RequestContext apiRequest)
      throws InterruptedException {
    return plan.isUnchanged() || apiRequest.isDryRun()
        ? plan.preview()
        : new DeploymentWriter(context, name).store(plan, files, apiRequest);
  }

  /** Adds the storage of each mount, the summary, and the passwords that were generated. */
  private DeployStackResult withDetails(
      DeployStackResult result,
      DeployRequestParser.Parsed parsed,
      PlanningInput cluster,
      StackData data,
      RequestContext apiRequest) {
    List<MountStorage> storage = new MountStorageView(cluster, name).of(parsed.revision());
    DeploymentSummary summary =
        new DeploymentSummarizer(cluster, data, name, parsed.revision()).summarize(storage);
    DeployStackResult detailed = result.withStorage(storage, summary);
    if (apiRequest.isDryRun()) {
      return detailed.withMounts(parsed.mounts());
    }
    return result.outcome() == Outcome.CHANGED
        ? detailed.withPasswords(parsed.generated())
        : detailed;
  }
}
