package org.personalcontainers.manager.control.planner;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * The prerequisites for deploying stacks.
 *
 * @param view the swarm as reported by the manager that deploys
 * @param blocker what must exist before a new stack is deployed; empty if nothing is missing
 */
record StackPrerequisites(SwarmView view, Optional<Reason> blocker, PlanningInput input) {
  static StackPrerequisites of(SwarmView newest, PlanningInput input) {
    SwarmView view = stableDeployer(newest, input);
    return new StackPrerequisites(
        view,
        missingNetwork(view, input)
            .or(() -> missingVolumes(view, input))
            .map(Reason.Prerequisite::new),
        input);
  }

  /**
   * Returns why the stack cannot use its network from the pool yet. An update waits too, or it
   * would lose its route.
   */
  Optional<Reason> ingressBlocker(StackName name, DesiredStack.Running desired) {
    return IngressNetworks.usedBy(name, desired).stream()
        .map(IngressNetworks::name)
        .filter(network -> !view.cluster().networks().containsKey(network))
        .findFirst()
        .map(network -> "network " + network + " to be created")
        .or(() ->
            IngressNetworks.runningIngress(input.stacks())
                .filter(ingress -> !ingress.equals(name))
                .flatMap(ingress ->
                    desired.ingressNetwork().flatMap(number -> missingAttachment(ingress, number))))
        .map(Reason.Prerequisite::new);
  }

  private Optional<String> missingAttachment(StackName ingress, int number) {
    if (IngressNetworks.attached(input.stacks()).orElse(0) < number) {
      return Optional.of(
          "stack %s to join network %s".formatted(ingress, IngressNetworks.name(number)));
    }
    boolean isUpdating =
        input.stacks().get(ingress) instanceof DesiredStack.Running run
            && run.gate()
                .filter(gate ->
                    gate.status() == HealthGate.Status.PENDING && gate.fallback().isPresent())
                .isPresent();
    return Optional.of("the update of stack " + ingress + " to finish").filter(_ -> isUpdating);
  }

  /**
   * Chooses the deploying manager among those with the same swarm view. Managers that have all
   * volumes mounted come first, because the deployer creates the stack's bind-mount directories.
   * Active managers come next, then the oldest member. The choice must be stable: a step that names
   * another node is a different step, and with local storage the data of a new service is placed on
   * that node.
   */
  private static SwarmView stableDeployer(SwarmView view, PlanningInput input) {
    return input.statuses().values().stream()
        .filter(status -> input.view(status.node()).filter(view.cluster()::equals).isPresent())
        .min(
            Comparator.comparing((NodeStatus status) -> !hasVolumes(status, input))
                .thenComparing(status -> !isActive(status, input))
                .thenComparing(status -> joinedAt(status, input)))
        .map(status -> new SwarmView(status.node(), view.cluster()))
        .orElse(view);
  }

  /** Uses the availability that the swarm reports, because the agent places a new service by it. */
  private static boolean isActive(NodeStatus status, PlanningInput input) {
    return input
        .member(status.node())
        .filter(member -> member.availability() == Availability.ACTIVE)
        .isPresent();
  }

  private static Instant joinedAt(NodeStatus status, PlanningInput input) {
    return input.member(status.node()).flatMap(SwarmNode::createdAt).orElse(Instant.MAX);
  }

  private static boolean hasVolumes(NodeStatus status, PlanningInput input) {
    return hasAll(status, input.spec().storage().sharedVolumes().stream());
  }

  private static boolean hasAll(NodeStatus status, Stream<VolumeSpec> volumes) {
    SortedMap<HostPath, MountStatus> mounts = status.mounts().ifKnown().orElseGet(TreeMap::new);
    return volumes.allMatch(volume ->
        Optional.ofNullable(mounts.get(volume.mount()))
            .filter(mount -> isReady(mount, volume))
            .isPresent());
  }

  private static boolean isReady(MountStatus mount, VolumeSpec volume) {
    return mount.isResponsive()
        && (volume.tree() == VolumeSpec.Layout.NONE || mount.tree() != MountStatus.Tree.INCOMPLETE);
  }

  private static Optional<String> missingNetwork(SwarmView view, PlanningInput input) {
    return input.spec().networks().values().stream()
        .filter(NetworkSpec.Overlay.class::isInstance)
        .map(NetworkSpec::name)
        .filter(name -> !view.cluster().networks().containsKey(name))
        .findFirst()
        .map(name -> "network " + name + " to be created");
  }

  private static Optional<String> missingVolumes(SwarmView view, PlanningInput input) {
    return input
        .status(view.via())
        .filter(status -> !hasVolumes(status, input))
        .map(status -> "the volumes to be mounted on " + status.node())
        .or(() -> missingOnOtherNodes(input));
  }

  /**
   * Finds an active node that has not mounted a replicated volume: a container there would write to
   * the local directory under the mount point. Directory ownership is checked only on the deploying
   * node.
   */
  private static Optional<String> missingOnOtherNodes(PlanningInput input) {
    return input.statuses().values().stream()
        .filter(status -> acceptsTasks(status, input))
        .filter(status ->
            !RecoveryPlanner.glusterVolumes(input)
                .filter(input.spec().storage().sharedVolumes()::contains)
                .allMatch(volume -> isMounted(status, volume)))
        .findFirst()
        .map(NodeStatus::node)
        .map(node ->
            "the volumes to be mounted on %s; to deploy without that node, run: pcctl node drain %1$s"
                .formatted(node));
  }

  private static boolean isMounted(NodeStatus status, VolumeSpec volume) {
    return status
        .mounts()
        .ifKnown()
        .map(mounts -> mounts.get(volume.mount()))
        .filter(MountStatus::isResponsive)
        .isPresent();
  }

  private static boolean acceptsTasks(NodeStatus status, PlanningInput input) {
    return input
        .spec()
        .node(status.node())
        .filter(node -> node.availability() == Availability.ACTIVE)
        .isPresent();
  }
}
