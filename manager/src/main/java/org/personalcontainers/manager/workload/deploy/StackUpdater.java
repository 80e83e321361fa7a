package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.DeploymentSummary;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.SecretReferences;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.ServiceFieldDiff;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.SourceName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.manager.workload.check.ExternalResourceCheck;
import org.personalcontainers.manager.workload.check.HostAccessCheck;
import org.personalcontainers.manager.workload.check.IngressStackCheck;
import org.personalcontainers.manager.workload.check.InternalIngressCheck;
import org.personalcontainers.manager.workload.check.IsolationWarnings;
import org.personalcontainers.manager.workload.check.LoginCheck;
import org.personalcontainers.manager.workload.check.NetworkChangeWarnings;
import org.personalcontainers.manager.workload.check.PublishedPortCheck;
import org.personalcontainers.manager.workload.check.RetainedDataWarnings;
import org.personalcontainers.manager.workload.check.TraefikNameCheck;
import org.personalcontainers.manager.workload.check.VolumeLocationCheck;
import org.personalcontainers.manager.workload.check.VolumePlacement;
import org.personalcontainers.manager.workload.image.ImageLookup;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.image.RequiredPulls;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.DeploymentSummarizer;
import org.personalcontainers.manager.workload.stack.IngressNetworkAssignments;
import org.personalcontainers.manager.workload.stack.ManualScale;
import org.personalcontainers.manager.workload.stack.MountStorageView;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackFileWriter;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Deploys, rolls back and removes one stack. */
public record StackUpdater(ApiContext context, StackName name, StackStateLookup lookup) {
  public StackUpdater(ApiContext context, StackName name) {
    this(context, name, new StackStateLookup(context, name));
  }

  /**
   * Deploys a compose file.
   *
   * @param setsEmail whether the caller sets ingress.email after the deployment
   * @param check can refuse the new revision by throwing an {@link ApiException}
   */
  public DeployStackResult deploy(
      DeployStackRequest request,
      Optional<StackEdit> edit,
      boolean setsEmail,
      Consumer<StackRevision> check,
      RequestContext apiRequest)
      throws InterruptedException {
    context.lastPass();
    DeployRequestParser parser = parser(request, apiRequest);
    DeployRequestParser.Parsed parsed =
        parser.parse(request, context.state().spec(), context.attribution(apiRequest), edit);
    try {
      // The lookup contacts the registries that the file names, so the file is authorized first.
      validate(parsed.revision(), apiRequest);
      ImageVolumeCheck volumes = ImageVolumeCheck.of(context, name, effectiveRevision());
      StackImages images =
          volumes.withFoundPaths(
              new ImageLookup(context, name).forFile(parsed.revision(), effectiveRevision()),
              parsed.revision());
      if (!images.equals(parser.images())) {
        parsed =
            parser
                .with(images, volumes.pins())
                .parse(request, context.state().spec(), context.attribution(apiRequest), edit);
      }
      return deploy(request, parsed, edit, setsEmail, check, apiRequest);
    } catch (ApiException e) {
      if (new IngressNetworkAssignments(StackRepository.of(context))
          .isTaken(name, parsed.revision().stack())) {
        // This ends, because another stack has taken a network before each repetition.
        return deploy(request, edit, setsEmail, check, apiRequest);
      }
      throw e;
    }
  }

