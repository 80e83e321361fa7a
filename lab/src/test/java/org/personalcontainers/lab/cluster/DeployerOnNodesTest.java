package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Attacks the host and an admin's stacks with a deployer's token, behind a real Traefik. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeployerOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String HTTPD = "services:\n  web:\n    image: httpd:2.4.71\n";
  private static final String ROUTED =
      """
      services:
        web:
          image: %s
          networks: [proxy_traefik]
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.services.own.loadbalancer.server.port: "9898"
              %%s
      networks: {proxy_traefik: {external: true}}
      """
          .formatted(LabIngress.PODINFO);

  private CatalogueCluster cluster;
  private RealNode pi1;
  private String exports = "";

  @BeforeAll
  void deployAdminsStacks(RealLab lab) {
    cluster = CatalogueCluster.bootstrap(lab);
    pi1 = cluster.first();
    cluster.load("httpd");
    LabIngress ingress = new LabIngress(lab);
    ingress.loadIfMissing(System.out::println);
    ingress.deploy(pi1);
    ingress.awaitServing(pi1);
    cluster.pcctl("user", "add", "ci", "--role", "deployer");
    exports = createToken();
  }

  /** Returns the shell commands that make pcctl use a new token. */
  private String createToken(String... options) {
    String command = "pcctl token create --user ci --name test " + String.join(" ", options);
    return pi1.shell(command + " | grep '^ *export '") + "\n";
  }

  private CommandResult run(String script) {
    return RetryingCli.run(pi1, "sh", "-c", script);
  }

  private String succeed(String script) {
    CommandResult result = run(script);
    assertTrue(result.ok(), result.toString());
    return result.out();
  }

  private static String deployCommand(String stack, String text) {
    return "pcctl stack deploy - --name " + stack + " --yes <<'END'\n" + text + "END\n";
  }

  private ClientResponse call(String tokenExports, String method, String path, byte[] body)
      throws IOException {
    String token = tokenExports.replaceFirst("(?s).*PCCTL_TOKEN=(\\S+).*", "$1");
    TlsIdentity identity = TlsIdentity.selfSigned("ci");
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(
            new InetSocketAddress(pi1.address(), 7670),
            () -> ClusterTls.of(identity),
            new ExpectedPeer.AnyKey())) {
      return client.call(method, path, Map.of("Authorization", "Bearer " + token), body, TIMEOUT);
    }
  }

  /** Uses the API, because the checks of pcctl do not bind an attacker. */
  private void assertForbidden(String stack, String text) throws IOException {
    DeployStackRequest request =
        new DeployStackRequest("attack.yml", text, new TreeMap<>(), new TreeMap<>());
    ClientResponse response =
        call(
            exports,
            "POST",
            "/v1/stacks/" + stack,
            JsonCodec.of(DeployStackRequest.class).write(request));
    assertEquals(
        403, response.status(), text + new String(response.body(), StandardCharsets.UTF_8));
  }

  private static String bind(String source) {
    return HTTPD + "    volumes: ['/opt/docker/" + source + ":/data']\n";
  }

  @Test
  void cannotMountSymbolicLinkFromAnyRevisionOrStack() throws IOException {
    succeed(exports + deployCommand("links", bind("services/links/data")));
    succeed(exports + "pcctl stack exec links web ln -s /root /data/root");
    assertEquals("/root", pi1.shell("readlink /opt/docker/services/links/data/root"));

    String link = bind("services/links/data/root");
    assertForbidden("links", link);
    assertForbidden("second", link);
    assertForbidden("links", bind("services/links"));
    assertForbidden("links", bind("services"));
    succeed(exports + "pcctl stack rm links --yes");
    assertForbidden("links", link);
  }

  @Test
  void cannotTakeNameUnderWhichDataRemains() throws IOException {
    pi1.shell("mkdir /opt/docker/services/files && ln -s /root /opt/docker/services/files/data");
    pi1.shell("docker volume create -o type=none -o o=bind -o device=/root volumes_data");

    assertForbidden("files", bind("services/files/data"));
    assertForbidden("volumes", HTTPD + "    volumes: [data:/data]\nvolumes: {data: {}}\n");
  }

  @Test
  void cannotTakeOverUnmanagedStackOrItsHostName() throws IOException {
    String rule = "traefik.http.routers.%s.rule: 'Host(`old.lab.test`)'";
    succeed(
        "docker stack deploy --resolve-image never -c - old <<'END'\nversion: '3.8'\n"
            + HTTPD
            + "    volumes: [/root:/host]\n    deploy: {labels: {"
            + rule.formatted("old")
            + "}}\nEND\n");
    Await.until(TIMEOUT, "the stack to be listed", () -> run("pcctl stack ls | grep '^old '").ok());

    assertForbidden(
        "old",
        HTTPD
            + "    deploy: {update_config: {order: start-first}, placement: {constraints: [node.hostname == none]}}\n");
    assertEquals(403, call(exports, "POST", "/v1/stacks/old/exec", new byte[0]).status());
    assertForbidden("thief", ROUTED.formatted(rule.formatted("thief")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "traefik.http.routers.a.rule: 'Host(`podinfo.lab.test`) && PathPrefix(`/`)'",
        "traefik.http.routers.a.rule: 'HostRegexp(`.+`) && PathPrefix(`/version`)'",
        "traefik.http.Services.podinfo.loadbalancer.server.port: '9898'",
        "traefik.http.routers.a.service: podinfo@swarm",
        "traefik.tcp.routers.a.rule: 'HostSNI(`*`)'",
        "traefik.http.routers.a.service: api@internal",
        "traefik.http.middlewares.a.basicauth.usersfile: /proc/self/cmdline"
      })
  void cannotReceiveAdminsTrafficOrReadTheIngress(String label) throws IOException {
    assertForbidden("thief", ROUTED.formatted(label));
  }

  @Test
  void cannotSendRegistryRequestsToLoopback() throws IOException {
    assertForbidden("pull", "services: {web: {image: '127.0.0.1:15999/a:1'}}\n");
  }

  @Test
  void cannotReadAdminsStackOrSecret() throws IOException {
    cluster.pcctl("secret", "set", "db", "--random", "--yes");

    assertForbidden("reader", HTTPD + "    secrets: [db]\nsecrets: {db: {external: true}}\n");
    assertForbidden("podinfo", HTTPD);
    for (String path : List.of("/v1/stacks/podinfo", "/v1/stacks/podinfo/logs", "/v1/spec")) {
      assertEquals(403, call(exports, "GET", path, new byte[0]).status(), path);
    }
  }

  @Test
  void limitedTokenDeploysOnlyItsAppWithoutRawSockets() throws IOException {
    String limited = createToken("--stack", "shop");

    succeed(
        limited
            + "pcctl app deploy "
            + LabIngress.PODINFO
            + " --name shop --port 9898 --domain shop.lab.test --yes");

    assertEquals(
        "CAP_NET_RAW",
        pi1.shell(
            "docker service inspect -f '{{join .Spec.TaskTemplate.ContainerSpec.CapabilityDrop \",\"}}' shop_app"));
    assertEquals(200, call(limited, "GET", "/v1/stacks/shop", new byte[0]).status());
    assertEquals(403, call(limited, "GET", "/v1/stacks/other/source", new byte[0]).status());
  }

  @Test
  void deploymentErrorOmitsSecretThatSwarmReadsAsTemplate() throws IOException {
    pi1.shell("echo 'BROKEN_VALUE=canary{{fragment' > /root/broken.env");
    String text =
        HTTPD
            + "    environment: {BROKEN_VALUE: '${BROKEN_VALUE}'}\nx-settings: {BROKEN_VALUE: {type: secret}}\n";
    succeed(deployCommand("broken --no-wait --env-file /root/broken.env", text));
    Await.until(
        TIMEOUT,
        "swarm's error",
        () -> run("pcctl stack ls --output json").out().contains("BROKEN_VALUE"));

    for (String path : List.of("/v1/stacks", "/v1/status", "/v1/health", "/v1/events")) {
      ClientResponse response = call(exports, "GET", path, new byte[0]);
      String body = new String(response.body(), StandardCharsets.UTF_8);
      assertEquals(200, response.status(), body);
      assertFalse(body.contains("canary") || body.contains("fragment"), body);
    }
    cluster.pcctl("stack", "rm", "broken", "--yes");
  }
}
