package org.personalcontainers.agent.login;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.agent.network.DockerBridge;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.identity.ClusterTls;

/**
 * Listens for Traefik on Docker's bridge, from the first route with the login until the next boot.
 * Thread-safe.
 */
public final class ForwardAuthServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Traefik opens a connection for each concurrent request, and closes idle ones after 90 s. */
  private static final ServerLimits LIMITS =
      new ServerLimits(
          256, 256, 16 * 1024, 0, 0, 0, TIMEOUT, Duration.ofMinutes(2), TIMEOUT, TIMEOUT);

  private final Path directory;
  private final DockerBridge bridge;
  private final Supplier<ClusterTls> tls;
  private final Consumer<String> log;
  private Optional<BoundedHttpServer> server = Optional.empty();
  private boolean hasLoggedError;

  /**
   * Creates a server that does not listen yet.
   *
   * @param directory the ingress directory
   */
  public ForwardAuthServer(
      Path directory, DockerBridge bridge, Supplier<ClusterTls> tls, Consumer<String> log) {
    this.directory = directory;
    this.bridge = bridge;
    this.tls = tls;
    this.log = log;
  }

  /**
   * Listens again after a restart of the agent. Traefik keeps its routes while the swarm cannot
   * list them.
   */
  public void resume() {
    if (Files.exists(marker())) {
      url();
    }
  }

  /**
   * Starts to listen, and returns the URL for Traefik. After an error, it returns one that refuses
   * all requests.
   */
  public synchronized String url() {
    try {
      if (server.isEmpty()) {
        server = Optional.of(listen());
      }
      return "http://"
          + server.get().address().getAddress().getHostAddress()
          + ":"
          + LoginRoute.PORT
          + "/";
    } catch (IOException e) {
      if (!hasLoggedError) {
        log.accept(
            "cannot serve the login of apps on port " + LoginRoute.PORT + ": " + e.getMessage());
      }
      hasLoggedError = true;
      return LoginRoute.PLACEHOLDER;
    }
  }

  private BoundedHttpServer listen() throws IOException {
    String address = bridge.address().orElseThrow(() -> new IOException("Docker has no bridge"));
    Files.writeString(marker(), "");
    LoginManagers managers = new LoginManagers.OverTls(directory, tls);
    return BoundedHttpServer.plain(
        new InetSocketAddress(InetAddress.ofLiteral(address), LoginRoute.PORT),
        LIMITS,
        new ForwardAuthHandler(
            new SessionCache(managers, MonotonicClock.system(), Duration.ofSeconds(1)), managers));
  }

  private Path marker() {
    return directory.resolve("login-in-use");
  }

  @Override
  public synchronized void close() throws IOException {
    if (server.isPresent()) {
      server.get().close();
    }
  }
}
