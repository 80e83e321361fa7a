package org.personalcontainers.cli.cluster;

import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.SpecRevision;

/** Builds the requests that submit a complete cluster.yml to the manager. */
final class SpecUpdateRequests {
  private SpecUpdateRequests() {}

  /**
   * Builds a request for a file with a known base revision.
   *
   * @param revision the revision that the file is based on
   */
  static ApiCall<?, ApplySpecResult> basedOn(String yaml, long revision, String reason) {
    return ControlApi.APPLY_SPEC
        .call(new SpecRevision(revision, yaml))
        .with(ApiParameters.REASON, reason);
  }

  /**
   * Builds a request for a file without a known base revision. The manager rejects it if it matches
   * an older revision.
   *
   * @param latest the current revision
   */
  static ApiCall<?, ApplySpecResult> withoutBaseRevision(String yaml, long latest, String reason) {
    return basedOn(yaml, latest, reason).with(ApiParameters.REJECT_OLD_REVISION, true);
  }

  static long parseNumber(String label, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw CliException.invalidInput(
          "invalid value for " + label + ": \"" + text + "\": expected a number");
    }
  }
}
