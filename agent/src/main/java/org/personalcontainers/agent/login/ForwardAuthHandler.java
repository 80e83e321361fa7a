package org.personalcontainers.agent.login;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.login.LoginCode;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.core.login.LoginSessions;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Traefik passes a request to the app after a 2xx response, and sends any other response to the
 * client.
 */
record ForwardAuthHandler(SessionCache cache, LoginManagers managers) implements RequestHandler {
  private static final String APP_COOKIE = ForwardedRequest.COOKIE_PREFIX + "app";

  /** Ties a code to the browser that has asked for it. */
  private static final String STATE_COOKIE = ForwardedRequest.COOKIE_PREFIX + "state";

  @Override
  public ServerResponse handle(ServerRequest check) {
    try {
      ForwardedRequest request = ForwardedRequest.of(check);
      Optional<LoginCode.Callback> callback = LoginCode.findIn(request.uri());
      if (callback.isPresent()) {
        return finishLogin(request, callback.get());
      }
      return request.isExempt() ? allow(request, Optional.empty()) : authorize(request);
    } catch (IllegalArgumentException e) {
      return ServerResponse.text(400, "The request is invalid.\n");
    } catch (IOException e) {
      return ServerResponse.text(
          503,
          "The cluster's login is unavailable. Try again, or ask an admin to run: pcctl cluster status\n");
    }
  }

  private ServerResponse authorize(ForwardedRequest request) throws IOException {
    Optional<LoginSessions.Session> session = sessionOfCookie(request);
    if (session.isEmpty()) {
      return request.isPage()
          ? beginLogin(request)
          : ServerResponse.text(
              401, "This app requires the cluster's login. Open it in a browser.\n");
    }
    return request.isFromOtherOrigin()
        ? ServerResponse.text(403, "A page of another site cannot use your login for this app.\n")
        : allow(request, session.map(LoginSessions.Session::user));
  }

  private Optional<LoginSessions.Session> sessionOfCookie(ForwardedRequest request)
      throws IOException {
    StackName stack = request.route().stack();
    Optional<String> cookie = request.cookie(APP_COOKIE);
    return cookie.isEmpty()
        ? Optional.empty()
        : verify(stack, cookie.get(), it -> it.cookie(stack, request.host()));
  }

  private Optional<LoginSessions.Session> verify(
      StackName stack, String signed, Function<LoginSessions.Session, String> expected)
      throws IOException {
    Optional<LoginSessions.Session> known =
        cache.recent().signer(signed, expected).filter(it -> it.opens(stack));
    return known.isPresent()
        ? known
        : cache.current().signer(signed, expected).filter(it -> it.opens(stack));
  }

  private static ServerResponse allow(ForwardedRequest request, Optional<String> user) {
    Map<String, String> headers = new HashMap<>();
    Optional.of(request.appCookies())
        .filter(all -> !all.isEmpty())
        .ifPresent(all -> headers.put("Cookie", all));
    user.filter(_ -> request.route().userHeader())
        .ifPresent(name -> headers.put(LoginRoute.USER_HEADER, name));
    return new ServerResponse(204, "", new byte[0], headers, Optional.empty());
  }

  /** Keeps an existing state, because several tabs can log in at the same time. */
  private ServerResponse beginLogin(ForwardedRequest request) throws IOException {
    String ui =
        cache.recent().uiUrl().orElseThrow(() -> new IOException("the web UI has no route"));
    String state = request.cookie(STATE_COOKIE).orElseGet(() -> UUID.randomUUID().toString());
    RequestTarget page =
        RequestTarget.of("/open")
            .with("stack", request.route().stack().value())
            .with("url", request.origin() + request.uri())
            .with("state", ContentHash.of(state).value());
    return withCookie(redirect(ui + page), STATE_COOKIE, state);
  }

  private ServerResponse finishLogin(ForwardedRequest request, LoginCode.Callback callback)
      throws IOException {
    StackName stack = request.route().stack();
    Optional<String> state = request.cookie(STATE_COOKIE).map(it -> ContentHash.of(it).value());
    Optional<LoginSessions.Session> session =
        state.isEmpty()
            ? Optional.empty()
            : verify(
                stack,
                callback.proof(),
                it -> it.proof(callback.code(), stack, request.host(), state.get()));
    ServerResponse toApp = redirect(request.origin() + callback.uri());
    if (session.isPresent() && redeem(callback.code())) {
      return withCookie(toApp, APP_COOKIE, session.get().cookie(stack, request.host()));
    }
    // A new login would loop in a browser that stores no cookies.
    return sessionOfCookie(request).isPresent()
        ? toApp
        : ServerResponse.text(
            403,
            "This login was already used, has expired, or belongs to another browser. Allow cookies, and open "
                + request.origin()
                + " again.\n");
  }

  private boolean redeem(LoginCode code) throws IOException {
    try {
      managers.send(code.manager(), AgentEndpoints.REDEEM_LOGIN_CODE.call(code));
      return true;
    } catch (AgentErrorException refused) {
      return false;
    }
  }

  private static ServerResponse redirect(String url) {
    return new ServerResponse(302, "", new byte[0]).withHeader("Location", url);
  }

  private static ServerResponse withCookie(ServerResponse response, String name, String value) {
    return response.withCookie(
        Optional.of(name + "=" + value + "; Path=/; Secure; HttpOnly; SameSite=Lax"));
  }
}
