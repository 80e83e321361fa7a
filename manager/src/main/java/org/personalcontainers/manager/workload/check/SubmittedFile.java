package org.personalcontainers.manager.workload.check;

import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.request.ApiContext;

/**
 * A compose file that is being deployed, and the request that submitted it.
 *
 * @param name the file's name, for messages
 * @param compose the file as its author wrote it, before the cluster places its volumes and adds
 *     networks
 * @param setsEmail whether the request also sets ingress.email, after the deployment
 */
public record SubmittedFile(
    ApiContext context, Caller caller, String name, ComposeFile compose, boolean setsEmail) {
  /** The compose file can contain passwords. */
  @Override
  public String toString() {
    return "SubmittedFile[" + name + "]";
  }
}
