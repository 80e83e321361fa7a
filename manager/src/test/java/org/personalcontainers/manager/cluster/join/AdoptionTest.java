package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.preview.PlanPreview;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.PreBootstrapState;

/** Adopts three nodes with one swarm manager and a volume that is mounted from /etc/fstab. */
final class AdoptionTest {
  private static final VolumeName VOLUME = new VolumeName("dockerdir");
  private static final VolumeId ID = new VolumeId("volume-1");
  private static final HostPath BRICK = new HostPath("/gluster/volumes");
  private static final NetworkName LAN = new NetworkName("lan");
  private static final NetworkName CONFIG = new NetworkName("lan_config");

  private final List<JoinTestNode> nodes =
      List.of(JoinTestNode.of("pi1", 11), JoinTestNode.of("pi2", 12), JoinTestNode.of("pi3", 13));
  private final InMemoryJoinStore store = new InMemoryJoinStore();
  private final SortedSet<IpAddress> clients = new TreeSet<>();
  private final SortedSet<VolumeName> splitBrain = new TreeSet<>();
  private final GlusterVolume.Builder volume = GlusterVolume.builder(VOLUME, ID, bricks(1, 2, 3));
  private List<Integer> pending = List.of(2, 3);
  private String proxySubnet = "172.20.20.0/24";

  private static List<Brick> bricks(Integer... hosts) {
    return Stream.of(hosts)
        .map(host -> new Brick(new PeerId("peer-" + host), BRICK, Brick.State.ONLINE))
        .toList();
  }

  private static <K extends Comparable<K>, V> Fact<SortedMap<K, V>> only(K key, V value) {
    return Fact.known(new TreeMap<>(Map.of(key, value)));
  }

  private SwarmStatus swarm() {
    SwarmStatus swarm =
        new SwarmStatus(
            new SwarmId("swarm-1"), 1, Duration.ofSeconds(5), 1, new TreeMap<>(), new TreeMap<>());
    for (int i = 1; i <= 3; i++) {
      JoiningNode node = nodes.get(i - 1).node();
      swarm =
          swarm.withNode(
              new SwarmNode(
                  new SwarmNodeId("node" + i),
                  node.name(),
                  node.address(),
                  i == 1 ? SwarmRole.MANAGER : SwarmRole.WORKER,
                  Availability.ACTIVE,
                  new TreeMap<>(Map.of(new LabelName("media"), "")),
                  SwarmNode.State.READY,
                  1));
    }
    return swarm
        .withNetwork(new SwarmNetwork.Macvlan(LAN, CONFIG))
        .withNetwork(
            new SwarmNetwork.Overlay(
                new NetworkName("proxy_traefik"),
                Optional.of(Subnet.parse(proxySubnet)),
                false,
                false));
  }

  private JoinCandidate candidate(int number) {
    JoinTestNode node = nodes.get(number - 1);
    SortedMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    for (int other : List.of(number % 3 + 1, (number + 1) % 3 + 1)) {
      PeerId id = new PeerId("peer-" + other);
      peers.put(
          id,
          new GlusterPeer(
              id,
              "192.168.1.1" + other,
              GlusterPeer.Connection.CONNECTED,
              GlusterPeer.State.IN_CLUSTER));
    }
    NodeStatus status =
        NodeStatus.builder(node.node().name())
            .host(
                Fact.known(
                    HostStatus.builder()
                        .dockerGid(Optional.of(new GroupId(number == 3 ? 998 : 999)))
                        .build()))
            .swarm(
                Fact.known(
                    new SwarmMembership.Member(
                        new SwarmNodeId("node" + number),
                        number == 1 ? SwarmRole.MANAGER : SwarmRole.WORKER,
                        Optional.of(swarm().id()).filter(_ -> number == 1))))
            .cluster(number == 1 ? Fact.known(swarm()) : Fact.unknown("not a swarm manager"))
            .networks(
                only(
                    CONFIG,
                    new MacvlanNodeConfig(
                        CONFIG,
                        Subnet.parse("192.168.1.0/24"),
                        new IpAddress("192.168.1.1"),
                        new InterfaceName("eth0"),
                        Subnet.parse("192.168.1." + (220 - 4 * number) + "/30"))))
            .pool(Fact.known(new GlusterPool(new PeerId("peer-" + number), peers)))
            .volumes(only(VOLUME, volume.build()))
            .bricks(
                only(
                    VOLUME,
                    new BrickRootContent(
                        new TreeMap<>(Map.of(BrickLocation.ADOPTED, BrickId.adopted(ID))),
                        new TreeMap<>(
                            Map.of(BrickLocation.ADOPTED, new BrickContent.Claimed(ID))))))
            .mounts(
                only(
                    VolumeSpec.DEFAULT_MOUNT,
                    new MountStatus(
                        new MountStatus.Source.Volume(VOLUME),
                        MountStatus.Health.RESPONSIVE,
                        MountStatus.Tree.INCOMPLETE,
                        Optional.of(MountStatus.Adoption.UNMANAGED))))
            .build();
    return candidate(node, status);
  }