  private DeployStackResult deploy(
      DeployStackRequest request,
      DeployRequestParser.Parsed parsed,
      Optional<StackEdit> edit,
      boolean setsEmail,
      Consumer<StackRevision> check,
      RequestContext apiRequest)
      throws InterruptedException {
    StackRevisionRetention.of(context, context.state(), name).checkQuota(parsed.revision());
    List<String> warnings = warnings(request, parsed, setsEmail, apiRequest);
    // The file of an app is generated, so it has the updated image unless the user named another.
    Map<ServiceName, ServiceOverride> updated =
        effectiveRevision()
            .filter(_ -> !request.isApp())
            .map(running -> running.updatedImagesFor(parsed.revision()))
            .orElseGet(TreeMap::new);
    updated.forEach((service, change) ->
        warnings.add(
            "service %s keeps its updated image %s; to use the image in the file, turn off its automatic updates"
                .formatted(service, change.image().orElseThrow().replaceFirst("@.*", ""))));
    StackRevision revision =
        edit.map(base -> base.complete(parsed.revision()))
            .orElse(parsed.revision())
            .withOverrides(updated)
            .withImageDetailsOf(parsed.revision())
            .withCause(apiRequest.cause().orElse(parsed.revision().cause()));
    validate(revision, apiRequest);
    PublishedPortCheck.validate(
        parsed.ports(),
        currentRevision(),
        new TraefikNameCheck(context.state(), StackRepository.of(context), name, List.of())
            ::others);
    warnings.addAll(new HostAccessCheck(context, name, revision.stack()).checkNodes());
    check.accept(revision);
    PlanningInput input = context.planningInput(context.state());
    List<MountStorage> storage = new MountStorageView(input, name).of(revision);
    DeploymentSummary summary =
        new DeploymentSummarizer(
                input, new StackData(context.state(), StackRepository.of(context)), name, revision)
            .summarize(storage);
    if (apiRequest.isDryRun()) {
      return submit(revision, warnings, apiRequest)
          .withMounts(parsed.mounts())
          .withStorage(storage, summary);
    }
    DeployStackResult result =
        new StackFileWriter(context)
            .commitWith(parsed.files(), () -> submit(revision, warnings, apiRequest))
            .withStorage(storage, summary);
    return result.outcome() == Outcome.CHANGED ? result.withPasswords(parsed.generated()) : result;
  }

  private List<String> warnings(
      DeployStackRequest request,
      DeployRequestParser.Parsed parsed,
      boolean setsEmail,
      RequestContext apiRequest) {
    List<String> warnings = new ArrayList<>(parsed.warnings());
    warnings.addAll(
        new ExternalResourceCheck(context).validate(request.file(), parsed.externals()));
    warnings.addAll(setsEmail ? List.of() : missingEmailWarnings(parsed.hostNames()));
    warnings.addAll(missingIngressWarnings(parsed.hostNames()));
    warnings.addAll(
        new InternalIngressCheck(context.state().spec().ingress())
            .validate(name, parsed.revision()));
    LoginCheck login = new LoginCheck(context.state(), name);
    warnings.addAll(login.validate(parsed.revision()));
    warnings.addAll(login.joinedNetworks(parsed.externals(), StackRepository.of(context)));
    warnings.addAll(haproxyWarnings(parsed.revision()));
    warnings.addAll(networkWarnings(parsed.revision()));
    warnings.addAll(
        new IsolationWarnings(name, context.state().stacks())
            .of(currentRevision(), parsed.revision()));
    leftVolumes(parsed.revision())
        .forEach(source ->
            warnings.add(
                "the stack no longer uses the volume with the data of %s; to keep it, deploy with --storage %1$s"
                    .formatted(source)));
    StackOwnership.read(context.cluster().documents())
        .of(name)
        .filter(_ -> apiRequest.caller().role() == UserRole.ADMIN)
        .ifPresent(owner ->
            warnings.add(
                "the stack belongs to user " + owner + ", who can read its data and secrets"));
    return warnings;
  }

  /** Without a certificate, browsers show a warning whose cause is not obvious. */
  private List<String> missingEmailWarnings(SortedSet<CertificateDomain> names) {
    return names.isEmpty() || context.state().spec().ingress().email().isPresent()
        ? List.of()
        : List.of(
            "no certificate is ordered for "
                + names.first()
                + " because ingress.email is not set in cluster.yml; set it in the settings of the web UI, or with: pcctl cluster edit");
  }

