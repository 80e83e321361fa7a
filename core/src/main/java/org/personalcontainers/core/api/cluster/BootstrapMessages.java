package org.personalcontainers.core.api.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** The requests and responses for bootstrapping a cluster. */
public final class BootstrapMessages {
  private BootstrapMessages() {}

  /**
   * What the local agent knows before the cluster exists.
   *
   * @param cluster the cluster name in join.yml; empty if there is no join.yml
   * @param obstacle why this node cannot bootstrap a cluster; empty if it can
   * @param membership the cluster that this node belongs to; empty if it belongs to none
   */
  public record Candidates(
      Optional<ClusterName> cluster,
      NodeName self,
      IpAddress address,
      Optional<String> obstacle,
      List<JoinRequest> joinRequests,
      Optional<Membership> membership) {
    public Candidates {
      joinRequests = List.copyOf(joinRequests);
    }
  }

  /**
   * The cluster that a node belongs to.
   *
   * @param managers the manager nodes, as far as the local Docker daemon knows
   */
  public record Membership(ClusterName cluster, List<IpAddress> managers) {
    public Membership {
      managers = List.copyOf(managers);
    }
  }

  /** A node that has proved that it has the join key and is keeping its connection open. */
  public record JoinRequest(NodeName name, IpAddress address, String fingerprint, Duration since) {}

  /**
   * A request to bootstrap a cluster.
   *
   * @param yaml a cluster.yml; if empty, the cluster consists of this node and all pending nodes,
   *     with defaults
   * @param key the limits for the key in join.yml after bootstrap; if empty, any number of nodes
   *     for one day
   */
  public record Request(Optional<String> yaml, Optional<JoinKeyList.CreateRequest> key) {}

  /**
   * The result of a bootstrap dry run.
   *
   * @param yaml the complete cluster spec with defaults; send it unchanged to bootstrap this
   *     cluster
   * @param missing the contacts in join.yml that have not sent a join request
   * @param checks the host checks of the nodes; the bootstrap cannot complete if one has failed
   */
  public record Preview(
      String yaml, PlanResponse plan, List<MissingNode> missing, List<DiagnosticResult> checks) {
    public Preview {
      checks = List.copyOf(checks);
      missing = List.copyOf(missing);
    }
  }

  /**
   * A host name or address in join.yml that has not sent a join request.
   *
   * @param detail why the node will not send one without manual action, if known, such as a
   *     different join key
   */
  public record MissingNode(String contact, MissingReason reason, Optional<String> detail) {}

  /** Why a node is missing, as far as the local node can determine. */
  public enum MissingReason {
    /** The node is reachable and may send a join request at any moment. */
    REACHABLE,
    /**
     * The node does not respond: it is powered off, or the address is an external address of the
     * local node.
     */
    UNREACHABLE,
    /** No join requests arrive because join.yml lists none of the local node's addresses. */
    NOT_A_CONTACT
  }

  /** The cluster has been committed to the store. The reconciler does the rest. */
  public record Result(ClusterName cluster, ClusterId id, long revision) {}
}
