package org.personalcontainers.manager.access;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity.Method;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.value.StackName;

/**
 * The client of an API request.
 *
 * @param name the name that is recorded in the history and in events
 * @param origin the client's IP address, or "local" for the Unix socket
 * @param credential the key fingerprint or the token id, with which the caller is checked again
 *     later; empty for the other methods
 * @param stacks the stacks that its token is limited to; empty if it has no such limit
 */
public record Caller(
    String name,
    UserRole role,
    String origin,
    Method method,
    String credential,
    List<StackName> stacks) {
  public Caller {
    stacks = List.copyOf(stacks);
  }

  /** Creates a caller that is not limited to named stacks. */
  public Caller(String name, UserRole role, String origin, Method method, String credential) {
    this(name, role, origin, method, credential, List.of());
  }

  /** Creates a caller that is not a stored user. */
  public Caller(String name, UserRole role, String origin) {
    this(name, role, origin, Method.LOCAL, "");
  }

  /** Returns a caller that can use only the endpoints that need no authentication. */
  public static Caller anonymous(String origin) {
    return new Caller("anonymous", UserRole.VIEWER, origin, Method.NONE, "");
  }

  /** Returns another manager that acts for itself. */
  public static Caller manager(String node, String origin) {
    return new Caller("manager on " + node, UserRole.ADMIN, origin, Method.MANAGER, "");
  }

  static Caller of(UserRecord user, UserRecord.Token token, String origin) {
    Method method = token.kind() == TokenList.Kind.SESSION ? Method.SESSION : Method.TOKEN;
    return new Caller(
        user.name().value(), user.roleOf(token), origin, method, token.id(), token.stacks());
  }

  /** Returns the caller as events record it. */
  public ClusterEvent.Actor actor() {
    return new ClusterEvent.Actor(name, origin);
  }

  /** Returns the caller's user, or empty for local users, managers and anonymous callers. */
  public Optional<UserName> user() {
    return method == Method.CERTIFICATE || hasToken()
        ? Optional.of(new UserName(name))
        : Optional.empty();
  }

  /** Returns false if the caller's token is limited to other stacks. */
  public boolean covers(StackName stack) {
    return stacks.isEmpty() || stacks.contains(stack);
  }

  /** Returns whether the credential is the id of an API token or a session. */
  boolean hasToken() {
    return method == Method.TOKEN || method == Method.SESSION;
  }

  /** Throws 401 if the caller is anonymous, and 403 if its role is too low. */
  public void require(UserRole required, String action) {
    if (method == Method.NONE) {
      throw UserRequestException.unauthenticated(
          "this endpoint requires a user certificate or a token of this cluster");
    }
    if (!role.includes(required)) {
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          "%s requires the %s role, but %s has the %s role"
              .formatted(
                  action,
                  required.label(),
                  method == Method.TOKEN ? "this token" : name,
                  role.label()),
          method == Method.TOKEN
              ? "use a token with that role; to create one, run: pcctl token create --role "
                  + required.label()
              : "ask an admin to do this, or to run: pcctl user update %s --role %s"
                  .formatted(name, required.label()));
    }
  }
}
