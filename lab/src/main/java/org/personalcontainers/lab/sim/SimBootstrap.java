package org.personalcontainers.lab.sim;

import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.StorageTlsRecord;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.lab.sim.oracle.StoreContent;
import org.personalcontainers.manager.control.reconciler.ClusterState;

/**
 * One operator's attempts to bootstrap a cluster. Every node must grant the claim and persist the
 * grant. The proposer then creates the cluster if its own grant is still valid.
 */
final class SimBootstrap {
  private static final long GRANT_TTL = 30_000;
  private static final long CLAIM_TIMEOUT = 3_000;

  private final SimulationContext context;
  private final SimNode node;
  private final ClusterSpec spec;
  private final TreeSet<NodeName> granted = new TreeSet<>();
  private ClusterId proposed;

  SimBootstrap(SimulationContext context, SimNode node, ClusterSpec spec) {
    this.context = context;
    this.node = node;
    this.spec = spec;
    this.proposed = context.newClusterId();
  }

  /** A node's response to a claim. */
  private enum ClaimResponse {
    GRANTED,
    GRANTED_TO_OTHER,
    ALREADY_MEMBER
  }

  void attempt() {
    if (node.disk().cluster().isPresent()) {
      return;
    }
    proposed = context.newClusterId();
    granted.clear();
    ClusterId clusterId = proposed;
    context.history().log(() -> "the operator bootstraps " + clusterId + " on " + node.name());
    spec.nodes().keySet().forEach(name -> claim(context.nodes().get(name), clusterId));
    node.later(CLAIM_TIMEOUT, () -> retry(clusterId));
  }

  private void claim(SimNode other, ClusterId clusterId) {
    context
        .network()
        .send(
            node.name(),
            other.name(),
            () -> {
              if (other.isOn()) {
                ClaimResponse response = grant(other, clusterId);
                context
                    .network()
                    .send(
                        other.name(),
                        node.name(),
                        () -> node.later(0, () -> handleResponse(other, clusterId, response)));
              }
            });
  }

  private ClaimResponse grant(SimNode other, ClusterId clusterId) {
    NodeDisk disk = other.disk();
    if (disk.cluster().isPresent()) {
      return disk.cluster().get().equals(clusterId)
          ? ClaimResponse.GRANTED
          : ClaimResponse.ALREADY_MEMBER;
    }
    long now = context.timeline().now();
    boolean grantedToOther =
        disk.grant().filter(g -> g.until() > now && !g.proposed().equals(clusterId)).isPresent();
    if (grantedToOther) {
      return ClaimResponse.GRANTED_TO_OTHER;
    }
    other.write(disk.withGrant(new NodeDisk.Grant(clusterId, now + GRANT_TTL)));
    return ClaimResponse.GRANTED;
  }

  private void handleResponse(SimNode other, ClusterId clusterId, ClaimResponse response) {
    if (!clusterId.equals(proposed)) {
      return;
    }
    switch (response) {
      case GRANTED -> {
        granted.add(other.name());
        context.crashInjector().onClaimGranted(node, other.name());
        if (granted.containsAll(spec.nodes().keySet())) {
          createCluster(clusterId);
        }
      }
      case GRANTED_TO_OTHER ->
          context
              .history()
              .log(() ->
                  "claim of "
                      + node.name()
                      + " rejected: "
                      + other.name()
                      + " has granted another claim");
      case ALREADY_MEMBER -> {
        context
            .history()
            .log(() ->
                "claim of "
                    + node.name()
                    + " rejected: "
                    + other.name()
                    + " already belongs to a cluster");
        granted.clear();
      }
    }
  }

  private void createCluster(ClusterId clusterId) {
    long now = context.timeline().now();
    boolean grantValid =
        node.disk()
            .grant()
            .filter(g -> g.proposed().equals(clusterId) && g.until() > now)
            .isPresent();
    if (node.disk().cluster().isPresent() || !grantValid) {
      return;
    }
    context.bootstrapped(clusterId);
    node.write(node.disk().withCluster(clusterId));
    Ledger empty = Ledger.empty(clusterId);
    Ledger ledger = spec.storage().tls().map(StorageTlsRecord::of).map(empty::with).orElse(empty);
    context.store().bootstrap(node, new StoreContent(voters(), ClusterState.initial(spec, ledger)));
  }

  private SortedSet<NodeName> voters() {
    int count = spec.nodes().size() < 3 ? 1 : (spec.nodes().size() < 7 ? 3 : 5);
    TreeSet<NodeName> voters = new TreeSet<>();
    voters.add(node.name());
    spec.nodes().keySet().stream().limit(count).forEach(voters::add);
    while (voters.size() > count) {
      voters.remove(voters.last().equals(node.name()) ? voters.first() : voters.last());
    }
    return SortedCopies.copy(voters);
  }

  /**
   * Releases this proposer's grants, so that another proposer can win, and retries after a delay.
   */
  private void retry(ClusterId clusterId) {
    if (node.disk().cluster().isPresent() || !clusterId.equals(proposed)) {
      return;
    }
    proposed = context.newClusterId();
    spec.nodes().keySet().forEach(name -> release(context.nodes().get(name), clusterId));
    node.later(context.random().between(500L, 6_000L), this::attempt);
  }

  private void release(SimNode other, ClusterId clusterId) {
    context
        .network()
        .send(
            node.name(),
            other.name(),
            () -> {
              if (other.isOn()
                  && other.disk().grant().filter(g -> g.proposed().equals(clusterId)).isPresent()) {
                other.write(other.disk().withoutGrant());
              }
            });
  }
}
