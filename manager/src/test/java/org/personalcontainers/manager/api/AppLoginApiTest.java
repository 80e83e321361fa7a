package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;
import static org.personalcontainers.manager.api.UserApiFixture.text;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.AppLinks;
import org.personalcontainers.core.api.access.BrowserLogin;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.login.LoginCode;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.LoginCodes;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.ServerResponse;

class AppLoginApiTest {
  private static final String APP =
      "x-external-host-names: ['${PCCTL_STACK}.example.org']\nservices: {web: {image: nginx}}\n";
  private static final Map<String, String> LOGIN = Map.of("PCCTL_LOGIN", "cluster");

  private final StackApiFixture stacks = new StackApiFixture();
  private final UserApiFixture users = stacks.users();
  private UserApiFixture.Client guest;

  @BeforeEach
  void allowOneApp() throws Exception {
    stacks.applySpec("ingress: {domain: example.org, ui: public}\n");
    assertEquals(200, stacks.deploy("wiki", APP, LOGIN).status());
    users.ok(ROOT, UserApiFixture.addition("ben", UserRole.GUEST));
    users.ok(
        ROOT,
        UserApiFixture.forUser(AccessApi.CHANGE_USER_APPS, "ben")
            .withBody(new UserList.AppsChange(List.of(new StackName("wiki")), List.of())));
    String code =
        users
            .ok(
                ROOT,
                AccessApi.CREATE_LOGIN_LINK.call(
                    new BrowserLogin.LinkRequest(Optional.of(new UserName("ben")))))
            .code();
    UserApiFixture.Client page = UserApiFixture.ANONYMOUS.with("x-requested-with", "fetch");
    ServerResponse login =
        users
            .api()
            .handle(
                page.request(
                    "POST",
                    AccessApi.BROWSER_LOGIN.path(),
                    new TreeMap<>(),
                    "{\"code\":\"%s\"}".formatted(code).getBytes(StandardCharsets.UTF_8)));
    guest = page.with("cookie", login.cookie().orElseThrow().split(";", 2)[0]);
  }

  private static ApiCall<?, AppLinks.Redirect> open(String stack, String url) {
    return AccessApi.OPEN_APP
        .call(new AppLinks.OpenRequest(url, "state"))
        .with(ApiParameters.STACK, new StackName(stack));
  }

  @Test
  void guestOpensOnlyAllowedAppsAndReadsNothing() throws InterruptedException {
    stacks.deploy("photos", APP, LOGIN);

    assertEquals(
        List.of(new AppLinks.App(new StackName("wiki"), List.of("https://wiki.example.org"))),
        users.ok(guest, AccessApi.LIST_OWN_APPS.call()).apps());
    assertEquals(403, users.status(guest, open("photos", "https://photos.example.org/")));
    assertEquals(403, users.status(guest, WorkloadApi.LIST_STACKS.call()));
    assertFalse(users.api().authenticator().canReadMetrics(guest.request(AccessApi.WHOAMI.call())));
    assertEquals(
        403,
        users
            .api()
            .appLogin()
            .forAgents(users.api())
            .handle(guest.request(AgentEndpoints.GET_LOGIN_SESSIONS.call()))
            .status());
  }

  @Test
  void redirectsOnlyToTheApp() throws InterruptedException {
    for (String url :
        List.of(
            "https://evil.test/",
            "https://wiki.example.org.evil.test/",
            "https://wiki.example.org@evil.test/",
            "https://evil.test\\@wiki.example.org/",
            "https://wiki.example.org:8096/",
            "http://wiki.example.org/",
            "//wiki.example.org/",
            "javascript:alert(1)",
            "https://wiki.example.org/#")) {
      assertEquals(400, users.status(guest, open("wiki", url)), url);
    }
  }

  @Test
  void codeIsValidOnceForOneMinuteAndNeedsNoLeader() throws InterruptedException {
    stacks.cluster().loseLeader();
    LoginCode first =
        LoginCode.findIn(users.ok(guest, open("wiki", "https://wiki.example.org/a?b")).url())
            .orElseThrow()
            .code();
    LoginCode second =
        LoginCode.findIn(users.ok(guest, open("wiki", "https://wiki.example.org/")).url())
            .orElseThrow()
            .code();
    LoginCodes codes = users.api().appLogin().codes();

    assertTrue(codes.redeem(first));
    assertFalse(codes.redeem(first));
    users.fixture().advanceClock(Duration.ofSeconds(61));
    assertFalse(codes.redeem(second));
  }

  @Test
  void keepsLoginAndWarnsOfWaysAroundIt() throws InterruptedException {
    String plan =
        text(
            stacks.deploy(
                "wiki",
                APP.replace("nginx", "nginx, ports: ['8080:80']"),
                Map.of("PCCTL_LOGIN_EXEMPT", "/hook")));

    assertTrue(
        plan.contains("without the login on its published port 8080")
            && plan.contains("without the login at /hook"),
        plan);
    assertTrue(
        text(stacks.deploy("wiki", APP, Map.of("PCCTL_LOGIN", "none")))
            .contains("removes the cluster's login from wiki.example.org"));
  }

  @Test
  void refusesSecondStackOnTheHost() throws InterruptedException {
    String other =
        "services: {web: {image: nginx, deploy: {labels: {traefik.enable: 'true', traefik.http.routers.x.rule: 'Host(`WIKI.example.org`) && PathPrefix(`/x`)'}}}}";

    assertEquals(409, stacks.submit("other", other, Map.of()).status());
  }

  @Test
  void adminToolHasLoginWithTraefikAndBasicAuthenticationWithHaproxy() throws InterruptedException {
    String tracing =
        new String(StackCatalogue.find("tracing").orElseThrow(), StandardCharsets.UTF_8);
    stacks.deploy("tracing", tracing, Map.of());
    assertTrue(
        stacks
            .storedRevisions("tracing")
            .getFirst()
            .matches("(?s).*middlewares=tracing_jaeger-login[^,].*"));

    assertTrue(
        text(stacks.deploy("haproxy", "services: {haproxy: {image: haproxy}}", Map.of()))
            .contains("HAProxy does not serve service wiki_web"));
    assertEquals(422, stacks.submit("photos", APP, LOGIN).status());
    stacks.deploy("tracing", tracing, Map.of());
    assertTrue(stacks.storedRevisions("tracing").getFirst().contains("middlewares=tracing-auth"));
  }

  @Test
  void rollbackKeepsLogin() throws InterruptedException {
    stacks.deploy(
        "blog",
        APP.replace("nginx", "nginx:1"),
        Map.of("PCCTL_LOGIN", "none", "PCCTL_LOGIN_EXEMPT", "/old"));
    stacks.deploy("blog", APP, Map.of("PCCTL_LOGIN", "cluster", "PCCTL_LOGIN_EXEMPT", ""));
    stacks.perform("blog", "rollback");

    String rendered = stacks.storedRevisions("blog").getFirst();
    assertTrue(
        rendered.contains("nginx:1")
            && rendered.contains("forwardauth")
            && !rendered.contains("/old"),
        rendered);
  }
}
