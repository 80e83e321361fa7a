package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.LocalContainers;
import org.personalcontainers.agent.docker.LocalContainers.Listing;
import org.personalcontainers.agent.docker.LocalContainers.RunningContainer;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

class StaleMountContainerRestarterTest {
  private static final HostPath POINT = new HostPath("/opt/docker");
  private static final String DISK = "21 1 8:1 / / rw - ext4 /dev/sda1 rw\n";
  private static final MountTable UNMOUNTED = MountTable.parse(DISK);
  private static final List<RunningContainer> CONTAINERS =
      List.of(
          new RunningContainer("one", 11, true),
          new RunningContainer("two", 12, false),
          new RunningContainer("three", 13, true));
  private static final List<String> BOTH = List.of("docker kill one", "docker restart two");

  @TempDir Path root;
  private final List<String> actions = new ArrayList<>();
  private final Set<String> responsive = new HashSet<>(Set.of("/opt/docker", "/mnt/theirs"));
  private Listing listing = new Listing(CONTAINERS, true);
  private Optional<String> actionError = Optional.empty();

  /** Restarts fail before this action number, as if other containers still held a shared volume. */
  private int failRestartsBefore;

  /**
   * Containers one and two hold the volume through a dead client. Container three does not use it.
   */
  @BeforeEach
  void setUp() throws IOException {
    setMounts("11", volume("0:59", "/data"));
    setMounts("12", bindMount("/etc/localtime", "/etc/localtime") + volume("0:59", "/all"));
    setMounts("13", bindMount("/opt/docker-old", "/data"));
  }

  private CommandRunner.Result run(List<String> argv) {
    return switch (argv.get(1)) {
      case "show" -> new CommandRunner.Exited(0, "NeedDaemonReload=no\n", "");
      case "LC_ALL=C" ->
          responsive.contains(argv.getLast())
              ? new CommandRunner.Exited(0, "", "")
              : new CommandRunner.Exited(
                  1, "", "stat: cannot: Transport endpoint is not connected");
      default -> throw new AssertionError("unexpected command " + argv);
    };
  }

  private final class FakeContainers implements LocalContainers {
    @Override
    public Listing running() {
      return listing;
    }

    @Override
    public Optional<String> apply(Operation operation, String container) {
      actions.add("docker " + operation.name().toLowerCase(Locale.ROOT) + " " + container);
      return operation == Operation.RESTART && actions.size() < failRestartsBefore
          ? Optional.of("Error: no such device")
          : actionError;
    }
  }

  private StaleMountContainerRestarter restarter() {
    return new StaleMountContainerRestarter(
        new NodeFileSystem(root), (_, argv, _) -> run(argv), new FakeContainers());
  }

  /** Returns the docker commands that were run. */
  private List<String> actions(StaleMountContainerRestarter restarter, MountTable table) {
    actions.clear();
    restarter.restartStale(POINT, table);
    return List.copyOf(actions);
  }

  private static String volume(String device, String mountPoint) {
    return "301 21 " + device + " / " + mountPoint + " rw - fuse.glusterfs pi1:/docker rw\n";
  }

  private static String bindMount(String path, String mountPoint) {
    return "302 21 8:1 " + path + " " + mountPoint + " rw - ext4 /dev/sda1 rw\n";
  }

  private static MountTable mounted(String device) {
    return MountTable.parse(DISK + volume(device, POINT.value()));
  }

  private void setMounts(String pid, String lines) throws IOException {
    write("proc/" + pid + "/mountinfo", "300 20 0:90 / / rw - overlay overlay rw\n" + lines);
  }

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  @Test
  void restartsOnlyContainersWithDeadMount() {
    assertEquals(BOTH, actions(restarter(), mounted("0:60")));
  }

  @Test
  void checksEachMountOnce() {
    StaleMountContainerRestarter restarter = restarter();
    assertEquals(BOTH, actions(restarter, mounted("0:60")));
    assertEquals(List.of(), actions(restarter, mounted("0:60")));
    assertEquals(BOTH, actions(restarter, mounted("0:61")));
    restarter.invalidate(POINT);
    assertEquals(BOTH, actions(restarter, mounted("0:61")));
  }

  @Test
  void restartsNothingUntilMountResponds() {
    StaleMountContainerRestarter restarter = restarter();
    assertEquals(List.of(), actions(restarter, UNMOUNTED));
    responsive.remove(POINT.value());
    assertEquals(List.of(), actions(restarter, mounted("0:60")));
    responsive.add(POINT.value());
    assertEquals(BOTH, actions(restarter, mounted("0:60")));
  }

