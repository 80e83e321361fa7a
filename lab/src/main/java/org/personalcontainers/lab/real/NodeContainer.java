package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A node that runs as a container of the lab's Docker Engine, on the host's kernel. */
record NodeContainer(LabHome home, LabName lab, NodeSlot slot, LabSubnet subnet, NodeDisks disks)
    implements NodeMachine {
  /**
   * Runs the remaining arguments if the container rebooted. The kernel ends the init process of a
   * PID namespace with SIGHUP for a reboot, and with SIGINT for a poweroff.
   */
  private static final String AFTER_REBOOT =
      """
      exec > /dev/null 2>&1
      [ "$(docker -H "unix://$1" wait "$2")" = 129 ] && shift 2 && exec "$@"
      """;

  /** Every command needs the PID, and asking Docker for it takes longer than most commands. */
  private static final Map<NodeContainer, ProcessHandle> INIT_PROCESSES = new ConcurrentHashMap<>();

  static Path hostPath(long pid, String path) {
    return Path.of("/proc", Long.toString(pid), "root").resolve(path.substring(1));
  }

  @Override
  public Optional<Long> pid() {
    ProcessHandle known = INIT_PROCESSES.get(this);
    if (known != null && known.isAlive()) {
      return Optional.of(known.pid());
    }
    Optional<Long> pid = inspectPid();
    pid.flatMap(ProcessHandle::of).ifPresent(process -> INIT_PROCESSES.put(this, process));
    return pid;
  }

  private Optional<Long> inspectPid() {
    CommandResult output =
        engine().docker("inspect", "--type", "container", "-f", "{{.State.Pid}}", name()).run();
    if (!output.ok() && !output.err().contains("No such")) {
      throw new LabException(
          "the lab's Docker Engine is not responding, perhaps because the machine restarted; to"
              + " start it and its nodes, run: ./pcctl lab up --bare --lab "
              + lab);
    }
    return output.ok() && !output.text().equals("0")
        ? Optional.of(Long.parseLong(output.text()))
        : Optional.empty();
  }

  @Override
  public void start(BrickDiskState brickDisk) {
    // Removes what a shutdown or a host crash has left behind.
    destroy();
    List<String> arguments = new ArrayList<>(List.of("run", "-d", "--name", name()));
    arguments.addAll(List.of("--label", RealNode.LAB_LABEL + "=" + lab));
    arguments.addAll(List.of("--hostname", slot.name().value()));
    arguments.addAll(
        List.of("--network", LabNetwork.nameFor(lab), "--ip", subnet.address(slot.host())));
    arguments.addAll(ContainerPrivileges.runOptions(engine()));
    arguments.addAll(List.of("--device", disks.attachSystem() + ":/dev/sys"));
    switch (brickDisk) {
      case ATTACHED -> arguments.addAll(List.of("--device", disks.attachBrick() + ":/dev/brick"));
      case DETACHED -> {}
    }
    arguments.addAll(List.of(NodeImage.bootImage(), "/lab-init", subnet.macAddress(slot.host())));
    bootAfterReboot(engine().docker(arguments).output());
  }

  /**
   * Starts a process that outlives this one and runs {@code lab boot}. A restart policy would also
   * undo a poweroff, and would lift the node's partitions.
   */
  private void bootAfterReboot(String containerId) {
    List<String> command = new ArrayList<>(List.of("setsid", "--fork", "sh", "-c", AFTER_REBOOT));
    command.addAll(List.of("sh", engine().socket().toString(), containerId));
    command.addAll(List.of("env", "PC_LAB_HOME=" + home.root()));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of("org.personalcontainers.lab.Lab", "boot", slot.name().value()));
    command.addAll(List.of("--lab", lab.value()));
    HostCommand.of(command).runChecked();
  }

  @Override
  public boolean hasSystemd(long pid) {
    return Files.exists(hostPath(pid, "/run/systemd/private"));
  }

  @Override
  public String consoleOutput() {
    return engine().docker("logs", name()).run().errorSummary();
  }

  @Override
  public List<String> commandLine(long pid, List<String> arguments, boolean terminal) {
    List<String> command =
        new ArrayList<>(List.of("nsenter", "-t", Long.toString(pid), "-a", "--"));
    command.addAll(arguments);
    return command;
  }

  /** Returns the host's end of the node's veth pair. */
  @Override
  public String hostInterface(long pid) {
    String index =
        HostFiles.read(hostPath(pid, "/sys/class/net/eth0/iflink"))
            .orElseThrow(
                () -> new LabException(slot.name() + " has no eth0; kill and boot the node"));
    return HostFiles.list(Path.of("/sys/class/net")).stream()
        .filter(device -> HostFiles.readOrEmpty(device.resolve("ifindex")).strip().equals(index))
        .map(device -> device.getFileName().toString())
        .findFirst()
        .orElseThrow(
            () -> new LabException("cannot find the host's veth interface for " + slot.name()));
  }

  /** Omits block volumes. Their unwritten data is lost with the node's Gluster client. */
  @Override
  public List<Path> mountedDisks(long pid) {
    Map<String, Path> byDevice = new LinkedHashMap<>();
    for (String line :
        HostFiles.read(Path.of("/proc/" + pid + "/mountinfo")).orElse("").lines().toList()) {
      String[] fields = line.split(" ");
      if (fields[3].equals("/") && line.matches(".* - ext4 /dev/(sys|brick) .*")) {
        byDevice.putIfAbsent(fields[2], hostPath(pid, fields[4]));
      }
    }
    return List.copyOf(byDevice.values());
  }

  @Override
  public void attachBrick(long pid) {
    if (disks.isBrickAttached()) {
      throw new LabException.InvalidRequestException(
          "the brick disk of " + slot.name() + " is already attached");
    }
    String number = disks.attachBrick().substring("/dev/loop".length());
    HostCommand.of("mknod", hostPath(pid, "/dev/brick").toString(), "b", "7", number).runChecked();
  }

  @Override
  public void destroy() {
    pid().ifPresent(this::killGlusterClients);
    engine().docker("rm", "-f", name()).run();
    disks.detach();
  }

  /**
   * The node's last process unmounts its block volumes, which writes to their images. If that
   * process were the Gluster client, it would wait for itself forever.
   */
  private void killGlusterClients(long initPid) {
    List<ProcessHandle> clients =
        ProcessHandle.of(initPid).stream()
            .flatMap(ProcessHandle::descendants)
            .filter(process -> status(process).startsWith("Name:\tglusterfs\n"))
            .toList();
    clients.forEach(ProcessHandle::destroyForcibly);
    Await.until(
        Duration.ofMinutes(1),
        "the Gluster clients of " + slot.name() + " to exit",
        () -> clients.stream().allMatch(NodeContainer::hasExited));
  }

  /** Without its disk, the node's init process may no longer reap its children. */
  private static boolean hasExited(ProcessHandle process) {
    String status = status(process);
    return !process.isAlive() || (status.contains("State:\tZ") && status.contains("Threads:\t1\n"));
  }

  private static String status(ProcessHandle process) {
    return HostFiles.readOrEmpty(Path.of("/proc/" + process.pid() + "/status"));
  }

  private String name() {
    return lab + "." + slot.name();
  }

  private LabDockerEngine engine() {
    return new LabDockerEngine(home);
  }
}
