package org.personalcontainers.lab.packages;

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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BareMachine;
import org.personalcontainers.lab.real.BuiltPackages;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Releases an old pcctl and then the built packages, and uses the repository on a bare machine. */
@RealNodes(value = 0, plainHosts = "anna")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AptRepositoryOnNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String OLD = "0.0.0~old";
  private static final String UPDATE =
      "rm -rf /var/lib/apt/lists/*; apt-get -q --error-on=any update";

  @TempDir private static Path work = Path.of("");

  private RealNode anna;
  private HttpServer server;
  private String version;

  @BeforeAll
  void createRepository(RealLab lab) throws IOException {
    HostPrerequisites.ensureInstalled("gpg", "gnupg");
    HostPrerequisites.ensureInstalled("apt-ftparchive", "apt-utils");
    Files.createDirectory(work.resolve("new"));
    for (Path file : BuiltPackages.fromCheckout().files()) {
      Files.copy(file, work.resolve("new").resolve(file.getFileName()));
    }
    version = host("dpkg-deb --field new/pcctl_*.deb Version").output();
    host("""
    mkdir -m 700 gnupg old
    for key in release attacker; do
      gpg -q --batch --passphrase '' --quick-generate-key $key@example.org ed25519 sign never
    done
    dpkg-deb -R new/pcctl_*.deb tree
    sed -i 's/^Version: .*/Version: %s/' tree/DEBIAN/control
    dpkg-deb -Znone --build tree old
    "$release" --key release@example.org --packages old out
    "$release" --key release@example.org --packages new out
    cp -r out/apt served
    """
            .formatted(OLD))
        .runChecked();

    anna = lab.node("anna");
    String gateway = anna.shell("ip -4 route show default | cut -d ' ' -f 3");
    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(gateway, 0),
            work.resolve("served"),
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    anna.shell("rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*");
    addRepository();
  }

  @AfterAll
  void stop() {
    host("gpgconf --kill gpg-agent").runChecked();
    server.stop(0);
  }

  @Test
  @Order(1)
  void signsChecksumsAndNeverReplacesAPackage() {
    String verify =
        "cd out/" + version + "; gpg --verify SHA256SUMS.asc SHA256SUMS; sha256sum -c SHA256SUMS";
    assertEquals(3, host(verify).output().lines().count());

    CommandResult changed =
        host("""
        touch tree/usr/bin/extra && dpkg-deb -Znone --build tree old
        "$release" --key release@example.org --packages old out
        """)
            .run();
    assertFalse(changed.ok());
    assertTrue(changed.err().contains("exists with different content"), changed.toString());
  }

  @Test
  @Order(2)
  void offersAllVersionsForEachArchitecture() {
    for (String architecture : List.of("amd64", "arm64", "armhf")) {
      String options =
          " -o APT::Architecture=%1$s -o APT::Architectures=%1$s".formatted(architecture);
      anna.shell(UPDATE + options);
      assertEquals(
          List.of(version, OLD),
          anna.shell("apt-cache madison pcctl" + options + " | awk '{ print $3 }'")
              .lines()
              .toList());
    }
  }

  @Test
  @Order(3)
  void rejectsModifiedRepository() {
    assertRejected(
        "printf x | dd of=served/pool/main/pcctl_"
            + version
            + "_all.deb bs=1 seek=500 conv=notrunc",
        "Hash Sum mismatch");
    assertRejected("sed -i s/^Label:/Other:/ served/dists/stable/InRelease", "is not signed");
    assertRejected(
        "\"$release\" --key attacker@example.org --packages new other; cp -r other/apt/. served",
        "Missing key");
  }

  @Test
  @Order(4)
  void bareMachineInstallsTheNewestVersion() throws IOException {
    BareMachine.removePrerequisites(anna);
    try (DebianMirrorProxy mirror =
        DebianMirrorProxy.startFor(anna, Path.of("target/debian").toAbsolutePath())) {
      mirror.configureApt(anna);
      addRepository();
      anna.outputWithin(
          TIMEOUT, "env", "DEBIAN_FRONTEND=noninteractive", "sh", "-c", documented(2));
    }

    assertTrue(anna.output("pcctl", "version").startsWith("pcctl  " + version + "\n"));
    Await.until(
        Duration.ofMinutes(3),
        "the agent to log its version",
        () ->
            anna.shell("journalctl -u personal-containers-agent")
                .contains("agent " + version + " started"));
    assertTrue(anna.run("docker", "info").ok());
    assertEquals("", anna.output("ss", "-Hlntu", "sport = :111"), "rpcbind is listening");
  }

  private void assertRejected(String modification, String error) {
    host(modification).runChecked();
    CommandResult result = anna.run("sh", "-ec", UPDATE + "; cd /tmp; apt-get -q download pcctl");
    host("cp -r out/apt/. served").runChecked();
    assertFalse(result.ok(), result.toString());
    assertTrue((result.out() + result.err()).contains(error), result.toString());
  }

  private void addRepository() throws IOException {
    anna.shell(documented(0));
    anna.shell(documented(1));
  }

  /** Returns a line of the installation commands in packaging/README.md. */
  private String documented(int line) throws IOException {
    List<String> lines = Files.readAllLines(Checkout.file("packaging/README.md"));
    InetSocketAddress address = server.getAddress();
    return lines
        .get(lines.indexOf("```shell") + 1 + line)
        .replace("sudo ", "")
        .replace(
            "https://apt.example.org",
            "http://" + address.getHostString() + ":" + address.getPort());
  }

  private static HostCommand host(String script) {
    return HostCommand.of(
            "env",
            "--chdir=" + work,
            "GNUPGHOME=" + work.resolve("gnupg"),
            "release=" + Checkout.file("packaging/release.sh"),
            "sh",
            "-ec",
            script)
        .withTimeout(TIMEOUT);
  }
}
