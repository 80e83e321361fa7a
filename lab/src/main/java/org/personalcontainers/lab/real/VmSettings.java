package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The hardware of a node that is a virtual machine. */
public record VmSettings(CpuArchitecture architecture, String memory) {
  public static final String DEFAULT_MEMORY = "2G";

  private static final Pattern MEMORY = Pattern.compile("[1-9][0-9]{0,2}G|[1-9][0-9]{2,5}M");
  private static final Pattern VIRTUALIZATION_FLAG = Pattern.compile("\\b(vmx|svm)\\b");

  public VmSettings {
    if (!MEMORY.matcher(memory).matches()) {
      throw new LabException.InvalidRequestException(
          "invalid memory size \"" + memory + "\"; use a size such as 1G or 768M");
    }
  }

  /**
   * Returns false if KVM can run the machine. Some cloud hosts offer /dev/kvm without hardware
   * support, and that cannot boot an ordinary kernel.
   */
  boolean isEmulated() {
    return architecture != CpuArchitecture.ofHost()
        || !Files.isWritable(Path.of("/dev/kvm"))
        || (architecture == CpuArchitecture.AMD64
            && !VIRTUALIZATION_FLAG
                .matcher(HostFiles.readOrEmpty(Path.of("/proc/cpuinfo")))
                .find());
  }
}
