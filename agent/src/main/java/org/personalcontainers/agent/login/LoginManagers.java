package org.personalcontainers.agent.login;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;

/** The managers, as the login uses them. The methods block for a few seconds at most. */
interface LoginManagers {
  List<NodeName> names() throws IOException;

  <R> R send(NodeName manager, ApiCall<?, R> call) throws IOException;

  /** Uses the managers of the web UI's route, which the node knows without quorum. */
  record OverTls(Path ingressDirectory, Supplier<ClusterTls> tls) implements LoginManagers {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public List<NodeName> names() throws IOException {
      return List.copyOf(addresses().keySet());
    }

    /** Keeps no connection open, because a manager accepts fewer than a large cluster has nodes. */
    @Override
    public <R> R send(NodeName manager, ApiCall<?, R> call) throws IOException {
      IpAddress address =
          Optional.ofNullable(addresses().get(manager))
              .orElseThrow(() -> new IOException(manager + " is not a manager"));
      var server =
          new InetSocketAddress(InetAddress.ofLiteral(address.value()), UiRoute.MANAGER_PORT);
      try (var client =
          BoundedHttpClient.tls(
              server, tls, new ExpectedPeer.Member(CertificateRole.MANAGER, manager.value()))) {
        return client.send(call, TIMEOUT);
      }
    }

    private SortedMap<NodeName, IpAddress> addresses() throws IOException {
      return JsonCodec.of(UiRoute.class)
          .read(Files.readAllBytes(ingressDirectory.resolve("ui.json")))
          .managers();
    }
  }
}
