package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.StackIsolation;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.secret.SecretRecord;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.check.DeploymentChecks;
import org.personalcontainers.manager.workload.check.DeploymentInput;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * A stack's revision from a backup, rendered for this cluster.
 *
 * @param files the documents that must be stored before the revision
 * @param secrets the secrets that get their values from the backup
 */
public record StackImport(
    ApiContext context,
    AuthorizedRevision authorized,
    Map<DocumentName, String> files,
    SortedMap<SecretName, SecretRecord> secrets,
    List<String> warnings) {
  private static final Pattern HOST_CONSTRAINT =
      Pattern.compile("(node\\.hostname\\s*==\\s*)([\\w.-]+)");

  /**
   * Renders the revision. Under another name, it is an isolated copy.
   *
   * @param nodes the nodes that replace those that the cluster no longer has
   */
  public static StackImport of(
      ApiContext context,
      StackName name,
      BackupManifest manifest,
      Map<NodeName, NodeName> nodes,
      Attribution attribution) {
    StackName original = manifest.stack().orElseThrow();
    StackRepository saved = repository(manifest.export());
    StackRevision stored =
        manifest
            .revision()
            .flatMap(number -> saved.find(original, number))
            .map(it -> it.withLoginOf(new StackStateLookup(context, name).currentRevision()))
            .orElseThrow(() ->
                ApiException.unprocessable(
                    "the backup has only files, and no stack",
                    "to get them, see: pcctl backup files --help"));
    List<String> warnings = new ArrayList<>();
    boolean isCopy = !name.equals(original);
    SortedMap<SecretName, SecretRecord> secrets =
        secrets(context, name, new SecretRepository(saved.documents()), warnings);
    String text = withNodes(stored.text(), nodes);
    if (!text.equals(stored.text())) {
      warnings.add("the constraints of stack %s now name other nodes: %s".formatted(name, nodes));
    }
    if (isCopy) {
      text = isolated(text);
    }
    ClusterState state = context.state();
    SpecStackSettings settings = SpecStackSettings.of(state.spec(), name);
    SortedMap<VariableName, VariableValue> values = ownValues(stored, settings);
    StackStateLookup lookup = new StackStateLookup(context, name);
    StackRepository repository = with(context, secrets);
    DeployRequestParser.Parsed parsed =
        new DeployRequestParser(
                repository,
                name,
                settings
                    .withVariables(
                        state.spec(), state.stacks(), name, text, new VariableValues(values))
                    .withSharedOf(stored.specSettings()),
                lookup.currentRevision(),
                placement(context, name, manifest, stored),
                stored.imageDetailsWithVolumesOf(lookup.effectiveRevision()))
            .parse(
                new DeployStackRequest(stored.file(), text, values, stored.app() && !isCopy),
                state.spec(),
                attribution,
                Optional.of(new StackEdit(saved, original, Optional.of(stored), 0)));
    // As a rollback, it keeps automatic updates from deploying the replaced images again.
    StackRevision revision =
        parsed
            .revision()
            .withOverrides(overrides(stored, manifest))
            .withImageDetailsOf(stored)
            .withCause(StackRevision.CauseKind.ROLLBACK, "restore");
    AuthorizedRevision authorized =
        StackAuthorizer.asOwner(name, state, repository, context.planningInput(state))
            .checkRestore(name, revision, stored, !isCopy && hasSameOwner(name, saved, repository));
    StackRevisionRetention.of(context, state, name).checkQuota(revision);
    warnings.addAll(
        DeploymentChecks.checkRevision(DeploymentInput.of(context, repository, name, revision)));
    return new StackImport(context, authorized, parsed.files(), secrets, warnings);
  }

  /** Returns the stored values that this cluster's settings do not replace. */
  private static SortedMap<VariableName, VariableValue> ownValues(
      StackRevision stored, SpecStackSettings settings) {
    SortedMap<VariableName, VariableValue> values =
        new TreeMap<>(
            VariableValues.merge(stored.values(), stored.specSettings().values()).byName());
    values.keySet().removeAll(stored.specSettings().variables().keySet());
    values.keySet().removeAll(settings.values().byName().keySet());
    return values;
  }

  private static String isolated(String text) {
    return text.replaceAll("(?m)^" + StackIsolation.KEY + ":.*", "").stripTrailing()
        + "\n"
        + StackIsolation.KEY
        + ": true\n";
  }

  private static boolean hasSameOwner(
      StackName name, StackRepository saved, StackRepository current) {
    return StackOwnership.read(saved.documents())
        .of(name)
        .equals(StackOwnership.read(current.documents()).of(name));
  }

  private static StackRepository repository(BackupManifest.Export export) {
    SortedMap<DocumentName, StoredDocument> documents = new TreeMap<>();
    export
        .documents()
        .forEach((key, text) ->
            documents.put(
                new DocumentName(key),
                new StoredDocument(new DocumentName(key), 1, DocumentContent.of(text))));
    return new StackRepository(documents);
  }

  private static String withNodes(String text, Map<NodeName, NodeName> nodes) {
    return HOST_CONSTRAINT
        .matcher(text)
        .replaceAll(match ->
            nodes.entrySet().stream()
                .filter(node -> node.getKey().value().equals(match.group(2)))
                .findFirst()
                .map(node -> "$1" + node.getValue())
                .orElse("$0"));
  }

  /** Restart markers name the revisions of another history. */
  private static Map<ServiceName, ServiceOverride> overrides(
      StackRevision stored, BackupManifest manifest) {
    Map<ServiceName, ServiceOverride> overrides = new TreeMap<>(stored.overrides());
    overrides.replaceAll((_, change) ->
        new ServiceOverride(change.replicas(), change.image(), Optional.empty(), Optional.empty()));
    manifest
        .images()
        .forEach((service, image) ->
            overrides.merge(
                service, ServiceOverride.ofImage(image), (old, pinned) -> pinned.after(old)));
    return overrides;
  }

  /**
   * The restored data expects the old values, but other users of a secret expect the current one.
   */
  private static SortedMap<SecretName, SecretRecord> secrets(
      ApiContext context, StackName name, SecretRepository saved, List<String> warnings) {
    ClusterState state = context.state();
    StackRepository repository = StackRepository.of(context);
    SortedMap<SecretName, SecretRecord> restored = new TreeMap<>();
    for (var entry : saved.all().entrySet()) {
      var secret = entry.getKey();
      var stored = entry.getValue();
      SecretRecord old = stored.record().orElseThrow();
      Optional<SecretRecord> current =
          new SecretRepository(repository.documents())
              .find(secret)
              .flatMap(SecretRepository.StoredSecret::record);
      boolean isShared =
          state.spec().authenticatesWith(secret)
              || state.stacks().keySet().stream()
                  .filter(other -> !other.equals(name))
                  .flatMap(other -> new StackStateLookup(context, other).currentRevision().stream())
                  .anyMatch(other -> other.secretUses().references().containsKey(secret));
      if (current.filter(it -> !it.owner().equals(old.owner()) && isShared).isPresent()) {
        throw ApiException.conflict(
            "secret \"%s\" has another owner than in the backup".formatted(secret),
            "let the other stacks use another secret, or get the files with pcctl backup download");
      }
      if (current.isEmpty()) {
        restored.put(secret, old);
      } else if (!current.get().value().equals(old.value())) {
        warnings.add(
            "secret "
                + secret
                + (isShared
                    ? " has changed since the backup, and keeps its value because it has other users"
                    : " gets the value that it had in the backup"));
        restored.compute(secret, (_, _) -> isShared ? null : old.after(current.get()));
      }
    }
    return restored;
  }

  private static StackRepository with(
      ApiContext context, SortedMap<SecretName, SecretRecord> secrets) {
    SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
    return new StackRepository(
        new DocumentSet(documents).overwrite(1, writes(documents, secrets)).all());
  }

  private static List<DocumentWrite> writes(
      SortedMap<DocumentName, StoredDocument> documents,
      SortedMap<SecretName, SecretRecord> secrets) {
    return secrets.entrySet().stream()
        .map(secret ->
            secret
                .getValue()
                .write(
                    secret.getKey(),
                    DocumentWrite.revisionIn(documents, SecretRecord.name(secret.getKey()))))
        .toList();
  }

  /** A volume that the cluster does not have gets its former kind, unless the default is better. */
  private static VolumePlacement placement(
      ApiContext context, StackName name, BackupManifest manifest, StackRevision stored) {
    VolumePlacement current = VolumePlacement.of(context, new BindSourceUploads(context)::isAbsent);
    StackName original = manifest.stack().orElseThrow();
    List<VolumePins.Entry> records = new ArrayList<>(current.records());
    for (VolumeMount mount : NamedVolumes.mounts(stored.stack(), original)) {
      boolean isLarge =
          manifest.parts().stream()
              .filter(saved ->
                  saved.part().mount().equals(BackupCoverage.name(mount.service(), mount.mount())))
              .anyMatch(saved -> saved.bytes() > BlockVolumeGroup.DEFAULT_LIMIT_BYTES / 2);
      boolean keeps =
          switch (mount.kind()) {
            case BLOCK -> VolumePlacement.blockVolumeObstacle(current.input()).isEmpty();
            case SHARED -> isLarge || mount.database().isEmpty();
            case LOCAL -> isLarge;
          };
      String volume = mount.volume().replaceFirst("^" + original + "_", name + "_");
      if (keeps && records.stream().noneMatch(entry -> entry.volume().equals(volume))) {
        records.add(new VolumePins.Entry(volume, name, mount.kind(), Optional.empty(), false));
      }
    }
    return new VolumePlacement(
        current.input(), records, current.existing(), current.isAbsent(), current.measure());
  }

  public StackName name() {
    return authorized.stack();
  }

  public StackRevision revision() {
    return authorized.revision();
  }

  /** Returns the change that makes this the revision of the stack, which is then stopped. */
  public Proposal.Accepted propose(ClusterState state, DesiredStack.PartialData partial) {
    StackName name = name();
    StackRevision revision = revision();
    StackStateLookup lookup = new StackStateLookup(context, name);
    StackRepository repository = with(context, secrets);
    RenderedStack rendered =
        DeploymentChecks.requireRunnable(context, repository, name, revision).stack();
    if (repository.nextNumber(name) != revision.number()) {
      throw ApiException.conflict("stack \"" + name + "\" was changed concurrently", "try again");
    }
    List<DocumentWrite> writes =
        new ArrayList<>(StackRevisionRetention.of(context, state, name).writes(authorized));
    writes.addAll(writes(context.cluster().documents(), secrets));
    DesiredStack stopped =
        new DesiredStack.Stopped(
            rendered.content(), revision.specSettings().content(), Optional.of(partial));
    Proposal.Accepted change =
        new Proposal.Accepted(state.withStacks(lookup.with(state.stacks(), stopped)), writes);
    return NamedVolumes.blockGroups(rendered, name).isEmpty()
        ? change
        : BlockStoreEditor.add(change, context.history(), revision.at(), revision.by())
            .orElseThrow();
  }

  /**
   * Returns whether the stack would disturb the original cluster, which may run until this one is
   * resumed.
   */
  public static boolean staysStopped(ApiContext context, StackName name) {
    return context.state().spec().isPaused()
        && new StackStateLookup(context, name)
            .currentRevision()
            .map(revision -> revision.renderedServices().file())
            .filter(StackImport::hasLanAddressOrShare)
            .isPresent();
  }

  private static boolean hasLanAddressOrShare(ComposeFile file) {
    return file.services().values().stream()
        .anyMatch(service ->
            service.resources().hostAccess().flatMap(HostAccess::lanAddress).isPresent()
                || !service.shares().isEmpty());
  }

  /** Returns the state in which the restored stack runs. It is never rolled back automatically. */
  public static ClusterState started(ApiContext context, ClusterState state, StackName name) {
    StackStateLookup lookup = new StackStateLookup(context, name);
    StackRevision current = lookup.currentRevision().orElseThrow(lookup::notManaged);
    DesiredStack running =
        lookup
            .desired(
                DeploymentChecks.requireRunnable(
                    context, StackRepository.of(context), name, current))
            .withSettings(current.specSettings().content())
            .withLastGoodRevision(Optional.of(current.number()))
            .withGate(HealthGate.pending(Optional.empty()));
    return state.withStacks(lookup.with(state.stacks(), running));
  }

  @Override
  public String toString() {
    return "StackImport[" + name() + "]";
  }
}
