package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the packages on the architecture of a Raspberry Pi. */
@RealNodes(value = 1, vms = "pi1", architecture = "arm64")
class Arm64Test {
  private static final String STACK =
      """
      services:
        web:
          image: busybox:lab
          command: [sh, -c, "busybox uname -m > /tmp/index.html; exec httpd -f -h /tmp"]
          ports: [{target: 80, published: 8080, mode: ingress}]
      """;

  @Test
  void bootstrapsAndServesRequest(RealLab lab) {
    RealNode node = lab.node("pi1");
    BusyboxImage.createOn(node);
    CatalogueCluster cluster = CatalogueCluster.bootstrap(lab);

    node.output("sh", "-c", "printf '%s' \"$1\" > /root/web.yml", "sh", STACK);
    cluster.pcctl("stack", "deploy", "/root/web.yml", "--yes");

    String curl = "curl -sS --noproxy * --retry 20 --retry-all-errors --retry-delay 5 -m 10 ";
    assertEquals(
        "aarch64",
        HostCommand.of((curl + node.address() + ":8080").split(" "))
            .withTimeout(Duration.ofMinutes(6))
            .output());
  }
}
