package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.step.MacvlanRoute;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/** The behavior that the simulated and the real host share. */
abstract class HostContract extends PortContract {
  private static final VolumeName DATA = new VolumeName("data");
  private static final HostPath ROOT = new HostPath("/gluster/volumes/data");
  private static final HostPath DISK = new HostPath("/gluster");
  private static final HostPath MOUNT_POINT = new HostPath("/mnt/data");

  /** Changes one firewall rule from drop to accept. */
  abstract void tamperWithFirewall(NodePorts node);

  private static BrickLocation brick(NodePorts node, int number, String id) {
    return new BrickLocation(node.name(), ROOT, number, new BrickId(id));
  }

  private BrickRootContent root(NodePorts node) {
    return require(awaitKnown(node.host()::bricks), DATA);
  }

  private Optional<GroupId> dockerGid(NodePorts node) {
    return awaitKnown(node.host()::status).dockerGid();
  }

  private Optional<MountStatus> mount(NodePorts node) {
    return Optional.ofNullable(awaitKnown(node.host()::mounts).get(MOUNT_POINT));
  }

  /** The exception is the glusterd unit, which the agent package may have configured. */
  @Test
  void freshHostIsUnconfigured() {
    NodePorts node = nodes().fresh(1).getFirst();
    HostStatus status = awaitKnown(node.host()::status);
    assertEquals(
        HostStatus.builder()
            .glusterd(status.glusterd())
            .dockerGid(status.dockerGid())
            .access(status.access())
            .grants(List.of())
            .macvlanRoutes(Optional.of(new TreeSet<>()))
            .build(),
        status);
    assertTrue(dockerGid(node).isPresent());
    assertTrue(awaitKnown(node.host()::bricks).isEmpty());
    assertTrue(awaitKnown(node.host()::mounts).isEmpty());
  }

  @Test
  void reportsMemoryDisksAndInterfaces() {
    NodePorts node = nodes().fresh(1).getFirst();
    MachineStatus machine = awaitKnown(node.host()::machine);
    assertTrue(machine.memory() > 0);
    MachineStatus.DiskUsage disk = require(machine.disks(), new HostPath("/var/lib/docker"));
    assertTrue(disk.size() > 0);
    assertTrue(disk.used() % 5 == 0 && disk.used() <= 100, disk::toString);
    nodes()
        .eventually(
            Duration.ofMinutes(2),
            () ->
                awaitKnown(node.host()::machine)
                    .interfaces()
                    .filter(all -> all.contains("eth0"))
                    .isPresent());
  }

  @Test
  void keepsHostsFirewallAndUnitAfterPowerCut() {
    NodePorts node = nodes().fresh(1).getFirst();
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    hosts.put(node.name(), node.address());
    hosts.put(new NodeName("other"), new IpAddress("192.168.77.99"));
    TreeSet<IpAddress> nodes = new TreeSet<>(hosts.values());
    for (int attempt = 0; attempt < 2; attempt++) {
      assertDone(() -> node.host().writeHosts(hosts));
      assertDone(() -> node.host().writeFirewall(nodes));
      assertDone(node.host()::configureGlusterd);
    }
    HostStatus expected =
        HostStatus.builder()
            .hosts(hosts)
            .firewall(Optional.of(nodes))
            .glusterd(HostStatus.GlusterdUnit.CONFIGURED)
            .dockerGid(dockerGid(node))
            .macvlanRoutes(Optional.of(new TreeSet<>()))
            .build();
    assertEquals(
        expected, awaitKnown(node.host()::status).toBuilder().access(Optional.empty()).build());
    nodes().powerOff(node);
    nodes().boot(node);
    assertEquals(
        expected, awaitKnown(node.host()::status).toBuilder().access(Optional.empty()).build());
  }

  @Test
  void keepsGrantsAfterPowerCutUntilTheyAreRemoved() {
    NodePorts node = nodes().fresh(1).getFirst();
    DevicePath fuse = new DevicePath("/dev/fuse");
    var access = new HostAccess(List.of(new HostAccess.Device(fuse, fuse, true)), Optional.empty());
    var grants = List.of(new HostAccessStatus.Grant(access, Optional.empty()));
    assertDone(() -> node.host().writeGrants(grants));
    nodes().powerOff(node);
    nodes().boot(node);
    HostAccessStatus status = awaitKnown(node.host()::status).access().orElseThrow();
    assertEquals(grants, status.grants());
    assertTrue(status.has(fuse));
    assertDone(() -> node.host().writeGrants(List.of()));
    assertEquals(List.of(), awaitKnown(node.host()::status).access().orElseThrow().grants());
  }

