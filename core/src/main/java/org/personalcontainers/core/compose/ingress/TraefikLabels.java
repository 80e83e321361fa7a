package org.personalcontainers.core.compose.ingress;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.core.value.StackName;

/**
 * Finds what the Traefik labels of a service can affect outside that service. HAProxy reads a
 * subset of the same labels. Traefik ignores the case of names and options.
 */
public final class TraefikLabels {
  public static final String ENABLE = "traefik.enable";

  private static final Pattern DEFINITION =
      Pattern.compile("traefik\\.\\w+\\.(router|service|middleware)s\\.([^.\\[]+).*");
  private static final Pattern REFERENCE =
      Pattern.compile(
          "traefik\\.\\w+\\.\\w+\\.[^.]+(?:\\.chain|\\.errors)?\\.(service|middleware)s?");
  private static final Pattern MIDDLEWARE =
      Pattern.compile("(?i)traefik\\.http\\.middlewares\\.([^.]+)\\.([^.]+).*");
  private static final int MAX_MIDDLEWARES = 40;
  private static final Pattern HOSTS = Pattern.compile("host(?:sni|header)?\\s*\\(([^()]*)\\)");
  private static final Pattern QUOTED = Pattern.compile("[`\"]([^`\"]++)[`\"]");

  /** A matcher of a rule. The first group is set if it matches one literal host name. */
  private static final Pattern MATCHER =
      Pattern.compile(
          "(Host\\((?:`[\\w.-]+`|\"[\\w.-]+\")\\))|\\b\\w++\\((?:`[^`]*`|\"[^\"\\\\]*\"|[, ])*+\\)");

  /** Host names (H), optionally narrowed by other matchers (M). && binds more tightly than ||. */
  private static final String TERM = "(?:H|\\(H(?:\\|\\|H)*+\\))(?:&&!?(?:[HM]|\\([HM!&|]+\\)))*+";

  private static final Pattern BOUND_TO_HOSTS =
      Pattern.compile("(?:%1$s|\\(%1$s\\))(?:\\|\\|(?:%1$s|\\(%1$s\\)))*+".formatted(TERM));

  private TraefikLabels() {}

  /** Returns whether the ingress routes the service. Nothing else decides this. */
  public static boolean isEnabled(Map<String, String> labels) {
    return TraefikValue.isTrue(labels.getOrDefault(ENABLE, ""));
  }

  /** Returns the addresses outside the stack to which the labels make the ingress send requests. */
  public static Stream<String> foreignAuthAddresses(StackName stack, Map<String, String> labels) {
    return labels.entrySet().stream()
        .filter(label -> lowerCase(label.getKey()).endsWith(".forwardauth.address"))
        .map(Map.Entry::getValue)
        .filter(address -> !address.startsWith(LoginRoute.PLACEHOLDER))
        .filter(address ->
            !address.matches("https?://(tasks\\.)?" + stack + "_[\\w-]+(:[0-9]+)?(/.*)?"));
  }

  /**
   * Returns the host names, and the routers, services and middlewares that the labels define or
   * refer to, each with its kind.
   */
  public static SortedSet<String> names(String swarmService, Map<String, String> labels) {
    SortedSet<String> names = new TreeSet<>();
    labels.forEach((label, value) -> addNames(names, lowerCase(label), lowerCase(value)));
    hosts(labels).forEach(host -> names.add("host name " + host));
    if (!names.isEmpty()
        && labels.keySet().stream()
            .noneMatch(label -> label.matches("traefik\\.(?is)\\w+\\.routers\\..*"))) {
      // Traefik creates a router for a service that defines none.
      names.add("Traefik router " + lowerCase(swarmService).replaceAll("[^a-z0-9]+", "-"));
    }
    return names;
  }

