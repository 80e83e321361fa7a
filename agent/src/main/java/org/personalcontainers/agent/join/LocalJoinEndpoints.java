package org.personalcontainers.agent.join;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.BootstrapMessages.MissingReason;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.PreBootstrapState;

/** The join endpoints on the agent's Unix socket, used by pcctl and the local manager. */
public record LocalJoinEndpoints(
    KeyFingerprint ownFingerprint,
    MembershipStore membership,
    PendingNodes pendingNodes,
    BootstrapNodeReserver proposer,
    LocalNode self) {

  private static final String KEY_MISMATCH =
      "it is reachable, but did not prove that it has the same join key and cluster name; compare"
          + " its join.yml with this node's";

  /** Provides this node's own join data. */
  interface LocalNode {
    Optional<JoinFile> joinFile();

    JoiningNode joiningNode();

    /** Returns this node as a bootstrap candidate. Blocks while its status is collected. */
    JoinCandidate asCandidate();

    /**
     * Starts collecting the status in the background for a request that is expected soon. Never
     * blocks.
     */
    void prefetchStatus();

    /**
     * Returns the key that the server at this address presented, or empty if none has responded.
     */
    Optional<NodePublicKey> serverKeyAt(AgentAddress contact);

    /** Returns true if the server at this address has a different join.yml. */
    boolean hasKeyMismatch(AgentAddress contact);

    /** Describes the existing cluster that prevents this node from bootstrapping, if any. */
    Optional<String> existingClusterConflict();
  }

  /**
   * A bootstrap starts with this request, and requests the candidates once the manager is running.
   *
   * @param managers the addresses of the cluster's managers, as far as this node has them
   */
  public BootstrapMessages.Candidates joinRequests(Supplier<List<IpAddress>> managers) {
    JoiningNode local = self.joiningNode();
    Optional<String> blocker = bootstrapBlocker();
    if (blocker.isEmpty()) {
      self.prefetchStatus();
    }
    return new BootstrapMessages.Candidates(
        self.joinFile().map(JoinFile::cluster),
        local.name(),
        local.address(),
        blocker,
        pendingNodes.all().stream().map(LocalJoinEndpoints::toJoinRequest).toList(),
        currentCluster(managers));
  }

  private Optional<BootstrapMessages.Membership> currentCluster(
      Supplier<List<IpAddress>> managers) {
    return membership.state() instanceof MembershipState.Member(var admission)
        ? Optional.of(new BootstrapMessages.Membership(admission.cluster(), managers.get()))
        : Optional.empty();
  }

  private static BootstrapMessages.JoinRequest toJoinRequest(JoinCandidate pendingNode) {
    return new BootstrapMessages.JoinRequest(
        pendingNode.node().name(),
        pendingNode.node().address(),
        pendingNode.key().fingerprint().value(),
        pendingNode.since());
  }

  /** The result contains the join key. */
  public PreBootstrapState candidates() {
    JoinCandidate local = self.asCandidate();
    List<JoinCandidate> others = pendingNodes.all();
    return new PreBootstrapState(
        self.joinFile().map(JoinFile::cluster),
        self.joinFile().map(file -> file.key().reveal()),
        local,
        bootstrapBlocker(),
        others,
        missing(local, others));
  }

  private List<BootstrapMessages.MissingNode> missing(
      JoinCandidate local, List<JoinCandidate> others) {
    List<AgentAddress> configured = self.joinFile().map(JoinFile::managers).orElse(List.of());
    boolean isListed =
        !others.isEmpty() || configured.stream().anyMatch(contact -> isAt(contact, local));
    return configured.stream()
        .filter(contact -> !isAt(contact, local))
        .filter(contact -> others.stream().noneMatch(pendingNode -> isAt(contact, pendingNode)))
        .map(contact ->
            new BootstrapMessages.MissingNode(
                contact.toString(),
                isListed ? missingReason(contact) : MissingReason.NOT_A_CONTACT,
                self.hasKeyMismatch(contact) ? Optional.of(KEY_MISMATCH) : Optional.empty()))
        .toList();
  }

  private MissingReason missingReason(AgentAddress contact) {
    return self.serverKeyAt(contact).isPresent()
        ? MissingReason.REACHABLE
        : MissingReason.UNREACHABLE;
  }

  /** Also compares keys, because join.yml may use a different name than the node itself. */
  private boolean isAt(AgentAddress contact, JoinCandidate pendingNode) {
    JoiningNode node = pendingNode.node();
    return (contact.host() + ".").startsWith(node.name() + ".")
        || contact.host().equals(node.address().value())
        || self.serverKeyAt(contact).equals(Optional.of(pendingNode.key()));
  }

  private Optional<String> bootstrapBlocker() {
    return switch (membership.state()) {
      case MembershipState.Free _ -> self.existingClusterConflict();
      case MembershipState.Claimed(var claim) ->
          claim.proposer().equals(ownFingerprint)
              ? self.existingClusterConflict()
              : Optional.of(
                  claim.by() + " is bootstrapping cluster " + claim.cluster() + " with it");
      case MembershipState.Member(var admission) ->
          Optional.of("it belongs to " + admission.cluster() + " (" + admission.id() + ")");
    };
  }

  /**
   * Reserves nodes for a bootstrap.
   *
   * @param enableManager enables the manager service at boot and returns an error message on
   *     failure
   */
  public BootstrapReservationResult claim(
      BootstrapReservationRequest request, Supplier<Optional<String>> enableManager)
      throws InterruptedException {
    return proposer.claim(request, enableManager);
  }

  public AdmissionDelivery admit(AddressedAdmission delivery) {
    return delivery.to().equals(ownFingerprint)
        ? membership.admit(delivery.admission())
        : pendingNodes.admit(delivery);
  }
}
