package org.personalcontainers.agent.gluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;

class BrickDirectoriesTest {
  private static final VolumeName DATA = new VolumeName("data");
  private static final HostPath ROOT = new HostPath("/gluster/volumes/data");

  private static final SortedSet<HostPath> NONE_MISSING = new TreeSet<>();

  @TempDir Path root;

  private BrickDirectories directories(CommandRunner runner) {
    return new BrickDirectories(new NodeFileSystem(root), runner);
  }

  private BrickDirectories withoutXattrs() {
    return directories(
        (timeout, argv, input) -> new CommandRunner.Exited(1, "", "x: No such attribute"));
  }

  private static BrickLocation location(int number) {
    return new BrickLocation(new NodeName("pi1"), ROOT, number, new BrickId("id-" + number));
  }

  private static BrickContent content(BrickDirectories directories, int number) throws IOException {
    BrickRootContent root = Objects.requireNonNull(directories.observe().get(DATA));
    return Objects.requireNonNull(root.bricks().get(number));
  }

  @Test
  void rejectsAndReportsDirectoryWithoutMarker() throws IOException {
    Files.createDirectories(root.resolve("gluster/volumes/data/brick.1"));
    assertInstanceOf(
        DaemonResult.Rejected.class, withoutXattrs().create(DATA, location(1), NONE_MISSING));
    BrickRootContent observed = Objects.requireNonNull(withoutXattrs().observe().get(DATA));
    assertEquals(Set.of(), observed.markers().keySet());
    assertEquals(Set.of(1), observed.bricks().keySet());
  }

  @Test
  void createsNoNewBrickOnUnmountedDisk() throws IOException {
    SortedSet<HostPath> missing = new TreeSet<>(Set.of(new HostPath("/gluster")));
    assertInstanceOf(
        DaemonResult.Rejected.class, withoutXattrs().create(DATA, location(1), missing));
    assertEquals(Set.of(), withoutXattrs().observe().keySet());
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    assertInstanceOf(DaemonResult.Done.class, withoutXattrs().create(DATA, location(1), missing));
    missing = new TreeSet<>(Set.of(new HostPath("/glusterfs")));
    assertInstanceOf(DaemonResult.Done.class, withoutXattrs().create(DATA, location(2), missing));
  }

  @Test
  void completesCreationInterruptedAfterMarker() throws IOException {
    Path data = Files.createDirectories(root.resolve("gluster/volumes/data"));
    Files.writeString(data.resolve("brick.1.id"), "id-1\n");
    assertInstanceOf(
        DaemonResult.Done.class, withoutXattrs().create(DATA, location(1), NONE_MISSING));
    assertTrue(Files.isDirectory(data.resolve("brick.1")));
  }

  @Test
  void filesWithoutXattrAreForeign() throws IOException {
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    Files.writeString(root.resolve("gluster/volumes/data/brick.1/photo"), "x");
    assertEquals(new BrickContent.Foreign(), content(withoutXattrs(), 1));
  }

  @Test
  void readsVolumeIdFromXattr() throws IOException {
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    withoutXattrs().create(DATA, location(2), NONE_MISSING);
    BrickDirectories withXattr =
        directories((timeout, argv, input) ->
            new CommandRunner.Exited(
                1,
                """
                # file: /gluster/volumes/data/brick.2
                trusted.glusterfs.volume-id=0x59e7dc9f4a6747d4a2b1369940322ea0

                """,
                "/gluster/volumes/data/brick.1: No such attribute"));
    VolumeId volume = new VolumeId("59e7dc9f-4a67-47d4-a2b1-369940322ea0");
    assertEquals(new BrickContent.Empty(), content(withXattr, 1));
    assertEquals(new BrickContent.Uninitialized(volume), content(withXattr, 2));
    Path brick = root.resolve("gluster/volumes/data/brick.2");
    Files.createFile(brick.resolve("photo"));
    assertEquals(new BrickContent.Claimed(volume), content(withXattr, 2));
    Files.delete(brick.resolve("photo"));
    Files.createDirectory(brick.resolve(".glusterfs"));
    assertEquals(new BrickContent.Claimed(volume), content(withXattr, 2));
  }

