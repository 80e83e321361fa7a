package org.personalcontainers.core.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.volume.PeerId;

class HostChecksTest {
  private static final NodeName PI1 = new NodeName("pi1");

  private final NodeStatus.Builder status =
      NodeStatus.builder(PI1)
          .swarm(Fact.known(new SwarmMembership.Inactive()))
          .engineVersion(Optional.of("26.1.5+dfsg1"));
  private final SortedSet<String> missingModules = new TreeSet<>();
  private final List<HostFacts.Listener> listeners =
      new ArrayList<>(
          List.of(
              new HostFacts.Listener("22/tcp", "sshd"),
              new HostFacts.Listener("80/tcp", "docker-proxy"),
              new HostFacts.Listener("7670/tcp", "java"),
              new HostFacts.Listener("24007/tcp", "glusterd")));
  private final List<HostFacts.Route> routes =
      new ArrayList<>(
          List.of(
              route("0.0.0.0/0", "eth0"),
              route("128.0.0.0/1", "tun0"),
              route("192.168.1.0/24", "eth0"),
              route("172.17.0.0/16", "docker0")));
  private Fact<SortedSet<String>> swarmConflicts = Fact.known(new TreeSet<>());
  private String gluster = "11.1";
  private String restic = "0.17.0";
  private boolean tuned = true;
  private boolean member;

  private static HostFacts.Route route(String subnet, String device) {
    return new HostFacts.Route(Subnet.parse(subnet), device, device.startsWith("docker"));
  }

  private List<DiagnosticResult> problems() {
    MachineStatus machine =
        new MachineStatus(
            1024,
            Fact.known(
                tuned ? MachineStatus.MemoryLimits.ENFORCED : MachineStatus.MemoryLimits.IGNORED),
            Fact.known(missingModules),
            Fact.unknown("systemd-timesyncd is not running"),
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(tuned),
            Optional.empty(),
            Optional.empty());
    NodeStatus node = status.machine(Fact.known(machine)).build();
    HostFacts facts =
        new HostFacts(
            swarmConflicts,
            Fact.known(listeners),
            Fact.known(routes),
            !tuned,
            Optional.of(
                tuned
                    ? MachineStatus.ClockSync.SYNCHRONIZED
                    : MachineStatus.ClockSync.UNSYNCHRONIZED),
            Optional.of(gluster),
            Optional.empty(),
            Optional.of(restic));
    return new HostChecks(node, facts, DiagnosticRequest.withoutSpec(node), member)
        .evaluate().stream().filter(result -> result.remedy().isPresent()).toList();
  }

  private void assertProblems(String... expected) {
    assertEquals(
        List.of(expected),
        problems().stream().map(result -> result.outcome() + " " + result.check()).toList());
  }

  @Test
  void findsNoProblemOnPreparedMachine() {
    assertProblems();
  }

  @Test
  void onlyWarnsAboutLimitationsThatAllowBootstrap() {
    tuned = false;
    assertProblems("WARNING ipvs", "WARNING memory-cgroup", "WARNING time-sync", "WARNING ufw");
  }

  @ParameterizedTest
  @CsvSource({
    "nf_tables, false, FAILED",
    "macvlan, true, WARNING",
    "vxlan, false, WARNING",
    "vxlan, true, FAILED"
  })
  void ratesMissingModule(String module, boolean joined, String outcome) {
    missingModules.add(module);
    member = joined;
    assertProblems(outcome + " kernel-modules");
  }

  @ParameterizedTest
  @CsvSource({"2377/tcp, FAILED", "4789/udp, FAILED", "443/tcp, WARNING"})
  void namesProgramOnRequiredPort(String port, String outcome) {
    listeners.add(new HostFacts.Listener(port, "nginx"));
    assertProblems(outcome + " ports-in-use");
    assertTrue(problems().getFirst().message().endsWith(": " + port + " (nginx)."));
  }

  @ParameterizedTest
  @CsvSource({
    "172.20.0.0/16, wg0, Network proxy_traefik (172.20.20.0/24) overlaps 172.20.0.0/16 on wg0.",
    "172.17.5.0/24, eth1, Bridge docker0 (172.17.0.0/16) overlaps 172.17.5.0/24 on eth1."
  })
  void warnsAboutOverlappingSubnets(String subnet, String device, String message) {
    routes.add(route(subnet, device));
    assertProblems("WARNING subnets");
    assertEquals(
        message + " Containers may not reach these addresses.", problems().getFirst().message());
  }

