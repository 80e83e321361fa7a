package org.personalcontainers.manager.monitoring.status;

import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.api.cluster.NetworkList;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.value.NetworkName;

/** Builds the API representation of the networks. */
public record NetworkView(PlanningInput input) {
  public NetworkList all() {
    return new NetworkList(input.spec().networks().values().stream().map(this::network).toList());
  }

  private NetworkList.Network network(NetworkSpec network) {
    return switch (network) {
      case NetworkSpec.Overlay overlay ->
          new NetworkList.Network(
              overlay.name(),
              NetworkList.Driver.OVERLAY,
              overlay.subnet(),
              state(overlay.name()),
              new TreeMap<>());
      case NetworkSpec.Macvlan macvlan ->
          new NetworkList.Network(
              macvlan.name(),
              NetworkList.Driver.MACVLAN,
              Optional.of(macvlan.subnet()),
              state(macvlan.name()),
              input.ledger().ranges(macvlan.name()));
    };
  }

  private NetworkList.State state(NetworkName name) {
    return input
        .swarm()
        .map(view ->
            view.cluster().networks().containsKey(name)
                ? NetworkList.State.CREATED
                : NetworkList.State.PENDING)
        .orElse(NetworkList.State.UNKNOWN);
  }
}
