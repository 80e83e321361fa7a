package org.personalcontainers.lab.ansible;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.cluster.InstalledHealFix;
import org.personalcontainers.lab.real.BareMachine;
import org.personalcontainers.lab.real.BuiltPackages;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the playbook over SSH on machines that have none of a node's prerequisites. */
@RealNodes(
    value = 0,
    plainHosts = {"anna", "berta"})
class PlaybookTest {
  private static final String JOIN_FILE_CONTENT =
      "cluster: home\nkey: pc-not-a-real-key\nmanagers: [anna]\n";

  /** Simulates another distribution, which has bsdtar but not Debian's helper scripts. */
  private static final String WITHOUT_DPKG =
      """
      apt-get -q -y install libarchive-tools && rm /usr/bin/deb-systemd-*
      """;

  private static final String CMDLINE = "/boot/firmware/cmdline.txt";
  private static final String HOSTS_BEFORE = "/root/hosts";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir private Path home = Path.of("");

  @Test
  void passesLint() throws Exception {
    AnsibleRunner.install().lint();
  }

  @Test
  void installsEverythingAndIsIdempotent(RealLab lab) throws Exception {
    collectPackages();
    Files.writeString(home.resolve("join.yml"), JOIN_FILE_CONTENT);
    AnsibleRunner ansible = AnsibleRunner.install();
    for (RealNode node : lab.nodes()) {
      node.output("cp", "/etc/hosts", HOSTS_BEFORE);
      BareMachine.removePrerequisites(node);
    }
    lab.node("anna").shell("mkdir -p /boot/firmware && echo 'quiet rootwait' > " + CMDLINE);

    try (DebianMirrorProxy mirror =
        DebianMirrorProxy.startFor(
            lab.nodes().getFirst(), Path.of("target/debian").toAbsolutePath())) {
      lab.nodes().forEach(mirror::configureApt);
      enableSsh(lab);
      lab.node("berta").outputWithin(TIMEOUT, "sh", "-c", WITHOUT_DPKG);
      assertFalse(ansible.play(inventory(lab)).contains("changed=0"));
    }
    lab.nodes().forEach(PlaybookTest::assertInstalled);
    lab.nodes().forEach(PlaybookTest::assertNoCluster);

    // The second run needs no mirror.
    String second = ansible.play(inventory(lab));
    assertEquals(2, second.split("changed=0", -1).length - 1, second);
    assertEquals("quiet rootwait cgroup_enable=memory", lab.node("anna").output("cat", CMDLINE));
    assertReplacesManualInstall(lab.node("anna"));
  }

  /** Runs the role's install script. A manually installed package may be a different build. */
  private static void assertReplacesManualInstall(RealNode node) throws IOException {
    String script = Files.readString(Path.of("../ansible/roles/packages/files/install.sh"));
    String file = node.shell("ls /var/cache/personal-containers-packages/pcctl_*.deb");
    assertEquals("", node.output("sh", "-c", script, "sh", file));
    node.outputWithin(TIMEOUT, "dpkg", "-i", file);
    String output = node.outputWithin(TIMEOUT, "sh", "-c", script, "sh", file);
    assertTrue(output.endsWith("installed now"), output);
  }

  private static void assertInstalled(RealNode node) {
    assertEquals("active", node.output("systemctl", "is-active", "personal-containers-agent"));
    assertEquals(
        "disabled", node.run("systemctl", "is-enabled", "personal-containers-manager").text());
    assertTrue(node.run("docker", "info").ok());
    // Docker reads its settings at start, when it also writes its PID file.
    node.output("test", "/etc/docker/daemon.json", "-ot", "/run/docker.pid");
    node.output("gluster", "--version");
    // The fix is built from a Debian source package.
    assertEquals(hasDpkg(node), new InstalledHealFix(node).isBuilt(), node.toString());
    assertEquals(
        "600 root", node.output("stat", "-c", "%a %U", "/etc/personal-containers/join.yml"));
    assertEquals(
        JOIN_FILE_CONTENT.strip(), node.output("cat", "/etc/personal-containers/join.yml"));
    assertTrue(node.output("id", "-nG", "pi").contains("pcctl"));
    assertTrue(node.output("pcctl", "version").startsWith("pcctl"));
    String dpkgEntries = node.run("sh", "-c", "dpkg -l | grep -c ' pcctl '").text();
    assertEquals(hasDpkg(node) ? "1" : "0", dpkgEntries);
  }

  /** The agent is running, but cluster state is only created by a bootstrap. */
  private static void assertNoCluster(RealNode node) {
    assertEquals("inactive", node.output("docker", "info", "-f", "{{.Swarm.LocalNodeState}}"));
    assertEquals("", node.run("ls", "-A", "/var/lib/glusterd/vols").text(), "volumes");
    node.output("cmp", HOSTS_BEFORE, "/etc/hosts");
  }

  private void collectPackages() throws IOException {
    assertEquals(3, packages().size(), "packages are missing; run: mvn -pl lab -am package");
    Path directory = Files.createDirectory(home.resolve("packages"));
    for (Path file : packages()) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
  }

  private static List<Path> packages() {
    return BuiltPackages.fromCheckout().files();
  }

  /** As on a Raspberry Pi, root cannot log in and the user has sudo. */
  private void enableSsh(RealLab lab) throws Exception {
    Process keygen =
        new ProcessBuilder("ssh-keygen", "-q", "-N", "", "-t", "ed25519", "-f", key().toString())
            .inheritIO()
            .start();
    assertEquals(0, keygen.waitFor());
    String publicKey = Files.readString(home.resolve("key.pub")).strip();
    String script =
        """
        apt-get -q update && apt-get -q -y install sudo
        useradd --create-home pi
        echo 'pi ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/pi
        install -d -o pi -m 700 ~pi/.ssh
        echo '%s' > ~pi/.ssh/authorized_keys
        """
            .formatted(publicKey);
    for (RealNode node : lab.nodes()) {
      node.outputWithin(TIMEOUT, "sh", "-ec", script);
    }
  }

  /** Returns the example inventory with the lab's hosts. */
  private Path inventory(RealLab lab) throws IOException {
    String example = Files.readString(Path.of("../ansible/inventory/example.yml"));
    String before = example.substring(0, example.indexOf("  hosts:\n"));
    String hosts = lab.nodes().stream().map(this::host).collect(Collectors.joining());
    return Files.writeString(home.resolve("inventory.yml"), before + "  hosts:\n" + hosts);
  }

  private String host(RealNode node) {
    String extraVariables =
        hasDpkg(node)
            ? ""
            : """
            packages_dpkg: false
            packages_java: {Debian: [openjdk-25-jre-headless]}
            """
                .indent(6);
    return """
        %s:
          ansible_host: %s
          ansible_ssh_private_key_file: %s
          ansible_ssh_common_args: -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
    %s\
    """
        .formatted(node.name(), node.address(), key(), extraVariables);
  }

  private static boolean hasDpkg(RealNode node) {
    return node.name().value().equals("anna");
  }

  private Path key() {
    return home.resolve("key");
  }
}
