package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;

/**
 * Reads a node's swarm certificate from disk, because the Docker API does not expose its contents.
 */
record SwarmNodeCertificate(Path root, String dataRoot) {
  private static final String DEFAULT_DATA_ROOT = "/var/lib/docker";
  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=([^,]+)");

  /** Returns the certificate in the data root that {@code GET /info} reports. */
  static SwarmNodeCertificate of(JsonNode info, Path root) {
    return new SwarmNodeCertificate(root, info.path("DockerRootDir").asText(DEFAULT_DATA_ROOT));
  }

  /** Returns the certificate in the default data root, for a daemon that does not respond. */
  static SwarmNodeCertificate inDefaultDataRoot(Path root) {
    return new SwarmNodeCertificate(root, DEFAULT_DATA_ROOT);
  }

  private Path file() {
    return root.resolve(dataRoot.replaceFirst("^/+", ""))
        .resolve("swarm/certificates/swarm-node.crt");
  }

  /** Returns the role in the certificate, or empty if the certificate cannot be read. */
  Optional<SwarmRole> role() {
    return subject().flatMap(SwarmNodeCertificate::role);
  }

  /** Returns the swarm node ID in the certificate. */
  Optional<SwarmNodeId> nodeId() {
    return subject()
        .map(COMMON_NAME::matcher)
        .filter(Matcher::find)
        .map(matcher -> new SwarmNodeId(matcher.group(1)));
  }

  private Optional<String> subject() {
    try (InputStream in = Files.newInputStream(file())) {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      X509Certificate certificate = (X509Certificate) factory.generateCertificate(in);
      return Optional.of(certificate.getSubjectX500Principal().getName());
    } catch (IOException | InvalidPathException | CertificateException e) {
      return Optional.empty();
    }
  }

  private static Optional<SwarmRole> role(String subject) {
    if (subject.contains("OU=swarm-manager")) {
      return Optional.of(SwarmRole.MANAGER);
    }
    return subject.contains("OU=swarm-worker") ? Optional.of(SwarmRole.WORKER) : Optional.empty();
  }
}
