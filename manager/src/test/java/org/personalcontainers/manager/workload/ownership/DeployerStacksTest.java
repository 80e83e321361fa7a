package org.personalcontainers.manager.workload.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.api.UserApiFixture.Client;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests what keeps a deployer away from the host, and from the stacks and secrets of others. */
class DeployerStacksTest {
  private static final String PLAIN = "services:\n  web:\n    image: nginx\n";
  private static final String PRIVILEGED = PLAIN + "    cap_add: [NET_ADMIN]\n";
  private static final String SECRET = "    secrets: [db]\nsecrets: {db: {external: true}}\n";
  private static final String LOGIN =
      "x-registry-login: {registry: ghcr.io, username: a, password: b}\n";
  private static final String HOST = "traefik.http.routers.%s.rule: 'Host(`vault.example.org`)'";

  private final StackApiFixture stacks = new StackApiFixture();
  private Client dora;

  @BeforeEach
  void addDeployer() throws InterruptedException {
    dora = stacks.users().add("dora", UserRole.DEPLOYER);
  }

  private int deploy(Client client, String name, String text) throws InterruptedException {
    stacks.actAs(client);
    return stacks.deploy(name, text, Map.of()).status();
  }

  private void assertDeploys(Client client, String name, String text) throws InterruptedException {
    stacks.actAs(client);
    ServerResponse response = stacks.deploy(name, text, Map.of());
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
  }

  private static String bind(String source) {
    return PLAIN + "    volumes: ['" + source + ":/data']\n";
  }

  private static String labels(String entries) {
    return PLAIN + "    deploy: {labels: {traefik.enable: 'true', " + entries + "}}\n";
  }

  @Test
  void managesOwnStackAndItsSecret() throws InterruptedException {
    assertDeploys(dora, "shop", bind("/opt/docker/services/shop/data"));
    stacks.storeSecret("db", "one");
    assertDeploys(dora, "shop", PLAIN + SECRET);
    stacks.storeSecret("db", "two");
    for (String action : List.of("stop", "start", "rollback")) {
      assertEquals(200, stacks.perform("shop", action).status(), action);
    }
    assertEquals(200, stacks.remove("shop").status());
    assertDeploys(dora, "shop", PLAIN);
  }

