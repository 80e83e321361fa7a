package org.personalcontainers.lab.drill.storage;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.drill.harness.VolumeBricks;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Replaces a dead brick node with a node of another name. The dead machine is then reinstalled and
 * takes the place of a running node, whose manager is the leader.
 */
public final class ReplaceNodeDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** A background poll can still overlap with the detach; see docs/reference/limits.md. */
  private static final Duration GLUSTER_LOCK_EXPIRY = Duration.ofMinutes(3);

  private static final String MANAGER = "personal-containers-manager";
  private static final NodeName DEAD = new NodeName("pi3");

  @Override
  public String name() {
    return "replace-node";
  }

  @Override
  public String description() {
    return "replace a dead and a running node under other names; no write may be lost";
  }

  @Override
  public void run(DrillContext context) {
    context.ensureFourthNode();
    RealNode node = context.node("pi1");
    ChecksumWriter earlier = replaceDeadNode(context);
    try (ChecksumWriter writer = ChecksumWriter.start(context.node("pi3")).slowly()) {
      CommandResult removal = node.run("pcctl", "node", "rm", "pi4", "--dry-run");
      context.check(
          !removal.ok() && removal.err().contains("pcctl node replace pi4 --with"),
          "`node rm` of a brick node did not suggest `node replace`: " + removal.err());
      makeLeader(context, context.node("pi4"));
      replace(context, writer, "pi4", "pi3");
      context.log(earlier.verify(context.node("pi3")));
    }
    reinstall(context, new NodeName("pi4"));
  }

  /**
   * The new node gets every shard of two block volumes that are being written. The writer of small
   * files stops early, because the next replacement must copy them all.
   */
  private static ChecksumWriter replaceDeadNode(DrillContext context) {
    RealNode node = context.node("pi1");
    try (DatabaseStack databases =
            DatabaseStack.deploy(context.lab(), DatabaseStack.SMALL_MIB, DatabaseStack.Load.LIGHT);
        ChecksumWriter writer = ChecksumWriter.start(context.node("pi2")).slowly()) {
      context.lab().kill(List.of(DEAD));
      writer.awaitWrites();
      context.await(
          TIMEOUT,
          "a leader",
          () -> node.run("pcctl", "node", "replace", "pi3", "--with", "pi4", "--dry-run").ok());
      replace(context, writer, "pi3", "pi4");
      writer.stop();
      reinstall(context, DEAD);
      DatabaseFailoverDrill.verifyCopies(context, databases);
      databases.stack().remove();
      return writer;
    }
  }

  /**
   * Freezes other leaders until this node's manager wins an election. A restarted leader would win
   * again, because its first election timeout is shorter.
   */
  private static void makeLeader(DrillContext context, RealNode node) {
    ManagerProbe managers = new ManagerProbe(context);
    context.check(managers.hasManager(node), node + " has no manager");
    context.await(
        TIMEOUT,
        node + " to become the leader",
        () -> {
          RealNode leader = managers.leader();
          if (leader.name().equals(node.name())) {
            return true;
          }
          leader.output("systemctl", "kill", "--signal=STOP", MANAGER);
          context.await(
              TIMEOUT,
              "another leader than " + leader,
              () ->
                  ManagerProbe.reportedLeader(node)
                      .filter(name -> !name.equals(leader.name()))
                      .isPresent());
          leader.output("systemctl", "kill", "--signal=CONT", MANAGER);
          return false;
        });
    context.awaitHealthy(System.nanoTime(), node + " is the leader");
  }

  private static void replace(
      DrillContext context, ChecksumWriter writer, String old, String next) {
    RealNode node = context.node("pi1");
    long startNanos = System.nanoTime();
    CommandResult result =
        node.runWithin(
            TIMEOUT.plus(GLUSTER_LOCK_EXPIRY),
            "pcctl",
            "node",
            "replace",
            old,
            "--with",
            next,
            "--yes");
    context.log((result.out() + result.err()).strip());
    context.check(result.ok(), "`node replace` failed with exit code " + result.exitCode());
    context.log(
        "%s replaced with %s after %.1f s"
            .formatted(old, next, DrillContext.secondsSince(startNanos)));
    // The access lists are updated after the removal, for each of the two volumes in turn.
    context.await(
        Duration.ofMinutes(1),
        "Gluster and cluster.yml to list " + next + " instead of " + old,
        () -> {
          String state = node.shell("gluster pool list; gluster volume info; pcctl cluster show");
          return !state.contains(old) && state.contains(": " + next + ":/");
        });
    writer.awaitWrites();
    new VolumeBricks(context, node).verify(writer);
    context.log(writer.verify(context.node(next)));
  }

  private static void reinstall(DrillContext context, NodeName name) {
    long startNanos = System.nanoTime();
    context.lab().wipe(name);
    if (!context.node(name.value()).isRunning()) {
      context.boot(name);
    }
    new LabBootstrapper(context.lab()).writeJoinFiles();
    context.awaitHealthy(startNanos, name + " joined as a new node");
  }
}
