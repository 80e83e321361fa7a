package org.personalcontainers.manager.workload.check;

import java.util.List;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;

/** Refuses a stack that is too large for the store or for an agent. */
public final class StackSizeCheck implements DeploymentCheck {
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    requireSendable(input.resolved());
    return List.of();
  }

  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    StackRevisionRetention.of(file.context(), file.context().state(), input.name())
        .checkQuota(input.revision());
    return List.of();
  }

  /** The whole stack is sent in one step request, whose size is limited. */
  public static SecretReferences.Resolved requireSendable(SecretReferences.Resolved resolved) {
    long bytes = resolved.stack().compose().length();
    for (SwarmConfigOrSecret object : resolved.stack().secrets().values()) {
      bytes += object.encodedLength();
    }
    for (SwarmConfigOrSecret object : resolved.stack().configs().values()) {
      bytes += object.encodedLength();
    }
    if (bytes > DeployStackRequest.MAX_COMPRESSED_BYTES) {
      throw ApiException.badRequest(
          "the stack is too large: %d bytes after compression, the limit is %d"
              .formatted(bytes, DeployStackRequest.MAX_COMPRESSED_BYTES),
          DeployStackRequest.TOO_LARGE_REMEDY);
    }
    return resolved;
  }
}
