package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.HOLDER;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.LIMIT_BYTES;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.VOLUME;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.storage.BlockVolumeHealthCheck;

class BlockVolumeHealthCheckTest {
  private final BlockVolumeFixture fixture = new BlockVolumeFixture();

  private List<Finding> findings() {
    HealthInput input = HealthInputs.of(fixture.cluster()).build();
    FindingCollector findings = new FindingCollector(input.now());
    new BlockVolumeHealthCheck().check(input, findings);
    return findings.all();
  }

  private String only(FindingCode code) {
    List<Finding> findings = findings();
    assertEquals(List.of(code), findings.stream().map(Finding::code).toList());
    return findings.getFirst().message() + " " + findings.getFirst().remedy();
  }

  @Test
  void warnsAboutSpaceOnlyAtTheLimit() {
    fixture.report(HOLDER, BlockStatus.State.MOUNTED, LIMIT_BYTES / 2, 85);
    assertEquals(List.of(), findings());
    fixture.report(HOLDER, BlockStatus.State.MOUNTED, LIMIT_BYTES, 85);
    assertWording(only(FindingCode.BLOCK_VOLUME_FILLING));
  }

  @Test
  void reportsGrowthThatKeepsFailingWithItsError() {
    fixture.report(HOLDER, BlockStatus.State.MOUNTED, LIMIT_BYTES / 2, 100);
    fixture
        .cluster()
        .markDelayed(
            new BlockStep.GrowVolume(HOLDER, VOLUME, 1, LIMIT_BYTES),
            new StepResult.Retry("resize2fs failed"));

    assertWording(only(FindingCode.BLOCK_VOLUME_FILLING));
    assertEquals(Severity.CRITICAL, findings().getFirst().severity());
  }

  @Test
  void reportsDamagedFileSystemOnce() {
    fixture.report(HOLDER, BlockStatus.NONE);
    fixture
        .cluster()
        .markStuck(
            new BlockStep.AttachVolume(HOLDER, VOLUME, 1, Optional.empty()),
            new StepResult.Blocked("e2fsck cannot repair it", "restore it"));

    assertWording(only(FindingCode.BLOCK_VOLUME_DETACHED));
    assertFalse(
        HealthInputs.of(fixture.cluster()).findings().stream()
            .anyMatch(finding ->
                finding.code() == FindingCode.MANUAL_ACTION_REQUIRED
                    && finding.subject().name().equals(VOLUME.value())));
  }

  @Test
  void assumesThatVolumeStaysMountedWhileOnlyTheAgentIsUnreachable() {
    fixture
        .cluster()
        .observe(HOLDER, new Observation.Unreachable("timed out", Duration.ofMinutes(5)));
    assertEquals(List.of(), findings());
  }

  @Test
  void reportsRecentIoError() {
    fixture.cluster().ioErrors.put(VOLUME, HOLDER);
    assertWording(only(FindingCode.BLOCK_VOLUME_IO_ERROR));
    assertEquals(Severity.INFO, findings().getFirst().severity());
  }

  @Test
  void reportsFencedNodeThatIsBack() {
    fixture.record(HOLDER, HealthInputs.PI3);
    assertWording(only(FindingCode.NODE_FENCED));
  }
}
