package org.personalcontainers.lab.real;

import java.util.Locale;

/** The supported CPU architectures, named as in Go, Debian and Docker. */
public enum CpuArchitecture {
  AMD64,
  ARM64;

  public static CpuArchitecture ofHost() {
    return parse(System.getProperty("os.arch"));
  }

  public static CpuArchitecture parse(String name) {
    return switch (name) {
      case "amd64", "x86_64" -> AMD64;
      case "aarch64", "arm64" -> ARM64;
      default ->
          throw new LabException.InvalidRequestException(
              "unsupported CPU architecture \"" + name + "\"; use amd64 or arm64");
    };
  }

  /** Returns the name that QEMU and the kernel use. */
  String machineName() {
    return switch (this) {
      case AMD64 -> "x86_64";
      case ARM64 -> "aarch64";
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