  /** Docker may not be running yet, and the leader is waiting for the mount. */
  @Test
  void skipsDockerWithoutContainers() throws IOException {
    write("proc/1/comm", "systemd\n");
    assertEquals(List.of(), actions(restarter(), mounted("0:60")));
    write("proc/10/comm", "containerd-shim\n");
    assertEquals(BOTH, actions(restarter(), mounted("0:60")));
  }

  /** Without a quorum of bricks, a live mount returns the same error as a dead one. */
  @Test
  void ignoresContainerWithCurrentMount() throws IOException {
    setMounts("11", volume("0:60", "/data"));
    assertEquals(List.of("docker restart two"), actions(restarter(), mounted("0:60")));
  }

  @Test
  void ignoresContainerWithLiveOlderMount() {
    responsive.add("/proc/11/root/data");
    assertEquals(List.of("docker restart two"), actions(restarter(), mounted("0:60")));
  }

  @Test
  void detectsDeadMountBelowParentBind() throws IOException {
    setMounts("13", bindMount("/", "/host") + volume("0:59", "/host/opt/docker"));
    assertTrue(actions(restarter(), mounted("0:60")).contains("docker kill three"));
  }

  @Test
  void ignoresUnrelatedDeadFilesystems() throws IOException {
    setMounts("11", "301 21 0:59 / /data rw - fuse.rclone cloud: rw\n");
    setMounts("12", volume("0:59", "/data").replace(":/docker", ":/photos"));
    assertEquals(List.of(), actions(restarter(), mounted("0:60")));
  }

  /** Docker remounts a volume when the last container has released it. */
  @Test
  void restartsAllContainersSharingDockerVolume() {
    listing =
        new Listing(
            List.of(new RunningContainer("one", 11, false), CONTAINERS.get(1), CONTAINERS.get(2)),
            true);
    failRestartsBefore = 2;
    StaleMountContainerRestarter restarter = restarter();
    assertEquals(
        List.of("docker restart one", "docker restart two", "docker start one"),
        actions(restarter, mounted("0:60")));
    assertTrue(restarter.drainMessages().stream().allMatch(line -> line.endsWith(": restarted")));
  }

  /** For example, a Docker volume that binds a directory of the mount. */
  @Test
  void detectsDeadMountStillVisibleElsewhere() {
    MountTable table =
        MountTable.parse(DISK + volume("0:59", "/mnt") + volume("0:60", POINT.value()));
    assertEquals(BOTH, actions(restarter(), table));
  }

  @Test
  void restartsContainerStartedBeforeMount() throws IOException {
    setMounts("11", bindMount("/opt/docker", "/data"));
    setMounts("12", bindMount("/opt/docker", "/data") + volume("0:60", "/data"));
    setMounts("13", bindMount("/opt", "/data"));
    assertEquals(List.of("docker kill one"), actions(restarter(), mounted("0:60")));
  }

  @Test
  void checksAgainAfterFailedInspect() {
    StaleMountContainerRestarter restarter = restarter();
    listing = new Listing(List.of(), false);
    assertEquals(List.of(), actions(restarter, mounted("0:60")));
    listing = new Listing(CONTAINERS, false);
    assertEquals(BOTH, actions(restarter, mounted("0:60")));
    assertEquals(BOTH, actions(restarter, mounted("0:60")));
  }

  @Test
  void reportsEachOutcomeOnce() throws IOException {
    StaleMountContainerRestarter restarter = restarter();
    setMounts("12", "");
    restarter.restartStale(POINT, mounted("0:60"));
    actionError = Optional.of("Error: no permission");
    restarter.restartStale(POINT, mounted("0:61"));
    String prefix = "container one had a stale mount at /opt/docker: ";
    assertEquals(
        List.of(
            prefix + "restarted",
            prefix + "\"docker kill\" failed and must be run manually: Error: no permission"),
        restarter.drainMessages());
    assertEquals(List.of(), restarter.drainMessages());
  }

  @Test
  void ignoresUnmanagedMounts() throws IOException {
    MountController mounts =
        new MountController(
            new NodeFileSystem(root), (_, argv, _) -> run(argv), new FakeContainers());
    write("proc/1/mountinfo", DISK + volume("0:60", POINT.value()) + volume("0:61", "/mnt/theirs"));
    assertEquals(List.of(), mounts.restartStaleContainers());
    assertEquals(List.of(), actions);
    MountStatus.Source docker = new MountStatus.Source.Volume(new VolumeName("docker"));
    MountUnit unit = new MountUnit(POINT, docker, List.of());
    write("etc/systemd/system/" + unit.name(), unit.text(Optional.empty()));
    assertEquals(2, mounts.restartStaleContainers().size());
    assertEquals(BOTH, actions);
  }
}
