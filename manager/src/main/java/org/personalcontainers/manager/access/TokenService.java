package org.personalcontainers.manager.access;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity.Method;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.TokenList.Kind;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.UserRecord.Token;

/** Creates, lists and removes bearer tokens, including the session tokens of logins. */
public record TokenService(UserRepository users, PasswordHasher passwords) {
  /** Lets people and secret scanners recognize a token. */
  private static final String PREFIX = "pcctl_";

  private static final Duration DEFAULT_LIFETIME = Duration.ofDays(90);
  private static final Duration MAX_LIFETIME = Duration.ofDays(3650);
  static final Duration SESSION_LIFETIME = Duration.ofHours(12);
  private static final int MAX_TOKENS = 32;
  private static final int MAX_SESSIONS = 8;
  private static final int MAX_STACKS = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** A new token with its secret. */
  public record Issued(TokenList.Token token, String secret) {
    @Override
    public String toString() {
      return token.toString();
    }

    /** Returns the caller that this session token authenticates. */
    public Caller session(String origin) {
      return new Caller(token.user().value(), token.role(), origin, Method.SESSION, token.id());
    }
  }

  /** Returns a service that validates changes and does not write them. */
  public TokenService dryRun() {
    return new TokenService(users.dryRun(), passwords);
  }

  /** A secret has 256 random bits, so a fast hash without a salt is enough. */
  static String hash(String secret) {
    return ContentHash.of(secret).value();
  }

  static String randomHex(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Returns all tokens for an admin, and otherwise the caller's own. */
  public TokenList list(Caller caller) {
    return new TokenList(
        users
            .all()
            .filter(user ->
                caller.role() == UserRole.ADMIN || caller.user().equals(Optional.of(user.name())))
            .flatMap(user -> user.tokens().stream().map(token -> summary(user, token)))
            .toList());
  }

  private static TokenList.Token summary(UserRecord user, Token token) {
    return new TokenList.Token(
        token.id(),
        token.name(),
        user.name(),
        user.roleOf(token),
        token.stacks(),
        token.kind(),
        token.createdAt(),
        token.expiresAt());
  }

  public Issued create(Caller caller, TokenList.CreateRequest request) {
    UserName name = owner(caller, request);
    if (request.name().filter(text -> !text.matches("\\w[\\w .-]{0,62}")).isPresent()) {
      throw new UserRequestException(
          ErrorCode.BAD_REQUEST,
          "invalid token name",
          "use at most 63 letters, digits, spaces, dots, hyphens and underscores");
    }
    List<StackName> stacks = request.stacks().orElse(caller.stacks());
    checkWithinLimit(caller, stacks, "create");
    return issue(
        name,
        (user, hash) -> {
          UserRole highest = stacks.isEmpty() ? user.limit(caller.role()) : UserRole.DEPLOYER;
          UserRole role = request.role().orElse(highest);
          caller.require(role, "creating this token");
          if (stacks.size() > MAX_STACKS || (!stacks.isEmpty() && role == UserRole.ADMIN)) {
            throw new UserRequestException(
                ErrorCode.BAD_REQUEST,
                "cannot limit a token to these stacks",
                "use the deployer role, and at most " + MAX_STACKS + " stacks");
          }
          checkCanOwn(user, role);
          Optional<Token> parent = callerToken(caller, user);
          Instant expiry = expiry(request.ttlSeconds().map(Duration::ofSeconds), parent);
          return user.withToken(
              new Token(
                  randomHex(6),
                  hash,
                  Kind.API,
                  role,
                  users.now(),
                  expiry,
                  parent.map(Token::id),
                  false,
                  request.name(),
                  stacks));
        });
  }

  /** A token that is limited to named stacks manages only tokens with the same or fewer stacks. */
  private static void checkWithinLimit(Caller caller, List<StackName> stacks, String verb) {
    if (!caller.stacks().isEmpty() && (stacks.isEmpty() || !caller.stacks().containsAll(stacks))) {
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          "this token is limited to named stacks, so it cannot " + verb + " a token for others",
          "use a token without that limit");
    }
  }

  private static UserName owner(Caller caller, TokenList.CreateRequest request) {
    UserName name =
        request
            .user()
            .or(caller::user)
            .orElseThrow(() ->
                new UserRequestException(
                    ErrorCode.BAD_REQUEST,
                    "a token must belong to a user, and local accounts are not cluster users",
                    "add a user with pcctl user add, then run: pcctl token create --user"
                        + " NAME"));
    if (!caller.user().equals(Optional.of(name))) {
      caller.require(UserRole.ADMIN, "creating a token for another user");
      if (caller.method() == Method.TOKEN) {
        throw new UserRequestException(
            ErrorCode.FORBIDDEN,
            "a token cannot create a token for another user",
            "run the command on a manager node, or with a context");
      }
    }
    return name;
  }

