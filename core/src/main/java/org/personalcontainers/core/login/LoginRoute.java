package org.personalcontainers.core.login;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * The login of one service. Traefik sends it to the agent in the URL of each check, which a client
 * cannot influence.
 *
 * @param userHeader whether the app gets the user's name
 */
public record LoginRoute(StackName stack, List<ExemptPath> exempt, boolean userHeader) {
  public static final int PORT = 7675;
  public static final String USER_HEADER = "Remote-User";

  /**
   * The agent replaces this with its address. Nothing listens here, so any other ingress refuses
   * all requests.
   */
  public static final String PLACEHOLDER = "http://127.0.0.1:" + PORT + "/";

  private static final int MAX_EXEMPT_PATHS = 20;

  public LoginRoute {
    exempt = List.copyOf(exempt);
    if (exempt.size() > MAX_EXEMPT_PATHS) {
      throw new InvalidValueException("too many exempt paths", "use at most " + MAX_EXEMPT_PATHS);
    }
  }

  public static LoginRoute fromQuery(Map<String, String> query) {
    return new LoginRoute(
        new StackName(query.getOrDefault("stack", "")),
        Stream.of(query.getOrDefault("exempt", "").split(",", -1))
            .filter(it -> !it.isEmpty())
            .map(ExemptPath::new)
            .toList(),
        Boolean.parseBoolean(query.get("header")));
  }

  public String address() {
    return PLACEHOLDER
        + "?stack=%s&header=%s&exempt=%s"
            .formatted(
                stack,
                userHeader,
                exempt.stream().map(ExemptPath::value).collect(Collectors.joining(",")));
  }
}
