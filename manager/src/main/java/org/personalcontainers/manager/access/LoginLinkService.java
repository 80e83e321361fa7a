package org.personalcontainers.manager.access;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity.Method;
import org.personalcontainers.manager.access.UserRecord.PendingLink;

/** Creates one-time login links, and exchanges their codes for sessions. */
public record LoginLinkService(TokenService tokens) {
  private static final Duration LIFETIME = Duration.ofMinutes(10);
  private static final int MAX_LINKS = 8;

  /** A new link with its code. */
  public record NewLink(UserName user, UserRole role, String code, Instant expiresAt) {
    @Override
    public String toString() {
      return "NewLink[" + user + "]";
    }
  }

  /** Creates a link. At the limit, the oldest link becomes invalid. */
  public NewLink create(Caller caller, Optional<UserName> requested) {
    UserName name = owner(caller, requested);
    String code = TokenService.randomHex(16);
    var link = new PendingLink(TokenService.hash(code), tokens.users().now().plus(LIFETIME));
    UserRecord updated =
        tokens
            .users()
            .update(
                name,
                user -> {
                  Stream<PendingLink> kept =
                      user.links().stream().skip(user.links().size() < MAX_LINKS ? 0 : 1);
                  return user.withLinks(Stream.concat(kept, Stream.of(link)).toList());
                });
    return new NewLink(name, updated.role(), code, link.expiresAt());
  }

  private static UserName owner(Caller caller, Optional<UserName> requested) {
    UserService.rejectToken(caller, "create a login link");
    UserName name =
        requested
            .or(caller::user)
            .orElseThrow(() ->
                new UserRequestException(
                    ErrorCode.BAD_REQUEST,
                    "a login link must belong to a user, and local accounts are not cluster users",
                    "to name the user, run: pcctl ui --user NAME"));
    if (!caller.user().equals(Optional.of(name))) {
      caller.require(UserRole.ADMIN, "creating a login link for another user");
    } else if (caller.method() == Method.SESSION) {
      // The new session could change the password without knowing it.
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          "a session cannot create a login link for its own user",
          "on a manager node, or with a context, run: pcctl ui --user " + name);
    }
    return name;
  }

  /** Consumes the code. Only one of two concurrent calls succeeds. */
  public TokenService.Issued login(String code) {
    String hash = TokenService.hash(code);
    UserRecord owner =
        tokens
            .users()
            .all()
            .filter(user -> user.links().stream().anyMatch(link -> link.hash().equals(hash)))
            .findFirst()
            .orElseThrow(LoginLinkService::invalidLink);
    return tokens.issue(
        owner.name(),
        (user, sessionHash) -> {
          List<PendingLink> rest =
              user.links().stream().filter(link -> !link.hash().equals(hash)).toList();
          if (rest.size() == user.links().size()) {
            throw invalidLink();
          }
          return tokens.withSession(user.withLinks(rest), sessionHash, true);
        });
  }

  private static UserRequestException invalidLink() {
    return new UserRequestException(
        ErrorCode.UNAUTHENTICATED,
        "invalid login link: it has been used or is older than %d minutes"
            .formatted(LIFETIME.toMinutes()),
        "for a new link, run: pcctl ui");
  }
}