  private JoinCandidate candidate(JoinTestNode node, NodeStatus status) {
    HostFacts facts =
        new HostFacts(
            Fact.known(new TreeSet<>()),
            Fact.known(List.of()),
            Fact.known(List.of()),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.of(new HostFacts.GlusterUsage(clients, splitBrain)),
            Optional.empty());
    String json =
        new String(
            AgentMessageCodec.write(new Observation.Reachable(status, List.of())),
            StandardCharsets.UTF_8);
    return new JoinCandidate(
        node.node(), node.key(), Duration.ZERO, Optional.of(facts.attachTo(json)));
  }

  private Bootstrapper bootstrapper() {
    LocalAgentClient agent =
        new LocalAgentClient() {
          @Override
          public PreBootstrapState candidates() {
            return new PreBootstrapState(
                Optional.of(JoinTestNode.HOME),
                Optional.empty(),
                candidate(1),
                Optional.empty(),
                pending.stream().map(AdoptionTest.this::candidate).toList(),
                List.of());
          }

          @Override
          public BootstrapReservationResult claim(BootstrapReservationRequest request) {
            return new BootstrapReservationResult.AllGranted();
          }

          @Override
          public AdmissionDelivery admit(AddressedAdmission admission) {
            return new AdmissionDelivery.Queued();
          }
        };
    return new Bootstrapper(
        store,
        agent,
        () -> Instant.EPOCH,
        new Random(1),
        Stopwatch.NOOP,
        (state, _) -> new StateChangeRequest.Proposal.Accepted(state));
  }

  private Bootstrapper.DryRunResult.Ready dryRun() {
    Bootstrapper.DryRunResult result = bootstrapper().dryRunAdoption(Optional.empty());
    return assertInstanceOf(Bootstrapper.DryRunResult.Ready.class, result, result::toString);
  }

  private void assertRefused(String cause, Optional<String> yaml) throws InterruptedException {
    var rejected =
        assertInstanceOf(
            Bootstrapper.Result.Rejected.class,
            bootstrapper().adopt(new BootstrapMessages.Request(yaml, Optional.empty())));
    assertTrue(rejected.message().contains(cause), rejected::message);
    assertEquals(Optional.empty(), store.state());
  }

  /** Every step that may run without an approval leaves containers and data as they are. */
  private void assertAdoptsInPlace() {
    PlanningInput input = dryRun().input();
    PlanPreview preview = PlanPreview.of(new Planner(), input);
    assertEquals(List.of(), PlanValidator.validate(input, preview.passes().getFirst()));
    assertEquals(
        Set.of(
            "AdoptMount",
            "ConfigureGlusterd",
            "PromoteNode",
            "SetHeartbeat",
            "SetVolumeOptions",
            "WriteFirewall",
            "WriteHosts"),
        preview.passes().stream()
            .flatMap(plan -> plan.steps().stream())
            .map(step -> step.getClass().getSimpleName())
            .collect(Collectors.toSet()));
    List<PlanResponse.Wait> waits = PlanView.waits(preview.remaining());
    assertEquals(
        Collections.nCopies(4, PlanResponse.Kind.OPTIONAL_APPROVAL),
        waits.stream().map(PlanResponse.Wait::kind).toList(),
        waits::toString);
  }

  @Test
  void plansNoRestartAndNoDataChangeWithoutApproval() {
    assertAdoptsInPlace();
  }

  @Test
  void adoptsArbiterVolumeAndSubnetThatDockerChose() {
    volume.bricks(bricks(3, 1, 2)).arbiters(1);
    proxySubnet = "10.0.1.0/24";
    assertAdoptsInPlace();
    assertEquals(
        Optional.of(new NodeName("pi2")),
        Objects.requireNonNull(dryRun().input().spec().storage().volumes().get(VOLUME)).arbiter());
  }

