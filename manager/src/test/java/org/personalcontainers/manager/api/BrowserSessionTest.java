package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.ANONYMOUS;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;
import static org.personalcontainers.manager.api.UserApiFixture.addition;
import static org.personalcontainers.manager.api.UserApiFixture.enrollment;
import static org.personalcontainers.manager.api.UserApiFixture.forUser;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.BrowserLogin;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.manager.access.UserAuthenticator;
import org.personalcontainers.manager.api.UserApiFixture.Client;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests session cookies, login links and what a session can do. */
class BrowserSessionTest {
  private static final String PASSWORD = "correct horse battery";
  private static final ApiCall<NoBody, CallerIdentity> WHOAMI = AccessApi.WHOAMI.call();
  private static final Client NAVIGATION =
      ANONYMOUS.with("host", "cluster.example.org").with("sec-fetch-site", "same-origin");
  private static final Client PAGE =
      NAVIGATION.with("origin", "https://cluster.example.org").with("x-requested-with", "fetch");

  private final UserApiFixture users = new UserApiFixture("nothing-to-do");

  @BeforeEach
  void addAdmin() throws InterruptedException {
    users.ok(ROOT, addition("anna", UserRole.ADMIN));
  }

  @Test
  void loginReturnsSecretOnlyInCookieAndLogoutEndsSession() throws InterruptedException {
    ServerResponse response = users.send(PAGE, login(code("anna")));
    String cookie = response.cookie().orElseThrow();
    Client browser = withCookie(response);

    assertTrue(
        cookie.matches(
            "__Host-pcctl-session=\\w{70}; Max-Age=43200; Path=/; Secure; HttpOnly; SameSite=Strict"),
        cookie);
    assertFalse(UserApiFixture.text(response).contains("pcctl_"));
    assertEquals(CallerIdentity.Method.SESSION, users.ok(browser, WHOAMI).method());
    users.ok(browser, AccessApi.LOGOUT.call());
    assertEquals(401, users.status(browser, WHOAMI));
  }

  @Test
  void refusesCookieAndLoginFromAnotherOrigin() throws InterruptedException {
    String cookie = session("anna").headers().getOrDefault("cookie", "");
    String code = code("anna");
    var handler = new WebUiHandler("/web-ui", users.api());
    for (Client forged :
        List.of(
            NAVIGATION,
            PAGE.with("origin", "https://blog.example.org"),
            PAGE.with("origin", "https://cluster.example.org:8443"),
            PAGE.with("origin", "http://cluster.example.org"),
            PAGE.with("origin", "null"),
            PAGE.with("sec-fetch-site", "same-site"))) {
      Client client = forged.with("cookie", cookie);
      ServerResponse logout = handler.handle(client.request(AccessApi.LOGOUT.call()));
      assertEquals(403, logout.status(), forged.toString());
      assertEquals(Optional.empty(), logout.cookie());
      assertEquals(403, users.status(client, WHOAMI), forged.toString());
      assertFalse(users.api().authenticator().canReadMetrics(client.request(WHOAMI)));
      assertEquals(403, users.status(forged, login(code)), forged.toString());
    }
    assertEquals(200, users.status(PAGE, login(code)));
  }

  @Test
  void refusesCrossOriginRequestWithCertificate() throws InterruptedException {
    Client forged = users.add("berta", UserRole.ADMIN).with("sec-fetch-site", "cross-site");
    assertEquals(403, users.status(forged, addition("carl", UserRole.ADMIN)));
  }

  @Test
  void doesNotEndUnknownSessionBeforeALeaderIsReady() throws InterruptedException {
    Client browser = session("anna");
    users.ok(browser, AccessApi.LOGOUT.call());

    users.fixture().cluster().loseLeader();
    assertEquals(503, users.status(browser, WHOAMI));
    users.fixture().cluster().lead();
    assertEquals(401, users.status(browser, WHOAMI));
  }

  @Test
  void ignoresSessionInsideAnotherCookie() throws InterruptedException {
    String cookie = users.send(PAGE, login(code("anna"))).cookie().orElseThrow().split(";", -1)[0];
    assertEquals(401, users.status(PAGE.with("cookie", "other=a," + cookie), WHOAMI));
  }

  @Test
  void expiredCookieIsNotTrustedAndDoesNotPreventLogin() throws InterruptedException {
    Client browser = session("anna");
    Client fileRequest = NAVIGATION.with("cookie", browser.headers().getOrDefault("cookie", ""));
    UserAuthenticator authenticator = users.api().authenticator();
    assertTrue(authenticator.isTrusted(fileRequest.request(WHOAMI)));

    users.fixture().advanceClock(Duration.ofHours(12));

    assertFalse(authenticator.isTrusted(fileRequest.request(WHOAMI)));
    assertEquals(401, users.status(browser, WHOAMI));
    assertEquals(200, users.status(browser, login(code("anna"))));
  }

