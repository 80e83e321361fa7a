package org.personalcontainers.lab.drill.bootstrap;

import java.util.List;
import java.util.TreeSet;
import org.personalcontainers.lab.real.RealNode;

/**
 * The cluster resources on a node, one per line, identified by values that change if a resource is
 * recreated.
 */
record NodeResourceSnapshot(RealNode node, List<String> lines) {
  private static final String SCRIPT =
      """
      cd /var/lib
      sed -n 's/^volume-id=/volume /p' glusterd/vols/docker/info 2> /dev/null
      sed -n 's/^UUID=/peer /p' glusterd/glusterd.info 2> /dev/null
      find /gluster/volumes -mindepth 2 -maxdepth 2 -type d -name 'brick.*' -exec stat -c '%n inode %i' {} + 2> /dev/null
      find /gluster/volumes -mindepth 3 -maxdepth 3 -path '*/brick.*' -not -name '.glusterfs*' -printf 'used %h\\n' 2> /dev/null | sort -u
      grep -o '"id":"[^"]*"' personal-containers/identity/membership.json 2> /dev/null
      docker info --format 'swarm {{.Swarm.Cluster.ID}}\nmember {{.Swarm.NodeID}}' 2> /dev/null | grep -v ' $'
      true\
      """;

  static NodeResourceSnapshot of(RealNode node) {
    return new NodeResourceSnapshot(node, node.shell(SCRIPT).lines().toList());
  }

  /** Returns the resources that have been removed or recreated since this snapshot. */
  List<String> lostSince() {
    TreeSet<String> lost = new TreeSet<>(lines);
    of(node).lines().forEach(lost::remove);
    return lost.stream().map(line -> node + ": " + line).toList();
  }

  /**
   * Counts the brick directories that contain files; more than one means that a brick was
   * recreated. A directory that Gluster marked for a volume that was never created contains none.
   */
  long bricks() {
    return lines.stream().filter(line -> line.startsWith("used /gluster/")).count();
  }
}
