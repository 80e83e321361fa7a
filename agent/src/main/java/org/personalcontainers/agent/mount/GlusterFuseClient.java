package org.personalcontainers.agent.mount;

import java.io.IOException;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.spec.HostPath;

/**
 * The FUSE client process of a mounted volume. Without a quorum of bricks it returns the same error
 * as a dead mount, but it recovers a few seconds after the bricks are back.
 */
record GlusterFuseClient(NodeFileSystem files) {
  boolean isRunning(HostPath mountPoint) throws IOException {
    return files.list("/proc").stream().anyMatch(pid -> serves(pid, mountPoint));
  }

  /**
   * Checks the process name first. Reading the command line of a process that hangs in the mount
   * can hang too.
   */
  private boolean serves(String pid, HostPath mountPoint) {
    return readProcFile(pid, "comm").equals("glusterfs\n")
        && readProcFile(pid, "cmdline").endsWith("\0" + mountPoint + "\0");
  }

  /** Returns an empty string if the process has exited or the entry is not a process. */
  private String readProcFile(String pid, String name) {
    try {
      return files.readPseudoFile("/proc/" + pid + "/" + name);
    } catch (IOException e) {
      return "";
    }
  }
}
