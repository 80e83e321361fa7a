package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NetworkName;

/** Creates Docker networks. An existing network is never modified. */
public record DockerNetworkOperations(
    DockerApiClient api, Supplier<Fact<SwarmStatus>> cluster, UnderlayInterface underlay) {
  public DaemonResult createRange(MacvlanNodeConfig range) {
    return api.getAndApply(
        "/networks",
        existing ->
            DockerNetworkMapper.hasName(existing, range.name())
                ? compare(range, DockerNetworkMapper.ranges(existing).get(range.name()))
                : DockerResults.from(
                    api.post("/networks/create", DockerNetworkMapper.createRequest(range))));
  }

  private static DaemonResult compare(
      MacvlanNodeConfig desired, @Nullable MacvlanNodeConfig existing) {
    return desired.equals(existing) ? new DaemonResult.Done() : nameConflict(desired.name());
  }

  /**
   * Reads the whole swarm first, because swarm networks appear to be missing while there is no
   * leader.
   */
  public DaemonResult create(SwarmNetwork network) {
    return switch (cluster.get()) {
      case Fact.Known<SwarmStatus>(SwarmStatus status)
          when DockerNetworkMapper.satisfies(status.networks(), network) ->
          new DaemonResult.Done();
      case Fact.Known<SwarmStatus> known -> createNow(network);
      case Fact.Unknown<SwarmStatus>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  /** Requires the MTU, because it cannot be changed after the network is created. */
  private DaemonResult createNow(SwarmNetwork network) {
    return switch (underlay.mtu()) {
      case Fact.Known<Integer>(Integer mtu) -> createNow(network, mtu);
      case Fact.Unknown<Integer>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private DaemonResult createNow(SwarmNetwork network, int mtu) {
    DockerApiResponse response =
        api.post("/networks/create", DockerNetworkMapper.createRequest(network, mtu));
    return response instanceof DockerApiResponse.Failed(int status, String message) && status == 409
        ? api.getAndApply("/networks", existing -> compare(network, existing))
        : DockerResults.from(response);
  }

  private static DaemonResult compare(SwarmNetwork desired, JsonNode existing) {
    if (DockerNetworkMapper.isBeingCreated(existing, desired.name())) {
      return new DaemonResult.Busy(
          "the swarm is still creating network %s; if it never finishes, run: docker network rm %s"
              .formatted(desired.name(), desired.name()));
    }
    return DockerNetworkMapper.satisfies(DockerNetworkMapper.swarmNetworks(existing), desired)
        ? new DaemonResult.Done()
        : nameConflict(desired.name());
  }

  private static DaemonResult nameConflict(NetworkName name) {
    return new DaemonResult.Rejected("network " + name + " already exists with different settings");
  }
}
