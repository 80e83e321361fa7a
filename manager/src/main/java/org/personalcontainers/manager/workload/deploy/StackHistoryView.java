package org.personalcontainers.manager.workload.deploy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.StackDetails;
import org.personalcontainers.core.api.workload.StackHistory;
import org.personalcontainers.core.api.workload.StackHistory.Status;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.cert.StackUrls;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.StackListBuilder;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Builds the API representation of the revisions of one stack. */
public record StackHistoryView(ApiContext context, StackName name) {
  private static final String MASK = "***";
  private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^/@]*:.*@");

  public StackHistory history() {
    Map<Integer, Status> statuses = statuses();
    return new StackHistory(
        StackRepository.of(context).revisions(name).stream()
            .map(revision -> entry(revision, statuses))
            .toList());
  }

  /** Returns the requested revision, or else the one that runs. */
  public StackDetails details(RequestContext request) {
    Map<Integer, Status> statuses = statuses();
    StackStateLookup lookup = new StackStateLookup(context, name);
    StackRevision revision =
        request
            .query(ApiParameters.STACK_REVISION)
            .map(lookup::revision)
            .or(lookup::effectiveRevision)
            .orElseThrow(lookup::notManaged);
    SortedMap<VariableName, String> settings = settings(revision, request.caller().role());
    SortedMap<VariableName, VariableValue> masked =
        new TreeMap<>(VariableValues.builtIn(name).byName());
    settings.forEach((variable, text) -> masked.put(variable, new VariableValue.Plain(text)));
    return new StackDetails(
        name,
        entry(revision, statuses),
        revision.text(),
        settings,
        revision.overrides(),
        RenderedServices.parse(revision.stack().compose())
            .map(services ->
                StackUrls.of(services.file(), context.state().spec().ingress().internalPort()))
            .orElseGet(List::of),
        StackExtensions.notes(revision.text(), new VariableValues(masked)),
        RenderedServices.parse(revision.stack().compose())
            .map(it -> StackUrls.ports(it.file()))
            .orElse(List.of()),
        LoginLabels.hosts(revision.stack()));
  }

  /** Returns the status of the current revision, and of the running one if it is another. */
  private Map<Integer, Status> statuses() {
    StackStateLookup lookup = new StackStateLookup(context, name);
    StackList.State state =
        StackListBuilder.of(context, context.snapshot())
            .of(name)
            .map(StackList.Stack::state)
            .orElse(StackList.State.UNKNOWN);
    StackRevision current = lookup.currentRevision().orElseThrow(lookup::notManaged);
    Map<Integer, Status> statuses = new TreeMap<>();
    boolean isRestored =
        state == StackList.State.ROLLED_BACK
            && lookup.running().flatMap(DesiredStack.Running::rollback).isPresent();
    statuses.put(current.number(), isRestored ? Status.RUNNING : status(state));
    lookup.stillRunning().ifPresent(running -> statuses.put(running.number(), Status.RUNNING));
    return statuses;
  }

  private static Status status(StackList.State state) {
    return switch (state) {
      case RUNNING, COMPLETED, SCHEDULED, MODIFIED -> Status.RUNNING;
      case STARTING, WAITING -> Status.STARTING;
      case FAILED -> Status.FAILED;
      case ROLLED_BACK -> Status.ROLLED_BACK;
      case REMOVING, STOPPED -> Status.STOPPED;
      case UNMANAGED, UNKNOWN -> Status.UNKNOWN;
    };
  }

  private static StackHistory.Revision entry(
      StackRevision revision, Map<Integer, Status> statuses) {
    Status past = revision.rollbackReason().isPresent() ? Status.ROLLED_BACK : Status.SUPERSEDED;
    return new StackHistory.Revision(
        revision.number(),
        revision.at(),
        revision.by(),
        revision.cause(),
        revision.file(),
        revision.images(),
        statuses.getOrDefault(revision.number(), past),
        revision.rollbackReason());
  }

  /**
   * A variable that the file does not declare as a setting can hold a secret under any name, so
   * only admins see its value.
   */
  private static SortedMap<VariableName, String> settings(StackRevision revision, UserRole role) {
    var declared = VariableValues.merge(revision.specSettings().values(), revision.settingValues());
    SortedMap<VariableName, String> settings = new TreeMap<>();
    VariableValues.merge(declared, revision.values())
        .byName()
        .forEach((variable, value) -> {
          boolean isHidden =
              isSecret(value)
                  || (declared.find(variable).isEmpty()
                      && (role != UserRole.ADMIN || variable.isLikelySecret()));
          settings.put(variable, isHidden && !value.reveal().isEmpty() ? MASK : value.reveal());
        });
    ComposeYaml.settings(revision.text(), declared).stream()
        .filter(StackSetting::isPassword)
        .forEach(password -> settings.remove(password.hashName()));
    return settings;
  }

  static boolean isSecret(VariableValue value) {
    return value instanceof VariableValue.Secret
        || URL_WITH_PASSWORD.matcher(value.reveal()).find();
  }

  /** Before the first deployment, returns only the settings from cluster.yml. */
  public StackSource source() {
    StackStateLookup lookup = new StackStateLookup(context, name);
    Optional<StackRevision> revision =
        lookup.currentContent().flatMap(content -> StackRepository.of(context).find(name, content));
    VariableValues settings =
        VariableValues.merge(
            SpecStackSettings.of(context.state().spec(), name).values(),
            masked(revision),
            VariableValues.builtIn(name),
            SpecStackSettings.defaults(context.state().spec(), name));
    return new StackSource(
        revision.map(StackRevision::file).orElse(""),
        revision.filter(StackRevision::app).isPresent(),
        revision.map(StackRevision::text).orElse(""),
        settings.byName(),
        revision.map(StackRevision::overrides).orElseGet(Collections::emptySortedMap),
        context.state().spec().ingress().domain());
  }

  /** Reveals only that a secret value is set. */
  private VariableValues masked(Optional<StackRevision> revision) {
    Map<VariableName, UnaryOperator<String>> masks = new TreeMap<>();
    revision.stream()
        .flatMap(it -> ComposeYaml.settings(it.text(), it.values()).stream())
        .forEach(setting -> masks.put(setting.name(), setting::mask));
    SortedMap<VariableName, VariableValue> masked = new TreeMap<>();
    new StackPasswords(StackRepository.of(context), name)
        .keptValues(revision)
        .byName()
        .forEach(
            (name, value) -> masked.put(name, masked(value, masks.getOrDefault(name, _ -> MASK))));
    return new VariableValues(masked);
  }

  /** An empty value stays empty, because it disables the parts of the file that depend on it. */
  private static VariableValue masked(VariableValue value, UnaryOperator<String> mask) {
    return value instanceof VariableValue.Secret && !value.reveal().isEmpty()
        ? new VariableValue.Secret(mask.apply(value.reveal()))
        : value;
  }
}
