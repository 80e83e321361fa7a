package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;

/** Tests what a cluster does by itself, on a single node. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnattendedNodeTest {
  private RealLab lab;
  private RealNode node;
  private MaintainedCluster cluster;
  private String registry;

  @BeforeAll
  void bootstrap(RealLab newLab) {
    lab = newLab;
    node = lab.node("pi1");
    cluster = new MaintainedCluster(lab);
    ServiceContainers.Service container = ServiceContainers.create(lab, "registry");
    container.start();
    registry = container.address() + ":5000";
    node.shell(
        "mkdir -p /etc/docker; echo '{\"insecure-registries\": [\"%s\"]}' > /etc/docker/daemon.json; systemctl restart docker"
            .formatted(registry));
    CatalogueCluster.bootstrap(lab);
    new RequestStream(lab).close();
  }

  @Test
  @Order(1)
  void dnsRecordsFollowThePublicAddress() throws IOException {
    KnotServer dns = KnotServer.start(lab, "192.0.2.1");
    dns.removeWildcard();
    dns.setAddress("adopted.lab.test", "192.0.2.2");
    dns.setAddress("cluster.lab.test", "192.0.2.3");
    AtomicInteger last = new AtomicInteger(1);
    List<String> updates = new CopyOnWriteArrayList<>();
    HttpServer web =
        HttpServer.create(new InetSocketAddress(node.address().replaceFirst("\\d+$", "1"), 0), 0);
    web.createContext(
        "/",
        exchange -> {
          Optional.ofNullable(exchange.getRequestURI().getQuery()).ifPresent(updates::add);
          HttpHandlers.of(
                  200,
                  Headers.of(),
                  "203.0.113."
                      + (exchange.getRequestURI().getPath().equals("/wrong") ? 99 : last.get()))
              .handle(exchange);
        });
    web.start();
    try {
      String url = "http:/" + web.getAddress();
      node.shell(
          "printf %s | pcctl secret set dns_key; printf '%s/?ip={address}' | pcctl secret set ddns_url"
              .formatted(KnotServer.SECRET, url));
      node.shell(
          """
          { pcctl cluster show --output yaml | sed '/^ingress:/,$d'; cat; } <<END | pcctl cluster apply --yes --file -
          ingress:
            domain: lab.test
            ui: public
            zones: {lab.test: {provider: rfc2136, server: %s, key: acme, secret: dns_key}}
            dynamic_dns: {adopt: [adopted.lab.test], url_secret: ddns_url, lookup: ["%2$s/wrong", "%2$s/a", "%2$s/b"]}
          END
          """
              .formatted(dns.address(), url));
      for (int round = 1; round <= 2; round++) {
        last.set(round);
        String address = "203.0.113." + round;
        Await.until(Duration.ofMinutes(2), "the update", () -> updates.contains("ip=" + address));
        cluster.pcctl("cluster dns");
        assertEquals(List.of(address), dns.addresses("web.lab.test"));
        assertEquals(List.of(address), dns.addresses("adopted.lab.test"));
      }
      assertEquals(2, updates.size());
      assertEquals(List.of("192.0.2.3"), dns.addresses("cluster.lab.test"));
      cluster.awaitFinding(FindingCode.DNS_RECORD_NOT_OWNED);
    } finally {
      node.shell(
          "pcctl cluster show --output yaml | sed '/^ingress:/,$d' | pcctl cluster apply --yes --file -");
      web.stop(0);
    }
  }

  /**
   * Returns the ID of a new image. A pushed one has no tag on the node, like those that swarm
   * pulls.
   */
  private String image(String tag, boolean pushed) {
    String name = registry + "/app:" + tag;
    String id =
        node.shell(
            "tar -c -C / usr/bin/busybox | docker import -c 'ENV TAG=%s' - %s"
                .formatted(tag, name));
    if (pushed) {
      node.shell(
          "docker push -q %s && digest=$(docker inspect -f '{{index .RepoDigests 0}}' %1$s) && docker rmi %1$s && docker pull -q $digest"
              .formatted(name));
    }
    return id;
  }

  private boolean exists(String image) {
    return node.run("docker", "image", "inspect", image).ok();
  }

  @Test
  @Order(2)
  void prunesOnlyImagesThatNoStackNeedsAndThatCanBePulledAgain() {
    String unused = image("unused", true);
    List<String> kept =
        List.of(image("previous", true), image("stopped", true), image("local", false));
    for (String tag : List.of("previous", "stopped")) {
      new LabStack(lab, "app")
          .deploy(
              "services: {app: {image: '%s/app:%s', stop_signal: SIGKILL, command: /usr/bin/busybox sleep 1d}}"
                  .formatted(registry, tag));
    }
    cluster.pcctl("stack stop app --yes");
    assertTrue(exists(unused));
    node.shell(
        "fallocate -l $(df -B1 --output=size,avail / | awk 'END { printf \"%.0f\", $2 - $1 / 5 }') /filler");
    try {
      Await.until(
          Duration.ofMinutes(2),
          Duration.ofSeconds(2),
          "the pruning",
          () ->
              cluster.read("/v1/events", EventList.class).orElseThrow().events().stream()
                  .anyMatch(event -> event.type() == EventType.IMAGES_PRUNED));
    } finally {
      node.shell("rm /filler");
    }
    assertFalse(exists(unused));
    assertEquals(kept, kept.stream().filter(this::exists).toList());
  }

  @Test
  @Order(3)
  void windowUpdatesTheOsAndRebootsButKeepsTheProduct() {
    node.shell(
        """
        set -e; mkdir -p /srv/apt/tree/DEBIAN; cd /srv/apt
        for package in runc-example=1 runc-example=2 pcctl=9; do
          printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: a\\nDescription: a\\n' ${package%=*} ${package#*=} > tree/DEBIAN/control
          dpkg-deb --build tree $package.deb
          cat tree/DEBIAN/control >> Packages
          printf 'Filename: %s\\nSize: %s\\nSHA256: %.64s\\n\\n' $package.deb $(stat -c %s $package.deb) "$(sha256sum $package.deb)" >> Packages
        done
        dpkg -i runc-example=1.deb
        rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] copy:/srv/apt /' > /etc/apt/sources.list
        apt-get -q update
        """);
    cluster.pcctl("cluster updates");
    assertEquals(
        1,
        cluster
            .read("/v1/maintenance", MaintenanceStatus.class)
            .orElseThrow()
            .updates()
            .firstEntry()
            .getValue()
            .packages());
    assertTrue(
        node.run("pcctl", "cluster", "reboot", "--dry-run", "--force")
            .err()
            .contains("all apps are down"));
    List<String> before = cluster.bootIds();
    cluster.pcctl("cluster window " + node.output("date", "+%H:%M") + " --yes");
    cluster.awaitEnd(Operation.State.SUCCEEDED);

    assertNotEquals(before, cluster.bootIds());
    assertEquals("2", node.shell("dpkg-query -W -f '${Version}' runc-example"));
    assertNotEquals("9", node.shell("dpkg-query -W -f '${Version}' pcctl"));
  }
}
