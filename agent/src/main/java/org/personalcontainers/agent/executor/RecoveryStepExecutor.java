package org.personalcontainers.agent.executor;

import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;

/** Executes the steps that recover from lost nodes. */
record RecoveryStepExecutor(DockerDaemon docker, GlusterDaemon gluster) {
  StepResult forceNewSwarm(SwarmStep.ForceNewSwarm step) {
    return docker.cluster().ifKnown().filter(swarm -> !swarm.id().equals(step.swarm())).isPresent()
        ? StepResults.stale("this node is not a manager of swarm " + step.swarm())
        : StepResults.from(docker.forceNewCluster(step.advertise()));
  }

  StepResult reset(StorageStep.ResetLostNode step) {
    if (step.peer().isEmpty()) {
      return StepResults.from(docker.leave());
    }
    return StepResults.ifKnown(
        gluster.pool(),
        pool ->
            pool.self().equals(step.peer().get())
                ? resetAll()
                : StepResults.stale(
                    "this node has Gluster peer ID %s, expected %s"
                        .formatted(pool.self(), step.peer().get())));
  }

  /**
   * The self-heal daemon is not observed, so it is killed before the reset, which is. glusterd can
   * start it again until then.
   */
  private StepResult resetAll() {
    List<Supplier<DaemonResult>> actions =
        List.of(docker::leave, gluster::killClients, gluster::reset, gluster::killClients);
    for (Supplier<DaemonResult> action : actions) {
      DaemonResult result = action.get();
      if (!(result instanceof DaemonResult.Done)) {
        return StepResults.from(result);
      }
    }
    return StepResults.done();
  }
}
