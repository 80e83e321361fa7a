package org.personalcontainers.agent.prometheus;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.enrollment.MetricsCertificate;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.EcKeys;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

class PrometheusFilesTest {
  private static final String NODES =
      """
      [{"ID": "1", "Description": {"Hostname": "pi1.lan"}, "Status": {"State": "ready", "Addr": "0.0.0.0"},
        "ManagerStatus": {"Addr": "192.0.2.1:2377"}},
       {"ID": "2", "Description": {"Hostname": "pi2"}, "Status": {"State": "down", "Addr": "192.0.2.9"}},
       {"ID": "3", "Description": {"Hostname": "pi2"}, "Status": {"State": "ready", "Addr": "192.0.2.2"}}]
      """;
  private static final String SERVICES =
      """
      [{"ID": "a", "Spec": {"Name": "blog_web", "Labels": {"prometheus.io/scrape": "true", "prometheus.io/port": "81"}}},
       {"ID": "b", "Spec": {"Name": "blog_db", "TaskTemplate": {"ContainerSpec":
         {"Labels": {"prometheus.io/scrape": "true", "prometheus.io/path": "/stats"}}}}},
       {"ID": "c", "Spec": {"Name": "blog_cache", "Labels": {"prometheus.io/scrape": "false"}}}]
      """;
  private static final String TASKS =
      """
      [{"ServiceID": "a", "NodeID": "1", "Slot": 1, "DesiredState": "running", "Status": {"State": "running"},
        "NetworksAttachments": [{"Network": {"Spec": {"Name": "other"}}, "Addresses": ["10.0.1.5/24"]},
                                {"Network": {"Spec": {"Name": "shared"}}, "Addresses": ["10.0.2.5/24"]}]},
       {"ServiceID": "a", "NodeID": "1", "Slot": 2, "DesiredState": "shutdown", "Status": {"State": "running"}},
       {"ServiceID": "b", "NodeID": "3", "DesiredState": "running", "Status": {"State": "running"}},
       {"ServiceID": "c", "NodeID": "3", "DesiredState": "running", "Status": {"State": "running"}}]
      """;
  private static final String PROMETHEUS =
      """
      [{"Mounts": [{"Source": "%s"}], "NetworkSettings": {"Networks": {"shared": {}}}}]
      """;

  private final ClusterCa ca = ClusterCa.create(new ClusterId("test"));
  private final Map<String, String> responses =
      new ConcurrentHashMap<>(Map.of("nodes", NODES, "services", SERVICES, "tasks", TASKS));
  @TempDir private Path directory;
  private BoundedHttpServer docker;
  private Instant now = Instant.now();
  private String nodeName = "pi2";

  @BeforeEach
  void startDocker() throws IOException {
    responses.put("json", PROMETHEUS.formatted(directory));
    docker =
        BoundedHttpServer.unix(
            socket(),
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            request ->
                ServerResponse.json(
                    responses
                        .getOrDefault(request.path().replaceFirst(".*/", ""), "")
                        .getBytes(StandardCharsets.UTF_8)));
  }

  @AfterEach
  void stopDocker() throws IOException {
    docker.close();
  }

  private Path socket() {
    return directory.resolve("docker.sock");
  }

  private void update() throws IOException {
    new PrometheusFiles(directory, socket(), this::respond, () -> now).update();
  }

  private ClientResponse respond(CertificateRole daemon, String path, byte[] body)
      throws IOException {
    if (daemon == CertificateRole.MANAGER) {
      try {
        MetricsCertificate issued = MetricsCertificate.issue(ca, EcKeys.publicKey(body), now);
        return new ClientResponse(
            200, new TreeMap<>(), JsonCodec.of(MetricsCertificate.class).write(issued));
      } catch (GeneralSecurityException e) {
        throw new IOException(e);
      }
    }
    RemotePeer peer =
        new RemotePeer.Certified(
            CertificateRole.AGENT, nodeName, new KeyFingerprint("ab".repeat(32)));
    var query = new TreeMap<>(Map.of("networks", path.replaceFirst(".*=", "")));
    AgentRoute route = new ScrapeTargetEndpoint(socket(), new ReentrantLock()).route();
    ServerRequest request = new ServerRequest("GET", route.endpoint().path(), query, body, peer);
    ServerResponse response = assertDoesNotThrow(() -> route.handle(request));
    if (response.status() != 200) {
      throw new IOException("status " + response.status());
    }
    return new ClientResponse(200, new TreeMap<>(), response.body());
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }

  private List<String> targets(String file) throws IOException {
    List<String> targets = new ArrayList<>();
    for (JsonNode group : new ObjectMapper().readTree(read(file))) {
      targets.add(
          "%s %s %s%s"
              .formatted(
                  group.at("/labels/job").asText(),
                  group.at("/labels/instance").asText(),
                  group.at("/targets/0").asText(),
                  group.at("/labels/__metrics_path__").asText()));
    }
    return targets;
  }

  @Test
  void listsDaemonsOfEachNodeByName() throws IOException {
    update();
    assertEquals("127.0.0.1 localhost\n192.0.2.1 pi1\n192.0.2.2 pi2\n", read("hosts"));
    assertEquals(
        List.of(
            "agent pi1 pi1:7671/metrics",
            "docker pi1 pi1:7671/metrics/docker",
            "manager pi1 pi1:7670/metrics",
            "agent pi2 pi2:7671/metrics",
            "docker pi2 pi2:7671/metrics/docker"),
        targets("daemons.json"));
  }

  @Test
  void listsRunningTasksOfLabeledServicesOnASharedNetwork() throws IOException {
    update();
    assertEquals(
        List.of("blog_db pi2 tasks.blog_db:80/stats", "blog_web blog_web.1 10.0.2.5:81/metrics"),
        targets("services.json"));
  }

  @Test
  void renewsCertificateBeforeItExpires() throws IOException {
    update();
    String first = read("identity.pem");
    now = now.plus(Duration.ofDays(2));
    update();
    assertEquals(first, read("identity.pem"));
    now = now.plus(Duration.ofDays(2));
    update();
    assertNotEquals(first, read("identity.pem"));
  }

  @Test
  void obtainsNoCertificateWithoutPrometheus() throws IOException {
    responses.put("json", "[]");
    update();
    assertTrue(Files.exists(directory.resolve("hosts")));
    assertFalse(Files.exists(directory.resolve("identity.pem")));
  }

  @Test
  void rejectsRemovedNode() {
    nodeName = "pi9";
    assertEquals("status 403", assertThrows(IOException.class, this::update).getMessage());
  }

  @Test
  void ignoresLabeledContainerThatDoesNotMountTheFiles() throws IOException {
    responses.put("json", PROMETHEUS.formatted("/opt/docker/services/blog"));
    update();
    assertFalse(Files.exists(directory.resolve("services.json")));
  }
}
