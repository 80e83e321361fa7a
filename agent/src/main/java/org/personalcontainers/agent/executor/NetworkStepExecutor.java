package org.personalcontainers.agent.executor;

import static org.personalcontainers.agent.executor.StepResults.done;

import java.util.SortedMap;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NetworkName;

/**
 * Executes network steps. An existing network is never modified, because running containers are
 * attached to it.
 */
record NetworkStepExecutor(DockerDaemon docker) {
  private static final String CONFLICT_REMEDY =
      "check whether the network's subnet, IP range or parent interface conflicts with another"
          + " network (docker network ls, ip address)";

  StepResult createOverlay(SwarmStep.CreateOverlay step) {
    return SwarmStepExecutor.withSwarm(
        docker, step.swarm(), swarm -> create(step.network(), swarm));
  }

  StepResult createMacvlan(SwarmStep.CreateMacvlan step) {
    return SwarmStepExecutor.withSwarm(
        docker, step.swarm(), swarm -> create(step.network(), swarm));
  }

  private StepResult create(SwarmNetwork network, SwarmStatus swarm) {
    SwarmNetwork existing = swarm.networks().get(network.name());
    if (existing == null) {
      return StepResults.from(docker.create(network), CONFLICT_REMEDY);
    }
    return satisfies(existing, network) ? done() : conflict(network.name(), describe(existing));
  }

  /** If the spec has no subnet, any subnet that Docker chose is accepted. */
  private static boolean satisfies(SwarmNetwork existing, SwarmNetwork desired) {
    if (existing instanceof SwarmNetwork.Overlay actual
        && desired instanceof SwarmNetwork.Overlay overlay
        && overlay.subnet().isEmpty()) {
      return actual.attachable() == overlay.attachable()
          && actual.encrypted() == overlay.encrypted();
    }
    return existing.equals(desired);
  }

  StepResult createRange(SwarmStep.CreateMacvlanRange step) {
    MacvlanNodeConfig desired =
        new MacvlanNodeConfig(
            step.network(), step.subnet(), step.gateway(), step.parent(), step.range());
    return StepResults.ifKnown(docker.ranges(), ranges -> createRange(desired, ranges));
  }

  private StepResult createRange(
      MacvlanNodeConfig desired, SortedMap<NetworkName, MacvlanNodeConfig> ranges) {
    MacvlanNodeConfig existing = ranges.get(desired.name());
    if (existing == null) {
      return StepResults.from(docker.createRange(desired), CONFLICT_REMEDY);
    }
    return existing.equals(desired) ? done() : conflict(desired.name(), describe(existing));
  }

  private static StepResult conflict(NetworkName name, String settings) {
    return new StepResult.Blocked(
        "network " + name + " already exists with different settings: " + settings, remedy(name));
  }

  private static String remedy(NetworkName name) {
    return "change "
        + name
        + " in cluster.yml to match the existing network, or, once nothing uses it, run on this"
        + " node: docker network rm "
        + name;
  }

  private static String describe(SwarmNetwork network) {
    return switch (network) {
      case SwarmNetwork.Overlay overlay ->
          "driver overlay, subnet %s, attachable %s, encrypted %s"
              .formatted(
                  overlay.subnet().map(Object::toString).orElse("none"),
                  overlay.attachable(),
                  overlay.encrypted());
      case SwarmNetwork.Macvlan macvlan ->
          "driver macvlan, configured from " + macvlan.configuration();
    };
  }

  private static String describe(MacvlanNodeConfig network) {
    return "subnet %s, gateway %s, parent %s, IP range %s"
        .formatted(network.subnet(), network.gateway(), network.parent(), network.range());
  }
}
