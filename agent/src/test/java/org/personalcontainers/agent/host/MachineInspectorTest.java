package org.personalcontainers.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.network.MacvlanParentInterfaces;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.MachineStatus.ClockSync;
import org.personalcontainers.core.status.MachineStatus.DiskUsage;
import org.personalcontainers.core.status.MachineStatus.MemoryLimits;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;

class MachineInspectorTest {
  private static final String MODULES = "lib/modules/6.12.1/";

  @TempDir Path root;

  @BeforeEach
  void setUpRoot() throws IOException {
    write("proc/meminfo", "MemTotal:        3884372 kB\nMemFree:          100 kB\n");
    write("proc/sys/kernel/osrelease", "6.12.1\n");
    write("sys/module/fuse/refcnt", "1\n");
  }

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private MachineStatus inspect(HostPath... roots) throws IOException {
    return inspector().observe(List.of(roots));
  }

  private MachineInspector inspector() {
    CommandRunner none =
        (timeout, argv, input) ->
            new CommandRunner.Aborted("commands are not available in this test");
    NodeFileSystem files = new NodeFileSystem(root);
    return new MachineInspector(files, new MacvlanParentInterfaces(files, none));
  }

  @Test
  void reportsBootIdOfRunningKernel() throws IOException {
    assertEquals(Optional.empty(), inspect().bootId());

    Path kernel = Path.of("/proc/sys/kernel/random");
    Files.createSymbolicLink(root.resolve("proc/sys/kernel/random"), kernel);

    assertEquals(
        Files.readAllLines(kernel.resolve("boot_id")).stream().findFirst(), inspect().bootId());
  }

  @Test
  void reportsMemoryAndDisks() throws IOException {
    HostPath docker = new HostPath("/var/lib/docker");
    HostPath bricks = new HostPath("/gluster/volumes/docker");
    assertEquals(3793, inspect().memory());
    assertEquals(
        Set.of(docker),
        inspect(bricks).disks().keySet(),
        "a missing path must not report another disk");
    Files.createDirectories(root.resolve("gluster/volumes/docker"));
    assertEquals(Set.of(docker, bricks), inspect(bricks).disks().keySet());
  }

  @Test
  void reportsDiskOfContainerdImageStore() throws IOException {
    Files.createDirectories(root.resolve("var/lib/containerd"));
    assertEquals(
        Set.of(new HostPath("/var/lib/containerd"), new HostPath("/var/lib/docker")),
        inspect().disks().keySet());
  }

  @Test
  void readsMemoryLimitSupportFromCgroupV1AndV2() throws IOException {
    assertInstanceOf(Fact.Unknown.class, inspect().limits());
    write("proc/cgroups", "#subsys_name\thierarchy\tnum\tenabled\nmemory\t0\t86\t0\n");
    assertEquals(Fact.known(MemoryLimits.IGNORED), inspect().limits());
    write("proc/cgroups", "cpu\t1\t2\t1\nmemory\t4\t86\t1\n");
    assertEquals(Fact.known(MemoryLimits.ENFORCED), inspect().limits());
    write("sys/fs/cgroup/cgroup.controllers", "cpuset cpu io pids\n");
    assertEquals(Fact.known(MemoryLimits.IGNORED), inspect().limits());
    write("sys/fs/cgroup/cgroup.controllers", "cpuset cpu io memory pids\n");
    assertEquals(Fact.known(MemoryLimits.ENFORCED), inspect().limits());
  }

  @Test
  void findsLoadedBuiltInAndInstalledModules() throws IOException {
    assertInstanceOf(Fact.Unknown.class, inspect().missingModules());
    write(MODULES + "modules.dep", "kernel/drivers/net/vxlan/vxlan.ko.xz: kernel/net/udp.ko.xz\n");
    write(MODULES + "modules.builtin", "kernel/net/netfilter/nf_tables.ko\n");
    MachineInspector inspector = inspector();
    Fact<SortedSet<String>> missing = Fact.known(new TreeSet<>(Set.of("macvlan")));
    assertEquals(missing, inspector.observe(List.of()).missingModules());
    write(MODULES + "modules.builtin", "net/nf_tables.ko\ndrivers/net/macvlan.ko\n");
    assertEquals(Fact.known(new TreeSet<>()), inspector.observe(List.of()).missingModules());
  }