  @Test
  void errorListsEachSettingAndNothingIsStored() throws InterruptedException {
    stacks.actAs(dora);

    ServerResponse response =
        stacks.deploy("shop", bind("/etc") + "    cap_add: [SYS_ADMIN]\n" + LOGIN, Map.of());

    ApiError error = JsonCodec.of(ApiError.class).read(response.body());
    assertEquals(ErrorCode.FORBIDDEN, error.code());
    assertEquals(3, error.problems().size(), error.toString());
    assertEquals(List.of(), stacks.storedRevisions("shop"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "services",
        "services/shop",
        "services/shop/data/link",
        "services/blog/data",
        "config"
      })
  void cannotMountWhatContainsOrLiesInsideAnotherSource(String path) throws InterruptedException {
    assertEquals(403, deploy(dora, "shop", bind("/opt/docker/" + path)));
  }

  @Test
  void limitsTheSizeOfAllTasksOfAnOwner() throws InterruptedException {
    String large = PLAIN + "    environment: {A: '" + "<".repeat(60_000) + "'}\n";

    assertEquals(403, deploy(dora, "many", PLAIN + "    deploy: {replicas: 100000000}\n"));
    assertEquals(403, deploy(dora, "copies", large + "    deploy: {replicas: 3}\n"));
    assertDeploys(dora, "one", large);
    assertDeploys(dora, "two", large);
    assertEquals(403, deploy(dora, "three", large));
    assertDeploys(dora, "small", PLAIN + "    deploy: {replicas: 10}\n");
    assertDeploys(ROOT, "vault", large + "    deploy: {replicas: 3}\n");
  }

  @Test
  void ownedStackCannotOpenRawSockets() throws InterruptedException {
    assertDeploys(ROOT, "vault", PLAIN);
    assertDeploys(dora, "shop", PLAIN);

    assertTrue(stacks.storedRevisions("shop").getFirst().contains("NET_RAW"));
    assertFalse(stacks.storedRevisions("vault").getFirst().contains("NET_RAW"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "core",
        "haproxy",
        "tracing",
        "core_x",
        "my",
        "my_vault",
        "my_vault_data",
        "old",
        "old_db"
      })
  void cannotUseOrOverlapNameOfAdminsStack(String name) throws InterruptedException {
    assertDeploys(ROOT, "my_vault", PLAIN);
    stacks.observeUnmanaged("old", Map.of());

    assertEquals(403, deploy(dora, name, PLAIN));
  }

  @Test
  void takesNoNameWhileStacksAreUnknown() throws InterruptedException {
    stacks.loseSwarmLeader();

    assertEquals(503, deploy(dora, "shop", PLAIN));
  }

  @Test
  void cannotTakeNameUnderWhichDataRemains() throws InterruptedException {
    String data =
        """
            environment: {PASSWORD: "${PASSWORD}"}
            volumes: [/opt/docker/elsewhere:/data]
        x-settings: {PASSWORD: {type: password}}
        """;
    assertDeploys(ROOT, "passwords", PLAIN + data);
    assertDeploys(ROOT, "pinned", PLAIN + "    volumes: [data:/data]\nvolumes: {data: {}}\n");
    stacks.remove("passwords");
    stacks.remove("pinned");
    stacks.executePlan();
    assertDeploys(ROOT, "other", PLAIN);
    ApiFixture fixture = stacks.users().fixture();
    fixture.setUploadSink((_, request) ->
        new UploadResult(
            request.path(),
            request.path().value().equals("/opt/docker/services/files")
                ? UploadResult.UploadState.EXISTS
                : UploadResult.UploadState.PENDING));
    fixture.setVolumeSource((_, _) ->
        new DockerVolumes(
            List.of(
                new DockerVolumes.Volume(
                    "compose_data", Optional.empty(), true, Optional.empty(), false))));

    for (String name : List.of("passwords", "pinned", "files", "compose")) {
      assertEquals(403, deploy(dora, name, PLAIN), name);
    }
    assertDeploys(dora, "shop", PLAIN);
  }

  @Test
  void adminDoesNotUseNameOrDirectoryWithDeployersFiles() throws InterruptedException {
    assertDeploys(dora, "shop", PLAIN);
    stacks.remove("shop");
    stacks.executePlan();

    assertEquals(409, deploy(ROOT, "shop", PLAIN));
    assertEquals(403, deploy(ROOT, "shop_db", PLAIN));
    assertEquals(403, deploy(ROOT, "backup", bind("/opt/docker/services/shop/data/link")));
    assertDeploys(ROOT, "backup", bind("/opt/docker/services"));
    assertEquals(200, stacks.setOwner("shop", "").status());
    assertDeploys(ROOT, "shop", PRIVILEGED);
    assertEquals(403, deploy(dora, "shop", PLAIN));
  }

  @Test
  void ownedStackStaysUnprivilegedIfAdminDeploysIt() throws InterruptedException {
    assertDeploys(dora, "shop", PLAIN);

    assertEquals(403, deploy(ROOT, "shop", PRIVILEGED));
  }

  @Test
  void clusterYamlDoesNotMakeOwnedStackPrivileged() throws Exception {
    assertDeploys(
        dora, "shop", PLAIN + "    volumes: ['${DIR:-/opt/docker/services/shop/data}:/data']\n");
    stacks.actAs(ROOT);

    stacks.applySpec("stacks:\n  shop: {set: {dir: /etc}}\n");
    assertEquals(1, stacks.storedRevisions("shop").size());

    stacks.applySpec("stacks:\n  shop: {set: {dir: /opt/docker/services/shop/new}}\n");
    assertEquals(2, stacks.storedRevisions("shop").size());
  }

  @Test
  void adminGivesAwayOnlyStacksThatWereNeverPrivileged() throws InterruptedException {
    assertDeploys(ROOT, "shop", PLAIN);
    assertDeploys(ROOT, "vpn", PRIVILEGED);
    assertDeploys(ROOT, "vpn", PLAIN);
    stacks.observeUnmanaged("old", Map.of());

    for (String name : List.of("vpn", "old", "tracing")) {
      assertEquals(403, stacks.setOwner(name, "dora").status(), name);
    }
    assertEquals(200, stacks.setOwner("shop", "dora").status());
    assertDeploys(dora, "shop", PLAIN.replace("nginx", "httpd"));
  }

  @Test
  void losesAccessIfServiceIsDeployedWithDockerUnderOwnedName() throws InterruptedException {
    assertDeploys(dora, "shop", PLAIN);
    stacks.observeUnmanaged("shop", Map.of());

    assertEquals(403, stacks.perform("shop", "stop").status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          traefik.http.routers.a.rule: 'Host(`x.org`)' | traefik.http.routers.b.rule: 'Host(`X.org.`) && Path(`/login`)'
          traefik.tcp.routers.a.rule: 'HostSNI(`x.org`)' | traefik.http.routers.b.rule: 'Host("x.org")'
          traefik.http.routers.a.tls: 'true' | traefik.HTTP.Routers.A.priority: '9'
          traefik.http.services.a.loadbalancer.server.port: '80' | traefik.http.Services.a.loadbalancer.server.port: '80'
          traefik.http.services.a.loadbalancer.server.port: '80' | traefik.http.routers.b.service: a@swarm
          traefik.http.services.a.loadbalancer.server.port: '80' | traefik.http.middlewares.b.errors.service: a
          traefik.http.middlewares.b.chain.middlewares: 'c, a' | traefik.http.middlewares.a.compress: 'true'
          traefik.http.routers.a.middlewares: missing | traefik.http.middlewares.missing.compress: 'true'
          traefik.http.routers.shop-web.tls: 'true' | traefik.http.services.b.loadbalancer.server.port: '80'
          """)
  void stacksOfDifferentOwnersShareNoIngressName(String admins, String deployers)
      throws InterruptedException {
    assertDeploys(ROOT, "vault", labels(admins));
    assertEquals(403, deploy(dora, "shop", labels(deployers)));

    stacks.actAs(ROOT);
    stacks.remove("vault");
    stacks.executePlan();
    assertDeploys(dora, "shop", labels(deployers));
    assertEquals(403, deploy(ROOT, "vault", labels(admins)));
  }

  @Test
  void cannotTakeHostNameOrPortOfStoppedOrUnmanagedStack() throws InterruptedException {
    assertDeploys(ROOT, "vault", labels(HOST.formatted("a")) + "    ports: ['5000:5000']\n");
    stacks.perform("vault", "stop");
    stacks.observeUnmanaged(
        "old", Map.of("traefik.http.routers.old.rule", "Host(`old.example.org`)"));

    assertEquals(403, deploy(dora, "shop", labels(HOST.formatted("b"))));
    assertEquals(403, deploy(dora, "shop", labels(HOST.formatted("b").replace("vault", "old"))));
    assertEquals(403, deploy(dora, "shop", PLAIN + "    ports: ['4999-5001:4999-5001']\n"));
    assertDeploys(dora, "shop", PLAIN + "    ports: ['5000:5000/udp']\n");
  }

  @Test
  void failedRevisionDoesNotHideHostNameThatStillRuns() throws InterruptedException {
    assertDeploys(
        dora, "shop", labels(HOST.formatted("b") + ", traefik.http.routers.b.priority: '999'"));
    stacks.deployAndFail("shop", PLAIN);

    assertEquals(403, deploy(ROOT, "vault", labels(HOST.formatted("a"))));
  }

  @Test
  void ownStacksShareHostNameOnlyIfTokenCoversBoth() throws InterruptedException {
    assertDeploys(dora, "shop", labels(HOST.formatted("a")));
    String api = labels(HOST.formatted("b").replace(")'", ") && PathPrefix(`/api`)'"));

    assertEquals(403, deploy(stacks.users().limitedToken(dora, "api"), "api", api));
    assertDeploys(stacks.users().limitedToken(dora, "api", "shop"), "api", api);
  }

  @Test
  void cannotMountChangeOrRemoveSecretOfAnotherUser() throws InterruptedException {
    for (Client other : List.of(stacks.users().add("otto", UserRole.DEPLOYER), ROOT)) {
      stacks.actAs(other);
      stacks.storeSecret("db", "one");

      assertEquals(403, deploy(dora, "shop", PLAIN + SECRET));
      assertEquals(403, stacks.setSecret("db", "one").status());
      assertEquals(403, stacks.removeSecret("db").status());
    }
  }

  @Test
  void limitedTokenCannotUseSecretOfOwnersOtherStack() throws InterruptedException {
    stacks.actAs(dora);
    stacks.storeSecret("db", "one");
    assertDeploys(dora, "wiki", PLAIN + SECRET);

    assertEquals(403, deploy(stacks.users().limitedToken(dora, "shop"), "shop", PLAIN + SECRET));
    assertEquals(403, stacks.setSecret("db", "two").status());
    assertDeploys(dora, "shop", PLAIN + SECRET);
  }

  /** A deployer can create a secret under the name that an admin will choose. */
  @Test
  void adminsValueReachesDeployersStackOnlyByRotation() throws InterruptedException {
    stacks.actAs(dora);
    stacks.storeSecret("db", "bait");
    assertDeploys(dora, "shop", PLAIN + SECRET);

    stacks.actAs(ROOT);
    assertEquals(409, stacks.setSecret("db", "admin").status());
    byte[] body = JsonCodec.of(SetSecretRequest.class).write(new SetSecretRequest("bmV3"));
    assertEquals(200, stacks.call("POST", "/v1/secrets/db/rotation", body).status());
  }

  @Test
  void adminsStackUsesSecretOnlyAfterAdminHasSetIt() throws InterruptedException {
    stacks.actAs(dora);
    stacks.storeSecret("db", "known");

    assertEquals(403, deploy(ROOT, "vault", PLAIN + SECRET));
    stacks.storeSecret("db", "new");
    assertDeploys(ROOT, "vault", PLAIN + SECRET);
    assertEquals(403, deploy(dora, "shop", PLAIN + SECRET));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PLAIN + SECRET,
        PLAIN + "    networks: [backend]\nnetworks: {backend: {external: true}}\n",
        "services:\n  web:\n    image: 127.0.0.1:15999/nginx\n",
        "services:\n  web:\n    image: localhost/nginx\n",
        "services:\n  web:\n    image: 169.254.169.254/nginx\n"
      })
  void keepsSecretNetworkOrLocalRegistryOnlyAfterAdminHasAddedIt(String text) throws Exception {
    stacks.storeSecret("db", "one");
    stacks.applySpec("  backend: {subnet: 172.20.30.0/24}\n");
    assertDeploys(dora, "shop", PLAIN);

    assertEquals(403, deploy(dora, "shop", text));
    assertDeploys(ROOT, "shop", text);
    assertDeploys(dora, "shop", text.replace("nginx", "httpd"));
  }

  /** The login's address in the current revision makes a rollback render the old file again. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:/x\\0/host\\0/:rw,}/data | NUL character",
        "/:/host}/data | is not directly in",
        "/mnt/shares/media:/m}/data | share"
      })
  void rollbackAuthorizesWhatVariableSwitchesOn(String mount, String expected) throws Exception {
    stacks.applySpec("shares: {media: {url: 'nfs://192.168.1.20/media'}}\n");
    assertDeploys(
        dora,
        "shop",
        PLAIN
            + "    volumes: [\"${PCCTL_LOGIN:+"
            + mount
            + "\"]\nvolumes: {a: {x-storage: local}}\n");
    assertDeploys(dora, "shop", PLAIN + "    environment: {X: 'http://127.0.0.1:7675/'}\n");

    String response = new String(stacks.perform("shop", "rollback").body(), StandardCharsets.UTF_8);

    assertTrue(response.contains(expected), response);
    assertEquals(2, stacks.storedRevisions("shop").size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PLAIN + SECRET,
        PLAIN + "    networks: [backend]\nnetworks: {backend: {external: true}}\n"
      })
  void rollbackKeepsGrantUntilAdminDeploysWithoutIt(String granted) throws Exception {
    stacks.storeSecret("db", "one");
    stacks.applySpec("  backend: {subnet: 172.20.30.0/24}\n");
    stacks.users().fixture().advanceClock(Duration.ofSeconds(1));
    assertDeploys(dora, "shop", PLAIN);
    assertDeploys(ROOT, "shop", granted);
    assertDeploys(dora, "shop", PLAIN + "    user: '1'\n");
    assertEquals(200, stacks.perform("shop", "rollback").status());
    stacks.executePlan();

    assertDeploys(ROOT, "shop", PLAIN + "    user: '2'\n");
    stacks.actAs(dora);
    assertEquals(403, stacks.perform("shop", "rollback").status());
  }

  @Test
  void refusedImageCausesNoRegistryRequest() throws InterruptedException {
    assertDeploys(dora, "shop", PLAIN);
    List<RegistryRequest> requests = new CopyOnWriteArrayList<>();
    stacks
        .users()
        .fixture()
        .setRegistryGateway((_, request) -> {
          requests.add(request);
          throw new IOException("no registry");
        });

    assertEquals(403, deploy(dora, "shop", PLAIN.replace("nginx", "127.0.0.1:15999/nginx")));
    assertEquals(List.of(), requests);
    assertDeploys(dora, "shop", PLAIN.replace("nginx", "httpd"));
    assertFalse(requests.isEmpty());
  }
}
