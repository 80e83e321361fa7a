package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** The stick is a node for the kernel's FUSE device, which the device cgroup denies by default. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DevicesOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String STICK = "/dev/serial/by-id/usb-Lab_Stick_a4:cf-if00";
  private static final String GRANTS = HostAccess.GRANTS.value();

  /** Each start logs whether its first attempt opened the device. */
  private static final String STACK =
      """
      services:
        app:
          image: avahi:0.8
          hostname: "{{.Node.Hostname}}"
          command:
            - sh
            - -c
            - |
              if (: <> /dev/zigbee); then hostname; else echo denied; fi >> /data/starts
              sync /data/starts
              trap exit TERM; sleep 9999 & wait
          cap_drop: [ALL]
          devices: ["%s:/dev/zigbee"]
          volumes: [data:/data]
      volumes: {data: {}}
      """
          .formatted(STICK);

  private RealLab lab;
  private CatalogueCluster cluster;
  private RealNode pi1;
  private RealNode pi2;
  private RealNode pi3;

  @BeforeAll
  void bootstrap(RealLab realLab) {
    lab = realLab;
    cluster = CatalogueCluster.bootstrap(lab);
    cluster.load("avahi");
    pi1 = lab.node("pi1");
    pi2 = lab.node("pi2");
    pi3 = lab.node("pi3");
  }

  private static void plug(RealNode node, String name) {
    node.shell(
        "mkdir -p /dev/serial/by-id && mknod -m 660 /dev/%s c 10 229 && ln -sf ../../%1$s %s"
            .formatted(name, STICK));
  }

  private CommandResult deploy(String exports, String stack, String text) {
    CommandResult result =
        RetryingCli.run(
            pi1,
            "sh",
            "-c",
            "%s\npcctl stack deploy - --name %s --yes 2>&1 <<'END'\n%sEND\n"
                .formatted(exports, stack, text));
    System.out.println(result.out());
    return result;
  }

  private static CommandResult exec(RealNode node, String stack, String script) {
    return node.run(
        "sh", "-c", "docker exec \"$(docker ps -qf name=$0_app)\" sh -c \"$1\"", stack, script);
  }

  private static void awaitStarts(RealNode node, String... hosts) {
    long start = System.nanoTime();
    Supplier<List<String>> starts =
        () -> exec(node, "radio", "cat /data/starts").out().lines().toList();
    Await.until(
        TIMEOUT,
        Duration.ofMillis(500),
        "start " + hosts.length + " on " + node,
        () -> starts.get().size() >= hosts.length);
    System.out.printf(
        "start %d took %d s%n",
        hosts.length, Duration.ofNanos(System.nanoTime() - start).toSeconds());
    assertEquals(List.of(hosts), starts.get());
  }

  private String awaitOutput(String command, String expected) {
    Supplier<String> output = () -> pi1.run("sh", "-c", "pcctl " + command + " 2>&1").out();
    try {
      Await.until(
          TIMEOUT,
          Duration.ofSeconds(1),
          command + " to show " + expected,
          () -> output.get().contains(expected));
      return output.get();
    } finally {
      System.out.println(output.get());
    }
  }

  private static String runtime(RealNode node) {
    return node.output("docker", "info", "--format", "{{.DefaultRuntime}}");
  }

  @Test
  @Order(1)
  void opensDeviceAtStartOnItsNode() {
    plug(pi2, "ttyUSB0");
    awaitOutput("node show pi2", STICK);
    CommandResult result = deploy("", "radio", STACK);
    assertTrue(result.ok() && result.out().contains("No, fewer than two nodes"), result.out());
    awaitStarts(pi2, "pi2");
    assertEquals(
        List.of("runc", "personal-containers", "runc"),
        Stream.of(pi1, pi2, pi3).map(DevicesOnNodesTest::runtime).toList());
    awaitOutput("stack ls --output json", "only pi2 has device " + STICK);

    pi2.shell("systemctl daemon-reload && systemctl reload docker");
    pi2.shell("docker exec --user 1000 $(docker ps -qf name=radio_app) sh -c ': <> /dev/zigbee'");
  }

  @Test
  @Order(2)
  void deniesDeviceToAnotherStackAndToDeployer() {
    String grant = pi2.shell("ls " + GRANTS + "/*");
    String other =
        """
        services:
          app:
            image: avahi:0.8
            command: [sleep, "9999"]
            stop_grace_period: 1s
            environment: {FORGED: '"}],"mounts":[{"type":"bind","source":"%1$s"'}
            labels: {com.docker.swarm.service.name: radio_app}
            tmpfs: [%1$s]
            deploy: {placement: {constraints: [node.hostname == pi2]}}
        """
            .formatted(grant);
    assertTrue(deploy("", "other", other + "    volumes: [/dev/ttyUSB0:/dev/bound]\n").ok());
    assertTrue(exec(pi2, "other", "mknod /dev/own c 10 229").ok());
    for (String path : List.of("/dev/bound", "/dev/own")) {
      String error = exec(pi2, "other", ": <> " + path).err();
      assertTrue(error.contains("Operation not permitted"), error);
    }
    cluster.pcctl("stack", "rm", "other", "--yes");
    assertTrue(
        deploy("", "thief", other + "    volumes: [" + grant + ":/grant:ro]\n")
            .out()
            .contains("is reserved"));

    cluster.pcctl("user", "add", "ci", "--role", "deployer");
    String exports = pi1.shell("pcctl token create --user ci --name test | grep '^ *export '");
    CommandResult refused = deploy(exports, "mine", STACK);
    assertTrue(!refused.ok() && refused.out().contains("is a device of the host"), refused.out());
  }

  @Test
  @Order(3)
  void restartsServiceAfterQuickReplug() {
    plug(pi2, "ttyUSB1");
    awaitStarts(pi2, "pi2", "pi2");
  }

  @Test
  @Order(4)
  void reportsMissingDeviceAndFollowsItWithBlockVolume() {
    pi2.shell("rm -r /dev/serial /dev/ttyUSB*");
    assertTrue(awaitOutput("cluster status", "DEVICE_MISSING").contains(STICK));
    // A drain does not wait for a service that no node can run.
    pi1.outputWithin(Duration.ofMinutes(5), "pcctl", "node", "reboot", "pi3", "--force", "--yes");
    plug(pi3, "ttyUSB0");
    awaitStarts(pi3, "pi2", "pi2", "pi3");
    awaitOutput("cluster status", "HEALTHY");
  }

  @Test
  @Order(5)
  void followsDeviceFromDeadNode() {
    lab.kill(List.of(pi3.name()));
    awaitOutput("cluster status", "DEVICE_MISSING");
    plug(pi2, "ttyUSB0");
    awaitStarts(pi2, "pi2", "pi2", "pi3", "pi2");
    lab.boot(pi3.name(), BrickDiskState.ATTACHED);
    awaitOutput("cluster status", "HEALTHY");
  }

  @Test
  @Order(6)
  void grantsDirectoryReadOnlyAndRestoresRuntimeAfterRemoval() {
    pi1.shell("mkdir /dev/dri && mknod /dev/dri/renderD128 c 10 229");
    awaitOutput("node show pi1", "/dev/dri/renderD128");
    assertTrue(
        deploy(
                "",
                "video",
                "services: {app: {image: 'avahi:0.8', command: sleep 9999, stop_grace_period: 1s, devices: ['/dev/dri:r']}}\n")
            .ok());
    assertTrue(exec(pi1, "video", ": < /dev/dri/renderD128").ok());
    assertFalse(exec(pi1, "video", ": > /dev/dri/renderD128").ok());
    cluster.pcctl("stack", "rm", "video", "--yes");
    Await.until(TIMEOUT, "runc to be the default", () -> runtime(pi1).equals("runc"));
  }

  @Test
  @Order(7)
  void runsContainersWithDamagedGrantAndAfterPackageRemoval() {
    pi2.shell("systemctl stop personal-containers-agent; echo '{' > " + GRANTS + "/abc");
    pi2.shell("docker run --rm -v " + GRANTS + "/abc:/grant avahi:0.8 true");
    pi2.shell("docker run -d --name plain avahi:0.8 sleep 9999");

    pi2.outputWithin(
        TIMEOUT, "dpkg", "--purge", "personal-containers-manager", "personal-containers-agent");
    Await.until(TIMEOUT, "runc to be the default", () -> runtime(pi2).equals("runc"));
    pi2.shell(
        "docker restart -t 0 plain && docker exec plain true && grep max-size /etc/docker/daemon.json");
  }
}
