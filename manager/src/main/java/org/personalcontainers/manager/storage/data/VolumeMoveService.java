package org.personalcontainers.manager.storage.data;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.VolumeMove;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.DataTask.MoveData.Copy;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Checks that a volume can be moved, and starts the operation. */
public record VolumeMoveService(ApiContext context) {
  public VolumeMove move(RequestContext request, String name, VolumeMove.Request destination)
      throws InterruptedException {
    context.lastPass();
    ClusterState state = context.state();
    PlanningInput input = context.planningInput(state);
    StackData data = new StackData(state, StackRepository.of(context));
    StackData.Use use =
        data.find(name).stream()
            .findFirst()
            .orElseThrow(() ->
                ApiException.notFound(
                    "no stack uses \"" + name + "\"", "to list volumes, run: pcctl volume ls"));
    OperationService.checkNoConflict(state, new OperationScope.OfStack(use.stack()));
    Optional<NodeName> node = destination.node();
    if (node.filter(it -> !state.spec().nodes().containsKey(it)).isPresent()) {
      throw ApiException.notFound(
          "no node \"" + node.get() + "\"", "to list nodes, run: pcctl node ls");
    }
    StorageKind kind =
        destination.to().orElse(node.isPresent() ? use.mount().kind() : StorageKind.BLOCK);
    Move move = new Move(context, request, input, data, use, name);
    return kind == StorageKind.BLOCK && use.mount().kind() == kind
        ? move.attach(node)
        : move.copy(kind, node);
  }

