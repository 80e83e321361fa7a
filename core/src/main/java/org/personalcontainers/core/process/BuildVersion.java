package org.personalcontainers.core.process;

/** The version of pcctl and the daemons, as printed by packaging/version.sh. */
public final class BuildVersion {
  /** The launchers set the property, because reading a jar's manifest costs time and memory. */
  public static final String NUMBER = System.getProperty("personal-containers.version", "unknown");

  private BuildVersion() {}
}
