package org.personalcontainers.lab.real;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What runs a node's operating system: a container or a virtual machine. */
sealed interface NodeMachine permits NodeContainer, NodeVm {
  /** Returns the host PID of the container's init process or of QEMU, if the node is running. */
  Optional<Long> pid();

  void start(BrickDiskState brickDisk);

  /** Returns true when the running node accepts commands and systemd answers. */
  boolean hasSystemd(long pid);

  /** Returns what the node printed while it booted. */
  String consoleOutput();

  /** Returns the host's command line that runs a command on the node as root. */
  List<String> commandLine(long pid, List<String> arguments, boolean terminal);

  /** Returns the node's port on the lab's bridge. */
  String hostInterface(long pid);

  /** Returns the node's filesystems whose unwritten data is in the host's page cache. */
  List<Path> mountedDisks(long pid);

  void attachBrick(long pid);

  /** Kills the node's processes and releases its disks. */
  void destroy();
}
