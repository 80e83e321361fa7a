package org.personalcontainers.manager.access;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.transport.identity.KeyFingerprint;

/**
 * The stored form of a user. It contains all of the user's credentials, so they are deleted with
 * the user and cannot become valid for a later user with the same name.
 *
 * @param tokens oldest first
 * @param enrollment the unused enrollment code; a new code replaces it
 * @param links the unused login links, oldest first
 * @param apps the stacks behind the cluster's login that an admin has allowed
 */
public record UserRecord(
    UserName name,
    UserRole role,
    List<Key> keys,
    Optional<PasswordHasher.Hash> password,
    List<Token> tokens,
    Optional<PendingCode> enrollment,
    @StoredDefault("[]") List<PendingLink> links,
    Optional<Totp> totp,
    @StoredDefault("[]") List<StackName> apps) {
  public UserRecord {
    keys = List.copyOf(keys);
    tokens = List.copyOf(tokens);
    links = List.copyOf(links);
    apps = List.copyOf(apps);
  }

  /** The key of an issued certificate. */
  public record Key(KeyFingerprint fingerprint, Enrollment.Purpose purpose, Instant expiresAt) {}

  /**
   * A bearer token.
   *
   * @param hash the SHA-256 hash of the secret
   * @param parent the id of the token that created this one
   * @param fromLink whether this is a session that was started with a login link
   * @param stacks the stacks that it is limited to; empty if it has no such limit
   */
  public record Token(
      String id,
      String hash,
      TokenList.Kind kind,
      UserRole role,
      Instant createdAt,
      Instant expiresAt,
      Optional<String> parent,
      @StoredDefault("false") boolean fromLink,
      Optional<String> name,
      @StoredDefault("[]") List<StackName> stacks) {
    public Token {
      stacks = List.copyOf(stacks);
    }
  }

  /** A one-time login link, with the SHA-256 hash of its code. */
  public record PendingLink(String hash, Instant expiresAt) {}

  /** A one-time enrollment code. Only a verifier is stored, not the code. */
  public record PendingCode(
      String id, String verifier, Enrollment.Purpose purpose, Instant expiresAt) {}

  static UserRecord of(UserName name, UserRole role) {
    return new UserRecord(
        name,
        role,
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of());
  }

  Optional<Token> token(String id) {
    return tokens.stream().filter(token -> token.id().equals(id)).findFirst();
  }

  /** Returns the given role, or the user's role if that is lower. */
  UserRole limit(UserRole other) {
    return role.includes(other) ? other : role;
  }

  /** A session always has the role of its user, as a certificate does. */
  UserRole roleOf(Token token) {
    return token.kind() == TokenList.Kind.SESSION ? role : limit(token.role());
  }

  UserRecord withRole(UserRole newRole) {
    return new UserRecord(name, newRole, keys, password, tokens, enrollment, links, totp, apps);
  }

  UserRecord withApps(List<StackName> newApps) {
    return new UserRecord(name, role, keys, password, tokens, enrollment, links, totp, newApps);
  }

  UserRecord withEnrollment(PendingCode code) {
    return new UserRecord(name, role, keys, password, tokens, Optional.of(code), links, totp, apps);
  }

  /** Adds the key and consumes the enrollment code. */
  UserRecord enrolled(Key key) {
    List<Key> all = Stream.concat(keys.stream(), Stream.of(key)).toList();
    return new UserRecord(name, role, all, password, tokens, Optional.empty(), links, totp, apps);
  }

  /** Sets the password, and removes the login links and all sessions but the given one. */
  UserRecord withPassword(PasswordHasher.Hash hash, String keptSession) {
    return new UserRecord(
            name, role, keys, Optional.of(hash), tokens, enrollment, List.of(), totp, apps)
        .withoutTokens(
            token -> token.kind() == TokenList.Kind.SESSION && !token.id().equals(keptSession));
  }

  UserRecord withTotp(Optional<Totp> key) {
    return new UserRecord(name, role, keys, password, tokens, enrollment, links, key, apps);
  }

  UserRecord withLinks(List<PendingLink> newLinks) {
    return new UserRecord(name, role, keys, password, tokens, enrollment, newLinks, totp, apps);
  }

  UserRecord withToken(Token token) {
    List<Token> all = Stream.concat(tokens.stream(), Stream.of(token)).toList();
    return new UserRecord(name, role, keys, password, all, enrollment, links, totp, apps);
  }

  /** Removes the matching tokens and all tokens that were created with them. */
  UserRecord withoutTokens(Predicate<Token> removed) {
    Map<String, Token> rest = new LinkedHashMap<>();
    for (Token token : tokens) {
      if (!removed.test(token) && token.parent().map(rest::containsKey).orElse(true)) {
        rest.put(token.id(), token);
      }
    }
    return new UserRecord(
        name, role, keys, password, List.copyOf(rest.values()), enrollment, links, totp, apps);
  }

  UserRecord withoutExpired(Instant now) {
    return new UserRecord(
            name,
            role,
            keys.stream().filter(key -> now.isBefore(key.expiresAt())).toList(),
            password,
            tokens,
            enrollment.filter(code -> now.isBefore(code.expiresAt())),
            links.stream().filter(link -> now.isBefore(link.expiresAt())).toList(),
            totp,
            apps)
        .withoutTokens(token -> !now.isBefore(token.expiresAt()));
  }

  /** Omits the hashes and the verifier. */
  @Override
  public String toString() {
    return "UserRecord[" + name + "]";
  }
}
