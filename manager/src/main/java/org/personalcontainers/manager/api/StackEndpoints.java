package org.personalcontainers.manager.api;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.DeployStackRequest;
import org.personalcontainers.core.api.DeployStackResult;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.api.StackList;
import org.personalcontainers.core.api.StackSource;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.VariableValue;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.stack.StackRevision;
import org.personalcontainers.transport.http.ServerResponse;

/** Stack endpoints. They store the desired state, which the leader then reconciles. */
record StackEndpoints(ApiContext context) {
  private static final Set<PlanResponse.Kind> TRANSIENT_KINDS =
      EnumSet.of(PlanResponse.Kind.NODE, PlanResponse.Kind.DEPENDENCY, PlanResponse.Kind.SAFETY);

  private static final JsonCodec<StackList> STACKS = JsonCodec.of(StackList.class);
  private static final JsonCodec<DeployStackRequest> DEPLOY_REQUEST =
      JsonCodec.of(DeployStackRequest.class);
  private static final JsonCodec<StackSource> SOURCE = JsonCodec.of(StackSource.class);
  private static final JsonCodec<DeployStackResult> CHANGE = JsonCodec.of(DeployStackResult.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.get(
            "/v1/stacks",
            StackList.class,
            "List stacks and their state; `?hash=H&wait=S` waits up to S seconds (at most 25) until"
                + " the hash differs from H; `?own=yes` accepts only the leader's own observations",
            this::stacks),
        Endpoint.get(
            "/v1/stacks/{stack}/source",
            StackSource.class,
            "Get the stack's current compose file and its settings from cluster.yml",
            this::source),
        Endpoint.post(
            "/v1/stacks/{stack}",
            DeployStackRequest.class,
            DeployStackResult.class,
            "Deploy a stack; supports `?dry=yes`",
            this::deploy),
        Endpoint.post(
            "/v1/stacks/{stack}/rollback",
            DeployStackResult.class,
            "Redeploy the previous revision; with `?from=CONTENT` only if that is still the desired"
                + " content; supports `?dry=yes`",
            this::rollback),
        Endpoint.post(
            "/v1/stacks/{stack}/stop",
            DeployStackResult.class,
            "Stop a stack and keep its revisions and volumes; supports `?dry=yes`",
            apiRequest ->
                startOrStop(apiRequest, EventType.STACK_STOPPED, "stopped", StackStartStop::stop)),
        Endpoint.post(
            "/v1/stacks/{stack}/start",
            DeployStackResult.class,
            "Start a stopped stack; supports `?dry=yes`",
            apiRequest ->
                startOrStop(apiRequest, EventType.STACK_STARTED, "started", StackStartStop::start)),
        new Endpoint(
            "DELETE",
            "/v1/stacks/{stack}",
            Optional.empty(),
            Optional.of(DeployStackResult.class),
            "Remove a stack and keep its volumes; supports `?dry=yes`",
            this::remove));
  }

  private ServerResponse stacks(ApiRequest apiRequest) throws InterruptedException {
    String knownHash = apiRequest.query("hash").orElse("");
    long end = System.nanoTime() + StatusEndpoints.waitTimeout(apiRequest).toNanos();
    while (true) {
      long changes = context.cluster().changes();
      StackList stacks =
          stacks(
              apiRequest.query("own").isPresent()
                  ? ClusterSnapshot.of(context.lastPass())
                  : context.snapshot());
      long left = end - System.nanoTime();
      if (!stacks.hash().equals(knownHash) || left <= 0) {
        return ApiResponses.of(STACKS, stacks);
      }
      context.cluster().awaitChange(changes, Duration.ofNanos(left));
    }
  }

  private StackList stacks(ClusterSnapshot snapshot) {
    List<StackList.Stack> all =
        StackView.of(context, snapshot).all().stream()
            .map(stack -> withWaitReason(stack, snapshot.plan()))
            .toList();
    String hash = ContentHash.of(all.toString().getBytes(StandardCharsets.UTF_8)).value();
    return new StackList(hash.substring(0, 16), all);
  }

  /**
   * Adds the plan's reason to a stack that is starting. Reasons that need the operator are omitted,
   * because the operator may have acted since the plan was computed.
   */
  private static StackList.Stack withWaitReason(StackList.Stack stack, Plan plan) {
    Optional<String> reason =
        PlanView.waits(plan).stream()
            .filter(wait -> wait.subject().equals("stack " + stack.name()))
            .filter(wait -> TRANSIENT_KINDS.contains(wait.kind()))
            .map(PlanResponse.Wait::text)
            .findFirst();
    return stack.state() == StackList.State.STARTING && reason.isPresent()
        ? new StackList.Stack(
            stack.name(), stack.state(), reason.get(), stack.source(), stack.services())
        : stack;
  }

  private static StackName name(ApiRequest apiRequest) {
    try {
      return new StackName(apiRequest.pathParameter("stack"));
    } catch (IllegalArgumentException invalid) {
      throw ApiException.badRequest(
          String.valueOf(invalid.getMessage()), "to list stacks, run: pcctl stack ls");
    }
  }

  /** Before the first deployment, returns only the settings from cluster.yml. */
  private ServerResponse source(ApiRequest apiRequest) {
    StackName name = name(apiRequest);
    StackUpdater updater = new StackUpdater(context, name);
    Optional<StackRevision> revision =
        updater
            .lookup()
            .currentContent()
            .flatMap(content -> context.stackRepository().find(name, content));
    VariableValues settings =
        VariableValues.merge(
            updater.specSettings().values(),
            masked(revision),
            DeployRequestParser.builtInVariables(name));
    return ApiResponses.of(
        SOURCE,
        new StackSource(
            revision.map(StackRevision::file).orElse(""),
            revision.map(StackRevision::text).orElse(""),
            settings.byName()));
  }

  /** Reveals only that a secret value is set. */
  private static VariableValues masked(Optional<StackRevision> revision) {
    SortedMap<VariableName, VariableValue> masked = new TreeMap<>();
    revision
        .map(StackRevision::settingValues)
        .orElse(VariableValues.NONE)
        .byName()
        .forEach((name, value) -> masked.put(name, masked(value)));
    return new VariableValues(masked);
  }

  /** An empty value stays empty, because it disables the parts of the file that depend on it. */
  private static VariableValue masked(VariableValue value) {
    return value instanceof VariableValue.Secret && !value.reveal().isEmpty()
        ? new VariableValue.Secret("***")
        : value;
  }

  private ServerResponse deploy(ApiRequest apiRequest) throws InterruptedException {
    StackName name = name(apiRequest);
    StackUpdater updater = new StackUpdater(context, name);
    DeployStackResult change = updater.deploy(apiRequest.body(DEPLOY_REQUEST), apiRequest);
    recordEvent(apiRequest, change, EventType.STACK_DEPLOYED, "deployed");
    return ApiResponses.of(CHANGE, change);
  }

  private ServerResponse rollback(ApiRequest apiRequest) throws InterruptedException {
    StackName name = name(apiRequest);
    DeployStackResult change = new StackUpdater(context, name).rollback(apiRequest);
    recordEvent(apiRequest, change, EventType.STACK_ROLLED_BACK, "rolled back");
    return ApiResponses.of(CHANGE, change);
  }

  /** An operation that keeps the stack's revisions. */
  private interface Operation {
    DeployStackResult apply(StackStartStop startStop, ApiRequest apiRequest)
        throws InterruptedException;
  }

  private ServerResponse startOrStop(
      ApiRequest apiRequest, EventType type, String verb, Operation operation)
      throws InterruptedException {
    StackName name = name(apiRequest);
    DeployStackResult change =
        operation.apply(new StackStartStop(context, new StackUpdater(context, name)), apiRequest);
    recordEvent(apiRequest, change, type, verb);
    return ApiResponses.of(CHANGE, change);
  }

  private ServerResponse remove(ApiRequest apiRequest) throws InterruptedException {
    StackName name = name(apiRequest);
    DeployStackResult change = new StackUpdater(context, name).remove(apiRequest);
    recordEvent(apiRequest, change, EventType.STACK_REMOVED, "removed");
    return ApiResponses.of(CHANGE, change);
  }

  private void recordEvent(
      ApiRequest apiRequest, DeployStackResult change, EventType type, String verb) {
    StackName name = name(apiRequest);
    List<String> names = new ArrayList<>();
    change
        .services()
        .forEach(service -> names.add(service.name() + " " + StackView.describe(service.kind())));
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
