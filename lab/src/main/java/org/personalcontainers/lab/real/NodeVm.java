package org.personalcontainers.lab.real;

import static java.util.stream.Collectors.joining;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node that runs in QEMU, with Debian's kernel. Its eth0 is a tap device on the lab's bridge.
 * Commands use SSH over a second interface, which the node keeps in a separate network namespace.
 * Partitions and the node's firewall therefore do not affect them.
 */
record NodeVm(LabHome home, NodeSlot slot, VmSettings settings, LabSubnet subnet, NodeDisks disks)
    implements NodeMachine {
  private static final int SSH_PORT = 2222;

  /**
   * With fixed addresses, QEMU reuses the code that it translated for an earlier process. These
   * parameters halve the boot time.
   */
  private static final String EMULATION_PARAMETERS =
      "norandmaps mitigations=off init_on_alloc=0 systemd.default_device_timeout_sec=600";

  /**
   * QEMU 7.2 can run an outdated translation of code that another CPU has patched, so the kernel
   * sometimes panics with "Oops: int3" while it starts. The sysctl applies just before init runs,
   * so a later panic still stops the VM.
   */
  private static final String REBOOT_AFTER_EARLY_PANIC = "panic=1 sysctl.kernel.panic=0";

  @Override
  public Optional<Long> pid() {
    Path file = file("qemu.pid");
    return HostFiles.read(file)
        .filter(pid ->
            HostFiles.readOrEmpty(Path.of("/proc", pid, "cmdline")).contains(file.toString()))
        .map(Long::parseLong);
  }

  @Override
  public void start(BrickDiskState brickDisk) {
    if (brickDisk == BrickDiskState.DETACHED) {
      throw brickIsFixed();
    }
    if (!Files.exists(file("key.pub"))) {
      HostCommand.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", file("key").toString())
          .runChecked();
    }
    HostFiles.write(file("ssh_config"), sshConfig());
    // The kernel does not change after the image is built, so the journal need not be replayed.
    HostCommand.of(
            "debugfs",
            "-c",
            "-R",
            "dump /boot/vmlinuz " + file("vmlinuz"),
            disks.system().toString())
        .runChecked();
    List<String> command = new ArrayList<>();
    command.add("qemu-system-" + settings.architecture().machineName());
    command.addAll(List.of(options().strip().split("\\s+")));
    command.addAll(List.of("-append", kernelCommandLine()));
    HostCommand.of(command).runChecked();
    HostCommand.of("ip", "link", "set", tap(), "up").runChecked();
  }

  /**
   * The system disk is NVMe, because the kernel has that driver built in and needs no initramfs.
   */
  private String options() {
    return """
    %s -smp 2 -m %s -nodefaults -display none -daemonize -pidfile %s
    -serial file:%s -kernel %s
    -drive file=%s,format=raw,if=none,id=system -device nvme,drive=system,serial=system
    -drive file=%s,format=raw,if=none,id=brick -device virtio-blk-pci,drive=brick,serial=brick
    -netdev tap,id=lan,ifname=%s,script=no,downscript=no
    -device virtio-net-pci,netdev=lan,romfile=,mac=%s
    -netdev user,id=control,restrict=on,hostfwd=tcp:%s:%d-10.0.2.15:22
    -device virtio-net-pci,netdev=control,romfile= -device virtio-rng-pci
    """
        .formatted(
            cpuOptions(),
            settings.memory(),
            file("qemu.pid"),
            file("console.log"),
            file("vmlinuz"),
            disks.system(),
            disks.brick(),
            tap(),
            subnet.macAddress(slot.host()),
            sshAddress(),
            SSH_PORT);
  }

  /** Emulated vector instructions are slow, so an emulated CPU is a simple model. */
  private String cpuOptions() {
    String accelerator = settings.isEmulated() ? "-accel tcg,thread=multi" : "-accel kvm";
    return accelerator
        + switch (settings.architecture()) {
          case AMD64 -> " -machine q35 -cpu " + (settings.isEmulated() ? "qemu64" : "host");
          case ARM64 ->
              " -machine virt,gic-version=max -cpu "
                  + (settings.isEmulated() ? "cortex-a72" : "host");
        };
  }

  /** The kernel passes the LAB_ parameters to the init script as environment variables. */
  private String kernelCommandLine() {
    return String.join(
        " ",
        "root=/dev/nvme0n1 rootwait rw init=/usr/local/sbin/lab-vm-init",
        "console=" + (settings.architecture() == CpuArchitecture.AMD64 ? "ttyS0" : "ttyAMA0"),
        "net.ifnames=0 loglevel=4",
        settings.isEmulated() ? EMULATION_PARAMETERS + " " + REBOOT_AFTER_EARLY_PANIC : "",
        "LAB_NAME=" + slot.name(),
        "LAB_ADDRESS=" + subnet.address(slot.host()),
        "LAB_KEY=" + HostFiles.read(file("key.pub")).orElseThrow().split(" ")[1]);
  }

  @Override
  public boolean hasSystemd(long pid) {
    return HostCommand.of(commandLine(pid, List.of("true"), false))
        .withTimeout(Duration.ofMinutes(3))
        .run()
        .ok();
  }

  @Override
  public String consoleOutput() {
    return HostCommand.of("tail", file("console.log").toString()).run().errorSummary();
  }

  /** All commands share one connection, because an emulated key exchange takes seconds. */
  private String sshConfig() {
    return """
    HostName %1$s
    Port %2$d
    User root
    IdentityFile %3$s
    BatchMode yes
    LogLevel ERROR
    ConnectTimeout 30
    ServerAliveInterval 30
    StrictHostKeyChecking no
    UserKnownHostsFile /dev/null
    ControlMaster auto
    ControlPersist 10m
    ControlPath %4$s/ssh-%1$s
    """
        .formatted(sshAddress(), SSH_PORT, file("key"), home.root());
  }

  @Override
  public List<String> commandLine(long pid, List<String> arguments, boolean terminal) {
    List<String> command = new ArrayList<>(List.of("ssh", "-F", file("ssh_config").toString()));
    command.addAll(List.of(terminal ? "-t" : "-T", slot.name().value()));
    command.add(
        arguments.stream()
            .map(argument -> "'" + argument.replace("'", "'\\''") + "'")
            .collect(joining(" ", "cd /; exec ", "")));
    return command;
  }

  @Override
  public String hostInterface(long pid) {
    return tap();
  }

  /** A VM has its own page cache, which is lost with the QEMU process. */
  @Override
  public List<Path> mountedDisks(long pid) {
    return List.of();
  }

  @Override
  public void attachBrick(long pid) {
    throw brickIsFixed();
  }

  private LabException brickIsFixed() {
    return new LabException.InvalidRequestException(
        slot.name() + " is a VM and always has its brick disk; use a container node for this");
  }

  /** The tap device disappears last, when the kernel closes QEMU's files. */
  @Override
  public void destroy() {
    pid().flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroyForcibly);
    Await.until(
        Duration.ofSeconds(30),
        "QEMU of " + slot.name() + " to exit",
        () -> pid().isEmpty() && !Files.exists(Path.of("/sys/class/net", tap())));
  }

  private String tap() {
    return subnet.bridge() + "vm" + slot.host();
  }

  /** Each VM has its own loopback address on the host, so no port needs to be allocated. */
  private String sshAddress() {
    return "127.79." + subnet.number() + "." + slot.host();
  }

  private Path file(String name) {
    return disks.directory().resolve(name);
  }
}
