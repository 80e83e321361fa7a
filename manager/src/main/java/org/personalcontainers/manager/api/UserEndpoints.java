package org.personalcontainers.manager.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.BrowserLogin;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.access.CallerIdentity.Method;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.LoginLinkService;
import org.personalcontainers.manager.access.SessionCookie;
import org.personalcontainers.manager.access.TokenService;
import org.personalcontainers.manager.access.UserService;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/** Endpoints for users, enrollment, tokens and sessions. */
record UserEndpoints(
    ApiContext context,
    UserService userService,
    TokenService tokenService,
    Supplier<Optional<ClusterCa>> ca) {
  private static final JsonCodec<Enrollment.Completion> COMPLETION =
      JsonCodec.of(Enrollment.Completion.class);

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(AccessApi.LIST_USERS, request -> users(request).list()),
        ApiRoute.of(AccessApi.ADD_USER, this::add),
        ApiRoute.of(AccessApi.CREATE_ENROLLMENT, this::enroll),
        ApiRoute.of(AccessApi.SET_USER_ROLE, this::setRole),
        ApiRoute.of(AccessApi.CHANGE_USER_APPS, this::changeApps),
        ApiRoute.of(AccessApi.SET_PASSWORD, this::setPassword),
        ApiRoute.of(AccessApi.ENABLE_TOTP, (request, body) -> setTotp(request, Optional.of(body))),
        ApiRoute.of(AccessApi.DISABLE_TOTP, request -> setTotp(request, Optional.empty())),
        ApiRoute.of(AccessApi.REMOVE_USER, this::remove),
        ApiRoute.of(AccessApi.REDEEM_ENROLLMENT, this::redeem),
        ApiRoute.of(AccessApi.COMPLETE_ENROLLMENT, this::complete),
        ApiRoute.of(AccessApi.LIST_TOKENS, request -> tokens(request).list(request.caller())),
        ApiRoute.of(AccessApi.CREATE_TOKEN, this::createToken),
        ApiRoute.of(AccessApi.REMOVE_TOKEN, this::removeToken),
        ApiRoute.of(AccessApi.LOGIN, this::login),
        ApiRoute.streaming(AccessApi.BROWSER_LOGIN, this::browserLogin),
        ApiRoute.of(AccessApi.CREATE_LOGIN_LINK, this::createLoginLink),
        ApiRoute.of(AccessApi.LOGOUT, this::logout),
        ApiRoute.of(AccessApi.WHOAMI, request -> userService.identity(request.caller())));
  }

  private UserService users(ApiRequest request) {
    context.state();
    return request.isDryRun() ? userService.dryRun() : userService;
  }

  private TokenService tokens(ApiRequest request) {
    context.state();
    return request.isDryRun() ? tokenService.dryRun() : tokenService;
  }

  private ClusterCa requireCa() {
    context.state();
    return ca.get()
        .orElseThrow(() ->
            ApiException.unavailable(
                "the cluster CA is not available on this manager yet", "try again in a moment"));
  }

  private void recordEvent(ApiRequest request, EventType type, UserName user, String action) {
    if (!request.isDryRun()) {
      context.recordEvent(request, type, EventSubject.Kind.USER.named(user), action);
    }
  }

  /** Records an action of a user who had no credentials before the request. */
  private void recordOwnEvent(ApiRequest request, EventType type, UserName user, String action) {
    var actor = new ClusterEvent.Actor(user.value(), request.caller().origin());
    context.eventLog().record(type, EventSubject.Kind.USER.named(user), actor, action);
  }

  private Enrollment.Created add(ApiRequest request, UserList.AddRequest body) {
    UserName name = request.path(ApiParameters.USER);
    Enrollment.Created created = users(request).add(request.caller(), name, body);
    String action = "added user " + name + " with the " + body.role().label() + " role";
    recordEvent(request, EventType.USER_ADDED, name, action);
    return withoutDryRunCode(request, created);
  }

  private Enrollment.Created enroll(ApiRequest request, Enrollment.Request body) {
    UserName name = request.path(ApiParameters.USER);
    Enrollment.Created created = users(request).enroll(request.caller(), name, body.purpose());
    String suffix = body.purpose() == Enrollment.Purpose.METRICS ? " (metrics only)" : "";
    recordEvent(
        request,
        EventType.ENROLLMENT_CREATED,
        name,
        "created an enrollment code for " + name + suffix);
    return withoutDryRunCode(request, created);
  }

  private static Enrollment.Created withoutDryRunCode(
      ApiRequest request, Enrollment.Created created) {
    return request.isDryRun()
        ? new Enrollment.Created(created.name(), "", created.ttlSeconds())
        : created;
  }

  private UserList.User setRole(ApiRequest request, UserList.RoleChange body) {
    UserName name = request.path(ApiParameters.USER);
    UserList.User user = users(request).setRole(name, body.role());
    String action = "set the role of user " + name + " to " + body.role().label();
    recordEvent(request, EventType.USER_ROLE_CHANGED, name, action);
    return user;
  }

  private UserList.User changeApps(ApiRequest request, UserList.AppsChange change) {
    for (StackName app : change.add()) {
      if (new StackStateLookup(context, app).currentContent().isEmpty()) {
        throw ApiException.notFound(
            "stack \"" + app + "\" not found", "to list stacks, run: pcctl stack ls");
      }
    }
    UserName name = request.path(ApiParameters.USER);
    UserList.User user = users(request).changeApps(name, change);
    recordEvent(
        request,
        EventType.USER_APPS_CHANGED,
        name,
        "set the apps of user " + name + " to " + user.apps());
    return user;
  }

  private NoBody setPassword(ApiRequest request, UserList.PasswordChange body)
      throws InterruptedException {
    UserName name = request.path(ApiParameters.USER);
    users(request).setPassword(request.caller(), name, body);
    recordEvent(request, EventType.USER_PASSWORD_CHANGED, name, "set the password of user " + name);
    return NoBody.INSTANCE;
  }

  private NoBody setTotp(ApiRequest request, Optional<UserList.TotpSetup> setup) {
    UserName name = request.path(ApiParameters.USER);
    if (request.isDryRun() && request.query(ApiParameters.TOTP_CODE).isPresent()) {
      throw ApiException.badRequest(
          "a dry run cannot check a one-time code, because it stores no failure", "omit dry_run");
    }
    users(request).setTotp(request.caller(), name, setup, request.query(ApiParameters.TOTP_CODE));
    recordEvent(
        request,
        EventType.USER_TOTP_CHANGED,
        name,
        "turned " + (setup.isPresent() ? "on" : "off") + " one-time codes for user " + name);
    return NoBody.INSTANCE;
  }

  private NoBody remove(ApiRequest request) {
    UserName name = request.path(ApiParameters.USER);
    users(request).remove(name);
    recordEvent(request, EventType.USER_REMOVED, name, "removed user " + name);
    return NoBody.INSTANCE;
  }

  /**
   * Issues the certificate before it consumes the code, so that the client can retry if its key is
   * rejected. The proof is bound to the connection, so a follower forwards only the last step.
   */
  private Enrollment.Credentials redeem(ApiRequest request, Enrollment.RedeemRequest body) {
    if (!(request.request().peer() instanceof RemotePeer.Unauthenticated client)) {
      throw ApiException.badRequest(
          "enrollment requires a newly generated client key",
          "for usage, run: pcctl context add --help");
    }
    Enrollment.Credentials credentials =
        userService.issue(body, client, requireCa(), context.state().spec().cluster());
    if (context.cluster().raftRole() instanceof RaftRole.Follower role) {
      completeOnLeader(role.leader().node(), body.id(), client.fingerprint());
    } else {
      userService.complete(body.id(), client.fingerprint());
    }
    recordOwnEvent(request, EventType.USER_ENROLLED, credentials.name(), "enrolled a device");
    return credentials;
  }

  private void completeOnLeader(NodeName leader, String id, KeyFingerprint key) {
    ApiEndpoint<?, ?> endpoint = AccessApi.COMPLETE_ENROLLMENT;
    byte[] body = COMPLETION.write(new Enrollment.Completion(id, key.value()));
    ServerRequest request =
        new ServerRequest(
            endpoint.method(), endpoint.path(), new TreeMap<>(), body, new RemotePeer.Anonymous());
    try {
      ServerResponse response =
          context.cluster().peers().forward(leader, request, Caller.manager("follower", "local"));
      if (response.status() != 204) {
        throw new ApiException(JsonCodec.of(ApiError.class).read(response.body()));
      }
    } catch (ManagerPeers.NotForwardedException e) {
      throw notLeader(leader);
    } catch (IOException e) {
      throw new UnknownOutcomeException(
          "the request to the leader " + leader + " was interrupted: " + e.getMessage());
    }
  }

  private ApiException notLeader(NodeName leader) {
    String host =
        LeaderForwarder.nodeAddress(context.cluster(), leader)
            .map(IpAddress::value)
            .orElse(leader.value());
    return ApiException.unavailable(
        "this manager is a follower; the leader is " + leader,
        "run the command again with the leader's address: https://"
            + (host.contains(":") ? "[" + host + "]" : host)
            + ":7670");
  }

  private NoBody complete(ApiRequest request, Enrollment.Completion body) {
    if (request.caller().method() != Method.MANAGER) {
      throw ApiException.forbidden(
          "only a manager can complete an enrollment", "to enroll, run: pcctl context add");
    }
    users(request).complete(body.id(), new KeyFingerprint(body.fingerprint()));
    return NoBody.INSTANCE;
  }

  private TokenList.Created createToken(ApiRequest request, TokenList.CreateRequest body) {
    String caPem = CertificatePemCodec.encode(requireCa().certificate());
    TokenService.Issued issued = tokens(request).create(request.caller(), body);
    TokenList.Token token = issued.token();
    recordEvent(request, EventType.TOKEN_CREATED, token.user(), "created " + describe(token));
    return new TokenList.Created(token, request.isDryRun() ? "" : issued.secret(), caPem);
  }

  private NoBody removeToken(ApiRequest request) {
    TokenList.Token token =
        tokens(request).remove(request.caller(), request.path(ApiParameters.TOKEN));
    recordEvent(request, EventType.TOKEN_REMOVED, token.user(), "removed " + describe(token));
    return NoBody.INSTANCE;
  }

  private static String describe(TokenList.Token token) {
    String id = token.id() + token.name().map(name -> " (" + name + ")").orElse("");
    return "%s token %s of user %s".formatted(token.role().label(), id, token.user());
  }

  private TokenList.Created login(ApiRequest request, TokenList.LoginRequest body)
      throws InterruptedException {
    String caPem = CertificatePemCodec.encode(requireCa().certificate());
    TokenService.Issued issued = tokens(request).login(body, request.caller().origin());
    recordOwnEvent(request, EventType.USER_LOGGED_IN, body.name(), "logged in");
    return new TokenList.Created(issued.token(), issued.secret(), caPem);
  }

  private ServerResponse browserLogin(ApiRequest request, BrowserLogin body)
      throws InterruptedException {
    String origin = request.caller().origin();
    TokenService.Issued issued;
    if (body.code().isPresent() && body.name().isEmpty() && body.password().isEmpty()) {
      issued = new LoginLinkService(tokens(request)).login(body.code().get());
    } else if (body.code().isEmpty() && body.name().isPresent() && body.password().isPresent()) {
      issued =
          tokens(request)
              .login(
                  new TokenList.LoginRequest(body.name().get(), body.password().get(), body.totp()),
                  origin);
    } else {
      throw ApiException.badRequest(
          "invalid login request", "send either a name and a password, or a code");
    }
    String action =
        "logged in to the web UI with a " + (body.code().isPresent() ? "link" : "password");
    recordOwnEvent(request, EventType.USER_LOGGED_IN, issued.token().user(), action);
    CallerIdentity identity = userService.identity(issued.session(origin));
    return ServerResponse.json(JsonCodec.of(CallerIdentity.class).write(identity))
        .withCookie(Optional.of(SessionCookie.of(issued.secret())));
  }

  private BrowserLogin.Link createLoginLink(ApiRequest request, BrowserLogin.LinkRequest body) {
    String caPem = CertificatePemCodec.encode(requireCa().certificate());
    var link = new LoginLinkService(tokens(request)).create(request.caller(), body.user());
    recordEvent(
        request,
        EventType.LOGIN_LINK_CREATED,
        link.user(),
        "created a login link for " + link.user());
    return new BrowserLogin.Link(
        link.user(),
        link.role(),
        request.isDryRun() ? "" : link.code(),
        link.expiresAt(),
        caPem,
        context.state().spec().ingress().uiUrl());
  }

  private NoBody logout(ApiRequest request) {
    TokenList.Token token = tokens(request).logout(request.caller());
    recordEvent(request, EventType.TOKEN_REMOVED, token.user(), "logged out of " + describe(token));
    return NoBody.INSTANCE;
  }
}
