package org.personalcontainers.lab.drill.storage;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.VolumeBricks;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Moves all bricks to another disk, turns one into an arbiter, and then into a full replica again.
 * A client writes throughout.
 */
public final class MoveBrickDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(9);

  /** The lab mounts the brick disk at /gluster, so this directory is on the other disk. */
  static final String TARGET = "/srv/bricks";

  /**
   * Holds back the volfile with the first new brick from the mount, while it overwrites a file in
   * place. If the brick misses a write, the comparison of the checksums fails the move.
   */
  private static final String DELAY_VOLFILE =
      """
      set -e
      head -c 4096 /dev/zero > /opt/docker/overwritten
      pid=$(pgrep -f '^[^ ]*glusterfs .* /opt/docker$')
      port=$(ss -tnpH dport = :24007 | awk "/pid=$pid,/"' {sub(".*:", "", $4); print $4; exit}')
      nft "table inet delay { chain input { type filter hook input priority -10;
        tcp sport 24007 tcp dport $port tcp flags & psh != 0 drop; }; }"
      trap 'nft delete table inet delay' EXIT
      until grep -q ^count=4 /var/lib/glusterd/vols/docker/info; do sleep 0.2; done
      for offset in $(seq 40); do
        printf x | dd of=/opt/docker/overwritten bs=1 seek="$offset" conv=notrunc,fsync status=none
        sleep 0.25
      done
      """;

  /**
   * After each restart, the mount tries its next server. It must reach one, or it never learns of
   * the new bricks.
   */
  private static final String RESTART_GLUSTERD =
      """
      pid=$(pgrep -f '^[^ ]*glusterfs .* /opt/docker$')
      until ss -tnpH state established dport = :24007 not dst "$1" not dst 127.0.0.0/8 | grep -q "pid=$pid,"; do
        systemctl reset-failed glusterd
        systemctl restart glusterd
        timeout 30 sh -c "until ss -tnpH state established dport = :24007 | grep -q pid=$pid,; do sleep 0.2; done" ||
          { echo 'the mount has lost its connection to glusterd' >&2; exit 1; }
      done
      """;

  @Override
  public String name() {
    return "move-brick";
  }

  @Override
  public String description() {
    return "move the bricks to another disk and change the arbiter; no write may be lost";
  }

  @Override
  public void run(DrillContext context) {
    RealNode node = context.node("pi1");
    VolumeBricks bricks = new VolumeBricks(context, node);
    try (ChecksumWriter writer = ChecksumWriter.start(context.node("pi2")).slowly()) {
      node.outputWithin(TIMEOUT, "sh", "-c", RESTART_GLUSTERD, "sh", node.address());
      context.awaitHealthy(System.nanoTime(), "glusterd restarted");
      refusesSmallDisk(context, node);

      List<String> before = bricks.list();
      CompletableFuture<String> delay =
          CompletableFuture.supplyAsync(
              () -> context.node("pi2").outputWithin(TIMEOUT, "sh", "-c", DELAY_VOLFILE),
              Thread::startVirtualThread);
      change(context, node, docker("bricks: " + TARGET), 0);
      delay.join();
      String written = node.shell("tr -cd x < /opt/docker/overwritten").strip();
      context.check(written.length() == 40, written.length() + " of 40 overwrites were kept");
      context.check(
          bricks.list().stream().filter(b -> b.contains(":" + TARGET)).count() == 3,
          "the bricks were not moved: " + bricks.list());
      String result = node.output("pcctl", "operation", "ls", "--output", "json");
      for (String old : before) {
        String[] parts = old.split(":", 2);
        context
            .node(parts[0])
            .output("test", "-f", parts[1] + "/" + writer.directory() + "/file-0");
        context.check(result.contains(old), "the result does not mention " + old + ": " + result);
      }
      bricks.verify(writer);

      String last = bricks.list().getLast().split(":", 2)[0];
      change(context, node, docker("bricks: " + TARGET + ", replicas: 2, arbiter: " + last), 4);
      context.check(bricks.list().getLast().endsWith("(arbiter)"), "no arbiter: " + bricks.list());
      change(context, node, docker("bricks: " + TARGET + ", replicas: 3"), 0);
      context.check(
          bricks.list().stream().filter(b -> !b.endsWith("(arbiter)")).count() == 3,
          "the arbiter was not replaced: " + bricks.list());
      writer.awaitWrites();
      bricks.verify(writer);
      context.log(writer.verify(context.node(last)));
    }
    context.awaitHealthy(System.nanoTime(), "bricks changed");
  }

  private static void refusesSmallDisk(DrillContext context, RealNode node) {
    node.shell(
        "head -c 2M /dev/urandom > /opt/docker/large && mkdir -p /srv/small && mount -t tmpfs -o size=1m small /srv/small");
    CommandResult result = apply(node, docker("bricks: /srv/small"), "--dry-run");
    node.shell("umount /srv/small");
    context.check(
        !result.ok() && result.err().contains("not enough space"),
        "a disk that is too small was not refused: " + result.text() + result.err());
    context.log(result.err().strip());
  }

  private static String docker(String settings) {
    return "docker: {" + settings + "}";
  }

  /** The exit code 4 means that the change needs an approval. */
  static void change(DrillContext context, RealNode node, String volumes, int exitCode) {
    long startNanos = System.nanoTime();
    CommandResult result = apply(node, volumes, "--yes");
    context.log(result.text().strip());
    context.check(
        result.exitCode() == exitCode,
        "unexpected exit code " + result.exitCode() + ": " + result.err());
    if (exitCode != 0) {
      OperationList operations =
          JsonCodec.of(OperationList.class)
              .read(
                  node.output("pcctl", "operation", "ls", "--output", "json")
                      .getBytes(StandardCharsets.UTF_8));
      String id =
          operations.operations().stream()
              .filter(item -> item.state() == Operation.State.RUNNING)
              .findFirst()
              .orElseThrow()
              .id()
              .value();
      context.log(
          node.outputWithin(TIMEOUT, "pcctl", "operation", "show", id, "--watch", "--yes").strip());
    }
    context.log("%s: done after %.1f s".formatted(volumes, DrillContext.secondsSince(startNanos)));
  }

  private static CommandResult apply(RealNode node, String volumes, String option) {
    String yaml =
        node.output("pcctl", "cluster", "show", "--output", "yaml")
                .replaceAll("(?m)^storage:.*\n(?: .*\n)*", "")
            + "\nstorage: {volumes: {"
            + volumes
            + "}}\n";
    return node.runWithin(
        TIMEOUT,
        "sh",
        "-c",
        "printf '%s' \"$1\" | pcctl cluster apply --file - $2",
        "sh",
        yaml,
        option);
  }
}
