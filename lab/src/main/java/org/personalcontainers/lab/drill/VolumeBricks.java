package org.personalcontainers.lab.drill;

import java.util.List;
import org.personalcontainers.lab.real.RealNode;

/** The bricks of the volume "docker", as Gluster reports them. */
record VolumeBricks(DrillContext context, RealNode via) {
  /** Returns each brick as {@code NODE:PATH}, followed by " (arbiter)" if it is one. */
  List<String> list() {
    return via.shell("gluster volume info docker | sed -n 's/^Brick[0-9][0-9]*: //p'")
        .lines()
        .toList();
  }

  /** Checks the writer's files in every full replica. */
  void verify(ChecksumWriter writer) {
    for (String brick : list()) {
      if (!brick.endsWith("(arbiter)")) {
        String[] parts = brick.split(":", 2);
        context.log(writer.verify(context.node(parts[0]), parts[1]));
      }
    }
  }
}