  /** Only a warning, because the operator may run a different reverse proxy. */
  private List<String> missingIngressWarnings(SortedSet<CertificateDomain> names) {
    boolean hasIngress =
        StackCatalogue.INGRESS_STACKS.contains(name)
            || StackCatalogue.INGRESS_STACKS.stream()
                .anyMatch(context.state().stacks()::containsKey);
    return names.isEmpty() || hasIngress
        ? List.of()
        : List.of(
            names.first()
                + " is not reachable yet because the ingress (Traefik) is not deployed; to deploy"
                + " it, run: pcctl stack deploy core");
  }

  /** A deployment of HAProxy itself affects all running stacks. */
  private List<String> haproxyWarnings(StackRevision revision) {
    SortedMap<StackName, RenderedStack> affected = new TreeMap<>();
    if (name.equals(StackCatalogue.HAPROXY_STACK)) {
      affected.putAll(
          new TraefikNameCheck(context.state(), StackRepository.of(context), name, List.of())
              .others());
    } else if (context.state().stacks().get(StackCatalogue.HAPROXY_STACK)
        instanceof DesiredStack.Running) {
      affected.put(name, revision.stack());
    }
    return IngressStackCheck.haproxyWarnings(affected);
  }

  /** Services restart when a network definition changes, but the network itself stays the same. */
  private List<String> networkWarnings(StackRevision revision) {
    return currentRevision()
        .filter(_ -> lookup.observed().isPresent())
        .map(before -> new NetworkChangeWarnings(name, before).of(revision))
        .orElseGet(List::of);
  }

  private DeployRequestParser parser(DeployStackRequest request, RequestContext apiRequest) {
    // Reverting a commit must close what it has opened.
    List<VariableName> notKept =
        isSource(apiRequest)
            ? List.of(VariableName.LOGIN_EXEMPT, VariableName.LOGIN_HEADER, VariableName.NETWORKS)
            : List.of();
    Optional<StackRevision> current =
        currentRevision().map(it -> it.withValuesOf(notKept, VariableValues.NONE));
    VariableValues supplied =
        VariableValues.merge(
            new VariableValues(request.values()),
            current.map(StackRevision::settingValues).orElse(VariableValues.NONE));
    return new DeployRequestParser(
        StackRepository.of(context),
        name,
        specSettings()
            .withVariables(
                context.state().spec(), context.state().stacks(), name, request.text(), supplied),
        current,
        VolumePlacement.of(context, new BindSourceUploads(context)::isAbsent));
  }

  private static boolean isSource(RequestContext request) {
    return request.actor().startsWith(SourceName.ACTOR_PREFIX);
  }

  /** Redeploys the requested revision, or else the one before the current one. */
  public DeployStackResult rollback(RequestContext apiRequest) throws InterruptedException {
    context.lastPass();
    // Read first, so that any concurrent deployment is detected at commit time.
    int next = StackRepository.of(context).nextNumber(name);
    if (lookup.currentContent().isEmpty()) {
      throw notFound();
    }
    StackRevisionRetention retention = StackRevisionRetention.of(context, context.state(), name);
    StackRevision target =
        apiRequest
            .query(ApiParameters.STACK_REVISION)
            .map(this::revision)
            .or(() -> rollbackTarget(retention))
            .orElseThrow(() ->
                ApiException.conflict(
                    "stack \"" + name + "\" has no previous revision",
                    "to deploy another file, run: pcctl stack deploy FILE --name " + name));
    SortedSet<String> left = leftVolumes(target);
    if (!left.isEmpty()) {
      throw ApiException.conflict(
          "revision %d does not use the volume that now has the data of %s"
              .formatted(target.number(), left.first()),
          "deploy the file of that revision instead; to print it, run: pcctl stack show %s --revision %d"
              .formatted(name, target.number()));
    }
    // If only a secret caused the failure, the file is good and must stay a rollback target.
    int position = retention.hasSecretFailed() ? next : target.position();
    RestoredRevision restored = RestoredRevision.of(context, name, target);
    List<String> warnings = new ArrayList<>(restored.warnings());
    target
        .rollbackReason()
        .map(reason -> "revision " + target.number() + " was rolled back earlier: " + reason)
        .ifPresent(warnings::add);
    return submit(
        restored
            .revision()
            .redeployed(next, position, context.clock().instant(), apiRequest.actor())
            .withCause(StackRevision.CauseKind.ROLLBACK, "rollback to " + target.number()),
        restored.files(),
        warnings,
        apiRequest);
  }

