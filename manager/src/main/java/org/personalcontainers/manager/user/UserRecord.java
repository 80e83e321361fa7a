package org.personalcontainers.manager.user;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.TokenList;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.transport.identity.KeyFingerprint;

/**
 * The stored form of a user. It contains all of the user's credentials, so they are deleted with
 * the user and cannot become valid for a later user with the same name.
 *
 * @param tokens oldest first
 * @param enrollment the unused enrollment code; a new code replaces it
 */
public record UserRecord(
    UserName name,
    UserRole role,
    List<Key> keys,
    Optional<PasswordHasher.Hash> password,
    List<Token> tokens,
    Optional<PendingCode> enrollment) {
  public UserRecord {
    keys = List.copyOf(keys);
    tokens = List.copyOf(tokens);
  }

  /** The key of an issued certificate. */
  public record Key(KeyFingerprint fingerprint, Enrollment.Purpose purpose, Instant expiresAt) {}

  /**
   * A bearer token.
   *
   * @param hash the SHA-256 hash of the secret
   * @param parent the id of the token that created this one
   */
  public record Token(
      String id,
      String hash,
      TokenList.Kind kind,
      UserRole role,
      Instant createdAt,
      Instant expiresAt,
      Optional<String> parent) {}

  /** A one-time enrollment code. Only a verifier is stored, not the code. */
  public record PendingCode(
      String id, String verifier, Enrollment.Purpose purpose, Instant expiresAt) {}

  static UserRecord of(UserName name, UserRole role) {
    return new UserRecord(name, role, List.of(), Optional.empty(), List.of(), Optional.empty());
  }

  Optional<Token> token(String id) {
    return tokens.stream().filter(token -> token.id().equals(id)).findFirst();
  }

  /** Returns the given role, or the user's role if that is lower. */
  UserRole limit(UserRole other) {
    return role.includes(other) ? other : role;
  }

  UserRecord withRole(UserRole newRole) {
    return new UserRecord(name, newRole, keys, password, tokens, enrollment);
  }

  UserRecord withEnrollment(PendingCode code) {
    return new UserRecord(name, role, keys, password, tokens, Optional.of(code));
  }

  /** Adds the key and consumes the enrollment code. */
  UserRecord enrolled(Key key) {
    List<Key> all = Stream.concat(keys.stream(), Stream.of(key)).toList();
    return new UserRecord(name, role, all, password, tokens, Optional.empty());
  }

  /** Sets the password and ends all sessions. */
  UserRecord withPassword(PasswordHasher.Hash hash) {
    return new UserRecord(name, role, keys, Optional.of(hash), tokens, enrollment)
        .withoutTokens(token -> token.kind() == TokenList.Kind.SESSION);
  }

  UserRecord withToken(Token token) {
    List<Token> all = Stream.concat(tokens.stream(), Stream.of(token)).toList();
    return new UserRecord(name, role, keys, password, all, enrollment);
  }

  /** Removes the matching tokens and all tokens that were created with them. */
  UserRecord withoutTokens(Predicate<Token> removed) {
    Map<String, Token> rest = new LinkedHashMap<>();
    for (Token token : tokens) {
      if (!removed.test(token) && token.parent().map(rest::containsKey).orElse(true)) {
        rest.put(token.id(), token);
      }
    }
    return new UserRecord(name, role, keys, password, List.copyOf(rest.values()), enrollment);
  }

  UserRecord withoutExpired(Instant now) {
    return new UserRecord(
            name,
            role,
            keys.stream().filter(key -> now.isBefore(key.expiresAt())).toList(),
            password,
            tokens,
            enrollment.filter(code -> now.isBefore(code.expiresAt())))
        .withoutTokens(token -> !now.isBefore(token.expiresAt()));
  }

  /** Omits the hashes and the verifier. */
  @Override
  public String toString() {
    return "UserRecord[" + name + "]";
  }
}
