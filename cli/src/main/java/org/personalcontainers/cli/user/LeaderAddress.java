package org.personalcontainers.cli.user;

import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;

/** The node name and URL of the leader, for the commands that a new credential is used with. */
record LeaderAddress(String node, String url) {
  private static final LeaderAddress UNKNOWN = new LeaderAddress("MANAGER", "https://MANAGER:7670");

  /** Returns placeholders on failure, because an error must not hide a secret shown only once. */
  static LeaderAddress of(ApiClient client) {
    try {
      ClusterStatus status = client.send(MonitoringApi.GET_STATUS);
      return status.nodes().stream()
          .filter(node -> status.leader().filter(node.name()::equals).isPresent())
          .flatMap(node ->
              node.address().stream()
                  .map(ip -> new LeaderAddress(node.name().value(), ClusterContext.urlOf(ip))))
          .findFirst()
          .orElse(UNKNOWN);
    } catch (CliException unavailable) {
      return UNKNOWN;
    }
  }
}
