package org.personalcontainers.lab.real;

import java.util.Arrays;

/** The major version of Docker Engine on lab nodes. */
public enum LabDockerVersion {
  /** Debian 13's version. */
  V26,
  /** Debian 14's version, installed by docker-28.sh. */
  V28,
  /** The daemon of Docker's own packages, built by docker-29.sh. */
  V29;

  public static LabDockerVersion parse(String number) {
    return Arrays.stream(values())
        .filter(version -> version.toString().equals(number))
        .findFirst()
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "the lab does not have Docker " + number + "; choose 26, 28 or 29"));
  }

  @Override
  public String toString() {
    return name().substring(1);
  }
}
