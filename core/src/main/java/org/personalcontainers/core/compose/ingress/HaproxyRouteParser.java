package org.personalcontainers.core.compose.ingress;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Translates the Traefik labels of one service for HAProxy. The labels are untrusted, so each name
 * and value must be on an allow-list. One unsupported label rejects the whole service: without the
 * router that it belongs to, another router could serve the same paths unprotected.
 */
public final class HaproxyRouteParser {
  private static final int MAX_LABELS = 200;
  private static final int MAX_VALUE_LENGTH = 4096;

  private static final String ROUTERS = "traefik.http.routers.";
  private static final String SERVICES = "traefik.http.services.";
  private static final String MIDDLEWARES = "traefik.http.middlewares.";

  private static final String NAME = "[\\w-]{1,100}";
  private static final String REFERENCE = NAME + "(?:@swarm)?";
  private static final String FLAG = "(?i)true|false";
  private static final String PORT = "[1-9][0-9]{0,4}";
  private static final String DURATION = "[1-9][0-9]{0,3}[sm]|[1-9][0-9]{2,4}ms";
  private static final String HOST_NAME = "\\w[\\w.-]{0,252}";
  private static final String ANY = ".*";

  private static final Pattern HOST = Pattern.compile("Host\\([`\"](" + HOST_NAME + ")[`\"]\\)");
  private static final Pattern PATH_PREFIX =
      Pattern.compile("PathPrefix\\([`\"](/[\\w.~/@:+,=-]{0,200})[`\"]\\)");

  /** Host names, optionally with one path prefix. && binds more tightly than ||. */
  private static final String RULE =
      "%1$s(?: *\\|\\| *%1$s)*+|(?:%1$s|\\( *%1$s(?: *\\|\\| *%1$s)*+ *\\))(?: *&& *%2$s)?"
          .formatted(HOST, PATH_PREFIX);

  /** HAProxy handles no other request while it hashes a password, so the cost is limited to 10. */
  private static final String LOGIN = "[^:,]+:\\$2[aby]\\$(?:0[4-9]|10)\\$[^,]{53}";

  private static final List<Option> OPTIONS =
      List.of(
          option("traefik.", "enable", ANY),
          option(
              "traefik.",
              "(swarm|docker).network",
              IngressNetworks.SHARED + "|" + IngressNetworks.POOL_PREFIX + "[0-9]+"),
          option(ROUTERS, "rule", RULE),
          option(ROUTERS, "entrypoints", ANY),
          option(ROUTERS, "priority", "-?[0-9]{1,18}"),
          option(ROUTERS, "service", REFERENCE),
          option(ROUTERS, "middlewares", "|" + REFERENCE + "(?: *, *" + REFERENCE + ")*+"),
          option(ROUTERS, "tls(.certresolver|.domains\\[[0-9]+].(main|sans))?", ANY),
          option(ROUTERS, "observability.(accesslogs|metrics|tracing)", FLAG),
          option(SERVICES, "loadbalancer.(server|healthcheck).port", PORT),
          option(SERVICES, "loadbalancer.(server|healthcheck).scheme", "http"),
          option(SERVICES, "loadbalancer.passhostheader", "true"),
          option(SERVICES, "loadbalancer.healthcheck.path", "/[\\w.~/@:+,=?&%-]{0,200}"),
          option(SERVICES, "loadbalancer.healthcheck.hostname", HOST_NAME),
          option(SERVICES, "loadbalancer.healthcheck.(interval|timeout)", DURATION),
          option(MIDDLEWARES, "basicauth.users", LOGIN + "(?:," + LOGIN + ")*+"),
          option(MIDDLEWARES, "basicauth.realm", "\\w[\\w .-]{0,99}"),
          option(MIDDLEWARES, "basicauth.removeheader", FLAG),
          option(MIDDLEWARES, "headers.stsseconds", "[0-9]{1,10}"),
          option(MIDDLEWARES, "headers.sts(includesubdomains|preload)", FLAG),
          // HAProxy always retries failed connections and redirects to HTTPS.
          option(MIDDLEWARES, "retry.(attempts|initialinterval)", ANY),
          option(MIDDLEWARES, "redirectscheme.scheme", "https"),
          option(MIDDLEWARES, "redirectscheme.permanent", FLAG));

  private record Option(Pattern label, Pattern value) {}

  /** By lower-case name, because Traefik ignores the case of options. */
  private final SortedMap<String, String> labels = new TreeMap<>();

  private HaproxyRouteParser() {}

  private static Option option(String section, String suffix, String value) {
    String name = section.startsWith("traefik.http.") ? NAME + "." : "";
    return new Option(
        Pattern.compile((section + name + suffix).replace(".", "\\.")), Pattern.compile(value));
  }

  /**
   * Returns the routes of a service that has Traefik enabled.
   *
   * @throws InvalidValueException if HAProxy must not serve the service; quotes no password hash
   */
  public static List<HaproxyRoute> parse(Map<String, String> serviceLabels) {
    HaproxyRouteParser parser = new HaproxyRouteParser();
    serviceLabels.forEach((name, value) -> {
      if (name.startsWith("traefik.")) {
        parser.add(name.toLowerCase(Locale.ROOT), value.strip());
      }
    });
    return parser.names(ROUTERS).stream().flatMap(name -> parser.route(name).stream()).toList();
  }

