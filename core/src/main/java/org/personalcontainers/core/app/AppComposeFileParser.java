package org.personalcontainers.core.app;

import java.util.List;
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
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Reads an app back from the file that {@link AppComposeFile#render} generated. */
record AppComposeFileParser(StackName name, YamlNode document) {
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
            .map(
                policy ->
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
