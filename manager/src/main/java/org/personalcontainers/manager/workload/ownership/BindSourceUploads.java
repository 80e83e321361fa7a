package org.personalcontainers.manager.workload.ownership;

import java.io.IOException;
import java.util.Optional;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.workload.AgentUploadRequest;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.api.workload.UploadResult.UploadState;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Passes the content of local bind mount sources to an agent, which writes it to the cluster
 * volume. The manager keeps no state about an upload.
 */
public record BindSourceUploads(ApiContext context) {

  /** Marks the planned uploads whose path already exists. */
  public DeployStackResult checkExisting(DeployStackResult plan) {
    return plan.withMounts(plan.mounts().stream().map(this::checkExisting).toList());
  }

  private BindMapping checkExisting(BindMapping mount) {
    return mount.action() == BindMapping.Action.UPLOAD && exists(mount.path().orElseThrow())
        ? new BindMapping(mount.source(), BindMapping.Action.KEEP, mount.path())
        : mount;
  }

  /** Returns false if the path exists, or if no node can check it. */
  public boolean isAbsent(HostPath path) {
    try {
      return !exists(path);
    } catch (ApiException | InvalidValueException cannotCheck) {
      return false;
    }
  }

  boolean exists(HostPath path) {
    return send(path, Optional.empty()).state() == UploadState.EXISTS;
  }

  /** Throws if no node can check it. */
  public boolean exists(DataLocation.Shared data) {
    return data.path().equals(data.mount())
        || send(data.mount(), data.path(), Optional.empty()).state() == UploadState.EXISTS;
  }

  public UploadResult upload(StackName stack, UploadPiece piece, RequestContext apiRequest)
      throws InterruptedException {
    HostPath path = LocalBindPlan.target(context.state().spec(), stack, piece.source());
    StackAuthorizer.of(context, apiRequest).checkUpload(stack, path);
    new StackOwnership(context, stack).claim(apiRequest, this);
    boolean dryRun = apiRequest.isDryRun();
    UploadResult result = send(path, dryRun ? Optional.empty() : Optional.of(piece));
    if (result.state() == UploadState.UPLOADED) {
      context.recordEvent(
          apiRequest,
          EventType.STACK_FILES_UPLOADED,
          EventSubject.Kind.STACK.named(stack),
          "uploaded " + piece.source() + " to " + path);
    }
    return result;
  }

  private UploadResult send(HostPath path, Optional<UploadPiece> piece) {
    return send(LocalBindPlan.volume(context.state().spec()).mount(), path, piece);
  }

  /** Uses the deploying node, because a new service starts there if the volume is not shared. */
  private UploadResult send(HostPath volume, HostPath path, Optional<UploadPiece> piece) {
    PlanningInput input = context.lastPass().input();
    NodeSpec node =
        Planner.deployingNode(input)
            .map(name -> input.spec().nodes().get(name))
            .orElseThrow(
                () -> ApiException.unavailable("no swarm manager is reachable", "try again"));
    try {

      return context
          .agents()
          .send(node, AgentEndpoints.UPLOAD.call(new AgentUploadRequest(volume, path, piece)));
    } catch (IOException e) {
      throw ApiException.unavailable(
          "cannot upload to " + path + ": " + e.getMessage(),
          "deploy the stack again; to check the volume, run: pcctl volume ls");
    }
  }
}
