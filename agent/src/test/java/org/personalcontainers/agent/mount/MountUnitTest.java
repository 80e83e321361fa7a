package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.network.HostsFile;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

class MountUnitTest {
  private static MountUnit of(String mountPoint, String... servers) {
    return new MountUnit(
        new HostPath(mountPoint),
        new MountStatus.Source.Volume(new VolumeName("data")),
        List.of(servers).stream().map(NodeName::new).toList());
  }

  /** The expected names are the output of systemd-escape --path --suffix=mount. */
  @ParameterizedTest
  @CsvSource({
    "/opt/docker, opt-docker.mount",
    "/mnt/my-data, mnt-my\\x2ddata.mount",
    "/.hidden/a.b, \\x2ehidden-a.b.mount",
    "/mnt/\u00e4_1, mnt-\\xc3\\xa4_1.mount",
    "/mnt/50%, mnt-50\\x25.mount"
  })
  void namesUnitAfterMountPoint(String mountPoint, String name) {
    assertEquals(name, of(mountPoint).name());
  }

  @Test
  void listsBackupVolfileServers() {
    String text = of("/mnt/data", "pi1", "pi2", "pi3").text(Optional.empty());
    assertTrue(text.contains("What=pi1:/data\n"), text);
    assertTrue(text.contains("backup-volfile-servers=pi2:pi3\n"), text);
    assertTrue(
        of("/mnt/data", "pi1").text(Optional.empty()).contains("Options=_netdev,nosuid,nodev\n"),
        text);
  }

  /** A mount that starts before the bricks fails permanently. */
  @Test
  void volumeMountStartsAfterReadyUnit() {
    List<String> lines = of("/mnt/data").text(Optional.empty()).lines().toList();
    String dependencies = "glusterd.service personal-containers-gluster-ready@data.service";
    assertTrue(
        lines.containsAll(List.of("After=" + dependencies, "Wants=" + dependencies)),
        lines.toString());
  }

  @Test
  void dockerDropInWantsMountUnitByNameAndDisablesStartLimit() {
    assertEquals(
        List.of(
            "[Unit]",
            "StartLimitIntervalSec=0",
            "Wants=mnt-50\\x25.mount",
            "After=mnt-50\\x25.mount"),
        of("/mnt/50%").dockerDropInText().lines().skip(1).toList());
  }

  static Stream<MountUnit> units() {
    MountStatus.Source directory = new MountStatus.Source.Directory(new HostPath("/gluster/50%"));
    return Stream.of(
        of("/mnt/50%"),
        of("/mnt/data", "pi1"),
        of("/mnt/data", "pi1", "pi2", "pi3"),
        new MountUnit(new HostPath("/mnt/data"), directory, List.of()));
  }

  @ParameterizedTest
  @MethodSource("units")
  void parsesGeneratedUnit(MountUnit unit) {
    var self = Optional.of(new HostsFile.Entry(new NodeName("pi1"), new IpAddress("10.0.0.1")));
    Optional<MountUnit> parsed = MountUnit.parse(unit.text(self));
    assertEquals(Optional.of(unit.files(self)), parsed.map(same -> same.files(self)));
  }

  @Test
  void rejectsEditedUnit() {
    String text = of("/mnt/data", "pi1").text(Optional.empty());
    assertEquals(
        Optional.empty(), MountUnit.parse(text.replace("What=pi1:/data", "What=LABEL=data")));
    assertEquals(Optional.empty(), MountUnit.parse(text.replace("What=pi1", "What=nas.lan")));
    assertEquals(Optional.empty(), MountUnit.parse(MountUnit.HEADER));
  }

  @Test
  void escapesPercentSign() {
    assertTrue(of("/mnt/50%").text(Optional.empty()).contains("Where=/mnt/50%%\n"));
  }
}
