package org.personalcontainers.cli.install;

import java.util.List;
import java.util.Optional;

/** The result of {@code pcctl node install}, for JSON and YAML output. */
public record InstallReport(List<HostResult> hosts, List<String> nextCommands) {
  /**
   * The result for one host.
   *
   * @param changes what was changed, or would be changed without --dry-run
   */
  public record HostResult(
      String host, String status, List<String> changes, Optional<String> error) {}
}