  @Test
  void reportsInternalIngressUntilItIsRemoved() {
    NodePorts node = nodes().fresh(1).getFirst();
    InternalIngress config =
        new InternalIngress(Subnet.parse("10.12.34.56/32"), 8443, IngressSpec.Challenge.DNS);
    assertDone(() -> node.host().configureInternalIngress(Optional.of(config)));
    assertEquals(
        Optional.of(InternalIngressStatus.idle(config)),
        awaitKnown(node.host()::status).internalIngress());
    assertDone(() -> node.host().configureInternalIngress(Optional.empty()));
    assertEquals(Optional.empty(), awaitKnown(node.host()::status).internalIngress());
  }

  @Test
  void replacesMacvlanRoutesAndLosesThemInPowerCut() {
    NodePorts node = nodes().fresh(1).getFirst();
    for (String destination : List.of("192.168.77.208/28", "192.168.77.53/32")) {
      Subnet subnet = Subnet.parse(destination);
      var route = new MacvlanRoute(subnet, new InterfaceName("eth0"), node.address());
      assertDone(() -> node.host().writeMacvlanRoutes(List.of(route)));
      assertEquals(Optional.of(Set.of(subnet)), awaitKnown(node.host()::status).macvlanRoutes());
    }
    nodes().powerOff(node);
    nodes().boot(node);
    assertEquals(Optional.of(Set.of()), awaitKnown(node.host()::status).macvlanRoutes());
  }

