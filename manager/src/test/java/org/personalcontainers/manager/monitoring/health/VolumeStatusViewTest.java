package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.value.VolumeName;

class VolumeStatusViewTest {
  private static final VolumeName DOCKER = new VolumeName("docker");

  private final HealRateTracker rates = new HealRateTracker();

  private VolumeStatusList.Item status(HealthInputs inputs) {
    return new VolumeStatusView(
            inputs.build(), HealthReport.of(HealthInputs.NOW, inputs.findings()), rates)
        .all()
        .volumes()
        .getFirst();
  }

  private static MachineHealth disk(long availableBytes, boolean readOnly) {
    MachineHealth.Space space = new MachineHealth.Space(100L << 30, availableBytes, availableBytes);
    return new MachineHealth(
        List.of(
            new MachineHealth.Disk(
                "/gluster", false, false, List.of(DOCKER), readOnly, space, Optional.empty())),
        new MachineHealth.Memory(4L << 30, 3L << 30, Optional.empty()),
        Optional.empty(),
        Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "nothing-to-do, HEALTHY",
    "local-driver-after-growth, HEALTHY",
    "brick-process-killed, DEGRADED",
    "node-unreachable-and-brick-offline, DEGRADED",
    "mount-dead, DEGRADED",
    "two-bricks-lost, UNAVAILABLE",
    "volume-stopped-with-stale-brick, UNAVAILABLE"
  })
  void derivesHealthFromObservations(String folder, VolumeStatusList.Health expected) {
    assertEquals(expected, status(HealthInputs.of(folder)).health());
  }

  @Test
  void isReadOnlyIfMostDisksAre() {
    HealthInputs inputs = HealthInputs.healthy().machine(HealthInputs.PI1, disk(50L << 30, true));
    assertEquals(VolumeStatusList.Health.DEGRADED, status(inputs).health());
    assertEquals(
        VolumeStatusList.Health.READ_ONLY,
        status(inputs.machine(HealthInputs.PI2, disk(50L << 30, true))).health());
  }

  @Test
  void capacityIsThatOfFullestDataBrick() {
    HealthInputs inputs =
        HealthInputs.of("arbiter-removed-from-spec")
            .machine(HealthInputs.PI1, disk(50L << 30, false))
            .machine(HealthInputs.PI2, disk(40L << 30, false))
            .machine(HealthInputs.PI3, disk(30L << 30, false));

    assertEquals(
        Optional.of(new VolumeStatusList.Capacity(100L << 30, 60L << 30, 40L << 30)),
        status(inputs).capacity());
  }

  private Optional<VolumeStatusList.HealProgress> pending(int seconds, int files) {
    return rates.update(DOCKER, HealthInputs.NOW.plusSeconds(seconds), files);
  }

  @Test
  void estimatesHealFromPeakOfBacklog() {
    assertEquals(Optional.empty(), pending(0, 100).orElseThrow().filesPerMinute());
    assertEquals(Optional.empty(), pending(10, 1000).orElseThrow().filesPerMinute());
    assertEquals(
        Optional.of(new VolumeStatusList.HealProgress(800, Optional.of(600L), Optional.of(80L))),
        pending(30, 800));
    assertEquals(Optional.empty(), pending(320, 800).orElseThrow().remainingSeconds());
    assertEquals(Optional.empty(), pending(330, 0));
  }
}
