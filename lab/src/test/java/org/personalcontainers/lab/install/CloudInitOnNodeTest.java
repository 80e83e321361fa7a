package org.personalcontainers.lab.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.cluster.InstalledHealFix;
import org.personalcontainers.lab.real.BuiltPackages;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs Debian's cloud-init with the printed user-data, against a signed apt repository. */
@RealNodes(value = 0, plainHosts = "anna")
class CloudInitOnNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String SEED = "/var/lib/cloud/seed/nocloud";

  /** Raspberry Pi Imager enables SSH with this key. Our user-data is appended to it. */
  private static final String EXISTING_USER_DATA =
      "#cloud-config\nruncmd: [test -e /usr/bin/pcctl || touch /root/before-installation]\n";

  private static final String RELEASE =
      """
      cd "$1" && export GNUPGHOME="$1"
      trap 'gpgconf --kill all' EXIT
      gpg --batch --passphrase '' --quick-generate-key test@example.org ed25519 sign
      "$0" --key test@example.org --packages packages release
      """;

  /** Runs the stages of a boot. The lab has already configured the network and the SSH keys. */
  private static final String FIRST_BOOT =
      """
      echo 'instance-id: first' > "$0/meta-data"
      printf '%s\\n' 'datasource_list: [NoCloud]' 'network: {config: disabled}' 'ssh_deletekeys: false' \
        'preserve_hostname: true' 'resize_rootfs: false' 'growpart: {mode: "off"}' 'locale: false' \
        'apt: {preserve_sources_list: true}' > /etc/cloud/cloud.cfg.d/99-lab.cfg
      cloud-init init --local
      cloud-init init
      cloud-init modules --mode config
      cloud-init modules --mode final
      """;

  @Test
  void installsNodeFromRepository(RealLab lab, @TempDir Path home) throws IOException {
    RealNode anna = lab.node("anna");
    HttpServer repository = serveRepository(anna, home);
    try (DebianMirrorProxy mirror =
        DebianMirrorProxy.startFor(anna, Path.of("target/debian").toAbsolutePath())) {
      mirror.configureApt(anna);
      anna.outputWithin(
          TIMEOUT,
          "sh",
          "-c",
          "apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -q -y install"
              + " --no-install-recommends cloud-init");
      String userData = printUserData(repository.getAddress(), home);
      anna.output("mkdir", "-p", SEED);
      for (String text : List.of(userData, EXISTING_USER_DATA + userData)) {
        Files.writeString(anna.hostPath(SEED + "/user-data"), text);
        String result =
            anna.outputWithin(TIMEOUT, "cloud-init", "schema", "-c", SEED + "/user-data");
        assertTrue(result.startsWith("Valid schema"), result);
      }
      CommandResult boot = anna.runWithin(TIMEOUT, "sh", "-ec", FIRST_BOOT, SEED);
      assertTrue(boot.ok(), boot::toString);
    } finally {
      repository.stop(0);
    }

    anna.output("test", "-e", "/root/before-installation");
    assertTrue(new InstalledHealFix(anna).isBuilt());
    String key = anna.shell("sed -n 's/^key: //p' /etc/personal-containers/join.yml");
    assertFalse(anna.output("journalctl", "-o", "cat").contains(key));
    assertEquals("", anna.run("grep", "-rlF", key, "/var/log", "/root").out());
    anna.outputWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    assertTrue(anna.output("pcctl", "node", "ls").contains(anna.address()));
  }

  private static String printUserData(InetSocketAddress repository, Path home) {
    String arguments =
        "node install --cloud-init --repository http://%s:%d --repository-key %s"
            .formatted(
                repository.getAddress().getHostAddress(),
                repository.getPort(),
                home.resolve("release/apt/personal-containers.asc"));
    CommandResult result =
        PackagedPcctl.unpackInto(home.resolve("pcctl")).run("", List.of(arguments.split(" ")));
    assertTrue(result.ok(), result.err());
    return result.out();
  }

  private static HttpServer serveRepository(RealNode node, Path home) throws IOException {
    HostPrerequisites.ensureInstalled("gpg", "gnupg");
    HostPrerequisites.ensureInstalled("apt-ftparchive", "apt-utils");
    Path packages = Files.createDirectory(home.resolve("packages"));
    for (Path file : BuiltPackages.fromCheckout().files()) {
      Files.copy(file, packages.resolve(file.getFileName()));
    }
    HostCommand.of(
            "sh", "-ec", RELEASE, Checkout.file("packaging/release.sh").toString(), home.toString())
        .withTimeout(TIMEOUT)
        .runChecked();
    String host = node.shell("ip -4 route show default | cut -d ' ' -f 3");
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(host, 0),
            home.resolve("release/apt"),
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    return server;
  }
}
