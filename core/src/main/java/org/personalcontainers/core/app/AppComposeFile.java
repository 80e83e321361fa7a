package org.personalcontainers.core.app;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.app.AppSpec.UrlPath;
import org.personalcontainers.core.app.AppSpec.Web;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/**
 * Generates the compose file of an app. The output is a pure function of the app and reads like a
 * handwritten file.
 */
public final class AppComposeFile {
  /** The name of an app's only service. */
  public static final String SERVICE = "app";

  /**
   * With start-first updates, swarm counts the old containers when it places the new ones and
   * spreads them unevenly. With several replicas, stopping one first causes no downtime.
   */
  private static final String STOP_FIRST = "      update_config: {order: stop-first}";

  private AppComposeFile() {}

  /** Returns the file name under which the app is deployed. */
  public static String fileName(AppSpec app) {
    return "app " + app.image();
  }

  /** Returns the app that a generated file describes, or empty if the file describes no app. */
  public static Optional<AppSpec> parse(StackName name, String file) {
    return new AppComposeFileParser(name, ComposeYaml.tree(file)).parse();
  }

  public static String render(AppSpec app) {
    List<String> lines = new ArrayList<>();
    lines.add("services:");
    lines.add("  " + SERVICE + ":");
    lines.add("    image: " + escape(app.image()));
    addEnvironment(lines, app);
    addMounts(lines, app);
    if (!app.published().isEmpty()) {
      lines.add("    ports:");
      app.published().forEach(port -> lines.add("      - \"" + port + "\""));
    }
    if (!app.secrets().isEmpty()) {
      lines.add("    secrets:");
      app.secrets().forEach(name -> lines.add("      - " + escape(name.value())));
    }
    if (app.web().isPresent()) {
      lines.add("    networks: [" + IngressNetworks.ISOLATED + "]");
    }
    lines.add("    deploy:");
    lines.add("      replicas: " + app.replicas());
    if (app.replicas() > 1) {
      lines.add(STOP_FIRST);
    }
    addLimits(lines, app.limits());
    Map<String, String> labels = new LinkedHashMap<>();
    app.web().ifPresent(web -> labels.putAll(labels(app, web)));
    app.autoUpdate().ifPresent(settings -> labels.putAll(settings.labels()));
    if (!labels.isEmpty()) {
      addLabels(lines, labels);
    }
    if (app.web().isPresent()) {
      lines.add("networks:");
      lines.add("  " + IngressNetworks.ISOLATED + ": {external: true}");
    }
    addVolumes(lines, app);
    if (!app.secrets().isEmpty()) {
      lines.add("secrets:");
      app.secrets().forEach(name -> lines.add("  " + escape(name.value()) + ": {external: true}"));
    }
    addSettings(lines, app.environment().secrets());
    return String.join("\n", lines) + "\n";
  }

  private static void addEnvironment(List<String> lines, AppSpec app) {
    SortedMap<VariableName, String> values = new TreeMap<>();
    app.environment().plain().forEach((name, text) -> values.put(name, escape(text)));
    app.environment().secrets().forEach(name -> values.put(name, "${" + name + "}"));
    if (!values.isEmpty()) {
      lines.add("    environment:");
      values.forEach((name, value) -> lines.add("      " + name + ": " + value));
    }
  }

  private static void addLimits(List<String> lines, AppSpec.Limits limits) {
    if (!limits.equals(AppSpec.Limits.NONE)) {
      lines.add("      resources:");
      lines.add("        limits:");
      limits.cpus().ifPresent(cpus -> lines.add("          cpus: " + escape(cpus)));
      limits.memory().ifPresent(memory -> lines.add("          memory: " + escape(memory)));
    }
  }

  /**
   * Marks the variables as secret, so that the cluster stores their values and never displays them.
   */
  private static void addSettings(List<String> lines, Set<VariableName> secrets) {
    if (!secrets.isEmpty()) {
      lines.add("x-settings:");
      secrets.forEach(name -> lines.add("  " + name + ": {type: secret}"));
    }
  }

