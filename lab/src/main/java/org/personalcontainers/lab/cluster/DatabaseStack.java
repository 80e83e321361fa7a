package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * PostgreSQL and SQLite on one block volume each. Every container also runs writers, which report
 * their commits to a {@link CommitLog}.
 */
public final class DatabaseStack implements AutoCloseable {
  public static final String POSTGRES_IMAGE = "postgres:17";
  public static final String SQLITE_IMAGE = "alpine/sqlite:3.46.1";

  /** The writers that run beside a database's first one report under its name with this suffix. */
  private static final String PARALLEL = "_parallel";

  public static final int SMALL_MIB = 256;
  private static final String NAME = "databases";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** A database, with the commands that run in its container. */
  public enum Database {
    POSTGRES(
        "psql -qAt -v ON_ERROR_STOP=1 -U postgres",
        // A service without its own entrypoint gets this setting from the cluster.
        "exec /entrypoint.sh postgres -c recovery_init_sync_method=syncfs",
        "create extension if not exists amcheck; select 'ok' from bt_index_check('commits_pkey', true)"
            + " where not exists (select from verify_heapam('commits'));"),
    SQLITE(
        "sqlite3 -bail -cmd '.timeout 30000' -cmd '.output /dev/null' -cmd 'pragma journal_mode=wal'"
            + " -cmd 'pragma synchronous=full' -cmd .output /data/db",
        "trap exit TERM; wait",
        "pragma integrity_check;");

    private final String client;
    private final String server;
    private final String integrityCheck;

    Database(String client, String server, String integrityCheck) {
      this.client = client;
      this.server = server;
      this.integrityCheck = integrityCheck;
    }