  @Test
  void linkIsValidOnceAndForTenMinutes() throws InterruptedException {
    String first = code("anna");
    String second = code("anna");
    assertTrue(
        users.fixture().cluster().documents().values().stream()
            .noneMatch(document -> document.content().text().contains(first)));

    users.fixture().advanceClock(Duration.ofMinutes(9));
    assertEquals(200, users.status(PAGE, login(first)));
    assertEquals(401, users.status(PAGE, login(first)));
    users.fixture().advanceClock(Duration.ofMinutes(1));
    assertEquals(401, users.status(PAGE, login(second)));
  }

  @Test
  void codesTokensAndCookiesAreNotInterchangeable() throws InterruptedException {
    String code = code("anna");
    String token = users.token(session("anna")).secret();

    assertEquals(401, users.status(ANONYMOUS.with("authorization", "Bearer " + code), WHOAMI));
    assertEquals(401, users.status(PAGE.with("cookie", "__Host-pcctl-session=" + code), WHOAMI));
    assertEquals(401, users.status(PAGE.with("cookie", "__Host-pcctl-session=" + token), WHOAMI));
    assertEquals(401, users.status(PAGE, login(token)));
  }

  @Test
  void linkCannotRaiseRoleOrExtendToken() throws InterruptedException {
    Client deployer = users.add("berta", UserRole.DEPLOYER);
    Client admin = session("anna");
    Client token = Client.of(users.token(admin));

    assertEquals(UserRole.DEPLOYER, users.ok(deployer, link("berta")).role());
    assertEquals(403, users.status(deployer, link("anna")));
    assertEquals(403, users.status(token, link("anna")));
    assertEquals(403, users.status(token, link("berta")));
    assertEquals(403, users.status(admin, link("anna")));
    assertEquals(200, users.status(admin, link("berta")));
    assertEquals("", users.ok(admin, link("berta").dryRun()).code());
  }

  @Test
  void sessionManagesUsersAccordingToCurrentRole() throws InterruptedException {
    Client admin = session("anna");
    users.ok(admin, addition("berta", UserRole.VIEWER));
    users.ok(admin, enrollment("berta", Enrollment.Purpose.API));
    users.ok(admin, tokenFor("berta"));
    Client berta = session("berta");

    assertEquals(403, users.status(berta, addition("carl", UserRole.VIEWER)));
    assertEquals(403, users.status(berta, tokenFor("anna")));
    assertEquals(403, users.status(berta, setPassword("anna")));
    users.ok(
        admin,
        forUser(AccessApi.SET_USER_ROLE, "berta")
            .withBody(new UserList.RoleChange(UserRole.ADMIN)));
    users.ok(berta, setPassword("anna"));
    assertEquals(401, users.status(admin, WHOAMI));
  }

  @Test
  void tokenOutlivesSessionThatCreatedIt() throws InterruptedException {
    Client browser = session("anna");
    Client token = Client.of(users.token(browser));

    users.ok(browser, AccessApi.LOGOUT.call());
    users.fixture().advanceClock(Duration.ofDays(89));

    assertEquals(200, users.status(token, WHOAMI));
  }

  @Test
  void onlyPasswordSessionNeedsCurrentPassword() throws InterruptedException {
    Client fromLink = session("anna");
    String unused = code("anna");
    assertFalse(users.ok(fromLink, WHOAMI).hasPassword());

    users.ok(fromLink, setPassword("anna"));
    Client fromPassword = withCookie(users.send(PAGE, passwordLogin()));

    assertEquals(401, users.status(PAGE, login(unused)));
    assertTrue(users.ok(fromLink, WHOAMI).hasPassword());
    assertFalse(users.ok(fromLink, WHOAMI).currentPasswordRequired());
    assertTrue(users.ok(fromPassword, WHOAMI).currentPasswordRequired());
    assertEquals(403, users.status(fromPassword, setPassword("anna")));
  }

  private String code(String user) throws InterruptedException {
    return users.ok(ROOT, link(user)).code();
  }

  private Client session(String user) throws InterruptedException {
    return withCookie(users.send(PAGE, login(code(user))));
  }

  private static Client withCookie(ServerResponse login) {
    return PAGE.with("cookie", "other=1; " + login.cookie().orElseThrow().split(";", -1)[0]);
  }

  static ApiCall<?, BrowserLogin.Link> link(String user) {
    return AccessApi.CREATE_LOGIN_LINK.call(
        new BrowserLogin.LinkRequest(Optional.of(new UserName(user))));
  }

  static ApiCall<?, ?> login(String code) {
    return AccessApi.BROWSER_LOGIN.call(
        new BrowserLogin(Optional.empty(), Optional.empty(), Optional.of(code), Optional.empty()));
  }

  static ApiCall<?, ?> passwordLogin() {
    return AccessApi.BROWSER_LOGIN.call(
        new BrowserLogin(
            Optional.of(new UserName("anna")),
            Optional.of(PASSWORD),
            Optional.empty(),
            Optional.empty()));
  }

  private static ApiCall<?, ?> setPassword(String user) {
    return forUser(AccessApi.SET_PASSWORD, user)
        .withBody(new UserList.PasswordChange(PASSWORD, Optional.empty()));
  }

  private static ApiCall<?, ?> tokenFor(String user) {
    return AccessApi.CREATE_TOKEN.call(
        new TokenList.CreateRequest(
            Optional.of(new UserName(user)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }
}
