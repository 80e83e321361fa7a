package org.personalcontainers.agent.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.prometheus.ScrapeTargetEndpoint.DiscoveryFiles;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.enrollment.MetricsCertificate;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * Keeps the targets and the client certificate of Prometheus in a directory, while a container with
 * {@link #LABEL} runs on this node. The files are readable by any user of a container that mounts
 * the directory. Its parent must be accessible only to root.
 */
public record PrometheusFiles(
    Path directory, Path dockerSocket, ManagerNodes managers, InstantSource clock) {
  static final String LOCALHOST = "127.0.0.1 localhost\n";
  static final int MANAGER_PORT = 7670;

  private static final String LABEL = ComposePrivileges.PROMETHEUS_LABEL + "=true";
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Sends a request to the agent or the manager on any manager node. */
  public interface ManagerNodes {
    /** Returns the first successful response. An empty body makes a GET request. */
    ClientResponse send(CertificateRole daemon, String path, byte[] body) throws IOException;

    static ManagerNodes overTls(Supplier<List<IpAddress>> addresses, Supplier<ClusterTls> tls) {
      return (daemon, path, body) -> {
        int port = daemon == CertificateRole.AGENT ? AgentAddress.AGENT_PORT : MANAGER_PORT;
        String error = "no manager is known";
        for (IpAddress address : addresses.get()) {
          var server = new InetSocketAddress(InetAddress.ofLiteral(address.value()), port);
          try (var client = BoundedHttpClient.tls(server, tls, new ExpectedPeer.AnyOf(daemon))) {
            ClientResponse response =
                client.call(body.length == 0 ? "GET" : "POST", path, body, TIMEOUT);
            if (response.isSuccess()) {
              return response;
            }
            error = address + ": " + response.errorMessage();
          } catch (IOException e) {
            error = address + ": " + e.getMessage();
          }
        }
        throw new IOException(error);
      };
    }
  }

  public void start(Consumer<String> log) {
    PeriodicTask.every(INTERVAL, "update the files for Prometheus", log, this::update);
  }

  void update() throws IOException {
    Path hosts = directory.resolve("hosts");
    if (Files.notExists(hosts)) {
      // Swarm does not start a container unless its bind sources exist.
      Files.createDirectories(directory);
      Files.writeString(hosts, LOCALHOST);
    }
    Optional<Set<String>> networks = prometheusNetworks();
    if (networks.isEmpty()) {
      return;
    }
    renewCertificate();
    String path =
        RequestTarget.of(
                AgentEndpoints.GET_SCRAPE_TARGETS.with(
                    AgentEndpoints.NETWORKS, String.join(",", networks.get())))
            .toString();
    DiscoveryFiles files =
        JsonCodec.of(DiscoveryFiles.class)
            .read(managers.send(CertificateRole.AGENT, path, new byte[0]).body());
    if (!hasContent(hosts, files.hosts())) {
      // In place, because a container that mounts a file does not see its replacement.
      Files.writeString(hosts, files.hosts());
    }
    replace(directory.resolve("daemons.json"), files.daemons());
    replace(directory.resolve("services.json"), files.services());
  }

  /** Returns empty if Prometheus does not run on this node. */
  private Optional<Set<String>> prometheusNetworks() {
    String path = DockerApiClient.filtered("/containers/json", "label", List.of(LABEL));
    if (!(new DockerApiClient(dockerSocket, TIMEOUT).get(path)
        instanceof DockerApiResponse.Ok(JsonNode containers))) {
      return Optional.empty();
    }
    List<JsonNode> trusted = containers.valueStream().filter(this::mountsFiles).toList();
    Set<String> networks = new TreeSet<>();
    trusted.forEach(container ->
        container.at("/NetworkSettings/Networks").fieldNames().forEachRemaining(networks::add));
    return trusted.isEmpty() ? Optional.empty() : Optional.of(networks);
  }

  /** Any image can have the label, but only an admin can mount the directory. */
  private boolean mountsFiles(JsonNode container) {
    return container
        .path("Mounts")
        .valueStream()
        .anyMatch(mount -> Path.of(mount.path("Source").asText()).startsWith(directory));
  }

  private void renewCertificate() throws IOException {
    if (!hasFreshCertificate()) {
      TlsIdentity key = TlsIdentity.selfSigned(MetricsCertificate.NAME);
      ClientResponse response =
          managers.send(
              CertificateRole.MANAGER, MetricsCertificate.PATH, key.publicKey().getEncoded());
      MetricsCertificate issued = JsonCodec.of(MetricsCertificate.class).read(response.body());
      replace(TlsIdentity.file(directory), issued.withKey(key).pem());
    }
  }

  private boolean hasFreshCertificate() {
    try {
      return TlsIdentity.load(directory)
          .map(identity -> identity.certificate().getNotAfter().toInstant())
          .filter(expiry -> clock.instant().plus(MetricsCertificate.RENEW_BEFORE).isBefore(expiry))
          .isPresent();
    } catch (IOException e) {
      return false; // A power cut can damage the file.
    }
  }

  private static void replace(Path file, String content) throws IOException {
    if (!hasContent(file, content)) {
      Path temporary = Files.writeString(file.resolveSibling(".new"), content);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static boolean hasContent(Path file, String content) throws IOException {
    return Files.exists(file)
        && Arrays.equals(Files.readAllBytes(file), content.getBytes(StandardCharsets.UTF_8));
  }
}
