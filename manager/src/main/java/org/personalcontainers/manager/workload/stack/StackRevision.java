package org.personalcontainers.manager.workload.stack;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.ImageVolumes;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * One deployed revision of a stack. The rendered form is stored rather than recomputed, because a
 * newer manager may render the file differently, which must not restart services.
 *
 * @param number counts from 1 for each stack
 * @param app whether the stack is an app
 * @param text the compose file as it was written
 * @param services the content hash of each service
 * @param secrets the cluster secrets that are resolved on reading; empty if it uses none
 * @param variables the variable values that the user supplied
 * @param specSettings the stack's settings from cluster.yml at deployment; the planner compares
 *     them with the current ones to detect changes
 * @param rollbackPosition the position in the rollback order if it is not the last: that of the
 *     revision it restores, or directly after the revision that ran last
 * @param rollbackReason why the leader rolled this revision back; empty if it did not
 * @param cause why it was deployed, for the history, such as "deploy" or "scale web=3"
 * @param overridden set if {@code stack} and {@code services} include changes that are not in
 *     {@code text}
 * @param details what was known about the images
 */
public record StackRevision(
    int number,
    Instant at,
    String by,
    String file,
    @StoredDefault("false") boolean app,
    String text,
    RenderedStack stack,
    SortedMap<ServiceName, ContentHash> services,
    Optional<SecretReferences> secrets,
    Optional<SortedMap<VariableName, VariableValue>> variables,
    SpecStackSettings specSettings,
    Optional<Integer> rollbackPosition,
    Optional<String> rollbackReason,
    @StoredDefault("\"deploy\"") String cause,
    @StoredDefault("\"other\"") CauseKind causeKind,
    Optional<Overridden> overridden,
    Optional<StackImages> details) {
  static final String KIND = "stack";
  private static final JsonCodec<StackRevision> CODEC = JsonCodec.stored(StackRevision.class);

  /** The causes that automatic image updates depend on. */
  public enum CauseKind {
    IMAGE_UPDATE,
    ROLLBACK,
    OTHER
  }

  public StackRevision {
    services = SortedCopies.copy(services);
    variables = variables.map(SortedCopies::copy);
  }

  /** Creates a revision at the end of the rollback order. */
  public StackRevision(
      int number,
      Instant at,
      String actor,
      String file,
      boolean app,
      String text,
      RenderedStack stack,
      SortedMap<ServiceName, ContentHash> services,
      Optional<SecretReferences> secrets,
      Optional<SortedMap<VariableName, VariableValue>> variables,
      SpecStackSettings specSettings) {
    this(
        number,
        at,
        actor,
        file,
        app,
        text,
        stack,
        services,
        secrets,
        variables,
        specSettings,
        Optional.empty(),
        Optional.empty(),
        "deploy",
        CauseKind.OTHER,
        Optional.empty(),
        Optional.empty());
  }

  /**
   * The changes that were made on the cluster after the file was deployed.
   *
   * @param original the rendered file without the changes
   */
  public record Overridden(String original, SortedMap<ServiceName, ServiceOverride> services) {
    public Overridden {
      services = SortedCopies.copy(services);
    }

    /** Omits the file, which may contain secrets. */
    @Override
    public String toString() {
      return "Overridden" + services;
    }
  }

  /** Returns the changes to services that are not in the file. */
  public SortedMap<ServiceName, ServiceOverride> overrides() {
    return overridden.map(Overridden::services).orElseGet(Collections::emptySortedMap);
  }

  /** Returns the rendered file without overrides. */
  public String original() {
    return overridden.map(Overridden::original).orElse(stack.compose());
  }

  /**
   * Returns a copy with the changes added to its overrides. Overrides that equal the file, or whose
   * service does not exist, are dropped.
   */
  public StackRevision withOverrides(Map<ServiceName, ServiceOverride> changes) {
    SortedMap<ServiceName, ServiceOverride> all = new TreeMap<>(overrides());
    changes.forEach((service, change) -> all.merge(service, change, (old, _) -> change.after(old)));
    if (all.equals(overrides())) {
      return this;
    }
    RenderedServices.Overridden result = parse(original()).override(all);
    boolean plain = result.overrides().isEmpty();
    return new StackRevision(
        number,
        at,
        by,
        file,
        app,
        text,
        stack.withCompose(plain ? original() : result.compose()),
        result.services(),
        secrets,
        variables,
        specSettings,
        rollbackPosition,
        rollbackReason,
        cause,
        causeKind,
        plain ? Optional.empty() : Optional.of(new Overridden(original(), result.overrides())),
        details);
  }

  /**
   * Returns the automatic image updates that the next revision keeps: those of services whose image
   * in the file is unchanged. Otherwise every deployment would downgrade them until the next check.
   */
  public SortedMap<ServiceName, ServiceOverride> updatedImagesFor(StackRevision next) {
    SortedMap<ServiceName, ServiceOverride> kept = new TreeMap<>();
    Map<ServiceName, String> updated = overridden(ServiceOverride::image);
    if (updated.isEmpty()) {
      return kept;
    }
    Map<ServiceName, String> before = parse(original()).images();
    for (ComposeService service : next.renderedServices().file().services().values()) {
      String image = updated.get(service.name());
      if (image != null
          && service.image().equals(before.get(service.name()))
          && service.metadata().deployLabels().containsKey(AutoUpdate.LABEL)) {
        kept.put(service.name(), ServiceOverride.ofImage(image));
      }
    }
    return kept;
  }

  /** Returns a copy with a new number, at the end of the rollback order. */
  public StackRevision successor(int nextNumber, Attribution attribution, String newCause) {
    return copy(
        nextNumber,
        attribution.at(),
        attribution.by(),
        Optional.empty(),
        Optional.empty(),
        newCause,
        CauseKind.OTHER);
  }

  /** Compares the file and the images. Scaling and restarting do not change the version. */
  public boolean isSameVersion(StackRevision other) {
    return original().equals(other.original())
        && overridden(ServiceOverride::image).equals(other.overridden(ServiceOverride::image));
  }

  /** Compares everything except the restart and restore markers. */
  public boolean runsLike(StackRevision other) {
    return isSameVersion(other)
        && overridden(ServiceOverride::replicas)
            .equals(other.overridden(ServiceOverride::replicas));
  }

  private <T> Map<ServiceName, T> overridden(Function<ServiceOverride, Optional<T>> field) {
    Map<ServiceName, T> values = new TreeMap<>();
    overrides()
        .forEach((service, change) ->
            field.apply(change).ifPresent(value -> values.put(service, value)));
    return values;
  }

  /** Returns the image of each service, or none if this version cannot parse the file. */
  public SortedMap<ServiceName, String> images() {
    return RenderedServices.parse(stack.compose())
        .map(RenderedServices::images)
        .orElseGet(TreeMap::new);
  }

  public StackImages imageDetails() {
    return details.orElse(StackImages.NONE);
  }

  public StackRevision withImageDetails(StackImages all) {
    return new StackRevision(
        number,
        at,
        by,
        file,
        app,
        text,
        stack,
        services,
        secrets,
        variables,
        specSettings,
        rollbackPosition,
        rollbackReason,
        cause,
        causeKind,
        overridden,
        Optional.of(all).filter(it -> !it.equals(StackImages.NONE)));
  }

  /** Drops the details of the images that the revision does not use. */
  public StackRevision withUsedImageDetails(StackImages all) {
    Set<String> used = new HashSet<>(images().values());
    overridden.ifPresent(it -> used.addAll(parse(it.original()).images().values()));
    return withImageDetails(all.retain(used));
  }

  /** Gives each overriding image that has no details those of its service in another revision. */
  public StackRevision withImageDetailsOf(StackRevision other) {
    Map<String, ImageDetails> added = new TreeMap<>();
    overridden(ServiceOverride::image)
        .forEach((service, image) ->
            Optional.ofNullable(other.images().get(service))
                .flatMap(other.imageDetails()::find)
                .filter(_ -> !imageDetails().hasKnownVolumes(image))
                .map(it ->
                    it.withDigest(ImageReference.parse(image).flatMap(ImageReference::digest)))
                .ifPresent(it -> added.put(image, it)));
    return withImageDetails(imageDetails().with(added));
  }

  /**
   * Adds the volumes that a later revision has added for its images, because the data is there now.
   * It omits a path that this revision's image is known not to declare.
   */
  public StackImages imageDetailsWithVolumesOf(Optional<StackRevision> later) {
    Set<String> kept = new HashSet<>(imageDetails().keptVolumes());
    List<String> declared = temporaryImageVolumes();
    later.stream()
        .flatMap(it -> it.imageDetails().keptVolumes().stream())
        .filter(source ->
            declared.contains(source)
                || imageOf(source).filter(it -> !imageDetails().hasKnownVolumes(it)).isPresent())
        .forEach(kept::add);
    return imageDetails().withKeptVolumes(kept);
  }

  /** Returns the image of the service that a SERVICE:PATH names. */
  public Optional<String> imageOf(String source) {
    return Optional.ofNullable(images().get(new ServiceName(source.split(":", 2)[0])));
  }

  public StorageChoices storageChoices() {
    return StorageChoices.of(VariableValues.merge(specSettings.values(), values()));
  }

  public ImageVolumes imageVolumes() {
    return new ImageVolumes(renderedServices().file(), imageDetails(), storageChoices());
  }

  /** Returns the volumes that the images declare and nothing keeps, each as SERVICE:PATH. */
  public List<String> temporaryImageVolumes() {
    if (details.isEmpty()) {
      return List.of();
    }
    ImageVolumes volumes = imageVolumes();
    return volumes.file().services().values().stream()
        .flatMap(service ->
            volumes.unmounted(service).stream()
                .map(path -> ImageVolumes.source(service.name(), path)))
        .toList();
  }

  /** Parses the services as they are deployed, including overrides. */
  public RenderedServices renderedServices() {
    return parse(stack.compose());
  }

  private static RenderedServices parse(String compose) {
    return RenderedServices.parse(compose)
        .orElseThrow(() ->
            ApiException.conflict(
                "this manager cannot read the stored compose file",
                "to deploy it again, run: pcctl stack deploy FILE"));
  }

  static StackRevision read(StoredDocument document) {
    return CODEC.read(document.content().bytes());
  }

  static DocumentName name(StackName stack, int number) {
    return DocumentName.of(KIND, stack + "/" + number);
  }

  DocumentWrite write(StackName stack) {
    return new DocumentWrite.Put(name(stack, number), DocumentWrite.ABSENT, encode());
  }

  DocumentContent encode() {
    return DocumentContent.of(CODEC.write(this));
  }

  /** Returns the stored size. */
  public int size() {
    return CODEC.write(this).length;
  }

  /** Returns the variable values that the user supplied. */
  public VariableValues values() {
    return variables.map(VariableValues::new).orElse(VariableValues.NONE);
  }

  /**
   * Returns the values that later deployments keep: the file's documented settings, and the
   * domains.
   */
  public VariableValues settingValues() {
    VariableValues values = values();
    SortedMap<VariableName, VariableValue> settingValues = new TreeMap<>();
    for (StackSetting setting : ComposeYaml.settings(text, values)) {
      values.find(setting.name()).ifPresent(value -> settingValues.put(setting.name(), value));
    }
    for (VariableName kept : VariableName.KEPT) {
      values.find(kept).ifPresent(value -> settingValues.put(kept, value));
    }
    return new VariableValues(settingValues);
  }

  /**
   * Returns whether deploying the file again would give it other values from the ingress section.
   */
  public boolean hasOutdatedVariables(
      ClusterSpec spec, SortedMap<StackName, DesiredStack> desired, StackName name) {
    return !SpecStackSettings.of(spec, name)
        .withVariables(spec, desired, name, text, values())
        .withSharedOf(specSettings)
        .variables()
        .equals(specSettings.variables());
  }

  /** Returns a copy to render again, in which these variables have the given values, or none. */
  public StackRevision withValuesOf(List<VariableName> names, VariableValues given) {
    SortedMap<VariableName, VariableValue> all = new TreeMap<>(values().byName());
    names.forEach(name -> all.compute(name, (_, _) -> given.find(name).orElse(null)));
    return new StackRevision(
        number,
        at,
        by,
        file,
        app,
        text,
        stack,
        services,
        secrets,
        Optional.of(all).filter(it -> !it.isEmpty()),
        specSettings,
        rollbackPosition,
        rollbackReason,
        cause,
        causeKind,
        overridden,
        details);
  }

  /**
   * Takes the login settings of a protected stack, so that a rollback or a restore does not open
   * it.
   */
  public StackRevision withLoginOf(Optional<StackRevision> current) {
    if (current.filter(it -> LoginLabels.isUsed(it.stack)).isEmpty()) {
      return this;
    }
    VariableValues required =
        text.contains(LoginLabels.LABEL)
            ? VariableValues.NONE
            : VariableValues.plain(Map.of(VariableName.LOGIN.value(), AccessChange.CLUSTER));
    return withValuesOf(
        List.of(VariableName.LOGIN, VariableName.LOGIN_EXEMPT, VariableName.LOGIN_HEADER),
        VariableValues.merge(required, current.orElseThrow().values()));
  }

  /** Returns whether this is a revision of the ingress that cannot reach every isolated stack. */
  public boolean lacksIngressNetworks(StackName name, SortedMap<StackName, DesiredStack> desired) {
    return StackCatalogue.INGRESS_STACKS.contains(name)
        && NetworkAttachments.poolNumber(name, stack).orElse(0)
            < IngressNetworks.highestInUse(desired);
  }

  /** Returns the registry login that the file declares. */
  public Optional<RegistryCredential> registryLogin(StackName name) {
    return StackExtensions.registryLogin(
        text, VariableValues.merge(specSettings.values(), values(), VariableValues.builtIn(name)));
  }

  public SecretReferences secretUses() {
    return secrets.orElse(SecretReferences.NONE);
  }

  /** Compares the content, ignoring secret values. */
  public boolean hasSameContent(StackRevision other) {
    return stack.content().equals(other.stack.content());
  }

  /** A rollback from this revision goes to a revision with a lower number than this. */
  public int position() {
    return rollbackPosition.orElse(number);
  }

  /** Returns a copy with a new number and the given position in the rollback order. */
  public StackRevision redeployed(int nextNumber, int position, Instant now, String actor) {
    return copy(nextNumber, now, actor, Optional.of(position), Optional.empty(), cause, causeKind);
  }

  public StackRevision withCause(String newCause) {
    return withCause(CauseKind.OTHER, newCause);
  }

  public StackRevision withCause(CauseKind kind, String newCause) {
    return copy(number, at, by, rollbackPosition, rollbackReason, newCause, kind);
  }

  /** Returns a copy that records why the leader rolled this revision back. */
  public StackRevision rolledBack(String reason) {
    return copy(number, at, by, rollbackPosition, Optional.of(reason), cause, causeKind);
  }

  /** Returns the same content with another place in the history. */
  private StackRevision copy(
      int newNumber,
      Instant newAt,
      String actor,
      Optional<Integer> position,
      Optional<String> reason,
      String newCause,
      CauseKind kind) {
    return new StackRevision(
        newNumber,
        newAt,
        actor,
        file,
        app,
        text,
        stack,
        services,
        secrets,
        variables,
        specSettings,
        position,
        reason,
        newCause,
        kind,
        overridden,
        details);
  }

  /**
   * Positions this revision directly after the last good one, skipping revisions that never
   * started. A restored revision keeps its position.
   */
  public StackRevision positionedAfter(int lastGood) {
    return rollbackPosition.isPresent() || number == lastGood + 1
        ? this
        : redeployed(number, lastGood + 1, at, by);
  }

  /** Omits the content, which may contain secrets. */
  @Override
  public String toString() {
    return "stack revision " + number;
  }
}
