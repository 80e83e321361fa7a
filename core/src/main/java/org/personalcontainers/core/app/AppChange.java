package org.personalcontainers.core.app;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.app.AppSpec.Limits;
import org.personalcontainers.core.app.AppSpec.Mount;
import org.personalcontainers.core.app.AppSpec.PublishedPort;
import org.personalcontainers.core.app.AppSpec.UrlPath;
import org.personalcontainers.core.app.AppSpec.Web;
import org.personalcontainers.core.app.AppSpec.Web.EntryPoint;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The settings of an app that a client names. Omitted ones keep their value, which for a new app is
 * the default.
 *
 * @param image a full reference, or only a new :TAG or @DIGEST
 * @param domains without a domain, only other services can reach the app
 * @param internal whether the domains are served only on the internal entry point
 * @param port the container's HTTP port
 * @param route the path prefix that is routed; an empty text removes it
 * @param health the path of the HTTP health check; an empty text removes it
 * @param logins adds USER:HASH or USER:PASSWORD, and removes by user
 * @param open removes all logins
 * @param volumes adds NAME:TARGET or PATH:TARGET, and removes by target
 * @param memory the limit of each container, such as 256M; 0 removes it, as for the CPUs
 * @param autoUpdate a policy, or off
 * @param publish adds PORT:CONTAINER_PORT[/udp], and removes by PORT[/udp]
 * @param secrets the cluster secrets to mount in /run/secrets
 */
