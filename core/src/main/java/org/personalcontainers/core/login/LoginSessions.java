package org.personalcontainers.core.login;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.core.value.StackName;

/**
 * What an agent needs to check requests to apps.
 *
 * @param uiUrl where users log in; empty if the ingress does not serve the web UI
 * @param hasLeader false if the manager may not know that a user was removed
 * @param revision the last commit that the manager knows
 */
public record LoginSessions(
    Optional<String> uiUrl, boolean hasLeader, long revision, List<Session> sessions) {
  public LoginSessions {
    sessions = List.copyOf(sessions);
  }

  /**
   * A session of the web UI.
   *
   * @param key signs its codes and app cookies; it gives no access to the API
   */
  public record Session(
      String id, String user, String key, boolean opensAll, List<StackName> apps) {
    public Session {
      apps = List.copyOf(apps);
    }

    public boolean opens(StackName stack) {
      return opensAll || apps.contains(stack);
    }

    /** Returns the value of the cookie for one host of one app. */
    public String cookie(StackName stack, String host) {
      return sign("cookie", stack.value(), host);
    }

    /**
     * Returns the proof that this session has got a code.
     *
     * @param state the hash of a cookie of the browser that has begun the login
     */
    public String proof(LoginCode code, StackName stack, String host, String state) {
      return sign("code", code.manager().value(), code.id(), stack.value(), host, state);
    }

    private String sign(String... fields) {
      byte[] message = String.join("\n", fields).getBytes(StandardCharsets.UTF_8);
      return id
          + "-"
          + HexFormat.of()
              .formatHex(Digests.hmacSha256(key.getBytes(StandardCharsets.UTF_8)).doFinal(message));
    }

    @Override
    public String toString() {
      return "Session[" + id + "]";
    }
  }

  /** Returns the session that has signed a cookie or a proof. */
  public Optional<Session> signer(String signed, Function<Session, String> expected) {
    return sessions.stream()
        .filter(session -> signed.startsWith(session.id() + "-"))
        .filter(session ->
            MessageDigest.isEqual(
                expected.apply(session).getBytes(StandardCharsets.UTF_8),
                signed.getBytes(StandardCharsets.UTF_8)))
        .findFirst();
  }
}
