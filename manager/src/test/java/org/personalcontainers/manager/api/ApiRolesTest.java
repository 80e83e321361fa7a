package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.index.ApiEndpoints;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.api.workload.SourceApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.api.UserApiFixture.Client;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/** Calls every endpoint of the catalogue with every role and without credentials. */
class ApiRolesTest {
  /** Written out, so that a change to the catalogue must be confirmed here. */
  private static final String REQUIRED_ACCESS =
      """
      none POST /v1/enrollments
      none POST /v1/session
      none POST /v1/browser-session
      viewer POST /v1/login-links
      viewer GET /v1/openapi.json
      viewer GET /v1/cluster
      viewer GET /v1/status
      viewer GET /v1/watch
      viewer GET /v1/health
      viewer GET /v1/approvals
      viewer GET /v1/operations
      viewer GET /v1/operations/{operation}
      viewer GET /v1/networks
      viewer GET /v1/shares
      viewer GET /v1/volumes
      viewer GET /v1/volume-status
      viewer GET /v1/usage
      viewer GET /v1/usage/recent
      viewer GET /v1/usage/nodes/{node}
      viewer GET /v1/usage/services/{service}
      viewer GET /v1/events
      viewer GET /v1/events/stream
      viewer GET /v1/trace
      viewer POST /v1/plan
      viewer GET /v1/history
      viewer GET /v1/nodes
      viewer GET /v1/nodes/{node}
      viewer GET /v1/nodes/{node}/safety
      viewer GET /v1/nodes/{node}/tasks
      viewer GET /v1/stacks
      viewer GET /v1/stacks/{stack}/tasks
      viewer GET /v1/stacks/{stack}/history
      viewer GET /v1/certificates
      viewer GET /v1/dynamic-dns
      viewer GET /v1/maintenance
      admin POST /v1/maintenance
      admin POST /v1/rebalance
      admin POST /v1/selftest
      viewer GET /v1/selftest
      admin POST /v1/shutdown
      viewer GET /v1/images
      deployer POST /v1/images
      deployer POST /v1/image-chunks
      admin DELETE /v1/images
      viewer GET /v1/stacks/{stack}/jobs
      deployer POST /v1/stacks/{stack}/jobs
      deployer GET /v1/apps/{stack}
      deployer GET /v1/catalogue/{stack}/files
      admin PUT /v1/catalogue/{stack}/files
      admin DELETE /v1/catalogue/{stack}/files
      guest PUT /v1/users/{user}/totp
      guest DELETE /v1/users/{user}/totp
      admin PUT /v1/spec/maintenance
      viewer GET /v1/secrets
      guest PUT /v1/users/{user}/password
      viewer GET /v1/tokens
      viewer POST /v1/tokens
      viewer DELETE /v1/tokens/{token}
      guest DELETE /v1/session
      guest GET /v1/whoami
      admin GET /v1/spec
      admin GET /v1/history/{revision}
      deployer GET /v1/stacks/{stack}
      deployer GET /v1/stacks/{stack}/source
      deployer GET /v1/stacks/{stack}/logs
      deployer POST /v1/stacks/{stack}
      deployer POST /v1/stacks/{stack}/compose
      deployer POST /v1/apps/{stack}
      deployer PUT /v1/apps/{stack}
      deployer POST /v1/apps/{stack}/update
      viewer GET /v1/catalogue
      deployer GET /v1/catalogue/{stack}
      deployer POST /v1/catalogue/{stack}
      deployer POST /v1/stacks/{stack}/rollback
      deployer POST /v1/stacks/{stack}/scale
      deployer POST /v1/stacks/{stack}/restart
      deployer POST /v1/stacks/{stack}/uploads
      deployer POST /v1/stacks/{stack}/stop
      deployer POST /v1/stacks/{stack}/update
      deployer POST /v1/stacks/{stack}/exec
      deployer POST /v1/exec/{session}
      deployer POST /v1/stacks/{stack}/files/prepare
      deployer GET /v1/stacks/{stack}/files
      deployer GET /v1/stacks/{stack}/files/content
      deployer DELETE /v1/stacks/{stack}/files
      deployer POST /v1/stacks/{stack}/files/uploads
      deployer PUT /v1/stacks/{stack}/files/uploads/{node}/{upload}
      deployer POST /v1/stacks/{stack}/files/uploads/{node}/{upload}
      admin GET /v1/stacks/{stack}/import
      admin POST /v1/stacks/{stack}/import
      admin POST /v1/stacks/{stack}/import/resume
      admin POST /v1/stacks/{stack}/import/uploads
      admin POST /v1/stacks/{stack}/import/uploads/{node}/{upload}
      admin POST /v1/stacks/{stack}/import/finish
      deployer POST /v1/stacks/{stack}/start
      deployer DELETE /v1/stacks/{stack}
      admin POST /v1/certificates/{domain}/renew
      deployer POST /v1/secrets/{secret}
      deployer POST /v1/secrets/{secret}/rotation
      deployer DELETE /v1/secrets/{secret}
      admin POST /v1/approvals/{approval}
      admin PUT /v1/spec
      viewer GET /v1/backup-status
      admin PUT /v1/spec/domain
      admin PUT /v1/spec/vip
      admin PUT /v1/shares/{share}
      admin DELETE /v1/shares/{share}
      admin PUT /v1/backup-repository
      admin POST /v1/backup-repository/credentials
      admin POST /v1/backup-repository/password
      admin GET /v1/backups
      admin POST /v1/backups
      admin POST /v1/restore-tests
      admin GET /v1/backups/{backup}/files
      admin GET /v1/backups/{backup}/content
      admin POST /v1/backups/{backup}/restore
      admin POST /v1/cluster/restore
      admin POST /v1/cluster/resume
      viewer GET /v1/stack-owners
      admin PUT /v1/stacks/{stack}/owner
      deployer GET /v1/registries
      admin POST /v1/stacks/{stack}/passwords
      admin PUT /v1/registries/{registry}
      admin DELETE /v1/registries/{registry}
      viewer GET /v1/alerts
      admin POST /v1/alerts/test
      admin PUT /v1/alerts/mutes/{code}
      admin DELETE /v1/alerts/mutes/{code}
      admin POST /v1/rollback
      admin POST /v1/recovery
      admin GET /v1/recovery
      admin POST /v1/recovery/store
      admin POST /v1/diagnostics
      admin GET /v1/support-files
      admin GET /v1/nodes/{node}/support-files
      admin POST /v1/nodes/{node}/admit
      admin POST /v1/nodes/{node}/replace
      admin POST /v1/nodes/{node}/replace-with/{successor}
      admin POST /v1/nodes/{node}/label
      admin POST /v1/nodes/{node}/drain
      admin POST /v1/nodes/{node}/activate
      admin POST /v1/operations/{operation}/cancel
      admin POST /v1/operations/{operation}/retry
      admin DELETE /v1/volumes/{volume}
      admin POST /v1/named-volumes/move
      admin POST /v1/block-volumes/verify
      admin POST /v1/block-volumes/{name}/resolve
      admin DELETE /v1/named-volumes
      admin DELETE /v1/stacks/{stack}/volumes
      admin POST /v1/volumes/{volume}/replicate
      admin POST /v1/volumes/{volume}/heal
      admin GET /v1/volumes/{volume}/split-brain
      admin POST /v1/volumes/{volume}/resolve
      admin DELETE /v1/nodes/{node}
      admin GET /v1/keys
      admin POST /v1/keys
      admin DELETE /v1/keys/{key}
      admin GET /v1/users
      admin POST /v1/users/{user}
      admin POST /v1/users/{user}/enrollment
      admin PUT /v1/users/{user}/role
      admin DELETE /v1/users/{user}
      admin POST /v1/enrollments/completion
      admin POST /v1/users/{user}/apps
      guest GET /v1/session/apps
      guest POST /v1/session/apps/{stack}
      viewer GET /v1/sources
      admin PUT /v1/sources/{source}
      admin DELETE /v1/sources/{source}
      deployer POST /v1/sources/{source}/sync
      admin PUT /v1/sources/{source}/stacks/{stack}
      admin DELETE /v1/sources/{source}/stacks/{stack}
      socket POST /v1/bootstrap/plan
      socket POST /v1/bootstrap
      socket POST /v1/adoption/plan
      socket POST /v1/adoption
      """;

