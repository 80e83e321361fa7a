package org.personalcontainers.lab.sim.oracle;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.VolumeId;

/** Checks that a run creates only one swarm and only one volume per name. */
public final class CreationInvariants {
  private final Set<SwarmId> swarms = new HashSet<>();
  private final Set<String> abandoned = new HashSet<>();
  private final Map<VolumeName, VolumeId> volumes = new HashMap<>();

  public void check(PlanningInput input, Plan plan) {
    plan.steps().stream()
        .filter(CreationInvariants::abandonsSwarm)
        .forEach(step -> abandoned.add(step.toString()));
    input.statuses().values().forEach(this::check);
  }

  /** The operator approved abandoning the previous swarm. */
  private static boolean abandonsSwarm(Step step) {
    return step instanceof WriteLedger(LedgerEntry entry)
        && (entry instanceof LedgerEntry.SwarmMoved || entry instanceof LedgerEntry.SwarmAbandoned);
  }

  private void check(NodeStatus status) {
    status.swarm().ifKnown().flatMap(CreationInvariants::swarm).ifPresent(this::check);
    status.volumes().ifKnown().ifPresent(observed -> observed.values().forEach(this::check));
  }

  private static Optional<SwarmId> swarm(SwarmMembership membership) {
    return membership instanceof SwarmMembership.Member member ? member.swarm() : Optional.empty();
  }

  private void check(SwarmId swarm) {
    if (swarms.add(swarm) && swarms.size() > 1 + abandoned.size()) {
      throw new InvariantViolationException(
          "ONE_SWARM", "more than one swarm was created: " + swarms);
    }
  }

  /** A volume that was never started holds no data. */
  private void check(GlusterVolume volume) {
    if (volume.state() == GlusterVolume.State.CREATED) {
      return;
    }
    VolumeId previousId = volumes.putIfAbsent(volume.name(), volume.id());
    if (previousId != null && !previousId.equals(volume.id())) {
      throw new InvariantViolationException(
          "ONE_VOLUME_PER_NAME",
          "volume "
              + volume.name()
              + " has ID "
              + volume.id()
              + ", but had ID "
              + previousId
              + " before");
    }
  }
}
