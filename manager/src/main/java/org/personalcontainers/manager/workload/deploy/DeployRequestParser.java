package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.ImageVolumes;
import org.personalcontainers.core.compose.yaml.ImportedImages;
import org.personalcontainers.core.compose.yaml.IpvsFallback;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.ServiceBuilds;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.compose.yaml.StackNetworks;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.manager.workload.check.LoginCheck;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.IngressNetworkAssignments;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.MountStorageView;
import org.personalcontainers.manager.workload.stack.RequestFiles;
import org.personalcontainers.manager.workload.stack.StackFileRepository;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Parses and validates a submitted compose file.
 *
 * @param repository the repository that will store it
 * @param specSettings the stack's settings from cluster.yml
 * @param previous the stack's previous revision
 * @param images what is known about the images
 */
public record DeployRequestParser(
    StackRepository repository,
    StackName name,
    SpecStackSettings specSettings,
    Optional<StackRevision> previous,
    VolumePlacement placement,
    StackImages images) {
  /** Leaves room for the encryption overhead. */
  private static final int MAX_REVISION_BYTES =
      DocumentSet.MAX_DOCUMENT_BYTES - StoreEncryption.OVERHEAD;

  /** Creates a parser that knows the images of the previous revision. */
  public DeployRequestParser(
      StackRepository repository,
      StackName name,
      SpecStackSettings specSettings,
      Optional<StackRevision> previous,
      VolumePlacement placement) {
    this(
        repository,
        name,
        specSettings,
        previous,
        placement,
        previous.map(StackRevision::imageDetails).orElse(StackImages.NONE));
  }

  DeployRequestParser with(StackImages details, List<VolumePins.Entry> pins) {
    return new DeployRequestParser(
        repository, name, specSettings, previous, placement.withDefaults(pins), details);
  }

  /**
   * A valid, deployable stack revision.
   *
   * @param compose the file as its author wrote it
   * @param files the documents that must be stored before the revision
   * @param generated the passwords that were generated for this revision
   */
  public record Parsed(
      StackRevision revision,
      List<String> warnings,
      ComposeFile compose,
      List<BindMapping> mounts,
      Map<DocumentName, String> files,
      SortedMap<VariableName, String> generated) {
    Parsed with(StackRevision next, List<String> allWarnings) {
      return new Parsed(next, allWarnings, compose, mounts, files, generated);
    }

    @Override
    public String toString() {
      return "Parsed[" + revision + "]";
    }
  }

  public Parsed parse(DeployStackRequest request, ClusterSpec spec, Attribution attribution) {
    return parse(request, spec, attribution, Optional.empty());
  }

  /** With an edit, the local files come from its base revision instead of the request. */
  public Parsed parse(
      DeployStackRequest request,
      ClusterSpec spec,
      Attribution attribution,
      Optional<StackEdit> edit) {
    if (specSettings.variables().containsKey(SpecStackSettings.DOMAIN_VARIABLE)
        && StackExtensions.mentionsRegistryLogin(request.text())) {
      return parseWithFixedDomain(request, spec, attribution, edit);
    }
    LocalBindPlan binds = new LocalBindPlan(name, spec);
    Map<DocumentName, String> largeFiles = new TreeMap<>();
    checkNoConflictWithSpec(request);
    VariableValues settingValues = settingValues(request);
    VariableValues given =
        VariableValues.merge(
            specSettings.values(),
            settingValues,
            new VariableValues(request.values()),
            VariableValues.builtIn(name));
    StackPasswords.Resolved passwords =
        new StackPasswords(repository, name).resolve(request.text(), given, previous);
    VariableValues values = VariableValues.merge(passwords.values(), given);
    return switch (parseText(request, edit, values)) {
      case ComposeParseResult.Invalid(List<FileProblem> problems) ->
          throw ApiException.invalidStack(problems);
      case ComposeParseResult.Parsed(ComposeFile file, List<FileProblem> warnings) -> {
        new FixedAddressValidator(spec, placement.input()).validate(request.text(), file);
        List<String> unencrypted = new ArrayList<>();
        List<NodeName> withoutIpsec = nodesWhere(MachineStatus::ipsec, Optional.of(false));
        IpvsFallback.Result routed =
            withIpvsFallback(StackNetworks.resolveEncryption(file, withoutIpsec, unencrypted::add));
        checkReplicas(file, new RenderedServices(routed.file()), spec);
        ComposeFile limited = withOwnerLimits(routed.file());
        StackEdit.Input input =
            edit.map(base -> base.withFiles(request, limited))
                .orElseGet(() -> new StackEdit.Input(request, limited));
        RequestFiles files = new RequestFiles(input.request());
        ComposeFile onNodes = binds.rewrite(input.file(), input.request(), files, previous);
        ImageVolumes.Kept kept = keepImageVolumes(onNodes);
        VolumePlacement.Placed placed =
            placement.place(name, kept.file(), previous, binds.withoutContent());
        yield new Parsed(
            render(
                    input.request(),
                    withIngress(withLogin(placed.file(), spec)),
                    files,
                    VariableValues.merge(passwords.values(), valuesToStore(request, settingValues)),
                    attribution,
                    binds,
                    largeFiles)
                .withImageDetails(kept.images()),
            Stream.of(
                    warnings(request, warnings),
                    unencrypted,
                    routed.warnings(),
                    placed.warnings(),
                    binds.notUploaded(placed.file()),
                    passwords.warnings())
                .flatMap(List::stream)
                .toList(),
            file,
            binds.mappings(placed.file()),
            largeFiles,
            passwords.generated());
      }
    };
  }

  /** A restore has no other file than the stored one. */
  private static ComposeParseResult parseText(
      DeployStackRequest request, Optional<StackEdit> edit, VariableValues values) {
    return edit.flatMap(StackEdit::base)
            .filter(base -> base.text().equals(request.text()))
            .isPresent()
        ? ComposeYaml.parseStored(request.file(), request.text(), values)
        : ComposeYaml.parse(request.file(), request.text(), values);
  }

  private ComposeFile withOwnerLimits(ComposeFile file) {
    boolean isOwned = StackOwnership.read(repository.documents()).of(name).isPresent();
    return isOwned ? ComposeYaml.withoutRawSockets(file) : file;
  }

  private ImageVolumes.Kept keepImageVolumes(ComposeFile file) {
    return FormValues.field(
        "image",
        () ->
            new ImageVolumes(file, images, StorageChoices.of(file.values()))
                .keep(
                    name,
                    mount -> MountStorageView.sharedVolume(placement.input(), mount).isPresent(),
                    volume ->
                        previous.isPresent()
                            && placement.records().stream()
                                .anyMatch(it -> it.volume().equals(volume))));
  }

  private ComposeFile withLogin(ComposeFile file, ClusterSpec spec) {
    boolean isAvailable = LoginCheck.obstacle(spec, placement.input().stacks()).isEmpty();
    return FormValues.field("login", () -> LoginLabels.apply(file, name, isAvailable));
  }

  private ComposeFile withIngress(ComposeFile file) {
    SortedMap<StackName, DesiredStack> stacks = placement.input().stacks();
    if (StackCatalogue.INGRESS_STACKS.contains(name)) {
      return FormValues.field(name.value(), () -> NetworkAttachments.withPool(file, stacks));
    }
    return NetworkAttachments.needsPoolNetwork(file)
        ? NetworkAttachments.withPoolNetwork(
            file, new IngressNetworkAssignments(repository).choose(name, stacks))
        : file;
  }

  /** The fallback for IPVS can publish a service's ports in host mode. */
  private static void checkReplicas(ComposeFile file, RenderedServices routed, ClusterSpec spec) {
    for (ServiceName service : file.services().keySet()) {
      if (!new RenderedServices(file).hasHostPort(service)) {
        ServiceOverrider.requireNodeForEachReplica(
            routed, service, routed.replicas(service).orElse(1), spec);
      }
    }
  }

  /**
   * Applies the fallback if a node lacks IPVS. A stack that has the fallback keeps it until every
   * node is known to have IPVS, so that an unreachable node does not change its services.
   */
  private IpvsFallback.Result withIpvsFallback(ComposeFile file) {
    List<NodeName> lacking = nodesWhere(MachineStatus::ipvs, Optional.of(false));
    List<NodeName> unknown = nodesWhere(MachineStatus::ipvs, Optional.empty());
    if (!lacking.isEmpty()) {
      return IpvsFallback.apply(file, "IPVS is missing on " + NameListFormatter.format(lacking));
    }
    return !unknown.isEmpty()
            && previous.map(StackRevision::stack).filter(IpvsFallback::isApplied).isPresent()
        ? IpvsFallback.apply(
            file, "IPVS may still be missing on " + NameListFormatter.format(unknown))
        : new IpvsFallback.Result(file, List.of());
  }

  /** Returns the nodes for which a kernel feature has the given value; empty means unknown. */
  private List<NodeName> nodesWhere(
      Function<MachineStatus, Optional<Boolean>> feature, Optional<Boolean> value) {
    PlanningInput input = placement.input();
    return input.spec().nodes().keySet().stream()
        .filter(node -> input.known(node, NodeStatus::machine).flatMap(feature).equals(value))
        .toList();
  }

  /**
   * Stores the ingress domain as if the user had set it. A registry's domain is part of image
   * names, so it must not follow later changes.
   */
  private Parsed parseWithFixedDomain(
      DeployStackRequest request,
      ClusterSpec spec,
      Attribution attribution,
      Optional<StackEdit> edit) {
    SortedMap<VariableName, String> variables = new TreeMap<>(specSettings.variables());
    SortedMap<VariableName, VariableValue> values = new TreeMap<>(request.values());
    VariableName domain = SpecStackSettings.DOMAIN_VARIABLE;
    values.put(domain, new VariableValue.Plain(Objects.requireNonNull(variables.remove(domain))));
    SpecStackSettings others = new SpecStackSettings(specSettings.settings(), variables);
    return new DeployRequestParser(repository, name, others, previous, placement, images)
        .parse(
            new DeployStackRequest(
                request.file(),
                request.text(),
                values,
                request.files(),
                request.binds(),
                request.compression(),
                request.app()),
            spec,
            attribution,
            edit);
  }

  /**
   * Returns the values of the file's documented settings, from this request or the previous
   * revision. Values from cluster.yml are excluded, so that they are stored only there.
   */
  private VariableValues settingValues(DeployStackRequest request) {
    VariableValues supplied =
        VariableValues.merge(
            new VariableValues(request.values()),
            new StackPasswords(repository, name).keptValues(previous));
    SortedMap<VariableName, VariableValue> settingValues = new TreeMap<>();
    for (StackSetting setting : ComposeYaml.settings(request.text(), supplied)) {
      if (specSettings.values().find(setting.name()).isEmpty()) {
        supplied
            .find(setting.name())
            .ifPresent(value -> settingValues.put(setting.name(), markSecret(setting, value)));
      }
    }
    for (VariableName kept : VariableName.KEPT) {
      supplied
          .find(kept)
          .filter(_ -> specSettings.values().find(kept).isEmpty())
          .ifPresent(value -> settingValues.put(kept, value));
    }
    return new VariableValues(settingValues);
  }

  /** Adds the values in this request for any other variables that the file uses. */
  private static VariableValues valuesToStore(
      DeployStackRequest request, VariableValues settingValues) {
    SortedMap<VariableName, VariableValue> used = new TreeMap<>(request.values());
    used.keySet()
        .removeIf(variable ->
            !request.text().contains(variable.value())
                && !variable.equals(VariableName.PROFILES)
                && !variable.equals(ImportedImages.VARIABLE)
                && !variable.value().startsWith(ServiceBuilds.VARIABLE_PREFIX));
    return VariableValues.merge(settingValues, new VariableValues(used));
  }

  private static VariableValue markSecret(StackSetting setting, VariableValue value) {
    return setting.isSecret() ? new VariableValue.Secret(value.reveal()) : value;
  }

  private List<String> warnings(DeployStackRequest request, List<FileProblem> parseWarnings) {
    List<String> warnings =
        new ArrayList<>(parseWarnings.stream().map(FileProblem::withRemedyLine).toList());
    specSettings.values().byName().keySet().stream()
        .filter(variable -> !request.text().contains(variable.value()))
        .map(unused ->
            "cluster.yml sets %s for stack %s, but the stack does not use it"
                .formatted(unused, name))
        .forEach(warnings::add);
    return warnings;
  }

  /** Rejects a value that conflicts with cluster.yml, because one of the two would be ignored. */
  private void checkNoConflictWithSpec(DeployStackRequest request) {
    List<String> problems =
        request.values().entrySet().stream()
            .filter(entry ->
                specSettings
                    .values()
                    .find(entry.getKey())
                    .filter(value -> !value.reveal().equals(entry.getValue().reveal()))
                    .isPresent())
            .map(entry ->
                "the value of " + entry.getKey() + " conflicts with the value in cluster.yml")
            .toList();
    if (!problems.isEmpty()) {
      throw ApiException.invalidStack(
          problems, "deploy without this value, or change it in cluster.yml: pcctl cluster edit");
    }
  }

  private StackRevision render(
      DeployStackRequest request,
      ComposeFile file,
      RequestFiles files,
      VariableValues values,
      Attribution attribution,
      LocalBindPlan binds,
      Map<DocumentName, String> largeFiles) {
    return switch (ComposeYaml.render(file, name, files, repository.secrets())) {
      case RenderResult.MissingFiles(List<LocalFilePath> paths) ->
          throw ApiException.badRequest(
              "files referenced by %s are missing from the request: %s"
                  .formatted(request.file(), NameListFormatter.format(paths)),
              "check that pcctl and the manager have the same version");
      case RenderResult.Invalid(List<FileProblem> inEnvFiles) ->
          throw ApiException.invalidStack(
              inEnvFiles.stream().map(FileProblem::withRemedyLine).toList(),
              "fix the file and try again");
      case RenderResult.Ready(var stack, var services, SecretReferences secrets) ->
          checkSize(
              new StackRevision(
                  repository.nextNumber(name),
                  attribution.at(),
                  attribution.by(),
                  request.file(),
                  request.isApp(),
                  request.text(),
                  StackFileRepository.detach(name, binds.withConfigs(stack), largeFiles),
                  services,
                  Optional.of(secrets).filter(found -> !found.references().isEmpty()),
                  Optional.of(values.byName()).filter(found -> !found.isEmpty()),
                  specSettings));
    };
  }

  private static StackRevision checkSize(StackRevision revision) {
    if (revision.size() > MAX_REVISION_BYTES) {
      throw ApiException.badRequest(
          "the stack is too large: %d bytes without its large files, the limit is %d"
              .formatted(revision.size(), MAX_REVISION_BYTES),
          DeployStackRequest.TOO_LARGE_REMEDY);
    }
    return revision;
  }
}
