package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.RealLab;

/** Provides lab nodes, and resets them by replacing their disks. */
final class RealContractNodes implements ContractNodes, AutoCloseable {
  /** Creates a node's adapters. A contract overrides the ones that it tests. */
  interface Ports {
    default DockerDaemon docker(Path root, CommandRunner runner) {
      return UnsupportedPort.port(DockerDaemon.class);
    }

    default GlusterDaemon gluster(Path root, CommandRunner runner) {
      return UnsupportedPort.port(GlusterDaemon.class);
    }

    default HostSystem host(Path root, CommandRunner runner) {
      return UnsupportedPort.port(HostSystem.class);
    }
  }

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final RealLab lab;
  private final Ports ports;
  private final Path directory;

  /** The available nodes in the order of their release, each with the future of its reset. */
  private final Map<NodeName, CompletableFuture<Void>> free = new LinkedHashMap<>();

  private final Set<NodeName> inUse = new TreeSet<>();

  RealContractNodes(RealLab lab, Ports ports) {
    this.lab = lab;
    this.ports = ports;
    try {
      this.directory = Files.createTempDirectory("contract");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    lab.nodes().stream()
        .filter(node -> node.kind() == NodeKind.NODE)
        .forEach(node -> free.put(node.name(), CompletableFuture.completedFuture(null)));
  }

  @Override
  public List<NodePorts> fresh(int count) {
    List<NodeName> chosen = free.keySet().stream().limit(count).sorted().toList();
    assertEquals(count, chosen.size(), "free nodes in the lab");
    chosen.forEach(name -> Objects.requireNonNull(free.remove(name)).join());
    inUse.addAll(chosen);
    return chosen.stream().map(this::ports).toList();
  }

  /** Resets the nodes in the background while the next test uses others. */
  @Override
  public void release() {
    List<NodeName> used = List.copyOf(inUse);
    inUse.clear();
    CompletableFuture<Void> wiped =
        CompletableFuture.runAsync(() -> wipe(used), Thread::startVirtualThread);
    used.forEach(name -> free.put(name, wiped));
  }

  /** Waits for all resets to finish. */
  @Override
  public void close() {
    free.values().forEach(CompletableFuture::join);
  }

  private void wipe(List<NodeName> names) {
    List<NodeName> running = names.stream().filter(name -> lab.node(name).isRunning()).toList();
    if (!running.isEmpty()) {
      lab.kill(running);
    }
    inParallel(names, lab::wipe);
    inParallel(names, name -> lab.boot(name, BrickDiskState.ATTACHED));
  }

  private static void inParallel(List<NodeName> names, Consumer<NodeName> action) {
    names.parallelStream().forEach(action);
  }

  private NodePorts ports(NodeName name) {
    linkRoot(name);
    Path root = root(name);
    CommandRunner runner = runner(name);
    return new NodePorts(
        name,
        new IpAddress(lab.node(name).address()),
        ports.docker(root, runner),
        ports.gluster(root, runner),
        ports.host(root, runner));
  }

  CommandRunner runner(NodeName name) {
    return (timeout, arguments, input) ->
        new ProcessCommandRunner(nsenterCommand(name)).run(timeout, arguments, input);
  }

  private Path root(NodeName name) {
    return directory.resolve(name.value());
  }

  /** Updates a stable symlink to the node's root, whose path changes at each boot. */
  private void linkRoot(NodeName name) {
    try {
      Files.deleteIfExists(root(name));
      Files.createSymbolicLink(root(name), lab.node(name).hostPath("/"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Updates the symlink after a test has booted the node itself. */
  void relinkRoot(NodePorts node) {
    linkRoot(node.name());
  }

  private List<String> nsenterCommand(NodeName name) {
    try {
      Path process = Objects.requireNonNull(Files.readSymbolicLink(root(name)).getParent());
      return List.of(
          "nsenter",
          "-t",
          process.getFileName().toString(),
          "-a",
          "--",
          "/usr/bin/env",
          "-i",
          "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
          "LC_ALL=C.UTF-8");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void sync(NodePorts node) {
    lab.node(node.name()).output("sync");
  }

  /** Runs a script for something that no port offers. */
  void shell(NodePorts node, String script) {
    lab.node(node.name()).shell(script);
  }

  @Override
  public void powerOff(NodePorts node) {
    lab.kill(List.of(node.name()));
  }

  @Override
  public void boot(NodePorts node) {
    lab.boot(node.name(), BrickDiskState.ATTACHED);
    linkRoot(node.name());
  }

  @Override
  public void bootWithoutDisk(NodePorts node) {
    lab.boot(node.name(), BrickDiskState.DETACHED);
    linkRoot(node.name());
  }

  @Override
  public void attachDisk(NodePorts node) {
    lab.attach(node.name());
  }

  @Override
  public void eventually(Duration timeout, BooleanSupplier condition) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        fail("condition not met within " + timeout);
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }
}
