package org.personalcontainers.manager.cluster.spec;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.check.DeploymentChecks;
import org.personalcontainers.manager.workload.check.DeploymentInput;
import org.personalcontainers.manager.workload.deploy.DeployRequestParser;
import org.personalcontainers.manager.workload.deploy.StackEdit;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Deploys the stacks that a spec change affects, in the same commit as the spec: catalogue stacks
 * that are not deployed yet, and stacks whose settings changed. A stack that needs a value or a
 * file from the operator is skipped, and the plan reports it. So is a running stack that gets
 * another image; see {@link #imageUpdates}.
 *
 * @param observed returns the observed state of a stack
 * @param volumes the Docker volumes of the nodes for which they are known
 */
public record SpecStackDeployer(
    StackRepository repository,
    Function<StackName, Optional<StackStatus>> observed,
    Function<ClusterState, PlanningInput> planningInput,
    SortedMap<NodeName, DockerVolumes> volumes,
    Attribution attribution) {
  /** Limits what is committed together with the spec. */
  private static final int MAX_BYTES = DocumentSet.MAX_COMMIT_BYTES / 2;

  private static final int MAX_WRITES = DocumentSet.MAX_COMMIT_WRITES / 2;

  /**
   * The writes and the desired state for one deployable stack.
   *
   * @param imageUpdate the request, if new settings give a running stack another image
   */
  private record Deployment(
      List<DocumentWrite> writes,
      DesiredStack.Running desired,
      Optional<DeployStackRequest> imageUpdate) {}

  static SpecStackDeployer of(
      ApiContext context, SortedMap<NodeName, DockerVolumes> volumes, Attribution attribution) {
    return new SpecStackDeployer(
        StackRepository.of(context),
        name -> new StackStateLookup(context, name).observed(),
        context::planningInput,
        volumes,
        attribution);
  }

  /** Returns a function that deploys the stacks in the initial spec of a new cluster. */
  public static BiFunction<ClusterState, SortedMap<NodeName, Observation>, Proposal.Accepted>
      forBootstrap(InstantSource clock) {
    return (state, observations) ->
        new SpecStackDeployer(
                new StackRepository(Collections.emptySortedMap()),
                _ -> Optional.empty(),
                initial -> initial.planningInput(observations),
                initialVolumes(state),
                new Attribution("bootstrap", clock.instant()))
            .deployChanged(Optional.empty(), state);
  }

  /** No stack has run in a new swarm. The volumes of an adopted swarm are unknown. */
  private static SortedMap<NodeName, DockerVolumes> initialVolumes(ClusterState state) {
    SortedMap<NodeName, DockerVolumes> volumes = new TreeMap<>();
    if (!(state.ledger().swarm() instanceof SwarmRecord.Created)) {
      for (var node : state.spec().nodes().keySet()) {
        volumes.put(node, new DockerVolumes(List.of()));
      }
    }
    return volumes;
  }

  /**
   * Returns the cluster state with every deployable stack added.
   *
   * @param before the previous spec; unchanged stacks are skipped, because the operator may have
   *     stopped or removed them
   */
  Proposal.Accepted deployChanged(Optional<ClusterSpec> before, ClusterState state) {
    SortedSet<StackName> names = SpecStackSettings.stacks(state.spec(), state.stacks());
    names.removeIf(name -> before.isPresent() && !hasChangedSpec(name, before.get(), state));
    if (before.filter(old -> !old.ingress().equals(state.spec().ingress())).isPresent()) {
      for (var stack : repository.running(state.stacks()).entrySet()) {
        if (stack.getValue().hasOutdatedVariables(state.spec(), state.stacks(), stack.getKey())) {
          names.add(stack.getKey());
        }
      }
    }
    SequencedSet<StackName> ordered = new LinkedHashSet<>(names);
    if (names.contains(StackCatalogue.TRACING_STACK)) {
      // The ingress stack's variables depend on the tracing stack.
      ordered.addFirst(StackCatalogue.TRACING_STACK);
      ordered.addAll(runningIngress(state));
    }
    return deploy(ordered, state, "cluster.yml");
  }

  /**
   * Redeploys the ingress stack if the tracing stack was started or stopped since it was deployed.
   */
  public static void updateTracing(ApiContext context, Attribution attribution)
      throws InterruptedException {
    context.changeReadingStore(state ->
        of(context, Collections.emptySortedMap(), attribution)
            .deploy(runningIngress(state), state, "tracing stack"));
  }

  /**
   * On the leader, redeploys an ingress that lacks the network of a stack. A failed attempt is not
   * repeated.
   */
  public static void enlargeIngressPool(ApiContext context) throws InterruptedException {
    StateChangeRequest change =
        state ->
            of(
                    context,
                    Collections.emptySortedMap(),
                    new Attribution("cluster", context.clock().instant()))
                .deploy(ingressToEnlarge(state.stacks()), state, "more app networks");
    if (context
            .cluster()
            .lastPass()
            .filter(pass -> !ingressToEnlarge(pass.input().stacks()).isEmpty())
            .isPresent()
        && change.apply(context.state()) instanceof Proposal.Accepted result
        && ingressToEnlarge(result.state().stacks()).isEmpty()) {
      context.changeReadingStore(change);
    }
  }

  private static List<StackName> ingressToEnlarge(SortedMap<StackName, DesiredStack> stacks) {
    return IngressNetworks.runningIngress(stacks)
        .filter(name ->
            stacks.get(name) instanceof DesiredStack.Running run
                && run.rollback().isEmpty()
                && run.ingressNetwork().orElse(0) < IngressNetworks.highestInUse(stacks))
        .stream()
        .toList();
  }

  private static List<StackName> runningIngress(ClusterState state) {
    return state.stacks().get(StackCatalogue.CORE_STACK) instanceof DesiredStack.Running
        ? List.of(StackCatalogue.CORE_STACK)
        : List.of();
  }

  private Proposal.Accepted deploy(Iterable<StackName> names, ClusterState state, String cause) {
    SortedMap<StackName, DesiredStack> desiredStacks = new TreeMap<>(state.stacks());
    List<DocumentWrite> writes = new ArrayList<>();
    for (StackName name : names) {
      prepare(name, state.withStacks(desiredStacks), cause)
          .filter(deployment -> deployment.imageUpdate().isEmpty())
          .filter(deployment -> fits(writes, deployment.writes()))
          .ifPresent(deployment -> {
            writes.addAll(deployment.writes());
            desiredStacks.put(name, deployment.desired());
          });
    }
    return new Proposal.Accepted(
        writes.isEmpty() ? state : state.withStacks(desiredStacks), writes);
  }

  /**
   * Returns the deployments that must follow the commit of the spec, because the nodes pull new
   * images first.
   */
  SortedMap<StackName, DeployStackRequest> imageUpdates(ClusterSpec before, ClusterState state) {
    SortedMap<StackName, DeployStackRequest> requests = new TreeMap<>();
    for (StackName name : state.spec().stacks().keySet()) {
      if (hasChangedSpec(name, before, state)) {
        prepare(name, state, "cluster.yml")
            .flatMap(Deployment::imageUpdate)
            .ifPresent(request -> requests.put(name, request));
      }
    }
    return requests;
  }

  /** Returns the catalogue stacks whose spec differs from the previous one. */
  List<StackSpec> changed(ClusterSpec before, ClusterSpec next) {
    return next.stacks().values().stream()
        .filter(stack -> !stack.equals(before.stacks().get(stack.name())))
        .filter(stack -> isCatalogueStack(stack.name()))
        .toList();
  }

  /**
   * A different file deployed under the same name, or the file of another version, has its own
   * settings.
   */
  private boolean isCatalogueStack(StackName name) {
    return catalogueRequest(name)
        .filter(catalogueRequest ->
            repository.revisions(name).stream()
                .limit(1)
                .allMatch(last -> last.text().equals(catalogueRequest.text())))
        .isPresent();
  }

  private static boolean hasChangedSpec(StackName name, ClusterSpec before, ClusterState state) {
    Optional<StackSpec> current = Optional.ofNullable(state.spec().stacks().get(name));
    return current.filter(spec -> !spec.equals(before.stacks().get(name))).isPresent()
        || hasChangedIngressDomain(name, before, state);
  }

  /** A domain change does not redeploy an ingress stack that the operator has removed. */
  private static boolean hasChangedIngressDomain(
      StackName name, ClusterSpec before, ClusterState state) {
    Optional<DomainName> domain = state.spec().ingress().domain();
    return name.equals(StackCatalogue.CORE_STACK)
        && state.stacks().get(name) instanceof DesiredStack.Running
        && domain.isPresent()
        && !domain.equals(before.ingress().domain());
  }

  /**
   * Two stacks may try to evict the same old revision, and a commit cannot write a document twice.
   */
  private static boolean fits(List<DocumentWrite> writes, List<DocumentWrite> more) {
    return Collections.disjoint(writes, more)
        && writes.size() + more.size() <= MAX_WRITES
        && DocumentSet.bytes(writes) + DocumentSet.bytes(more) <= MAX_BYTES;
  }

  private Optional<Deployment> prepare(StackName name, ClusterState state, String cause) {
    SpecStackSettings specSettings = SpecStackSettings.of(state.spec(), name);
    DesiredStack desired =
        Optional.ofNullable(state.stacks().get(name)).orElseGet(DesiredStack.Removed::new);
    return switch (desired) {
      case DesiredStack.Running run ->
          repository
              .current(name, run.content())
              .filter(last ->
                  !run.settings().equals(specSettings.content())
                      || last.hasOutdatedVariables(state.spec(), state.stacks(), name)
                      || last.lacksIngressNetworks(name, state.stacks()))
              .flatMap(last ->
                  prepare(
                      name, state, redeployRequest(last, specSettings), Optional.of(last), cause));
      case DesiredStack.Stopped _ -> Optional.empty();
      case DesiredStack.Removed _ ->
          catalogueRequest(name)
              .flatMap(request -> prepare(name, state, request, Optional.empty(), cause));
    };
  }

  /** Drops the stored values that cluster.yml now sets, so that each value has one source. */
  private static DeployStackRequest redeployRequest(
      StackRevision last, SpecStackSettings specSettings) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>(last.values().byName());
    values.keySet().removeAll(specSettings.values().byName().keySet());
    return new DeployStackRequest(last.file(), last.text(), values, last.app());
  }

  /** Empty if a stack of that name was deployed outside of pcctl. */
  private Optional<DeployStackRequest> catalogueRequest(StackName name) {
    return observed.apply(name).filter(existing -> !existing.isManaged()).isPresent()
        ? Optional.empty()
        : StackCatalogue.find(name.value())
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
            .map(text ->
                new DeployStackRequest(name.value(), text, new TreeMap<>(), new TreeMap<>()));
  }

  private Optional<Deployment> prepare(
      StackName name,
      ClusterState state,
      DeployStackRequest request,
      Optional<StackRevision> before,
      String cause) {
    var stacks = state.stacks();
    SpecStackSettings specSettings =
        SpecStackSettings.of(state.spec(), name)
            .withVariables(
                state.spec(), stacks, name, request.text(), new VariableValues(request.values()));
    Optional<StackStatus> existing = observed.apply(name);
    StackRevisionRetention retention =
        new StackRevisionRetention(repository, name, existing, observed, stacks);
    try {
      DeployRequestParser.Parsed parsed =
          new DeployRequestParser(
                  repository,
                  name,
                  specSettings,
                  before,
                  VolumePlacement.fromRecords(planningInput.apply(state), repository, volumes))
              .parse(
                  request,
                  state.spec(),
                  attribution,
                  before
                      .filter(last -> last.lacksIngressNetworks(name, stacks))
                      .map(_ -> new StackEdit(repository, name, before, 0)));
      StackRevision revision =
          parsed
              .revision()
              .withOverrides(before.map(StackRevision::overrides).orElseGet(TreeMap::new))
              .withCause(cause);
      retention.checkQuota(revision);
      Optional<DeployStackRequest> imageUpdate =
          before
              .filter(last -> !last.specSettings().settings().equals(specSettings.settings()))
              .filter(last -> !last.images().equals(parsed.revision().images()))
              .map(_ -> request);
      AuthorizedRevision authorized =
          StackAuthorizer.asOwner(name, state, repository, planningInput.apply(state))
              .checkRevision(name, revision);
      DeploymentInput input =
          DeploymentInput.of(
              stacks, planningInput.apply(state), repository, name, revision, retention.inUse());
      DeploymentChecks.checkRevision(input);
      DesiredStack.Running desired =
          StackStateLookup.desired(name, input.resolved(), existing)
              .withSettings(specSettings.content());
      return Optional.of(
          new Deployment(
              withFiles(retention.writes(authorized), parsed),
              retention.withFallbacks(desired, revision),
              imageUpdate));
    } catch (ApiException needsOperator) {
      return Optional.empty();
    }
  }

  /** Adds the large files that are not stored yet. */
  private List<DocumentWrite> withFiles(
      List<DocumentWrite> writes, DeployRequestParser.Parsed parsed) {
    List<DocumentWrite> all = new ArrayList<>(writes);
    for (var entry : parsed.files().entrySet()) {
      var name = entry.getKey();
      var text = entry.getValue();
      if (!repository.documents().containsKey(name)) {
        all.add(new DocumentWrite.Put(name, DocumentWrite.ABSENT, DocumentContent.of(text)));
      }
    }
    return all;
  }
}
