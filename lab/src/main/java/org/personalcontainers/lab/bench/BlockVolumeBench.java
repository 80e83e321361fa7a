package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** The parts of {@link StorageBench} that need a block volume or a database. */
record BlockVolumeBench(RealLab lab, RealNode client) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final BlockVolumeName VOLUME = new BlockVolumeName("bench_data");
  private static final int COMMITS = 200;
  private static final int HEAL_MIB = 2048;

  /** Prints the milliseconds for $1 commits. */
  private static final String SQLITE =
      """
      {
        echo "pragma journal_mode=wal; pragma synchronous=full; create table items (n);"
        echo "create temp table start as select unixepoch('subsec') as time;"
        seq $1 | sed 's/.*/insert into items values (&);/'
        echo "select 1000 * (unixepoch('subsec') - time) from start;"
      } | sqlite3 -bail /data/db > /result
      tail -n 1 /result
      """;

  /** Prints the milliseconds for $1 transactions of one client. */
  private static final String PGBENCH =
      """
      /entrypoint.sh postgres >&2 &
      export PGUSER=postgres PGDATABASE=postgres
      until pg_isready -q -h 127.0.0.1; do kill -0 $!; sleep 0.2; done
      pgbench --initialize --quiet
      pgbench --transactions $1 > /result
      awk -v count=$1 '/^tps/ { print 1000 * count / $3 }' /result
      kill -INT $!
      wait
      """;

  /** Returns a directory on a block volume that is mounted on the client. */
  String createVolume() {
    LabStack.loadImages(lab, DatabaseStack.POSTGRES_IMAGE, DatabaseStack.SQLITE_IMAGE);
    deploy("sleep 1000");
    return VOLUME.dataDirectory().value();
  }

  void removeStack() {
    stack().remove();
  }

  private void deploy(String load) {
    String compose =
        """
        services:
          client:
            image: %s
            entrypoint: [sh, -c, "while :; do %s; done"]
            stop_signal: SIGKILL
            volumes: [data:/data]
            deploy:
              placement: {constraints: [node.hostname == %s]}
        volumes:
          data: {x-initial-size: %dM}
        """
            .formatted(DatabaseStack.SQLITE_IMAGE, load, client, HEAL_MIB);
    stack().deploy(compose);
    Await.until(
        TIMEOUT, "a container on " + client, () -> !stack().container(client, "client").isEmpty());
  }

  private LabStack stack() {
    return new LabStack(lab, "bench");
  }

  /** Returns one table for SQLite and one for PostgreSQL. */
  String measureDatabases(Map<String, String> directories, int rounds) {
    String postgresData = "/var/lib/postgresql/data";
    return table(
            COMMITS + " SQLite commits",
            directories,
            rounds,
            directory -> run(directory, DatabaseStack.SQLITE_IMAGE, "/data", SQLITE))
        + table(
            COMMITS + " pgbench transactions",
            directories,
            rounds,
            directory -> run(directory, DatabaseStack.POSTGRES_IMAGE, postgresData, PGBENCH))
        + "Budget for the block volume: no slower than the shared volume.";
  }

  private static String table(
      String title, Map<String, String> directories, int rounds, ToDoubleFunction<String> measure) {
    Map<String, List<Double>> results = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      directories.forEach((name, directory) ->
          results
              .computeIfAbsent(name, _ -> new ArrayList<>())
              .add(measure.applyAsDouble(directory)));
    }
    return ResultTables.table(
        "Milliseconds for " + title,
        results.entrySet().stream()
            .map(result -> new Timings(result.getKey(), result.getValue()))
            .toList());
  }

  private double run(String directory, String image, String target, String script) {
    String data = directory + "/database";
    String docker =
        "docker run --rm --network none --entrypoint sh --volume " + data + ":" + target;
    List<String> command = new ArrayList<>(List.of(docker.split(" ", -1)));
    command.addAll(List.of(image, "-ec", script, "sh", Integer.toString(COMMITS)));
    try {
      return Double.parseDouble(client.outputWithin(TIMEOUT, command.toArray(String[]::new)));
    } finally {
      client.runWithin(TIMEOUT, "rm", "-rf", data);
    }
  }

  /** A node misses a quarter of the volume, and returns while a container makes synced writes. */
  String measureHeal(RealNode absent) {
    BlockStoreProbe store = new BlockStoreProbe(lab);
    deploy("dd if=/dev/urandom of=/data/load bs=4k count=1000 conv=notrunc,fsync 2> /dev/null");
    store.awaitHealed();
    lab.kill(List.of(absent.name()));
    String missed = VOLUME.dataDirectory() + "/missed";
    client.outputWithin(
        TIMEOUT,
        "dd",
        "if=/dev/urandom",
        "of=" + missed,
        "bs=1M",
        "count=" + HEAL_MIB / 4,
        "conv=fsync");
    lab.boot(absent.name(), BrickDiskState.ATTACHED);
    long startNanos = System.nanoTime();
    store.awaitHealed();
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    client.output("rm", missed);
    return String.format(
        Locale.ROOT,
        "Heal of %d MiB under load: %.0f s after the boot. Budget: it finishes.",
        HEAL_MIB / 4,
        seconds);
  }
}
