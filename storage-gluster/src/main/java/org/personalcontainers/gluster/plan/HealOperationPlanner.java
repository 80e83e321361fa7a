package org.personalcontainers.gluster.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.SplitBrainChoice;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/** Plans the operations that heal a volume or resolve files in split-brain. */
record HealOperationPlanner(
    OperationSteps steps, VolumeName volume, List<BrickLocation> dataBricks) {
  static void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      OperationSteps steps = new OperationSteps(operation, input, builder);
      if (operation.task() instanceof VolumeTask.HealFiles task) {
        of(steps, task.name()).ifPresent(planner -> planner.heal(task));
      } else if (operation.task() instanceof VolumeTask.ResolveSplitBrain task) {
        of(steps, task.name()).ifPresent(planner -> planner.resolve(task));
      }
    }
  }

  /** Ends the operation if a brick is about to change, because that needs an operation too. */
  private static Optional<HealOperationPlanner> of(OperationSteps steps, VolumeName volume) {
    PlanningInput input = steps.input();
    if (!(input.ledger().volumes().get(volume) instanceof VolumeRecord.Created created)
        || !input.spec().storage().volumes().containsKey(volume)
        || created.replacement().isPresent()
        || created.bricks().stream()
            .anyMatch(brick ->
                input.isRemoved(brick.node())
                    || !input.ledger().peers().containsKey(brick.node()))) {
      steps.fail("the volume or one of its bricks was removed or replaced");
      return Optional.empty();
    }
    Optional<GlusterVolume> observed = input.volume(volume);
    if (observed.isEmpty()) {
      steps.waitFor(new Reason.Unknown("the Gluster pool has not reported its volumes"));
    }
    return observed
        .map(actual -> created.bricks().subList(0, created.bricks().size() - actual.arbiters()))
        .map(bricks -> new HealOperationPlanner(steps, volume, trustedFirst(bricks, created)));
  }

  /** The first lookup decides which metadata wins if copies differ without a mark. */
  private static List<BrickLocation> trustedFirst(
      List<BrickLocation> bricks, VolumeRecord.Created created) {
    return bricks.stream()
        .sorted(Comparator.comparing(brick -> !created.brickChanges().isTrusted(brick)))
        .toList();
  }

  /** Gluster's own full heal reads only one brick, so it misses the files that this brick lacks. */
  private void heal(VolumeTask.HealFiles task) {
    for (BrickLocation brick : task.full() ? dataBricks : List.<BrickLocation>of()) {
      BackgroundJob job = new BackgroundJob.LookUpFiles(volume, brick.path());
      if (steps
          .awaitJob("checking the files on " + brick.node(), brick.node(), "check", job)
          .isEmpty()) {
        return;
      }
    }
    BackgroundJob job = new BackgroundJob.AwaitHeal(volume, task.full());
    steps
        .awaitJob("healing files", dataBricks.getFirst().node(), "heal", job)
        .ifPresent(_ -> steps.succeed("no files are pending heal"));
  }

  private void resolve(VolumeTask.ResolveSplitBrain task) {
    Set<NodeName> nodes = dataBricks.stream().map(BrickLocation::node).collect(Collectors.toSet());
    if (!task.files().stream().allMatch(file -> nodes.contains(file.keep()))) {
      steps.fail("a chosen node does not have a full copy of the volume");
      return;
    }
    if (!steps.awaitApproval(consequence(task.files()))) {
      return;
    }
    SortedMap<NodeName, BackgroundJob.OverwriteVersions.Source> sources = new TreeMap<>();
    List<String> savedIn = new ArrayList<>();
    for (BrickLocation brick : dataBricks) {
      PeerId host = Objects.requireNonNull(steps.input().ledger().peers().get(brick.node()));
      sources.put(brick.node(), new BackgroundJob.OverwriteVersions.Source(host, brick.path()));
      List<SplitBrainChoice> losing =
          task.files().stream().filter(file -> !file.keep().equals(brick.node())).toList();
      if (!losing.isEmpty()) {
        BackgroundJob save = new BackgroundJob.SaveVersions(brick.path(), task.saveAs(), losing);
        if (steps
            .awaitJob("saving the versions on " + brick.node(), brick.node(), "save", save)
            .isEmpty()) {
          return;
        }
        savedIn.add(
            brick.node() + ":" + SplitBrainChoice.saveDirectory(brick.path(), task.saveAs()));
      }
    }
    BackgroundJob overwrite = new BackgroundJob.OverwriteVersions(volume, sources, task.files());
    steps
        .awaitJob("resolving files", dataBricks.getFirst().node(), "overwrite", overwrite)
        .ifPresent(
            _ -> steps.succeed("the other versions are saved in " + String.join(", ", savedIn)));
  }

  private String consequence(List<SplitBrainChoice> files) {
    return files.size() == 1
        ? "save the other versions of %s in volume %s, then overwrite them with the version on %s"
            .formatted(files.getFirst().path(), volume, files.getFirst().keep())
        : "save the other versions of %d files in volume %s, then overwrite them with the chosen versions"
            .formatted(files.size(), volume);
  }
}
