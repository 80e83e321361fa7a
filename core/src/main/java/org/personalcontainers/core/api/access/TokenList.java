package org.personalcontainers.core.api.access;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.value.StackName;

/** The unexpired bearer tokens that the client can manage. */
public record TokenList(List<Token> tokens) {
  public TokenList {
    tokens = List.copyOf(tokens);
  }

  /** How a token was created. */
  public enum Kind {
    /** With {@code pcctl token create}. */
    API,
    /** By logging in with a password or a link. */
    SESSION
  }

  /**
   * A token without its secret.
   *
   * @param role the lower of the token's role and the current role of its user
   * @param stacks the stacks that the token is limited to; empty if it has no such limit
   */
  public record Token(
      String id,
      Optional<String> name,
      UserName user,
      UserRole role,
      List<StackName> stacks,
      Kind kind,
      Instant createdAt,
      Instant expiresAt) {
    public Token {
      stacks = List.copyOf(stacks);
    }
  }

  /**
   * A request for a token.
   *
   * @param user defaults to the client's user
   * @param role defaults to the highest role that both the user and the client have
   * @param ttlSeconds defaults to 90 days, or less if the client's own token expires earlier
   * @param name says what the token is for; it need not be unique
   * @param stacks limits a deployer token to these stacks; defaults to the client's own limit
   */
  public record CreateRequest(
      Optional<UserName> user,
      Optional<UserRole> role,
      Optional<Long> ttlSeconds,
      Optional<String> name,
      Optional<List<StackName>> stacks) {}

  /** A request for a session token. */
  public record LoginRequest(UserName name, String password, Optional<String> totp) {
    @Override
    public String toString() {
      return "LoginRequest[" + name + "]";
    }
  }

  /**
   * A new token. The secret cannot be retrieved later.
   *
   * @param secret the value for {@code Authorization: Bearer}; empty for a dry run
   * @param ca the cluster CA certificate, in PEM
   */
  public record Created(Token token, String secret, String ca) {
    @Override
    public String toString() {
      return "Created[" + token + "]";
    }
  }
}
