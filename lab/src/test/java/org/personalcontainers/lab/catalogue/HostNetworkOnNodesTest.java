package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Serves Syncthing, which is on the host's network as its makers recommend, over HTTPS. */
@RealNodes(3)
class HostNetworkOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String IMAGE = "syncthing/syncthing:2.0.15";
  private static final String HOST = "sync.lab.test";
  private static final String COMPOSE =
      """
      services:
        syncthing:
          image: %s
          environment: [PUID=1000, PGID=1000, HOME=/var/syncthing]
          volumes: ["data:/var/syncthing"]
          network_mode: host
          restart: unless-stopped
      volumes:
        data: {x-size: 256M}
      """
          .formatted(IMAGE);

  @Test
  void answersAtItsDomainBeforeAndAfterPowerCut(RealLab lab) {
    CatalogueCluster cluster = CatalogueCluster.withTraefik(lab);
    cluster.load(IMAGE);
    new LabStack(lab, "sync").deploy(COMPOSE, "--domain=" + HOST + "=syncthing:8384");
    RealNode holder =
        new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("sync_data")).getFirst();
    String before = awaitDeviceId(cluster);
    holder.output("sync");

    lab.kill(List.of(holder.name()));

    assertTrue(before.length() > 50, before);
    assertEquals(before, awaitDeviceId(cluster));
  }

  /** Returns the identity of Syncthing, once the ingress of each running node reaches it. */
  private static String awaitDeviceId(CatalogueCluster cluster) {
    List<RealNode> nodes = LabStack.runningNodes(cluster.lab());
    for (RealNode node : nodes) {
      Await.until(TIMEOUT, node + " to serve " + HOST, () -> cluster.curl(node, HOST, "/").ok());
    }
    return cluster
        .curl(nodes.getFirst(), HOST, "/", "-o/dev/null", "-w%header{x-syncthing-id}")
        .out();
  }
}
