package org.personalcontainers.lab.real;

import java.util.List;

/**
 * The privileges of a node's container: everything except setting the clock and resource limits,
 * which all nodes share. {@code --privileged} would request these too, and fails if the host is
 * itself a container.
 */
final class ContainerPrivileges {
  static final List<String> RUN_OPTIONS =
      List.of(
          "--cap-add=ALL",
          "--cap-drop=SYS_RESOURCE",
          "--cap-drop=SYS_TIME",
          "--security-opt=seccomp=unconfined",
          "--security-opt=apparmor=unconfined",
          "--security-opt=systempaths=unconfined",
          "--device-cgroup-rule=a *:* rwm",
          "--device=/dev/fuse",
          "--device=/dev/loop-control",
          "--cgroupns=private",
          // Limited in size, because they use the host's memory.
          "--tmpfs=/run:exec,mode=755,size=128m",
          "--tmpfs=/tmp:exec,mode=1777,size=256m",
          "--stop-signal=SIGRTMIN+3");

  private ContainerPrivileges() {}
}