  @Test
  void reportsIpvsAsMissingOnlyIfKernelCannotLoadIt() throws IOException {
    assertEquals(Optional.of(false), inspect().ipvs(), "a kernel without module support");
    write("proc/modules", "");
    assertEquals(Optional.empty(), inspect().ipvs(), "the list of modules is missing");
    write("run/systemd/container", "lxc\n");
    assertEquals(Optional.of(false), inspect().ipvs(), "a container has no modules");
    write(MODULES + "modules.dep", "kernel/drivers/net/vxlan/vxlan.ko.xz:\n");
    assertEquals(Optional.of(false), inspect().ipvs());
    write(MODULES + "modules.dep", "kernel/net/netfilter/ipvs/ip_vs.ko.xz:\n");
    assertEquals(Optional.of(true), inspect().ipvs(), "installed, but not loaded yet");
  }

  @Test
  void reportsIpsecOnlyIfAllItsModulesAreAvailable() throws IOException {
    assertEquals(Optional.of(false), inspect().ipsec(), "the list of modules is missing");
    String others = "a/xfrm_user.ko.xz:\na/xt_policy.ko.xz:\na/xt_bpf.ko.xz:\n";
    write(MODULES + "modules.dep", others);
    assertEquals(Optional.of(false), inspect().ipsec());
    write(MODULES + "modules.dep", others + "a/esp4.ko.xz:\n");
    assertEquals(Optional.of(true), inspect().ipsec());
  }

  @Test
  void findsIpvsInKernelWithoutModules() throws IOException {
    write("proc/net/ip_vs", "IP Virtual Server version 1.2.1 (size=4096)\n");
    assertEquals(Optional.of(true), inspect().ipvs());
  }

  @Test
  void readsClockStateFromTimesyncd() throws IOException {
    assertInstanceOf(Fact.Unknown.class, inspect().clock());
    Files.createDirectories(root.resolve("run/systemd/timesync"));
    assertEquals(Fact.known(ClockSync.UNSYNCHRONIZED), inspect().clock());
    write("run/systemd/timesync/synchronized", "");
    assertEquals(Fact.known(ClockSync.SYNCHRONIZED), inspect().clock());
  }

  @Test
  void reportsNameServersIncludingResolvedUpstreams() throws IOException {
    assertEquals(Optional.empty(), inspect().nameServers());
    write("etc/resolv.conf", "search lan\nnameserver 192.168.1.11\nnameserver fe80::1%eth0\n");
    Set<IpAddress> expected = Set.of(new IpAddress("192.168.1.11"), new IpAddress("fe80::1"));
    assertEquals(expected, inspect().nameServers().orElseThrow());
    write("etc/resolv.conf", "# nameserver 9.9.9.9\nnameserver 127.0.0.53\noptions edns0\n");
    assertEquals(Optional.empty(), inspect().nameServers());
    write("run/systemd/resolve/resolv.conf", "nameserver 192.168.1.1\n");
    assertEquals(Set.of(new IpAddress("192.168.1.1")), inspect().nameServers().orElseThrow());
    write("etc/resolv.conf", "nameserver 192.168.1.11\nnameserver 10.1\n");
    assertEquals(Optional.empty(), inspect().nameServers(), "the second address is invalid");
  }

  @Test
  void roundsDiskUsageUp() {
    assertEquals(new DiskUsage(1000, 0), DiskUsage.of(1000L << 20, 1000L << 20));
    assertEquals(new DiskUsage(1000, 5), DiskUsage.of(1000L << 20, 999L << 20));
    assertEquals(new DiskUsage(1000, 50), DiskUsage.of(1000L << 20, 500L << 20));
    assertEquals(new DiskUsage(1000, 100), DiskUsage.of(1000L << 20, 1L << 20));
    assertEquals(new DiskUsage(0, 0), DiskUsage.of(0, 0));
  }
}