    public BlockVolumeName volume() {
      return new BlockVolumeName(NAME + "_" + this);
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final RealLab lab;
  private final LabStack stack;
  private final CommitLog log;
  private final String host;
  private final Load load;
  private int volumeMib;

  /** How much each database writes. */
  public enum Load {
    /** One writer that hardly pauses. */
    SINGLE(1, "0.05"),
    /** One writer that pauses for half a second, as in a household's app. */
    LIGHT(1, "0.5"),
    /** Three writers, which keep both cores of a small lab busy. */
    PARALLEL(3, "0.05");

    private final int writers;
    private final String pause;

    Load(int writers, String pause) {
      this.writers = writers;
      this.pause = pause;
    }
  }

  private DatabaseStack(RealLab lab, String host, int volumeMib, Load load) {
    this.load = load;
    this.lab = lab;
    this.stack = new LabStack(lab, NAME);
    this.log = new CommitLog(host);
    this.host = host;
    this.volumeMib = volumeMib;
  }

  /** Returns when both databases commit. */
  public static DatabaseStack deploy(RealLab lab) {
    return deploy(lab, SMALL_MIB, Load.SINGLE);
  }

  /** Gives PostgreSQL's volume this size. */
  public static DatabaseStack deploy(RealLab lab, int volumeMib, Load load) {
    LabStack.loadImages(lab, POSTGRES_IMAGE, SQLITE_IMAGE);
    String host = lab.nodes().getFirst().address().replaceFirst("[0-9]+$", "1");
    DatabaseStack databases = new DatabaseStack(lab, host, volumeMib, load);
    databases.stack.deploy(databases.composeFile());
    // The image's entrypoint does not sync what it appends to the configuration files.
    RealNode postgres = databases.node(databases.awaitCommits().getFirst());
    postgres.outputWithin(TIMEOUT, "sync", "-f", Database.POSTGRES.volume().mountPoint().value());
    return databases;
  }

  /** Asks for a larger volume for PostgreSQL, without waiting for it. This restarts nothing. */
  public void enlarge(int mib) {
    volumeMib += mib;
    stack.deploy(composeFile(), "--no-wait");
  }

  /** Fills half of PostgreSQL's volume with a file, unless it has that from an earlier run. */
  public void fillHalf() {
    node(awaitCommit(Database.POSTGRES))
        .outputWithin(
            TIMEOUT.multipliedBy(Math.ceilDiv(volumeMib, 1024)),
            "sh",
            "-c",
            "[ -e $1 ] || dd if=/dev/urandom of=$1 bs=1M count=$2 conv=fsync",
            "sh",
            Database.POSTGRES.volume().mountPoint() + "/filler",
            Integer.toString(volumeMib / 2));
  }

  public long volumeBytes() {
    return (long) volumeMib << 20;
  }

  /** Returns the longest time without a commit of one writer since the last call. */
  public Duration takeLongestStall() {
    return log.takeLongestStall(Database.POSTGRES.toString());
  }

  private String composeFile() {
    int port = log.port();
    return """
    services:
      postgres:
        image: %s
        stop_signal: SIGINT
        volumes: [postgres:/var/lib/postgresql/data]
        entrypoint:
          - sh
          - -c
          - |
    %s
      sqlite:
        image: %s
        volumes: [sqlite:/data]
        entrypoint:
          - sh
          - -c
          - |
    %s
    volumes:
      postgres: {x-size: %5$dM, x-initial-size: %5$dM}
      sqlite: {x-size: 256M}
    """
        .formatted(
            POSTGRES_IMAGE,
            script(Database.POSTGRES, host, port),
            SQLITE_IMAGE,
            script(Database.SQLITE, host, port),
            volumeMib);
  }

  private String script(Database database, String host, int port) {
    try (InputStream stream = DatabaseStack.class.getResourceAsStream("commit-writer.sh")) {
      String functions =
          new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8);
      String writers =
          Stream.iterate("", _ -> PARALLEL)
              .limit(load.writers)
              .map(suffix ->
                  "write %s%s %s %d %s &\n"
                      .formatted(database, suffix, host, port, database.client))
              .collect(Collectors.joining());
      return ("pause=" + load.pause + "\n" + functions + writers + database.server)
          .replace("$", "$$")
          .indent(8)
          .stripTrailing();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public LabStack stack() {
    return stack;
  }

  /** Waits for a new commit of each database, and returns their writers. */
  public List<Writer> awaitCommits() {
    return List.of(awaitCommit(Database.POSTGRES), awaitCommit(Database.SQLITE));
  }

  /** Waits for a new commit, and returns its writer. */
  public Writer awaitCommit(Database database) {
    long start = System.nanoTime();
    return await(database.toString(), "to commit", writer -> writer.lastNanos() - start > 0);
  }

  public boolean hasCommittedWithin(Database database, Duration period) {
    return System.nanoTime() - log.writers(database.toString()).getLast().lastNanos()
        < period.toNanos();
  }

  /** Waits until a later writer commits on any node. */
  public Writer awaitRestart(Writer old) {
    return await(old.database(), "to start again", writer -> !writer.id().equals(old.id()));
  }

  /** Waits until the database commits on another node, and returns how long it did not commit. */
  public Duration awaitMove(Writer old) {
    Writer moved =
        await(
            old.database(),
            "to move away from " + node(old),
            writer -> !writer.address().equals(old.address()));
    long lastNanos =
        log.writers(old.database()).stream()
            .filter(writer -> writer.address().equals(old.address()))
            .mapToLong(Writer::lastNanos)
            .max()
            .orElseThrow();
    return Duration.ofNanos(moved.firstNanos() - lastNanos);
  }

  /** Only the newest writer counts, because an older one can be on a node that was replaced. */
  private Writer await(String database, String description, Predicate<Writer> condition) {
    Await.until(
        TIMEOUT,
        database + " " + description,
        () -> log.writers(database).reversed().stream().limit(1).anyMatch(condition));
    return log.writers(database).getLast();
  }

  /** Throws if a writer has had an error or a restart. Waits until each commits again. */
  public void verifyUninterrupted(List<Writer> before) {
    List<Writer> after = awaitCommits();
    for (Writer writer : before) {
      if (after.stream().noneMatch(current -> current.id().equals(writer.id()))) {
        throw new LabException(writer.database() + " on " + node(writer) + " was interrupted");
      }
    }
  }

  /** Returns the time without a commit before each restart. */
  public List<Duration> interruptions(Database database) {
    List<Writer> writers = log.writers(database.toString());
    return IntStream.range(1, writers.size())
        .mapToObj(
            i -> Duration.ofNanos(writers.get(i).firstNanos() - writers.get(i - 1).lastNanos()))
        .toList();
  }

  public RealNode node(Writer writer) {
    return lab.nodes().stream()
        .filter(node -> node.address().equals(writer.address()))
        .findFirst()
        .orElseThrow(() -> new LabException("no node has the address " + writer.address()));
  }

  /** Throws if an acknowledged commit is lost or an integrity check fails. Returns a summary. */
  public String verify() {
    List<String> summaries = new ArrayList<>();
    for (Database database : Database.values()) {
      summaries.add(verify(database));
    }
    return String.join("; ", summaries);
  }

  public String verify(Database database) {
    RealNode node = node(awaitCommit(database));
    List<Writer> acknowledged =
        Stream.concat(
                log.writers(database.toString()).stream(),
                log.writers(database + PARALLEL).stream())
            .toList();
    String stored =
        query(node, database, "select writer, count(*), max(n) from commits group by writer;");
    List<String> losses = CommitLog.losses(acknowledged, stored);
    if (!losses.isEmpty()) {
      throw new LabException(
          "%s on %s has lost commits: %s".formatted(database, node, String.join("; ", losses)));
    }
    String integrity = query(node, database, database.integrityCheck);
    if (!integrity.equals("ok")) {
      throw new LabException(
          "the integrity check of %s on %s failed: %s".formatted(database, node, integrity));
    }
    return "%s on %s has all %d commits"
        .formatted(database, node, acknowledged.stream().mapToLong(Writer::commits).sum());
  }

  private String query(RealNode node, Database database, String sql) {
    String container = stack.container(node, database.toString());
    String script = "echo \"$1\" | " + database.client;
    return node.outputWithin(TIMEOUT, "docker", "exec", container, "sh", "-c", script, "sh", sql);
  }

  /** Stops recording commits. The stack keeps running, so that a failure can be inspected. */
  @Override
  public void close() {
    log.close();
  }
}
