package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.NOW;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI3;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.MachineHealth.Disk;
import org.personalcontainers.core.health.MachineHealth.Inodes;
import org.personalcontainers.core.health.MachineHealth.Memory;
import org.personalcontainers.core.health.MachineHealth.OomKills;
import org.personalcontainers.core.health.MachineHealth.OomVictim;
import org.personalcontainers.core.health.MachineHealth.RaspberryPi;
import org.personalcontainers.core.health.MachineHealth.Space;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.MachineStatus.ClockSync;
import org.personalcontainers.core.status.MachineStatus.MemoryLimits;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** All measurements are constructed. Sizes are in MiB. */
class MachineHealthChecksTest {
  private static final Memory ENOUGH_MEMORY = memory(2000, 0);
  private static final List<VolumeName> DOCKER = List.of(new VolumeName("docker"));

  private HealthInputs inputs = HealthInputs.healthy();

  private static Memory memory(long available, int stalledPercent) {
    return new Memory(4096L << 20, available << 20, Optional.of(stalledPercent));
  }

  /** ext4 reserves 5% of 10 GiB for root. */
  private static Space ext4(long free) {
    return new Space(10_240L << 20, free << 20, Math.max(0, free - 528) << 20);
  }

  private static Disk brickDisk(Space space) {
    return new Disk("/gluster", false, false, DOCKER, false, space, Optional.empty());
  }

  private static Disk systemDisk(Space space) {
    return new Disk("/", true, true, List.of(), false, space, Optional.empty());
  }

  private void setDisks(NodeName node, Disk... disks) {
    inputs.machine(
        node, new MachineHealth(List.of(disks), ENOUGH_MEMORY, Optional.empty(), Optional.empty()));
  }

  private void setMemory(Memory memory, Optional<OomKills> kills) {
    inputs.machine(PI2, new MachineHealth(List.of(), memory, kills, Optional.empty()));
  }

  private void setSensors(boolean underVoltage, int celsius) {
    RaspberryPi pi = new RaspberryPi(underVoltage, Optional.of(celsius));
    inputs.machine(
        PI2, new MachineHealth(List.of(), ENOUGH_MEMORY, Optional.empty(), Optional.of(pi)));
  }

  private void setClock(NodeName node, int offsetSeconds) {
    NodeHealth old = inputs.health(node);
    inputs.report(
        node,
        new NodeHealth(
            NOW.plusSeconds(offsetSeconds),
            old.version(),
            old.machine(),
            old.network(),
            old.storage(),
            Optional.empty()));
  }

