package org.personalcontainers.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.MachineHealth.Disk;
import org.personalcontainers.core.health.MachineHealth.Memory;
import org.personalcontainers.core.health.MachineHealth.OomKills;
import org.personalcontainers.core.health.MachineHealth.OomVictim;
import org.personalcontainers.core.health.MachineHealth.RaspberryPi;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;

class MachineProbeTest {
  /** Recorded from an ext4 file system, with the mount points and devices changed. */
  private static final String MOUNTS =
      """
      118 1 7:6 / / rw,noatime - ext4 /dev/loop6 rw,errors=remount-ro
      265 118 7:7 / /gluster rw,noatime - ext4 /dev/loop7 %s
      """;

  /** Recorded. */
  private static final String MEMINFO =
      """
      MemTotal:       24681188 kB
      MemFree:        21790296 kB
      MemAvailable:   23000148 kB
      """;

  /** Recorded, with constructed averages. */
  private static final String PRESSURE =
      """
      some avg10=61.20 avg60=44.17 avg300=12.02 total=232957115
      full avg10=40.03 avg60=23.91 avg300=6.55 total=2729827
      """;

  /** Constructed from the format in the kernel's mm/oom_kill.c. */
  private static final String KILL =
      "%s: Killed process 4711 (%s) total-vm:812340kB, anon-rss:260112kB, file-rss:4kB,"
          + " shmem-rss:0kB, UID:999 pgtables:712kB oom_score_adj:0\n";

  private static final VolumeName VOLUME = new VolumeName("docker");

  @TempDir Path root;
  private final AtomicLong nanos = new AtomicLong();
  private final List<String> programs = new CopyOnWriteArrayList<>();
  private final Semaphore journalPermits = new Semaphore(10);
  private volatile String kernelLog = "";
  private MachineProbe probe;

  @BeforeEach
  void createNode() throws IOException {
    for (String directory :
        List.of("var/lib/personal-containers", "var/lib/docker", "gluster/volumes/docker")) {
      Files.createDirectories(root.resolve(directory));
    }
    write("proc/1/mountinfo", MOUNTS.formatted("rw,errors=remount-ro"));
    write("proc/meminfo", MEMINFO);
    writeOomKills(0);
    probe =
        new MachineProbe(
            root,
            () -> Map.of(VOLUME, List.of(new HostPath("/gluster/volumes/docker"))),
            this::run,
            nanos::get);
  }