  private record Move(
      ApiContext context,
      RequestContext request,
      PlanningInput input,
      StackData data,
      StackData.Use use,
      String name) {
    private ApiException refuse(String reason, String remedy) {
      return ApiException.conflict("cannot move " + name + ": " + reason, remedy);
    }

    VolumeMove attach(Optional<NodeName> requested) throws InterruptedException {
      BlockVolumeName volume = new BlockVolumeName(use.mount().volume());
      NodeName node =
          requested.orElseThrow(
              () -> refuse("it is a block volume already", "choose a node or another kind"));
      BlockPlacement placement = new BlockPlacement(input);
      BlockPlacement.Claim claim = placement.claims().get(volume);
      if (claim == null) {
        throw refuse(
            "its stack is stopped, so it is on no node",
            "to start the stack, run: pcctl stack start " + use.stack());
      }
      if (!placement.candidates(claim.group()).contains(node)) {
        throw refuse(
            node
                + " is not active, has not mounted the block store, or is excluded by the constraints or local volumes of "
                + NameListFormatter.format(claim.group().services()),
            "choose another node; to list them, run: pcctl node ls");
      }
      OperationTask task = new BlockVolumeTask.MoveBlockVolume(claim.stack(), volume, node);
      return new VolumeMove(
          new OperationService(context).start(request, task),
          claim.stack(),
          false,
          runningContent(data.state()));
    }

    private Optional<ContentHash> runningContent(ClusterState state) {
      return state.stacks().get(use.stack()) instanceof DesiredStack.Running run
          ? Optional.of(run.content())
          : Optional.empty();
    }

    VolumeMove copy(StorageKind kind, Optional<NodeName> node) throws InterruptedException {
      DataLocation source = checkSource();
      checkDestination(kind, node);
      NodeName first =
          source instanceof DataLocation.Local local
              ? local.node()
              : node.orElseGet(() -> anyNode(source));
      NodeName last = kind == StorageKind.LOCAL ? node.orElse(first) : first;
      VolumeSwitch change =
          VolumeSwitch.of(
              context,
              data.state(),
              use.stack(),
              use.mount().volume(),
              new VolumeLocation(kind, Optional.of(last).filter(_ -> kind == StorageKind.LOCAL)),
              request.actor());
      DataLocation target = change.target();
      if (target.equals(source)) {
        throw refuse("it is there already", "choose another node or kind");
      }
      ImageVolumeCheck.of(
              context, use.stack(), new StackStateLookup(context, use.stack()).effectiveRevision())
          .requireNoData();
      List<Copy> copies =
          first.equals(last)
              ? List.of(new Copy(first, source, target))
              : List.of(new Copy(first, source, staging()), new Copy(last, staging(), target));
      long limit =
          (kind == StorageKind.BLOCK ? change.mount() : use.mount())
              .limitBytes()
              .orElse(BlockVolumeGroup.DEFAULT_LIMIT_BYTES);
      OperationTask task =
          new DataTask.MoveData(
              use.stack(),
              use.mount().volume(),
              copies,
              limit,
              node.filter(_ -> kind == StorageKind.BLOCK),
              DataTask.Phase.PREPARING);
      copies.forEach(copy -> check(data.state(), copy));
      if (kind == StorageKind.BLOCK) {
        addBlockStore();
      }
      OperationList.Item operation =
          new OperationService(context)
              .start(
                  request,
                  state -> {
                    copies.forEach(copy -> check(state, copy));
                    return task;
                  });
      return new VolumeMove(
          operation, use.stack(), true, runningContent(change.proposal().state()));
    }

    private DataLocation checkSource() {
      DataLocation source =
          data.location(use.mount())
              .orElseThrow(() ->
                  refuse(
                      "it is outside the shared volume, has a driver, or exists on several nodes",
                      "copy its files to a new volume by hand"));
      for (StackName other : data.users(source)) {
        if (!other.equals(use.stack())) {
          throw refuse(
              "stack " + other + " uses these files too", "change or remove that stack first");
        }
      }
      return source;
    }

    private void checkDestination(StorageKind kind, Optional<NodeName> node) {
      if (kind == StorageKind.SHARED && node.isPresent()) {
        throw refuse("a shared directory is on all nodes", "omit the node, or choose another kind");
      }
      Optional<String> obstacle = VolumePlacement.blockVolumeObstacle(input);
      if (kind == StorageKind.BLOCK && obstacle.isPresent()) {
        throw refuse(obstacle.get(), "see docs/guides/storage.md");
      }
    }

    /** Prefers the node that has the volume, and then those that the services can run on. */
    private NodeName anyNode(DataLocation source) {
      Optional<NodeName> last =
          source instanceof DataLocation.Block(var volume)
              ? input.ledger().blocks().volume(volume).map(BlockLedger.Volume::node)
              : Optional.empty();
      var constraints =
          new PlacementConstraints(new NamedVolumes.Group(List.of(use.mount())).constraints());
      return Stream.of(
              NamedVolumes.node(use.mount().service()).stream(),
              last.stream(),
              input.spec().nodes().keySet().stream())
          .flatMap(nodes -> nodes)
          .filter(node -> !input.ledger().blocks().fenced().contains(node))
          .filter(node ->
              input
                  .member(node)
                  .filter(it -> it.availability() == Availability.ACTIVE && constraints.allow(it))
                  .isPresent())
          .findFirst()
          .orElseThrow(() -> refuse("no active node can run its services", "choose a node"));
    }

    /** Agents cannot send files to each other, so a copy goes through the shared volume. */
    private DataLocation staging() {
      HostPath path =
          LocalBindPlan.sharedDirectory(input.spec(), use.stack(), use.mount().volume());
      return data.directory(path.value()).orElseThrow();
    }

    private void check(ClusterState state, Copy copy) {
      if (state.stacks().get(use.stack()) instanceof DesiredStack.Running run && !run.hasPassed()) {
        throw refuse(
            "the last deployment of stack "
                + use.stack()
                + " has not passed its health check, so the stack may not start again",
            "wait for it or repair it, or else run: pcctl stack stop " + use.stack());
      }
      if (input.status(copy.node()).isEmpty()) {
        throw refuse(copy.node() + " is unreachable", "try again when it responds");
      }
      if (Stream.of(copy.from(), copy.to()).anyMatch(this::isUnreplicated)) {
        throw refuse(
            "this needs a replicated shared volume",
            "to create one, see: pcctl volume replicate --help");
      }
      if (!new StackData(state, data.repository()).users(copy.to()).isEmpty()
          || state.ledger().operations().running(DataTask.DeleteData.class).stream()
              .flatMap(task -> task.locations().stream())
              .anyMatch(deleted -> StackData.overlap(deleted, copy.to()))) {
        throw refuse(
            "a stack or an operation uses " + copy.to().description(),
            "choose another destination");
      }
    }

    private boolean isUnreplicated(DataLocation location) {
      return location instanceof DataLocation.Shared shared
          && input.spec().storage().sharedVolumes().stream()
              .filter(volume -> volume.mount().equals(shared.mount()))
              .noneMatch(volume ->
                  input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Created);
    }

    private void addBlockStore() throws InterruptedException {
      if (!input.spec().storage().hasBlockStore() && !request.isDryRun()) {
        context.changeReadingStore(state ->
            BlockStoreEditor.add(
                    new Proposal.Accepted(state),
                    context.history(),
                    context.clock().instant(),
                    request.actor())
                .orElseThrow(() ->
                    refuse(
                        "cluster.yml does not allow block volumes",
                        "set block_volumes: true under storage: pcctl cluster edit")));
      }
    }
  }
}
