package org.personalcontainers.lab.security;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.transport.identity.ClusterTls;

/**
 * Attacks a cluster from another machine in its network and from this host: first with the
 * firewall, then with only TLS for protection.
 */
public final class SecurityDrill {
  private static final NodeName MALLORY = new NodeName("mallory");
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int SSH_PORT = 22;
  private static final int API_PORT = 7670;
  private static final int AGENT_PORT = 7671;
  private static final int JGROUPS_PORT = 7672;
  private static final int RAFT_PORT = 7673;
  private static final Set<Integer> INTERNAL_PORTS =
      Set.of(2377, 7946, 24007, JGROUPS_PORT, RAFT_PORT);
  private static final Set<Integer> PUBLIC_PORTS = Set.of(SSH_PORT, API_PORT, AGENT_PORT);

  private final RealLab lab;
  private final ProgressReporter output;
  private final RealNode pi1;
  private final RealNode pi2;
  private final RealNode mallory;
  private final NetworkExposureProbe probe;
  private final ProbeClients clients;
  private final String originalSpec;

  private SecurityDrill(RealLab lab, ProgressReporter output) throws IOException {
    this.lab = lab;
    this.output = output;
    this.pi1 = lab.node("pi1");
    this.pi2 = lab.node("pi2");
    this.mallory = lab.node(MALLORY);
    this.probe = new NetworkExposureProbe(pi1);
    this.clients = ProbeClients.of(pi1);
    this.originalSpec = pi1.output("pcctl", "cluster", "show", "--output", "yaml") + "\n";
  }

  /**
   * Runs on a healthy cluster of at least three nodes and leaves it healthy. The attacker's machine
   * stays in the lab.
   */
  public static void runOn(RealLab lab, ProgressReporter output) {
    List<RealNode> nodes = nodes(lab);
    lab.up(nodes.size(), List.of(MALLORY));
    RealNode mallory = lab.node(MALLORY);
    for (RealNode node : nodes) {
      mallory.shell("echo " + node.address() + " " + node.name() + " >> /etc/hosts");
    }
    try {
      new SecurityDrill(lab, output).run();
    } catch (IOException e) {
      throw new LabException("cannot probe a port of pi1: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while probing the ports of pi1", e);
    }
  }

  private static List<RealNode> nodes(RealLab lab) {
    return lab.nodes().stream().filter(node -> node.kind() == NodeKind.NODE).toList();
  }

  private void run() throws IOException, InterruptedException {
    checkFirewall();
    ApiAccessChecks apiChecks = new ApiAccessChecks(output, pi1, mallory, clients);
    apiChecks.checkUnauthorizedClients();
    apiChecks.checkAnonymousAndInvalidRequests();
    checkFilePermissions();
    checkJoinReplay();
    apiChecks.checkRateLimits();
    try {
      checkWithoutFirewall();
      checkDenialOfService();
    } finally {
      applySpec(originalSpec);
    }
    checkRecovery();
  }

  private void checkFirewall() {
    Set<Integer> listening = probe.listeningPorts();
    Set<Integer> fromMember = probe.portsReachableFrom(pi2);
    output.report("  listening: " + listening + "; reachable by a member: " + fromMember);
    SecurityAssertions.checkEquals(listening, fromMember, "ports reachable by a member");
    SecurityAssertions.check(
        fromMember.containsAll(INTERNAL_PORTS), "a member can reach only " + fromMember);
    SecurityAssertions.check(
        fromMember.containsAll(PUBLIC_PORTS), "a member can reach only " + fromMember);
    SecurityAssertions.check(
        fromMember.contains(probe.brickPort()), "a member cannot reach the brick");
    Set<Integer> fromOutside = probe.portsReachableFrom(mallory);
    output.report("  reachable by the attacker: " + fromOutside);
    SecurityAssertions.checkEquals(
        new TreeSet<>(PUBLIC_PORTS), fromOutside, "ports reachable by the attacker");
    checkOnlyMembersMount();
    SecurityAssertions.check(
        !probe.allowsSwarmJoin(mallory, probe.swarmToken()),
        "the attacker joined the swarm with a valid token");
  }

  private void checkOnlyMembersMount() {
    SecurityAssertions.check(probe.isMountableBy(pi2), "a member cannot mount the volume");
    SecurityAssertions.check(!probe.isMountableBy(mallory), "the attacker mounted the volume");
  }

  private void checkFilePermissions() {
    String runDirectory = "/run/personal-containers/";
    checkOwnership("660 root:pcctl", runDirectory + "agent.sock");
    checkOwnership("660 pc-manager:pcctl", runDirectory + "manager.sock");
    for (String path : List.of("identity", "manager", "agent")) {
      String stateDirectory = "/var/lib/personal-containers/" + path;
      SecurityAssertions.checkEquals(
          "700", pi1.output("stat", "-c", "%a", stateDirectory), stateDirectory);
    }
    String joinFile = "/etc/personal-containers/join.yml";
    SecurityAssertions.checkEquals("600", pi1.output("stat", "-c", "%a", joinFile), joinFile);
  }

  private void checkOwnership(String expected, String socket) {
    SecurityAssertions.checkEquals(expected, pi1.output("stat", "-c", "%a %U:%G", socket), socket);
  }

