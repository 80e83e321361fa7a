package org.personalcontainers.core.compose.ingress;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The type of a Traefik label's value. Only the labels that a deployer can set have one: no TCP or
 * UDP, and no option that names a file, a server's URL or a transport.
 */
public enum TraefikValue {
  FLAG("true or false", "(?i)|[01tf]|true|false"),
  NUMBER("a whole number", "-?[0-9]{1,18}"),
  PORT("a port number", "[0-9]{1,5}"),
  SCHEME("http, https or h2c", "(?i)|https?|h2c"),
  DURATION("a duration such as 30s", "-?[0-9][0-9.a-zµ]{0,30}"),
  NAME("a name", "[\\w.-]*"),
  HOST("a host name", "[\\w.:*-]*"),
  /** The names of other Traefik objects, or host names. */
  NAMES("a list of names", "[\\w.@*,\\s-]*"),
  /** With two slashes, the rest would be a host. */
  PATH("a path such as /health", "(?!//)(?![^/?]*:)[!-\\[\\]-~]*"),
  URL("an http or https URL", "https?://[!-~]+"),
  /** It matches once, and its groups do not overlap, so a replacement cannot multiply a path. */
  PATH_PATTERN(
      "a regular expression that starts with ^/ and has no nested groups, and | only in a group",
      "\\^(?=/|\\((?!\\?))(?:ATOM|\\((?:ATOM|\\|)*+\\))*+"
          .replace("ATOM", "[^()|\\[\\\\\\p{Cc}]|\\\\[^Q]|\\[\\^?[\\w/.?#-]+]")),
  REPLACEMENT(
      "at most 200 characters that use each of $1 to $9 at most once",
      "(?!.*\\$\\{?(\\d).*\\$\\{?\\1)(?:[ -#%-~]|\\$\\{?[1-9]){0,200}"),
  /** Traefik uses it only to match or to change a request or a response, never to connect. */
  TEXT("text without control characters", "[\\P{Cc}\\t\\r\\n]*");

  private static final String ROUTER = "http\\.routers\\.NAME\\.";
  private static final String SERVICE = "http\\.services\\.NAME\\.loadbalancer\\.";
  private static final String CHECK = SERVICE + "healthcheck\\.";
  private static final String MIDDLEWARE = "http\\.middlewares\\.NAME\\.";

  private static final List<Label> LABELS =
      List.of(
          FLAG.of("", "enable | (swarm|docker)\\.lbswarm"),
          NAME.of("", "(swarm|docker)\\.network"),
          TEXT.of(ROUTER, "rule"),
          NAMES.of(
              ROUTER,
              "entrypoints | service | middlewares | tls\\.domains\\[\\d{1,2}]\\.(main|sans)"),
          NUMBER.of(ROUTER, "priority"),
          FLAG.of(ROUTER, "tls"),
          NAME.of(ROUTER, "tls\\.certresolver | observability\\.NAME"),
          PORT.of(SERVICE, "(server|healthcheck)\\.port"),
          SCHEME.of(SERVICE, "(server|healthcheck)\\.scheme"),
          FLAG.of(SERVICE, "passhostheader"),
          NAME.of(SERVICE, "strategy"),
          TEXT.of(SERVICE, "sticky\\.OPTION"),
          DURATION.of(SERVICE, "responseforwarding\\.flushinterval"),
          PATH.of(CHECK, "path"),
          NAME.of(CHECK, "mode | method"),
          NUMBER.of(CHECK, "status"),
          DURATION.of(CHECK, "interval | unhealthyinterval | timeout"),
          HOST.of(CHECK, "hostname"),
          FLAG.of(CHECK, "followredirects"),
          TEXT.of(CHECK, "headers\\.NAME"),
          FLAG.of(
              MIDDLEWARE,
              "compress | contenttype | (basic|digest)auth\\.removeheader | forwardauth\\.trustforwardheader"),
          NAMES.of(MIDDLEWARE, "chain\\.middlewares | errors\\.(status|service)"),
          PATH.of(MIDDLEWARE, "errors\\.query"),
          NUMBER.of(MIDDLEWARE, "ratelimit\\.(average|burst)"),
          DURATION.of(MIDDLEWARE, "ratelimit\\.period"),
          URL.of(MIDDLEWARE, "forwardauth\\.address"),
          PATH_PATTERN.of(MIDDLEWARE, "replacepathregex\\.regex"),
          REPLACEMENT.of(MIDDLEWARE, "(replacepath|redirect)regex\\.replacement"),
          TEXT.of(
              MIDDLEWARE,
              """
              (basic|digest)auth\\.(users|realm|headerfield) | forwardauth\\.auth\\w+
              | (addprefix | buffering | circuitbreaker | compress | headers | inflightreq | retry
                | ip(allow|white)list | ratelimit\\.sourcecriterion | redirect(regex|scheme)
                | replacepath | stripprefix(regex)?)\\.OPTION
              """));

  private final String expected;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Pattern values;

  private record Label(Pattern names, TraefikValue type) {}

  TraefikValue(String expected, String values) {
    this.expected = expected;
    this.values = Pattern.compile(values);
  }

  private Label of(String prefix, String names) {
    String pattern =
        ("traefik\\." + prefix + "(" + names + ")")
            .replace("NAME", "[\\w-]+")
            .replace("OPTION", "[\\w.-]+");
    return new Label(Pattern.compile(pattern, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE), this);
  }

  /** Returns empty if only an admin can set the label. */
  public static Optional<TraefikValue> ofLabel(String name) {
    return LABELS.stream()
        .filter(it -> it.names().matcher(name).matches())
        .map(Label::type)
        .findFirst();
  }

  /** Returns whether Traefik parses the text as true. */
  static boolean isTrue(String text) {
    return Set.of("1", "t", "T", "true", "True", "TRUE").contains(text);
  }

  public boolean accepts(String value) {
    return values.matcher(value).matches();
  }

  String expected() {
    return expected;
  }
}
