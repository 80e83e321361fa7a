package org.personalcontainers.core.app;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.app.AppSpec.UrlPath;
import org.personalcontainers.core.app.AppSpec.Web;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.tree.YamlScalars;

/**
 * Generates the compose file of an app. The output is a pure function of the app and reads like a
 * handwritten file.
 */
public final class AppComposeFile {
  /** The network that connects the ingress to the services behind it. */
  public static final String NETWORK = "proxy_traefik";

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
      lines.add("    networks: [" + NETWORK + "]");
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
      lines.add("  " + NETWORK + ": {external: true}");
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
    labels.put("traefik.enable", "true");
    labels.put("traefik.swarm.network", NETWORK);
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
        web.domains().stream()
            .map(domain -> "Host(`" + domain + "`)")
            .collect(Collectors.joining(" || "));
    return web.route().map(UrlPath::value).map(path -> withPathPrefix(hosts, path)).orElse(hosts);
  }

  private static String withPathPrefix(String hosts, String path) {
    return "(" + hosts + ") && PathPrefix(`" + path + "`)";
  }

  /** Quotes the text and escapes dollar signs to prevent interpolation. */
  private static String escape(String text) {
    return YamlScalars.format(text.replace("$", "$$"));
  }
}
