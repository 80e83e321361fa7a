package org.personalcontainers.manager.access;

import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.http.ServerRequest;

/** The cookie that holds a browser's session token, and the checks against request forgery. */
public final class SessionCookie {
  /** With this prefix, browsers do not let a sibling subdomain set the cookie. */
  private static final String NAME = "__Host-pcctl-session";

  private static final Pattern PATTERN = Pattern.compile("(?:^|; ?)" + NAME + "=([^;]+)");
  private static final String FORMAT =
      NAME + "=%s; Max-Age=%d; Path=/; Secure; HttpOnly; SameSite=Strict";

  private SessionCookie() {}

  /** Returns the Set-Cookie value for a new session. */
  public static String of(String secret) {
    return FORMAT.formatted(secret, TokenService.SESSION_LIFETIME.toSeconds());
  }

  /** Returns the Set-Cookie value that deletes the cookie. */
  public static String cleared() {
    return FORMAT.formatted("", 0);
  }

  public static Optional<String> secret(ServerRequest request) {
    return request
        .header("Cookie")
        .flatMap(all -> PATTERN.matcher(all).results().findFirst())
        .map(match -> match.group(1));
  }

  /** SameSite is not enough: apps on sibling subdomains and on other ports are the same site. */
  static boolean isCrossOrigin(ServerRequest request) {
    String own = "https://" + request.header("Host").orElse("");
    return !request.header("Origin").orElse(own).equalsIgnoreCase(own)
        || !request.header("Sec-Fetch-Site").orElse("same-origin").equals("same-origin");
  }

  /** Another origin cannot add a header without a CORS preflight, which the server refuses. */
  static boolean isFromOwnPage(ServerRequest request) {
    return request.header("X-Requested-With").isPresent() && !isCrossOrigin(request);
  }

  /** Throws 403 unless a script of the manager's own origin has sent the request. */
  static void requireOwnPage(ServerRequest request) {
    if (!isFromOwnPage(request)) {
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          isCrossOrigin(request)
              ? "cross-origin requests are not allowed"
              : "a browser session requires the header X-Requested-With",
          "use the web UI, or send a token in the Authorization header; a proxy must preserve the Host header");
    }
  }
}
