package org.personalcontainers.agent.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.login.LoginSessions;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

class ForwardAuthHandlerTest implements LoginManagers {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final StackName WIKI = new StackName("wiki");
  private static final String HOST = "wiki.example.org";
  private static final LoginSessions.Session BEN =
      new LoginSessions.Session("0a", "ben", "key", false, List.of(WIKI));
  private static final String COOKIE = "__Host-pcctl-app=" + BEN.cookie(WIKI, HOST);

  private final Map<NodeName, LoginSessions> managers =
      new ConcurrentHashMap<>(Map.of(PI1, sessions(true, 1, BEN)));
  private final AtomicLong seconds = new AtomicLong();
  private final ForwardAuthHandler handler =
      new ForwardAuthHandler(
          new SessionCache(this, () -> Duration.ofSeconds(seconds.get()), Duration.ZERO), this);

  private static LoginSessions sessions(
      boolean hasLeader, long revision, LoginSessions.Session... all) {
    return new LoginSessions(
        Optional.of("https://cluster.example.org"), hasLeader, revision, List.of(all));
  }

  @Override
  public List<NodeName> names() {
    return List.of(PI1, PI2);
  }

  @Override
  public <R> R send(NodeName manager, ApiCall<?, R> call) throws IOException {
    return call.endpoint()
        .responseType()
        .cast(
            Optional.ofNullable(managers.get(manager))
                .orElseThrow(() -> new IOException("unreachable")));
  }

  private ServerResponse check(String uri, String... headers) {
    Map<String, String> all =
        new HashMap<>(
            Map.of("x-forwarded-host", HOST, "x-forwarded-uri", uri, "x-forwarded-method", "GET"));
    for (int i = 0; i < headers.length; i += 2) {
      all.put(headers[i], headers[i + 1]);
    }
    return handler.handle(
        new ServerRequest(
            "GET",
            "/",
            new TreeMap<>(Map.of("stack", "wiki", "exempt", "/hook")),
            new byte[0],
            new RemotePeer.Anonymous(),
            Optional.empty(),
            all));
  }

  @Test
  void passesOnlyTheAppsOwnCookies() {
    assertEquals(
        Map.of("Cookie", "a=1; b=2"),
        check("/", "cookie", "a=1; " + COOKIE + "; __Host-pcctl-session=x; b=2").headers());
  }

  @Test
  void refusesCookieOfOtherHostOrStackAndRequestOfOtherOrigin() {
    assertEquals(401, check("/", "cookie", COOKIE, "x-forwarded-host", "www.example.org").status());
    assertEquals(
        401,
        check("/", "cookie", "__Host-pcctl-app=" + BEN.cookie(new StackName("evil"), HOST))
            .status());
    assertEquals(
        403,
        check(
                "/",
                "cookie",
                COOKIE,
                "origin",
                "https://evil.example.org",
                "sec-fetch-site",
                "same-site")
            .status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/hook", "/hook/", "/hook/a%20b.json", "/hook?next=../x"})
  void exemptsPathAndEverythingBelow(String uri) {
    assertEquals(204, check(uri).status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/hooks",
        "/HOOK",
        "/admin?/hook",
        "/admin/hook",
        "//hook",
        "/hook/../admin",
        "/hook/%2e%2E/admin",
        "/hook/%252e%252e/admin",
        "/hook/..;/admin",
        "/hook%2f..%2fadmin",
        "/hook/%5cadmin",
        "/hook/.%09./admin",
        "/hook/%c0%ae%c0%ae/admin",
        "/hook/%ef%bc%8e%ef%bc%8e/admin",
        "/hook/%zz"
      })
  void refusesPathTricks(String uri) {
    assertEquals(401, check(uri).status());
  }

  @Test
  void prefersManagerWithLeaderThenNewestStateAndFailsClosed() {
    managers.putAll(Map.of(PI1, sessions(false, 1), PI2, sessions(false, 2, BEN)));
    assertEquals(204, check("/", "cookie", COOKIE).status());

    managers.put(PI1, sessions(true, 1));
    seconds.addAndGet(45);
    assertEquals(401, check("/", "cookie", COOKIE).status());

    managers.clear();
    seconds.addAndGet(45);
    assertEquals(503, check("/", "cookie", COOKIE).status());
  }
}
