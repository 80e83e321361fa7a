package org.personalcontainers.manager.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.NodeReplacementResult;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.cluster.ApiException;
import org.personalcontainers.manager.cluster.RequestContext;
import org.personalcontainers.manager.reconciler.StateChangeRequest;
import org.personalcontainers.manager.user.Caller;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Tests replacing the brick node pi3 with pi4. */
class NodeReplacementServiceTest {
  private static final NodeName PI3 = new NodeName("pi3");
  private static final NodeName PI4 = new NodeName("pi4");
  private static final RequestContext ANNA =
      RequestContext.of(new Caller("anna", UserRole.ADMIN, "local"));

  private final ApiFixture fixture = ApiFixture.of("fourth-node");

  private NodeReplacementService service(long freeBytes) {
    fixture
        .agents()
        .on(
            AgentEndpoints.GET_DIRECTORY_SPACE,
            (_, _) -> new DirectorySpace(100L << 20, freeBytes));
    return new NodeReplacementService(fixture.context(), ApiFixture.PI1);
  }

  private Ledger ledger() {
    return fixture.cluster().state().orElseThrow().ledger();
  }

  @Test
  void startsOperationThatAddsBrickOnNewNode() throws InterruptedException {
    NodeReplacementResult result = service(1L << 30).start(ANNA, PI3, PI4);
    assertTrue(ledger().operations().isRunning(result.operation()));
    assertTrue(
        result.change().plan().steps().stream()
            .anyMatch(step -> step.text().contains("will get pi4:/gluster/volumes/docker/brick.2")),
        result.toString());

    service(1L << 30).removeReplacedNode();
    assertFalse(ledger().isRemoved(PI3), "the node was removed before its brick was moved");
  }

  @Test
  void removesNodeWithoutBricks() throws InterruptedException {
    service(0).start(ANNA, PI4, PI3);
    fixture.cluster().awaitChange(fixture.cluster().changes(), Duration.ZERO);
    service(0).removeReplacedNode();
    assertTrue(ledger().isRemoved(PI4));
  }

  @Test
  void rejectsNodeWithoutEnoughSpace() {
    assertRejected(
        PI3,
        PI4,
        "not enough space for a brick of volume \"docker\" in /gluster/volumes on pi4: it needs at least 105 MiB, but 100 MiB are free; nothing was changed");
  }

  @Test
  void rejectsChangeWithoutGoodSource() throws InterruptedException {
    VolumeName docker = new VolumeName("docker");
    List<BrickLocation> all =
        assertInstanceOf(VolumeRecord.Created.class, ledger().volumes().get(docker)).bricks();
    fixture
        .context()
        .change(StateChangeRequest.writing(new LedgerEntry.BricksEmptied(docker, all)));
    assertRejected(
        PI3,
        PI4,
        "cannot create a new brick of volume \"docker\": no reachable node has a complete copy; nothing was changed");
  }

  @Test
  void rejectsUnsuitableNodes() {
    assertRejected(
        PI3,
        new NodeName("pi2"),
        "cannot replace node pi3 with pi2: both have a brick of volume \"docker\"");
    assertRejected(PI3, new NodeName("pi9"), "node \"pi9\" is not a member of the cluster");
    assertRejected(
        ApiFixture.PI1, PI4, "cannot remove node pi1: its manager is the current leader");
  }

  private void assertRejected(NodeName old, NodeName successor, String message) {
    Ledger before = ledger();
    assertEquals(
        message,
        assertThrows(ApiException.class, () -> service(100L << 20).start(ANNA, old, successor))
            .getMessage());
    assertEquals(before, ledger());
  }

  @Test
  void movesLabelsAndVolumeEntriesAndKeepsComments() {
    String yaml =
        """
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
          pi2: {address: 192.168.1.12}
          pi3: {address: 192.168.1.13, labels: {media: "true"}}
          pi4: {address: 192.168.1.14%s}
        # our files
        storage:
          volumes:
            docker: {nodes: [pi1, pi2, %s], bricks: /media/pi3}
        """;
    assertEquals(
        yaml.formatted(", labels: {media: \"true\"}", "pi4"),
        NodeReplacementService.takeOver(yaml.formatted("", "pi3"), PI3, PI4));
  }
}
