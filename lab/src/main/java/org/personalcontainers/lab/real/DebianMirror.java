package org.personalcontainers.lab.real;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the Debian mirror that the host uses. */
public final class DebianMirror {
  /** The Debian release of nodes and lab images. */
  public static final String SUITE = "trixie";

  private DebianMirror() {}

  /**
   * Prefers a source whose origin is Debian. The origin is unknown until the first apt-get update.
   */
  public static String ofHost() {
    return findMirror(List.of("Origin: Debian"))
        .or(() -> findMirror(List.of()))
        .orElseThrow(() ->
            new LabException(
                "no Debian mirror is configured on this machine; add one to the apt sources,"
                    + " then run: apt-get update"));
  }

  private static Optional<String> findMirror(List<String> extraFilters) {
    List<String> filters = new ArrayList<>(List.of("Identifier: Packages", "Component: main"));
    filters.addAll(extraFilters);
    List<String> command = new ArrayList<>(List.of("apt-get", "indextargets"));
    command.addAll(List.of("--format", "$(REPO_URI)"));
    command.addAll(filters);
    return HostCommand.of(command)
        .run()
        .out()
        .lines()
        .filter(line -> line.contains("debian") && !line.contains("security"))
        .findFirst();
  }
}
