package org.personalcontainers.lab.drill.storage;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Deletes a second volume and reuses its name, while files are written to the first. One attempt
 * fails, one is canceled, and the last is interrupted by a power cut of the leader.
 */
public final class DeleteVolumeDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String MOUNT = "/srv/media";
  private static final int ANY_EXIT_CODE = -1;
  private static final String FIND = "/usr/local/sbin/find";

  /** Hangs instead of deleting files, until the next boot. */
  private static final String SLOW_FIND =
      """
      #!/bin/sh
      case "$*" in *-delete) [ ! -e /run/slow-delete ] || exec sleep 600 ;; esac
      exec /usr/bin/find "$@"
      """;

  @Override
  public String name() {
    return "delete-volume";
  }

  @Override
  public String description() {
    return "delete a volume, with a power cut half-way, and reuse its name";
  }

  @Override
  public void run(DrillContext context) {
    RealNode first = context.node("pi1");
    String original =
        first.output("pcctl", "cluster", "show", "--output", "yaml").replaceAll(" +#.*", "");
    String withMedia =
        original.replaceFirst(
            "\n  volumes:\n", "\n  volumes:\n    media: {mount: " + MOUNT + "}\n");
    try (ChecksumWriter writer = ChecksumWriter.start(first)) {
      apply(context, first, withMedia);
      first.shell("echo old > " + MOUNT + "/file");
      expect(context, first, "volume rm media --yes", 1, "it is in cluster.yml");
      expect(context, first, "volume rm other --yes", 2, "not found");
      apply(context, first, original);
      expect(context, first, "volume rm media --dry-run", 0, "pi3:/gluster/volumes/media/brick.");
      failsWhileInUse(context, first);
      deleteWithPowerCut(context, writer);
      for (RealNode node : context.nodes()) {
        String leftovers =
            node.shell(
                "find /gluster/volumes/media /srv /etc/systemd/system -path '*media*' -not -path /gluster/volumes/media");
        context.check(leftovers.isBlank(), node + " still has " + leftovers);
      }
      apply(context, first, withMedia);
      context.check(!first.run("test", "-e", MOUNT + "/file").ok(), "the new volume has old files");
      apply(context, first, original);
      expect(context, first, "volume rm media --yes", 0, "succeeded");
      expect(context, first, "events --subject operation", 0, "operation-succeeded");
      writer.stop();
      context.awaitHealthy(System.nanoTime(), "volume deleted");
      context.nodes().forEach(node -> context.log(writer.verify(node)));
    }
  }

  private static void failsWhileInUse(DrillContext context, RealNode node) {
    node.output(
        "systemd-run", "--unit=volume-user", "--working-directory=" + MOUNT, "sleep", "600");
    expect(context, node, "volume rm media --yes", 1, "target is busy");
    expect(context, node, "cluster status", ANY_EXIT_CODE, "OPERATION_FAILED");
    node.output("systemctl", "stop", "volume-user");
    context.check(node.shell("cat " + MOUNT + "/file").contains("old"), "the file was deleted");
  }

  private static void deleteWithPowerCut(DrillContext context, ChecksumWriter writer) {
    RealNode leader = context.node(status(context.anyRunningNode()).leader().orElseThrow().value());
    RealNode other =
        context.nodes().stream()
            .filter(node -> !node.name().equals(leader.name()))
            .findFirst()
            .orElseThrow();
    writer.moveTo(other);
    context.await(
        TIMEOUT,
        "a node to be safe",
        () -> other.run("pcctl", "node", "safe", leader.name().value()).ok());
    leader.output(
        "sh",
        "-c",
        "printf %s \"$1\" > $0; chmod +x $0; touch /run/slow-delete; sync",
        FIND,
        SLOW_FIND);
    String canceled = startDeletion(context, other);
    expect(context, other, "operation cancel " + canceled + " --yes", 0, "Canceled");
    context.await(TIMEOUT, "the job to stop", () -> !leader.run("pgrep", "-fx", "sleep 600").ok());
    context.await(
        TIMEOUT,
        "the status to show the cancellation",
        () -> status(other).runningOperations().isEmpty());
    String id = startDeletion(context, other);
    expect(context, other, "cluster status", ANY_EXIT_CODE, "deleting the files");
    expect(context, other, "node safe " + leader.name(), 1, "operation " + id);
    context.lab().kill(List.of(leader.name()));
    context.await(
        TIMEOUT,
        "the Raft voters to be counted",
        () ->
            other
                .run("pcctl", "node", "safe", other.name().value())
                .out()
                .contains("only 1 of 3 Raft voters"));
    expect(context, other, "node safe " + other.name(), 1, "not safe");
    context.boot(leader.name());
    expect(context, other, "operation show " + id + " --watch", 0, "succeeded");
    context.node(leader.name().value()).output("rm", FIND);
    expect(context, other, "operation show " + id, 0, "Finished:");
    expect(context, other, "operation ls", 0, "Canceled");
  }

  /** Returns the ID of the operation once it is deleting files. The command is then interrupted. */
  private static String startDeletion(DrillContext context, RealNode node) {
    node.output(
        "systemd-run", "--collect", "--unit=volume-rm", "pcctl", "volume", "rm", "media", "--yes");
    List<String> deleting = new ArrayList<>();
    context.await(
        TIMEOUT,
        "the files to be deleted on two nodes",
        () -> deleting.addAll(deletingOnLastNode(node)));
    node.output("systemctl", "stop", "volume-rm");
    return deleting.getFirst();
  }

  private static List<String> deletingOnLastNode(RealNode node) {
    return status(node).runningOperations().stream()
        .filter(item ->
            item.progress().stream()
                .anyMatch(progress -> progress.done() == 2 && progress.total() == 3))
        .map(item -> item.id().value())
        .toList();
  }

  private static ClusterStatus status(RealNode node) {
    String json = node.run("pcctl", "cluster", "status", "--output", "json").out();
    return JsonCodec.of(ClusterStatus.class).read(json.getBytes(StandardCharsets.UTF_8));
  }

  private static void apply(DrillContext context, RealNode node, String yaml) {
    node.output("sh", "-c", "printf '%s\\n# %s\\n' \"$1\" \"$$\" > /run/cluster.yml", "sh", yaml);
    expect(context, node, "cluster apply --yes --file /run/cluster.yml", 0, "");
  }

  private static void expect(
      DrillContext context, RealNode node, String command, int exitCode, String text) {
    long start = System.nanoTime();
    CommandResult result = node.runWithin(TIMEOUT, ("pcctl " + command).split(" "));
    String output = (result.err() + result.out()).strip();
    context.log(
        "pcctl %s (%d s)\n%s"
            .formatted(command, Math.round(DrillContext.secondsSince(start)), output));
    context.check(
        (exitCode == ANY_EXIT_CODE || result.exitCode() == exitCode) && output.contains(text),
        "pcctl %s: expected exit code %d and \"%s\", but got %d"
            .formatted(command, exitCode, text, result.exitCode()));
  }
}
