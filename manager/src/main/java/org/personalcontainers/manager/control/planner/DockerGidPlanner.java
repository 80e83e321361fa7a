package org.personalcontainers.manager.control.planner;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Gives the docker group the same GID on all nodes if they share a volume. The GID of the nodes
 * that own the volume's files wins, otherwise the most common GID. This way a new node changes its
 * GID, and nodes that already have files do not.
 */
final class DockerGidPlanner implements ResourcePlanner {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.DOCKER_GROUP.unnamed();

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    if (!sharesFiles(input)) {
      return;
    }
    SortedMap<NodeName, GroupId> gids = gids(input);
    if (gids.values().stream().distinct().count() > 1) {
      desiredGid(input, gids)
          .ifPresentOrElse(
              desired -> align(input, gids, desired, builder),
              () -> builder.addWaiting(SUBJECT, new Reason.Unknown(describeConflict(gids))));
    }
  }

  /**
   * A local volume stays local until the operator replicates it, whatever the storage driver is.
   */
  private static boolean sharesFiles(PlanningInput input) {
    return input.spec().storage().driver() == StorageSpec.Driver.GLUSTER
        && input.spec().storage().volumes().keySet().stream()
            .anyMatch(name -> !(input.ledger().volumes().get(name) instanceof VolumeRecord.Local));
  }

  private static String describeConflict(SortedMap<NodeName, GroupId> gids) {
    String perNode =
        gids.entrySet().stream()
            .map(entry -> entry.getValue() + " on " + entry.getKey())
            .collect(Collectors.joining(", "));
    return "the group's GID differs between nodes ("
        + perNode
        + "), and no node has reported yet which GID owns the files in the volumes";
  }

  private static SortedMap<NodeName, GroupId> gids(PlanningInput input) {
    TreeMap<NodeName, GroupId> gids = new TreeMap<>();
    for (NodeName node : input.spec().nodes().keySet()) {
      input
          .known(node, NodeStatus::host)
          .flatMap(HostStatus::dockerGid)
          .ifPresent(gid -> gids.put(node, gid));
    }
    return gids;
  }

  private static Optional<GroupId> desiredGid(
      PlanningInput input, SortedMap<NodeName, GroupId> gids) {
    TreeMap<NodeName, GroupId> owners = new TreeMap<>(gids);
    owners.keySet().removeIf(node -> !ownsFiles(input, node));
    for (Operation operation : input.ledger().operations().running()) {
      if (owners.isEmpty() && operation.task() instanceof VolumeTask.ReplicateVolume task) {
        return Optional.ofNullable(gids.get(task.source()));
      }
    }
    if (owners.isEmpty()) {
      owners.putAll(gids);
      owners.keySet().removeIf(node -> !hasLocalVolume(input, node));
    }
    if (!owners.isEmpty()) {
      return Optional.of(mostFrequent(owners));
    }
    GroupId mostCommon = mostFrequent(gids);
    boolean noFilesYet =
        input.ledger().volumes().values().stream()
            .noneMatch(VolumeRecord.Created.class::isInstance);
    return noFilesYet || isDecisive(input, gids, mostCommon)
        ? Optional.of(mostCommon)
        : Optional.empty();
  }

  /**
   * A node reports a volume's directory tree as complete only if the tree's group is the node's
   * docker group.
   */
  private static boolean ownsFiles(PlanningInput input, NodeName node) {
    return input
        .known(node, NodeStatus::mounts)
        .filter(mounts -> mounts.values().stream().anyMatch(DockerGidPlanner::hasCompleteTree))
        .isPresent();
  }

  private static boolean hasCompleteTree(MountStatus mount) {
    return mount.source() instanceof MountStatus.Source.Volume
        && mount.isResponsive()
        && mount.tree() == MountStatus.Tree.COMPLETE;
  }

  /** Returns true if the nodes that have not reported cannot change the result. */
  private static boolean isDecisive(
      PlanningInput input, SortedMap<NodeName, GroupId> gids, GroupId gid) {
    int nodeCount = input.spec().nodes().size();
    long votes = gids.values().stream().filter(gid::equals).count();
    return votes * 2 > nodeCount || gids.size() == nodeCount;
  }

  /** On a tie, the GID of the first node wins. */
  private static GroupId mostFrequent(SortedMap<NodeName, GroupId> gids) {
    Map<GroupId, Integer> votes = new LinkedHashMap<>();
    gids.values().forEach(gid -> votes.merge(gid, 1, Integer::sum));
    int maxVotes = Collections.max(votes.values());
    return votes.entrySet().stream()
        .filter(entry -> entry.getValue() == maxVotes)
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  /** Files in a local volume are owned by the node's current GID. */
  private static boolean hasLocalVolume(PlanningInput input, NodeName node) {
    return input.ledger().volumes().values().stream()
        .anyMatch(volumeRecord ->
            volumeRecord instanceof VolumeRecord.Local local && local.created().containsKey(node));
  }

  private static void align(
      PlanningInput input,
      SortedMap<NodeName, GroupId> gids,
      GroupId desired,
      PlanBuilder builder) {
    gids.forEach((node, gid) -> {
      if (gid.equals(desired)) {
        return;
      }
      if (hasLocalVolume(input, node)) {
        builder.addWaiting(SUBJECT, node, localFilesConflict(gid, desired));
      } else {
        builder.add(
            SUBJECT,
            new HostStep.SetDockerGid(
                node, desired, Optional.of(gid).filter(_ -> mayRunAdoptedServices(input, node))));
      }
    });
  }

  private static boolean mayRunAdoptedServices(PlanningInput input, NodeName node) {
    return !input.ledger().adoptedBricks().isEmpty()
        && input
            .known(node, NodeStatus::swarm)
            .filter(SwarmMembership.Inactive.class::isInstance)
            .isEmpty();
  }

  private static Reason localFilesConflict(GroupId gid, GroupId desired) {
    return new Reason.Advisory(
        "files in local volumes use GID " + gid + ", but shared volumes use GID " + desired,
        "run \"groupmod -g %s docker\" on that node, then chgrp the files with GID %s to the docker group"
            .formatted(desired, gid));
  }
}
