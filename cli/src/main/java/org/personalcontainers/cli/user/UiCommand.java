package org.personalcontainers.cli.user;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.BrowserLogin;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.ClusterTls;

/** {@code pcctl ui}. */
public final class UiCommand {
  private static final String USER = "--user";
  private static final String ADMIN = "admin";
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  private UiCommand() {}

  /** The links to one login code, with the preferred one first. */
  public record LoginLinks(UserName user, UserRole role, Instant expiresAt, List<LoginUrl> links) {}

  /**
   * A link to one manager, or to the ingress.
   *
   * @param fingerprint the SHA-256 hash of the manager's certificate, if it could be read
   */
  public record LoginUrl(String url, Optional<String> fingerprint) {}

  public static CliCommand command() {
    return CliCommand.api("pcctl ui [OPTIONS]")
        .description(
            """
            The link can be used once, within 10 minutes, on any manager. Only an admin can create
            one for another user. On a manager node, the default user is admin. It is added with
            the admin role if it does not exist.
            """)
        .examples("pcctl ui", "pcctl ui --user anna")
        .option("NAME", "User to log in as (default: you)", USER)
        .add(CliOptions.dryRun())
        .runs(UiCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    Optional<UserName> named = cli.option(USER).map(UserOptions::parseName);
    // A local account is not a cluster user, so it logs in as the user admin.
    boolean asAdmin =
        named.isEmpty() && cli.send(AccessApi.WHOAMI).method() == CallerIdentity.Method.LOCAL;
    boolean added = asAdmin && addAdminIfMissing(cli);
    var call =
        AccessApi.CREATE_LOGIN_LINK.call(
            new BrowserLogin.LinkRequest(asAdmin ? Optional.of(new UserName(ADMIN)) : named));
    if (cli.isDryRun()) {
      UserName user = added ? new UserName(ADMIN) : cli.send(call.dryRun()).user();
      return cli.printMessage(
          "user", user.value(), "A login link for " + user + " would be created.");
    }
    LoginLinks links = links(managerUrls(cli.client()), cli.send(call));
    if (cli.printsTables()) {
      cli.out().print(describe(links));
    } else {
      cli.print(links);
    }
    return ExitCode.SUCCESS;
  }

  private static boolean addAdminIfMissing(Invocation cli) {
    if (cli.send(AccessApi.LIST_USERS).users().stream()
        .anyMatch(user -> user.name().value().equals(ADMIN))) {
      return false;
    }
    var request = new UserList.AddRequest(UserRole.ADMIN, Enrollment.Purpose.API);
    cli.sendOrPreview(
        AccessApi.ADD_USER.with(ApiParameters.USER, new UserName(ADMIN)).withBody(request));
    String result = cli.isDryRun() ? "would be added" : "added";
    cli.err().println("User admin " + result + " with the admin role.");
    return true;
  }

  private static LoginLinks links(List<String> managers, BrowserLogin.Link link) {
    ClusterTls tls = ClusterTls.trusting(CertificatePemCodec.decode(link.ca()));
    String path = "/login#code=" + link.code();
    List<LoginUrl> urls = new ArrayList<>();
    link.ingressUrl().ifPresent(url -> urls.add(new LoginUrl(url + path, Optional.empty())));
    managers.forEach(url -> urls.add(new LoginUrl(url + path, fingerprint(tls, URI.create(url)))));
    return new LoginLinks(link.user(), link.role(), link.expiresAt(), urls);
  }

  /** Starts with the context's URL or this node's address. */
  private static List<String> managerUrls(ApiClient client) {
    ClusterStatus status = client.send(MonitoringApi.GET_STATUS);
    var reachable =
        status.managers().stream()
            .filter(manager -> manager.state() != ClusterStatus.ManagerState.UNREACHABLE)
            .map(ClusterStatus.Manager::node)
            .toList();
    Stream<String> all =
        status.nodes().stream()
            .filter(node -> reachable.contains(node.name()))
            .flatMap(node -> node.address().stream())
            .sorted(Comparator.comparing(address -> !isLocal(address)))
            .map(ClusterContext::urlOf);
    return Stream.concat(client.url().stream(), all).distinct().toList();
  }

  private static boolean isLocal(IpAddress address) {
    try {
      return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address.value())) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  private static Optional<String> fingerprint(ClusterTls tls, URI url) {
    try {
      var address = new InetSocketAddress(url.getHost(), url.getPort());
      byte[] certificate = tls.managerCertificate(address, CONNECT_TIMEOUT).getEncoded();
      return Optional.of(ContentHash.of(certificate).value());
    } catch (IOException | CertificateEncodingException e) {
      return Optional.empty();
    }
  }

  private static String describe(LoginLinks links) {
    StringBuilder text = new StringBuilder();
    text.append(
        "To log in as %s (%s role), open this link. It can be used once, within 10 minutes:\n"
            .formatted(links.user(), links.role().label()));
    text.append("  %s\n".formatted(links.links().getFirst().url()));
    if (links.links().size() > 1) {
      text.append("\nIf you cannot reach that address, use one of these:\n");
      links.links().stream().skip(1).forEach(link -> text.append("  %s\n".formatted(link.url())));
    }
    text.append(
        "\nAt a manager's address, the browser warns about the certificate, because the cluster issued it.\n");
    text.append("Continue if the browser shows the same SHA-256 fingerprint for it:\n");
    for (LoginUrl link : links.links()) {
      link.fingerprint()
          .ifPresent(
              hash -> text.append("  %s  %s\n".formatted(URI.create(link.url()).getHost(), hash)));
    }
    return text.toString();
  }
}
