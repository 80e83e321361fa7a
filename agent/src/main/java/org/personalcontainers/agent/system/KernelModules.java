package org.personalcontainers.agent.system;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.status.Fact;

/** Checks whether kernel modules are loaded, built in or installed for the running kernel. */
public record KernelModules(NodeFileSystem files) {
  /** Returns those of the given modules that are not available. */
  public Fact<SortedSet<String>> missing(List<String> modules) throws IOException {
    TreeSet<String> absent = new TreeSet<>(modules);
    absent.removeIf(module -> files.isDirectory("/sys/module/" + module));
    String directory = "/lib/modules/" + files.readPseudoFile("/proc/sys/kernel/osrelease").strip();
    if (absent.isEmpty() || files.exists(directory + "/modules.dep")) {
      String available =
          readList(directory, "modules.dep") + readList(directory, "modules.builtin");
      absent.removeIf(module -> available.contains("/" + module + ".ko"));
      return Fact.known(absent);
    }
    return Fact.unknown(
        "cannot check the kernel modules %s: %s does not exist"
            .formatted(String.join(", ", absent), directory));
  }

  /**
   * Returns whether the kernel has IPVS, or empty if that is unknown. An installed module counts,
   * because Docker loads it on demand.
   */
  public Optional<Boolean> hasIpvs() throws IOException {
    if (files.exists("/proc/net/ip_vs")) {
      return Optional.of(true);
    }
    // Only a kernel that can load modules has /proc/modules. A container, such as LXC, cannot.
    boolean loadsModules = files.exists("/proc/modules") && !files.exists("/run/systemd/container");
    return missing(List.of("ip_vs"))
        .ifKnown()
        .map(SortedSet::isEmpty)
        .or(() -> loadsModules ? Optional.empty() : Optional.of(false));
  }

  private String readList(String directory, String list) throws IOException {
    return files.read(directory + "/" + list).orElse("");
  }

  /** Returns true only if the module is known to be missing, and false if that is unknown. */
  public boolean isKnownMissing(String module) throws IOException {
    return missing(List.of(module)).ifKnown().filter(absent -> !absent.isEmpty()).isPresent();
  }
}