  @Test
  void keepsDockerGidAfterPowerCut() {
    NodePorts node = nodes().fresh(1).getFirst();
    GroupId expected = new GroupId(dockerGid(node).orElseThrow().value() + 1000);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertDone(() -> node.host().setDockerGid(expected));
    }
    nodes().powerOff(node);
    nodes().boot(node);
    assertEquals(Optional.of(expected), dockerGid(node));
  }

  @Test
  void removedFirewallStaysRemovedAfterPowerCut() {
    NodePorts node = nodes().fresh(1).getFirst();
    assertDone(node.host()::removeFirewall);
    assertDone(() -> node.host().writeFirewall(new TreeSet<>(List.of(node.address()))));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertDone(node.host()::removeFirewall);
    }
    assertEquals(Optional.empty(), awaitKnown(node.host()::status).firewall());
    nodes().powerOff(node);
    nodes().boot(node);
    assertEquals(Optional.empty(), awaitKnown(node.host()::status).firewall());
  }

  @Test
  void reportsTamperedFirewallAsMissingUntilRewritten() {
    NodePorts node = nodes().fresh(1).getFirst();
    TreeSet<IpAddress> nodes = new TreeSet<>(List.of(node.address()));
    assertDone(() -> node.host().writeFirewall(nodes));
    tamperWithFirewall(node);
    assertEquals(Optional.empty(), awaitKnown(node.host()::status).firewall());
    assertDone(() -> node.host().writeFirewall(nodes));
    assertEquals(Optional.of(nodes), awaitKnown(node.host()::status).firewall());
  }

  @Test
  void replacesInstalledCertificates() {
    NodePorts node = nodes().fresh(1).getFirst();
    CertificateBundle first = bundle("a.example.org", "b.example.org");
    CertificateBundle second = bundle("b.example.org");
    assertEquals(Optional.empty(), awaitKnown(node.host()::status).certificates());
    for (CertificateBundle bundle : List.of(first, first, second)) {
      assertDone(() -> node.host().installCertificates(bundle));
      assertEquals(Optional.of(bundle.content()), awaitKnown(node.host()::status).certificates());
    }
  }

  private static CertificateBundle bundle(String... names) {
    TreeMap<CertificateDomain, TlsCertificate> certificates = new TreeMap<>();
    for (String name : names) {
      certificates.put(
          new CertificateDomain(name),
          new TlsCertificate(
              "-----BEGIN CERTIFICATE-----\n" + name + "\n",
              new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n" + name + "\n")));
    }
    return new CertificateBundle(certificates, new TreeMap<>());
  }

  @Test
  void replacesHostsEntries() {
    NodePorts node = nodes().fresh(1).getFirst();
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    hosts.put(new NodeName("old"), new IpAddress("192.168.77.98"));
    assertDone(() -> node.host().writeHosts(hosts));
    hosts.clear();
    hosts.put(new NodeName("new"), new IpAddress("192.168.77.99"));
    assertDone(() -> node.host().writeHosts(hosts));
    assertEquals(hosts, awaitKnown(node.host()::status).hosts());
  }

  @Test
  void createsBrickAsEmptyDirectoryWithMarker() {
    NodePorts node = nodes().fresh(1).getFirst();
    assertDone(() -> node.host().createBrick(DATA, brick(node, 1, "one")));
    assertDone(() -> node.host().createBrick(DATA, brick(node, 1, "one")));
    assertRejected(() -> node.host().createBrick(DATA, brick(node, 1, "other")));
    assertDone(() -> node.host().createBrick(DATA, brick(node, 2, "two")));
    assertEquals(new BrickId("one"), root(node).markers().get(1));
    assertEquals(new BrickContent.Empty(), root(node).bricks().get(1));
    assertEquals(List.of(1, 2), List.copyOf(root(node).bricks().keySet()));
  }

  @Test
  void rejectsBrickOnUnmountedDisk() {
    NodePorts node = nodes().fresh(1).getFirst();
    nodes().powerOff(node);
    nodes().bootWithoutDisk(node);
    eventually(() -> unmounted(node).equals(Set.of(DISK)));
    assertRejected(() -> node.host().createBrick(DATA, brick(node, 1, "one")));
    nodes().attachDisk(node);
    eventually(() -> unmounted(node).isEmpty());
    assertTrue(awaitKnown(node.host()::bricks).isEmpty());
    assertDone(() -> node.host().createBrick(DATA, brick(node, 1, "one")));
  }

  private Set<HostPath> unmounted(NodePorts node) {
    return node.host().status().flatMap(HostStatus::unmounted).ifKnown().orElse(new TreeSet<>());
  }

  @Test
  void keepsDirectoryMountAfterPowerCut() {
    NodePorts node = nodes().fresh(1).getFirst();
    BrickLocation brick = brick(node, 1, "one");
    assertDone(() -> node.host().createBrick(DATA, brick));
    MountStatus.Source source = new MountStatus.Source.Directory(brick.path());
    assertDone(() -> node.host().mount(DATA, MOUNT_POINT, source, List.of()));
    assertDone(() -> node.host().mount(DATA, MOUNT_POINT, source, List.of()));
    MountStatus withoutTree =
        new MountStatus(source, MountStatus.Health.RESPONSIVE, MountStatus.Tree.INCOMPLETE);
    eventually(() -> mount(node).equals(Optional.of(withoutTree)));
    nodes().powerOff(node);
    nodes().boot(node);
    eventually(
        () -> mount(node).filter(m -> m.health() == MountStatus.Health.RESPONSIVE).isPresent());
  }

  @Test
  void rejectsMountOverDifferentSource() {
    NodePorts node = nodes().fresh(1).getFirst();
    BrickLocation one = brick(node, 1, "one");
    BrickLocation two = brick(node, 2, "two");
    assertDone(() -> node.host().createBrick(DATA, one));
    assertDone(() -> node.host().createBrick(DATA, two));
    assertDone(() ->
        node.host()
            .mount(DATA, MOUNT_POINT, new MountStatus.Source.Directory(one.path()), List.of()));
    assertRejected(() ->
        node.host()
            .mount(DATA, MOUNT_POINT, new MountStatus.Source.Directory(two.path()), List.of()));
    assertEquals(new MountStatus.Source.Directory(one.path()), mount(node).orElseThrow().source());
  }

  @Test
  void createsTreeOnlyInMountedVolume() {
    NodePorts node = nodes().fresh(1).getFirst();
    assertRejected(
        () -> node.host().createStandardDirectories(MOUNT_POINT, VolumeSpec.Layout.STANDARD));
    BrickLocation brick = brick(node, 1, "one");
    assertDone(() -> node.host().createBrick(DATA, brick));
    MountStatus.Source source = new MountStatus.Source.Directory(brick.path());
    assertDone(() -> node.host().mount(DATA, MOUNT_POINT, source, List.of()));
    assertDone(
        () -> node.host().createStandardDirectories(MOUNT_POINT, VolumeSpec.Layout.STANDARD));
    eventually(() -> mount(node).filter(m -> m.tree() == MountStatus.Tree.COMPLETE).isPresent());
  }

  @Test
  void completesAdoptionOnlyOfAdoptedMount() {
    NodePorts node = nodes().fresh(1).getFirst();
    assertRejected(() -> node.host().completeAdoption(DATA, MOUNT_POINT));
  }

  @Test
  void createsDirectoriesOnceVolumeIsMounted() {
    NodePorts node = nodes().fresh(1).getFirst();
    TreeSet<HostPath> expected =
        new TreeSet<>(List.of(MOUNT_POINT.resolve("a").resolve("b"), MOUNT_POINT));
    assertDone(() -> node.host().createDirectories(expected));
    BrickLocation brick = brick(node, 1, "one");
    MountStatus.Source source = new MountStatus.Source.Directory(brick.path());
    assertDone(() -> node.host().createBrick(DATA, brick));
    assertDone(() -> node.host().mount(DATA, MOUNT_POINT, source, List.of()));
    assertDone(() -> node.host().createDirectories(expected));
    assertDone(() -> node.host().createDirectories(expected));
    nodes().powerOff(node);
    nodes().bootWithoutDisk(node);
    eventually(() -> node.host().createDirectories(expected) instanceof DaemonResult.Busy);
    nodes().attachDisk(node);
    eventually(() -> unmounted(node).isEmpty());
    assertDone(() -> node.host().mount(DATA, MOUNT_POINT, source, List.of()));
    assertDone(() -> node.host().createDirectories(expected));
  }
}
