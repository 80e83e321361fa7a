package org.personalcontainers.core.login;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;

/**
 * Takes a login from the web UI to an app, once. Only the manager that issued it knows whether it
 * is unused.
 */
public record LoginCode(NodeName manager, String id) {
  private static final String PARAMETER = "pcctl_login";
  private static final Pattern IN_URI =
      Pattern.compile("(.*)[?&]" + PARAMETER + "=([^.&]+)\\.([0-9a-f]+)\\.([0-9a-f-]+)");

  /**
   * A request that returns from the web UI.
   *
   * @param uri the path and the query that the user wanted
   */
  public record Callback(String uri, LoginCode code, String proof) {}

  /** The code is a parameter, because a route can be limited to a path prefix. */
  public String appendTo(String url, String proof) {
    return url
        + (url.contains("?") ? "&" : "?")
        + PARAMETER
        + "="
        + manager
        + "."
        + id
        + "."
        + proof;
  }

  public static Optional<Callback> findIn(String uri) {
    return Optional.of(IN_URI.matcher(uri))
        .filter(Matcher::matches)
        .flatMap(it ->
            InvalidValueException.ifValid(() ->
                new Callback(
                    it.group(1),
                    new LoginCode(new NodeName(it.group(2)), it.group(3)),
                    it.group(4))));
  }
}
