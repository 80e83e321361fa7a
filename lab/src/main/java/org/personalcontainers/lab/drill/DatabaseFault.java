package org.personalcontainers.lab.drill;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.DatabaseStack.Database;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/** The faults of {@link DatabaseFailoverDrill}. */
enum DatabaseFault {
  HOLDER_POWER_CUT,
  OTHER_POWER_CUT,
  ALL_POWER_CUT,
  PARTITION,
  /** The holder loses the managers and the swarm, but only the fence keeps it from the bricks. */
  CONTROL_PARTITION,
  FROZEN_AGENT,
  FROZEN_CLIENT,
  LEADER_CHANGE_IN_DRAIN,
  LEADER_CHANGE_IN_FAILOVER,
  FULL_BRICK;

  static DatabaseFault named(String name) {
    return Arrays.stream(values())
        .filter(fault -> fault.toString().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new LabException.InvalidRequestException(
                    "unknown fault \"%s\"; available faults: %s"
                        .formatted(name, Arrays.toString(values()))));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Injects one fault, waits until the databases commit again, and repairs it. */
  static final class Injector {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Longer than the managers and the swarm need to notice a lost node. */
    private static final Duration HOLD = Duration.ofSeconds(30);

    /** How long a replaced holder gets to write its old data. */
    private static final Duration STALE_WRITES = Duration.ofSeconds(15);

    private static final int MAX_DRAIN_DELAY_MILLIS = 3000;

    private final DrillContext context;
    private final DatabaseStack databases;
    private final Random random;
    private final Database database;
    private final List<Writer> writers;
    private final Writer writer;
    private final RealNode holder;

    /** Selects one of the databases. Its node is the holder. */
    Injector(DrillContext context, DatabaseStack databases, Random random) {
      this.context = context;
      this.databases = databases;
      this.random = random;
      this.database = pick(List.of(Database.values()), random);
      this.writers = databases.awaitCommits();
      this.writer = databases.awaitCommit(database);
      this.holder = databases.node(writer);
    }

    private static <T> T pick(List<T> items, Random random) {
      return items.get(random.nextInt(items.size()));
    }

    void inject(DatabaseFault fault) {
      switch (fault) {
        case HOLDER_POWER_CUT -> cutPowerOfHolder(() -> {});
        case OTHER_POWER_CUT -> cutPowerOfOtherNode();
        case ALL_POWER_CUT -> cutPowerOfAllNodes();
        case PARTITION -> partition();
        case CONTROL_PARTITION -> partitionControlPlane(() -> {});
        case FROZEN_AGENT -> freezeAgent();
        case FROZEN_CLIENT -> freezeClient();
        case LEADER_CHANGE_IN_DRAIN -> killLeaderDuringDrain();
        case LEADER_CHANGE_IN_FAILOVER -> cutPowerOfHolder(this::killLeaderAfterFence);
        case FULL_BRICK -> fillBrick();
      }
    }

    private void cutPowerOfHolder(Runnable duringMove) {
      context.lab().kill(List.of(holder.name()));
      duringMove.run();
      awaitMove();
      context.boot(holder.name());
    }

    private void cutPowerOfOtherNode() {
      List<String> holders = writers.stream().map(Writer::address).toList();
      RealNode node =
          pick(
              context.nodes().stream().filter(other -> !holders.contains(other.address())).toList(),
              random);
      context.log("  cutting the power of " + node);
      context.lab().kill(List.of(node.name()));
      context.sleep(HOLD);
      databases.verifyUninterrupted(writers);
      context.boot(node.name());
    }

    private void cutPowerOfAllNodes() {
      context.lab().kill(context.names());
      context.boot(context.names());
      writers.forEach(databases::awaitRestart);
    }

    private void partition() {
      context.lab().disconnect(holder.name());
      awaitMove();
      context.lab().reconnect(holder.name());
    }

    /** Checks the database while the old holder's agent cannot yet detach the volume. */
    private void partitionControlPlane(Runnable afterMove) {
      PacketFilter.isolateControlPlane(holder);
      awaitMove();
      afterMove.run();
      context.sleep(STALE_WRITES);
      databases.verify(database);
      PacketFilter.clear(holder);
    }

    private void freezeAgent() {
      signal(holder, "personal-containers-agent", "STOP");
      context.sleep(HOLD);
      databases.verifyUninterrupted(writers);
      signal(holder, "personal-containers-agent", "CONT");
    }

    /** A frozen client alone moves nothing, so the holder is also partitioned. */
    private void freezeClient() {
      holder.output("pkill", "-STOP", "-f", BlockStoreProbe.CLIENT_PROCESS);
      partitionControlPlane(
          () -> holder.output("pkill", "-CONT", "-f", BlockStoreProbe.CLIENT_PROCESS));
    }

    private void killLeaderDuringDrain() {
      RealNode leader = new ManagerProbe(context).leader();
      LabStack.pcctl(context.lab(), "node drain " + holder + " --yes --no-wait");
      context.sleep(Duration.ofMillis(random.nextInt(MAX_DRAIN_DELAY_MILLIS)));
      killManager(leader);
      awaitMove();
      LabStack.pcctl(context.lab(), "node activate " + holder + " --yes");
    }

    private void killLeaderAfterFence() {
      List<RealNode> others = LabStack.runningNodes(context.lab());
      context.await(
          TIMEOUT,
          "a node to fence " + holder,
          () -> others.stream().anyMatch(BlockStoreProbe::enforcesFence));
      killManager(new ManagerProbe(context).leader());
    }

    private void killManager(RealNode leader) {
      context.log("  killing the leader on " + leader);
      signal(leader, "personal-containers-manager", "KILL");
    }

    private void fillBrick() {
      RealNode node = pick(context.nodes(), random);
      context.log("  filling the brick disk of " + node);
      String file = context.lab().fill(node.name(), "/gluster");
      context.sleep(HOLD);
      databases.awaitCommits();
      node.output("rm", file);
      // No brick reconnects, so Gluster would start the heal only after up to ten minutes.
      node.run("gluster", "--mode=script", "volume", "heal", BlockVolumeName.STORE.value());
    }

    /** The other database moves too if it was on the same node. */
    private void awaitMove() {
      for (Writer old : writers) {
        if (old.address().equals(writer.address())) {
          context.log(
              String.format(
                  Locale.ROOT,
                  "  %s has left %s, and did not commit for %.1f s",
                  old.database(),
                  holder,
                  databases.awaitMove(old).toMillis() / 1000.0));
        }
      }
    }

    private static void signal(RealNode node, String unit, String signal) {
      node.output("systemctl", "kill", "--kill-whom=main", "--signal=" + signal, unit);
    }
  }
}
