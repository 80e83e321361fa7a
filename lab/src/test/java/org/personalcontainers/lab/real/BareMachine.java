package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;

/** Turns a lab machine into a fresh Debian system. */
public final class BareMachine {
  private BareMachine() {}

  /** Removes Docker, GlusterFS and Java. */
  public static void removePrerequisites(RealNode node) {
    node.outputWithin(
        Duration.ofMinutes(10),
        "sh",
        "-c",
        """
        systemctl stop docker.socket docker containerd glusterd
        DEBIAN_FRONTEND=noninteractive apt-get -q -y --purge --autoremove remove docker.io docker-cli \
          containerd runc glusterfs-server glusterfs-client glusterfs-common nftables iptables \
          openjdk-25-jre-headless
        """);
    assertEquals(
        "", node.shell("for p in dockerd glusterd java nft; do command -v $p; done; true"));
  }
}
