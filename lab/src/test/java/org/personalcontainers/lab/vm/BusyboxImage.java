package org.personalcontainers.lab.vm;

import org.personalcontainers.lab.real.RealNode;

/** An image of the node's own BusyBox. It needs no download, and fits any CPU architecture. */
public final class BusyboxImage {
  static final String NAME = "busybox:lab";

  private static final String IMPORT =
      """
      cd "$(mktemp -d)"
      mkdir bin tmp
      cp /usr/bin/busybox bin
      for name in sh cat dd hostname httpd nslookup sleep wget; do ln -s busybox bin/$name; done
      tar -c . | docker import - "$1"
      sync
      """;

  private BusyboxImage() {}

  public static void createOn(RealNode node) {
    node.output("sh", "-ec", IMPORT, "sh", NAME);
  }
}
