package org.personalcontainers.manager.workload.registry;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask.PullImages;
import org.personalcontainers.core.status.StandbyStatus.ImageState;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.planner.ImagePullPlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.deploy.BackupBeforeUpdate;
import org.personalcontainers.manager.workload.deploy.DeploymentWriter;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Continues an update when the nodes have its images. After a failure, nothing has changed. */
public record ImagePullHandler(ApiContext context) implements OperationHandler<PullImages> {
  private static final String DONE = "the nodes have the images";

  @Override
  public Class<PullImages> type() {
    return PullImages.class;
  }

  /** The agent limits the time of each pull. */
  @Override
  public Wait advance(RunningOperation running, PullImages task) throws InterruptedException {
    List<ImagePullPlanner.Missing> missing =
        new ImagePullPlanner(context.lastPass().input(), running.operation(), task).missing();
    Optional<ImagePullPlanner.Missing> failed =
        missing.stream().filter(it -> it.status().state() == ImageState.FAILED).findFirst();
    if (!(context.state().stacks().get(task.stack()) instanceof DesiredStack.Running)) {
      fail(running, task, "the stack was stopped or removed");
    } else if (failed.isPresent()) {
      fail(
          running,
          task,
          "%s cannot pull %s: %s"
              .formatted(
                  failed.get().node(),
                  failed.get().image().withoutDigest(),
                  failed.get().status().error().orElse("unknown error")));
    } else if (missing.isEmpty()) {
      continueUpdate(running, task);
    }
    return Wait.LENGTHY_WORK;
  }

  private void continueUpdate(RunningOperation running, PullImages task)
      throws InterruptedException {
    try {
      running.commit(state ->
          task.backsUp() ? startBackup(running, task, state) : deploy(running, task, state));
    } catch (ApiException e) {
      if (List.of(ErrorCode.NO_LEADER, ErrorCode.UNAVAILABLE, ErrorCode.IN_PROGRESS)
          .contains(e.error().code())) {
        throw e;
      }
      fail(running, task, e.error().message() + "; " + e.error().remedy());
    }
  }

  private Proposal startBackup(RunningOperation running, PullImages task, ClusterState state) {
    Operation done =
        running.operation().withTask(task.followedBy(state.ledger().operations().nextId()));
    return new Proposal.Accepted(
        state
            .withFinished(done, Operation.State.SUCCEEDED, DONE, context.clock().instant())
            .withStarted(
                new BackupBeforeUpdate(context, task.stack()).taskOfPending(),
                done.requestedBy(),
                context.clock().instant()));
  }

  private Proposal deploy(RunningOperation running, PullImages task, ClusterState state) {
    Proposal deployment =
        new DeploymentWriter(context, task.stack())
            .deployPending(
                running.finished(state, Operation.State.SUCCEEDED, DONE),
                running.operation().requestedBy());
    return deployment instanceof Proposal.Accepted accepted
        ? new Proposal.Accepted(
            accepted.state(),
            Stream.concat(accepted.writes().stream(), deletePending(task).stream()).toList())
        : deployment;
  }

  @Override
  public void fail(RunningOperation running, PullImages task, String cause)
      throws InterruptedException {
    running.finish(
        Operation.State.FAILED,
        cause + ". The stack was not updated",
        state -> new Proposal.Accepted(state, deletePending(task)));
  }

  private List<DocumentWrite> deletePending(PullImages task) {
    return StackRepository.of(context).deletePending(task.stack()).stream().toList();
  }
}
