package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;

/** Turns a lab machine into a fresh Debian system. */
public final class BareMachine {
  private BareMachine() {}

  /** Removes Docker, GlusterFS, Java and the build tools. */
  public static void removePrerequisites(RealNode node) {
    node.outputWithin(
        Duration.ofMinutes(10),
        "sh",
        "-c",
        """
        systemctl stop docker.socket docker containerd glusterd
        DEBIAN_FRONTEND=noninteractive apt-get -q -y --purge --autoremove remove docker.io docker-cli \
          containerd runc glusterfs-server glusterfs-client glusterfs-common nftables iptables \
          openjdk-25-jre-headless autoconf automake bison dpkg-dev flex gcc libtool make pkgconf \
          libacl1-dev libc6-dev libssl-dev libtirpc-dev liburcu-dev libxml2-dev uuid-dev zlib1g-dev
        """);
    assertEquals(
        "", node.shell("for p in dockerd glusterd java nft gcc; do command -v $p; done; true"));
  }
}