  private static void addNames(Set<String> names, String label, String value) {
    Matcher definition = DEFINITION.matcher(label);
    if (definition.matches()) {
      names.add("Traefik " + definition.group(1) + " " + definition.group(2));
    }
    Matcher reference = REFERENCE.matcher(label);
    if (reference.matches()) {
      references(value).forEach(name -> names.add("Traefik " + reference.group(1) + " " + name));
    }
  }

  /** Returns the host names in the rules of all routers, in lower case. */
  public static List<String> hosts(Map<String, String> labels) {
    return labels.entrySet().stream()
        .filter(label ->
            DEFINITION.matcher(lowerCase(label.getKey())).matches()
                && lowerCase(label.getKey()).endsWith(".rule"))
        .flatMap(label -> HOSTS.matcher(lowerCase(label.getValue())).results())
        .flatMap(hosts -> QUOTED.matcher(hosts.group(1)).results())
        .map(host -> host.group(1).replaceFirst("(?<=[^.])\\.++$", ""))
        .toList();
  }

  private static Stream<String> references(String list) {
    return Stream.of(list.split(",", -1))
        .map(name -> name.strip().replaceFirst("@swarm$", ""))
        .filter(name -> !name.isEmpty());
  }

  /** Returns the reasons why only an admin's service can have these labels. */
  public static Stream<String> privileges(Map<String, String> labels) {
    return Stream.concat(
        labels.entrySet().stream().flatMap(it -> privilege(it.getKey(), it.getValue()).stream()),
        middlewareProblem(labels).stream());
  }

  /**
   * Traefik builds a middleware again for each use, so chains of chains grow exponentially. A name
   * that the service does not define could be a chain of another one.
   */
  private static Optional<String> middlewareProblem(Map<String, String> labels) {
    Set<String> plain = new HashSet<>();
    List<String> chained = new ArrayList<>();
    List<String> used = new ArrayList<>();
    Set<String> chains = new HashSet<>();
    labels.forEach((label, value) -> {
      Matcher middleware = MIDDLEWARE.matcher(label);
      if (!middleware.matches()) {
        if (lowerCase(label).matches("traefik\\..*\\.middlewares")) {
          references(value).forEach(used::add);
        }
      } else if (middleware.group(2).equalsIgnoreCase("chain")) {
        chains.add(lowerCase(middleware.group(1)));
        references(value).forEach(chained::add);
      } else {
        plain.add(middleware.group(1));
      }
    });
    plain.removeIf(name -> chains.contains(lowerCase(name)));
    if (!plain.containsAll(chained)) {
      return Optional.of("a Traefik chain lists another chain, or a middleware of another service");
    }
    return Optional.of(
            "the Traefik routers or chains name more than " + MAX_MIDDLEWARES + " middlewares")
        .filter(_ -> Math.max(used.size(), chained.size()) > MAX_MIDDLEWARES);
  }

  /** Returns the reason if only an admin's stack can have this label. */
  public static Optional<String> privilege(String name, String value) {
    String label = lowerCase(name);
    if (!label.startsWith("traefik.")) {
      return Optional.empty();
    }
    Optional<TraefikValue> type = TraefikValue.ofLabel(name);
    if (type.isEmpty()) {
      return Optional.of(name + " can affect other stacks or read the ingress's files");
    }
    if (!type.get().accepts(value)) {
      return Optional.of(name + " must be " + type.get().expected());
    }
    if (REFERENCE.matcher(label).matches()
        && !references(value).allMatch(other -> other.matches("[\\w-]+"))) {
      return Optional.of(name + " refers to an object of the ingress itself");
    }
    return label.matches("traefik\\.http\\.routers\\.[^.]+\\.rule") && !isBoundToHosts(value)
        ? Optional.of(name + " must have the form Host(`NAME`), optionally followed by && ...")
        : Optional.empty();
  }

  private static boolean isBoundToHosts(String rule) {
    String shape = MATCHER.matcher(rule).replaceAll(found -> found.group(1) == null ? "M" : "H");
    return BOUND_TO_HOSTS.matcher(shape.replaceAll("\\s", "")).matches();
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