  /** Returns the sources that the next revision would no longer keep on the cluster's storage. */
  private SortedSet<String> leftVolumes(StackRevision next) {
    SortedSet<String> left = new TreeSet<>();
    effectiveRevision()
        .ifPresent(current -> left.addAll(StorageChoices.of(current.values()).relocated()));
    left.removeAll(StorageChoices.of(next.values()).relocated());
    return left;
  }

  /** Stores the revision's large files first. */
  DeployStackResult submit(
      StackRevision revision,
      Map<DocumentName, String> files,
      List<String> warnings,
      RequestContext apiRequest)
      throws InterruptedException {
    return files.isEmpty() || apiRequest.isDryRun()
        ? submit(revision, warnings, apiRequest)
        : new StackFileWriter(context)
            .commitWith(files, () -> submit(revision, warnings, apiRequest));
  }

  /** Throws if the revision is not stored. */
  StackRevision revision(long number) {
    List<StackRevision> all = StackRepository.of(context).revisions(name);
    return all.stream()
        .filter(revision -> revision.number() == number)
        .findFirst()
        .orElseThrow(() ->
            ApiException.notFound(
                "stack \"%s\" has no revision %d; stored revisions: %s"
                    .formatted(
                        name,
                        number,
                        all.reversed().stream()
                            .map(stored -> String.valueOf(stored.number()))
                            .collect(Collectors.joining(", "))),
                "to list revisions, run: pcctl stack history " + name));
  }

  /**
   * Skips restarts, and revisions that were already rolled back. If a rollback failed, returns the
   * revision that is still running. After an automatic rollback, returns the restored revision, so
   * that a user who reacts to the same failure does not go back twice.
   */
  private Optional<StackRevision> rollbackTarget(StackRevisionRetention retention) {
    Optional<StackRevision> current = retention.current();
    boolean failed = hasDeployFailed(retention);
    int end = current.filter(_ -> !failed).map(StackRevision::position).orElse(Integer.MAX_VALUE);
    boolean isRestored =
        retention.desiredRunning().flatMap(DesiredStack.Running::rollback).isPresent();
    return stillRunning(retention)
        .or(() -> current.filter(_ -> isRestored))
        .or(() -> previous(current, end));
  }

  /** A restart takes the position of the revision that it restarted, which can be a rollback. */
  private Optional<StackRevision> previous(Optional<StackRevision> current, int position) {
    int end = position;
    for (StackRevision revision : StackRepository.of(context).distinctRevisions(name)) {
      if (revision.number() < end && revision.rollbackReason().isEmpty()) {
        if (current.filter(revision::runsLike).isEmpty()
            && current
                .filter(RestoredRevision.of(context, name, revision).revision()::runsLike)
                .isEmpty()) {
          return Optional.of(revision);
        }
        end = Math.min(end, revision.position());
      }
    }
    return Optional.empty();
  }

  private boolean hasDeployFailed(StackRevisionRetention retention) {
    return retention.hasFailed() || context.cluster().deployError(name).isPresent();
  }

  /**
   * Returns the revision that is still running after swarm rolled back, or Docker rejected, the
   * last deployment.
   */
  Optional<StackRevision> stillRunning() {
    return stillRunning(StackRevisionRetention.of(context, context.state(), name));
  }

  private Optional<StackRevision> stillRunning(StackRevisionRetention retention) {
    return hasDeployFailed(retention) ? retention.stillRunning() : Optional.empty();
  }

  /** Returns the current revision, or the one that still runs if the current one failed. */
  public Optional<StackRevision> effectiveRevision() {
    return stillRunning().or(this::currentRevision);
  }

  ApiException notManaged() {
    return lookup.observed().isEmpty() ? notFound() : deployedExternally();
  }

