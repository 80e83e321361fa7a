package org.personalcontainers.lab.drill.harness;

import java.util.List;
import org.personalcontainers.lab.real.RealNode;

/** A process that drills kill and that must be restarted quickly. */
public enum TargetProcess {
  AGENT("the agent", "systemctl show -P MainPID personal-containers-agent.service"),
  MANAGER("the manager", "systemctl show -P MainPID personal-containers-manager.service"),
  DOCKERD("dockerd", "systemctl show -P MainPID docker.service"),
  GLUSTERD("glusterd", "systemctl show -P MainPID glusterd.service"),
  BRICK("the brick process", "pgrep -o -x glusterfsd"),
  SELF_HEAL_DAEMON("the self-heal daemon", "pgrep -o -f 'volfile-id [s]hd/'"),
  MOUNT("the FUSE client", "pgrep -o -f 'glusterfs .*/opt/docker$'");

  /** The processes that systemd restarts without help. */
  public static final List<TargetProcess> DAEMONS = List.of(AGENT, MANAGER, DOCKERD, GLUSTERD);

  private final String description;
  private final String pidCommand;

  TargetProcess(String description, String pidCommand) {
    this.description = description;
    this.pidCommand = pidCommand;
  }

  public String description() {
    return description;
  }

  /** Returns the PID, or an empty string or 0 if the process is not running. */
  public String pidOn(RealNode node) {
    return node.run("sh", "-c", pidCommand).text();
  }

  public boolean isRunningOn(RealNode node) {
    return isRunningOn(node, "");
  }

  /**
   * Returns true if the process runs with a new PID. The PID is read once, because the process
   * could exit between two reads.
   */
  public boolean isRunningOn(RealNode node, String oldPid) {
    String pid = pidOn(node);
    return !pid.isEmpty() && !pid.equals("0") && !pid.equals(oldPid);
  }
}
