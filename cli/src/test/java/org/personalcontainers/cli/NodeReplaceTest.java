package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests replacing a failed node with a machine that has the same name and empty disks. */
final class NodeReplaceTest {
  private static final String REPLACE_BRICK = "/gluster/volumes/docker/brick.1";

  @TempDir Path directory;
  private final AtomicBoolean loseResponse = new AtomicBoolean();

  @Test
  void oneAnswerApprovesAllStepsThatRebuildNode() throws IOException {
    try (CliFixture fixture = withPendingNode("replace-wiped-node", new NodeName("pi2"))) {
      CliResult result = fixture.atTerminal("y\n", "node", "replace", "pi2");
      assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
      assertTrue(approvesBrick(result), result.err());
      assertEquals("No pending approvals.\n", fixture.run("cluster", "approvals").out());
    }
  }

  private static boolean approvesBrick(CliResult result) {
    return result
        .err()
        .lines()
        .anyMatch(line -> line.contains("Approved: ") && line.contains(REPLACE_BRICK));
  }

  /** Without shared storage, the manager itself records the loss of the data. */
  @Test
  void yesOptionDoesNotApproveDataLoss() throws IOException {
    try (CliFixture fixture = withPendingNode("local-directory-lost", new NodeName("pi1"))) {
      CliResult result = fixture.run("node", "replace", "pi1", "--yes");
      assertEquals(ExitCode.APPROVAL_REQUIRED, result.code(), result.toString());
      assertTrue(result.err().endsWith(": pcctl cluster approve 19cc306b66\n"), result.err());
      String approvals = fixture.run("cluster", "approvals").out();
      assertTrue(approvals.contains("19cc306b66  Pending"), approvals);
    }
  }

  @Test
  void noWaitSkipsApprovalPrompts() throws IOException {
    try (CliFixture fixture = withPendingNode("replace-wiped-node", new NodeName("pi2"))) {
      CliResult result = fixture.atTerminal("y\n", "node", "replace", "pi2", "--no-wait");
      assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
      assertFalse(approvesBrick(result), result.err());
    }
  }

  /** Revoking the old key makes the managers reconnect, which can interrupt the response. */
  @Test
  void succeedsIfResponseOfLeaderIsLost() throws IOException {
    loseResponse.set(true);
    try (CliFixture fixture = withPendingNode("nothing-to-do", new NodeName("pi2"))) {
      fixture.variables().remove("PCCTL_NO_RETRY");

      CliResult result = fixture.run("node", "replace", "pi2", "--yes");

      assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
      assertFalse(loseResponse.get());
    }
  }

  /** Loads the golden plan scenario, but the node is unreachable until it is replaced. */
  private CliFixture withPendingNode(String folder, NodeName node) throws IOException {
    ApiFixture apiFixture = ApiFixture.of(folder);
    FakeClusterAccess cluster = apiFixture.cluster();
    // The scenario's steps may be approved already.
    cluster.change(state -> {
      Ledger ledger = state.ledger();
      for (ApprovalId approval : state.ledger().approvals()) {
        ledger = ledger.withoutApproval(approval);
      }
      return new StateChangeRequest.Proposal.Accepted(state.with(ledger), List.of());
    });
    NodeStatus blank = cluster.lastPass().orElseThrow().input().status(node).orElseThrow();
    cluster.observe(node, new Observation.Unreachable("no route", Duration.ofMinutes(9)));
    ManagerApi api = apiFixture.api();
    RequestHandler manager =
        request -> {
          if (request.path().equals("/v1/nodes")) {
            return ServerResponse.json(JsonCodec.of(NodeList.class).write(pendingNode(node)));
          }
          if (request.path().endsWith("/replace")) {
            cluster.observe(node, new Observation.Reachable(blank, List.of()));
            return loseResponse.getAndSet(false)
                ? ApiException.unknownOutcome("interrupted", request.path()).toResponse()
                : ServerResponse.noContent();
          }
          return api.handle(request);
        };
    return CliFixture.of(manager, "manager.sock", directory);
  }

  private static NodeList pendingNode(NodeName node) {
    return new NodeList(
        List.of(),
        List.of(
            new NodeList.PendingNode(
                node,
                new IpAddress("192.0.2.12"),
                "ab".repeat(32),
                NodeList.Cause.NAME_CONFLICT,
                "the node already exists with a different key",
                60)));
  }
}
