package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.Nonce;
import org.personalcontainers.transport.join.PreBootstrapState;

/** The agent on pi1. It has join requests from pi2 and pi3, but not yet from pi4. */
final class FakeLocalAgent implements LocalAgentClient {
  static final JoinKey KEY = JoinTestNode.joinKey("seventeen bytes!!");
  static final BootstrapMessages.MissingNode PI4 =
      new BootstrapMessages.MissingNode(
          "pi4.local", BootstrapMessages.MissingReason.REACHABLE, Optional.empty());

  final JoinTestNode self = JoinTestNode.of("pi1", 11);
  final List<JoinTestNode> pendingNodes =
      new ArrayList<>(List.of(JoinTestNode.of("pi2", 12), JoinTestNode.of("pi3", 13)));
  final Map<KeyFingerprint, JoinAdmission> admitted = new TreeMap<>();
  Optional<String> existingCluster = Optional.empty();
  BootstrapReservationResult claimResult = new BootstrapReservationResult.AllGranted();
  Optional<Nonce> claimed = Optional.empty();
  int callsUntilFailure = Integer.MAX_VALUE;
  int failingCalls = 1;
  private Optional<String> observation = Optional.empty();

  void setStatus(NodeStatus status) {
    byte[] json = AgentMessageCodec.write(new Observation.Reachable(status, List.of()));
    observation = Optional.of(new String(json, StandardCharsets.UTF_8));
  }

  void setHostFacts(HostFacts facts) {
    observation = observation.map(facts::attachTo);
  }

  private void failIfScheduled() throws IOException {
    callsUntilFailure--;
    if (callsUntilFailure <= 0 && callsUntilFailure > -failingCalls) {
      throw new IOException("agent crashed");
    }
  }

  @Override
  public PreBootstrapState candidates() throws IOException {
    failIfScheduled();
    return new PreBootstrapState(
        Optional.of(JoinTestNode.HOME),
        Optional.of(KEY.reveal()),
        new JoinCandidate(self.node(), self.key(), Duration.ZERO, observation),
        existingCluster,
        pendingNodes.stream().map(JoinTestNode::candidate).toList(),
        List.of(PI4));
  }

  @Override
  public BootstrapReservationResult claim(BootstrapReservationRequest request) throws IOException {
    failIfScheduled();
    claimed = Optional.of(request.claim().nonce());
    return claimResult;
  }

  @Override
  public AdmissionDelivery admit(AddressedAdmission admission) throws IOException {
    failIfScheduled();
    admitted.put(admission.to(), admission.admission());
    return new AdmissionDelivery.Queued();
  }
}
