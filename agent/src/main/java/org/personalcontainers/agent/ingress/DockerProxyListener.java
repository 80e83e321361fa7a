package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves the Docker socket proxy and HAProxy's routes on a Unix socket in a directory that only
 * root can enter. Containers mount the directory instead of the socket, so that they find the new
 * socket after the agent restarts.
 */
public final class DockerProxyListener implements AutoCloseable {
  static final String SOCKET_NAME = "docker.sock";

  private static final Set<PosixFilePermission> DIRECTORY_PERMISSIONS =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> SOCKET_PERMISSIONS =
      PosixFilePermissions.fromString("rw-------");

  /** Sized for one Traefik task and its replacement. Their requests have no body. */
  private static final ServerLimits LIMITS =
      new ServerLimits(
          8,
          8,
          8 * 1024,
          0,
          0,
          0,
          Duration.ofSeconds(10),
          Duration.ofSeconds(90),
          Duration.ofSeconds(5),
          Duration.ofSeconds(10));

  private final BoundedHttpServer server;
  private final DockerSocketProxy proxy;

  private DockerProxyListener(BoundedHttpServer server, DockerSocketProxy proxy) {
    this.server = server;
    this.proxy = proxy;
  }

  /**
   * Restricts access to the directory, then opens the socket in it.
   *
   * @param directory the socket's directory, whose parent must exist
   */
  public static DockerProxyListener open(Path directory, DockerSocketProxy proxy)
      throws IOException {
    createDirectory(directory);
    RequestHandler haproxy = new HaproxyConfigEndpoint(directory, proxy.snapshots());
    CurrentRoutesMarker marker = new CurrentRoutesMarker(directory);
    RequestHandler router =
        request -> {
          ServerResponse response =
              (request.path().equals(HaproxyConfigEndpoint.PATH) ? haproxy : proxy).handle(request);
          marker.set(proxy.snapshots().isCurrent());
          return response;
        };
    return new DockerProxyListener(
        BoundedHttpServer.unix(directory.resolve(SOCKET_NAME), SOCKET_PERMISSIONS, LIMITS, router),
        proxy);
  }

  /** Other users can write to the parent directory, so an existing path cannot be trusted. */
  private static void createDirectory(Path directory) throws IOException {
    try {
      Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(DIRECTORY_PERMISSIONS));
    } catch (FileAlreadyExistsException e) {
      checkOwner(directory);
    }
    Files.setPosixFilePermissions(directory, DIRECTORY_PERMISSIONS);
  }

  private static void checkOwner(Path directory) throws IOException {
    PosixFileAttributes attributes =
        Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!attributes.isDirectory()
        || !attributes.owner().getName().equals(System.getProperty("user.name"))) {
      throw new IOException(
          directory + " is not a directory owned by the agent; remove it and restart the agent");
    }
  }

  int connections() {
    return server.connections();
  }

  /** Blocks for a few seconds if Traefik is in the middle of a provider pass. */
  @Override
  public void close() throws IOException {
    try {
      proxy.drain();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      server.close();
    }
  }
}
