package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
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
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.tree.YamlScalars;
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
  void cannotMountTheNodeThroughRollback() {
    String mount =
        "    volumes: [\"${PCCTL_LOGIN:+a:/x\\0/host\\0/:rw,}/data\"]\nvolumes: {a: {x-storage: local}}\n";
    succeed(exports + deployCommand("evil", HTTPD + mount));
    succeed(
        exports
            + deployCommand("evil", HTTPD + "    environment: {X: 'http://127.0.0.1:7675/'}\n"));

    CommandResult result = run(exports + "pcctl stack rollback evil --to 1 --yes 2>&1");

    assertFalse(result.ok(), result.toString());
    assertTrue(
        result.out().contains("services.web.volumes[0]: the value contains a NUL"), result.out());
    assertEquals(
        "null",
        pi1.shell(
            "docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Mounts}}' evil_web"));
    succeed(exports + "pcctl stack rm evil --yes");
  }

  /** With a raw socket, an app could take Traefik's address on the bridge, and read logins. */
  @Test
  void adminsContainerHasNoRawSocketsEither() {
    String mask =
        pi1.shell(
            "docker exec $(docker ps -qf name=podinfo_app) cat /proc/1/status | awk '/^CapBnd/ {print $2}'");
    assertEquals(1, Long.parseLong(mask, 16) & 1, "CAP_CHOWN");
    assertEquals(0, Long.parseLong(mask, 16) & 1 << 13, "CAP_NET_RAW");
  }

  /** Tries each value in each option of a backend, and deploys all that a deployer can set. */
  private int deployHostileLabels() {
    List<String> values =
        List.of(
            "9898",
            "09898",
            "https",
            "H2C",
            "/healthz",
            "?a=b",
            "1s",
            "podinfo_app",
            "9898@podinfo_app:9898",
            "@podinfo_app",
            "http://podinfo_app:9898/?",
            "//podinfo_app:9898/",
            "\\\\podinfo_app",
            " //podinfo_app",
            "9898#",
            "9898\n");
    List<String> options =
        List.of(
            "server.port",
            "Server.Scheme",
            "server.url",
            "servers[0].url",
            "serverstransport",
            "healthcheck.port",
            "healthcheck.scheme",
            "healthcheck.path",
            "healthcheck.hostname",
            "healthcheck.mode",
            "healthcheck.interval");
    StringBuilder file =
        new StringBuilder("networks: {proxy_traefik: {external: true}}\nservices:\n");
    file.append(
        "  web:\n    image: "
            + LabIngress.PODINFO
            + "\n    networks: [proxy_traefik]\n    deploy:\n      labels:\n");
    file.append(
        "        traefik.enable: '1'\n        traefik.http.routers.hop.rule: Host(`hop.lab.test`)\n        traefik.http.routers.hop.service: hop0\n");
    int count = 0;
    for (String option : options) {
      for (String value : values) {
        String prefix = "traefik.http.services.hop" + count + ".loadbalancer.";
        if (TraefikLabels.privilege(prefix + option, value).isEmpty()) {
          file.append("        \"" + prefix + option + "\": " + YamlScalars.format(value) + "\n");
          file.append(
              option.equals("server.port") ? "" : "        " + prefix + "server.port: '9898'\n");
          count++;
        }
      }
    }
    assertTrue(count > 20, file.toString());
    succeed(exports + deployCommand("hop", file.toString()));
    return count;
  }

  @Test
  void traefikHasNoBackendOutsideTheService() throws IOException {
    int count = deployHostileLabels();
    succeed(
        deployCommand(
            "api",
            ROUTED
                .formatted(
                    "traefik.http.routers.api.rule: Host(`api.lab.test`)\n        traefik.http.routers.api.service: api@internal")
                .replace(
                    "services.own.loadbalancer.server.port: \"9898\"",
                    "services.nas.loadbalancer.server.url: http://nas:5000")));
    // No manager checks this one, as it did not check those that an earlier version deployed.
    pi1.shell(
        "docker service create -q --no-resolve-image --name unchecked --network proxy_traefik -l traefik.enable=true"
            + " -l traefik.http.services.unchecked.loadbalancer.server.port=80@podinfo_app:9898 "
            + LabIngress.PODINFO);

    String query = "curl -fsk --connect-to ::127.0.0.1 https://api.lab.test/api/rawdata";
    Await.until(
        TIMEOUT,
        "Traefik to list the services",
        () -> pi1.run("sh", "-c", query + " | grep -q hop0@swarm").ok());
    JsonNode services = new ObjectMapper().readTree(pi1.shell(query)).path("services");
    String own =
        pi1.shell(
            "docker inspect -f '{{.NetworkSettings.Networks.proxy_traefik.IPAddress}}' $(docker ps -qf name=hop_web)");
    for (int i = 0; i < count; i++) {
      JsonNode balancer = services.path("hop" + i + "@swarm").path("loadBalancer");
      assertEquals(1, balancer.path("servers").size(), balancer.toString());
      URI server = URI.create(balancer.at("/servers/0/url").asText());
      assertEquals(own, server.getHost(), balancer.toString());
      assertEquals(
          own,
          server.resolve(balancer.at("/healthCheck/path").asText()).getHost(),
          balancer.toString());
      assertTrue(balancer.at("/healthCheck/scheme").asText().matches("\\w*"), balancer.toString());
      assertFalse(balancer.at("/healthCheck/followRedirects").asBoolean(), balancer.toString());
    }
    assertEquals(
        "http://nas:5000", services.path("nas@swarm").at("/loadBalancer/servers/0/url").asText());
    assertFalse(services.has("unchecked@swarm"));
    succeed("docker service rm unchecked && pcctl stack rm api --yes && pcctl stack rm hop --yes");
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