  private static void addMounts(List<String> lines, AppSpec app) {
    if (!app.mounts().isEmpty()) {
      lines.add("    volumes:");
      app.mounts()
          .forEach(mount -> lines.add("      - " + escape(mount.source() + ":" + mount.target())));
    }
  }

  private static void addVolumes(List<String> lines, AppSpec app) {
    List<String> names =
        app.mounts().stream()
            .filter(AppSpec.Mount::isNamedVolume)
            .map(AppSpec.Mount::source)
            .distinct()
            .toList();
    if (!names.isEmpty()) {
      lines.add("volumes:");
      names.forEach(name -> lines.add("  " + escape(name) + ": {}"));
    }
  }

  private static void addLabels(List<String> lines, Map<String, String> labels) {
    lines.add("      labels:");
    labels.forEach((name, value) -> lines.add("        " + name + ": " + escape(value)));
  }

  /** Returns the routing labels, as in Traefik's documentation. */
  private static Map<String, String> labels(AppSpec app, Web web) {
    String router = "traefik.http.routers." + app.name();
    String loadBalancer = "traefik.http.services." + app.name() + ".loadbalancer";
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(TraefikLabels.ENABLE, "true");

    labels.put(router + ".rule", rule(web));
    labels.put(router + ".entrypoints", web.entryPoint().label());
    labels.put(router + ".tls", "true");
    labels.put(loadBalancer + ".server.port", String.valueOf(web.port()));
    web.health().ifPresent(path -> labels.put(loadBalancer + ".healthcheck.path", path.value()));
    web.health().ifPresent(_ -> labels.put(loadBalancer + ".healthcheck.interval", "5s"));
    labels.putAll(TraefikMiddlewares.labels(app.name(), web));
    return labels;
  }

  private static String rule(Web web) {
    String hosts =
        web.domains().stream().map(domain -> "Host(`" + domain + "`)").collect(joining(" || "));
    return web.route().map(UrlPath::value).map(path -> withPathPrefix(hosts, path)).orElse(hosts);
  }

  private static String withPathPrefix(String hosts, String path) {
    return "(" + hosts + ") && PathPrefix(`" + path + "`)";
  }

  /** Quotes the text and escapes dollar signs to prevent interpolation. */
  private static String escape(String text) {
    return YamlScalars.format(text.replace("$", "$$"));
  }

  /** Reads an app back from the file that {@link AppComposeFile#render} generated. */
  private record AppComposeFileParser(StackName name, YamlNode document) {
    private static final Pattern HOST = Pattern.compile("Host\\(`([^`]+)`\\)");
    private static final Pattern PATH_PREFIX = Pattern.compile("PathPrefix\\(`([^`]+)`\\)");

    Optional<AppSpec> parse() {
      try {
        return text("image").map(this::app);
      } catch (IllegalArgumentException notGenerated) {
        return Optional.empty();
      }
    }

    private AppSpec app(String image) {
      return new AppSpec(
          name,
          image,
          label("routers." + name + ".rule").map(this::web),
          environment(),
          text("deploy", "replicas").map(Integer::parseInt).orElse(1),
          items("volumes").map(AppSpec.Mount::parse).toList(),
          new AppSpec.Limits(
              text("deploy", "resources", "limits", "memory"),
              text("deploy", "resources", "limits", "cpus")),
          text("deploy", "labels", AutoUpdate.LABEL)
              .map(UpdatePolicy::parse)
              .map(policy ->
                  new AutoUpdate(policy, text("deploy", "labels", AutoUpdate.INTERVAL_LABEL))),
          items("ports").map(AppSpec.PublishedPort::new).toList(),
          items("secrets").map(SecretName::new).toList());
    }

    private Web web(String rule) {
      String loadBalancer = "services." + name + ".loadbalancer";
      String middleware = "middlewares." + name;
      return new Web(
          HOST.matcher(rule).results().map(host -> new DomainName(host.group(1))).toList(),
          Integer.parseInt(label(loadBalancer + ".server.port").orElse("")),
          PATH_PREFIX.matcher(rule).results().findFirst().map(path -> new UrlPath(path.group(1))),
          label(loadBalancer + ".healthcheck.path").map(UrlPath::new),
          label(middleware + "-auth" + TraefikMiddlewares.USERS)
              .map(users -> Stream.of(users.split(",")).map(BasicAuthLogin::parse).toList())
              .orElse(List.of()),
          label(middleware + "-hsts.headers.stsseconds").isPresent()
              ? Web.Hsts.ENABLED
              : Web.Hsts.DISABLED,
          label("routers." + name + ".entrypoints").equals(Optional.of(InternalIngress.ENTRY_POINT))
              ? Web.EntryPoint.INTERNAL
              : Web.EntryPoint.PUBLIC);
    }

