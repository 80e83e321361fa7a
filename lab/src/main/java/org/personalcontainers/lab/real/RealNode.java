package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.NodeName;

/** A lab machine: its disks and, while it runs, its container or virtual machine. */
public final class RealNode {
  static final String LAB_LABEL = "org.personalcontainers.lab";

  private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);
  private static final int EMULATION_TIMEOUT_FACTOR = 5;
  private static final String ENVIRONMENT =
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final NodeSlot slot;
  private final LabSubnet subnet;
  private final NodeDisks disks;
  private final NodeMachine machine;

  RealNode(LabHome home, LabName lab, NodeSlot slot, LabSubnet subnet) {
    this.slot = slot;
    this.subnet = subnet;
    this.disks = new NodeDisks(new DiskPool(home).disksOf(lab).resolve(slot.name().value()));
    this.machine =
        slot.vm()
            .<NodeMachine>map(vm -> new NodeVm(home, slot, vm, subnet, disks))
            .orElseGet(() -> new NodeContainer(home, lab, slot, subnet, disks));
  }

  public NodeName name() {
    return slot.name();
  }

  public NodeKind kind() {
    return slot.kind();
  }

  public String address() {
    return subnet.address(slot.host());
  }

  public boolean isRunning() {
    return machine.pid().isPresent();
  }

  public boolean isVm() {
    return slot.vm().isPresent();
  }

  /** Returns the timeout, or a longer one if the node is an emulated machine. */
  public Duration scaled(Duration timeout) {
    return slot.vm().filter(VmSettings::isEmulated).isPresent()
        ? timeout.multipliedBy(EMULATION_TIMEOUT_FACTOR)
        : timeout;
  }

  void requireRunning() {
    if (!isRunning()) {
      throw new LabException.InvalidRequestException(name() + " is off");
    }
  }

  void requireOff() {
    if (isRunning()) {
      throw new LabException.InvalidRequestException(name() + " is already running");
    }
  }

  /** Runs a command on the node as root and returns its output. Throws if it fails. */
  public String output(String... arguments) {
    return command(List.of(arguments)).output();
  }

  /** Runs a command on the node as root and returns the result, whatever the exit code. */
  public CommandResult run(String... arguments) {
    return command(List.of(arguments)).run();
  }

  /** Runs a command with a custom timeout and returns its output. Throws if it fails. */
  public String outputWithin(Duration timeout, String... arguments) {
    return command(List.of(arguments)).withTimeout(scaled(timeout)).output();
  }

  /** Runs a command with a custom timeout and returns the result, whatever the exit code. */
  public CommandResult runWithin(Duration timeout, String... arguments) {
    return command(List.of(arguments)).withTimeout(scaled(timeout)).run();
  }

  /** Runs a shell script on the node and returns its output. Throws if it fails. */
  public String shell(String script) {
    return output("sh", "-c", script);
  }

  /** Runs a command on the user's terminal and returns its exit code. */
  @SuppressWarnings("SystemConsoleNull") // Java 25 returns null if there is no terminal.
  public int runInteractive(List<String> arguments) {
    return command(arguments, System.console() != null).runInteractive();
  }

  /**
   * Returns the path at which the host can access a file on a container node, such as
   * /run/docker.sock.
   */
  public Path hostPath(String path) {
    return NodeContainer.hostPath(initPid(), path);
  }

  /** Loads an image archive into the node's Docker Engine and returns Docker's output. */
  public String load(Path imageTar) {
    if (!Files.isReadable(imageTar)) {
      throw new LabException.InvalidRequestException(
          "cannot read " + imageTar + "; specify an image archive");
    }
    return command(List.of("docker", "load"))
        .withInput(imageTar)
        .withTimeout(scaled(Duration.ofMinutes(10)))
        .output();
  }

  /** Reboots the node from the inside, and waits until it has started again. */
  public SystemState reboot() {
    String previous = bootId().orElseThrow();
    run("systemctl", "reboot");
    Await.until(
        scaled(BOOT_TIMEOUT.multipliedBy(2)),
        Duration.ofMillis(500),
        name() + " to reboot",
        () -> bootId().filter(id -> !id.equals(previous)).isPresent());
    return awaitBooted();
  }

  /** Returns empty while the node is off or has not started systemd. */
  private Optional<String> bootId() {
    List<String> cat = List.of("/bin/cat", "/proc/sys/kernel/random/boot_id");
    return machine
        .pid()
        .filter(machine::hasSystemd)
        .map(pid -> HostCommand.of(machine.commandLine(pid, cat, false)).run())
        .filter(CommandResult::ok)
        .map(CommandResult::text);
  }

  HostCommand command(List<String> arguments) {
    return command(arguments, false);
  }

  private HostCommand command(List<String> arguments, boolean terminal) {
    List<String> command =
        new ArrayList<>(List.of("/usr/bin/env", "-i", ENVIRONMENT, "HOME=/root", "LANG=C.UTF-8"));
    Optional.ofNullable(System.getenv("TERM")).ifPresent(term -> command.add("TERM=" + term));
    command.addAll(arguments);
    return HostCommand.of(machine.commandLine(pid(), command, terminal))
        .withTimeout(scaled(COMMAND_TIMEOUT));
  }

  NodeDisks disks() {
    return disks;
  }

  NodeSlot slot() {
    return slot;
  }

  void start(BrickDiskState brickDisk) {
    machine.start(brickDisk);
  }

  /** Kills the node's processes and releases its disks. */
  void destroy() {
    machine.destroy();
  }

  /** Waits until systemd has finished starting, and returns the system state. */
  SystemState awaitBooted() {
    try {
      Await.until(
          scaled(BOOT_TIMEOUT),
          "systemd on " + name(),
          () -> machine.pid().map(machine::hasSystemd).orElse(true));
    } catch (LabException e) {
      throw new LabException(e.getMessage() + "; its console shows: " + machine.consoleOutput(), e);
    }
    if (!isRunning()) {
      throw new LabException(name() + " did not boot: " + machine.consoleOutput());
    }
    return SystemState.parse(
        runWithin(BOOT_TIMEOUT, "systemctl", "is-system-running", "--wait").text());
  }

  /** Returns one mount point for each of the node's disks that the host's kernel has mounted. */
  List<Path> mountedDisks() {
    return machine.mountedDisks(pid());
  }

  void attachBrick() {
    machine.attachBrick(pid());
  }

  String hostInterface() {
    return machine.hostInterface(pid());
  }

  /** Returns the host PID of a container node's init process. */
  public long initPid() {
    if (isVm()) {
      throw new LabException.InvalidRequestException(
          name() + " is a VM, so the host cannot access its files; use a container node for this");
    }
    return pid();
  }

  private long pid() {
    return machine
        .pid()
        .orElseThrow(() ->
            new LabException(name() + " is off; to start it, run: ./pcctl lab boot " + name()));
  }

  @Override
  public String toString() {
    return name().value();
  }
}
