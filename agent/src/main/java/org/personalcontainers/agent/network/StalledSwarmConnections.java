package org.personalcontainers.agent.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.personalcontainers.core.process.CommandRunner;

/**
 * Closes Docker's connections to swarm managers that no longer acknowledge data. TCP doubles its
 * wait after each retransmission, so such a connection stays silent for up to two minutes after the
 * network returns. Docker retries a closed connection much sooner. See ADR 90.
 */
public final class StalledSwarmConnections {
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  /** In a LAN, TCP sends the seventh retransmission after about 25 s. */
  private static final int STALLED_RETRANSMISSIONS = 7;

  private static final int SWARM_PORT = 2377;
  private static final String ESTABLISHED = "01";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Reading this file is cheaper than starting ss for every check. */
  private static final Path SOCKET_TABLE = Path.of("/proc/net/tcp");

  private final CommandRunner runner;
  private final Consumer<String> log;

  public StalledSwarmConnections(CommandRunner runner, Consumer<String> log) {
    this.runner = runner;
    this.log = log;
  }

  public void closeAll() throws IOException {
    List<Integer> ports = readLocalPorts();
    ports.forEach(this::close);
    if (!ports.isEmpty() && readLocalPorts().stream().anyMatch(ports::contains)) {
      throw new IOException(
          "\"ss --kill\" had no effect; it needs a kernel with CONFIG_INET_DIAG_DESTROY");
    }
  }

  private static List<Integer> readLocalPorts() throws IOException {
    try (Stream<String> table = Files.lines(SOCKET_TABLE)) {
      return localPorts(table);
    }
  }

  /** Returns the local port of each stalled connection in the kernel's socket table. */
  static List<Integer> localPorts(Stream<String> table) {
    // Columns: number, local address, remote address, state, queues, timer, retransmissions.
    return table
        .skip(1)
        .map(line -> line.strip().split(" "))
        .filter(row -> row[3].equals(ESTABLISHED) && port(row[2]) == SWARM_PORT)
        .filter(row -> Integer.parseInt(row[6], 16) >= STALLED_RETRANSMISSIONS)
        .map(row -> port(row[1]))
        .toList();
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
  }

  /** ss prints the connections that it has closed. */
  private void close(int localPort) {
    String filter = "sport = :" + localPort + " and dport = :" + SWARM_PORT;
    var result = runner.run(TIMEOUT, List.of("ss", "-HtnK", "state", "established", filter));
    if (result instanceof CommandRunner.Exited exited && !exited.stdout().isBlank()) {
      log.accept("closed a stalled connection to a swarm manager, from port " + localPort);
    }
  }
}
