package org.personalcontainers.lab.drill.node;

import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.security.SecurityDrill;

/**
 * Probes every port from an unauthenticated host, with and without the firewall, and floods one
 * manager node.
 */
public final class HostileNetworkDrill implements Drill {
  @Override
  public String name() {
    return "hostile";
  }

  @Override
  public String description() {
    return "probe every port from an unauthenticated host and flood a manager node";
  }

  @Override
  public void run(DrillContext context) {
    SecurityDrill.runOn(context.lab(), context::log);
    context.awaitHealthy(System.nanoTime(), "after the flood");
  }
}
