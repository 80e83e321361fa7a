package org.personalcontainers.cli.install;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;

/** The cluster that new nodes join. */
sealed interface ExistingCluster {
  Duration KEY_TTL = Duration.ofHours(24);

  ClusterName name();

  NodeList nodes();

  JoinKeyList.Created createKey(Optional<Integer> uses);

  /** Returns the command line with which the user runs pcctl against this cluster. */
  String command(String pcctl);

  /** Returns a join.yml with a new key, so that the nodes are admitted automatically. */
  default String createJoinFile(Optional<Integer> uses) {
    List<IpAddress> managers =
        nodes().nodes().stream()
            .filter(node -> node.role().orElse(SwarmRole.MANAGER) == SwarmRole.MANAGER)
            .flatMap(node -> node.address().stream())
            .toList();
    return InstallFiles.joinFile(name(), createKey(uses).key(), managers);
  }

  /** The cluster of the local manager or of the context. */
  record ThroughApi(ClusterName name, ApiClient client) implements ExistingCluster {
    @Override
    public NodeList nodes() {
      return client.send(ClusterApi.LIST_NODES);
    }

    @Override
    public JoinKeyList.Created createKey(Optional<Integer> uses) {
      return client.send(
          ClusterApi.CREATE_JOIN_KEY.call(
              new JoinKeyList.CreateRequest(Optional.of(KEY_TTL.toSeconds()), uses)));
    }

    @Override
    public String command(String pcctl) {
      return client.withContext(pcctl);
    }
  }

  /** The cluster of a manager node that is reachable over SSH. */
  record ThroughSsh(ClusterName name, InstallHost host) implements ExistingCluster {
    @Override
    public NodeList nodes() {
      return host.pcctl("node ls", NodeList.class);
    }

    @Override
    public JoinKeyList.Created createKey(Optional<Integer> uses) {
      String limits = KEY_TTL.toHours() + "h" + uses.map(count -> " --uses " + count).orElse("");
      return host.pcctl("cluster key --ttl " + limits, JoinKeyList.Created.class);
    }

    @Override
    public String command(String pcctl) {
      return host.loginCommand() + " -t " + pcctl;
    }
  }
}