  private ApiException deployedExternally() {
    return ApiException.conflict(
        "stack \"" + name + "\" was not deployed with pcctl",
        "to remove it, run on a swarm manager: docker stack rm " + name);
  }

  private ApiException notFound() {
    return ApiException.notFound(
        "stack \"" + name + "\" not found", "to list stacks, run: pcctl stack ls");
  }

  /**
   * Every revision inherits the markers of the running one, because dropping a restart marker would
   * restart the service again. It also undoes manual scaling, as docker stack deploy does.
   */
  DeployStackResult submit(StackRevision revision, List<String> warnings, RequestContext apiRequest)
      throws InterruptedException {
    Map<ServiceName, ServiceOverride> markers = new TreeMap<>();
    effectiveRevision()
        .ifPresent(running ->
            running
                .overrides()
                .forEach((service, change) -> markers.put(service, change.markers())));
    List<String> allWarnings = new ArrayList<>(warnings);
    currentRevision()
        .flatMap(before -> LoginCheck.removalWarning(before.stack(), revision.stack()))
        .ifPresent(allWarnings::add);
    for (ManualScale scale : manualScales()) {
      markers.merge(
          scale.service(), ServiceOverride.ofRestore(revision.number()), ServiceOverride::after);
      allWarnings.add("service " + scale.describe() + "; this deployment replaces that change");
    }
    StackRevision next = revision.withOverrides(markers);
    // The lookup contacts the registries that the revision names.
    validate(next, apiRequest);
    return commit(
        next.withUsedImageDetails(new ImageLookup(context, name).complete(next)),
        allWarnings,
        apiRequest);
  }

  private List<ManualScale> manualScales() {
    Optional<DesiredStack.Running> desired = lookup.running();
    Optional<StackStatus> observed = lookup.observed();
    return desired.isEmpty() || observed.isEmpty()
        ? List.of()
        : currentRevision()
            .flatMap(current -> RenderedServices.parse(current.stack().compose()))
            .map(file -> ManualScale.find(desired.get(), file, observed.get()))
            .orElseGet(List::of);
  }

  private DeployStackResult commit(
      StackRevision revision, List<String> fileWarnings, RequestContext apiRequest)
      throws InterruptedException {
    boolean isImport = ComposeImport.requested(apiRequest).isPresent();
    if (!isImport) {
      new StackData(context.state(), StackRepository.of(context)).requireCompleteData(name);
    }
    SecretReferences.Resolved resolved = validate(revision, apiRequest);
    DesiredStack.Running desired =
        lookup.desired(resolved).withSettings(revision.specSettings().content());
    List<DeployStackResult.Service> services = withFields(lookup.changes(desired), revision);
    boolean same =
        lookup.running().filter(run -> isSame(run, desired)).isPresent()
            && services.isEmpty()
            && currentRevision().filter(current -> !hasSameSettings(current, revision)).isEmpty();
    List<String> warnings = new ArrayList<>(fileWarnings);
    ImageVolumeCheck volumes =
        ImageVolumeCheck.of(context, name, effectiveRevision().filter(_ -> !same));
    List<OperationTask.PullImages.Pull> pulls = new ArrayList<>();
    if (!same) {
      if (lookup.running().isPresent()) {
        pulls.addAll(new RequiredPulls(context, name, revision).find(apiRequest.isDryRun()));
      }
      warnings.addAll(volumes.validate(revision, apiRequest.cause().isPresent()));
    }
    if (same || apiRequest.isDryRun()) {
      Outcome outcome = same ? Outcome.UNCHANGED : Outcome.DRY_RUN;
      return new DeployStackResult(
          name, outcome, desired.content(), services, warnings, diff(revision));
    }
    lookup.checkObserved();
    boolean wantsBackup =
        !isImport && !apiRequest.isSet(ApiParameters.NO_BACKUP) && needsBackup(revision);
    // The database of a deployment that has not passed its health check may give no dump.
    boolean backsUp =
        wantsBackup && lookup.running().stream().allMatch(DesiredStack.Running::hasPassed);
    Optional<OperationTask> first =
        pulls.isEmpty()
            ? Optional.of(backupBefore(revision)).filter(_ -> backsUp)
            : Optional.of(new OperationTask.PullImages(name, pulls, backsUp, Optional.empty()));
    volumes.saveData(revision);
    Optional<OperationId> operation = store(revision, desired, first, apiRequest);
    if (wantsBackup && !backsUp) {
      warnings.add(
          reportSkippedBackup("its last deployment had not passed its health check", apiRequest));
    }
    return new DeployStackResult(name, Outcome.CHANGED, desired.content(), services, warnings)
        .withOperations(
            operation.filter(_ -> !pulls.isEmpty()), operation.filter(_ -> pulls.isEmpty()));
  }

