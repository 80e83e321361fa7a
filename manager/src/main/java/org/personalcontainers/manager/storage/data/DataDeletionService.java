package org.personalcontainers.manager.storage.data;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.DataTask.DeleteData;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Finds the copies of named volumes that no stack uses, and starts their deletion. */
public record DataDeletionService(ApiContext context) {
  /** Deletes a volume, or what remains at its former places after a move. */
  public OperationList.Item delete(RequestContext request, String name)
      throws InterruptedException {
    Inventory inventory = inventory();
    List<DataLocation> copies = inventory.copies(name);
    if (copies.isEmpty()) {
      throw ApiException.notFound(
          "volume \"" + name + "\" not found", "to list volumes, run: pcctl volume ls");
    }
    List<DataLocation> unused =
        copies.stream().filter(it -> inventory.data().users(it).isEmpty()).toList();
    // If all copies are in use, the check at the start names the stack.
    return start(
        request, inventory.owner(name), unused.isEmpty() ? copies : unused, Optional.empty());
  }

  /**
   * Keeps directories of the shared volume, external volumes and the volumes that other stacks use.
   */
  public OperationList.Item deleteAll(RequestContext request, StackName stack)
      throws InterruptedException {
    Inventory inventory = inventory();
    List<DataLocation> copies =
        inventory.volumesOf(stack).stream()
            .flatMap(name -> inventory.copies(name).stream())
            .filter(copy -> inventory.data().users(copy).stream().allMatch(stack::equals))
            .toList();
    if (copies.isEmpty()) {
      throw ApiException.notFound(
          "stack \"" + stack + "\" has no volume of its own",
          "to list volumes, run: pcctl volume ls");
    }
    boolean dryRun = request.isDryRun();
    return start(request, Optional.of(stack), copies, Optional.of(stack).filter(_ -> dryRun));
  }

  /** Repeating the request continues the operation, for example to approve it. */
  private OperationList.Item start(
      RequestContext request,
      Optional<StackName> stack,
      List<DataLocation> copies,
      Optional<StackName> ignoredUser)
      throws InterruptedException {
    OperationService operations = new OperationService(context);
    for (Operation running : context.state().ledger().operations().running()) {
      if (running.task() instanceof DeleteData task && task.locations().equals(copies)) {
        return operations.get(running.id());
      }
    }
    PlanningInput input = context.lastPass().input();
    BlockPlacement placement = new BlockPlacement(input);
    NodeName via =
        input.statuses().keySet().stream()
            .min(Comparator.comparing(node -> !placement.hasStore(node)))
            .orElseThrow(() -> ApiException.unavailable("no node is reachable", "try again"));
    return operations.start(
        request,
        state -> {
          StackData data = new StackData(state, StackRepository.of(context));
          for (DataLocation copy : copies) {
            for (StackName user : data.users(copy)) {
              if (!ignoredUser.equals(Optional.of(user))) {
                throw ApiException.conflict(
                    "cannot delete %s: stack %s uses it".formatted(copy.description(), user),
                    "to remove the stack with its volumes, run: pcctl stack rm "
                        + user
                        + " --volumes");
              }
            }
          }
          return new DeleteData(stack, copies, via, DataTask.Phase.PREPARING);
        });
  }

  private Inventory inventory() {
    PlanningInput input = context.lastPass().input();
    return new Inventory(
        context,
        new StackData(context.state(), StackRepository.of(context)),
        new VolumePins(context.cluster().documents()).entries(),
        context.dockerVolumes(input, false));
  }

  /** What the cluster has recorded, and the Docker volumes of the nodes that responded. */
  private record Inventory(
      ApiContext context,
      StackData data,
      List<VolumePins.Entry> records,
      SortedMap<NodeName, DockerVolumes> reported) {
    List<DataLocation> copies(String name) {
      Set<DataLocation> copies = new LinkedHashSet<>();
      data.directory(name).ifPresent(copies::add);
      NamedVolumes.blockName(name)
          .filter(data.state().ledger().blocks().volumes()::containsKey)
          .ifPresent(volume -> copies.add(new DataLocation.Block(volume)));
      reported.forEach((node, found) -> {
        if (found.volumes().stream().anyMatch(it -> it.local() && it.name().equals(name))) {
          copies.add(new DataLocation.Local(name, node));
        }
      });
      for (VolumePins.Entry entry : records) {
        if (entry.volume().equals(name)) {
          entry.node().ifPresent(node -> copies.add(new DataLocation.Local(name, node)));
          if (entry.kind() == StorageKind.BLOCK) {
            copies.add(new DataLocation.Block(new BlockVolumeName(name)));
          }
          sharedDirectory(entry)
              .filter(directory -> entry.kind() == StorageKind.SHARED || mayExist(directory))
              .ifPresent(copies::add);
        }
      }
      return List.copyOf(copies);
    }

    private Optional<DataLocation> sharedDirectory(VolumePins.Entry entry) {
      try {
        return data.directory(
            LocalBindPlan.sharedDirectory(data.state().spec(), entry.stack(), entry.volume())
                .value());
      } catch (ApiException cannotBeShared) {
        return Optional.empty();
      }
    }

    private boolean mayExist(DataLocation directory) {
      return directory instanceof DataLocation.Shared shared
          && !new BindSourceUploads(context).isAbsent(shared.path());
    }

    Optional<StackName> owner(String name) {
      return records.stream()
          .filter(entry -> entry.volume().equals(name))
          .map(VolumePins.Entry::stack)
          .findFirst();
    }

    /** An external volume has a record too, but neither the stack's label nor its prefix. */
    SortedSet<String> volumesOf(StackName stack) {
      SortedSet<String> names = new TreeSet<>();
      reported.values().stream()
          .flatMap(node -> node.volumes().stream())
          .filter(volume -> volume.local() && volume.stack().equals(Optional.of(stack.value())))
          .forEach(volume -> names.add(volume.name()));
      records.stream()
          .filter(entry -> entry.stack().equals(stack))
          .filter(entry -> entry.volume().startsWith(stack + "_"))
          .filter(entry -> entry.moved() || entry.node().filter(reported::containsKey).isEmpty())
          .forEach(entry -> names.add(entry.volume()));
      data.state()
          .ledger()
          .blocks()
          .volumes()
          .forEach((name, volume) -> {
            if (volume.stack().equals(stack) && name.value().startsWith(stack + "_")) {
              names.add(name.value());
            }
          });
      return names;
    }
  }
}
