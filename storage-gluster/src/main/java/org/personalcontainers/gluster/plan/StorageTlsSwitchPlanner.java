package org.personalcontainers.gluster.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry.StorageTlsChanged;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.ClusterTask.SwitchStorageTls;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Turns TLS on or off when cluster.yml differs from the ledger. Gluster processes with and without
 * TLS cannot connect to each other, so all of them restart together while the services are stopped.
 */
record StorageTlsSwitchPlanner(PlanningInput input, PlanBuilder builder) {
  void plan() {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof SwitchStorageTls(boolean enabled)) {
        run(new OperationSteps(operation, input, builder), enabled);
        return;
      }
    }
    input
        .spec()
        .storage()
        .tls()
        .filter(desired -> desired != input.ledger().usesStorageTls())
        .ifPresent(this::start);
  }

  private void start(boolean enabled) {
    if (!StorageTlsPlanner.hasVolumes(input)) {
      builder.add(StorageTlsPlanner.SUBJECT, new WriteLedger(new StorageTlsChanged(enabled)));
      return;
    }
    findBlocker(enabled)
        .ifPresentOrElse(
            reason -> builder.addWaiting(StorageTlsPlanner.SUBJECT, reason),
            () ->
                OperationSteps.start(
                    input, builder, StorageTlsPlanner.SUBJECT, new SwitchStorageTls(enabled)));
  }

  private Optional<Reason> findBlocker(boolean enabled) {
    for (VolumeName volume : volumes()) {
      if (!input.spec().storage().volumes().containsKey(volume)) {
        return Optional.of(
            new Reason.NeedsOperator(
                "TLS applies to all volumes, but volume " + volume + " is not in cluster.yml",
                "add the volume to cluster.yml again, or run: pcctl volume rm " + volume));
      }
    }
    Optional<String> missing =
        input.spec().nodes().keySet().stream()
            .flatMap(node -> missingOn(node, enabled).stream())
            .findFirst()
            .or(() ->
                new PoolView(input).isFullyConnected()
                    ? Optional.empty()
                    : Optional.of("all Gluster nodes to be connected to each other"));
    return missing.map(Reason.Prerequisite::new);
  }

  private Optional<String> missingOn(NodeName node, boolean enabled) {
    Optional<StorageTlsStatus> tls = input.storageTls(node);
    if (tls.isEmpty()) {
      return Optional.of(node + " to respond");
    }
    if (mounts(node).anyMatch(mount -> mount.adoption().isPresent())) {
      return Optional.of("the adoption of the mounts on " + node + " to complete");
    }
    return StorageTlsPlanner.nextCertificateStep(
            input.ledger(), input.ledger().storageNames(), node, tls.get())
        .filter(_ -> enabled)
        .map(_ -> "a storage certificate on " + node);
  }

  /** Once the ledger has the new setting, the other planners restart Gluster and mount again. */
  private void run(OperationSteps steps, boolean enabled) {
    if (input.ledger().usesStorageTls() != enabled) {
      if (areServicesStopped(steps) && areOptionsSet(steps, enabled)) {
        steps.add(new WriteLedger(new StorageTlsChanged(enabled)));
      }
      return;
    }
    List<NodeName> nodes = reachableNodes();
    long done = nodes.stream().filter(node -> isSwitched(node, enabled)).count();
    if (done > 0 && done == nodes.size()) {
      steps.succeed("storage TLS is " + (enabled ? "on" : "off"));
    } else {
      steps.progress("restarting Gluster and mounting the volumes", done, nodes.size());
    }
  }

  /** An unreachable node is skipped: its containers are restarted when it returns. */
  private boolean areServicesStopped(OperationSteps steps) {
    List<NodeName> nodes = reachableNodes();
    long done = nodes.stream().filter(node -> suspendMounts(steps, node)).count();
    if (done < nodes.size()) {
      steps.progress("stopping the services that use the volumes", done, nodes.size());
    }
    return done == nodes.size();
  }

  /** Returns true if nothing on the node uses a volume any more. */
  private boolean suspendMounts(OperationSteps steps, NodeName node) {
    if (!(input.observations().get(node) instanceof Observation.Reachable(var status, var jobs)
        && status.mounts() instanceof Fact.Known<SortedMap<HostPath, MountStatus>>(var mounts))) {
      return false;
    }
    List<Step> remaining = new ArrayList<>();
    mounts.forEach((mountPoint, mount) -> {
      if (mount.source() instanceof MountStatus.Source.Volume(var volume)
          && volumes().contains(volume)) {
        remaining.add(new HostStep.SuspendMount(node, volume, mountPoint));
      }
    });
    remaining.forEach(steps::add);
    // A block volume is detached, and its services are stopped, once the block store is unmounted.
    return remaining.isEmpty()
        && status.blocks().stream().allMatch(blocks -> blocks.devices().isEmpty())
        && jobs.stream().noneMatch(job -> job.step() instanceof HostStep.SuspendMount);
  }

  private List<NodeName> reachableNodes() {
    return input.spec().nodes().keySet().stream().filter(input.statuses()::containsKey).toList();
  }

  /** The options change first, while the peers are still connected. */
  private boolean areOptionsSet(OperationSteps steps, boolean enabled) {
    PoolView pool = new PoolView(input);
    SortedMap<String, String> options = VolumeOptions.tls(input, enabled);
    for (VolumeName name : volumes()) {
      Optional<GlusterVolume> volume = pool.volume(name);
      if (volume.filter(it -> it.options().entrySet().containsAll(options.entrySet())).isEmpty()) {
        steps.progress("changing the options of volume " + name, 0, 0);
        pool.commandBlocker()
            .ifPresentOrElse(
                blocker -> steps.waitFor(blocker),
                () ->
                    volume.ifPresent(it ->
                        steps.add(
                            new VolumeStep.SetVolumeOptions(
                                pool.coordinator().orElseThrow(), name, it.id(), options))));
        return false;
      }
    }
    return true;
  }

  private boolean isSwitched(NodeName node, boolean enabled) {
    List<MountStatus.Source> mounted =
        mounts(node).filter(MountStatus::isResponsive).map(MountStatus::source).toList();
    return input
            .storageTls(node)
            .filter(tls -> tls.mode() == StorageTlsStatus.Mode.of(enabled))
            .isPresent()
        && volumes().stream().map(MountStatus.Source.Volume::new).allMatch(mounted::contains);
  }

  private Stream<MountStatus> mounts(NodeName node) {
    return input.known(node, NodeStatus::mounts).stream()
        .flatMap(mounts -> mounts.values().stream());
  }

  private List<VolumeName> volumes() {
    return input.ledger().volumes().keySet().stream()
        .filter(name -> input.ledger().volumes().get(name) instanceof VolumeRecord.Created)
        .toList();
  }
}
