package org.personalcontainers.manager.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.workload.StackOwners;
import org.personalcontainers.core.login.LoginSessions;
import org.personalcontainers.core.value.StackName;

/** Derives from the sessions of the web UI who can open which app. It stores nothing. */
public record AppSessions(UserRepository users, StackOwners owners) {
  public List<LoginSessions.Session> all() {
    return users
        .all()
        .flatMap(user ->
            user.tokens().stream()
                .filter(token -> token.kind() == TokenList.Kind.SESSION)
                .map(token ->
                    new LoginSessions.Session(
                        token.id(),
                        user.name().value(),
                        TokenService.hash("app login " + token.hash()),
                        user.role() == UserRole.ADMIN,
                        apps(user))))
        .toList();
  }

  public Optional<LoginSessions.Session> of(Caller caller) {
    return all().stream().filter(session -> session.id().equals(caller.credential())).findFirst();
  }

  public boolean opens(Caller caller, StackName stack) {
    return caller.role() == UserRole.ADMIN
        || caller
            .user()
            .flatMap(users::find)
            .filter(user -> apps(user).contains(stack))
            .isPresent();
  }

  /** A deployer also opens their own stacks. */
  private List<StackName> apps(UserRecord user) {
    Stream<StackName> owned =
        owners.owners().entrySet().stream()
            .filter(it -> user.role() == UserRole.DEPLOYER && it.getValue().equals(user.name()))
            .map(Map.Entry::getKey);
    return Stream.concat(user.apps().stream(), owned).toList();
  }
}
