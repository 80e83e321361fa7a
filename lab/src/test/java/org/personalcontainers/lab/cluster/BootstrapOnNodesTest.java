package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/**
 * One command turns three machines into a cluster, and a fourth joins automatically. The results
 * are verified with Docker and Gluster.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BootstrapOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The exit code of curl. */
  private static final int NOT_CONNECTED = 7;

  private static final String WRITE_BOOT_FILE =
      "mkdir -p /boot/firmware && printf '%s\\n' \"$1\" > /boot/firmware/personal-containers.yml"
          + " && sync";

  private static final String LAN_STACK =
      """
      services:
        web:
          image: lab/busybox:1
          command: [/usr/bin/busybox, httpd, -f, -p, '8080', -h, /]
          networks: [lan]
          deploy: {mode: global}
      networks: {lan: {external: true}}
      """;

  private static final String LAN_CONTAINER = "$(docker ps -q --filter name=house_web)";

  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    lab.node("pi3").output("groupmod", "-g", "4242", "docker");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    pi1 = lab.node("pi1");
    CommandResult result = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    assertTrue(result.ok(), result.text());
    assertTrue(result.out().contains("home: converged"), result.text());
  }

  @Test
  @Order(1)
  void swarmHasThreeManagers() {
    eventually(
        "three managers",
        "docker node ls --format '{{.Status}} {{.ManagerStatus}}' | sort | tr '\\n' ' '"
            + " | grep -x 'Ready Leader Ready Reachable Ready Reachable '");
  }

  @Test
  @Order(2)
  void sharesFilesBetweenNodes(RealLab lab) {
    pi1.output("sh", "-c", "echo shared > /opt/docker/config/word");
    for (String name : new String[] {"pi2", "pi3"}) {
      Await.until(
          TIMEOUT,
          name + " to read the file",
          () -> lab.node(name).run("cat", "/opt/docker/config/word").text().equals("shared"));
    }
  }

  /**
   * Such a file would be written to the system disk and hidden once the volume is mounted again.
   */
  @Test
  @Order(2)
  void protectsUnmountedMountPointFromWrites() {
    pi1.shell("unshare -m sh -c 'umount -l /opt/docker && ! touch /opt/docker/file'");
  }

  /** The docker group on pi3 had another GID, which would not match the files in the volume. */
  @Test
  @Order(2)
  void alignsDockerGidOnAllNodes(RealLab lab) {
    String group = pi1.output("getent", "group", "docker");
    for (RealNode node : lab.nodes()) {
      assertEquals(group, node.output("getent", "group", "docker"), node.toString());
    }
  }

  /** The Raft group grew from one member to three automatically. */
  @Test
  @Order(2)
  void formsRaftGroupOfThreeConnectedManagers(RealLab lab) {
    eventually(
        "three reachable Raft members",
        "pcctl cluster status --output json | tr -d ' \\n"
            + "' > /tmp/status && test $(grep -oE '\"state\":\"(leader|reachable)\"' /tmp/status |"
            + " wc -l) = 3 && ! grep -q '\"state\":\"unreachable\"' /tmp/status");
    for (RealNode node : lab.nodes()) {
      Await.until(
          TIMEOUT, node + " to see all manager peers", () -> hasMetric(node, "group_members 3.0"));
      Await.until(
          TIMEOUT, node + " to list all Raft members", () -> hasMetric(node, "raft_members 3.0"));
      Await.until(
          TIMEOUT,
          node + " to have the first manager's events",
          () -> node.run("pcctl", "events").out().contains("became leader in term"));
    }
  }

  private static boolean hasMetric(RealNode node, String line) {
    return metrics(node, "manager").contains("personal_containers_manager_" + line);
  }

  private static String metrics(RealNode node, String daemon) {
    String socket = "/run/personal-containers/" + daemon + ".sock";
    return node.run("curl", "-sf", "--unix-socket", socket, "http://node/metrics").out();
  }

  @Test
  @Order(3)
  void agentCountsCompletedSteps() {
    String pattern = "personal_containers_agent_steps_total\\{outcome=\"done\"} [1-9].*";
    Await.until(
        TIMEOUT,
        "the agent to count completed steps",
        () -> metrics(pi1, "agent").lines().anyMatch(line -> line.matches(pattern)));
  }

  /** Access to Docker is equivalent to root. */
  @Test
  @Order(3)
  void managerUserCannotAccessDocker() {
    String request = "curl -s --unix-socket /run/docker.sock http://docker/_ping";
    assertEquals("OK", pi1.shell(request));
    String user = "setpriv --reuid=pc-manager --regid=pc-manager --init-groups ";
    CommandResult result = pi1.run("sh", "-c", user + request);
    assertEquals(NOT_CONNECTED, result.exitCode(), result.toString());
  }

  /** The scores are documented in the threat model. A score of 10 means no protection. */
  @Test
  @Order(3)
  void daemonsMeetDocumentedExposureScores() {
    double manager = exposure("manager");
    double agent = exposure("agent");
    assertTrue(manager <= 1.7 && agent <= 6.2, "manager " + manager + ", agent " + agent);
  }

  private double exposure(String daemon) {
    String analyze = "systemd-analyze security --no-pager personal-containers-" + daemon;
    String extractScore = " | sed -n 's/.* exposure level for .*: \\([0-9.]*\\) .*/\\1/p'";
    return Double.parseDouble(pi1.shell(analyze + extractScore));
  }

  @Test
  @Order(3)
  void plansNothingForUnchangedCluster() {
    eventually(
        "an empty plan",
        "pcctl cluster plan --output json | tr -d ' \\n' | grep -F '\"steps\":[],\"waiting\":[]'");
  }

  @Test
  @Order(4)
  void revertsManualChanges() {
    pi1.output("docker", "network", "rm", "proxy_traefik");
    eventually("the network to be recreated", "docker network inspect proxy_traefik");
    pi1.output("sh", "-c", "sed -i '/pi2/d' /etc/hosts");
    eventually("the hosts entry to be restored", "grep -q 'pi2' /etc/hosts");
  }

  @Test
  @Order(5)
  void rejectsInvalidSpecWithoutChanges() {
    String before = run("pcctl", "cluster", "show", "--output", "yaml");
    CommandResult result =
        RetryingCli.run(
            pi1, "sh", "-c", "printf 'cluster: home\\nnode: {}\\n' | pcctl cluster apply -f -");
    assertEquals(2, result.exitCode(), result.text());
    assertEquals(before, run("pcctl", "cluster", "show", "--output", "yaml"));
  }

  private String run(String... arguments) {
    CommandResult output = RetryingCli.run(pi1, arguments);
    assertTrue(output.ok(), output.toString());
    return output.text();
  }

  @Test
  @Order(6)
  void fourthNodeJoinsAutomatically(RealLab lab) {
    lab.up(4, List.of());
    RealNode pi4 = lab.node("pi4");
    String joinFile = pi1.output("cat", "/etc/personal-containers/join.yml");
    pi4.output("sh", "-c", WRITE_BOOT_FILE, "sh", joinFile);
    lab.kill(List.of(pi4.name()));
    lab.boot(List.of(pi4.name()), BrickDiskState.ATTACHED);
    Await.until(
        TIMEOUT,
        "pi4 to have the volume",
        () -> pi4.run("cat", "/opt/docker/config/word").out().strip().equals("shared"));
    assertEquals(
        "600", pi4.output("stat", "-c", "%a", "/etc/personal-containers/join.yml").strip());
    assertEquals(
        "", pi4.output("ls", "/boot/firmware"), "the join key must not stay on the boot partition");
    String history = run("pcctl", "cluster", "history");
    assertTrue(history.contains("join"), history);
    eventually("pi4 to be ready in the swarm", "docker node ls | grep pi4 | grep -q Ready");
  }

  /**
   * Includes the worker pi4. A host cannot reach its own macvlan containers, so the containers call
   * each other.
   */
  @Test
  @Order(7)
  void macvlanContainersUseNodeRangesAndReachEachOther(RealLab lab) {
    addLanNetwork();
    lab.nodes().forEach(node -> node.shell(StacksOnNodesTest.IMPORT_IMAGE));
    String deploy = "printf '%s' \"$1\" > /tmp/house.yml && pcctl stack deploy /tmp/house.yml";
    run("sh", "-c", deploy, "sh", LAN_STACK);
    List<String> addresses = lab.nodes().stream().map(BootstrapOnNodesTest::lanAddress).toList();
    assertEquals(addresses.size(), Set.copyOf(addresses).size(), addresses::toString);
    String process = "$(docker inspect -f '{{.State.Pid}}' " + LAN_CONTAINER + ")";
    String request =
        "nsenter -t %s -n curl -sf --fail-early -m 3 'http://{%s}:8080/etc/hostname'"
            .formatted(process, String.join(",", addresses));
    for (RealNode node : lab.nodes()) {
      Await.until(
          TIMEOUT,
          "the container on " + node + " to reach " + addresses,
          () -> node.run("sh", "-c", request).ok());
    }
  }

  private void addLanNetwork() {
    String lan =
        "  lan: {driver: macvlan, subnet: %1$s0/24, gateway: %1$s1, parent: eth0, pool: %1$s208/28}"
            .formatted(pi1.address().replaceFirst("[0-9]+$", ""));
    String yaml = run("pcctl", "cluster", "show", "--output", "yaml") + "\n";
    String updated = yaml.replaceFirst("\nnetworks:\n", "\nnetworks:\n" + lan + "\n");
    String apply = "printf '%s' \"$1\" | pcctl cluster apply --yes --file -";
    run("sh", "-c", apply, "sh", updated);
  }

  private static String lanAddress(RealNode node) {
    String inspectAddress = "docker inspect -f '{{.NetworkSettings.Networks.lan.IPAddress}}' ";
    String address = node.shell(inspectAddress + LAN_CONTAINER);
    String inspectRange = "docker network inspect -f '{{range .IPAM.Config}}{{.IPRange}}{{end}}' ";
    String range = node.shell(inspectRange + "lan-range");
    assertTrue(
        Subnet.parse(range).contains(new IpAddress(address)), node + ": " + address + ", " + range);
    return address;
  }

  /** As after a cold start, there is no leader at first. */
  @Test
  @Order(8)
  void doesNotBootstrapExistingClusterAgain(RealLab lab) {
    String manager = "personal-containers-manager.service";
    List<RealNode> managers = lab.nodes().subList(0, 3);
    Parallel.forEach(managers, node -> node.output("systemctl", "stop", manager));
    managers.forEach(node -> node.output("systemctl", "start", "--no-block", manager));
    new LabBootstrapper(lab).bootstrap();
    assertTrue(run("pcctl", "cluster", "history").contains("join"));
  }

  private void eventually(String description, String command) {
    Await.until(TIMEOUT, description, () -> pi1.run("sh", "-c", command).ok());
  }
}
