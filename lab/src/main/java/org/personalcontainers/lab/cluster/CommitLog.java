package org.personalcontainers.lab.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Receives the reports of commit-writer.sh on the host, so that no fault in the cluster can lose an
 * acknowledgment together with its commit.
 */
public final class CommitLog implements AutoCloseable {
  private static final Pattern REPORT = Pattern.compile("committed (\\w+) (\\S+) (\\d+)");
  private static final int BACKLOG = 50;

  private final ServerSocket server;
  private final Map<String, Writer> writers = new ConcurrentHashMap<>();
  private final Map<String, Long> longestStalls = new ConcurrentHashMap<>();
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

  /**
   * One connection to a database, which ends at its first error.
   *
   * @param address the address of the node that runs it
   * @param commits the rows 1 to this number are acknowledged
   * @param firstNanos when its first report arrived
   */
  public record Writer(
      String database, String id, String address, long commits, long firstNanos, long lastNanos) {}

  CommitLog(String address) {
    try {
      server = new ServerSocket(0, BACKLOG, InetAddress.ofLiteral(address));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen on " + address, e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  Duration takeLongestStall(String database) {
    return Duration.ofNanos(Objects.requireNonNullElse(longestStalls.remove(database), 0L));
  }

  /** Returns the database's writers, oldest first. */
  List<Writer> writers(String database) {
    return writers.values().stream()
        .filter(writer -> writer.database().equals(database))
        .sorted(Comparator.comparingLong(Writer::firstNanos))
        .toList();
  }

  /**
   * Describes each writer that has lost an acknowledged commit.
   *
   * @param stored one line {@code ID|ROWS|HIGHEST} for each writer in the database
   */
  static List<String> losses(List<Writer> acknowledged, String stored) {
    Map<String, String[]> rows =
        stored
            .lines()
            .map(line -> line.split("\\|", -1))
            .collect(Collectors.toMap(fields -> fields[0], fields -> fields));
    return acknowledged.stream()
        .<String>mapMulti((writer, losses) -> {
          String[] fields = rows.getOrDefault(writer.id(), new String[] {"", "0", "0"});
          long count = Long.parseLong(fields[1]);
          long highest = Long.parseLong(fields[2]);
          if (count != highest || highest < writer.commits()) {
            losses.accept(
                "the writer on %s had %d commits acknowledged, but %d rows up to number %d are stored"
                    .formatted(writer.address(), writer.commits(), count, highest));
          }
        })
        .toList();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket connection = server.accept();
        connections.add(connection);
        Thread.ofVirtual().start(() -> read(connection));
      } catch (IOException closed) {
        // The loop ends if the log was closed.
      }
    }
  }

  private void read(Socket connection) {
    String address = connection.getInetAddress().getHostAddress();
    try (connection;
        BufferedReader reader =
            new BufferedReader(
                new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
      reader.lines().forEach(line -> record(address, line));
    } catch (IOException | UncheckedIOException lost) {
      // The writer's node has lost its power or its network.
    } finally {
      connections.remove(connection);
    }
  }

  /** The last line of a connection can be cut off within its number. */
  private void record(String address, String line) {
    Matcher report = REPORT.matcher(line);
    if (report.matches()) {
      long now = System.nanoTime();
      long commits = Long.parseLong(report.group(3));
      Writer last = writers.get(report.group(2));
      if (last != null) {
        longestStalls.merge(last.database(), now - last.lastNanos(), Math::max);
      }
      writers.compute(
          report.group(2),
          (id, old) ->
              new Writer(
                  report.group(1),
                  id,
                  address,
                  old == null ? commits : Math.max(commits, old.commits()),
                  old == null ? now : old.firstNanos(),
                  now));
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      for (Socket connection : connections) {
        connection.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
