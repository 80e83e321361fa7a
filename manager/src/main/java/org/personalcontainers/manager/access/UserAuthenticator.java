package org.personalcontainers.manager.access;

import java.net.InetAddress;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.CallerIdentity.Method;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.enrollment.MetricsCertificate;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Maps the credentials of a request to a caller. It reads this manager's replica each time, so a
 * removed user or token is also rejected on open connections.
 */
public record UserAuthenticator(UserRepository users) {
  /** Carries the caller of a forwarded request. Only a manager can set it. */
  public static final String CALLER_HEADER = "Forwarded-Caller";

  private static final String BEARER = "Bearer ";
  private static final JsonCodec<Caller> CALLER = JsonCodec.of(Caller.class);

  /** Returns the value of {@link #CALLER_HEADER}. */
  public static String encode(Caller caller) {
    return Base64.getEncoder().encodeToString(CALLER.write(caller));
  }

  private static String origin(ServerRequest request) {
    return request.origin().map(InetAddress::getHostAddress).orElse("local");
  }

  /** Returns an anonymous caller if there are no credentials, and throws if they are invalid. */
  public Caller authenticate(ServerRequest request) {
    String origin = origin(request);
    Optional<String> authorization = request.header("Authorization");
    if (authorization.isPresent()) {
      return findToken(authorization.get(), origin).orElseThrow(UserAuthenticator::invalidToken);
    }
    // A follower has already checked the headers of a request that it forwards.
    boolean login =
        request.path().equals(AccessApi.BROWSER_LOGIN.path()) && !request.isFromManager();
    boolean cookie = SessionCookie.secret(request).isPresent();
    if (login || cookie || SessionCookie.isCrossOrigin(request)) {
      SessionCookie.requireOwnPage(request);
    }
    if (cookie && !login) {
      return findSession(request).orElseThrow(UserAuthenticator::endedSession);
    }
    return switch (request.peer()) {
      // The socket's router has already checked that the user is root or in the pcctl group.
      case RemotePeer.LocalUser user -> new Caller(user.user(), UserRole.ADMIN, origin);
      case RemotePeer.Certified peer -> authenticate(peer, request);
      case RemotePeer.Unauthenticated _, RemotePeer.Anonymous _ -> Caller.anonymous(origin);
    };
  }

  private Caller authenticate(RemotePeer.Certified peer, ServerRequest request) {
    String origin = origin(request);
    return switch (peer.role()) {
      case USER -> certificateCaller(peer.name(), peer.fingerprint(), origin);
      case MANAGER ->
          request
              .header(CALLER_HEADER)
              .map(value -> refresh(CALLER.read(Base64.getDecoder().decode(value))))
              .orElseGet(() -> Caller.manager(peer.name(), origin));
      case AGENT, METRICS, INGRESS ->
          throw new UserRequestException(
              ErrorCode.FORBIDDEN,
              "a certificate with role " + peer.role().label() + " cannot access this endpoint",
              "to get a user certificate, run: pcctl context add");
    };
  }

  /** Returns the caller with its current role, and throws if its credential has been removed. */
  public Caller refresh(Caller caller) {
    return switch (caller.method()) {
      case NONE, LOCAL, MANAGER -> caller;
      case CERTIFICATE ->
          certificateCaller(
              caller.name(), new KeyFingerprint(caller.credential()), caller.origin());
      case TOKEN, SESSION ->
          findToken(token -> token.id().equals(caller.credential()), caller.origin())
              .orElseThrow(UserAuthenticator::invalidToken);
    };
  }

  /** Returns whether the client is a node or a current user. Others are rate-limited. */
  public boolean isTrusted(ServerRequest request) {
    // A browser loads the UI's files with the cookie, but without X-Requested-With.
    return request.peer().isNodeOrLocalUser()
        || hasCredential(request, UserRole.GUEST)
        || (!SessionCookie.isCrossOrigin(request) && findSession(request).isPresent());
  }

  /**
   * Returns whether the peer is a node, is local, is the cluster's Prometheus, or has a key that is
   * stored for a user.
   */
  public boolean isMember(RemotePeer peer) {
    return peer.isNodeOrLocalUser()
        || (peer instanceof RemotePeer.Certified certified
            && isAccepted(certified, UserRole.VIEWER));
  }

  private boolean isAccepted(RemotePeer.Certified peer, UserRole role) {
    return switch (peer.role()) {
      case USER ->
          findByKey(peer.name(), peer.fingerprint(), Enrollment.Purpose.API)
              .filter(user -> user.role().includes(role))
              .isPresent();
      case METRICS ->
          peer.name().equals(MetricsCertificate.NAME)
              || findByKey(peer.name(), peer.fingerprint(), Enrollment.Purpose.METRICS).isPresent();
      case AGENT, MANAGER, INGRESS -> false;
    };
  }

  private boolean hasValidToken(ServerRequest request, UserRole role) {
    return request
        .header("Authorization")
        .flatMap(value -> findToken(value, ""))
        .or(() -> findSession(request).filter(_ -> SessionCookie.isFromOwnPage(request)))
        .filter(caller -> caller.role().includes(role))
        .isPresent();
  }

  private Optional<Caller> findSession(ServerRequest request) {
    return SessionCookie.secret(request)
        .map(TokenService::hash)
        .flatMap(hash -> findToken(token -> token.hash().equals(hash), origin(request)))
        .filter(caller -> caller.method() == Method.SESSION);
  }

  /**
   * Returns whether the client is local, or has a valid certificate or token of a user who is not a
   * guest.
   */
  public boolean canReadMetrics(ServerRequest request) {
    return hasCredential(request, UserRole.VIEWER);
  }

  private boolean hasCredential(ServerRequest request, UserRole role) {
    return switch (request.peer()) {
      case RemotePeer.LocalUser _ -> true;
      case RemotePeer.Certified peer -> isAccepted(peer, role);
      case RemotePeer.Unauthenticated _, RemotePeer.Anonymous _ -> hasValidToken(request, role);
    };
  }

  private Caller certificateCaller(String name, KeyFingerprint key, String origin) {
    return findByKey(name, key, Enrollment.Purpose.API)
        .map(user -> new Caller(name, user.role(), origin, Method.CERTIFICATE, key.value()))
        .orElseThrow(() ->
            UserRequestException.unauthenticated(
                "the certificate of user \"" + name + "\" has been revoked or has expired"));
  }

  private Optional<UserRecord> findByKey(
      String name, KeyFingerprint fingerprint, Enrollment.Purpose purpose) {
    return users
        .find(new UserName(name))
        .filter(user ->
            user.keys().stream()
                .anyMatch(
                    key -> key.fingerprint().equals(fingerprint) && key.purpose() == purpose));
  }

  /** The comparison need not take constant time, because a hash does not reveal its token. */
  private Optional<Caller> findToken(String authorization, String origin) {
    if (!authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return Optional.empty();
    }
    String hash = TokenService.hash(authorization.substring(BEARER.length()).strip());
    return findToken(token -> token.hash().equals(hash), origin);
  }

  private Optional<Caller> findToken(Predicate<UserRecord.Token> match, String origin) {
    return users
        .all()
        .flatMap(user ->
            user.tokens().stream().filter(match).map(token -> Caller.of(user, token, origin)))
        .findFirst();
  }

  private static UserRequestException endedSession() {
    return new UserRequestException(
        ErrorCode.UNAUTHENTICATED, "the session has ended", "log in again");
  }

  static UserRequestException invalidToken() {
    return UserRequestException.unauthenticated("the token is invalid, expired or removed");
  }
}
