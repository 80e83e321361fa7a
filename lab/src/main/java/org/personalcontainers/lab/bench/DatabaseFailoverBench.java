package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.cluster.DaemonSocket;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.cluster.RequestStream;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Measures the time between PostgreSQL's last commit on one node and its first on another. */
record DatabaseFailoverBench(RealLab lab, DatabaseStack databases, ProgressReporter log) {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final int MAX_ELECTIONS = 30;

  private enum Scenario {
    DRAIN("planned move (budget 10,000)"),
    FOLLOWER("its node loses power (budget 30,000)"),
    LEADER("its node loses power while it leads Raft and the swarm (budget 60,000)");

    private final String description;

    Scenario(String description) {
      this.description = description;
    }
  }

  /** Returns the table of results. */
  static String measure(RealLab lab, int rounds, ProgressReporter log) {
    Map<Scenario, List<Double>> results = new EnumMap<>(Scenario.class);
    String addressTable;
    String address = RequestStream.deploy(lab);
    try (DatabaseStack databases = DatabaseStack.deploy(lab)) {
      DatabaseFailoverBench bench = new DatabaseFailoverBench(lab, databases, log);
      for (int round = 0; round < rounds; round++) {
        for (Scenario scenario : Scenario.values()) {
          double milliseconds = bench.downtime(scenario).toMillis();
          log.report(String.format(Locale.ROOT, "%s: %.0f ms", scenario.description, milliseconds));
          results.computeIfAbsent(scenario, _ -> new ArrayList<>()).add(milliseconds);
        }
      }
      addressTable = bench.measureAddress(address, rounds);
    }
    return addressTable
        + ResultTables.table(
            "Milliseconds in which PostgreSQL on a block volume does not commit",
            results.entrySet().stream()
                .map(result -> new Timings(result.getKey().description, result.getValue()))
                .toList());
  }

  /** Has its own power cuts, because the address is often not on the database's node. */
  private String measureAddress(String address, int rounds) {
    List<Double> connected = new ArrayList<>();
    List<Double> answered = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      ClusterHealthCheck.await(lab, TIMEOUT);
      new BlockStoreProbe(lab).awaitHealed();
      awaitAnswer(address);
      RealNode holder =
          lab.nodes().stream()
              .filter(node -> !node.output("ip", "-o", "address", "show", "to", address).isEmpty())
              .findFirst()
              .orElseThrow();
      long start = System.nanoTime();
      lab.kill(List.of(holder.name()));
      Await.until(TIMEOUT, "the address to answer", () -> accepts(address));
      connected.add((System.nanoTime() - start) / 1e6);
      awaitAnswer(address);
      answered.add((System.nanoTime() - start) / 1e6);
      log.report(
          "the floating address has left %s: %.0f ms".formatted(holder, connected.getLast()));
      lab.boot(holder.name(), BrickDiskState.ATTACHED);
    }
    return ResultTables.table(
            "Milliseconds after the node with the floating address loses power",
            List.of(
                new Timings("the address accepts a connection", connected),
                new Timings("an app with two replicas answers", answered)))
        + "\n";
  }

  private static void awaitAnswer(String address) {
    Await.until(
        TIMEOUT, "the app to answer", () -> RequestStream.request(address, "web", "/").ok());
  }

  private static boolean accepts(String address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), 443), 300);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private Duration downtime(Scenario scenario) {
    ClusterHealthCheck.await(lab, TIMEOUT);
    if (scenario != Scenario.DRAIN) {
      arrangeLeaders(scenario == Scenario.LEADER);
    }
    new BlockStoreProbe(lab).awaitHealed();
    Writer writer = databases.awaitCommit(DatabaseStack.Database.POSTGRES);
    RealNode holder = databases.node(writer);
    if (scenario == Scenario.DRAIN) {
      LabStack.pcctl(lab, "node drain " + holder + " --yes --no-wait");
      Duration downtime = databases.awaitMove(writer);
      LabStack.pcctl(lab, "node activate " + holder + " --yes");
      return downtime;
    }
    lab.kill(List.of(holder.name()));
    Duration downtime = databases.awaitMove(writer);
    lab.boot(holder.name(), BrickDiskState.ATTACHED);
    return downtime;
  }

  /** Restarts leaders until the holder has both roles or neither. Elections are random. */
  private void arrangeLeaders(boolean holderLeads) {
    for (int election = 0; election < MAX_ELECTIONS; election++) {
      String holder = databases.awaitCommit(DatabaseStack.Database.POSTGRES).address();
      Predicate<RealNode> misplaced = leader -> leader.address().equals(holder) != holderLeads;
      Optional<RealNode> swarm = leader(DatabaseFailoverBench::leadsSwarm);
      Optional<RealNode> raft = leader(DatabaseFailoverBench::leadsRaft);
      if (swarm.filter(misplaced.negate()).isPresent()
          && raft.filter(misplaced.negate()).isPresent()) {
        return;
      }
      swarm.filter(misplaced).ifPresent(node -> restart(node, "docker"));
      raft.filter(misplaced).ifPresent(node -> restart(node, "personal-containers-manager"));
      ClusterHealthCheck.await(lab, TIMEOUT);
    }
    throw new LabException("the leaders are on the wrong nodes after " + MAX_ELECTIONS + " tries");
  }

  private void restart(RealNode node, String unit) {
    log.report("Restarting " + unit + " on " + node + " to get another leader.");
    node.outputWithin(TIMEOUT, "systemctl", "restart", unit);
  }

  private Optional<RealNode> leader(Predicate<RealNode> leads) {
    return LabStack.runningNodes(lab).stream().filter(leads).findFirst();
  }

  private static boolean leadsSwarm(RealNode node) {
    return node.run("docker", "node", "inspect", "self", "-f", "{{.ManagerStatus.Leader}}")
        .text()
        .equals("true");
  }

  private static boolean leadsRaft(RealNode node) {
    return DaemonSocket.MANAGER
        .get(node, "/v1/cluster", JsonCodec.of(ClusterInfo.class))
        .flatMap(ClusterInfo::leader)
        .equals(Optional.of(node.name()));
  }
}