  @ParameterizedTest
  @CsvSource({
    "20.10.24+dfsg1, 11.1, FAILED docker-version",
    "28.2.2, 11.1, WARNING docker-version",
    "29.7.2, 11.0, WARNING gluster-version",
    "28.5.2, 11.0, WARNING gluster-version"
  })
  void reportsVersionWithKnownProblem(String docker, String glusterVersion, String problem) {
    status.engineVersion(Optional.of(docker));
    gluster = glusterVersion;
    assertProblems(problem);
  }

  @Test
  void tellsHowToReplaceResticOfUbuntu() {
    restic = "0.16.4";
    assertProblems("WARNING restic-version");
    assertTrue(problems().getFirst().remedy().orElseThrow().contains("/usr/local/bin/restic"));
  }

  @ParameterizedTest
  @CsvSource({"29.0.0, 1", "29.7.2, 1", "29.8.0, 0", "29.10.1, 0"})
  void warnsAboutLostServiceNamesWithSeveralNodes(String docker, int warnings) {
    Map<NodeName, IpAddress> hosts =
        Map.of(PI1, new IpAddress("192.0.2.11"), new NodeName("pi2"), new IpAddress("192.0.2.12"));
    status.host(Fact.known(HostStatus.builder().hosts(new TreeMap<>(hosts)).build()));
    status.engineVersion(Optional.of(docker));
    assertEquals(
        warnings, problems().stream().filter(p -> p.check().equals("docker-version")).count());
  }

  @Test
  void ufwRemedyHasTheDocumentedRuleAndTheNodeAddresses() throws IOException {
    tuned = false;
    member = true;
    status.host(
        Fact.known(
            HostStatus.builder()
                .hosts(new TreeMap<>(Map.of(PI1, new IpAddress("192.0.2.11"))))
                .build()));
    String rule =
        "sudo ufw allow in on docker_gwbridge to any port 7670,7671,7674,7675 proto tcp\n";
    String remedy = problems().getLast().remedy().orElseThrow();
    assertTrue(remedy.contains(rule) && remedy.endsWith("sudo ufw allow from 192.0.2.11"), remedy);
    assertTrue(Files.readString(Path.of("../docs/guides/install.md")).contains(rule));
  }

  @Test
  void failsWithLiveRestore() {
    swarmConflicts = Fact.known(new TreeSet<>(Set.of("\"live-restore\": true")));
    assertProblems("FAILED docker-config");
  }

  @Test
  void startingDockerDoesNotBlockBootstrap() {
    swarmConflicts = Fact.unknown("connection refused");
    assertProblems("WARNING docker-config");
    member = true;
    assertProblems("FAILED docker-config");
  }

  @Test
  void reportsSwarmAndPeersOnlyBeforeNodeHasJoined() {
    PeerId peer = new PeerId("5d0f4c1e-3a52-4a0b-9c55-0c6f3b1d7e11");
    GlusterPeer nas =
        new GlusterPeer(
            peer, "nas", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
    status
        .swarm(
            Fact.known(
                new SwarmMembership.Member(
                    new SwarmNodeId("a".repeat(25)), SwarmRole.WORKER, Optional.empty())))
        .pool(Fact.known(new GlusterPool(peer, new TreeMap<>(Map.of(peer, nas)))));
    assertProblems("FAILED leftover-swarm", "WARNING leftover-gluster");
    member = true;
    assertProblems();
  }

  @Test
  void reportsLostIdentityInsteadOfAdvisingToLeaveTheSwarm() {
    status
        .swarm(
            Fact.known(
                new SwarmMembership.Member(
                    new SwarmNodeId("a".repeat(25)), SwarmRole.WORKER, Optional.empty())))
        .host(
            Fact.known(
                HostStatus.builder()
                    .hosts(new TreeMap<>(Map.of(PI1, new IpAddress("192.0.2.11"))))
                    .build()));
    assertProblems("FAILED identity");
    member = true;
    assertProblems();
  }
}
