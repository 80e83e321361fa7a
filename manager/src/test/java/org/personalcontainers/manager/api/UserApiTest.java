package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.ANONYMOUS;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;
import static org.personalcontainers.manager.api.UserApiFixture.addition;
import static org.personalcontainers.manager.api.UserApiFixture.enrollment;
import static org.personalcontainers.manager.api.UserApiFixture.forUser;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.UserAuthenticator;
import org.personalcontainers.manager.api.UserApiFixture.Client;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the life cycle of users, tokens and sessions. */
class UserApiTest {
  private static final String PASSWORD = "correct horse battery";
  private static final ApiCall<NoBody, CallerIdentity> WHOAMI = AccessApi.WHOAMI.call();

  private final UserApiFixture users = new UserApiFixture("nothing-to-do");
  private final FakeClusterAccess cluster = users.fixture().cluster();

  @Test
  void newUserWithSameNameInheritsNoCredential() throws InterruptedException {
    Client anna = users.add("anna", UserRole.ADMIN);
    Client token = Client.of(users.token(anna));
    Enrollment.Created unused = users.ok(ROOT, enrollment("anna", Enrollment.Purpose.API));

    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "anna"));
    users.ok(ROOT, addition("anna", UserRole.ADMIN));

    assertEquals(401, users.status(anna, WHOAMI));
    assertEquals(401, users.status(token, WHOAMI));
    assertThrows(AssertionError.class, () -> users.enroll(unused));
  }

  @Test
  void secondDeviceKeepsFirstCertificateValid() throws InterruptedException {
    Client first = users.add("anna", UserRole.VIEWER);
    assertEquals(409, users.status(ROOT, addition("anna", UserRole.ADMIN)));
    Client second = users.enroll(users.ok(ROOT, enrollment("anna", Enrollment.Purpose.API)));

    assertEquals(users.ok(first, WHOAMI), users.ok(second, WHOAMI));
  }

  @Test
  void tokenFollowsRoleOfItsUserAndExpires() throws InterruptedException {
    Client token = Client.of(users.token(users.add("anna", UserRole.DEPLOYER)));

    setRole("anna", UserRole.VIEWER);
    assertEquals(UserRole.VIEWER, users.ok(token, WHOAMI).role());
    setRole("anna", UserRole.ADMIN);
    assertEquals(UserRole.DEPLOYER, users.ok(token, WHOAMI).role());
    users.fixture().advanceClock(Duration.ofDays(90));
    assertEquals(401, users.status(token, WHOAMI));
  }

  @Test
  void tokenCannotCreateStrongerOrLongerLivedCredential() throws InterruptedException {
    Client anna = users.add("anna", UserRole.ADMIN);
    users.add("berta", UserRole.VIEWER);
    Client viewer = Client.of(users.ok(anna, newToken("anna", UserRole.VIEWER, 2)));
    TokenList.Created parent = users.ok(anna, newToken("anna", UserRole.ADMIN, 2));
    Client admin = Client.of(parent);

    assertEquals(403, users.status(viewer, newToken("anna", UserRole.DEPLOYER, 1)));
    assertEquals(UserRole.VIEWER, users.token(viewer).token().role());
    assertEquals(403, users.status(viewer, removal(parent)));
    assertEquals(403, users.status(admin, newToken("anna", UserRole.VIEWER, 3)));
    assertEquals(403, users.status(admin, newToken("berta", UserRole.VIEWER, 1)));
    assertEquals(403, users.status(admin, addition("carl", UserRole.VIEWER)));
    assertEquals(403, users.status(admin, enrollment("anna", Enrollment.Purpose.API)));
    assertEquals(403, users.status(admin, passwordChange("anna", Optional.empty())));

    TokenList.Created child = users.token(admin);
    assertEquals(parent.token().expiresAt(), child.token().expiresAt());
    users.ok(anna, removal(parent));
    assertEquals(401, users.status(Client.of(child), WHOAMI));
    assertEquals(200, users.status(viewer, WHOAMI));
  }

  @Test
  void onlyAdminManagesCredentialsOfOthers() throws InterruptedException {
    Client anna = users.add("anna", UserRole.DEPLOYER);
    TokenList.Created other = users.token(users.add("berta", UserRole.VIEWER));
    TokenList.Created own = users.token(anna);

    assertEquals(List.of(own.token()), users.ok(anna, AccessApi.LIST_TOKENS.call()).tokens());
    assertEquals(404, users.status(anna, removal(other)));
    assertEquals(403, users.status(anna, newToken("berta", UserRole.VIEWER, 1)));
    assertEquals(403, users.status(anna, passwordChange("berta", Optional.empty())));
    assertEquals(409, users.status(ROOT, newToken("berta", UserRole.ADMIN, 1)));
    assertEquals(204, users.status(ROOT, removal(other)));
  }

  @Test
  void limitsTokensPerUser() throws InterruptedException {
    Client anna = users.add("anna", UserRole.VIEWER);
    for (int i = 0; i < 32; i++) {
      users.token(anna);
    }
    assertEquals(409, users.status(anna, newToken("anna", UserRole.VIEWER, 1)));
  }

  @Test
  void sessionEndsWithLogoutOrNewPassword() throws InterruptedException {
    users.ok(users.add("anna", UserRole.VIEWER), passwordChange("anna", Optional.empty()));
    TokenList.Created created = users.ok(ANONYMOUS, login("anna", PASSWORD));
    Client first = Client.of(created);
    Client second = Client.of(users.ok(ANONYMOUS, login("anna", PASSWORD)));
    String stored =
        cluster.documents().values().stream()
            .map(document -> document.content().text())
            .collect(Collectors.joining());
    assertFalse(stored.contains(PASSWORD) || stored.contains(created.secret().substring(6)));

    users.ok(first, AccessApi.LOGOUT.call());
    assertEquals(401, users.status(first, WHOAMI));
    assertEquals(403, users.status(second, passwordChange("anna", Optional.of("wrong"))));
    Client third = Client.of(users.ok(ANONYMOUS, login("anna", PASSWORD)));
    users.ok(second, passwordChange("anna", Optional.of(PASSWORD)));
    assertEquals(200, users.status(second, WHOAMI));
    assertEquals(401, users.status(third, WHOAMI));
  }

  @Test
  void limitsPasswordAttemptsPerMinute() throws InterruptedException {
    users.ok(users.add("anna", UserRole.VIEWER), passwordChange("anna", Optional.empty()));
    String unknown = UserApiFixture.text(users.send(ANONYMOUS, login("unknown", PASSWORD)));
    for (int i = 1; i < 10; i++) {
      assertEquals(unknown, UserApiFixture.text(users.send(ANONYMOUS, login("anna", ""))));
    }

    assertEquals(429, users.status(ANONYMOUS, login("anna", PASSWORD)));
    Client browser = ANONYMOUS.with("x-requested-with", "fetch");
    assertEquals(429, users.status(browser, BrowserSessionTest.passwordLogin()));
    users.fixture().advanceClock(Duration.ofMinutes(1));
    assertEquals(200, users.status(ANONYMOUS, login("anna", PASSWORD)));
  }

  @Test
  void longPollOfRemovedUserReturnsNoData() throws Exception {
    Client anna = users.add("anna", UserRole.VIEWER);
    String hash = users.ok(anna, MonitoringApi.GET_STATUS.call()).hash();
    var poll =
        MonitoringApi.GET_STATUS.with(ApiParameters.HASH, hash).with(ApiParameters.WAIT, 25L);
    FutureTask<Integer> status = new FutureTask<>(() -> users.status(anna, poll));
    Thread.startVirtualThread(status);
    while (cluster.waits() == 0 && !status.isDone()) {
      Thread.onSpinWait();
    }

    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "anna"));
    cluster.observe(new NodeName("pi3"), new Observation.Unreachable("no route", Duration.ZERO));

    assertEquals(401, status.get(30, TimeUnit.SECONDS));
  }

  @Test
  @Timeout(30)
  void eventStreamOfRemovedUserEndsWithoutData() throws Exception {
    ServerResponse stream =
        users.send(users.add("anna", UserRole.VIEWER), MonitoringApi.STREAM_EVENTS.call());
    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "anna"));

    ByteArrayOutputStream out = new ByteArrayOutputStream();
    stream.streamBody().orElseThrow().writeTo(out);

    assertFalse(out.toString(StandardCharsets.UTF_8).contains("data:"));
  }

  @Test
  void onlyManagerCanPassCallerAndLeaderChecksItAgain() throws InterruptedException {
    Client viewer = users.add("anna", UserRole.VIEWER);
    Caller anna = users.api().authenticate(viewer.request(WHOAMI));
    Map<String, String> asRoot = forwarded(new Caller("root", UserRole.ADMIN, "local"));
    Client follower =
        new Client(users.fixture().identity().member().orElseThrow(), forwarded(anna));

    assertEquals(401, users.status(new Client(ANONYMOUS.peer(), asRoot), WHOAMI));
    assertEquals("anna", users.ok(new Client(viewer.peer(), asRoot), WHOAMI).name());
    assertEquals(users.ok(viewer, WHOAMI), users.ok(follower, WHOAMI));
    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "anna"));
    assertEquals(401, users.status(follower, WHOAMI));
  }

  @Test
  void onlyManagerCompletesEnrollment() throws InterruptedException {
    String id = EnrollmentCode.parse(users.ok(ROOT, addition("anna", UserRole.ADMIN)).code()).id();
    var completion = new Enrollment.Completion(id, "ab".repeat(32));
    assertEquals(403, users.status(ROOT, AccessApi.COMPLETE_ENROLLMENT.call(completion)));
  }

  @Test
  void managerWithoutStateReportsUnavailableInsteadOfInvalidToken() throws InterruptedException {
    Client token = Client.of(users.token(users.add("anna", UserRole.VIEWER)));
    ManagerApi starting = new ApiFixture(FakeClusterAccess.justStarted()).api();
    assertEquals(503, starting.handle(token.request(WHOAMI)).status());
  }

  @Test
  void removedUserLosesMetricsAccessAndRateLimitExemption() throws InterruptedException {
    Client anna = users.add("anna", UserRole.VIEWER);
    Client metrics = users.enroll(users.ok(ROOT, enrollment("anna", Enrollment.Purpose.METRICS)));
    List<Client> clients = List.of(anna, metrics, Client.of(users.token(anna)));
    UserAuthenticator authenticator = users.api().authenticator();
    assertTrue(authenticator.isMember(anna.peer()));
    assertTrue(authenticator.isMember(metrics.peer()));
    for (Client client : clients) {
      assertTrue(authenticator.canReadMetrics(client.request(WHOAMI)), client.toString());
      assertTrue(authenticator.isTrusted(client.request(WHOAMI)), client.toString());
    }

    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "anna"));

    for (Client client : clients) {
      assertFalse(authenticator.canReadMetrics(client.request(WHOAMI)), client.toString());
      assertFalse(authenticator.isTrusted(client.request(WHOAMI)), client.toString());
      assertFalse(authenticator.isMember(client.peer()), client.toString());
    }
    KeyFingerprint key = ((RemotePeer.Certified) metrics.peer()).fingerprint();
    assertEquals(List.of(key.shortened()), RevocationList.of(cluster.documents()).keys());
  }

  @Test
  void metricsKeyDoesNotDisplaceRevokedNodeKey() throws InterruptedException {
    for (int i = 0; i < 64; i++) {
      cluster.write(List.of(RevocationList.with(cluster.documents(), "%016x".formatted(i))));
    }
    List<String> nodeKeys = RevocationList.of(cluster.documents()).keys();
    users.add("anna", UserRole.VIEWER);
    users.enroll(users.ok(ROOT, enrollment("anna", Enrollment.Purpose.METRICS)));
    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "anna"));
    assertEquals(nodeKeys, RevocationList.of(cluster.documents()).keys());
  }

  @Test
  void nodesAndAnonymousClientsCannotReadMetrics() {
    KeyFingerprint key = new KeyFingerprint("ab".repeat(32));
    for (RemotePeer peer :
        List.of(
            ANONYMOUS.peer(),
            new RemotePeer.Certified(CertificateRole.AGENT, "pi1", key),
            new RemotePeer.Certified(CertificateRole.MANAGER, "pi1", key))) {
      assertFalse(
          users.api().authenticator().canReadMetrics(new Client(peer, Map.of()).request(WHOAMI)));
    }
  }

  @Test
  void undecodableUserBlocksNoOtherAndCanBeRemoved() throws InterruptedException {
    DocumentName name = new DocumentName("user/broken");
    cluster.write(
        List.of(new DocumentWrite.Put(name, DocumentWrite.ABSENT, DocumentContent.of("?"))));

    assertEquals(200, users.status(users.add("anna", UserRole.VIEWER), WHOAMI));
    assertEquals(
        Optional.empty(), users.ok(ROOT, AccessApi.LIST_USERS.call()).users().getLast().role());
    users.ok(ROOT, forUser(AccessApi.REMOVE_USER, "broken"));
    assertFalse(cluster.documents().containsKey(name));
  }

  @Test
  void eventsRecordWhoActedAndFromWhere() throws InterruptedException {
    users.token(users.add("anna", UserRole.VIEWER));

    assertEquals(
        List.of(
            "USER_ADDED root local",
            "USER_ENROLLED anna 192.0.2.7",
            "TOKEN_CREATED anna 192.0.2.7"),
        users.ok(ROOT, MonitoringApi.LIST_EVENTS.call()).all().stream()
            .map(event ->
                event.type()
                    + " "
                    + event.actor().map(by -> by.user() + " " + by.origin()).orElse(""))
            .toList());
  }

  private void setRole(String name, UserRole role) throws InterruptedException {
    users.ok(ROOT, forUser(AccessApi.SET_USER_ROLE, name).withBody(new UserList.RoleChange(role)));
  }

  private static Map<String, String> forwarded(Caller caller) {
    return Map.of("forwarded-caller", UserAuthenticator.encode(caller));
  }

  private static ApiCall<?, TokenList.Created> newToken(String user, UserRole role, int days) {
    return AccessApi.CREATE_TOKEN.call(
        new TokenList.CreateRequest(
            Optional.of(new UserName(user)),
            Optional.of(role),
            Optional.of(Duration.ofDays(days).toSeconds()),
            Optional.empty(),
            Optional.empty()));
  }

  private static ApiCall<?, ?> removal(TokenList.Created token) {
    return AccessApi.REMOVE_TOKEN.with(ApiParameters.TOKEN, token.token().id());
  }

  private static ApiCall<?, ?> passwordChange(String user, Optional<String> current) {
    return forUser(AccessApi.SET_PASSWORD, user)
        .withBody(new UserList.PasswordChange(PASSWORD, current));
  }

  private static ApiCall<?, TokenList.Created> login(String user, String password) {
    return AccessApi.LOGIN.call(
        new TokenList.LoginRequest(new UserName(user), password, Optional.empty()));
  }
}
