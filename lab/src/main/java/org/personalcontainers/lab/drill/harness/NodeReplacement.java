package org.personalcontainers.lab.drill.harness;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.real.RealNode;

/**
 * Replaces a node with another machine of the same name, as an operator would.
 *
 * @param operatorNode the node on which the operator runs pcctl
 */
public record NodeReplacement(DrillContext context, RealNode operatorNode, NodeName node) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final JsonCodec<ApprovalList> APPROVALS_CODEC = JsonCodec.of(ApprovalList.class);

  /** Gives the machine the cluster's join.yml and waits until it is listed with a different key. */
  public void requestJoin() {
    new LabBootstrapper(context.lab()).writeJoinFiles();
    context.await(
        TIMEOUT, "the node to be listed as pending with a different key", this::isPending);
  }

  private boolean isPending() {
    return operatorNode
        .run("pcctl", "node", "ls")
        .out()
        .lines()
        .anyMatch(line -> line.startsWith(node + " ") && line.contains("with a different key"));
  }

  /**
   * Replaces the node and grants all approvals until the cluster is healthy.
   *
   * @return the approvals that were granted
   */
  public List<ApprovalList.Approval> replace() {
    long startNanos = System.nanoTime();
    operatorNode.output("pcctl", "node", "replace", node.value(), "--yes", "--no-wait");
    Map<ApprovalId, ApprovalList.Approval> approved = new LinkedHashMap<>();
    context.awaitHealthy(startNanos, node + " replaced", () -> approve(approved));
    return List.copyOf(approved.values());
  }

  /** Grants the approvals that are pending now. More can follow. */
  private void approve(Map<ApprovalId, ApprovalList.Approval> approved) {
    String json = operatorNode.output("pcctl", "cluster", "approvals", "--output", "json");
    ApprovalList pending = APPROVALS_CODEC.read(json.getBytes(StandardCharsets.UTF_8));
    pending.approvals().stream()
        .filter(approval -> approval.state() == ApprovalList.State.PENDING)
        .filter(approval -> approved.putIfAbsent(approval.id(), approval) == null)
        .forEach(approval ->
            operatorNode.output("pcctl", "cluster", "approve", approval.id().value(), "--yes"));
  }
}
