package org.personalcontainers.agent.login;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.transport.http.ServerRequest;

/** A client's request to an app, as Traefik describes it. */
record ForwardedRequest(LoginRoute route, String authority, String uri, ServerRequest check) {
  /**
   * The start of the names of the login's cookies, and of the web UI's. No other host can set them.
   */
  static final String COOKIE_PREFIX = "__Host-pcctl-";

  private static final Pattern AUTHORITY = Pattern.compile("[a-z0-9_.-]+(:[0-9]{1,5})?");

  /** Throws IllegalArgumentException if the request is not from the login's middleware. */
  static ForwardedRequest of(ServerRequest check) {
    String authority = check.header("X-Forwarded-Host").orElse("").toLowerCase(Locale.ROOT);
    String uri = check.header("X-Forwarded-Uri").orElse("");
    if (!AUTHORITY.matcher(authority).matches() || !uri.startsWith("/")) {
      throw new IllegalArgumentException("invalid host or path");
    }
    return new ForwardedRequest(LoginRoute.fromQuery(check.query()), authority, uri, check);
  }

  String host() {
    return authority.split(":", 2)[0];
  }

  String origin() {
    return "https://" + authority;
  }

  boolean isExempt() {
    return route.exempt().stream().anyMatch(path -> path.covers(uri.split("\\?", 2)[0]));
  }

  /** Returns whether a browser loads a page, and so can show the login form. */
  boolean isPage() {
    return check.header("X-Forwarded-Method").equals(Optional.of("GET"))
        && check.header("Accept").orElse("").contains("text/html");
  }

  /** SameSite does not stop the forms and scripts of an app on a sibling domain. */
  boolean isFromOtherOrigin() {
    return !check.header("Origin").orElse(origin()).equals(origin())
        && !check.header("Sec-Fetch-Site").equals(Optional.of("same-origin"));
  }

  Optional<String> cookie(String name) {
    return cookies()
        .filter(it -> it.startsWith(name + "="))
        .map(it -> it.substring(name.length() + 1))
        .findFirst();
  }

  /** Returns the Cookie header without the cluster's cookies. */
  String appCookies() {
    return cookies().filter(it -> !it.contains(COOKIE_PREFIX)).collect(Collectors.joining("; "));
  }

  private Stream<String> cookies() {
    return Stream.of(check.header("Cookie").orElse("").split(";", -1)).map(String::strip);
  }
}
