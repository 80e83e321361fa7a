package org.personalcontainers.manager.control.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.storage.VolumeDeletion;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.gluster.plan.VolumeDeletionPlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.BindMountUsers;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Checks that a volume can be deleted, and starts the operation. */
public record VolumeDeletionService(ApiContext context) {
  public VolumeDeletion delete(RequestContext request, VolumeName name)
      throws InterruptedException {
    VolumeRecord record = check(context.state(), name);
    OperationTask task = new VolumeTask.DeleteVolume(name);
    OperationService operations = new OperationService(context);
    // Repeating the request continues the operation, for example to approve it.
    Optional<Operation> running =
        context
            .state()
            .ledger()
            .operations()
            .runningOn(name)
            .filter(operation -> operation.task().equals(task));
    return new VolumeDeletion(
        running.isPresent() ? operations.get(running.get().id()) : operations.start(request, task),
        VolumeDeletionPlanner.consequence(name, record),
        List.copyOf(record.directories()));
  }

  private VolumeRecord check(ClusterState state, VolumeName name) {
    if (name.equals(BlockVolumeName.STORE) && !state.ledger().blocks().volumes().isEmpty()) {
      throw ApiException.conflict(
          "cannot delete volume " + name + ": it stores the block volumes",
          "move or delete them first; to list them, run: pcctl volume ls");
    }
    if (state.spec().storage().volumes().containsKey(name)) {
      throw ApiException.conflict(
          "cannot delete volume " + name + ": it is in cluster.yml",
          name.equals(BlockVolumeName.STORE)
              ? "set storage.block_volumes to false, and remove it from storage.volumes: pcctl cluster edit"
              : "remove it from storage.volumes first: pcctl cluster edit");
    }
    VolumeRecord record = state.ledger().volumes().get(name);
    if (record == null) {
      throw ApiException.notFound(
          "volume \"" + name + "\" not found",
          "to list the volumes that were removed from cluster.yml, run: pcctl cluster plan");
    }
    List<HostPath> mountPoints = mountPoints(state, name, record);
    List<String> users = new ArrayList<>();
    StackRepository.of(context)
        .running(state.stacks())
        .forEach((stack, revision) ->
            BindMountUsers.in(revision.stack(), mountPoints)
                .forEach(service -> users.add(stack + "_" + service)));
    if (!users.isEmpty()) {
      throw ApiException.conflict(
          "cannot delete volume " + name + ": these services use it: " + String.join(", ", users),
          "change or remove their stacks first: pcctl stack rm STACK");
    }
    return record;
  }

  private List<HostPath> mountPoints(ClusterState state, VolumeName name, VolumeRecord record) {
    PlanningInput input = context.lastPass().input();
    List<MountStatus.Source> sources = VolumeDeletionPlanner.mountSources(name, record);
    List<HostPath> mountPoints = new ArrayList<>();
    for (NodeName node : state.spec().nodes().keySet()) {
      input
          .known(node, NodeStatus::mounts)
          .orElseThrow(() ->
              ApiException.conflict(
                  "cannot delete volume %s: node %s does not report its mounts"
                      .formatted(name, node),
                  "all nodes must be reachable; to check them, run: pcctl cluster status"))
          .forEach((point, mount) -> {
            if (sources.contains(mount.source())) {
              mountPoints.add(point);
            }
          });
    }
    return mountPoints;
  }
}
