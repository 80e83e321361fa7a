package org.personalcontainers.lab.drill.storage;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.DatabaseStack.Database;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.drill.harness.PacketFilter;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/** The faults of {@link DatabaseFailoverDrill}. */
public enum DatabaseFault {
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
  FULL_BRICK,
  ALL_LINKS_CUT,
  /**
   * The volume returns to a node whose brick has missed writes, and whose client saw no failure.
   */
  FORMER_HOLDER,
  POWER_CUT_IN_GROWTH;

  public static DatabaseFault named(String name) {
    return Arrays.stream(values())
        .filter(fault -> fault.toString().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "unknown fault \"%s\"; available faults: %s"
                    .formatted(name, Arrays.toString(values()))));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Injects one fault, waits until the databases commit again, and repairs it. */
  public static final class Injector {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Longer than the managers and the swarm need to notice a lost node. */
    private static final Duration HOLD = Duration.ofSeconds(30);

    /** How long a replaced holder gets to write its old data. */
    private static final Duration STALE_WRITES = Duration.ofSeconds(15);

    public static final Duration OUTAGE = Duration.ofSeconds(60);
    private static final int GROWTH_MIB = 1024;
    private static final int MAX_DRAIN_DELAY_MILLIS = 3000;

    private final DrillContext context;
    private final DatabaseStack databases;
    private final Random random;
    private final Database database;
    private final List<Writer> writers;
    private final Writer writer;
    private final RealNode holder;

    /** Selects one of the databases. Its node is the holder. */
    public Injector(DrillContext context, DatabaseStack databases, Random random) {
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

    public void inject(DatabaseFault fault) {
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
        case ALL_LINKS_CUT -> cutAllLinks();
        case FORMER_HOLDER -> returnToFormerHolder();
        case POWER_CUT_IN_GROWTH -> cutPowerDuringGrowth();
      }
    }

    private void cutPowerOfHolder(Runnable duringMove) {
      context.lab().kill(List.of(holder.name()));
      duringMove.run();
      awaitMove();
      bootAndHeal(holder);
    }

    private void bootAndHeal(RealNode node) {
      long start = System.nanoTime();
      databases.takeLongestStall();
      context.boot(node.name());
      new BlockStoreProbe(context.lab()).awaitHealed();
      context.log(
          String.format(
              Locale.ROOT,
              "  healed %.0f s after the power returned; PostgreSQL's longest stall was %.1f s",
              (System.nanoTime() - start) / 1e9,
              databases.takeLongestStall().toMillis() / 1000.0));
    }

    /** The writers can still report their commits to the host. */
    private void cutAllLinks() {
      List<NodeName> names = context.names();
      for (int i = 0; i < names.size(); i++) {
        for (NodeName other : names.subList(0, i)) {
          context.lab().disconnect(names.get(i), other);
        }
      }
      context.sleep(OUTAGE);
      context.names().forEach(context.lab()::reconnect);
      databases.awaitCommits();
    }

    /** The filter also keeps the other nodes from healing the brick. */
    private void returnToFormerHolder() {
      List<RealNode> others =
          context.nodes().stream().filter(node -> !node.name().equals(holder.name())).toList();
      moveTo(pick(others, random));
      others.forEach(node ->
          PacketFilter.dropOutgoing(
              node, "ip daddr " + holder.address() + " tcp dport 24009-24135"));
      context.sleep(STALE_WRITES);
      databases.awaitCommit(database);
      moveTo(holder);
      context.log("  " + databases.verify(database));
      others.forEach(PacketFilter::clear);
    }

    private void moveTo(RealNode node) {
      Writer before = databases.awaitCommit(database);
      LabStack.pcctl(
          context.lab(), "volume move " + database.volume() + " --node " + node + " --yes");
      databases.awaitMove(before);
    }

    /** A container node completes the growth when it attaches the volume again. */
    private void cutPowerDuringGrowth() {
      Writer postgres = databases.awaitCommit(Database.POSTGRES);
      RealNode node = databases.node(postgres);
      BlockStoreProbe.Copy copy =
          new BlockStoreProbe(context.lab()).copies(Database.POSTGRES.volume()).getFirst();
      int shards = copy.shards().size();
      databases.enlarge(GROWTH_MIB);
      Await.until(TIMEOUT, "the growth to begin", () -> copy.shards().size() > shards);
      context.lab().kill(List.of(node.name()));
      databases.awaitMove(postgres);
      context.log("  " + databases.verify(Database.POSTGRES));
      bootAndHeal(node);
      databases.stack().stop();
      databases.stack().start();
      if (copy.sizeBytes() != databases.volumeBytes()) {
        throw new LabException(
            copy + " has " + copy.sizeBytes() + " bytes, and not " + databases.volumeBytes());
      }
    }

    private void cutPowerOfOtherNode() {
      List<String> holders = writers.stream().map(Writer::address).toList();
      RealNode node =
          pick(
              context.nodes().stream().filter(other -> !holders.contains(other.address())).toList(),
              random);
      context.log("  cutting the power of " + node);
      context.lab().kill(List.of(node.name()));
      databases.takeLongestStall();
      context.sleep(OUTAGE);
      databases.verifyUninterrupted(writers);
      context.log("  PostgreSQL stalled for " + databases.takeLongestStall().toSeconds() + " s");
      bootAndHeal(node);
    }

    private void cutPowerOfAllNodes() {
      context.lab().kill(context.names());
      long start = System.nanoTime();
      context.boot(context.names());
      for (Writer old : writers) {
        context.log(
            "  %s committed %d s after the power returned"
                .formatted(
                    old.database(),
                    Duration.ofNanos(databases.awaitRestart(old).firstNanos() - start)
                        .toSeconds()));
      }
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
      // No brick reconnects, so Gluster does not start the heal by itself.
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