  private void checkJoinReplay() throws IOException {
    String before = pi1.output("pcctl", "cluster", "history");
    SecurityAssertions.checkEquals(
        List.of(), new JoinReplayAttack(output, pi1).run(), "failures of the replay check");
    SecurityAssertions.checkEquals(
        before, pi1.output("pcctl", "cluster", "history"), "cluster history after the replay");
  }

  private void checkWithoutFirewall() throws IOException {
    applySpec(originalSpec.replaceAll("(?m)^firewall:.*\\R", "") + "firewall: false\n");
    String current = pi1.output("pcctl", "cluster", "show", "--output", "yaml");
    SecurityAssertions.check(
        current.contains("firewall: false"),
        "the firewall is still enabled in the spec: " + current);
    Await.until(
        TIMEOUT,
        "the firewall to be disabled",
        () -> INTERNAL_PORTS.stream().allMatch(port -> probe.isReachableFrom(mallory, port)));
    for (int port : List.of(JGROUPS_PORT, RAFT_PORT)) {
      for (ProbeClient client : clients.nonManagers()) {
        checkHandshake(ProbeClient.HandshakeResult.REJECTED, client, port);
      }
      checkHandshake(ProbeClient.HandshakeResult.ACCEPTED, clients.manager(), port);
    }
    checkOnlyMembersMount();
    String guessed = probe.swarmToken().replaceAll("-[^-]*$", "-" + "0".repeat(25));
    SecurityAssertions.check(
        !probe.allowsSwarmJoin(mallory, guessed),
        "the attacker joined the swarm with a guessed token");
    checkGlusterPool();
  }

  private void checkHandshake(ProbeClient.HandshakeResult expected, ProbeClient client, int port)
      throws IOException {
    SecurityAssertions.checkEquals(
        expected, client.handshake(pi1.address(), port), client + " on port " + port);
  }

  /** Without a node's certificate, glusterd must neither reveal nor change anything. */
  private void checkGlusterPool() {
    String remote = "--remote-host=" + pi1.address();
    SecurityAssertions.check(
        !mallory
            .run("timeout", "20", "gluster", remote, "--mode=script", "volume", "info")
            .out()
            .contains("docker"),
        "glusterd revealed the volume to the attacker");
    mallory.run("timeout", "20", "gluster", remote, "--mode=script", "volume", "stop", "docker");
    mallory.run("timeout", "20", "gluster", "--mode=script", "peer", "probe", pi1.address());
    SecurityAssertions.check(
        pi1.output("gluster", "volume", "info", "docker").contains("Status: Started"),
        "the attacker stopped the volume");
    long expectedLines = nodes(lab).size() + 1L;
    long lines = pi1.output("gluster", "pool", "list").lines().count();
    SecurityAssertions.checkEquals(expectedLines, lines, "lines in gluster pool list");
  }

  /**
   * Passes the newest revision explicitly, because after an earlier run the text is identical to an
   * older revision.
   */
  private void applySpec(String yaml) {
    String newest = "$(pcctl cluster history | sed -n '2s/ .*//p')";
    String apply = "pcctl cluster apply --yes -f - --revision " + newest;
    pi1.outputWithin(TIMEOUT, "sh", "-c", "printf '%s' \"$1\" | " + apply, "sh", yaml);
  }

  private void checkDenialOfService() throws IOException, InterruptedException {
    ClusterTls attackerTls = ClusterTls.of(clients.unauthenticated().identity());
    try (LegitimateClient legitimate = LegitimateClient.start(output, pi2, pi1.address())) {
      List<MonitoredDaemon> daemons = MonitoredDaemon.on(List.of(pi1));
      DenialOfServiceAttack flood =
          new DenialOfServiceAttack(
              output,
              daemons,
              legitimate,
              AttackerAddresses.assign(pi1.address(), DenialOfServiceAttack.SOURCE_ADDRESSES));
      // The ports where handshakes allocate memory are attacked twice: the second attack must not
      // increase the usage.
      for (int port :
          List.of(API_PORT, AGENT_PORT, JGROUPS_PORT, RAFT_PORT, JGROUPS_PORT, RAFT_PORT)) {
        flood.attack(DenialOfServiceAttack.at(pi1.address(), port));
      }
      for (int port : List.of(API_PORT, AGENT_PORT)) {
        flood.attack(DenialOfServiceAttack.at(pi1.address(), port), attackerTls);
      }
      flood.checkResourcesReleased();
    }
  }

  private void checkRecovery() {
    Await.until(
        TIMEOUT,
        "the firewall to be enabled again",
        () -> !probe.isReachableFrom(mallory, RAFT_PORT));
    ClusterHealthCheck.await(lab, TIMEOUT);
    String members = pi1.output("docker", "node", "ls", "--format", "{{.Hostname}}");
    SecurityAssertions.checkEquals(
        nodes(lab).stream().map(node -> node.name().value()).sorted().toList(),
        Stream.of(members.split("\\R")).sorted().toList(),
        "swarm nodes");
    SecurityAssertions.check(
        !pi1.output("gluster", "pool", "list").contains("mallory"),
        "the attacker is in the Gluster pool");
  }
}
