package org.personalcontainers.core.cert;

import java.util.SortedMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The ingress route to the web UI and the API of the managers.
 *
 * @param internal whether the route is on the internal entry point instead of the public one
 * @param managers their addresses; each certificate has the node's name as its DNS name
 * @param checkSeconds the interval of each ingress node's health checks
 * @param ca the cluster CA's certificate in PEM
 * @param client identifies the ingress to the managers, and grants no access
 */
public record UiRoute(
    DomainName host,
    boolean internal,
    SortedMap<NodeName, IpAddress> managers,
    int checkSeconds,
    String ca,
    TlsCertificate client) {
  /** A manager answers the ingress's own requests for this path without a rate limit. */
  public static final String HEALTH_PATH = "/favicon.svg";

  /** Keeps a client on one manager, because an exec session exists only there. */
  public static final String COOKIE = "__Host-pc-manager";

  public static final int MANAGER_PORT = 7670;
  public static final int HSTS_SECONDS = 15_552_000;

  /** The limits for each client address of the public entry point. */
  public static final int MAX_OPEN_REQUESTS = 32;

  public static final int REQUESTS_PER_SECOND = 20;
  public static final int REQUEST_BURST = 200;

  public UiRoute {
    managers = SortedCopies.copy(managers);
  }

  /** Returns the address and port of a manager's API. */
  public static String endpoint(IpAddress manager) {
    return (manager.isIpv4() ? manager.value() : "[" + manager + "]") + ":" + MANAGER_PORT;
  }

  /** Returns a hash of all components. The client's certificate identifies its key. */
  public ContentHash content() {
    String all =
        "%s %s %s %d %s%s".formatted(host, internal, managers, checkSeconds, ca, client.chain());
    return ContentHash.of(all);
  }
}
