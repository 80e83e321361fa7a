package org.personalcontainers.manager.cluster.spec;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.storage.ReplicationPlan;
import org.personalcontainers.core.api.storage.ReplicationPlan.Directory;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.BrickLayout;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.history.ReplicationYamlEditor;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.AgentErrorException;

/** Checks a request to replicate a local volume, and starts the operation. */
public record VolumeReplicationService(ApiContext context) {
  private static final int REPLICAS = 3;
  private static final Duration AGENT_TIMEOUT = Duration.ofSeconds(15);

  /** Each file takes at least one block, and Gluster stores metadata for it. */
  private static final long BYTES_PER_FILE = 4096;

  public ReplicationPlan replicate(RequestContext request, VolumeName name, Optional<NodeName> from)
      throws InterruptedException {
    ClusterState state = context.state();
    VolumeRecord.Local local = requireLocal(state, name);
    String before = context.history().yaml(state);
    String yaml = ReplicationYamlEditor.edit(before, state.spec(), name, REPLICAS);
    ClusterSpec spec = SpecUpdater.parseSpec(yaml);
    List<Directory> directories = inspect(state.spec(), local);
    List<String> restarts =
        directories.stream()
            .flatMap(directory -> directory.contents().users().stream())
            .distinct()
            .sorted()
            .toList();
    List<String> named = new StackData(state, StackRepository.of(context)).convertibleVolumes();
    boolean dryRun = request.isDryRun();
    Optional<Directory> source = chooseSource(directories, from);
    if (source.isEmpty()) {
      if (dryRun) {
        return new ReplicationPlan(
            name, directories, Optional.empty(), List.of(), restarts, "", named, Optional.empty());
      }
      throw ApiException.conflict(
          "several nodes have files in volume \"%s\"; nothing was changed".formatted(name),
          "to list them, run: pcctl volume replicate " + name + " --dry-run");
    }
    NodeName node = source.get().node();
    VolumeSpec volume = Objects.requireNonNull(spec.storage().volumes().get(name));
    BrickLayout layout = BrickLayout.of(context.planningInput(state), volume, List.of(node));
    checkTargets(spec, layout, source.get());
    SortedMap<NodeName, HostPath> paths = new TreeMap<>();
    directories.forEach(directory -> paths.put(directory.node(), directory.path()));
    OperationTask task = new VolumeTask.ReplicateVolume(name, node, paths);
    SpecUpdater.SpecUpdate update =
        new SpecUpdater.SpecUpdate(
            state.ledger().revision(),
            yaml,
            task.description(),
            Optional.empty(),
            Optional.of(task));
    String diff =
        new SpecUpdater(context)
            .applySpec(update, request, EventType.SPEC_CHANGED, EventSubject.CLUSTER)
            .diff();
    Optional<OperationId> operation =
        dryRun
            ? Optional.empty()
            : context.state().ledger().operations().latestLike(task).map(Operation::id);
    return new ReplicationPlan(
        name, directories, Optional.of(node), layout.nodes(), restarts, diff, named, operation);
  }

  private static VolumeRecord.Local requireLocal(ClusterState state, VolumeName name) {
    if (!state.spec().storage().volumes().containsKey(name)) {
      throw ApiException.notFound(
          "no volume \"" + name + "\"", "to list volumes, run: pcctl volume ls");
    }
    OperationService.checkNoConflict(state, new OperationScope.OfVolume(name));
    if (!(state.ledger().volumes().get(name) instanceof VolumeRecord.Local local)) {
      throw ApiException.conflict(
          "volume \"" + name + "\" is not a local volume",
          "to see its bricks, run: pcctl volume status; to change their number, set replicas with: pcctl cluster edit");
    }
    int nodes = state.spec().nodes().size();
    if (nodes < REPLICAS) {
      throw ApiException.conflict(
          "replication requires %d nodes, but the cluster has %d".formatted(REPLICAS, nodes),
          "add nodes with: pcctl node install");
    }
    return local;
  }

  /** Every node must respond, because any of them can have files that the user needs. */
  private List<Directory> inspect(ClusterSpec spec, VolumeRecord.Local local)
      throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Directory>> futures =
          spec.nodes().values().stream()
              .map(node -> threads.submit(() -> inspect(node, local)))
              .toList();
      List<Directory> directories = new ArrayList<>();
      for (Future<Directory> future : futures) {
        directories.add(future.get());
      }
      return directories;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ApiException refusal ? refusal : new IllegalStateException(e);
    }
  }

  private Directory inspect(NodeSpec node, VolumeRecord.Local local) {
    BrickLocation location = local.created().get(node.name());
    if (location == null) {
      throw cannotInspect(node, "the node is still being set up");
    }
    var call =
        AgentEndpoints.GET_DIRECTORY_CONTENTS.with(AgentEndpoints.DIRECTORY, location.path());
    try {
      return new Directory(
          node.name(), location.path(), context.agents().send(node, call, AGENT_TIMEOUT));
    } catch (AgentErrorException e) {
      throw cannotInspect(node, e.error().message());
    } catch (IOException e) {
      throw cannotInspect(node, "its agent did not respond");
    }
  }

  private static ApiException cannotInspect(NodeSpec node, String reason) {
    return ApiException.conflict(
        "cannot check the volume's directory on %s: %s; nothing was changed"
            .formatted(node.name(), reason),
        "try again when all nodes are ready; to check them, run: pcctl cluster status");
  }

  /** Returns empty if the user has to choose. */
  private static Optional<Directory> chooseSource(
      List<Directory> directories, Optional<NodeName> from) {
    if (from.isPresent()) {
      return Optional.of(
          directories.stream()
              .filter(directory -> directory.node().equals(from.get()))
              .findFirst()
              .orElseThrow(() ->
                  ApiException.notFound(
                      "no node \"" + from.get() + "\"", "to list nodes, run: pcctl node ls")));
    }
    List<Directory> withFiles =
        directories.stream().filter(directory -> directory.contents().mayHaveFiles()).toList();
    if (withFiles.isEmpty()) {
      return directories.stream()
          .min(Comparator.comparing(directory -> directory.contents().users().isEmpty()));
    }
    return Optional.of(withFiles.getFirst()).filter(_ -> withFiles.size() == 1);
  }

  private void checkTargets(ClusterSpec spec, BrickLayout layout, Directory source) {
    VolumeSpec volume = layout.spec();
    if (!layout.replicaNodes().contains(source.node())) {
      throw ApiException.conflict(
          "cluster.yml does not place a full replica of volume \"%s\" on %s; nothing was changed"
              .formatted(volume.name(), source.node()),
          "change the volume's nodes or arbiter with: pcctl cluster edit");
    }
    DirectorySpace data =
        new DirectorySpace(
            source.contents().bytes() + source.contents().files() * BYTES_PER_FILE, 0);
    for (NodeName node : layout.replicaNodes()) {
      Optional<String> shortage =
          Optional.ofNullable(spec.nodes().get(node))
              .filter(_ -> !node.equals(source.node()))
              .flatMap(target -> context.measure(target, volume.brickRoot().resolve("new")))
              .flatMap(data::shortage);
      if (shortage.isPresent()) {
        throw ApiException.conflict(
            "not enough space for a copy of volume \"%s\" in %s on %s: %s; nothing was changed"
                .formatted(volume.name(), volume.bricks(), node, shortage.get()),
            "free some space on %s, or delete files from %s on %s"
                .formatted(node, volume.mount(), source.node()));
      }
    }
  }
}
