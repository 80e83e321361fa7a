package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.storage.VolumeList.NamedState;
import org.personalcontainers.core.api.storage.VolumeList.NamedVolume;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.ApiContext;

/** Lists the block volumes, the volumes that the nodes report, and those of unreachable nodes. */
public record NamedVolumeView(ApiContext context) {
  public List<NamedVolume> all(PlanningInput input) {
    SortedMap<NodeName, DockerVolumes> reported = context.dockerVolumes(input, true);
    VolumePins records = new VolumePins(context.cluster().documents());
    List<VolumePins.Pin> pins = records.all();
    List<NamedVolume> volumes = new ArrayList<>(blockVolumes(input));
    // Docker keeps the volume that binds a block volume, also after that is deleted. It has no
    // data.
    reported.forEach((node, found) ->
        found.volumes().stream()
            .filter(
                volume -> volume.local() || !volume.name().endsWith(BlockVolumeName.DOCKER_SUFFIX))
            .forEach(volume -> volumes.add(describe(node, volume, pins))));
    for (VolumePins.Pin pin : pins) {
      if (!reported.containsKey(pin.node()) && input.spec().nodes().containsKey(pin.node())) {
        volumes.add(
            NamedVolume.local(
                pin.volume(),
                pin.node(),
                Optional.of(pin.stack().value()),
                Optional.empty(),
                NamedState.UNREACHABLE));
      }
    }
    Copies copies = Copies.of(input, VolumeSpec.DEFAULT_MOUNT);
    for (VolumePins.Entry entry : records.entries()) {
      if (entry.kind() == StorageKind.SHARED) {
        volumes.add(
            new NamedVolume(
                entry.volume(),
                entry.kind(),
                Optional.empty(),
                Optional.of(entry.stack().value()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                copies.configured(),
                copies.online(),
                NamedState.AVAILABLE,
                Optional.empty()));
      }
    }
    volumes.sort(
        Comparator.comparing(NamedVolume::name).thenComparing(volume -> volume.node().toString()));
    return volumes;
  }

  /** The copies of the volume at a mount point. An arbiter is not a copy. */
  private record Copies(int configured, int online) {
    static Copies of(PlanningInput input, HostPath mount) {
      Optional<VolumeSpec> spec =
          input.spec().storage().volumes().values().stream()
              .filter(volume -> volume.mount().equals(mount))
              .findFirst();
      return spec.flatMap(volume -> input.volume(volume.name()))
          .map(volume -> volume.bricks().subList(0, volume.bricks().size() - volume.arbiters()))
          .map(bricks ->
              new Copies(bricks.size(), (int) bricks.stream().filter(Brick::isOnline).count()))
          .orElse(new Copies(spec.map(VolumeSpec::replicas).orElse(1), 0));
    }
  }

  private List<NamedVolume> blockVolumes(PlanningInput input) {
    VerificationRecord verification =
        VerificationRecord.DOCUMENT.read(context.cluster().documents());
    BlockPlacement placement = new BlockPlacement(input);
    Copies copies = Copies.of(input, BlockVolumeName.STORE_MOUNT);
    List<NamedVolume> volumes = new ArrayList<>();
    for (var entry : input.ledger().blocks().volumes().entrySet()) {
      var name = entry.getKey();
      var record = entry.getValue();
      Optional<BlockStatus> status = record.holder().flatMap(placement::status);
      Optional<BlockStatus.Device> device =
          status
              .flatMap(known -> known.device(name))
              .filter(found -> found.state() == BlockStatus.State.MOUNTED);
      Optional<BlockPlacement.Claim> claim = Optional.ofNullable(placement.claims().get(name));
      NamedState needed =
          device.isPresent() && placement.belongsOn(name, record.node())
              ? NamedState.IN_USE
              : NamedState.ATTACHING;
      volumes.add(
          new NamedVolume(
              name.value(),
              StorageKind.BLOCK,
              record.holder(),
              Optional.of(record.stack().value()),
              device.map(BlockStatus.Device::sizeBytes),
              device.map(BlockStatus.Device::usedPercent),
              claim.map(found -> found.group().limitBytes().get(name)),
              copies.configured(),
              copies.online(),
              record.held() && status.isEmpty()
                  ? NamedState.UNREACHABLE
                  : claim.map(_ -> needed).orElse(NamedState.UNUSED),
              verification.difference(name)));
    }
    return volumes;
  }

  /** A volume that was created outside of a stack has no stack label. */
  private static NamedVolume describe(
      NodeName node, DockerVolumes.Volume volume, List<VolumePins.Pin> pins) {
    return NamedVolume.local(
        volume.name(),
        node,
        volume
            .stack()
            .or(() ->
                pins.stream()
                    .filter(pin -> pin.volume().equals(volume.name()) && pin.node().equals(node))
                    .map(pin -> pin.stack().value())
                    .findFirst()),
        volume.sizeBytes(),
        volume.inUse() ? NamedState.IN_USE : NamedState.UNUSED);
  }
}
