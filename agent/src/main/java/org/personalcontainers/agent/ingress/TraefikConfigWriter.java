package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.agent.network.DockerBridge;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.port.DaemonResult;

/**
 * Writes the certificates and the dynamic configuration for Traefik. Certificate files are named by
 * content hash, because Traefik does not notice when a file is replaced. The configuration that
 * references them is written last. All of these files are on a tmpfs; the bundle is also saved in
 * one file on disk to survive a reboot.
 */
public record TraefikConfigWriter(
    NodeFileSystem files, DockerBridge bridge, ChallengeResponder responder) {
  static final String DIRECTORY = "/run/personal-containers/ingress";
  private static final String CERTIFICATES = DIRECTORY + "/certificates";

  /** The directory that Traefik watches. */
  private static final String WATCHED = DIRECTORY + "/dynamic";

  private static final String DYNAMIC_CONFIG = WATCHED + "/certificates.yml";
  private static final String UI_CONFIG = WATCHED + "/ui.yml";

  /** The input for HAProxy's configuration. */
  private static final String UI_ROUTE = DIRECTORY + "/ui.json";

  private static final String SAVED_BUNDLE = "/var/lib/personal-containers/agent/ingress.json";
  private static final JsonCodec<CertificateBundle> CODEC =
      JsonCodec.stored(CertificateBundle.class);
  private static final Pattern CONTENT = Pattern.compile("# ([0-9a-f]{64})\n(?s:.*)");
  private static final Pattern REFERENCED_FILE = Pattern.compile("(?:certFile|keyFile): (\\S+)");

  /** The priority is higher than the HTTPS redirect and any router that a user's labels define. */
  private static final String CHALLENGE_ROUTE =
      """
      http:
        routers:
          acme-challenge:
            entryPoints: [web]
            rule: PathPrefix(`/.well-known/acme-challenge/`)
            priority: 1000000000
            service: acme-challenge
        services:
          acme-challenge:
            loadBalancer:
              servers:
                - url: "http://%s:7674"
      """;

  /**
   * Returns the hash of the installed bundle, or empty if none is installed or one of its files is
   * missing.
   */
  public Optional<ContentHash> observe() throws IOException {
    Optional<String> config = files.read(DYNAMIC_CONFIG);
    Matcher content = CONTENT.matcher(config.orElse(""));
    return content.matches() && allFilesExist(config.orElseThrow())
        ? Optional.of(new ContentHash(content.group(1)))
        : Optional.empty();
  }

  private boolean allFilesExist(String config) {
    return REFERENCED_FILE
        .matcher(config)
        .results()
        .allMatch(match -> files.exists(match.group(1)));
  }

  public DaemonResult install(CertificateBundle bundle) throws IOException {
    Optional<String> address =
        bundle.keyAuthorizations().isEmpty() ? Optional.empty() : bridge.address();
    if (address.isEmpty() && !bundle.keyAuthorizations().isEmpty()) {
      return new DaemonResult.Busy(
          "Docker has not created a bridge yet, so Traefik cannot reach the ACME challenge"
              + " responder");
    }
    // Before saving, so that a full disk does not prevent the installation.
    writeFiles(bundle, address);
    save(bundle.withoutChallenges());
    return new DaemonResult.Done();
  }

  private void save(CertificateBundle persistent) throws IOException {
    String json = new String(CODEC.write(persistent), StandardCharsets.UTF_8);
    if (!files.read(SAVED_BUNDLE).equals(Optional.of(json))) {
      files.writePrivate(SAVED_BUNDLE, json);
    }
  }

  /**
   * Restores the saved bundle, so that Traefik has certificates while no manager is reachable.
   * Challenge responses are not restored, because they were only in memory. The directories are
   * always created, because Traefik does not wait for them.
   */
  public void restore() throws IOException {
    createDirectories();
    Optional<CertificateBundle> saved = loadSaved();
    if (saved.isPresent()) {
      writeFiles(saved.get(), Optional.empty());
    } else if (files
        .read(DYNAMIC_CONFIG)
        .filter(config -> config.contains("acme-challenge"))
        .isPresent()) {
      // The challenge responder is gone, so the leader must install the bundle again.
      files.remove(DYNAMIC_CONFIG);
    }
  }

  private Optional<CertificateBundle> loadSaved() throws IOException {
    try {
      return files
          .read(SAVED_BUNDLE)
          .map(json -> CODEC.read(json.getBytes(StandardCharsets.ISO_8859_1)));
    } catch (DecodeException e) {
      throw new IOException("cannot read " + SAVED_BUNDLE + ": " + e.getMessage(), e);
    }
  }

  private void createDirectories() throws IOException {
    for (String directory : new String[] {DIRECTORY, CERTIFICATES, WATCHED}) {
      files.createPrivateDirectory(directory);
    }
    // Traefik treats its files as templates. The core stack sets this variable.
    replace(WATCHED + "/user.yml", Optional.of("{{ env \"PCCTL_DYNAMIC_CONFIG\" }}\n"));
  }

  private void writeFiles(CertificateBundle bundle, Optional<String> address) throws IOException {
    createDirectories();
    SortedMap<String, String> certificates = certificates(bundle);
    writeMissing(certificates);
    responder.serve(address, bundle.keyAuthorizations());
    replace(UI_CONFIG, bundle.ui().map(TraefikUiConfig::render));
    replace(
        UI_ROUTE,
        bundle
            .ui()
            .map(route ->
                new String(JsonCodec.of(UiRoute.class).write(route), StandardCharsets.UTF_8)));
    String previous = files.read(DYNAMIC_CONFIG).orElse("");
    String config = renderConfig(bundle, address);
    if (!previous.equals(config)) {
      files.writePrivate(DYNAMIC_CONFIG, config);
    }
    removeUnused(certificates.keySet(), previous);
  }

  private void replace(String path, Optional<String> content) throws IOException {
    if (content.isEmpty()) {
      files.remove(path);
    } else if (!files.read(path).equals(content)) {
      files.writePrivate(path, content.get());
    }
  }

  private static SortedMap<String, String> certificates(CertificateBundle bundle) {
    SortedMap<String, String> all = new TreeMap<>();
    for (TlsCertificate certificate : bundle.certificates().values()) {
      all.put(name(certificate) + ".crt", certificate.chain());
      all.put(name(certificate) + ".key", certificate.key().value());
    }
    return all;
  }

  private static String name(TlsCertificate certificate) {
    return ContentHash.of(certificate.chain().getBytes(StandardCharsets.UTF_8)).value();
  }

  private void writeMissing(SortedMap<String, String> desired) throws IOException {
    for (var file : desired.entrySet()) {
      String path = CERTIFICATES + "/" + file.getKey();
      if (!files.read(path).equals(Optional.of(file.getValue()))) {
        files.writePrivate(path, file.getValue());
      }
    }
  }

  /**
   * Keeps the files of the previous configuration until the next update, because Traefik may be
   * reading them.
   */
  private void removeUnused(Set<String> desired, String previous) throws IOException {
    for (String name : files.list(CERTIFICATES)) {
      if (!desired.contains(name) && !previous.contains(name)) {
        files.remove(CERTIFICATES + "/" + name);
      }
    }
  }

  private static String renderConfig(CertificateBundle bundle, Optional<String> address) {
    String certificates =
        bundle.certificates().values().stream()
            .map(TraefikConfigWriter::name)
            .distinct()
            .map(name ->
                "    - certFile: %1$s/%2$s.crt\n      keyFile: %1$s/%2$s.key\n"
                    .formatted(CERTIFICATES, name))
            .collect(Collectors.joining());
    return "# "
        + bundle.content().value()
        + "\n"
        + (certificates.isEmpty() ? "" : "tls:\n  certificates:\n" + certificates)
        + address.map(CHALLENGE_ROUTE::formatted).orElse("");
  }
}
