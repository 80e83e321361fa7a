package org.personalcontainers.manager.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.monitoring.metrics.ReconcileCounters;
import org.personalcontainers.manager.store.atomix.RaftSettings;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ServerResponse;

/** A single manager with a real store, which a test can restart. */
final class SingleManagerFixture {
  static final NodeName PI1 = new NodeName("pi1");
  private static final AtomicInteger MANAGERS = new AtomicInteger();

  private final EventLog eventLog = new EventLog(PI1, InstantSource.system());
  private final Path directory;
  private final IpAddress localAddress;
  private final ManagerPaths paths;

  SingleManagerFixture(Path directory) throws IOException {
    this.directory = directory;
    this.localAddress = new IpAddress("127.0.1." + MANAGERS.incrementAndGet());
    this.paths =
        new ManagerPaths(directory, allocatePorts(InetAddress.getByName(localAddress.value())));
  }

  /** Each fixture has its own address, so no other test takes a port after it is released. */
  private static ManagerPorts allocatePorts(InetAddress localAddress) throws IOException {
    try (ServerSocket peer = new ServerSocket(0, 1, localAddress);
        ServerSocket raft = new ServerSocket(0, 1, localAddress)) {
      return new ManagerPorts(
          localAddress,
          1,
          peer.getLocalPort(),
          raft.getLocalPort(),
          at -> new InetSocketAddress(at.value(), 1));
    }
  }

  IpAddress address() {
    return localAddress;
  }

  ManagerPaths paths() {
    return paths;
  }

  ManagerIdentity identity() throws IOException {
    return ManagerIdentity.loadOrCreate(PI1, paths.identityDirectory());
  }

  RaftStoreFactory storeFactory(ManagerIdentity identity) throws IOException {
    return new RaftStoreFactory(
        paths, identity, RaftSettings.Timing.DEFAULT, (message, cause) -> {}, () -> {});
  }

  /** Starts the manager from the data on disk. */
  ClusterLifecycle start() throws IOException {
    ManagerIdentity identity = identity();
    ClusterLifecycle lifecycle =
        new ClusterLifecycle(storeFactory(identity), identity, opened -> runtime(opened, identity));
    lifecycle.resume();
    return lifecycle;
  }

  private ClusterRuntime runtime(RaftStoreFactory.OpenStore opened, ManagerIdentity identity) {
    return new ClusterRuntime(
        opened,
        identity,
        node -> BoundedHttpClient.unix(directory.resolve("missing.sock")),
        observers(),
        new ClusterRuntime.Remotes(
            new PeerDiscovery(paths.ports().peer()),
            (request, user) -> ServerResponse.text(200, ""),
            request -> new AcmeResponse.Inconclusive("no ACME server in this test"),
            _ -> {
              throw new AssertionError("no DNS zone is configured");
            }),
        paths.quorumAlertsFile());
  }

  EventLog eventLog() {
    return eventLog;
  }

  private ClusterRuntime.Observers observers() {
    ReconcileRecorder recorder = new ReconcileRecorder(eventLog);
    return new ClusterRuntime.Observers(
        recorder, new ReconcileCounters(recorder), Stopwatch.NOOP, eventLog, line -> {});
  }
}
