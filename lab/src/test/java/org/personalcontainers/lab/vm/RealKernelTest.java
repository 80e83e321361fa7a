package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.drill.harness.HealthProbe;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.SystemState;

/**
 * Tests what containers on the host's kernel cannot show. The VM is a worker that mounts the shared
 * volume, because an emulated manager with a brick responds too slowly. The first test enables ufw,
 * which then stays on, as does the cluster's own firewall.
 */
@RealNodes(value = 4, vms = "pi4", plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealKernelTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final String TUNNEL_ADDRESS = "10.12.0.1";

  /** The modes are explicit, so that the fallback for nodes without IPVS cannot apply. */
  private static final String MESH =
      """
      services:
        near:
          image: busybox:lab
          command: [sh, -c, "echo near > /tmp/index.html; exec httpd -f -h /tmp"]
          stop_signal: SIGKILL
          ports: [{target: 80, published: 8081, mode: ingress}]
          deploy:
            endpoint_mode: vip
            placement: {constraints: [node.hostname == pi4]}
            resources: {limits: {memory: 32M}}
        far:
          image: busybox:lab
          command: [sh, -c, "echo far > /tmp/index.html; exec httpd -f -h /tmp"]
          stop_signal: SIGKILL
          ports: [{target: 80, published: 8082, mode: ingress}]
          deploy:
            endpoint_mode: vip
            placement: {constraints: [node.hostname == pi1]}
      """;

  /** Logs the name of each file once it is synced, or the error. Writes until it is killed. */
  private static final String WRITER =
      """
      services:
        writer:
          image: busybox:lab
          command:
            - sh
            - -c
            - |
              prefix=$$(hostname)
              trap 'prefix=stopping-$$prefix' TERM
              while :; do
                file=$$prefix-$$((n += 1))
                echo $$file | dd of=/data/$$file conv=fsync status=none 2>&1 && echo $$file
                sleep 1
              done
          volumes: [/opt/docker/writer:/data]
          logging: {driver: journald}
          deploy:
            placement: {constraints: [node.hostname == pi4]}
      """;

  private RealLab lab;
  private CatalogueCluster cluster;
  private RealNode vm;
  private RealNode laptop;

  @BeforeAll
  void bootstrap(RealLab newLab) {
    lab = newLab;
    vm = lab.node("pi4");
    laptop = lab.node("laptop");
    Parallel.forEach(List.of(lab.node("pi1"), vm), BusyboxImage::createOn);
    cluster = CatalogueCluster.bootstrap(lab);
    deploy("mesh", MESH);
  }

  @BeforeEach
  void awaitHealthy() {
    ClusterHealthCheck.await(lab, TIMEOUT);
  }

  @Test
  @Order(1)
  void letsContainersReachTheirNodeWithDocumentedUfwRules() {
    String connect =
        "docker exec %s busybox nc -w20 %s 7671".formatted(container("mesh_near"), vm.address());
    vm.shell("ufw allow from " + lan() + " && ufw --force enable");

    String error = vm.run(connect.split(" ")).err();
    assertTrue(error.contains("timed out"), error);
    assertTrue(doctor().contains("ufw blocks"), this::doctor);

    runDocumentedUfwRules("docs/guides/install.md");

    vm.shell(connect);
    assertFalse(doctor().contains("ufw blocks"), this::doctor);
  }

  @Test
  @Order(2)
  void resolvesServiceNamesToVirtualIpsOnBothNodes() {
    String exec = "docker exec " + container("mesh_near");
    for (String service : List.of("near", "far")) {
      String address =
          vm.shell(exec + " nslookup -type=a " + service + ".").replaceAll("(?s).* ", "");
      String virtualIps =
          cluster
              .first()
              .shell("docker service inspect -f '{{.Endpoint.VirtualIPs}}' mesh_" + service);

      assertTrue(virtualIps.contains(" " + address + "/"), address + " in " + virtualIps);
      assertEquals(service, vm.shell(exec + " wget -T 20 -qO- http://" + service));
    }
  }

  @Test
  @Order(3)
  void routesPublishedPortsToTasksOnBothNodes() {
    awaitRoutingMesh();
    assertFalse(laptop.run("nc", "-z", "-w5", vm.address(), "7946").ok(), "our firewall is on");
  }

  @Test
  @Order(4)
  void confinesContainersWithAppArmor() {
    assertEquals(
        "docker-default (enforce)",
        vm.output("docker", "exec", container("mesh_near"), "cat", "/proc/1/attr/current"));
  }

  @Test
  @Order(5)
  void killsProcessAtMemoryLimitAndReportsIt() {
    String allocate =
        "docker exec " + container("mesh_near") + " dd if=/dev/zero of=/dev/null count=1 bs=";

    assertEquals(0, vm.run((allocate + "8M").split(" ")).exitCode());
    assertEquals(137, vm.run((allocate + "64M").split(" ")).exitCode());
    awaitFinding(FindingCode.OOM_KILL);
  }

  @Test
  @Order(6)
  void servesInternalAppThroughKernelWireGuard() throws IOException {
    cluster.addToSpec("ingress", "internal: {address: " + TUNNEL_ADDRESS + "}");
    cluster.load("traefik", "linuxserver/wireguard");
    cluster.deploy("core", LabIngress.SMALL_POOL);
    deploy(
        "private",
        """
        services:
          web:
            image: busybox:lab
            command: [sh, -c, "echo private > /tmp/index.html; exec httpd -f -h /tmp"]
            stop_signal: SIGKILL
            networks: [proxy_traefik]
            deploy:
              endpoint_mode: vip
              placement: {constraints: [node.hostname == pi1]}
              labels:
                traefik.enable: "true"
                traefik.http.routers.private.rule: Host(`private.lab.test`)
                traefik.http.routers.private.entrypoints: internal
                traefik.http.services.private.loadbalancer.server.port: "80"
        networks:
          proxy_traefik: {external: true}
        """);
    cluster.deploy(
        "wireguard",
        "WIREGUARD_VERSION=1.0.20210914",
        "WIREGUARD_NODE=pi4",
        "WIREGUARD_ENDPOINT=" + vm.address());
    runDocumentedUfwRules("stacks/wireguard/README.md");
    assertTrue(vm.output("ip", "link", "show", "type", "wireguard").contains("pc-wg0"));

    Files.writeString(
        laptop.hostPath("/root/vpn.conf"),
        cluster.pcctl("stack", "exec", "wireguard", "server", "client", "add", "laptop"));
    laptop.load(
        ImageStore.of(LabHome.fromEnvironment(), System.out::println)
            .archive("linuxserver/wireguard"));
    laptop.shell(
        """
        docker run -d --name vpn --network host --cap-add NET_ADMIN -v /root/vpn.conf:/vpn.conf \
          linuxserver/wireguard:1.0.20210914 sleep 10000
        docker exec vpn wg-quick up /vpn.conf > /root/vpn.log 2>&1
        """);
    String request =
        "--resolve private.lab.test:8443:" + TUNNEL_ADDRESS + " https://private.lab.test:8443/";
    await("the app to respond through the tunnel", () -> curl(request).equals("private"));

    // Fewer containers make the following reboots faster.
    for (String stack : List.of("wireguard", "private", "core")) {
      cluster.pcctl("stack", "rm", stack, "--yes");
    }
  }

  @Test
  @Order(7)
  void stopsContainersBeforeSharedVolumeAtReboot() {
    String writer = startWriter();
    awaitWrites(writer);

    assertEquals(SystemState.RUNNING, vm.reboot());

    List<String> log = logOf(writer);
    assertTrue(log.getLast().startsWith("stopping-"), log::toString);
    assertTrue(log.stream().allMatch(line -> line.matches("[a-z0-9-]+")), log::toString);
    assertRecovered(writer, log);
  }

  @Test
  @Order(8)
  void keepsSyncedWritesAfterPowerCut() {
    String writer = startWriter();
    List<String> acknowledged = awaitWrites(writer);
    vm.shell("echo lost > /root/unsynced");

    lab.kill(List.of(vm.name()));
    assertFalse(vm.isRunning());
    lab.boot(vm.name(), BrickDiskState.ATTACHED);

    assertNotEquals("lost", vm.run("cat", "/root/unsynced").text());
    assertRecovered(writer, acknowledged);
  }

  @Test
  @Order(9)
  void reportsClockThatIsWrongAtBootAndRecoversOnceItIsSet() {
    Instant lastMonth = Instant.now().minus(Duration.ofDays(30));
    vm.output("hwclock", "--set", "--utc", "--date", "@" + lastMonth.getEpochSecond());

    vm.reboot();

    assertTrue(
        Long.parseLong(vm.output("date", "+%s"))
            < lastMonth.plus(Duration.ofDays(1)).getEpochSecond());
    awaitFinding(FindingCode.CLOCK_SKEW);
    vm.output("date", "--set", Instant.now().toString());
    awaitHealthy();
    awaitRoutingMesh();
  }

  @Test
  @Order(10)
  void runsCommandsWhileDisconnected() {
    lab.disconnect(vm.name());
    try {
      assertFalse(vm.run("ping", "-c1", "-W3", laptop.address()).ok());
      assertEquals(42, vm.run("sh", "-c", "exit 42").exitCode());
      assertEquals("it's $HOME", vm.output("echo", "it's $HOME"));
    } finally {
      lab.reconnect(vm.name());
    }
    await("the VM to reach the network", () -> vm.run("ping", "-c1", laptop.address()).ok());
  }

  private void deploy(String stack, String compose) {
    String script = "printf '%s' \"$2\" > /root/$1.yml";
    cluster.first().output("sh", "-c", script, "sh", stack, compose);
    cluster.pcctl("stack", "deploy", "/root/" + stack + ".yml", "--yes");
  }

  private String container(String service) {
    String[] list = {"docker", "ps", "-q", "-f", "label=com.docker.swarm.service.name=" + service};
    await("a container of " + service, () -> !vm.output(list).isEmpty());
    return vm.output(list);
  }

  private String lan() {
    return vm.address().replaceFirst("[0-9]+$", "0/24");
  }

  private void runDocumentedUfwRules(String document) {
    List<String> rules =
        HostFiles.read(Checkout.file(document))
            .orElseThrow()
            .lines()
            .map(String::strip)
            .filter(line -> line.startsWith("sudo ufw "))
            .map(line -> line.substring("sudo ".length()).replace("192.168.1.0/24", lan()))
            .toList();
    assertFalse(rules.isEmpty(), document);
    rules.forEach(vm::shell);
  }

  private String doctor() {
    return cluster.first().runWithin(TIMEOUT, "pcctl", "cluster", "doctor").out();
  }

  private String curl(String arguments) {
    return laptop.run(("curl -ks -m10 " + arguments).split(" ")).text();
  }

  private void awaitRoutingMesh() {
    await("the task on the VM to answer", () -> curl(vm.address() + ":8081").equals("near"));
    await("the task on pi1 to answer", () -> curl(vm.address() + ":8082").equals("far"));
  }

  private void awaitFinding(FindingCode code) {
    await(
        "the finding " + code,
        () ->
            HealthProbe.run(cluster.first()).problems().stream()
                .anyMatch(finding -> finding.code() == code));
  }

  /** Returns the ID of the writer's container, which is also its host name. */
  private String startWriter() {
    cluster.first().output("mkdir", "-p", "/opt/docker/writer");
    deploy("files", WRITER);
    return container("files_writer");
  }

  private List<String> awaitWrites(String writer) {
    await("five writes", () -> logOf(writer).size() >= 5);
    return logOf(writer);
  }

  /** Reads the journal, because Swarm can remove the container when its node returns. */
  private List<String> logOf(String writer) {
    return vm.output("journalctl", "-q", "-o", "cat", "CONTAINER_ID=" + writer).lines().toList();
  }

  private void assertRecovered(String oldWriter, List<String> acknowledged) {
    String writer = container("files_writer");
    assertNotEquals(oldWriter, writer);
    assertStored(awaitWrites(writer));
    awaitHealthy();
    assertStored(acknowledged);
    awaitRoutingMesh();
  }

  private void assertStored(List<String> files) {
    for (RealNode node : List.of(cluster.first(), vm)) {
      String contents = node.shell("cd /opt/docker/writer && cat " + String.join(" ", files));
      assertEquals(files, contents.lines().toList(), node.toString());
    }
  }

  private static void await(String description, BooleanSupplier condition) {
    Await.until(TIMEOUT, Duration.ofSeconds(3), description, condition);
  }
}
