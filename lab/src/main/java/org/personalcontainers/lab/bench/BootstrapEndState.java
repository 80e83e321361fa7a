package org.personalcontainers.lab.bench;

import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * The state that both bootstrap methods must reach. A run that does not reach it is not counted.
 */
final class BootstrapEndState {
  private static final String NODE_CHECKS =
      """
      set -eu
      grep -q 'pi3$' /etc/hosts
      nft list table inet personal_containers > /dev/null
      systemctl -q is-enabled opt-docker.mount glusterd.service
      systemctl show -P KillMode glusterd.service | grep -qx process
      systemctl show -P Environment glusterd.service | grep -q max-port=24135
      findmnt -n -t fuse.glusterfs /opt/docker > /dev/null
      tries=0
      until [ "$(stat -c %a /opt/docker/private)" = 2770 ]; do
          # Another node can see the initial mode for about a second.
          tries=$((tries + 1))
          [ $tries -lt 20 ]
          sleep 0.1
      done
      docker network inspect lan-range > /dev/null
      """;

  private static final String MANAGER_CHECKS =
      """
      set -eu
      [ "$(docker node ls --format '{{.ManagerStatus}}' | grep -cE 'Leader|Reachable')" = 3 ]
      [ "$(docker node inspect pi2 --format '{{.Spec.Labels.media}}')" = true ]
      docker info | grep -q 'Heartbeat Period: 2 seconds'
      docker network inspect proxy_traefik --format '{{.Driver}} {{.Attachable}}' | grep -qx 'overlay true'
      docker network inspect lan --format '{{.Driver}} {{.Scope}}' | grep -qx 'macvlan swarm'
      tries=0
      until [ "$(gluster volume status docker | grep -c '^Brick .* Y ')" = 3 ]; do
          # Gluster rejects concurrent queries, and the agents poll it constantly.
          tries=$((tries + 1))
          [ $tries -lt 20 ]
          sleep 0.2
      done
      gluster volume get docker network.ping-timeout | grep -q ' 5 '
      test -e /var/lib/glusterd/secure-access
      [ "$(grep -cE '^(client|server).ssl=on$' /var/lib/glusterd/vols/docker/info)" = 2 ]
      """;

  private BootstrapEndState() {}

  static void verify(BootstrapMethod method, RealLab lab) {
    lab.nodes().forEach(node -> runCheck(method, node, NODE_CHECKS));
    lab.nodes().forEach(node -> runCheck(method, node, MANAGER_CHECKS));
    lab.nodes().forEach(node -> runCheck(method, node, method.extraCheck()));
  }

  private static void runCheck(BootstrapMethod method, RealNode node, String script) {
    CommandResult output = node.run("sh", "-xc", script);
    if (!output.ok()) {
      throw new LabException(
          method.name()
              + " did not complete the setup of "
              + node
              + "; failed check: "
              + lastLine(output.err()));
    }
  }

  private static String lastLine(String text) {
    return text.strip().lines().reduce("", (before, line) -> line);
  }
}
