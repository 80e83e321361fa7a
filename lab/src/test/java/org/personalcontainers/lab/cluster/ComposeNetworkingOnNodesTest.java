package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Deploys compose files with Docker's default networking, whether or not the kernel has IPVS. */
@RealNodes(2)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeNetworkingOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final String SHOP =
      """
      services:
        web:
          image: lab/busybox:1
          command: [/usr/bin/busybox, httpd, -f, -p, '80', -h, /etc]
          hostname: HOSTNAME
          ports: ['8080:80']
          stop_grace_period: 1s
          deploy: {placement: {constraints: [node.hostname == pi1]}}
        db:
          image: postgres:17
          volumes: [data:/var/lib/postgresql/data]
          deploy: {placement: {constraints: [node.hostname == pi2]}}
      volumes: {data: {}}
      """;

  /** Without TLS, PostgreSQL answers this SSLRequest message with "N". */
  private static final String ASK_DATABASE =
      "{ printf '\\0\\0\\0\\10\\4\\322\\26\\57'; sleep 1; }"
          + " | docker exec -i $(docker ps -q -f name=shop_web) /usr/bin/busybox nc -w 3 db 5432";

  private static final String NETWORKS =
      """
      services:
        app:
          image: lab/busybox:1
          command: [/usr/bin/busybox, sleep, 1d]
          hostname: HOSTNAME
          networks: [default, own]
          stop_grace_period: 1s
          deploy: {placement: {constraints: [node.hostname == pi1]}}
      networks:
        own: {driver_opts: {com.docker.network.driver.mtu: '1300'}}
      """;

  private RealLab cluster;
  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    pi1 = lab.node("pi1");
    Path image = ImageStore.of(LabHome.fromEnvironment(), System.out::println).archive("postgres");
    lab.node("pi2").load(image);
    pi1.shell(StacksOnNodesTest.IMPORT_IMAGE);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
  }

  private String deploy(String stack, String file, String hostname, String option) {
    String script =
        "cat > /tmp/%s.yml <<'END'\n%sEND\npcctl stack deploy /tmp/%1$s.yml %s"
            .formatted(stack, file.replace("HOSTNAME", hostname), option);
    CommandResult result = RetryingCli.run(pi1, "sh", "-c", script);
    assertTrue(result.ok(), result::toString);
    return result.out() + result.err();
  }

  private void awaitOutput(RealNode node, String script, String expected) {
    Await.until(
        TIMEOUT,
        script + " to print " + expected,
        () -> node.run("sh", "-c", script).out().strip().equals(expected));
  }

  @Test
  void webServiceReachesDatabaseByNameAndAnswersOnPublishedPort() {
    boolean lacksIpvs = !pi1.run("test", "-e", "/proc/net/ip_vs").ok();
    String plan = deploy("shop", SHOP, "one", "--dry-run");
    assertEquals(lacksIpvs, plan.contains("endpoint_mode: dnsrr"), plan);
    String doctor = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "doctor").text();
    assertEquals(lacksIpvs, doctor.contains("The kernel has no IPVS"), doctor);

    String request = "curl -s -m 5 http://" + pi1.address() + ":8080/hostname";
    deploy("shop", SHOP, "one", "--yes");
    awaitOutput(pi1, ASK_DATABASE, "N");
    awaitOutput(cluster.node("pi2"), request, "one");

    deploy("shop", SHOP, "two", "--yes");
    awaitOutput(cluster.node("pi2"), request, "two");
  }

  @Test
  void newNetworksGetMtuOfLinkAndExistingOnesStayUnchanged() {
    String inspect = "docker network inspect -f '{{.Id}} {{.Options}}' mtu_default mtu_own";
    String mtu = pi1.output("cat", "/sys/class/net/eth0/mtu").strip();
    try {
      setLinkMtu("1400");
      deploy("mtu", NETWORKS, "one", "--yes");
      // Docker subtracts 50 bytes for VXLAN.
      awaitOutput(
          pi1,
          "docker exec $(docker ps -q -f name=mtu_app) /usr/bin/busybox ip link | grep -o 'mtu 1[23]..' | sort",
          "mtu 1250\nmtu 1350");
      String before = pi1.output("sh", "-c", inspect);

      setLinkMtu("1420");
      deploy("mtu", NETWORKS, "two", "--yes");
      assertEquals(before, pi1.output("sh", "-c", inspect));
    } finally {
      setLinkMtu(mtu);
    }
  }

  private void setLinkMtu(String mtu) {
    cluster.nodes().forEach(node -> node.output("ip", "link", "set", "eth0", "mtu", mtu));
  }
}
