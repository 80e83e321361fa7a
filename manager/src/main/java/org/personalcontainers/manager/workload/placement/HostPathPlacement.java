package org.personalcontainers.manager.workload.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.MountStorageView;

/** Finds the node that has the data of a service's writable paths outside the cluster's volumes. */
record HostPathPlacement(VolumePlacement placement, StackName stack, List<VolumeMount> previous) {
  /** Returns the mounts of the paths that a service writes to, also those that only read. */
  List<VolumeMount> pinned(ComposeFile file) {
    StorageChoices choices = StorageChoices.of(file.values());
    List<VolumeMount> all =
        VolumeMount.all(file, stack).stream()
            .filter(mount -> !ComposeYaml.needsSeveralNodes(file, mount.service()))
            .toList();
    List<String> written =
        all.stream()
            .filter(mount -> MountStorageView.isOnOneNode(placement.input(), file, mount, choices))
            .map(VolumeMount::volume)
            .toList();
    return all.stream().filter(mount -> written.contains(mount.volume())).toList();
  }

  /**
   * Returns the nodes in order of preference: where the service is pinned, where it runs, where the
   * path has the most data, and where it exists. Returns none if no node was asked.
   */
  List<NodeName> nodes(VolumeMount mount, boolean isConstrained) {
    List<NodeName> pinned =
        previous.stream()
            .filter(old -> old.volume().equals(mount.volume()))
            .flatMap(old -> NamedVolumes.node(old.service()).stream())
            .toList();
    if (!pinned.isEmpty()) {
      return pinned;
    }
    List<NodeName> running = running(mount).toList();
    if (!running.isEmpty()) {
      return running;
    }
    HostPath path = mount.directory().orElseThrow();
    Map<NodeName, DirectorySpace> found = placement.measure().apply(path);
    for (NodeName node : placement.input().spec().nodes().keySet()) {
      if (!isConstrained
          && !found.isEmpty()
          && !found.containsKey(node)
          && placement.input().member(node).isPresent()) {
        throw ApiException.conflict(
            "cannot choose a node for service %s: %s is unreachable and may have data in %s"
                .formatted(mount.service().name(), node, path),
            "try again when that node responds, or set a constraint such as node.hostname == NODE");
      }
    }
    // Without the path, a task fails on any node, and the warning says where to create it.
    return found.entrySet().stream()
        .sorted(
            Comparator.comparing((Map.Entry<NodeName, DirectorySpace> node) ->
                    !node.getValue().exists().orElse(true))
                .thenComparingLong(node -> -node.getValue().usedBytes())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Earlier versions did not pin such a service. */
  private Stream<NodeName> running(VolumeMount mount) {
    PlanningInput input = placement.input();
    Set<SwarmNodeId> ids =
        input
            .observedStack(stack)
            .filter(_ -> previous.stream().anyMatch(old -> old.volume().equals(mount.volume())))
            .map(it -> it.services().get(mount.service().name()))
            .flatMap(ServiceStatus::placement)
            .<Set<SwarmNodeId>>map(ServiceStatus.Placement::nodes)
            .orElse(Set.of());
    return input.spec().nodes().keySet().stream()
        .filter(node -> input.member(node).filter(it -> ids.contains(it.id())).isPresent());
  }

  /** Returns a warning for each path that has left a node, because its files stay there. */
  Stream<String> leftBehind(ComposeFile file) {
    StorageChoices choices = StorageChoices.of(file.values());
    return previous.stream()
        .flatMap(old ->
            old.directory().stream()
                .filter(path ->
                    choices.find(path.value()).isPresent() && !choices.isExternal(path.value()))
                .map(path ->
                    "%1$s:%2$s now starts without the files in %3$s; to add them, stop the stack, and run on their node: pcctl stack cp %4$s %3$s/. %1$s:%2$s"
                        .formatted(old.service().name(), old.mount().target(), path, stack)));
  }

  static String warning(VolumeMount mount, NodeName node) {
    return ("service %s runs only on %s, where %s must exist; the data in it is not replicated or backed up;"
            + " to put it on a volume, deploy with --storage %3$s, or if every node has the same data there, with --storage %3$s=external")
        .formatted(mount.service().name(), node, mount.directory().orElseThrow());
  }
}