    private AppSpec.Environment environment() {
      Set<String> settings = keys(document.at("x-settings"));
      SortedMap<VariableName, String> plain = new TreeMap<>();
      SortedSet<VariableName> secrets = new TreeSet<>();
      for (String variable : keys(field("environment"))) {
        if (settings.contains(variable)) {
          secrets.add(new VariableName(variable));
        } else {
          plain.put(new VariableName(variable), text("environment", variable).orElse(""));
        }
      }
      return new AppSpec.Environment(plain, secrets);
    }

    private Optional<String> label(String suffix) {
      return text("deploy", "labels", "traefik.http." + suffix);
    }

    private Optional<String> text(String... keys) {
      return field(keys).flatMap(AppComposeFileParser::unescape);
    }

    private Stream<String> items(String key) {
      return field(key).orElse(document) instanceof YamlNode.Sequence list
          ? list.items().stream().flatMap(item -> unescape(item).stream())
          : Stream.empty();
    }

    /** Follows a path of keys from the app's service. */
    private Optional<YamlNode> field(String... keys) {
      return document.at("services", AppComposeFile.SERVICE).flatMap(service -> service.at(keys));
    }

    private static Set<String> keys(Optional<YamlNode> node) {
      return node.isPresent() && node.get() instanceof YamlNode.Mapping mapping
          ? mapping.byKey().keySet()
          : Set.of();
    }

    private static Optional<String> unescape(YamlNode node) {
      return node instanceof YamlNode.Scalar scalar
          ? Optional.of(scalar.text().replace("$$", "$"))
          : Optional.empty();
    }
  }

  /** Generates the Traefik labels for an app's middleware chain. */
  private static final class TraefikMiddlewares {
    static final String USERS = ".basicauth.users";

    /**
     * 180 days: the minimum that security scanners expect. A longer time would hinder moving the
     * domain elsewhere.
     */
    private static final String HSTS_SECONDS = "15552000";

    /** More attempts would only delay the error when no container is available. */
    private static final String RETRY_ATTEMPTS = "3";

    private final StackName app;
    private final List<String> names = new ArrayList<>();
    private final Map<String, String> labels = new LinkedHashMap<>();

    private TraefikMiddlewares(StackName app) {
      this.app = app;
    }

    static Map<String, String> labels(StackName app, Web web) {
      TraefikMiddlewares middlewares = new TraefikMiddlewares(app);
      if (web.hsts() == Web.Hsts.ENABLED) {
        middlewares.labels.put(middlewares.register("hsts") + ".headers.stsseconds", HSTS_SECONDS);
      }
      if (!web.logins().isEmpty()) {
        middlewares.addBasicAuth(web.logins());
      }
      middlewares.addRetry();
      return middlewares.build();
    }

    /** The Authorization header is removed, so the container never receives the password. */
    private void addBasicAuth(List<BasicAuthLogin> logins) {
      String users = logins.stream().map(BasicAuthLogin::toString).collect(joining(","));
      String prefix = register("auth");
      labels.put(prefix + USERS, users);
      labels.put(prefix + ".basicauth.realm", app.value());
      labels.put(prefix + ".basicauth.removeheader", "true");
    }

    /** Traefik retries only requests that reached no container, so no request runs twice. */
    private void addRetry() {
      labels.put(register("retry") + ".retry.attempts", RETRY_ATTEMPTS);
    }

    private String register(String kind) {
      String name = app + "-" + kind;
      names.add(name);
      return "traefik.http.middlewares." + name;
    }

    private Map<String, String> build() {
      labels.put("traefik.http.routers." + app + ".middlewares", String.join(",", names));
      return labels;
    }
  }
}
