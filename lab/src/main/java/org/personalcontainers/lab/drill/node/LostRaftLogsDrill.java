package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Deletes the Raft logs of all managers, and later corrupts them. Each time, {@code pcctl cluster
 * recover} must restore the cluster state without affecting containers or volumes.
 */
public final class LostRaftLogsDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofSeconds(75);
  private static final String MANAGER = "personal-containers-manager";
  private static final String RAFT = "/var/lib/personal-containers/manager/raft";
  private static final String REMEDY = "pcctl cluster recover";
  private static final String DELETE = "rm -r log snapshots";
  private static final String CORRUPT =
      """
      log=$(ls -v log/log-*.log | head -n 1)
      used=$(tr -d '\\0' < "$log" | wc -c)
      dd if=/dev/urandom of="$log" bs=1 count=64 seek=$((used / 2)) conv=notrunc
      """;
  private static final String IDENTITIES =
      """
      docker ps -q --no-trunc
      docker info --format '{{.Swarm.Cluster.ID}} {{.Swarm.NodeID}} {{.Swarm.ControlAvailable}}'
      gluster volume info | grep -E '^(Volume ID|Brick)'
      pgrep -x glusterfsd
      """;

  @Override
  public String name() {
    return "lost-raft-logs";
  }

  @Override
  public String description() {
    return "delete, then corrupt the Raft logs of all managers, and rebuild the store from the export";
  }

  @Override
  public void run(DrillContext context) {
    RealNode first = context.node("pi1");
    first.shell(KillProcessesDrill.READER);
    try (ChecksumWriter writer = ChecksumWriter.start(context.node("pi2"))) {
      loseAndRecover(context, "deleted", DELETE);
      loseAndRecover(context, "corrupted", CORRUPT);
      writer.awaitWrites();
      context.log("  " + writer.verify(first));
    }
    first.output("docker", "service", "rm", "reader");
  }

  private static void loseAndRecover(DrillContext context, String fault, String script) {
    RealNode first = context.node("pi1");
    first.shell("pcctl secret set " + fault + " --random --yes");
    first.output("pcctl", "node", "label", "pi1", "logs=" + fault, "--yes");
    context.await(
        TIMEOUT,
        "all managers to export the label",
        () ->
            context.nodes().stream()
                .allMatch(
                    node -> node.run("grep", "-q", fault, RAFT + "/export/cluster.json").ok()));
    List<String> before = identities(context);
    context
        .nodes()
        .forEach(node -> node.output("systemctl", "mask", "--runtime", "--now", MANAGER));
    context.nodes().forEach(node -> node.shell("cd " + RAFT + " || exit\n" + script));
    context
        .nodes()
        .forEach(node ->
            node.shell(
                "systemctl unmask --runtime %1$s && systemctl start --no-block %1$s"
                    .formatted(MANAGER)));
    context.nodes().forEach(node -> node.output("systemctl", "start", MANAGER));
    awaitRemedy(context, first);

    long startNanos = System.nanoTime();
    RealNode source = findSource(context);
    CommandResult recovered = source.run("pcctl", "cluster", "recover", "--yes");
    context.log((recovered.text() + recovered.err()).indent(4).stripTrailing());
    context.check(recovered.ok(), "pcctl cluster recover failed on " + source);
    context.awaitHealthy(TIMEOUT, startNanos, "all Raft logs " + fault + " and recovered");
    for (RealNode node : context.nodes()) {
      context.check(node.output("pcctl", "secret", "ls").contains(fault), "a secret was lost");
      context.check(node.output("pcctl", "cluster", "show").contains(fault), "a label was lost");
    }
    context.check(
        identities(context).equals(before), "a container, the swarm or a brick has changed");
  }

  private static void awaitRemedy(DrillContext context, RealNode node) {
    context.await(
        TIMEOUT,
        "the status to suggest a recovery",
        () -> pcctl(node, "cluster status").contains(REMEDY));
    String status = pcctl(node, "cluster status");
    context.log(status.indent(4).stripTrailing());
    if (status.contains("has no cluster state")) {
      String bootstrap = pcctl(node, "cluster bootstrap --dry-run");
      context.check(bootstrap.contains(REMEDY), "bootstrap suggests no recovery: " + bootstrap);
    }
  }

  private static String pcctl(RealNode node, String arguments) {
    return node.run("sh", "-c", "PCCTL_NO_RETRY=1 pcctl " + arguments + " 2>&1").text();
  }

  /** Only a manager with the newest export accepts the command. */
  private static RealNode findSource(DrillContext context) {
    return context.nodes().stream()
        .filter(node -> {
          CommandResult diagnosis = node.run("pcctl", "cluster", "recover", "--dry-run");
          if (!diagnosis.ok()) {
            context.log("  " + node + ": " + diagnosis.err().strip());
          }
          return diagnosis.ok();
        })
        .findFirst()
        .orElseThrow(() -> new LabException("no manager offers a recovery"));
  }

  private static List<String> identities(DrillContext context) {
    return context.nodes().stream().map(node -> node.output("sh", "-c", IDENTITIES)).toList();
  }
}
