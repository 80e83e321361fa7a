package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.IpAddress;

/**
 * What a deployment means for the user.
 *
 * @param urls the HTTPS addresses
 * @param ports the published ports, such as 53/udp
 * @param lanAddresses the services' own addresses; empty if there are none
 */
public record DeploymentSummary(
    List<String> urls,
    List<String> ports,
    Failover failover,
    Backup backup,
    Optional<List<IpAddress>> lanAddresses) {
  public DeploymentSummary {
    urls = List.copyOf(urls);
    ports = List.copyOf(ports);
    lanAddresses = lanAddresses.filter(all -> !all.isEmpty()).map(List::copyOf);
  }

  /** Whether the stack is set up to run again after the loss of any node, or why not. */
  public enum Failover {
    YES,
    TOO_FEW_NODES,
    LOCAL_DATA,
    CONSTRAINT,
    /** Fewer than two nodes have the devices of a service, or a cable to its LAN. */
    HARDWARE,
    /** It uses storage that the cluster does not manage. */
    UNKNOWN
  }

  /** How much of the stack's data the scheduled backups save. */
  public enum Backup {
    ALL,
    PART,
    /** No mount can be backed up. */
    NONE,
    /** Backups are not set up, or are paused. */
    OFF,
    NO_DATA
  }
}