  @Test
  void ignoresLeftoverTemporaryFile() throws IOException {
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    Path roots = root.resolve("var/lib/personal-containers/agent/brick-roots");
    Files.copy(roots.resolve("data"), roots.resolve(".data.personal-containers"));
    assertEquals(Set.of(DATA), withoutXattrs().observe().keySet());
  }

  @Test
  void unmountedDiskHasNoRoot() throws IOException {
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    Files.move(root.resolve("gluster"), root.resolve("elsewhere"));
    assertEquals(Set.of(), withoutXattrs().observe().keySet());
  }

  /** The machine facts must not depend on the brick disk. */
  @Test
  void failingDiskDoesNotHideRecordedRoots() throws IOException {
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    Path defaultRoot = root.resolve("gluster/volumes");
    Files.move(defaultRoot, root.resolve("gluster/gone"));
    Files.writeString(defaultRoot, "not a directory");
    assertEquals(Map.of(DATA, List.of(ROOT)), withoutXattrs().roots());
  }

  private void replaceSystemDisk() throws IOException {
    Files.move(root.resolve("var"), root.resolve("old-system-disk"));
  }

  @Test
  void findsBricksAfterSystemDiskIsReplaced() throws IOException {
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    replaceSystemDisk();
    BrickRootContent observed = Objects.requireNonNull(withoutXattrs().observe().get(DATA));
    assertEquals(Map.of(1, new BrickId("id-1")), observed.markers());
    assertEquals(Set.of(1), observed.bricks().keySet());
    assertEquals(Map.of(DATA, List.of(ROOT)), withoutXattrs().roots());
    withoutXattrs().create(DATA, location(2), NONE_MISSING);
    observed = Objects.requireNonNull(withoutXattrs().observe().get(DATA));
    assertEquals(Set.of(1, 2), observed.markers().keySet());
  }

  @Test
  void recordedRootTakesPrecedenceOverOldBrick() throws IOException {
    HostPath custom = new HostPath("/bricks/data");
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    replaceSystemDisk();
    BrickLocation newBrick = new BrickLocation(new NodeName("pi1"), custom, 1, new BrickId("new"));
    withoutXattrs().create(DATA, newBrick, NONE_MISSING);
    BrickRootContent observed = Objects.requireNonNull(withoutXattrs().observe().get(DATA));
    assertEquals(Map.of(1, new BrickId("new")), observed.markers());
    assertEquals(Map.of(DATA, List.of(custom)), withoutXattrs().roots());
  }

  @Test
  void ignoresUnrelatedFilesInDefaultRoot() throws IOException {
    Path volumes = Files.createDirectories(root.resolve("gluster/volumes"));
    Files.createDirectories(volumes.resolve("photos/brick.1"));
    Files.createDirectories(volumes.resolve("My photos"));
    Files.createDirectories(volumes.resolve("lost+found"));
    Files.writeString(volumes.resolve("notes"), "x");
    assertEquals(Set.of(), withoutXattrs().observe().keySet());
  }

  @Test
  void purgeListsCustomBrickRoots() throws IOException {
    HostPath custom = new HostPath("/bricks/media");
    BrickLocation media = new BrickLocation(new NodeName("pi1"), custom, 1, new BrickId("id-2"));
    withoutXattrs().create(DATA, location(1), NONE_MISSING);
    withoutXattrs().create(new VolumeName("media"), media, NONE_MISSING);
    assertEquals(
        List.of("/gluster/volumes", "/bricks/media"),
        pathsLeftByPurge("personal-containers-agent"));
    assertEquals(List.of("/gluster/volumes"), pathsLeftByPurge("personal-containers-manager"));
  }

  /** Returns the paths that the package's postrm script reports as left behind. */
  private List<String> pathsLeftByPurge(String packageName) throws IOException {
    String script =
        Files.readString(Path.of("../packaging/daemon/control/postrm"))
            .replace("@deb.package@", packageName)
            .replace("@deb.state@", "/gluster/volumes");
    CommandRunner inRoot = new ProcessCommandRunner(List.of("env", "DPKG_ROOT=" + root));
    CommandRunner.Result result =
        inRoot.run(Duration.ofSeconds(30), List.of("sh", "-c", script, "postrm", "purge"));
    String output = assertInstanceOf(CommandRunner.Exited.class, result).stdout();
    return output.lines().map(line -> line.replaceAll(".*: left ([^;]+);.*", "$1")).toList();
  }
}
