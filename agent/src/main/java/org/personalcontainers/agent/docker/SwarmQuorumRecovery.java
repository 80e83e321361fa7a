package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.value.IpAddress;

/**
 * Forces a new cluster on a swarm manager, but only while Docker reports that there is no leader.
 */
record SwarmQuorumRecovery(DockerApiClient api) {
  private static final String NO_LEADER = "does not have a leader";

  DaemonResult force(String listenAddress, IpAddress advertise) {
    ObjectNode request =
        JsonNodeFactory.instance
            .objectNode()
            .put("ListenAddr", listenAddress)
            .put("AdvertiseAddr", advertise.value())
            .put("ForceNewCluster", true);
    DockerApiResponse swarm = api.get("/swarm");
    return DockerResults.from(
        swarm instanceof DockerApiResponse.Failed(_, String message) && message.contains(NO_LEADER)
            ? api.post("/swarm/init", request)
            : swarm);
  }
}