public record AppChange(
    Optional<String> image,
    Optional<ListChange> domains,
    Optional<Boolean> internal,
    Optional<Integer> port,
    Optional<String> route,
    Optional<String> health,
    Optional<ListChange> logins,
    Optional<Boolean> open,
    Optional<Boolean> hsts,
    Optional<EnvChange> env,
    Optional<Integer> replicas,
    Optional<ListChange> volumes,
    Optional<String> memory,
    Optional<String> cpus,
    Optional<String> autoUpdate,
    Optional<String> autoUpdateInterval,
    Optional<ListChange> publish,
    Optional<ListChange> secrets,
    Optional<AccessChange> access) {
  /** Removes items, then adds items. An added item replaces the one with the same key. */
  public record ListChange(List<String> add, List<String> remove) {
    public ListChange {
      add = List.copyOf(add);
      remove = List.copyOf(remove);
    }
  }

  /**
   * Removes variables, then sets variables. A secret variable stays secret.
   *
   * @param set a value is secret if its name suggests that
   * @param setSecret values that are stored encrypted and never displayed
   */
  public record EnvChange(
      SortedMap<String, String> set, SortedMap<String, String> setSecret, List<String> remove) {
    public EnvChange {
      set = SortedCopies.copy(set);
      setSecret = SortedCopies.copy(setSecret);
      remove = List.copyOf(remove);
    }

    @Override
    public String toString() {
      return "EnvChange[***]";
    }
  }

  /**
   * Returns a new app. Throws {@link InvalidValueException}, which starts with the field's name.
   */
  public AppSpec create(StackName name) {
    return applyTo(AppSpec.of(name, ""));
  }

  /** Returns the changed app. Throws like {@link #create}. */
  public AppSpec applyTo(AppSpec app) {
    String newImage = field("image", () -> image(app.image()));
    Optional<Web> web = web(app);
    AppSpec.Environment environment = field("env", () -> environment(app.environment()));
    List<Mount> mounts =
        field(
            "volumes",
            () -> merge(app.mounts(), volumes, Mount::parse, mount -> mount.target().value()));
    Optional<String> newMemory = limit(memory, app.limits().memory());
    field("memory", () -> new Limits(newMemory, Optional.empty()));
    Limits limits = field("cpus", () -> new Limits(newMemory, limit(cpus, app.limits().cpus())));
    Optional<AutoUpdate> updates = field("autoUpdate", () -> autoUpdate(app.autoUpdate()));
    var ports =
        field(
            "publish",
            () -> merge(app.published(), publish, PublishedPort::new, PublishedPort::key));
    var names =
        field("secrets", () -> merge(app.secrets(), secrets, SecretName::new, SecretName::value));
    int count = replicas.orElse(app.replicas());
    return field(
        "replicas",
        () ->
            new AppSpec(
                app.name(),
                newImage,
                web,
                environment,
                count,
                mounts,
                limits,
                updates,
                ports,
                names));
  }

  /** Returns this change with each added login converted. */
  public AppChange mapLogins(UnaryOperator<List<String>> convert) {
    return new AppChange(
        image,
        domains,
        internal,
        port,
        route,
        health,
        logins.map(it -> new ListChange(convert.apply(it.add()), it.remove())),
        open,
        hsts,
        env,
        replicas,
        volumes,
        memory,
        cpus,
        autoUpdate,
        autoUpdateInterval,
        publish,
        secrets,
        access);
  }

  /** Returns the values that this change sets. */
  public VariableValues variables() {
    SortedMap<VariableName, VariableValue> all = new TreeMap<>();
    if (env.isPresent()) {
      env.get()
          .setSecret()
          .forEach((name, text) -> all.put(new VariableName(name), new VariableValue.Secret(text)));
      env.get()
          .set()
          .forEach((name, text) ->
              all.put(new VariableName(name), new VariableName(name).toValue(text)));
    }
    return new VariableValues(all);
  }

  /** A registry port is not mistaken for a tag. */
  private String image(String current) {
    String text = image.orElse(current);
    String name = current.replaceFirst("@.*$", "").replaceFirst(":[^/]*$", "");
    String full = text.startsWith(":") || text.startsWith("@") ? name + text : text;
    return new ImageReference(full).value();
  }

  private Optional<Web> web(AppSpec app) {
    Optional<Web> web = app.web();
    List<DomainName> names =
        field(
            "domains",
            () ->
                merge(
                    web.map(Web::domains).orElse(List.of()),
                    domains,
                    DomainName::new,
                    DomainName::value));
    if (names.isEmpty()) {
      checkNeedsNoDomain(app);
      return Optional.empty();
    }
    Optional<UrlPath> newRoute = field("route", () -> path(route, web.flatMap(Web::route)));
    Optional<UrlPath> newHealth = field("health", () -> path(health, web.flatMap(Web::health)));
    List<BasicAuthLogin> kept = open.orElse(false) ? List.of() : app.logins();
    List<BasicAuthLogin> users =
        field("logins", () -> merge(kept, logins, BasicAuthLogin::parse, BasicAuthLogin::user));
    Web.Hsts newHsts =
        hsts.map(enabled -> enabled ? Web.Hsts.ENABLED : Web.Hsts.DISABLED)
            .or(() -> web.map(Web::hsts))
            .orElse(Web.Hsts.ENABLED);
    EntryPoint entryPoint =
        internal.orElse(app.isOnInternalEntryPoint()) ? EntryPoint.INTERNAL : EntryPoint.PUBLIC;
    int newPort = port.or(() -> web.map(Web::port)).orElse(Web.DEFAULT_PORT);
    return Optional.of(
        field(
            "port",
            () -> new Web(names, newPort, newRoute, newHealth, users, newHsts, entryPoint)));
  }

  private void checkNeedsNoDomain(AppSpec app) {
    if (app.web().isPresent() && !internal.orElse(false)) {
      throw new InvalidValueException(
          "domains: cannot remove the last domain of app " + app.name(),
          "add another one, or make the app internal (--internal) if only other services connect to it");
    }
    requireDomain("internal", internal.filter(value -> !value));
    requireDomain("port", port);
    requireDomain("route", route);
    requireDomain("health", health);
    requireDomain("logins", logins);
    requireDomain("hsts", hsts);
  }

  private static void requireDomain(String field, Optional<?> value) {
    if (value.isPresent()) {
      throw new InvalidValueException(
          field + ": this setting requires a domain", "add a domain, or omit the setting");
    }
  }

  private static Optional<UrlPath> path(Optional<String> given, Optional<UrlPath> current) {
    return given.isEmpty() ? current : given.filter(text -> !text.isEmpty()).map(UrlPath::new);
  }

  private static Optional<String> limit(Optional<String> given, Optional<String> current) {
    return given.or(() -> current).filter(text -> !text.equals("0"));
  }

  private Optional<AutoUpdate> autoUpdate(Optional<AutoUpdate> current) {
    Optional<UpdatePolicy> policy =
        autoUpdate.isEmpty()
            ? current.map(AutoUpdate::policy)
            : autoUpdate.filter(text -> !text.equals("off")).map(UpdatePolicy::parse);
    autoUpdateInterval.ifPresent(AutoUpdate::parseInterval);
    if (policy.isEmpty() && autoUpdateInterval.isPresent()) {
      throw new InvalidValueException(
          "an interval requires a policy", "set one with --auto-update");
    }
    Optional<String> interval = autoUpdateInterval.or(() -> current.flatMap(AutoUpdate::interval));
    return policy.map(chosen -> new AutoUpdate(chosen, interval));
  }

  private AppSpec.Environment environment(AppSpec.Environment current) {
    AppSpec.Environment environment = current;
    for (String text : env.map(EnvChange::remove).orElse(List.of())) {
      requireItem(text, current.names().stream().map(VariableName::value).toList());
      environment = environment.without(new VariableName(text));
    }
    return environment.with(variables());
  }

  private static <T> List<T> merge(
      List<T> current,
      Optional<ListChange> change,
      Function<String, T> parser,
      Function<T, String> key) {
    Map<String, T> items = new LinkedHashMap<>();
    current.forEach(item -> items.put(key.apply(item), item));
    for (String name : change.map(ListChange::remove).orElse(List.of())) {
      requireItem(name, current.stream().map(key).toList());
      items.remove(name);
    }
    change.map(ListChange::add).orElse(List.of()).stream()
        .map(parser)
        .forEach(item -> items.put(key.apply(item), item));
    return List.copyOf(items.values());
  }

  private static void requireItem(String name, List<String> existing) {
    if (!existing.contains(name)) {
      throw new InvalidValueException(
          "the app does not have " + InvalidValueException.quoted(name),
          existing.isEmpty() ? "omit it" : "use one of: " + String.join(", ", existing));
    }
  }

  private static <T> T field(String name, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (InvalidValueException invalid) {
      throw new InvalidValueException(name + ": " + invalid.problem(), invalid.remedy());
    }
  }
}
