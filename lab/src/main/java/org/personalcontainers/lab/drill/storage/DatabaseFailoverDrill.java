package org.personalcontainers.lab.drill.storage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/**
 * Runs PostgreSQL and SQLite on block volumes through random faults. No acknowledged commit may be
 * lost, and the copies must be identical at the end.
 *
 * @param faults empty for random faults
 * @param withoutFence makes the fence ineffective, to show that the drill then fails
 * @param withoutSocketKill makes {@code ss} ignore {@code -K}, as on the kernel of a Raspberry Pi 5
 * @param volumeGib gives PostgreSQL a volume of this size that is more than half full, adds a third
 *     volume, and writes lightly
 */
public record DatabaseFailoverDrill(
    List<DatabaseFault> faults,
    boolean withoutFence,
    boolean withoutSocketKill,
    Optional<Integer> volumeGib)
    implements Drill {
  public static final String NAME = "database-failover";

  private static final int ROUNDS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Defines wrap, which replaces a program with a script that runs one command before it. */
  private static final String WRAP =
      """
      wrap() {
        program=$(command -v "$1")
        [ -e "$program.real" ] || cp -a "$program" "$program.real"
        printf '#!/bin/sh\\n%s\\nexec "$0.real" "$@"\\n' "$2" > "$program.new"
        chmod 755 "$program.new"
        mv "$program.new" "$program"
      }
      """;

  /**
   * The fence then rejects only an unused address, and closes or lists no connection to a brick.
   */
  private static final String DISABLE_FENCE =
      """
      wrap nft '[ "$1" != -f ] || {
        cat "$2" | sed "/personal_containers_fence/,\\$ s/reject with/ip saddr 192.0.2.1 &/" | "$0.real" -f -
        exit
      }'
      wrap ss 'case "$*" in *"sport = :24"*) exit 0 ;; esac'
      sync -f /
      """;

  private static final String DISABLE_SOCKET_KILL =
      "wrap ss 'case \"$1\" in -*K*) exit 0 ;; esac'; sync -f /";

  private static final String UNWRAP =
      "for name in nft ss; do real=$(command -v $name.real) && mv $real ${real%.real}; done; sync -f /";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "run PostgreSQL and SQLite through 39 random faults; no commit may be lost";
  }

  @Override
  public void run(DrillContext context) {
    context.log("seed " + context.seed());
    if (withoutFence || withoutSocketKill) {
      String script = WRAP + (withoutFence ? DISABLE_FENCE : DISABLE_SOCKET_KILL);
      context.nodes().forEach(node -> node.output("sh", "-ec", script));
    }
    try (DatabaseStack databases =
        volumeGib
            .map(gib -> deployLarge(context, gib))
            .orElseGet(() ->
                DatabaseStack.deploy(
                    context.lab(), DatabaseStack.SMALL_MIB, DatabaseStack.Load.PARALLEL))) {
      injectFaults(context, databases);
      verifyCopies(context, databases);
      databases.stack().remove();
    } finally {
      if (withoutFence || withoutSocketKill) {
        context.nodes().stream()
            .filter(RealNode::isRunning)
            .forEach(node -> node.run("sh", "-c", UNWRAP));
      }
    }
    context.awaitHealthy(System.nanoTime(), "databases removed");
  }

  private static DatabaseStack deployLarge(DrillContext context, int gib) {
    DatabaseStack databases =
        DatabaseStack.deploy(context.lab(), gib << 10, DatabaseStack.Load.LIGHT);
    new LabStack(context.lab(), "idle")
        .deploy(
"""
services:
  idle: {image: "%s", entrypoint: [sleep, infinity], stop_signal: SIGKILL, volumes: ["data:/data"]}
volumes:
  data:
"""
                .formatted(DatabaseStack.SQLITE_IMAGE));
    databases.fillHalf();
    return databases;
  }

  /** Each fault starts with three complete copies, because two failed nodes stop any volume. */
  private void injectFaults(DrillContext context, DatabaseStack databases) {
    Random random = new Random(context.seed());
    List<DatabaseFault> sequence =
        faults.isEmpty() ? shuffled(context.fullOrShort(ROUNDS, 1), random) : faults;
    BlockStoreProbe store = new BlockStoreProbe(context.lab());
    for (int i = 0; i < sequence.size(); i++) {
      store.awaitHealed();
      DatabaseFault fault = sequence.get(i);
      context.log("fault %d of %d: %s".formatted(i + 1, sequence.size(), fault));
      long startNanos = System.nanoTime();
      new DatabaseFault.Injector(context, databases, new Random(random.nextLong())).inject(fault);
      context.awaitHealthy(TIMEOUT, startNanos, "  " + fault);
      context.log("  " + databases.verify());
    }
  }

  /** Returns each fault once per round, in random order. */
  private static List<DatabaseFault> shuffled(int rounds, Random random) {
    List<DatabaseFault> sequence = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      sequence.addAll(List.of(DatabaseFault.values()));
    }
    Collections.shuffle(sequence, random);
    return sequence;
  }

  /** After the restart, the databases read from the bricks instead of their node's cache. */
  public static void verifyCopies(DrillContext context, DatabaseStack databases) {
    BlockStoreProbe store = new BlockStoreProbe(context.lab());
    databases.stack().stop();
    store.awaitHealed();
    for (DatabaseStack.Database database : DatabaseStack.Database.values()) {
      store.verifyCopies(database.volume());
    }
    context.log("the copies are identical, and their file systems have no errors");
    databases.stack().start();
    context.log(databases.verify());
  }
}