  private static final List<String> LEVELS =
      List.of("none", "guest", "viewer", "deployer", "admin");

  private static Map<String, String> requiredAccess() {
    return REQUIRED_ACCESS
        .lines()
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toMap(parts -> parts[1], parts -> parts[0]));
  }

  @Test
  void tableListsEveryEndpoint() {
    assertEquals(
        new TreeSet<>(ApiEndpoints.all().stream().map(ApiEndpoint::toString).toList()),
        new TreeSet<>(requiredAccess().keySet()));
  }

  @ParameterizedTest
  @EnumSource(UserRole.class)
  void certificateAndTokenHaveExactlyTheirRole(UserRole role) throws InterruptedException {
    UserApiFixture users = new UserApiFixture("nothing-to-do");
    Client certificate = users.add("anna", role);
    for (ApiEndpoint<?, ?> endpoint : ApiEndpoints.all()) {
      String required = requiredAccess().getOrDefault(endpoint.toString(), "");
      // A guest cannot create a token.
      Optional<TokenList.Created> token =
          role == UserRole.GUEST ? Optional.empty() : Optional.of(users.token(certificate));
      for (Client client : List.of(certificate, token.map(Client::of).orElse(certificate))) {
        ServerResponse response = users.api().handle(request(client, endpoint));
        String context = endpoint + ": " + UserApiFixture.text(response);
        if (required.equals("socket")) {
          assertEquals(role == UserRole.GUEST ? 403 : 404, response.status(), context);
        } else if (LEVELS.indexOf(required) > LEVELS.indexOf(role.label())) {
          assertEquals(403, response.status(), context);
          assertTrue(context.contains("requires the " + required + " role"), context);
        } else if (endpoint.equals(AccessApi.DISABLE_TOTP)
            && (role != UserRole.ADMIN || !client.equals(certificate))) {
          // The request names another user.
          assertEquals(403, response.status(), context);
        } else {
          assertFalse(Set.of(401, 403).contains(response.status()), context);
        }
      }
      if (token.isPresent()) {
        users.send(
            certificate,
            AccessApi.REMOVE_TOKEN.with(ApiParameters.TOKEN, token.get().token().id()));
      }
    }
  }

  @Test
  void missingOrInvalidCredentialsGet401() throws InterruptedException {
    UserApiFixture users = new UserApiFixture("nothing-to-do");
    Client removed = users.add("anna", UserRole.ADMIN);
    Client token = Client.of(users.token(removed));
    users.ok(UserApiFixture.ROOT, UserApiFixture.forUser(AccessApi.REMOVE_USER, "anna"));
    for (ApiEndpoint<?, ?> endpoint : ApiEndpoints.all()) {
      boolean open = "none".equals(requiredAccess().get(endpoint.toString()));
      assertEquals(
          open ? 400 : 401, status(users, UserApiFixture.ANONYMOUS, endpoint), "" + endpoint);
      assertEquals(401, status(users, removed, endpoint), endpoint.toString());
      assertEquals(401, status(users, token, endpoint), endpoint.toString());
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = CertificateRole.class,
      names = {"AGENT", "METRICS", "INGRESS"})
  void certificatesOfOtherComponentsGet403(CertificateRole role) throws InterruptedException {
    UserApiFixture users = new UserApiFixture("nothing-to-do");
    RemotePeer peer = new RemotePeer.Certified(role, "pi1", new KeyFingerprint("ab".repeat(32)));
    for (ApiEndpoint<?, ?> endpoint : ApiEndpoints.all()) {
      assertEquals(403, status(users, new Client(peer, Map.of()), endpoint), endpoint.toString());
    }
  }

  @Test
  void managerWithoutLeaderServesSensitiveDataOnlyLocally() throws InterruptedException {
    UserApiFixture users = new UserApiFixture("nothing-to-do");
    Client admin = users.add("anna", UserRole.ADMIN);
    users.fixture().cluster().loseLeader();
    users.fixture().cluster().allowReadOnlyObservations();

    for (ApiEndpoint<?, ?> endpoint :
        List.of(
            MonitoringApi.GET_SUPPORT_FILES,
            MonitoringApi.GET_NODE_SUPPORT_FILES,
            WorkloadApi.READ_STACK_PASSWORDS,
            ControlApi.GET_SPEC)) {
      assertEquals(503, status(users, admin, endpoint), endpoint.toString());
    }
    assertEquals(200, status(users, UserApiFixture.ROOT, MonitoringApi.GET_SUPPORT_FILES));
    assertEquals(200, status(users, admin, MonitoringApi.GET_STATUS));
    assertEquals(200, status(users, admin, MonitoringApi.RUN_DIAGNOSTICS));
  }

  /** Covers every endpoint, including those that are added later. */
  @Test
  void deployerReachesOnlyOwnStacksThatTheTokenCovers() throws InterruptedException {
    StackApiFixture stacks = new StackApiFixture();
    UserApiFixture users = stacks.users();
    String compose = "services: {web: {image: nginx}}";
    stacks.deploy("admins", compose, Map.of());
    Client dora = users.add("dora", UserRole.DEPLOYER);
    Client otto = users.add("otto", UserRole.DEPLOYER);
    Client limited = users.limitedToken(dora, "shop");
    stacks.actAs(otto);
    stacks.deploy("ottos", compose, Map.of());
    stacks.actAs(dora);
    stacks.deploy("shop", compose, Map.of());
    stacks.deploy("wiki", compose, Map.of());

    for (ApiEndpoint<?, ?> endpoint : ApiEndpoints.all()) {
      if (endpoint.isPathParameter(ApiParameters.STACK)
          && !Set.of(UserRole.GUEST, UserRole.VIEWER).contains(endpoint.role().orElseThrow())) {
        for (String stack : List.of("admins", "ottos")) {
          assertEquals(403, status(users, dora, endpoint, stack), endpoint + " " + stack);
        }
        for (String stack : List.of("wiki", "unused")) {
          assertEquals(403, status(users, limited, endpoint, stack), endpoint + " " + stack);
        }
      }
    }
    assertEquals(200, status(users, limited, WorkloadApi.GET_STACK, "shop"));
    assertEquals(200, status(users, dora, WorkloadApi.GET_STACK, "wiki"));
  }

  /** Only a stack in the path is checked automatically, so each other endpoint needs a review. */
  @Test
  void deployerEndpointsWithoutStackAreKnown() {
    assertEquals(
        Set.of(
            WorkloadApi.PUSH_IMAGE,
            WorkloadApi.PUSH_IMAGE_CHUNK,
            WorkloadApi.SEND_EXEC_INPUT,
            SecretApi.SET_SECRET,
            SecretApi.ROTATE_SECRET,
            SecretApi.REMOVE_SECRET,
            SourceApi.SYNC_SOURCE,
            SecretApi.LIST_REGISTRIES),
        ApiEndpoints.all().stream()
            .filter(endpoint -> endpoint.role().equals(Optional.of(UserRole.DEPLOYER)))
            .filter(endpoint -> !endpoint.isPathParameter(ApiParameters.STACK))
            .collect(Collectors.toSet()));
  }

  private static int status(
      UserApiFixture users, Client client, ApiEndpoint<?, ?> endpoint, String stack)
      throws InterruptedException {
    String path = endpoint.path().replace("{stack}", stack).replace("{node}", "pi1");
    return users
        .api()
        .handle(client.request(endpoint.method(), path, new TreeMap<>(), new byte[0]))
        .status();
  }

  @Test
  void viewerSeesNoSecretOrEnvironmentValue() throws Exception {
    StackApiFixture stacks = new StackApiFixture();
    stacks.storeSecret("db", "canary");
    String compose =
        """
        services:
          web:
            image: nginx
            environment: {LITERAL: canary, FROM_REQUEST: "${A}", FROM_SPEC: "${B:-}"}
            secrets: [db]
        secrets: {db: {external: true}}
        """;
    assertEquals(200, stacks.deploy("shop", compose, Map.of("A", "canary")).status());
    stacks.applySpec("stacks:\n  shop: {set: {b: canary}}\n");
    UserApiFixture users = stacks.users();
    Client viewer = users.add("anna", UserRole.VIEWER);

    StringBuilder all = new StringBuilder();
    for (ApiEndpoint<?, ?> endpoint : ApiEndpoints.all()) {
      String path = endpoint.path().replace("{stack}", "shop").replace("{node}", "pi1");
      byte[] body = (endpoint.method().equals("GET") ? "" : "{}").getBytes(StandardCharsets.UTF_8);
      ServerRequest request = viewer.request(endpoint.method(), path, new TreeMap<>(), body);
      all.append(UserApiFixture.text(users.api().handle(request)));
    }

    assertTrue(all.toString().contains("deployed stack shop"), all.toString());
    assertFalse(all.toString().matches("(?s).*(canary|Y2FuYXJ5).*"), all.toString());
  }

  private static int status(UserApiFixture users, Client client, ApiEndpoint<?, ?> endpoint)
      throws InterruptedException {
    return users.api().handle(request(client, endpoint)).status();
  }

  /** The request has no body and names an object that does not exist, so it changes nothing. */
  private static ServerRequest request(Client client, ApiEndpoint<?, ?> endpoint) {
    String path = endpoint.path().replaceAll("\\{\\w+}", "missing");
    return client
        .with("x-requested-with", "fetch")
        .request(endpoint.method(), path, new TreeMap<>(), new byte[0]);
  }
}