  private void add(String name, String value) {
    Option option =
        OPTIONS.stream()
            .filter(candidate -> candidate.label().matcher(name).matches())
            .findFirst()
            .orElseThrow(() -> unsupported("the label " + printable(name) + " is not supported"));
    if (value.length() > MAX_VALUE_LENGTH || !option.value().matcher(value).matches()) {
      throw unsupported("the value of the label " + name + " is not supported");
    }
    if (labels.put(name, value) != null) {
      throw unsupported("the label " + name + " is set twice");
    }
    if (labels.size() > MAX_LABELS) {
      throw unsupported("it has more than " + MAX_LABELS + " Traefik labels");
    }
  }

  private static String printable(String name) {
    return name.matches("[\\w.\\[\\]-]{1,200}") ? name : quoted(name);
  }

  /** Returns empty if the router has no HTTPS entry point. */
  private Optional<HaproxyRoute> route(String name) {
    String router = ROUTERS + name;
    Set<String> entryPoints =
        split(find(router + ".entrypoints").orElse(HaproxyRoute.PUBLIC))
            .filter(Set.of(HaproxyRoute.PUBLIC, HaproxyRoute.INTERNAL)::contains)
            .collect(Collectors.toSet());
    if (entryPoints.isEmpty()) {
      return Optional.empty();
    }
    String rule = require(router + ".rule");
    String balancer = SERVICES + service(router) + ".loadbalancer";
    int port = port(balancer + ".server.port");
    List<String> middlewares =
        split(find(router + ".middlewares").orElse(""))
            .map(reference -> resolve(MIDDLEWARES, reference))
            .map(middleware -> MIDDLEWARES + middleware)
            .toList();
    Matcher path = PATH_PREFIX.matcher(rule);
    return Optional.of(
        new HaproxyRoute(
            name,
            entryPoints,
            HOST.matcher(rule).results().map(h -> h.group(1).toLowerCase(Locale.ROOT)).toList(),
            path.find() ? Optional.of(path.group(1)) : Optional.empty(),
            find(router + ".priority")
                .map(Long::parseLong)
                .filter(priority -> priority != 0)
                .orElse((long) rule.length()),
            port,
            healthCheck(balancer + ".healthcheck", port),
            basicAuth(name, middlewares),
            middlewares.stream().flatMap(middleware -> hsts(middleware).stream()).findFirst()));
  }

  private String service(String router) {
    Optional<String> reference = find(router + ".service");
    if (reference.isPresent()) {
      return resolve(SERVICES, reference.get());
    }
    List<String> services = names(SERVICES);
    if (services.size() != 1) {
      throw missing(
          services.isEmpty() ? SERVICES + "NAME.loadbalancer.server.port" : router + ".service");
    }
    return services.getFirst();
  }

  private String resolve(String section, String reference) {
    String name = reference.replace("@swarm", "").toLowerCase(Locale.ROOT);
    if (!names(section).contains(name)) {
      throw new InvalidValueException(
          section + name + " is not defined in its labels", "copy the definition to this service");
    }
    return name;
  }

  private Optional<HaproxyRoute.HealthCheck> healthCheck(String check, int serverPort) {
    return find(check + ".path")
        .map(path ->
            new HaproxyRoute.HealthCheck(
                find(check + ".hostname").orElse("localhost"),
                path,
                find(check + ".port").isPresent() ? port(check + ".port") : serverPort,
                find(check + ".interval").orElse("30s"),
                find(check + ".timeout").orElse("5s")));
  }

  private Optional<HaproxyRoute.BasicAuth> basicAuth(String router, List<String> middlewares) {
    List<String> all =
        middlewares.stream()
            .map(middleware -> middleware + ".basicauth.")
            .filter(prefix -> labels.keySet().stream().anyMatch(name -> name.startsWith(prefix)))
            .toList();
    if (all.size() > 1) {
      throw unsupported("the router " + router + " has more than one basicauth middleware");
    }
    return all.stream()
        .findFirst()
        .map(auth ->
            new HaproxyRoute.BasicAuth(
                split(require(auth + "users")).map(BasicAuthLogin::parse).toList(),
                find(auth + "realm").orElse(router),
                isTrue(auth + "removeheader")));
  }

  private Optional<String> hsts(String middleware) {
    String sts = middleware + ".headers.sts";
    return find(sts + "seconds")
        .map(seconds ->
            "max-age="
                + seconds
                + (isTrue(sts + "includesubdomains") ? "; includeSubDomains" : "")
                + (isTrue(sts + "preload") ? "; preload" : ""));
  }

  private int port(String label) {
    int port = Integer.parseInt(require(label));
    if (port > 65_535) {
      throw new InvalidValueException("the label " + label + " is invalid", "use 1 to 65535");
    }
    return port;
  }

  private List<String> names(String section) {
    return labels.keySet().stream()
        .filter(label -> label.startsWith(section))
        .map(label -> label.substring(section.length(), label.indexOf('.', section.length())))
        .distinct()
        .toList();
  }

  private static Stream<String> split(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).filter(item -> !item.isEmpty());
  }

  private Optional<String> find(String label) {
    return Optional.ofNullable(labels.get(label)).filter(value -> !value.isEmpty());
  }

  private boolean isTrue(String label) {
    return Boolean.parseBoolean(labels.get(label));
  }

  private String require(String label) {
    return find(label).orElseThrow(() -> missing(label));
  }

  private static InvalidValueException missing(String label) {
    return new InvalidValueException("the label " + label + " is missing", "add it");
  }

  private static InvalidValueException unsupported(String problem) {
    return new InvalidValueException(
        problem, "use only the labels in stacks/haproxy/README.md, or switch to the core stack");
  }
}
