package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** HaproxyOnNodesTest runs the generated configuration in a real HAProxy. */
class HaproxyConfigEndpointTest {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final ObjectNode NETWORK =
      JSON.objectNode().put("Name", "proxy_traefik").put("Id", "n1").put("Scope", "swarm");

  @TempDir private Path directory;
  private final List<ObjectNode> services = new ArrayList<>();
  private final List<ObjectNode> tasks = new ArrayList<>();

  /** Adds a service with one running task. */
  private void addService(String name, String rule, Map<String, String> moreLabels) {
    ObjectNode service = JSON.objectNode().put("ID", name);
    ObjectNode labels = service.putObject("Spec").put("Name", name).putObject("Labels");
    labels.put("traefik.enable", "true").put("traefik.http.routers.r.rule", rule);
    labels.put("traefik.http.services.s.loadbalancer.server.port", "80");
    moreLabels.forEach((label, value) -> labels.put("traefik.http." + label, value));
    services.add(service);
    addTask(name, "running");
  }

  private void addTask(String service, String state) {
    int number = tasks.size() + 1;
    ObjectNode task = JSON.objectNode().put("ID", "t" + number).put("ServiceID", service);
    task.putObject("Status").put("State", state);
    ObjectNode attachment = task.putArray("NetworksAttachments").addObject();
    attachment.putObject("Network").put("ID", "n1");
    attachment.putArray("Addresses").add("10.0.1." + number + "/24");
    tasks.add(task);
  }

  private ServerResponse get(Fact<RoutingSnapshot> snapshot, String loaded)
      throws InterruptedException {
    return new HaproxyConfigEndpoint(
            directory, new RoutingSnapshotCache(() -> snapshot, () -> Duration.ZERO))
        .handle(
            new ServerRequest(
                "GET",
                HaproxyConfigEndpoint.PATH,
                new TreeMap<>(),
                new byte[0],
                new RemotePeer.LocalUser("root", "root"),
                Optional.empty(),
                Map.of("loaded-routes", loaded)));
  }

  private ServerResponse get(String loaded) throws InterruptedException {
    return get(Fact.known(new RoutingSnapshot(services, List.of(NETWORK), tasks)), loaded);
  }

  private String config() throws InterruptedException {
    return new String(get("none").body(), StandardCharsets.UTF_8);
  }

  private String version() throws InterruptedException {
    return config().replaceFirst("(?s).*?str\\((\\w+)\\).*", "$1");
  }

  private List<String> lines(String pattern) throws InterruptedException {
    return config().lines().map(String::strip).filter(line -> line.matches(pattern)).toList();
  }

  @Test
  void ordersRoutesByPriorityWithinTheirEntryPoint() throws InterruptedException {
    addService("a", "Host(`a.test`)", Map.of());
    addService("b", "Host(`a.test`) && PathPrefix(`/b`)", Map.of());
    addService("c", "Host(`c.test`)", Map.of("routers.r.entrypoints", "internal"));
    assertEquals(
        List.of(
            "frontend web",
            "frontend websecure",
            "use_backend b:r if { var(txn.host) -m str a.test } { path_beg '/b' }",
            "use_backend a:r if { var(txn.host) -m str a.test }",
            "frontend internal",
            "use_backend c:r if { var(txn.host) -m str c.test }"),
        lines("(frontend|use_backend) .*"));
  }

  @Test
  void usesOnlyRunningTasksOfSupportedServices() throws InterruptedException {
    addService("good", "Host(`good.test`)", Map.of());
    addTask("good", "starting");
    addService("bad", "Host(`bad.test`)\nbackend planted", Map.of());
    assertEquals(List.of("server t1 10.0.1.1:80"), lines("server .*"));
    assertFalse(config().contains("planted"));
  }

  @Test
  void returnsNoContentUntilRoutesChange() throws InterruptedException {
    addService("a", "Host(`a.test`)", Map.of());
    addService("b", "Host(`b.test`)", Map.of());
    addTask("a", "running");
    String loaded = version();
    Collections.reverse(services);
    Collections.reverse(tasks);
    assertEquals(204, get(loaded).status());
    addTask("b", "running");
    assertEquals(200, get(loaded).status());
  }

  @Test
  void returnsNewVersionForRenewedCertificate() throws IOException, InterruptedException {
    Path installed =
        Files.createDirectory(directory.resolve("dynamic")).resolve("certificates.yml");
    Files.writeString(installed, "    - certFile: /old.crt\n");
    String loaded = version();
    Files.writeString(installed, "    - certFile: /new.crt\n");
    assertEquals(200, get(loaded).status());
    assertEquals("/new.crt\n", Files.readString(directory.resolve("crt-list")));
    assertTrue(Files.exists(directory.resolve("placeholder/identity.pem")));
  }

  @Test
  void returns503IfSwarmStateIsUnknown() throws InterruptedException {
    assertEquals(503, get(Fact.unknown("no leader"), "none").status());
  }
}
