package org.personalcontainers.core.check;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.PoolStep.ProbePeer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks that a pool member probes a standalone daemon, and that both have hosts entries and a
 * firewall.
 */
record PeerProbeRules(ValidationContext context, ViolationCollector violations) {
  /**
   * Returns whether the prober has no peers but is listed in the target's pool. This happens after
   * its UUID was restored or a probe was interrupted. Only a probe from that node reconnects the
   * two.
   */
  static boolean isRejoin(ValidationContext context, ProbePeer probe, NodeStatus prober) {
    return prober.pool() instanceof Fact.Known<GlusterPool>(GlusterPool own)
        && own.peers().isEmpty()
        && context.status(probe.peer()).map(NodeStatus::pool).orElse(prober.pool())
            instanceof Fact.Known<GlusterPool>(GlusterPool pool)
        && pool.peers().containsKey(own.self());
  }

  void check(ProbePeer probe, NodeStatus prober) {
    Optional<NodeStatus> target = context.status(probe.peer());
    if (target.isEmpty()) {
      violations.add(PlanInvariant.UNREACHABLE_NODE, probe, probe.peer() + " is unreachable");
    } else if (prober.pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)) {
      if (!isRejoin(context, probe, prober)) {
        checkProber(probe, pool);
      }
      checkTarget(probe, pool, target.get());
      checkHosts(probe, pool, prober);
      checkHosts(probe, pool, target.get());
    }
  }

  private void checkProber(ProbePeer probe, GlusterPool pool) {
    if (!context.isRecorded(probe.node(), pool.self())) {
      unprepared(probe, probe.node() + " is not recorded as peer " + pool.self());
    }
    if (pool.peers().isEmpty() && otherPoolExists(probe)) {
      unprepared(probe, probe.node() + " has no peers, but other nodes already form a pool");
    }
  }

  private boolean otherPoolExists(ProbePeer probe) {
    for (NodeStatus status : context.statuses()) {
      if (!status.node().equals(probe.node())
          && status.pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)
          && !pool.peers().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private void checkTarget(ProbePeer probe, GlusterPool pool, NodeStatus target) {
    switch (target.pool()) {
      case Fact.Unknown<GlusterPool>(String reason) ->
          violations.add(
              PlanInvariant.PRECONDITION_NOT_MET,
              probe,
              probe.peer() + ": unknown pool status: " + reason);
      case Fact.Known<GlusterPool>(GlusterPool other) -> {
        if (!other.self().equals(probe.expected())) {
          violations.add(
              PlanInvariant.ID_MISMATCH,
              probe,
              probe.peer() + " reports peer UUID " + other.self());
        }
        if (!other.peers().containsKey(pool.self()) && !hasNoForeignPeers(other, pool)) {
          unprepared(probe, probe.peer() + " has peers outside this pool");
        }
      }
    }
  }

  private static boolean hasNoForeignPeers(GlusterPool other, GlusterPool pool) {
    for (PeerId peer : other.peers().keySet()) {
      if (!peer.equals(pool.self()) && !pool.peers().containsKey(peer)) {
        return false;
      }
    }
    return true;
  }

  private void checkHosts(ProbePeer probe, GlusterPool pool, NodeStatus status) {
    switch (status.host()) {
      case Fact.Unknown<HostStatus>(String reason) ->
          unprepared(probe, "the hosts file of " + status.node() + " is unknown: " + reason);
      case Fact.Known<HostStatus>(HostStatus host) -> {
        if (context.lacksFirewall(status)) {
          unprepared(probe, status.node() + " has no cluster firewall");
        }
        checkHostsEntry(probe, probe.node(), status, host);
        checkHostsEntry(probe, probe.peer(), status, host);
        for (Map.Entry<NodeName, PeerId> peer : context.ledger().peers().entrySet()) {
          if (pool.peers().containsKey(peer.getValue())) {
            checkHostsEntry(probe, peer.getKey(), status, host);
          }
        }
      }
    }
  }

  /**
   * The entry must have the address from the spec. Any address is accepted for a node that is no
   * longer in the spec.
   */
  private void checkHostsEntry(ProbePeer probe, NodeName name, NodeStatus status, HostStatus host) {
    NodeSpec nodeSpec = context.spec().nodes().get(name);
    boolean resolves =
        nodeSpec == null
            ? host.hosts().containsKey(name)
            : nodeSpec.address().equals(host.hosts().get(name));
    if (!resolves) {
      unprepared(probe, "the hosts file of " + status.node() + " has no correct entry for " + name);
    }
  }

  private void unprepared(ProbePeer probe, String message) {
    violations.add(PlanInvariant.PROBE_UNPREPARED, probe, message);
  }
}
