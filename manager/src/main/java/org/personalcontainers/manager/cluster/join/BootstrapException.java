package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import java.util.List;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.Bootstrapper.Result;
import org.personalcontainers.transport.join.BootstrapClaimResponse;

/** Thrown if bootstrap fails before anything was created. */
final class BootstrapException extends RuntimeException {
  private final transient Result.Rejected rejection;

  BootstrapException(String message, String remedy, List<String> problems) {
    this(new Result.Rejected(message, remedy, problems, false));
  }

  private BootstrapException(Result.Rejected rejection) {
    super(rejection.message());
    this.rejection = rejection;
  }

  /** Creates a retryable failure, for a node that may be booting or busy. */
  static BootstrapException retryable(String message, String remedy) {
    return new BootstrapException(new Result.Rejected(message, remedy, List.of(), true));
  }

  static BootstrapException agentUnreachable(IOException e) {
    return retryable(
        "the local agent is unreachable: " + e.getMessage(),
        "to check the agent, run: systemctl status personal-containers-agent");
  }

  /** Creates the failure for a node that denied the claim. */
  static BootstrapException denied(NodeName node, BootstrapClaimResponse response) {
    return switch (response) {
      case BootstrapClaimResponse.AlreadyClaimed(var cluster, var claimant, var left) ->
          new BootstrapException(
              "node %s is reserved by a bootstrap of cluster \"%s\" that is running on %s"
                  .formatted(node, cluster, claimant),
              "wait for that bootstrap to finish; if it fails, try again in "
                  + left.toSeconds()
                  + "s",
              List.of());
      case BootstrapClaimResponse.AlreadyMember(var cluster, var id) ->
          new BootstrapException(
              "node " + node + " already belongs to cluster \"" + cluster + "\" (" + id + ")",
              "leave the node out; to reset it, see \"Uninstall\" in docs/troubleshooting.md",
              List.of());
      case BootstrapClaimResponse.Failed(String reason) ->
          new BootstrapException(node + ": " + reason, "fix the problem and try again", List.of());
      case BootstrapClaimResponse.Granted _ ->
          throw new IllegalStateException("the claim was granted");
    };
  }

  Result.Rejected rejection() {
    return rejection;
  }
}
