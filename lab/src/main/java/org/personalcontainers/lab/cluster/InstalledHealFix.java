package org.personalcontainers.lab.cluster;

import org.personalcontainers.lab.real.RealNode;

/** Inspects the heal fix of a node, without the agent. */
public record InstalledHealFix(RealNode node) {
  /** Returns whether a translator was built, and glusterd will select it. */
  public boolean isBuilt() {
    return node.run(
            "sh",
            "-c",
            "cd /usr/lib/*/glusterfs/*/filter && ls *.heal-fix ../xlator/cluster/*-heal-fix-*.so")
        .ok();
  }

  /** Returns whether the running self-heal daemon has only the fixed translator. */
  public boolean isLoaded() {
    return isLoadedBy("^/usr.*name glustershd");
  }

  public boolean isLoadedByMount(String mountPoint) {
    return isLoadedBy("^/usr/sbin/glusterfs .* " + mountPoint + "$");
  }

  private boolean isLoadedBy(String commandLine) {
    String translators =
        "grep -o 'xlator/cluster/[a-z-]*' /proc/$(pgrep -nf '%s')/maps | grep -v /dht | uniq"
            .formatted(commandLine);
    return node.run("sh", "-c", translators).text().matches(".*/replicate-heal-fix-[a-f]*");
  }
}
