package org.personalcontainers.lab.sim.oracle;

import java.util.Optional;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** A difference between the spec and the actual state. */
public record Deviation(Subject subject, String description) {
  /** The resource that deviates. */
  public sealed interface Subject {
    record Host(NodeName node) implements Subject {}

    record Swarm() implements Subject {}

    /**
     * How the managers differ from the spec.
     *
     * @param desired the desired number of managers
     * @param missing the number of desired managers that are not managers
     * @param surplus the number of managers that should not be managers
     */
    record Managers(int desired, int missing, int surplus) implements Subject {}

    record Network(NetworkName name, Optional<NodeName> node) implements Subject {}

    record Volume(VolumeName name) implements Subject {}

    record Mount(VolumeName name, NodeName node) implements Subject {}
  }

  @Override
  public String toString() {
    return description;
  }
}