  @Test
  void recordsExistingResourcesAndReplacesDefaultVolume() throws InterruptedException {
    var request = new BootstrapMessages.Request(Optional.of(dryRun().yaml()), Optional.empty());
    ClusterState state =
        assertInstanceOf(Bootstrapper.Result.Created.class, bootstrapper().adopt(request)).state();

    assertEquals(Set.of(VOLUME), state.spec().storage().volumes().keySet());
    assertEquals(Optional.of(false), state.spec().storage().tls());
    assertEquals(new SwarmRecord.Created(swarm().id()), state.ledger().swarm());
    assertEquals(
        List.of(BRICK, BRICK, BRICK),
        state.ledger().adoptedBricks().stream().map(BrickLocation::path).toList());
    assertEquals(
        Subnet.parse("192.168.1.208/30"), state.ledger().ranges(LAN).get(new NodeName("pi3")));
  }

  @Test
  void failsHostCheckOnlyForBootstrap() {
    assertTrue(
        dryRun().checks().stream()
            .noneMatch(check -> check.outcome() == DiagnosticResult.Outcome.FAILED));
    var bootstrap =
        assertInstanceOf(
            Bootstrapper.DryRunResult.Ready.class, bootstrapper().dryRun(Optional.empty()));
    assertTrue(
        bootstrap.checks().stream()
            .anyMatch(check ->
                check.outcome() == DiagnosticResult.Outcome.FAILED
                    && check.remedy().orElseThrow().contains("pcctl cluster adopt")));
  }

  @Test
  void refusesUnsupportedVolumeLayouts() throws InterruptedException {
    volume.replicas(1);
    assertRefused("is distributed", Optional.empty());
    volume.bricks(bricks(1, 2)).replicas(2);
    assertRefused("has 2 replicas", Optional.empty());
    volume.bricks(bricks(1, 2, 1)).replicas(3).arbiters(1);
    assertRefused("two bricks on pi1", Optional.empty());
    volume.bricks(bricks(1, 2, 4));
    assertRefused("not a node of the swarm", Optional.empty());
  }

  @Test
  void refusesMissingNode() throws InterruptedException {
    pending = List.of(2);
    assertRefused("pi3 (192.168.1.13) has not sent a join request", Optional.empty());
  }

  @Test
  void refusesSplitBrain() throws InterruptedException {
    splitBrain.add(VOLUME);
    assertRefused("has files in split-brain", Optional.empty());
  }

  @Test
  void refusesClientThatWouldLoseAccess() throws InterruptedException {
    clients.add(new IpAddress("192.168.1.77"));
    assertRefused("192.168.1.77 is connected", Optional.empty());
  }

  @Test
  void refusesEditsThatWouldMoveDataOrWriteIntoBrick() throws InterruptedException {
    String yaml = dryRun().yaml();
    assertRefused(
        "overlaps the adopted brick",
        Optional.of(yaml.replace("/gluster/bricks", "/gluster/volumes")));
    assertRefused("storage TLS", Optional.of(yaml.replace("tls: false", "tls: true")));
    volume.arbiters(1);
    assertRefused("does not have the driver, replicas", Optional.of(yaml));
  }

  @Test
  void restartsApprovedBrickOnlyWhileVolumeIsHealed() {
    PlanningInput adopted = PlanPreview.of(new Planner(), dryRun().input()).outcome();
    Step restart =
        new MountStep.CompleteAdoption(new NodeName("pi1"), VOLUME, VolumeSpec.DEFAULT_MOUNT);
    Ledger approved = adopted.ledger().withApproval(ApprovalIds.idFor(restart, 1));
    SortedMap<NodeName, Observation> observations = new TreeMap<>(adopted.observations());
    assertEquals(
        List.of(restart),
        new Planner().plan(new PlanningInput(adopted.spec(), observations, approved)).steps());

    NodeStatus pi3 = adopted.status(new NodeName("pi3")).orElseThrow();
    observations.put(
        pi3.node(),
        new Observation.Reachable(
            pi3.withVolumes(only(VOLUME, volume.pendingHeals(Fact.known(5)).build())), List.of()));
    assertFalse(
        new Planner()
            .plan(new PlanningInput(adopted.spec(), observations, approved))
            .steps()
            .contains(restart));
  }
}
