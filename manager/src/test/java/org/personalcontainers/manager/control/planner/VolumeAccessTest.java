package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;

/** Tests which nodes a volume allows and when a node mounts it. */
class VolumeAccessTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final String AUTH_ALLOW = "auth.allow";

  /** A converged cluster, except that pi1 has not mounted the volume. */
  private final PlanningInput unmounted =
      changed(
          ValidatingPlanner.previewAndValidate(FreshNodes.input(3)).outcome(),
          status ->
              status.node().equals(PI1) ? status.withMounts(Fact.known(new TreeMap<>())) : status);

  private static PlanningInput changed(PlanningInput before, UnaryOperator<NodeStatus> change) {
    TreeMap<NodeName, Observation> observed = new TreeMap<>();
    for (NodeStatus status : before.statuses().values()) {
      observed.put(status.node(), new Observation.Reachable(change.apply(status), List.of()));
    }
    return new PlanningInput(before.spec(), observed, before.ledger());
  }

  private PlanningInput onHosts(UnaryOperator<HostStatus> change) {
    return changed(unmounted, status -> status.withHost(status.host().map(change)));
  }

  /** Like {@link #onHosts}, before pi1 has joined the swarm. */
  private PlanningInput onNewHosts(UnaryOperator<HostStatus> change) {
    return changed(
        onHosts(change),
        status ->
            status.node().equals(PI1)
                ? status.withSwarm(Fact.known(new SwarmMembership.Inactive()))
                : status);
  }

  private PlanningInput allowing(String allowed) {
    return changed(
        unmounted,
        status -> status.withVolumes(status.volumes().map(volumes -> allowing(allowed, volumes))));
  }

  private static SortedMap<VolumeName, GlusterVolume> allowing(
      String allowed, SortedMap<VolumeName, GlusterVolume> volumes) {
    TreeMap<VolumeName, GlusterVolume> all = new TreeMap<>(volumes);
    all.replaceAll((name, volume) ->
        volume.toBuilder().options(new TreeMap<>(Map.of(AUTH_ALLOW, allowed))).build());
    return all;
  }

  private static boolean plansMount(PlanningInput input) {
    return ValidatingPlanner.planAndValidate(input).steps().stream()
        .anyMatch(MountStep.MountVolume.class::isInstance);
  }

  @Test
  void mountsImmediatelyWhenReady() {
    assertTrue(plansMount(unmounted));
  }

  @Test
  void waitsForHostsFile() {
    assertFalse(plansMount(onNewHosts(host -> host.toBuilder().hosts(new TreeMap<>()).build())));
  }

  @Test
  void waitsForFirewallIfEnabled() {
    PlanningInput withoutFirewall =
        onNewHosts(host -> host.toBuilder().firewall(Optional.empty()).build());
    assertFalse(plansMount(withoutFirewall));
    assertTrue(
        plansMount(
            new PlanningInput(
                withoutFirewall.spec().toBuilder().firewall(FirewallMode.OFF).build(),
                withoutFirewall.observations(),
                withoutFirewall.ledger())));
  }

  /** Its hosts file can be read-only, and its kernel can lack firewall support. */
  @Test
  void doesNotDelayExistingMember() {
    assertTrue(plansMount(onHosts(host -> host.toBuilder().hosts(new TreeMap<>()).build())));
    assertTrue(plansMount(onHosts(host -> host.toBuilder().firewall(Optional.empty()).build())));
  }

  /** Patterns and names that the operator set can allow the node. */
  @Test
  void waitsOnlyIfAccessIsCertainlyDenied() {
    assertFalse(plansMount(allowing("192.168.1.12,192.168.1.13,127.0.0.1")));
    assertTrue(plansMount(allowing("192.168.1.*")));
    assertTrue(plansMount(allowing("pi1,pi2,pi3")));
  }

  /** No manager has a leader, so the swarm members are unknown. */
  @Test
  void restrictsAccessFromCreation() {
    PlanningInput withNewVolume =
        ApiFixture.of("volume-added-after-node-removal").cluster().lastPass().orElseThrow().input();
    PlanningInput leaderless =
        changed(
            withNewVolume,
            status ->
                status.withSwarm(Fact.unknown("no leader")).withCluster(Fact.unknown("no leader")));
    List<String> allowed =
        ValidatingPlanner.previewAndValidate(leaderless).passes().stream()
            .flatMap(pass -> pass.steps().stream())
            .filter(VolumeStep.CreateVolume.class::isInstance)
            .map(step -> ((VolumeStep.CreateVolume) step).options().getOrDefault(AUTH_ALLOW, "*"))
            .toList();
    assertEquals(List.of("192.168.1.11,192.168.1.12,192.168.1.14,127.0.0.1"), allowed);
  }
}
