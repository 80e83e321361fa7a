package org.personalcontainers.manager.monitoring.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.api.storage.VolumeStatusList.Health;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.operation.OperationView;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;
import org.personalcontainers.manager.monitoring.health.storage.VolumeHealthCheck;
import org.personalcontainers.manager.monitoring.status.VolumeListBuilder;

/** Builds the status of volumes from the same measurements as the findings. */
record VolumeStatusView(HealthInput input, HealthReport report, HealRateTracker rates) {
  VolumeStatusList all() {
    List<VolumeStatusList.Item> items = new ArrayList<>();
    for (VolumeList.Volume volume :
        new VolumeListBuilder(input.cluster(), report.findings()).all().volumes()) {
      VolumeState.all(input).stream()
          .filter(state -> state.name().equals(volume.name()))
          .forEach(state -> items.add(item(volume, state)));
    }
    return new VolumeStatusList(report.time(), items, Optional.empty(), List.of());
  }

  private VolumeStatusList.Item item(VolumeList.Volume volume, VolumeState state) {
    SortedMap<NodeName, VolumeStatusList.Capacity> disks = new TreeMap<>();
    for (VolumeList.Brick brick : volume.bricks()) {
      disk(volume, brick).ifPresent(disk -> disks.put(brick.node(), capacity(disk.space())));
    }
    int arbiters = volume.replication().map(VolumeList.Replication::arbiters).orElse(0);
    List<Finding> findings =
        report.findings().stream()
            .filter(finding -> finding.subject().equals(state.subject()))
            .toList();
    Ledger ledger = input.cluster().ledger();
    return new VolumeStatusList.Item(
        volume,
        health(volume, state, findings),
        volume.bricks().stream()
            .limit(Math.max(0, volume.bricks().size() - arbiters))
            .flatMap(brick -> Stream.ofNullable(disks.get(brick.node())))
            .min(Comparator.comparingLong(VolumeStatusList.Capacity::availableBytes)),
        disks,
        rates.update(volume.name(), input.now(), state.pendingFiles()),
        ledger
            .operations()
            .runningOn(volume.name())
            .map(new OperationView(ledger, input.plan())::of),
        findings);
  }

  private Optional<MachineHealth.Disk> disk(VolumeList.Volume volume, VolumeList.Brick brick) {
    return input.machine(brick.node()).stream()
        .flatMap(machine -> machine.disks().stream())
        .filter(disk -> disk.volumes().contains(volume.name()))
        .findFirst();
  }

  private static VolumeStatusList.Capacity capacity(MachineHealth.Space space) {
    return new VolumeStatusList.Capacity(
        space.sizeBytes(), space.sizeBytes() - space.freeBytes(), space.availableBytes());
  }

  /** A volume is also degraded if the finding is about its cause, such as an unreachable node. */
  private Health health(VolumeList.Volume volume, VolumeState state, List<Finding> findings) {
    if (volume.state() == VolumeList.State.PENDING || volume.state() == VolumeList.State.CREATED) {
      return Health.PENDING;
    }
    if (volume.state() == VolumeList.State.STOPPED
        || (!state.bricks().isEmpty() && !VolumeHealthCheck.hasQuorum(state))
        || findings.stream()
            .anyMatch(it ->
                it.code() == FindingCode.VOLUME_UNAVAILABLE
                    && it.severity() == Severity.CRITICAL)) {
      return Health.UNAVAILABLE;
    }
    if (volume.state() == VolumeList.State.UNKNOWN) {
      return Health.UNKNOWN;
    }
    if (volume.findings().contains(FindingCode.VOLUME_SPLIT_BRAIN)) {
      return Health.SPLIT_BRAIN;
    }
    long readOnly =
        volume.bricks().stream()
            .filter(brick -> disk(volume, brick).filter(MachineHealth.Disk::readOnly).isPresent())
            .count();
    if (2 * readOnly > volume.bricks().size()) {
      return Health.READ_ONLY;
    }
    boolean degraded =
        readOnly > 0
            || state.pendingFiles() > 0
            || state.bricks().stream().anyMatch(state::isDown)
            || volume.mounts().stream()
                .anyMatch(mount -> mount.state() == VolumeList.MountState.UNREACHABLE)
            || findings.stream().anyMatch(finding -> finding.severity() != Severity.INFO);
    return degraded ? Health.DEGRADED : Health.HEALTHY;
  }
}
