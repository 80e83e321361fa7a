package org.personalcontainers.core.doctor;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.core.value.IpAddress;

/** The rules that a node with ufw needs. */
public final class UfwRules {
  /** The bridge through which swarm tasks reach their node. */
  public static final String BRIDGE = "docker_gwbridge";

  /**
   * The TCP ports for the web UI behind the ingress, metrics, ACME challenges and the login of
   * apps.
   */
  public static final List<Integer> CONTAINER_PORTS = List.of(7670, 7671, 7674, LoginRoute.PORT);

  private UfwRules() {}

  /**
   * Returns the commands that add the rules.
   *
   * @param nodes the addresses of the cluster's nodes; empty if they are not known yet
   */
  public static String remedy(Collection<IpAddress> nodes) {
    String ports = CONTAINER_PORTS.stream().map(String::valueOf).collect(joining(","));
    String containers =
        "To let containers reach their node, run: sudo ufw allow in on %s to any port %s proto tcp\n"
            .formatted(BRIDGE, ports);
    if (nodes.isEmpty()) {
      return containers + "For each other node, run: sudo ufw allow from ADDRESS";
    }
    return containers
        + "To allow the nodes, run: "
        + nodes.stream().map(node -> "sudo ufw allow from " + node).collect(joining(" && "));
  }
}
