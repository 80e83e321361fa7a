package org.personalcontainers.manager.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.cluster.NodeReplacementResult;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.cluster.join.AdmissionRecord;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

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
    return new NodeReplacementService(fixture.context());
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

    executeSteps(fixture);
    assertFalse(ledger().isRemoved(PI3), "the node was removed before its brick was moved");
  }

  private static void executeSteps(ApiFixture api) throws InterruptedException {
    api.cluster().awaitChange(api.cluster().changes(), Duration.ZERO);
  }

  private static void assertReplaced(ApiFixture api, NodeName old) throws InterruptedException {
    executeSteps(api);
    ClusterState state = api.context().state();
    assertEquals(Operation.State.SUCCEEDED, state.ledger().operations().all().getLast().state());
    assertTrue(state.ledger().isRemoved(old));
    assertFalse(state.spec().nodes().containsKey(old));
  }

  @Test
  void plannerRemovesNodeWithoutBricks() throws InterruptedException {
    service(0).start(ANNA, PI4, PI3);

    assertReplaced(fixture, PI4);
  }

  @Test
  void replacesNodeInClusterWithoutReplicatedVolumes() throws InterruptedException {
    ApiFixture two = ApiFixture.of("two-fresh-nodes");
    NodeName pi2 = new NodeName("pi2");
    executeSteps(two);

    new NodeReplacementService(two.context()).start(ANNA, pi2, ApiFixture.PI1);

    assertReplaced(two, pi2);
  }

  @Test
  void startsReplacementOfLeader() throws InterruptedException {
    NodeReplacementResult result = service(1L << 30).start(ANNA, ApiFixture.PI1, PI4);

    assertTrue(ledger().operations().isRunning(result.operation()));
  }

  @Test
  void movesIngressAndRevokesKeyAndKeepsComments() throws InterruptedException {
    apply(
        """
        # our home
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
          pi2: {address: 192.168.1.12, labels: {media: "true"}}
          pi3: {address: 192.168.1.13}
          pi4: {address: 192.168.1.14}
        ingress: {nodes: [pi1, pi4]}
        """);
    TlsIdentity identity = admit(PI4);
    OperationId id = service(0).start(ANNA, PI4, PI3).operation();
    assertEquals(
        ingressOn(ApiFixture.PI1, PI3, PI4), fixture.context().state().spec().ingress().nodes());

    ClusterState before = fixture.context().state();
    LedgerEntry.NodeReplaced entry = new LedgerEntry.NodeReplaced(id, PI4, "");
    fixture
        .cluster()
        .write(NodeReplacementService.writes(fixture.cluster().documents(), before, entry));

    ClusterState after = before.with(entry);
    assertEquals(ingressOn(ApiFixture.PI1, PI3), after.spec().ingress().nodes());
    assertTrue(fixture.context().history().yaml(after).startsWith("# our home\n"));
    assertFalse(AdmissionRevocation.isAdmitted(fixture.cluster().documents(), PI4));
    assertTrue(RevocationList.of(fixture.cluster().documents()).contains(identity.fingerprint()));
  }

  @Test
  void failsInsteadOfStoringInvalidSpec() throws InterruptedException {
    service(0).start(ANNA, PI4, PI3);
    ClusterSpec spec = fixture.context().state().spec();
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
    volumes.replaceAll(
        (_, volume) -> volume.toBuilder().nodes(List.of(ApiFixture.PI1, PI3, PI4)).build());
    ClusterSpec needsPi4 =
        spec.toBuilder().storage(new StorageSpec(spec.storage().driver(), volumes)).build();
    fixture
        .context()
        .change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(needsPi4)));

    executeSteps(fixture);

    assertEquals(Operation.State.FAILED, ledger().operations().all().getFirst().state());
    assertEquals(needsPi4, fixture.context().state().spec());
  }

  /** The response to the first request was lost. */
  @Test
  void repeatedReplacementWithSameNameSucceeds() throws InterruptedException {
    KeyFingerprint admitted = admit(PI4).fingerprint();

    assertEquals(204, replaceMachine(admitted));
    assertEquals(409, replaceMachine(TlsIdentity.selfSigned("pi4").fingerprint()));
  }

  private int replaceMachine(KeyFingerprint key) throws InterruptedException {
    RequestTarget target =
        RequestTarget.of("/v1/nodes/pi4/replace").with("fingerprint", key.value());
    RemotePeer anna = new RemotePeer.LocalUser("anna", "pcctl");
    return fixture
        .api()
        .handle(new ServerRequest("POST", target.path(), target.query(), new byte[0], anna))
        .status();
  }

  private TlsIdentity admit(NodeName node) {
    TlsIdentity identity = TlsIdentity.selfSigned(node.value());
    AdmissionRecord record =
        new AdmissionRecord(
            new JoiningNode(node, new IpAddress("192.168.1.14"), "ab".repeat(16)),
            NodePublicKey.of(identity.publicKey()),
            "join",
            Instant.EPOCH,
            Optional.empty());
    DocumentContent content =
        DocumentContent.of(JsonCodec.stored(AdmissionRecord.class).write(record));
    fixture
        .cluster()
        .write(
            List.of(
                new DocumentWrite.Put(
                    DocumentName.of("admission", node), DocumentWrite.ABSENT, content)));
    return identity;
  }

  private void apply(String yaml) throws InterruptedException {
    new SpecUpdater(fixture.context())
        .applySpec(
            new SpecUpdater.SpecUpdate(ledger().revision(), yaml, "edit"),
            ANNA,
            EventType.NODE_UPDATED,
            EventSubject.CLUSTER);
  }

  private static IngressSpec.NodeSelection ingressOn(NodeName... nodes) {
    return new IngressSpec.NodeSelection.Listed(new TreeSet<>(List.of(nodes)));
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
