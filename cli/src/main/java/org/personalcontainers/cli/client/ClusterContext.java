package org.personalcontainers.cli.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;

/** The connection settings and credentials for a remote cluster, stored in one directory. */
public record ClusterContext(Path directory) {
  private static final String URL = "url";
  private static final String MANAGERS = "managers";
  private static final int PORT = 7670;
  private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

  public String name() {
    return String.valueOf(directory.getFileName());
  }

  /**
   * Returns the URL that the user entered, another manager's URL if that one is lost, or an empty
   * string if there is none.
   */
  public String url() {
    return Stream.concat(readLines(URL), readLines(MANAGERS)).findFirst().orElse("");
  }

  /**
   * Returns the manager URLs in the order in which they are tried. There is only one until the
   * others are discovered.
   */
  List<String> managers() {
    return Stream.concat(readLines(MANAGERS), readLines(URL)).distinct().toList();
  }

  private Stream<String> readLines(String name) {
    try {
      String text = new String(file(name).read().orElse(new byte[0]), StandardCharsets.UTF_8);
      return text.lines().map(String::strip).filter(line -> !line.isEmpty());
    } catch (IOException e) {
      throw CliException.failed("cannot read context " + name() + ": " + e.getMessage());
    }
  }

  /** Saves the URL that the user entered. */
  void save(String url) throws IOException {
    write(URL, List.of(url));
  }

  void save(List<String> managers) throws IOException {
    write(MANAGERS, managers);
  }

  private void write(String name, List<String> lines) throws IOException {
    file(name).write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private DurableFile file(String name) {
    return new DurableFile(directory.resolve(name));
  }

  /**
   * Opens a client that connects only to managers of this cluster.
   *
   * @param console receives notices about failover and certificate expiry
   */
  ApiClient open(CliConsole console) {
    if (url().isEmpty()) {
      throw CliException.failed(
          """
          context %1$s is incomplete
          To recreate it, run: pcctl context rm %1$s && pcctl context add %1$s https://MANAGER:7670\
          """
              .formatted(name()));
    }
    TlsIdentity identity = identity();
    checkExpiry(identity, console);
    return new ApiClient(
        new FailoverTransport(this, url -> httpClient(url, identity), console.err()), console);
  }

  /**
   * Checks the expiry locally, because a manager treats a client with an expired certificate as
   * unauthenticated and cannot report the reason.
   */
  private void checkExpiry(TlsIdentity identity, CliConsole console) {
    Instant expiry = identity.certificate().getNotAfter().toInstant();
    Instant now = Instant.now();
    LocalDate day = LocalDate.ofInstant(expiry, ZoneOffset.UTC);
    String remedy =
        "\nGet a new code with pcctl user enroll NAME as an admin, then run: " + recreateCommands();
    if (now.isAfter(expiry)) {
      throw CliException.failed(
          "your certificate for context " + name() + " expired on " + day + remedy);
    }
    if (now.plus(EXPIRY_WARNING).isAfter(expiry)) {
      console.warnOnce("your certificate for context " + name() + " expires on " + day + remedy);
    }
  }

  private static BoundedHttpClient httpClient(String url, TlsIdentity identity) {
    return BoundedHttpClient.tls(
        address(url),
        () -> ClusterTls.of(identity),
        new ExpectedPeer.AnyOf(CertificateRole.MANAGER));
  }

  /** Discovers the other managers. If this fails, the next status request discovers them. */
  public void discoverManagers(CliConsole console) {
    try (ApiClient client = open(console)) {
      client.send(MonitoringApi.GET_STATUS);
    } catch (CliException ignored) {
      // The context is still usable.
    }
  }

  /** Returns the role in the context's certificate. */
  public CertificateRole role() {
    return identity()
        .member()
        .map(RemotePeer.Certified::role)
        .orElseThrow(() ->
            CliException.failed(
                "context " + name() + " has no cluster certificate" + recreateHint()));
  }

  /** Returns the file with the private key, the certificate and the cluster CA certificate. */
  public Path identityFile() {
    return TlsIdentity.file(directory);
  }

  private TlsIdentity identity() {
    try {
      return TlsIdentity.load(directory)
          .orElseThrow(() ->
              CliException.failed("context " + name() + " has no private key" + recreateHint()));
    } catch (IOException e) {
      throw CliException.failed(e.getMessage() + recreateHint());
    }
  }

  private String recreateHint() {
    return "\nTo recreate the context, run: " + recreateCommands();
  }

  private String recreateCommands() {
    return "pcctl context rm " + name() + " && pcctl context add " + name() + " " + url();
  }

  /** Returns the URL of the manager on the node with this address. */
  public static String urlOf(IpAddress address) {
    return "https://" + (address.isIpv4() ? address : "[" + address + "]") + ":" + PORT;
  }

  /** Throws if the URL is not a valid manager URL. No connection is made. */
  public static void validateUrl(String url) {
    var _ = address(url);
  }

  /** Parses {@code https://HOST[:PORT]} and rejects anything else. */
  static InetSocketAddress address(String url) {
    try {
      URI uri = URI.create(url);
      boolean valid =
          "https".equals(uri.getScheme()) && uri.getHost() != null && uri.getPath().length() <= 1;
      if (!valid) {
        throw invalidUrl(url);
      }
      String host = uri.getHost().replaceAll("[\\[\\]]", "");
      return new InetSocketAddress(host, uri.getPort() < 0 ? PORT : uri.getPort());
    } catch (IllegalArgumentException e) {
      throw invalidUrl(url);
    }
  }

  private static CliException invalidUrl(String url) {
    return CliException.invalidInput(
        "invalid manager URL \"" + url + "\": expected a URL such as https://pi1:7670");
  }
}
