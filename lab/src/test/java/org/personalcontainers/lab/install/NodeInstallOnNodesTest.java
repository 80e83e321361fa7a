package org.personalcontainers.lab.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.cluster.InstalledHealFix;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BareMachine;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Turns three machines without Docker, GlusterFS and Java into a cluster, and adds pi1, which
 * already has the packages. The user on anna has sudo with a password; on the others, root logs in.
 */
@RealNodes(
    value = 1,
    plainHosts = {"anna", "berta", "carla"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeInstallOnNodesTest {
  private static final String PASSWORD = "correct horse";
  private static final String JOIN_FILE = "/etc/personal-containers/join.yml";
  private static final String KERNEL_OPTIONS = "/boot/firmware/cmdline.txt";
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String ENABLE_SSH =
      """
      mkdir -p ~/.ssh && echo "$1" > ~/.ssh/authorized_keys
      echo 'Port 2222' > /etc/ssh/sshd_config.d/port.conf
      systemctl restart ssh
      """;
  private static final String ADD_USER =
      """
      apt-get -q update && apt-get -q -y install sudo
      useradd --create-home --groups sudo pi && echo "pi:$1" | chpasswd
      cp -r ~/.ssh ~pi/ && chown -R pi ~pi/.ssh
      """;

  private Path home;
  private PackagedPcctl pcctl;
  private DebianMirrorProxy mirror;
  private RealNode anna;
  private RealNode pi1;
  private List<RealNode> three;

  @BeforeAll
  void prepareMachines(RealLab lab, @TempDir Path directory) throws IOException {
    home = directory;
    pcctl = PackagedPcctl.unpackInto(home);
    anna = lab.node("anna");
    pi1 = lab.node("pi1");
    three = List.of(anna, lab.node("berta"), lab.node("carla"));
    HostPrerequisites.ensureInstalled("ssh", "openssh-client");
    HostCommand.of("ssh-keygen", "-q", "-N", "", "-t", "ed25519", "-f", home + "/key").runChecked();
    String publicKey = Files.readString(home.resolve("key.pub"));
    mirror = DebianMirrorProxy.startFor(anna, Path.of("target/debian").toAbsolutePath());
    Parallel.forEach(three, BareMachine::removePrerequisites);
    for (RealNode node : lab.nodes()) {
      mirror.configureApt(node);
      node.output("sh", "-ec", ENABLE_SSH, "sh", publicKey);
    }
    anna.outputWithin(TIMEOUT, "sh", "-ec", ADD_USER, "sh", PASSWORD);
    pi1.shell("mkdir -p /boot/firmware && echo rootwait > " + KERNEL_OPTIONS);
  }

  @AfterAll
  void stopMirror() {
    mirror.close();
  }

  @Test
  @Order(1)
  void reportsEachFailedHostAndChangesNothingInDryRun() {
    RealNode carla = three.getLast();
    carla.shell("printf 'ID=debian\\nVERSION_ID=12\\nPRETTY_NAME=Debian12\\n' > /root/old");
    carla.shell("mount --bind /root/old /etc/os-release");
    CommandResult result =
        install("wrong", three, "root@127.0.0.1", "--dry-run", "--new-cluster", "home");
    carla.shell("umount /usr/lib/os-release");

    assertEquals(5, result.exitCode(), result.toString());
    assertMatches(login(three.get(1)) + " +Would install the packages, .*join.yml", result.out());
    assertMatches("error: " + login(anna) + ": sudo failed for pi", result.err());
    assertMatches("error: " + login(carla) + ": Debian12 is not supported", result.err());
    assertMatches("error: root@127.0.0.1: ssh: .*refused", result.err());
    assertFalse(three.get(1).run("test", "-e", "/etc/personal-containers").ok());
    assertEquals(3, install("", List.of(), "root@127.0.0.1").exitCode());
  }

  @Test
  @Order(2)
  void createsClusterFromBareMachines() {
    String first = installSuccessfully(three);
    assertMatches("Installing packages \\(\\d+%\\)", first);
    String joinFile = anna.output("cat", JOIN_FILE);
    for (RealNode node : three) {
      assertEquals(joinFile, node.output("cat", JOIN_FILE));
      assertEquals("600 root", node.output("stat", "-c", "%a %U", JOIN_FILE));
    }
    assertChangesNothing(three);

    String next = first.lines().toList().getLast();
    assertMatches("ssh .* pcctl cluster bootstrap", next);
    HostCommand.of("sh", "-c", next + " --yes").withTimeout(TIMEOUT).runChecked();
    anna.shell("echo hello > /opt/docker/file");
    three.forEach(node -> assertEquals("hello", node.output("cat", "/opt/docker/file")));
    assertEquals("3", anna.shell("docker node ls -q | wc -l"));
    for (RealNode node : three) {
      InstalledHealFix fix = new InstalledHealFix(node);
      assertTrue(
          fix.isBuilt(),
          () -> node.output("tail", "-n20", "/var/log/personal-containers-heal-fix.log"));
      // The self-heal daemon starts after the volume.
      Await.until(Duration.ofMinutes(1), node + " to load the heal fix", fix::isLoaded);
    }
    assertChangesNothing(three);
  }

  @Test
  @Order(3)
  void addsNodeAndReportsWhetherAdmissionIsNeeded() {
    // Without a node of the cluster, the command prepares a new cluster.
    String alone = installSuccessfully(List.of(pi1));
    if (!pi1.run("grep", "-qw", "memory", "/sys/fs/cgroup/cgroup.controllers").ok()) {
      assertEquals("rootwait cgroup_enable=memory", pi1.output("cat", KERNEL_OPTIONS));
      assertMatches("sudo reboot", alone);
    }

    String key = anna.shell("pcctl cluster key --ttl 1s | awk '$1 == \"key\" { print $2 }'");
    Await.until(
        TIMEOUT, "the key to expire", () -> anna.shell("pcctl cluster key ls").contains("xpired"));
    pi1.shell(
        "echo 'cluster: home\nkey: %s\nmanagers: [%s]' > %s"
            .formatted(key, anna.address(), JOIN_FILE));
    Await.until(
        TIMEOUT,
        Duration.ofSeconds(2),
        "pi1's request",
        () -> anna.shell("pcctl node ls").contains("pi1"));
    assertMatches("ssh .* pcctl node admit pi1", installSuccessfully(List.of(anna, pi1)));

    pi1.output("rm", JOIN_FILE);
    assertMatches(
        login(pi1) + " +Joined; no admission is needed", installSuccessfully(List.of(anna, pi1)));
    assertMatches("pi1 +" + pi1.address(), anna.shell("pcctl node ls"));
  }

  private void assertChangesNothing(List<RealNode> nodes) {
    String state =
        "stat -c '%n %i %y' /var/lib/dpkg/status /etc/group /etc/personal-containers/*;"
            + " systemctl show -P MainPID personal-containers-agent";
    List<String> before = nodes.stream().map(node -> node.shell(state)).toList();
    String output = installSuccessfully(nodes);
    nodes.forEach(node -> assertMatches(login(node) + " +Unchanged", output));
    assertEquals(before, nodes.stream().map(node -> node.shell(state)).toList());
  }

  /** Also checks that no secret is left in the output, a log or a temporary file. */
  private String installSuccessfully(List<RealNode> nodes) {
    CommandResult result = install(PASSWORD, nodes);
    assertEquals(0, result.exitCode(), result.toString());
    String key = nodes.getLast().shell("sed -n 's/^key: //p' " + JOIN_FILE);
    for (String secret : List.of(key, PASSWORD)) {
      assertFalse(result.toString().contains(secret));
      for (RealNode node : nodes) {
        assertFalse(node.output("journalctl", "-o", "cat").contains(secret));
        assertEquals("", node.run("grep", "-rlF", secret, "/var/log", "/tmp").out());
      }
    }
    return result.out();
  }

  private CommandResult install(String password, List<RealNode> nodes, String... more) {
    String options =
        "node install --sudo-password-stdin -p 2222 -i HOME/key --ssh-option"
            + " StrictHostKeyChecking=accept-new --ssh-option UserKnownHostsFile=HOME/known";
    List<String> arguments =
        new ArrayList<>(List.of(options.replace("HOME", home.toString()).split(" ")));
    nodes.forEach(node -> arguments.add(login(node)));
    arguments.addAll(List.of(more));
    CommandResult result = pcctl.run(password, arguments);
    System.out.println(result.out() + result.err());
    return result;
  }

  private String login(RealNode node) {
    return (node.name().equals(anna.name()) ? "pi@" : "root@") + node.address();
  }

  private static void assertMatches(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), () -> pattern + " not in: " + text);
  }
}
