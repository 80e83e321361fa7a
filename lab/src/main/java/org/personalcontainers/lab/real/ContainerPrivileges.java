package org.personalcontainers.lab.real;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The privileges of a node's container: everything except setting the clock and resource limits,
 * which all nodes share. {@code --privileged} would request these too, and fails if the host is
 * itself a container.
 */
final class ContainerPrivileges {
  private static final List<String> DROPPED = List.of("sys_resource", "sys_time");
  private static final List<String> RUN_OPTIONS =
      List.of(
          "--cap-add=ALL",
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

  /**
   * Docker's versions differ on a capability that the host lacks: Docker 20 starts the container
   * only with {@code --cap-drop} for it, and Docker 26 only without.
   */
  static List<String> runOptions(LabDockerEngine engine) {
    String version = engine.docker("version", "--format", "{{.Server.Version}}").output();
    String hostPrivileges = HostCommand.of("setpriv", "--dump").output();
    List<String> options = new ArrayList<>(RUN_OPTIONS);
    for (String capability : DROPPED) {
      if (version.startsWith("20.") || hostPrivileges.contains(capability)) {
        options.add("--cap-drop=" + capability.toUpperCase(Locale.ROOT));
      }
    }
    return options;
  }
}
