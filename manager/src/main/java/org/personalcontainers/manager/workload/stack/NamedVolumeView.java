package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.VolumeList.NamedState;
import org.personalcontainers.core.api.VolumeList.NamedVolume;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.manager.control.request.ApiContext;

/** Lists the named volumes that the nodes report, and those recorded for unreachable nodes. */
public record NamedVolumeView(ApiContext context) {
  public List<NamedVolume> all(PlanningInput input) {
    SortedMap<NodeName, DockerVolumes> reported = context.dockerVolumes(input, true);
    List<VolumePins.Pin> pins = new VolumePins(context.cluster().documents()).all();
    List<NamedVolume> volumes = new ArrayList<>();
    reported.forEach(
        (node, found) ->
            found.volumes().forEach(volume -> volumes.add(describe(node, volume, pins))));
    for (VolumePins.Pin pin : pins) {
      if (!reported.containsKey(pin.node()) && input.spec().nodes().containsKey(pin.node())) {
        volumes.add(
            new NamedVolume(
                pin.volume(),
                pin.node(),
                Optional.of(pin.stack().value()),
                Optional.empty(),
                NamedState.UNREACHABLE));
      }
    }
    volumes.sort(Comparator.comparing(NamedVolume::name).thenComparing(NamedVolume::node));
    return volumes;
  }

  /** A volume that was created outside of a stack has no stack label. */
  private static NamedVolume describe(
      NodeName node, DockerVolumes.Volume volume, List<VolumePins.Pin> pins) {
    return new NamedVolume(
        volume.name(),
        node,
        volume
            .stack()
            .or(
                () ->
                    pins.stream()
                        .filter(
                            pin -> pin.volume().equals(volume.name()) && pin.node().equals(node))
                        .map(pin -> pin.stack().value())
                        .findFirst()),
        volume.sizeBytes(),
        volume.inUse() ? NamedState.IN_USE : NamedState.UNUSED);
  }
}