  /** A plan that shows another path as temporary is stored, although no service changes. */
  private static boolean hasSameSettings(StackRevision current, StackRevision next) {
    return current.specSettings().variables().equals(next.specSettings().variables())
        && current.temporaryImageVolumes().containsAll(next.temporaryImageVolumes());
  }

  /**
   * Deploys the revision, or stores it as pending.
   *
   * @param first the work that must come before the deployment
   * @return the operation that does that work
   */
  private Optional<OperationId> store(
      StackRevision revision,
      DesiredStack.Running desired,
      Optional<OperationTask> first,
      RequestContext apiRequest)
      throws InterruptedException {
    AtomicReference<Optional<OperationId>> started = new AtomicReference<>(Optional.empty());
    context.changeReadingStore(state -> {
      Proposal deployment = proposal(state, revision, desired, apiRequest);
      if (first.isEmpty() || deployment instanceof Proposal.Rejected) {
        return deployment;
      }
      started.set(Optional.of(state.ledger().operations().nextId()));
      return new Proposal.Accepted(
          state.withStarted(
              first.get(), context.attribution(apiRequest).by(), context.clock().instant()),
          pendingWrites(authorize(revision, apiRequest)));
    });
    return Objects.requireNonNull(started.get());
  }

  /** Returns the backup that deploys the pending revision when it has succeeded. */
  public OperationTask backupOfPending() {
    return backupBefore(StackRepository.of(context).pending(name).orElseThrow(this::notFound));
  }

  private OperationTask backupBefore(StackRevision revision) {
    return new OperationTask.Backup(
        new BackupAction.BackUp(
            Optional.of(name),
            // A later rollback with data must not return to the version that this one leaves.
            revision.causeKind() == StackRevision.CauseKind.ROLLBACK
                ? BackupAction.Reason.MANUAL
                : BackupAction.Reason.UPDATE,
            Optional.of(revision.number())));
  }

  private List<DocumentWrite> pendingWrites(AuthorizedRevision pending) {
    StackRepository repository = StackRepository.of(context);
    return Stream.concat(
            Stream.of(repository.writePending(pending)),
            new IngressNetworkAssignments(repository)
                .writes(name, pending.revision().stack()).stream())
        .toList();
  }

  /** Records an event, because nobody reads the warnings of an automatic update. */
  public String reportSkippedBackup(String cause, RequestContext apiRequest) {
    String message = "stack %s was updated without a backup, because %s".formatted(name, cause);
    context.recordEvent(
        apiRequest, EventType.BACKUP_SKIPPED, EventSubject.Kind.STACK.named(name), message);
    return message;
  }

  private boolean needsBackup(StackRevision next) {
    return effectiveRevision().filter(current -> !current.isSameVersion(next)).isPresent()
        && hasDataToBackUp();
  }

  /** Returns false unless backups are set up. */
  public boolean hasDataToBackUp() {
    ClusterState state = context.state();
    BackupCoverage coverage = new BackupCoverage(new StackData(state, StackRepository.of(context)));
    return state.spec().backup().filter(backup -> !backup.paused()).isPresent()
        && effectiveRevision()
            .filter(current -> !coverage.of(name, current, true).parts().isEmpty())
            .isPresent();
  }

