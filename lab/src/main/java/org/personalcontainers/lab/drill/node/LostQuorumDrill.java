package org.personalcontainers.lab.drill.node;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.VolumeBricks;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Loses two of three nodes, recovers on the survivor and grows the cluster again. The lost nodes
 * return with their own quorum, and are admitted again.
 *
 * @param withNewNodes whether the cluster grows with two new nodes, or with the lost ones
 */
public record LostQuorumDrill(boolean withNewNodes) implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration GROWTH_TIMEOUT = Duration.ofMinutes(8);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final String SURVIVOR = "pi2";
  private static final List<NodeName> LOST = List.of(new NodeName("pi1"), new NodeName("pi3"));
  private static final String STALE_FILE = "/opt/docker/written-by-old-nodes";

  /** Every task keeps updating a file on the volume. */
  private static final String STACK =
      """
      services:
        clock:
          image: %s
          entrypoint: [sh, -c, "trap 'exit 0' TERM; while :; do date > /data/clock; sleep 2; done"]
          user: root
          volumes: [/opt/docker/services:/data]
          deploy: {replicas: 3}
      """
          .formatted(LabIngress.PODINFO);

  private static final String RESET =
      """
      systemctl stop personal-containers-agent personal-containers-manager
      rm -r /var/lib/personal-containers
      systemctl start personal-containers-agent
      """;

  private static final String REPORT =
      """
      for command in "cluster status" "cluster plan" "operation ls"; do
        echo "$ pcctl $command"; timeout 15 pcctl $command 2>&1
      done
      """;

  @Override
  public String name() {
    return withNewNodes ? "lost-quorum" : "readmit-lost";
  }

  @Override
  public String description() {
    return withNewNodes
        ? "lose two of three nodes, recover and grow again; the old nodes must do no harm"
        : "lose two of three nodes, recover and admit both again; they must get new bricks";
  }

  @Override
  public void run(DrillContext context) {
    RealNode survivor = context.node(SURVIVOR);
    new LabIngress(context.lab()).loadApp(context::log);
    survivor.outputWithin(
        TIMEOUT,
        "sh",
        "-c",
        "printf %s \"$1\" > /run/drill.yml && pcctl stack deploy /run/drill.yml --yes",
        "sh",
        STACK);
    try (ChecksumWriter writer = ChecksumWriter.start(survivor).slowly()) {
      Phases phases = new Phases(context, survivor, writer);
      phases.recover();
      if (withNewNodes) {
        phases.grow();
      }
      phases.returnOldNodes();
      phases.readmit(context.node("pi1"));
      if (!withNewNodes) {
        phases.readmit(context.node("pi3"));
        phases.awaitBricks("pi1", "pi2", "pi3");
      }
    }
  }

  private record Phases(DrillContext context, RealNode survivor, ChecksumWriter writer) {
    void recover() {
      String swarm = swarmId();
      context.lab().kill(LOST);
      long startNanos = System.nanoTime();
      await("a diagnosis", () -> survivor.run("pcctl", "cluster", "recover", "--dry-run").ok());
      log("diagnosed", startNanos);

      startNanos = System.nanoTime();
      CommandResult result = survivor.runWithin(TIMEOUT, "pcctl", "cluster", "recover", "--yes");
      context.log((result.out() + result.err()).strip().indent(4).stripTrailing());
      context.check(result.ok(), "the recovery failed");
      context.check(result.err().contains("may be stale"), "no warning about a stale copy");
      log("recovered", startNanos);
      context.check(swarmId().equals(swarm), "the swarm has another ID");
      context.check(bricks().list().size() == 1, "the volume has bricks " + bricks().list());
      writer.awaitWrites();
      context.log(writer.verify(survivor));
      survivor.shell("rm /opt/docker/services/clock");
      await(
          "three tasks that write to the volume",
          () ->
              survivor
                  .run(
                      "sh",
                      "-c",
                      "test -f /opt/docker/services/clock && docker service ls | grep -q ' 3/3 '")
                  .ok());
      log("service running", startNanos);
    }

    void grow() {
      context.lab().addNodes(2).forEach(this::writeJoinFile);
      awaitBricks("pi2", "pi4", "pi5");
    }

    void returnOldNodes() {
      List<String> before = bricks().list();
      long startNanos = System.nanoTime();
      context.boot(LOST);
      RealNode old = context.node("pi1");
      await(
          "the old nodes to write to their own volume",
          () ->
              old.run(
                      "timeout",
                      "10",
                      "sh",
                      "-c",
                      "mountpoint -q /opt/docker && echo old > $1 && echo old > /opt/docker/$2/file-0",
                      "sh",
                      STALE_FILE,
                      writer.directory())
                  .ok());
      await(
          "the old nodes to elect a swarm leader",
          () -> old.run("timeout", "10", "docker", "node", "ls").ok());
      log("the old nodes have their own quorum", startNanos);
      old.run("gluster", "volume", "heal", "docker", "full");

      writer.awaitWrites();
      context.check(bricks().list().equals(before), "the bricks changed to " + bricks().list());
      String members = survivor.shell("docker node ls; gluster pool list");
      context.check(
          LOST.stream().noneMatch(node -> members.contains(node.value())),
          "a lost node is a member: " + members);
      verifyData();
    }

    void readmit(RealNode old) {
      long startNanos = System.nanoTime();
      String oldBrick = old.shell("ls -d /gluster/volumes/docker/brick.*[0-9]").strip();
      writeJoinFile(old);
      old.shell(RESET);
      await("the approval of the reset", () -> approval().isPresent());
      ApprovalList.Approval approval = approval().orElseThrow();
      context.log("  approval: " + approval.text());
      context.check(
          !survivor.shell("nft list table inet personal_containers").contains(old.address()),
          "the firewall allows " + old + " before its reset");
      survivor.outputWithin(TIMEOUT, "pcctl", "cluster", "approve", approval.id().value(), "--yes");
      await(
          old + " to join the swarm and mount the volume",
          () ->
              survivor.run("docker", "node", "inspect", old.name().value()).ok()
                  && old.run("timeout", "5", "test", "-d", "/opt/docker/" + writer.directory())
                      .ok());
      log(old + " admitted again", startNanos);
      context.log(writer.verify(old));

      context.check(!bricks().list().contains(old + ":" + oldBrick), "the old brick is in use");
      old.output("test", "-f", STALE_FILE.replace("/opt/docker", oldBrick));
      verifyData();
    }

    private Optional<ApprovalList.Approval> approval() {
      return read(ApprovalList.class, "cluster", "approvals").approvals().stream()
          .filter(approval -> approval.state() == ApprovalList.State.PENDING)
          .findFirst();
    }

    void awaitBricks(String... nodes) {
      long startNanos = System.nanoTime();
      try {
        await("the operation that adds the bricks to start", () -> growth().isPresent());
        Await.until(
            GROWTH_TIMEOUT,
            POLL_INTERVAL,
            "verified bricks on " + List.of(nodes),
            () -> growth().filter(item -> item.state() == Operation.State.SUCCEEDED).isPresent());
      } catch (LabException e) {
        throw new LabException(
            e.getMessage() + "\n" + survivor.runWithin(TIMEOUT, "sh", "-c", REPORT).out(), e);
      }
      List<String> bricks = bricks().list();
      context.check(
          bricks.stream()
              .map(brick -> brick.split(":", 2)[0])
              .sorted()
              .toList()
              .equals(List.of(nodes)),
          "the volume has bricks " + bricks);
      log("three verified bricks", startNanos);
      writer.awaitWrites();
      bricks().verify(writer);
      verifyData();
    }

    /** Returns the operation that changes the volume. Throws if any operation has failed. */
    private Optional<OperationList.Item> growth() {
      List<OperationList.Item> operations =
          read(OperationList.class, "operation", "ls").operations();
      context.check(
          operations.stream().noneMatch(item -> item.state() == Operation.State.FAILED),
          "an operation failed");
      return operations.stream().filter(item -> item.volume().isPresent()).findFirst();
    }

    private void verifyData() {
      context.check(
          !survivor.run("test", "-e", STALE_FILE).ok(),
          "a write of the old nodes reached the volume");
      context.log(writer.verify(survivor));
    }

    private <T> T read(Class<T> type, String group, String command) {
      String json = survivor.output("pcctl", group, command, "--output", "json");
      return JsonCodec.of(type).read(json.getBytes(StandardCharsets.UTF_8));
    }

    private void writeJoinFile(RealNode node) {
      String text =
          survivor
              .output("cat", "/etc/personal-containers/join.yml")
              .replaceFirst("managers: .*", "managers: [" + survivor.address() + "]");
      node.output(
          "sh",
          "-c",
          "mkdir -p /etc/personal-containers && umask 077 && echo \"$1\" > /etc/personal-containers/join.yml",
          "sh",
          text);
    }

    private String swarmId() {
      return survivor.output("docker", "info", "--format", "{{.Swarm.Cluster.ID}}");
    }

    private VolumeBricks bricks() {
      return new VolumeBricks(context, survivor);
    }

    private void await(String description, BooleanSupplier condition) {
      Await.until(TIMEOUT, POLL_INTERVAL, description, condition);
    }

    private void log(String event, long startNanos) {
      context.log("  %s after %.1f s".formatted(event, DrillContext.secondsSince(startNanos)));
    }
  }
}
