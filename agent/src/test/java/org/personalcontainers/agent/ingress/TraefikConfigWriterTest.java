package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.network.DockerBridge;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;

/** Tests which files Traefik finds, and when. */
class TraefikConfigWriterTest {
  private static final String RUN = "run/personal-containers/ingress";
  private static final ChallengeToken TOKEN = new ChallengeToken("a-token-that-is-long-enough");

  @TempDir Path root;
  private final List<String> served = new ArrayList<>();
  private String bridge = "[{\"addr_info\":[{\"local\":\"172.18.0.1\"}]}]";

  private TraefikConfigWriter files() {
    CommandRunner runner =
        (timeout, argv, input) ->
            bridge.isEmpty()
                ? new CommandRunner.Exited(1, "", "Device does not exist.")
                : new CommandRunner.Exited(0, bridge, "");
    return new TraefikConfigWriter(
        new NodeFileSystem(root),
        new DockerBridge(runner),
        (address, responses) -> served.add(address.orElse("nowhere") + responses));
  }

  private static CertificateBundle bundle(String... names) {
    TreeMap<CertificateDomain, TlsCertificate> certificates = new TreeMap<>();
    for (String name : names) {
      certificates.put(
          new CertificateDomain(name),
          new TlsCertificate(
              "-----BEGIN CERTIFICATE-----\n" + name + "\n",
              new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n" + name + "\n")));
    }
    return new CertificateBundle(certificates, new TreeMap<>());
  }

  private static CertificateBundle withChallenge(CertificateBundle bundle) {
    TreeMap<ChallengeToken, String> responses = new TreeMap<>();
    responses.put(TOKEN, "response");
    return new CertificateBundle(bundle.certificates(), responses);
  }

  private String routes() throws IOException {
    return Files.readString(root.resolve(RUN + "/dynamic/certificates.yml"));
  }

  private List<Path> certificates() throws IOException {
    try (Stream<Path> all = Files.list(root.resolve(RUN + "/certificates"))) {
      return all.sorted().toList();
    }
  }

  @Test
  void installsCertificatesReadableOnlyByRoot() throws IOException {
    CertificateBundle bundle = bundle("a.example.org", "b.example.org");
    assertEquals(Optional.empty(), files().observe());
    assertEquals(new DaemonResult.Done(), files().install(bundle));
    assertEquals(Optional.of(bundle.content()), files().observe());
    assertEquals(4, certificates().size());
    for (Path file : certificates()) {
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      assertTrue(
          routes().contains(": /" + root.relativize(file)),
          routes() + " does not reference " + file);
    }
    for (String directory : List.of("", "/certificates", "/dynamic")) {
      assertEquals(
          "rwx------",
          PosixFilePermissions.toString(
              Files.getPosixFilePermissions(root.resolve(RUN + directory))));
    }
  }

  /** Traefik may still be reading the configuration that references them. */
  @Test
  void removesUnusedCertificatesOneUpdateLater() throws IOException {
    files().install(bundle("a.example.org", "b.example.org"));
    files().install(bundle("b.example.org"));
    assertEquals(4, certificates().size());
    files().install(bundle("b.example.org"));
    assertEquals(2, certificates().size());
    assertEquals(Optional.of(bundle("b.example.org").content()), files().observe());
  }

  @Test
  void incompleteInstallationCountsAsMissing() throws IOException {
    files().install(bundle("a.example.org"));
    Files.delete(certificates().getLast());
    assertEquals(Optional.empty(), files().observe());
    files().install(bundle("a.example.org"));
    assertEquals(Optional.of(bundle("a.example.org").content()), files().observe());
  }

  @Test
  void routesChallengesToAgent() throws IOException {
    CertificateBundle withChallenge = withChallenge(bundle("a.example.org"));
    files().install(withChallenge);
    assertTrue(routes().contains("http://172.18.0.1:7674"), routes());
    assertEquals(List.of("172.18.0.1{" + TOKEN + "=response}"), served);
    files().install(bundle("a.example.org"));
    assertFalse(routes().contains("7674"), routes());
    assertEquals("nowhere{}", served.getLast());
  }

  @Test
  void requiresBridgeOnlyForChallenges() throws IOException {
    bridge = "";
    assertInstanceOf(DaemonResult.Busy.class, files().install(withChallenge(bundle())));
    assertEquals(new DaemonResult.Done(), files().install(bundle("a.example.org")));
  }

  @Test
  void restoresCertificatesWithoutChallenges() throws IOException {
    files().install(withChallenge(bundle("a.example.org")));
    for (Path file : certificates()) {
      Files.delete(file);
    }
    Files.delete(root.resolve(RUN + "/dynamic/certificates.yml"));
    files().restore();
    assertEquals(Optional.of(bundle("a.example.org").content()), files().observe());
    assertEquals("nowhere{}", served.getLast());
  }

  /** After a boot the leader observes the old certificates and installs the new ones again. */
  @Test
  void installsCertificatesEvenIfSavingFails() throws IOException {
    CertificateBundle old = bundle("a.example.org");
    CertificateBundle renewed = bundle("a.example.org", "b.example.org");
    files().install(old);
    Path state = root.resolve("var/lib/personal-containers/agent");
    Files.createDirectories(state.resolve(".ingress.json.personal-containers/in-the-way"));
    assertThrows(IOException.class, () -> files().install(renewed));
    assertEquals(Optional.of(renewed.content()), files().observe());
    files().restore();
    assertEquals(Optional.of(old.content()), files().observe());
  }

  @Test
  void restartDropsChallenges() throws IOException {
    files().install(withChallenge(bundle()));
    files().restore();
    assertEquals(Optional.of(bundle().content()), files().observe());
  }

  /** The agent was killed during its first installation. */
  @Test
  void restoreRemovesUnsavedChallengeRoute() throws IOException {
    files().install(withChallenge(bundle()));
    Files.delete(root.resolve("var/lib/personal-containers/agent/ingress.json"));
    files().restore();
    assertEquals(Optional.empty(), files().observe());
  }

  @Test
  void restoreCreatesDirectoriesWithoutBundle() throws IOException {
    files().restore();
    assertTrue(Files.isDirectory(root.resolve(RUN + "/dynamic")));
    assertEquals(Optional.empty(), files().observe());
  }
}