  private static void checkCanOwn(UserRecord user, UserRole role) {
    if (!user.role().includes(role)) {
      throw new UserRequestException(
          ErrorCode.CONFLICT,
          "the token cannot have the %s role, because user \"%s\" has the %s role"
              .formatted(role.label(), user.name(), user.role().label()),
          "omit --role, or run: pcctl user update " + user.name() + " --role " + role.label());
    }
    if (ofKind(user, Kind.API).size() >= MAX_TOKENS) {
      throw new UserRequestException(
          ErrorCode.CONFLICT,
          "user \"%s\" has too many tokens (the limit is %d)".formatted(user.name(), MAX_TOKENS),
          "to remove a token, run: pcctl token rm ID");
    }
  }

  private static List<Token> ofKind(UserRecord user, Kind kind) {
    return user.tokens().stream().filter(token -> token.kind() == kind).toList();
  }

  private static Optional<Token> callerToken(Caller caller, UserRecord user) {
    return caller.method() == Method.TOKEN
        ? Optional.of(user.token(caller.credential()).orElseThrow(UserAuthenticator::invalidToken))
        : Optional.empty();
  }

  private Instant expiry(Optional<Duration> lifetime, Optional<Token> parent) {
    Duration requested = lifetime.orElse(DEFAULT_LIFETIME);
    if (!requested.isPositive() || requested.compareTo(MAX_LIFETIME) > 0) {
      throw new UserRequestException(
          ErrorCode.BAD_REQUEST,
          "invalid token lifetime",
          "use a positive lifetime of at most " + MAX_LIFETIME.toDays() + " days");
    }
    Instant expiry = users.now().plus(requested);
    Optional<Instant> limit = parent.map(Token::expiresAt).filter(expiry::isAfter);
    if (limit.isPresent() && lifetime.isPresent()) {
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          "a token cannot create a token that outlives it; this one expires at " + limit.get(),
          "use a shorter lifetime, or omit --expires");
    }
    return limit.orElse(expiry);
  }

  /** Generates a secret. The function appends the token with the given hash. */
  Issued issue(UserName name, BiFunction<UserRecord, String, UserRecord> append) {
    String secret = PREFIX + randomHex(32);
    UserRecord user = users.update(name, before -> append.apply(before, hash(secret)));
    return new Issued(summary(user, user.tokens().getLast()), secret);
  }

  /** Exchanges a password for a session token. */
  public Issued login(TokenList.LoginRequest request, String origin) throws InterruptedException {
    Optional<PasswordHasher.Hash> stored = users.find(request.name()).flatMap(UserRecord::password);
    if (!passwords.verify(request.name(), origin, request.password(), stored)) {
      throw wrongPassword();
    }
    new TotpCheck(users).require(request.name(), request.totp(), ErrorCode.TOTP_REQUIRED);
    return issue(
        request.name(),
        (user, hash) -> {
          if (!user.password().equals(stored)) {
            throw wrongPassword();
          }

          return withSession(user, hash, false);
        });
  }

  /** Appends a session. At the limit, the oldest session ends. */
  UserRecord withSession(UserRecord user, String hash, boolean fromLink) {
    List<Token> sessions = ofKind(user, Kind.SESSION);
    Instant now = users.now();
    Instant expiry = now.plus(SESSION_LIFETIME);
    return user.withoutTokens(
            token -> sessions.size() >= MAX_SESSIONS && token.equals(sessions.getFirst()))
        .withToken(
            new Token(
                randomHex(6),
                hash,
                Kind.SESSION,
                user.role(),
                now,
                expiry,
                Optional.empty(),
                fromLink,
                Optional.empty(),
                List.of()));
  }

  private static UserRequestException wrongPassword() {
    return new UserRequestException(
        ErrorCode.UNAUTHENTICATED,
        "wrong user name or password",
        "try again, or ask an admin to run: pcctl user passwd NAME");
  }

  /** Removes the token that the caller has authenticated with. */
  public TokenList.Token logout(Caller caller) {
    if (!caller.hasToken()) {
      throw new UserRequestException(
          ErrorCode.BAD_REQUEST,
          "this request has no session to end",
          "send the session token in the Authorization header");
    }
    return remove(caller, caller.credential());
  }

  /** Removes a token and the tokens that were created with it. */
  public TokenList.Token remove(Caller caller, String id) {
    TokenList.Token token =
        list(caller).tokens().stream()
            .filter(candidate -> candidate.id().equals(id))
            .findFirst()
            .orElseThrow(() ->
                new UserRequestException(
                    ErrorCode.NOT_FOUND,
                    "token not found",
                    "to list the token ids, run: pcctl token ls"));
    caller.require(token.role(), "removing this token");
    checkWithinLimit(caller, token.stacks(), "remove");
    users.update(token.user(), user -> user.withoutTokens(other -> other.id().equals(id)));
    return token;
  }
}
