package org.personalcontainers.lab.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks the lab's prerequisites on the host and installs missing packages. */
public final class HostPrerequisites {
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(10);

  /** Maps each required command to its Debian package. */
  private static final Map<String, String> PACKAGES =
      new LinkedHashMap<>(
          Map.of(
              "dockerd", "docker.io",
              "debootstrap", "debootstrap",
              "mkfs.xfs", "xfsprogs",
              "mkfs.ext4", "e2fsprogs",
              "iptables", "iptables",
              "nft", "nftables",
              "tc", "iproute2",
              "losetup", "mount",
              "nsenter", "util-linux"));

  /** On a host with systemd, the emulator's package has already done this. */
  private static final String REGISTER_EMULATOR =
      """
      formats=/proc/sys/fs/binfmt_misc
      [ -e $formats/register ] || mount -t binfmt_misc binfmt_misc $formats
      [ -e "$formats/$1" ] || grep '^:' "/usr/lib/binfmt.d/$1.conf" > $formats/register
      """;

  private HostPrerequisites() {}

  static void ensure(ProgressReporter progress) {
    requireRoot();
    installMissing(progress);
    requireDevice(
        "/dev/loop-control",
        "node disks need loop devices; start this container with the host's /dev, or run: modprobe"
            + " loop");
    requireDevice("/dev/fuse", "GlusterFS mounts need FUSE; run: modprobe fuse");
    // Container nodes cannot load modules. Without this one, stacks use dnsrr and host-mode ports.
    HostCommand.of("sh", "-c", "modprobe -q ip_vs").run();
  }

  /** Installs QEMU. For another architecture, also lets the host run the image's programs. */
  static void ensureQemu(VmSettings vm, ProgressReporter progress) {
    String machine = vm.architecture().machineName();
    String qemu =
        vm.architecture() == CpuArchitecture.AMD64 ? "qemu-system-x86" : "qemu-system-arm";
    install(missing(Map.of("qemu-system-" + machine, qemu, "ssh", "openssh-client")), progress);
    requireDevice("/dev/net/tun", "a VM's network needs a tap device; run: modprobe tun");
    if (vm.architecture() != CpuArchitecture.ofHost()) {
      if (!Files.exists(Path.of("/usr/lib/binfmt.d/qemu-" + machine + ".conf"))) {
        install(List.of("qemu-user-static"), progress);
      }
      HostCommand.of("sh", "-ec", REGISTER_EMULATOR, "sh", "qemu-" + machine).runChecked();
    }
  }

  /** Installs the Debian package unless the command is already on the PATH. */
  public static void ensureInstalled(String command, String debianPackage) {
    install(missing(Map.of(command, debianPackage)), System.out::println);
  }

  static void requireRoot() {
    try {
      if ((int) Files.getAttribute(Path.of("/proc/self"), "unix:uid") != 0) {
        throw new LabException(
            "the lab needs root to create disks, networks and containers; run it with sudo");
      }
    } catch (IOException e) {
      throw new LabException("the lab requires Linux with /proc mounted", e);
    }
  }

  private static void installMissing(ProgressReporter progress) {
    install(missing(PACKAGES), progress);
    // The Docker CLI is in docker.io on Debian 12 and in a separate package on Debian 13.
    install(missing(Map.of("docker", "docker-cli")), progress);
  }

  private static List<String> missing(Map<String, String> packages) {
    return packages.entrySet().stream()
        .filter(entry -> !isInstalled(entry.getKey()))
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  private static boolean isInstalled(String executable) {
    String path =
        System.getenv().getOrDefault("PATH", "")
            + ":/usr/local/sbin:/usr/sbin:/sbin:/usr/local/go/bin";
    return Stream.of(path.split(":"))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, executable)));
  }

  private static void install(List<String> packages, ProgressReporter progress) {
    if (packages.isEmpty()) {
      return;
    }
    String names = String.join(" ", packages);
    if (!isInstalled("apt-get")) {
      throw new LabException(
          "the lab needs "
              + names
              + ", but apt-get is not available; install the equivalent of "
              + names
              + ", or use a Debian machine");
    }
    progress.report("Installing packages that the lab needs: " + names);
    if (!aptGet("install", packages).ok()) {
      aptGet("update", List.of());
      CommandResult retry = aptGet("install", packages);
      if (!retry.ok()) {
        throw new LabException("apt-get could not install " + names + ": " + retry.errorSummary());
      }
    }
  }

  private static CommandResult aptGet(String subcommand, List<String> packages) {
    List<String> arguments =
        new ArrayList<>(
            List.of("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", subcommand));
    if (subcommand.equals("install")) {
      arguments.add("--no-install-recommends");
    }
    arguments.addAll(packages);
    return HostCommand.of(arguments).withTimeout(INSTALL_TIMEOUT).run();
  }

  private static void requireDevice(String device, String hint) {
    if (!Files.exists(Path.of(device))) {
      throw new LabException(device + " does not exist: " + hint);
    }
  }
}
