package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Tests who can reach the internal entry point, with a real Traefik. */
@RealNodes(value = 1, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InternalIngressOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String VPN = "10.12.0.1";
  private static final String WIKI = "wiki.lab.test";
  private static final String BLOG = "blog.lab.test";
  private static final String DASHBOARD = "admin.lab.test";

  /** The status that curl prints if there is no response. */
  private static final String UNREACHABLE = "000";

  /** Its router names no entry point. */
  private static final String BLOG_FILE =
      """
      services:
        web:
          image: %s
          networks: [proxy_traefik]
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.routers.blog.rule: Host(`%s`)
              traefik.http.services.blog.loadbalancer.server.port: "9898"
      networks: {proxy_traefik: {external: true}}
      """
          .formatted(LabIngress.PODINFO, BLOG);

  private CatalogueCluster cluster;
  private RealNode pi1;
  private RealNode laptop;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = CatalogueCluster.bootstrap(lab);
    pi1 = cluster.first();
    laptop = lab.node("laptop");
    cluster.load("traefik", "stefanprodan/podinfo");
    cluster.deploy("core", "DOMAIN=lab.test", "DASHBOARD_AUTH=me:$2y$05$" + "a".repeat(53));
    pi1.shell("cat > /root/blog.yml <<'END'\n" + BLOG_FILE + "END");
    cluster.deploy("/root/blog.yml");
    pi1.shell(
        "pcctl cluster show --output yaml | sed '/^ingress:/,$d; /^firewall:/d' > /root/base.yml");
  }

  private CommandResult apply(String yaml) {
    pi1.shell("cat /root/base.yml - > /root/cluster.yml <<'END'\n" + yaml + "\nEND");
    return RetryingCli.run(
        pi1, "pcctl", "cluster", "apply", "--file", "/root/cluster.yml", "--yes");
  }

  private static void assertOk(CommandResult result) {
    assertTrue(result.ok(), result.toString());
  }

  private static String status(
      RealNode client, String host, String address, int port, String... options) {
    String curl =
        "curl -sk -m 3 -o /dev/null -w '%%{http_code}' %s --resolve %s:%d:%s https://%2$s:%3$d/"
            .formatted(String.join(" ", options), host, port, address);
    return client.run("sh", "-c", curl).out();
  }

  private static void await(String status, RealNode client, String host, String address, int port) {
    Await.until(
        TIMEOUT,
        Duration.ofSeconds(1),
        "%s to get %s for %s at %s:%d".formatted(client, status, host, address, port),
        () -> status(client, host, address, port).equals(status));
  }

  private void awaitStatus(String description, Predicate<String> condition) {
    Await.until(
        TIMEOUT,
        Duration.ofSeconds(1),
        description,
        () -> condition.test(pi1.run("pcctl", "cluster", "status").out()));
  }

  private void addVpnAddress() {
    pi1.shell(
        "ip link add vpn0 type bridge && ip address add "
            + VPN
            + "/24 dev vpn0 && ip link set vpn0 up");
  }

  /** Port 8080 shows that the route works. */
  private void assertContainerPortIsFiltered() {
    String container =
        pi1.shell(
                "id=$(docker ps -q --no-trunc -f label=org.personalcontainers.ingress=true);"
                    + " docker network inspect docker_gwbridge -f \"{{(index .Containers \\\"$id\\\").IPv4Address}}\"")
            .strip()
            .replaceFirst("/.*", "");
    pi1.shell("iptables -I FORWARD -j ACCEPT");
    laptop.output("ip", "route", "replace", container, "via", pi1.address());
    laptop.output("curl", "-fsS", "-m10", "http://" + container + ":8080/ping");
    assertEquals(UNREACHABLE, status(laptop, WIKI, container, 8443));
  }

  @Test
  @Order(1)
  void listensWhenAddressAppears() {
    await("401", laptop, DASHBOARD, pi1.address(), 443);
    assertOk(apply("ingress: {internal: {address: " + VPN + "}}"));
    String warning = "reachable ingress node has the address " + VPN;
    awaitStatus(warning, text -> text.contains(warning));
    String output =
        cluster.pcctl(
            "app",
            "deploy",
            LabIngress.PODINFO,
            "--name=wiki",
            "--port=9898",
            "--health=/healthz",
            "--internal",
            "--domain=" + WIKI);
    assertTrue(output.contains("https://" + WIKI + ":8443"), output);

    addVpnAddress();
    await("200", pi1, WIKI, VPN, 8443);
    await("401", pi1, DASHBOARD, VPN, 8443);
    awaitStatus("the warning to disappear", text -> !text.contains(warning));
  }

  @Test
  @Order(2)
  void separatesPublicAndInternalNames() {
    assertEquals("200", status(laptop, BLOG, pi1.address(), 443));
    assertEquals("404", status(laptop, WIKI, pi1.address(), 443));
    assertEquals("404", status(laptop, BLOG, pi1.address(), 443, "-H 'Host: " + WIKI + ":8443'"));
    assertEquals("404", status(laptop, DASHBOARD, pi1.address(), 443));
    assertEquals("404", status(pi1, BLOG, VPN, 8443));
    String http = laptop.output("curl", "-si", "-H", "Host: " + WIKI, "http://" + pi1.address());
    assertTrue(http.contains("Location: https://" + WIKI + "/"), http);
  }

  @Test
  @Order(3)
  void isUnreachableOnOtherAddresses() {
    assertEquals(UNREACHABLE, status(laptop, WIKI, pi1.address(), 8443));
    assertEquals(UNREACHABLE, status(pi1, WIKI, "127.0.0.1", 8443));

    laptop.output("ip", "route", "replace", VPN, "via", pi1.address());
    assertEquals("200", status(laptop, BLOG, VPN, 443));
    assertEquals(UNREACHABLE, status(laptop, WIKI, VPN, 8443));
    assertContainerPortIsFiltered();
  }

  @Test
  @Order(4)
  void rollsBackUnhealthyUpdate() {
    CommandResult result =
        pi1.runWithin(TIMEOUT, "pcctl", "app", "update", "wiki", "--health=/status/500");
    assertTrue(result.err().contains("returns 503"), result.toString());
    await("200", pi1, WIKI, VPN, 8443);
  }

  @Test
  @Order(5)
  void keepsAppInternalIfOptionIsOmitted() {
    CommandResult result =
        pi1.run(
            "pcctl",
            "app",
            "deploy",
            LabIngress.PODINFO,
            "--name=wiki",
            "--domain=" + WIKI,
            "--yes");
    assertTrue(result.err().contains("--internal is missing"), result.toString());
    String file = cluster.pcctl("app", "update", "wiki", "--replicas=2", "--show");
    assertTrue(file.contains("entrypoints: internal"), file);
    file = cluster.pcctl("app", "update", "wiki", "--public", "--show");
    assertTrue(file.contains("entrypoints: websecure"), file);
  }

  @Test
  @Order(6)
  void servesOnlyLanAfterRebootWithoutFirewall() {
    String lan = pi1.address().replaceFirst("[0-9]+$", "0/24");
    assertOk(apply("firewall: false\ningress: {internal: {address: " + lan + ", port: 9443}}"));
    await("200", laptop, WIKI, pi1.address(), 9443);
    assertEquals(UNREACHABLE, status(pi1, WIKI, VPN, 8443));

    cluster.lab().kill(List.of(pi1.name()));
    cluster.lab().boot(pi1.name(), BrickDiskState.ATTACHED);
    addVpnAddress();
    await("200", laptop, WIKI, pi1.address(), 9443);
    await("200", laptop, BLOG, VPN, 443);
    assertEquals("404", status(laptop, WIKI, pi1.address(), 443));
    assertEquals(UNREACHABLE, status(laptop, WIKI, VPN, 9443));
    assertEquals(UNREACHABLE, status(laptop, WIKI, pi1.address(), 8443));
    assertEquals(UNREACHABLE, status(pi1, WIKI, "127.0.0.1", 9443));
    assertContainerPortIsFiltered();
  }

  /** A router or a cloud provider can forward public traffic to the private address. */
  @Test
  @Order(7)
  void rejectsClientWithPublicAddress() {
    String client = "203.0.113.7";
    laptop.output("ip", "address", "add", client, "dev", "eth0");
    pi1.output("ip", "route", "add", client, "via", laptop.address());
    assertEquals("200", status(laptop, BLOG, pi1.address(), 443, "--interface", client));
    assertEquals(UNREACHABLE, status(laptop, WIKI, pi1.address(), 9443, "--interface", client));
  }

  @Test
  @Order(8)
  void servesLoopbackOnlyWhileAgentRuns() {
    assertOk(apply("ingress: {internal: {address: 127.0.0.1}}"));
    await("200", pi1, WIKI, "127.0.0.1", 8443);
    assertEquals(UNREACHABLE, status(laptop, WIKI, pi1.address(), 8443));

    pi1.output("systemctl", "stop", "personal-containers-agent");
    assertEquals("", pi1.output("ss", "-Hltn", "sport = 8443").strip());
    pi1.outputWithin(TIMEOUT, "systemctl", "start", "personal-containers-agent");
    await("200", pi1, WIKI, "127.0.0.1", 8443);
  }

  @Test
  @Order(9)
  void removalMakesOnlyAdminToolsPublic() {
    CommandResult result = apply("");
    assertTrue(
        (result.out() + result.err()).contains("no internal entry point"), result.toString());
    await("401", laptop, DASHBOARD, pi1.address(), 443);
    await(UNREACHABLE, pi1, WIKI, "127.0.0.1", 8443);
    assertEquals("404", status(laptop, WIKI, pi1.address(), 443));
  }
}
