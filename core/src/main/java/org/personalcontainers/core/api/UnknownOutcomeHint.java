package org.personalcontainers.core.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Advice for the user after a write request whose outcome is unknown.
 *
 * @param path the API path of the request
 */
public record UnknownOutcomeHint(String path) {
  private static final Pattern API_PATH = Pattern.compile("/v1/([^/]+)/?([^/]*)/?(.*)");

  /**
   * Returns the next step for the user. The cluster history covers only cluster.yml, so other
   * resources need their own command.
   */
  public String remedy() {
    Matcher matcher = API_PATH.matcher(path);
    return switch (matcher.matches() ? matcher.group(1) : "") {
      case "stacks" -> checkWith("stack ps " + matcher.group(2));
      case "exec" -> "the command may have received only part of its input";
      case "secrets" -> checkWith("secret ls");
      case "certificates" -> checkWith("cert ls");
      case "approvals" -> checkWith("cluster approvals");
      case "keys" -> checkWith("cluster key ls");
      case "recovery" -> checkWith("cluster status");
      case "nodes" -> checkWith(path.matches(".*/(admit|replace)") ? "node ls" : "cluster history");
      case "users" ->
          path.endsWith("/enrollment")
              ? "run the command again; an enrollment code that was never displayed grants no"
                  + " access"
              : checkWith("user ls");
      case "tokens", "session" -> checkWith("token ls");
      case "browser-session", "login-links" -> "log in again; for a new login link, run: pcctl ui";
      case "enrollments" ->
          "the enrollment code may have been used; to get a new one, ask an admin to run: pcctl"
              + " user enroll NAME";
      case "bootstrap", "manager" -> "to resume, run: pcctl cluster bootstrap";
      default -> checkWith("cluster history");
    };
  }

  private static String checkWith(String command) {
    return "before you retry, check the result with: pcctl " + command;
  }
}
