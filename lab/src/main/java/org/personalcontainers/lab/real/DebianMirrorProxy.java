package org.personalcontainers.lab.real;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/**
 * Serves Debian packages to lab nodes, which cannot reach a mirror. Downloads them with the host's
 * apt configuration.
 */
public final class DebianMirrorProxy implements AutoCloseable {
  private static final String FETCH = "/usr/lib/apt/apt-helper";
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(3);

  private final String mirror = DebianMirror.ofHost();
  private final Map<String, Optional<Path>> fetched = new ConcurrentHashMap<>();
  private final Path cache;
  private final HttpServer server;

  private DebianMirrorProxy(Path cache, HttpServer server) {
    this.cache = cache;
    this.server = server;
  }

  /** Starts a proxy on the host's address in the node's network. */
  public static DebianMirrorProxy startFor(RealNode node, Path cache) throws IOException {
    InetAddress address =
        InetAddress.getByName(node.shell("ip -4 route show default | cut -d ' ' -f 3"));
    HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0);
    DebianMirrorProxy proxy = new DebianMirrorProxy(Files.createDirectories(cache), server);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", proxy::handle);
    server.start();
    return proxy;
  }

  /** Makes this proxy the node's only apt source. */
  public void configureApt(RealNode node) {
    node.shell(
        """
        set -e
        rm -f /etc/apt/sources.list.d/*
        . /etc/os-release
        echo "deb http://%s:%d $VERSION_CODENAME main" > /etc/apt/sources.list
        """
            .formatted(
                server.getAddress().getAddress().getHostAddress(), server.getAddress().getPort()));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Optional<Path> file =
          fetched.computeIfAbsent(exchange.getRequestURI().getRawPath(), this::fetch);
      if (file.isEmpty()) {
        exchange.sendResponseHeaders(404, -1);
      } else {
        exchange.sendResponseHeaders(200, Files.size(file.get()));
        Files.copy(file.get(), exchange.getResponseBody());
      }
    }
  }

  private Optional<Path> fetch(String path) {
    Path file = cache.resolve(path.replace('/', '_'));
    String from = mirror.replaceFirst("/$", "") + path;
    return HostCommand.of(FETCH, "download-file", from, file.toString())
            .withTimeout(FETCH_TIMEOUT)
            .run()
            .ok()
        ? Optional.of(file)
        : Optional.empty();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
