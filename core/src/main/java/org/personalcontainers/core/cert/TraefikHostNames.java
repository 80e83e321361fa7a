package org.personalcontainers.core.cert;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.value.InvalidValueException;

/** Extracts the names that need a certificate from the Traefik labels of services. */
public final class TraefikHostNames {
  private static final Pattern RULE = Pattern.compile("traefik\\.http\\.routers\\.([^.]+)\\.rule");
  private static final Pattern TLS_DOMAIN =
      Pattern.compile("traefik\\.http\\.routers\\.([^.]+)\\.tls\\.domains\\[\\d+]\\.(main|sans)");
  private static final Pattern HOST = Pattern.compile("(?<![A-Za-z!])Host\\(([^()]*)\\)");
  private static final Pattern PREFIX = Pattern.compile("(?<!!)PathPrefix\\([`\"]([^`\"]*)");
  private static final Pattern OTHER_MATCHER =
      Pattern.compile("\\b(?!Host\\(|PathPrefix\\()\\w+\\(");
  private static final Pattern QUOTED = Pattern.compile("[`\"]([^`\"]+)[`\"]");
  private static final String HTTP_ENTRY_POINT = "web";

  private TraefikHostNames() {}

  /** Returns the names of all services in the file. */
  public static SortedSet<CertificateDomain> of(ComposeFile file) {
    return of(file, TraefikHostNames::isOverHttps);
  }

  private static SortedSet<CertificateDomain> of(ComposeFile file, Predicate<String> entryPoints) {
    SortedSet<CertificateDomain> names = new TreeSet<>();
    file.services()
        .values()
        .forEach(service -> names.addAll(of(service.metadata().deployLabels(), entryPoints)));
    return names;
  }

  /** Returns the names of the routers that are on a public entry point. */
  public static SortedSet<CertificateDomain> publicNames(ComposeFile file) {
    return of(file, TraefikHostNames::isPublic);
  }

  /** Returns the names of the routers that are only on the internal entry point. */
  public static SortedSet<CertificateDomain> internalNames(ComposeFile file) {
    return of(file, InternalIngress.ENTRY_POINT::equals);
  }

  public static SortedSet<CertificateDomain> internalNames(SortedMap<String, String> labels) {
    return of(labels, InternalIngress.ENTRY_POINT::equals);
  }

  /**
   * Returns a path for each host name, such that an HTTPS request for it reaches this service. It
   * skips the rules that depend on more than host names and path prefixes.
   */
  public static SortedMap<CertificateDomain, String> routedPaths(SortedMap<String, String> labels) {
    SortedMap<CertificateDomain, String> paths = new TreeMap<>();
    labels.forEach((label, rule) -> {
      if (!OTHER_MATCHER.matcher(rule).find()) {
        Matcher prefix = PREFIX.matcher(rule);
        String path = prefix.find() ? prefix.group(1) : "/";
        of(RULE.matcher(label), labels, TraefikHostNames::isOverHttps, hosts(rule))
            .forEach(host -> paths.merge(host, path, (a, b) -> a.length() <= b.length() ? a : b));
      }
    });
    paths.keySet().retainAll(of(labels));
    return paths;
  }

  /** Returns no names if Traefik is not enabled for the service. */
  public static SortedSet<CertificateDomain> of(SortedMap<String, String> labels) {
    return of(labels, TraefikHostNames::isOverHttps);
  }

  private static SortedSet<CertificateDomain> of(
      SortedMap<String, String> labels, Predicate<String> entryPoints) {
    SortedSet<CertificateDomain> names = new TreeSet<>();
    if (TraefikLabels.isEnabled(labels)) {
      labels.forEach((label, text) -> {
        names.addAll(of(RULE.matcher(label), labels, entryPoints, hosts(text)));
        names.addAll(
            of(TLS_DOMAIN.matcher(label), labels, entryPoints, List.of(text.split(",", -1))));
      });
    }
    return names;
  }

  private static List<CertificateDomain> of(
      Matcher router,
      SortedMap<String, String> labels,
      Predicate<String> entryPoints,
      List<String> texts) {
    return router.matches() && entryPoints.test(entryPoints(router.group(1), labels))
        ? texts.stream().flatMap(text -> parseName(text).stream()).toList()
        : List.of();
  }

  /** Traefik ignores the case of label names. */
  private static String entryPoints(String router, SortedMap<String, String> labels) {
    String name = "traefik.http.routers." + router + ".entrypoints";
    return labels.entrySet().stream()
        .filter(label -> label.getKey().equalsIgnoreCase(name))
        .map(label -> label.getValue().strip())
        .findFirst()
        .orElse("");
  }

  private static boolean isPublic(String entryPoints) {
    return isOverHttps(entryPoints) && !entryPoints.equals(InternalIngress.ENTRY_POINT);
  }

  /** Returns true unless the router uses only the plain HTTP entry point. */
  private static boolean isOverHttps(String entryPoints) {
    return !entryPoints.equals(HTTP_ENTRY_POINT);
  }

  /** Skips wildcards, which Traefik does not accept in a Host rule. */
  private static List<String> hosts(String rule) {
    return HOST.matcher(rule)
        .results()
        .flatMap(host -> QUOTED.matcher(host.group(1)).results())
        .map(quoted -> quoted.group(1))
        .filter(host -> !host.startsWith("*"))
        .toList();
  }

  /**
   * Returns empty for names without a dot and for IP addresses, which ACME servers do not certify.
   */
  private static Optional<CertificateDomain> parseName(String text) {
    try {
      CertificateDomain name = new CertificateDomain(text.strip().toLowerCase(Locale.ROOT));
      return Optional.of(name)
          .filter(candidate -> candidate.value().chars().anyMatch(Character::isLetter));
    } catch (InvalidValueException invalid) {
      return Optional.empty();
    }
  }
}