  /**
   * Returns the change that deploys the revision that has waited for its images or a backup.
   *
   * @param state without that operation
   */
  public Proposal deployPending(ClusterState state, String actor) {
    // A secret can have got another owner during the backup, so the owner gets no admin's rights.
    Caller owner = StackAuthorizer.ownerOf(name, StackRepository.of(context));
    RequestContext request =
        RequestContext.of(
            owner.name().equals(actor) ? owner : new Caller(actor, UserRole.ADMIN, "local"));
    StackRevision revision = StackRepository.of(context).pending(name).orElseThrow(this::notFound);
    return proposal(
        state,
        revision,
        lookup.desired(validate(revision, request)).withSettings(revision.specSettings().content()),
        request);
  }

  /** Adds the settings that differ from the deployed revision, also if the stack is stopped. */
  private List<DeployStackResult.Service> withFields(
      List<DeployStackResult.Service> services, StackRevision revision) {
    if (services.isEmpty()) {
      return services;
    }
    Optional<StackRevision> deployed = effectiveRevision();
    Set<ServiceName> known = deployed.map(it -> it.services().keySet()).orElse(Set.of());
    Optional<ServiceFieldDiff.Version> next = version(revision);
    Optional<ServiceFieldDiff> diff =
        deployed
            .flatMap(StackUpdater::version)
            .flatMap(before -> next.map(after -> new ServiceFieldDiff(before, after)));
    return services.stream()
        .map(service ->
            new DeployStackResult.Service(
                service.name(),
                service.kind(),
                known.contains(service.name())
                    ? diff.map(fields -> fields.of(service.name())).orElse(List.of())
                    : next.map(it -> ServiceFieldDiff.ofNew(it, service.name())).orElse(List.of())))
        .toList();
  }

  private static Optional<ServiceFieldDiff.Version> version(StackRevision revision) {
    return RenderedServices.parse(revision.stack().compose())
        .map(
            rendered -> new ServiceFieldDiff.Version(rendered, revision.text(), revision.values()));
  }

  private String diff(StackRevision revision) {
    return currentRevision().map(before -> LineDiff.of(before.text(), revision.text())).orElse("");
  }

  Optional<StackRevision> currentRevision() {
    return lookup
        .currentContent()
        .flatMap(content -> StackRepository.of(context).current(name, content));
  }

  /**
   * Deploying a restored revision again is a change, because it clears the rollback. So is
   * deploying a failed revision again, because its health check must start over.
   */
  private static boolean isSame(DesiredStack.Running current, DesiredStack.Running next) {
    return current.content().equals(next.content())
        && current.settings().equals(next.settings())
        && current.rollback().isEmpty()
        && current.gate().filter(gate -> gate.status() == HealthGate.Status.FAILED).isEmpty();
  }

  public SpecStackSettings specSettings() {
    return SpecStackSettings.of(context.state().spec(), name);
  }

  /** Checks that the caller can run the revision, and resolves its secrets. */
  SecretReferences.Resolved validate(StackRevision revision, RequestContext apiRequest) {
    return resolveSecrets(StackRepository.of(context), authorize(revision, apiRequest).revision());
  }

  private AuthorizedRevision authorize(StackRevision revision, RequestContext apiRequest) {
    StackRepository repository = StackRepository.of(context);
    if (!repository.missingSecrets(revision).isEmpty()) {
      throw missingSecret(repository, revision);
    }
    AuthorizedRevision authorized =
        StackAuthorizer.of(context, apiRequest).checkRevision(name, revision);
    new HostAccessCheck(context, name, revision.stack()).requireUnusedAddresses();
    return authorized;
  }

  /** Renders the revision with the current values of its secrets. */
  public SecretReferences.Resolved resolveSecrets(
      StackRepository stackRepository, StackRevision revision) {
    if (new IngressNetworkAssignments(stackRepository).isTaken(name, revision.stack())) {
      throw ApiException.conflict(
          "another stack has just taken the network of stack \"" + name + "\"", "try again");
    }
    List<StackRevision> inUse = StackRevisionRetention.of(context, context.state(), name).inUse();
    return stackRepository
        .resolveSecrets(name, revision)
        .map(StackStateLookup::checkSize)
        .map(new VolumeLocationCheck(context.state(), stackRepository, name)::validate)
        .map(new TraefikNameCheck(context.state(), stackRepository, name, inUse)::validate)
        .orElseThrow(() -> missingSecret(stackRepository, revision));
  }