  private CommandRunner.Result run(Duration timeout, List<String> argv, String input) {
    programs.add(argv.getFirst());
    if (argv.getFirst().equals("journalctl")) {
      journalPermits.acquireUninterruptibly();
      return new CommandRunner.Exited(0, kernelLog, "");
    }
    return new ProcessCommandRunner(List.of()).run(timeout, argv, input);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private void writeOomKills(int count) throws IOException {
    write("proc/vmstat", "pgmajfault 226753\noom_kill " + count + "\n");
  }

  private MachineHealth measure() {
    JsonCodec<MachineHealth> codec = JsonCodec.of(MachineHealth.class);
    return codec.read(codec.write(probe.measure().ifKnown().orElseThrow()));
  }

  private List<String> disks() {
    return measure().disks().stream()
        .map(disk ->
            disk.mountPoint()
                + (disk.system() ? " system" : "")
                + (disk.docker() ? " docker " : " ")
                + disk.volumes())
        .toList();
  }

  private void advance(Duration duration) {
    nanos.addAndGet(duration.toNanos());
  }

  @Test
  void reportsEachFileSystemOnceWithItsContents() {
    assertEquals(List.of("/ system docker []", "/gluster [docker]"), disks());
    Disk disk = measure().disks().getFirst();
    assertEquals(root.toFile().getTotalSpace(), disk.space().sizeBytes());
    assertFalse(disk.readOnly());
    MachineHealth.Inodes inodes = disk.inodes().orElseThrow();
    assertTrue(inodes.free() < inodes.total());
  }

  @Test
  void followsDockerDataRootThroughSymbolicLink() throws IOException {
    write("etc/docker/daemon.json", "{\"data-root\": \"/data\"}");
    Files.createSymbolicLink(root.resolve("data"), Path.of("gluster"));
    assertEquals(List.of("/ system []", "/gluster docker [docker]"), disks());
  }

  /** The first sample was recorded after a write to trigger_fs_error. The rest is constructed. */
  @ParameterizedTest
  @ValueSource(strings = {"rw,errors=remount-ro,emergency_ro", "ro", "rw,shutdown"})
  void detectsReadOnlyFileSystem(String options) throws IOException {
    write("proc/1/mountinfo", MOUNTS.formatted(options));
    assertEquals(List.of(false, true), measure().disks().stream().map(Disk::readOnly).toList());
  }

  @Test
  void startsOneProcessPerMinuteWhenIdle() {
    measure();
    advance(Duration.ofSeconds(59));
    measure();
    assertEquals(List.of("stat"), programs);
    advance(Duration.ofSeconds(1));
    measure();
    assertEquals(List.of("stat", "stat"), programs);
  }

  @Test
  void readsMemoryWithAndWithoutPressureInformation() throws IOException {
    assertEquals(
        new Memory(24681188L << 10, 23000148L << 10, Optional.empty()), measure().memory());
    write("proc/pressure/memory", PRESSURE);
    assertEquals(Optional.of(23), measure().memory().stalledPercent());
  }

  @Test
  void reportsOomKillsWithLastVictimFor15Minutes() throws IOException {
    assertEquals(Optional.empty(), measure().oomKills());
    writeOomKills(2);
    kernelLog =
        KILL.formatted("Out of memory", "java")
            + KILL.formatted("Memory cgroup out of memory", "my\u001bsqld");
    Optional<OomKills> expected =
        Optional.of(new OomKills(2, Optional.of(new OomVictim("my?sqld", true))));
    assertEquals(expected, measure().oomKills());
    advance(Duration.ofMinutes(14));
    assertEquals(expected, measure().oomKills());
    advance(Duration.ofMinutes(1));
    assertEquals(Optional.empty(), measure().oomKills());
    assertEquals(1, programs.stream().filter("journalctl"::equals).count());
  }

  @Test
  void ignoresOldKillsAtStart() throws IOException {
    writeOomKills(7);
    assertEquals(Optional.empty(), measure().oomKills());
  }

  @Test
  void reportsKillOfPreviousAgent() throws IOException {
    writeOomKills(7);
    kernelLog = KILL.formatted("Out of memory", "java");
    assertEquals(
        Optional.of(new OomKills(1, Optional.of(new OomVictim("java", false)))),
        measure().oomKills());
  }

  @Test
  void returnsPreviousResultForOneMinuteWhileMeasurementHangs() throws IOException {
    MachineHealth previous = measure();
    journalPermits.drainPermits();
    writeOomKills(1);
    assertEquals(Optional.of(previous), probe.get().orElseThrow().ifKnown());
    advance(Duration.ofMinutes(1));
    assertEquals(Optional.empty(), probe.get().orElseThrow().ifKnown());
    journalPermits.release();
  }

  /** Constructed from the kernel's drivers/hwmon/raspberrypi-hwmon.c. */
  @Test
  void reportsUnderVoltageFor15Minutes() throws IOException {
    write("sys/class/hwmon/hwmon0/name", "cpu_thermal\n");
    write("sys/class/thermal/thermal_zone0/temp", "47400\n");
    assertEquals(Optional.empty(), measure().raspberryPi());

    write("sys/class/hwmon/hwmon1/name", "rpi_volt\n");
    write("sys/class/hwmon/hwmon1/in0_lcrit_alarm", "1\n");
    assertEquals(Optional.of(new RaspberryPi(true, Optional.of(47))), measure().raspberryPi());
    write("sys/class/hwmon/hwmon1/in0_lcrit_alarm", "0\n");
    advance(Duration.ofMinutes(14));
    assertTrue(measure().raspberryPi().orElseThrow().underVoltage());
    advance(Duration.ofMinutes(1));
    assertFalse(measure().raspberryPi().orElseThrow().underVoltage());
  }
}
