package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.RestartStackRequest;
import org.personalcontainers.core.api.workload.ScaleStackRequest;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackPasswordList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.cluster.spec.SpecStackDeployer;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.workload.deploy.ComposeImport;
import org.personalcontainers.manager.workload.deploy.ServiceOverrider;
import org.personalcontainers.manager.workload.deploy.StackDeployer;
import org.personalcontainers.manager.workload.deploy.StackEdit;
import org.personalcontainers.manager.workload.deploy.StackHistoryView;
import org.personalcontainers.manager.workload.deploy.StackRemover;
import org.personalcontainers.manager.workload.deploy.StackRollback;
import org.personalcontainers.manager.workload.deploy.StackStartStop;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.registry.ImageUpdateRecord;
import org.personalcontainers.manager.workload.stack.StackListBuilder;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Stack endpoints. They store the desired state, which the leader then reconciles. */
record StackEndpoints(
    ApiContext context, Supplier<HealthMonitor> health, BindSourceUploads uploads) {
  private static final Set<PlanResponse.Kind> TRANSIENT_KINDS =
      EnumSet.of(PlanResponse.Kind.NODE, PlanResponse.Kind.DEPENDENCY, PlanResponse.Kind.SAFETY);

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(WorkloadApi.LIST_STACKS, this::list),
        ApiRoute.of(WorkloadApi.GET_STACK_SOURCE, request -> historyView(request).source()),
        ApiRoute.of(WorkloadApi.GET_STACK, request -> historyView(request).details(request)),
        ApiRoute.of(WorkloadApi.GET_STACK_HISTORY, request -> historyView(request).history()),
        ApiRoute.of(WorkloadApi.READ_STACK_PASSWORDS, this::passwords),
        ApiRoute.of(
            WorkloadApi.LIST_STACK_OWNERS, _ -> StackOwnership.read(context.cluster().documents())),
        ApiRoute.of(
            WorkloadApi.SET_STACK_OWNER,
            (request, change) ->
                new StackOwnership(context, request.path(STACK)).transfer(change.owner(), request)),
        ApiRoute.of(WorkloadApi.SCALE_STACK, this::scale),
        ApiRoute.of(WorkloadApi.RESTART_STACK, this::restart),
        ApiRoute.of(
            WorkloadApi.DEPLOY_STACK,
            (apiRequest, request) -> deploy(apiRequest, request, Optional.empty(), false)),
        ApiRoute.of(
            WorkloadApi.UPLOAD_BIND_SOURCE,
            (apiRequest, piece) -> uploads.upload(apiRequest.path(STACK), piece, apiRequest)),
        ApiRoute.of(StackFileApi.GET_IMPORT, request -> composeImport(request).status()),
        ApiRoute.of(StackFileApi.BEGIN_IMPORT, this::beginImport),
        ApiRoute.of(StackFileApi.RESUME_IMPORT, request -> composeImport(request).resume(request)),
        ApiRoute.of(StackFileApi.FINISH_IMPORT, request -> composeImport(request).finish(request)),
        ApiRoute.of(WorkloadApi.ROLLBACK_STACK, this::rollback),
        ApiRoute.of(WorkloadApi.STOP_STACK, this::stop),
        ApiRoute.of(WorkloadApi.START_STACK, this::start),
        ApiRoute.of(WorkloadApi.REMOVE_STACK, this::remove));
  }

  private StackList list(ApiRequest apiRequest) throws InterruptedException {
    String knownHash = apiRequest.query(ApiParameters.HASH).orElse("");
    long end = System.nanoTime() + StatusEndpoints.waitTimeout(apiRequest).toNanos();
    while (true) {
      long changes = context.cluster().changes();
      ClusterSnapshot snapshot =
          apiRequest.isSet(ApiParameters.LEADER_ONLY)
              ? ClusterSnapshot.of(context.lastPass())
              : health.get().snapshot();
      StackList stacks = stacks(snapshot);
      long left = end - System.nanoTime();
      if (!stacks.hash().equals(knownHash) || left <= 0) {
        List<Finding> findings = health.get().reportWithoutPolling(snapshot).findings();
        return new StackList(
            stacks.hash(), stacks.stacks(), stacks.updates(), findings, snapshot.ageSeconds());
      }
      context.cluster().awaitChange(changes, Duration.ofNanos(left));
    }
  }

  private StackList stacks(ClusterSnapshot snapshot) {
    List<StackList.Stack> all =
        StackListBuilder.of(context, snapshot).all().stream()
            .map(stack -> withWaitReason(stack, snapshot))
            .toList();
    List<StackList.ImageUpdate> updates = ImageUpdateRecord.list(context.cluster().documents());
    String hash = ContentHash.of((all + "" + updates).getBytes(StandardCharsets.UTF_8)).value();
    return new StackList(hash.substring(0, 16), all, updates, List.of(), Optional.empty());
  }

  /**
   * Adds the plan's reason to a stack that is starting. Reasons that need the operator are omitted,
   * because the operator may have acted since the plan was computed.
   */
  private static StackList.Stack withWaitReason(StackList.Stack stack, ClusterSnapshot snapshot) {
    Optional<String> reason =
        PlanView.waits(snapshot.plan()).stream()
            .filter(wait -> wait.subject().equals(PlanSubject.Kind.STACK.named(stack.name())))
            .filter(wait -> TRANSIENT_KINDS.contains(wait.kind()))
            .map(PlanResponse.Wait::text)
            .findFirst()
            .or(() -> delayingNodes(snapshot).filter(_ -> stack.note().isEmpty()));
    return stack.state() == StackList.State.STARTING && reason.isPresent()
        ? new StackList.Stack(
            stack.name(),
            stack.state(),
            reason.get(),
            stack.source(),
            stack.services(),
            stack.urls(),
            stack.health(),
            stack.startPeriodSeconds(),
            stack.ports(),
            stack.survivesNodeLoss(),
            stack.failoverObstacles())
        : stack;
  }

  /** The leader waits for such a node in each pass, and swarm can still assign tasks to it. */
  private static Optional<String> delayingNodes(ClusterSnapshot snapshot) {
    List<NodeName> nodes =
        snapshot.input().spec().nodes().keySet().stream()
            .filter(node ->
                snapshot.slow().containsKey(node) || snapshot.input().status(node).isEmpty())
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "slow or unreachable nodes can delay the deployment: "
                + NameListFormatter.format(nodes));
  }

  private StackPasswordList passwords(ApiRequest apiRequest) {
    context.lastPass();
    StackName name = apiRequest.path(STACK);
    SortedMap<VariableName, String> passwords =
        new StackPasswords(StackRepository.of(context), name)
            .of(new StackStateLookup(context, name).effectiveRevision());
    if (passwords.isEmpty()) {
      throw ApiException.notFound(
          "no passwords are stored for stack \"" + name + "\"",
          "to list its settings, run: pcctl stack show " + name);
    }
    context.recordEvent(
        apiRequest,
        EventType.STACK_PASSWORDS_READ,
        EventSubject.Kind.STACK.named(name),
        "read the passwords of stack " + name);
    return new StackPasswordList(passwords);
  }

  DeployStackResult deploy(
      ApiRequest apiRequest,
      DeployStackRequest request,
      Optional<StackEdit> edit,
      boolean setsEmail)
      throws InterruptedException {
    StackName name = apiRequest.path(STACK);
    new StackOwnership(context, name).claim(apiRequest, uploads);
    DeployStackResult change =
        uploads.checkExisting(
            new StackDeployer(context, name).deploy(request, edit, setsEmail, _ -> {}, apiRequest));
    return complete(apiRequest, change, EventType.STACK_DEPLOYED, "deployed");
  }

  private DeployStackResult rollback(ApiRequest request) throws InterruptedException {
    return complete(
        request,
        new StackRollback(context, request.path(STACK)).rollback(request),
        EventType.STACK_ROLLED_BACK,
        "rolled back");
  }

  private StackHistoryView historyView(ApiRequest apiRequest) {
    return new StackHistoryView(context, apiRequest.path(STACK));
  }

  private DeployStackResult scale(ApiRequest apiRequest, ScaleStackRequest request)
      throws InterruptedException {
    StackName name = apiRequest.path(STACK);
    DeployStackResult change = new ServiceOverrider(context, name).scale(request, apiRequest);
    recordEvent(apiRequest, change, EventType.STACK_SCALED, "scaled");
    return change;
  }

  private DeployStackResult restart(ApiRequest apiRequest, RestartStackRequest request)
      throws InterruptedException {
    StackName name = apiRequest.path(STACK);
    DeployStackResult change = new ServiceOverrider(context, name).restart(request, apiRequest);
    recordEvent(apiRequest, change, EventType.STACK_RESTARTED, "restarted");
    return change;
  }

  private DeployStackResult stop(ApiRequest request) throws InterruptedException {
    DeployStackResult change = new StackStartStop(context, request.path(STACK)).stop(request);
    return complete(request, change, EventType.STACK_STOPPED, "stopped");
  }

  private ComposeImport composeImport(ApiRequest request) {
    return new ComposeImport(context, request.path(STACK));
  }

  private DeployStackResult beginImport(ApiRequest request, DeployStackRequest file)
      throws InterruptedException {
    DeployStackResult change = composeImport(request).begin(request, file, uploads::exists);
    return complete(request, change, EventType.STACK_DEPLOYED, "created for an import");
  }

  private DeployStackResult start(ApiRequest request) throws InterruptedException {
    DeployStackResult change = new StackStartStop(context, request.path(STACK)).start(request);
    return complete(request, change, EventType.STACK_STARTED, "started");
  }

  private DeployStackResult remove(ApiRequest request) throws InterruptedException {
    DeployStackResult change = new StackRemover(context, request.path(STACK)).remove(request);
    return complete(request, change, EventType.STACK_REMOVED, "removed");
  }

  private DeployStackResult complete(
      ApiRequest apiRequest, DeployStackResult change, EventType type, String verb)
      throws InterruptedException {
    recordEvent(apiRequest, change, type, verb);
    if (apiRequest.path(STACK).equals(StackCatalogue.TRACING_STACK) && !apiRequest.isDryRun()) {
      SpecStackDeployer.updateTracing(context, context.attribution(apiRequest));
    }
    return change;
  }

  private void recordEvent(
      ApiRequest apiRequest, DeployStackResult change, EventType type, String verb) {
    StackName name = apiRequest.path(STACK);
    List<String> names = new ArrayList<>();
    for (var service : change.services()) {
      names.add(service.name() + " " + StackListBuilder.describe(service.kind()));
    }
    switch (change.outcome()) {
      case CHANGED ->
          context.recordEvent(
              apiRequest,
              type,
              EventSubject.Kind.STACK.named(name),
              verb + " stack " + name + ": " + String.join(", ", names));
      case UNCHANGED, DRY_RUN -> {}
    }
  }
}