  private ApiException missingSecret(StackRepository stackRepository, StackRevision revision) {
    SecretName first = stackRepository.missingSecrets(revision).first();
    return ApiException.conflict(
        "the stack uses secret \"" + first + "\", which no longer exists or cannot be read",
        "to set it again, run: pcctl secret set " + first);
  }

  /** Runs on the reconciler thread, so no other change can interleave. */
  private Proposal proposal(
      ClusterState state,
      StackRevision revision,
      DesiredStack.Running desired,
      RequestContext apiRequest) {
    StackRepository stackRepository = StackRepository.of(context);
    new StackData(state, stackRepository).checkNoOperation(name, revision.stack());
    if (isSource(apiRequest)
        && (state.stacks().get(name) instanceof DesiredStack.Stopped
            || SourceRecord.of(stackRepository.documents(), name).isEmpty())) {
      return new Proposal.Rejected("stack \"" + name + "\" was stopped or detached");
    }
    AuthorizedRevision authorized = authorize(revision, apiRequest);
    boolean same =
        resolveSecrets(stackRepository, revision).stack().content().equals(desired.content());
    StackRevisionRetention retention = StackRevisionRetention.of(context, state, name);
    if (stackRepository.nextNumber(name) != revision.number() || !same) {
      return new Proposal.Rejected(
          "stack \"" + name + "\" or one of its secrets was changed concurrently");
    }
    Optional<PendingImport> pending = ComposeImport.requested(apiRequest);
    pending.ifPresent(attempt -> ComposeImport.requireAvailable(state, name, attempt));
    DesiredStack next =
        pending.isPresent()
            ? new DesiredStack.Stopped(
                desired.content(), desired.settings(), Optional.empty(), pending)
            : retention.withFallbacks(desired, revision);
    var change =
        new Proposal.Accepted(
            state.withStacks(lookup.with(state.stacks(), next)), retention.writes(authorized));
    return pending.isPresent() && desired.blockVolumes().isPresent()
        ? addBlockStore(change, apiRequest)
        : withBlockStore(change, apiRequest);
  }

  /** The first deployment that needs the block store adds it to cluster.yml. */
  Proposal withBlockStore(Proposal.Accepted change, RequestContext apiRequest) {
    return BlockStoreEditor.isMissing(change.state()) ? addBlockStore(change, apiRequest) : change;
  }

  private Proposal addBlockStore(Proposal.Accepted change, RequestContext apiRequest) {
    return BlockStoreEditor.add(
            change, context.history(), context.clock().instant(), apiRequest.actor())
        .orElseThrow(() ->
            ApiException.conflict(
                "stack \"" + name + "\" has a block volume, but cluster.yml does not allow them",
                "set block_volumes: true under storage: pcctl cluster edit"));
  }

  /** Removes the stack. Stacks deployed outside of pcctl are rejected. */
  public DeployStackResult remove(RequestContext apiRequest) throws InterruptedException {
    context.lastPass();
    if (lookup.currentContent().isEmpty()
        && lookup.observed().filter(StackStatus::isManaged).isEmpty()) {
      throw notManaged();
    }
    List<DeployStackResult.Service> services = removedServices();
    ContentHash content = lookup.currentContent().orElse(ContentHash.of(new byte[0]));
    List<String> warnings = new ArrayList<>(stillInSpecWarnings());
    warnings.addAll(ImageVolumeCheck.of(context, name, effectiveRevision()).removalWarnings());
    RetainedDataWarnings data = new RetainedDataWarnings(context.state().spec());
    Optional<StackRevision> withData = currentRevision().filter(last -> !data.of(last).isEmpty());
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
        ? currentRevision().stream()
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