  private void setHost(
      NodeName node, MemoryLimits limits, ClockSync clock, List<String> modules, String... dns) {
    MachineStatus machine =
        new MachineStatus(
            1024,
            Fact.known(limits),
            Fact.known(new TreeSet<>(modules)),
            Fact.known(clock),
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.of(new TreeSet<>(Stream.of(dns).map(IpAddress::new).toList())),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    inputs.status(node, status -> status.toBuilder().machine(Fact.known(machine)).build());
  }

  private Finding only(String summary) {
    assertEquals(List.of(summary), inputs.summary());
    return inputs.findings().getFirst();
  }

  @Test
  void fullBrickDiskIsWarningWhileMostBricksAcceptWrites() {
    setDisks(PI2, systemDisk(ext4(5000)), brickDisk(ext4(16)));
    Finding finding = only("DISK_FULL node/pi2");
    assertEquals(Severity.WARNING, finding.severity());
    assertWording(finding.message());
    assertWording(finding.remedy());
  }

  @Test
  void majorityOfBricksAtGlusterReserveIsCritical() {
    Space xfs = new Space(10_240L << 20, 100L << 20, 100L << 20);
    setDisks(PI2, brickDisk(xfs));
    setDisks(PI3, brickDisk(xfs));
    assertEquals(List.of("DISK_FULL node/pi2", "DISK_FULL node/pi3"), inputs.summary());
    Finding finding = inputs.findings().getFirst();
    assertEquals(Severity.CRITICAL, finding.severity());
    assertWording(finding.message());
  }

  @Test
  void fullSystemDiskStopsDockerOnlyWhenReservedBlocksAreUsed() {
    setDisks(PI2, systemDisk(ext4(400)));
    assertWording(only("DISK_FULL node/pi2").message());
    setDisks(PI2, systemDisk(ext4(16)));
    assertWording(only("DISK_FULL node/pi2").message());
  }

  @Test
  void namesFullDiskOfOnlyManagerAsCauseOfQuorumLoss() {
    inputs = HealthInputs.of("one-fresh-node").withoutLeader();
    setDisks(HealthInputs.PI1, systemDisk(ext4(400)));
    Finding finding = inputs.findings().getFirst();
    assertEquals("QUORUM_LOST cluster", inputs.summary().getFirst());
    assertWording(finding.message());
    assertWording(finding.remedy());
  }

  @Test
  void fillingDiskIsReportedFrom90PercentUntilBelow88() {
    setDisks(PI2, brickDisk(ext4(1600)));
    assertEquals(List.of(), inputs.summary());
    setDisks(PI2, brickDisk(ext4(1500)));
    Finding finding = only("DISK_FILLING node/pi2");
    assertWording(finding.message());
    inputs.open(finding);
    setDisks(PI2, brickDisk(ext4(1600)));
    only("DISK_FILLING node/pi2");
    setDisks(PI2, brickDisk(ext4(1800)));
    assertEquals(List.of(), inputs.summary());
  }

  @Test
  void readOnlyDiskHidesItsLackOfSpace() {
    Optional<Inodes> inodes = Optional.of(new Inodes(1000, 0));
    setDisks(PI2, new Disk("/", true, true, DOCKER, true, ext4(16), inodes));
    only("DISK_READ_ONLY node/pi2");
  }

  @Test
  void reportsLowInodesOnDiskWithFreeSpace() {
    Optional<Inodes> inodes = Optional.of(new Inodes(1000, 80));
    setDisks(PI2, new Disk("/", true, true, DOCKER, false, ext4(5000), inodes));
    assertWording(only("INODES_LOW node/pi2").message());
  }

  @Test
  void stallsAreMemoryPressureOnlyIfLittleMemoryIsAvailable() {
    setMemory(memory(2000, 40), Optional.empty());
    assertEquals(List.of(), inputs.summary());
    setMemory(memory(400, 0), Optional.empty());
    assertEquals(List.of(), inputs.summary());
    setMemory(memory(400, 40), Optional.empty());
    only("MEMORY_PRESSURE node/pi2");
    setMemory(memory(150, 0), Optional.empty());
    only("MEMORY_PRESSURE node/pi2");
  }

  @Test
  void oomKillNamesVictimAndCause() {
    setMemory(
        ENOUGH_MEMORY, Optional.of(new OomKills(2, Optional.of(new OomVictim("mysqld", true)))));
    assertWording(only("OOM_KILL node/pi2").message());
  }

  @Test
  void reportsUnderVoltageAndThrottling() {
    setSensors(true, 79);
    only("UNDER_VOLTAGE node/pi2");
    setSensors(false, 82);
    inputs.open(only("CPU_THROTTLED node/pi2"));
    setSensors(false, 79);
    only("CPU_THROTTLED node/pi2");
  }

  @Test
  void blamesLeaderIfItsClockDiffersFromMajority() {
    setClock(PI2, 40);
    setClock(PI3, 41);
    String message = only("CLOCK_SKEW node/pi1").message();
    assertWording(message);
  }

  @Test
  void blamesUnsynchronizedClockWithoutMajority() {
    setClock(PI2, 40);
    setClock(PI3, -40);
    assertEquals(List.of("CLOCK_SKEW node/pi2", "CLOCK_SKEW node/pi3"), inputs.summary());
    setHost(PI1, MemoryLimits.ENFORCED, ClockSync.UNSYNCHRONIZED, List.of());
    setHost(PI2, MemoryLimits.ENFORCED, ClockSync.SYNCHRONIZED, List.of());
    assertEquals(List.of("CLOCK_SKEW node/pi1", "CLOCK_SKEW node/pi3"), inputs.summary());
  }

  @Test
  void slowResponseIsNotClockSkew() {
    setClock(PI2, 9);
    HealthInput input = inputs.build();
    input.nodes().put(PI2, new HealthInput.NodeReport(inputs.health(PI2), NOW, NOW.plusSeconds(9)));
    assertEquals(List.of(), HealthChecks.evaluate(input));
  }

  @Test
  void adviceListsAllAffectedNodesOnce() {
    setHost(
        PI1, MemoryLimits.IGNORED, ClockSync.SYNCHRONIZED, List.of(), "192.168.1.12", "9.9.9.9");
    setHost(PI2, MemoryLimits.IGNORED, ClockSync.UNSYNCHRONIZED, List.of(), "192.168.1.12");
    assertEquals(
        List.of(
            FindingCode.MEMORY_LIMITS_IGNORED,
            FindingCode.CLOCK_NOT_SYNCHRONIZED,
            FindingCode.DNS_DEPENDS_ON_CLUSTER),
        inputs.findings().stream().map(Finding::code).toList());
    for (Finding finding : inputs.findings()) {
      assertEquals(Severity.INFO, finding.severity());
      assertWording(finding.message());
    }
  }

  @Test
  void missingModuleIsWarningOnlyIfClusterNeedsIt() {
    setHost(PI2, MemoryLimits.ENFORCED, ClockSync.SYNCHRONIZED, List.of("macvlan"));
    assertEquals(Severity.WARNING, only("KERNEL_MODULES_MISSING node/pi2").severity());
    inputs = HealthInputs.of("unmanaged-label");
    setHost(PI2, MemoryLimits.ENFORCED, ClockSync.SYNCHRONIZED, List.of("macvlan"));
    assertEquals(Severity.INFO, only("KERNEL_MODULES_MISSING node/pi2").severity());
  }
}
