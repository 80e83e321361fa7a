package org.personalcontainers.lab.drill.health;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.SplitBrainInjector;
import org.personalcontainers.lab.drill.storage.StorageTlsDrill;
import org.personalcontainers.lab.real.RealNode;

/** The faults of the volume "docker". The repairs are those of the troubleshooting guide. */
final class StorageFaults {
  static final List<HealthFault> ALL =
      List.of(
          new SplitBrain(),
          new EmptiedBrick("brick-emptied", "./* .glusterfs", ".glusterfs directory"),
          new EmptiedBrick("brick-files-deleted", "./*", "\"/health-drill\""));

  private static final EventSubject VOLUME = EventSubject.Kind.VOLUME.named("docker");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private StorageFaults() {}

  /** Returns the bricks in Gluster's order, each as {@code NODE:PATH}. */
  private static List<String> bricks(DrillContext context) {
    return context
        .anyRunningNode()
        .shell("gluster volume info docker | sed -n 's/^Brick[0-9]*: //p'")
        .lines()
        .toList();
  }

  private static RealNode node(DrillContext context, String brick) {
    return context.node(brick.substring(0, brick.indexOf(':')));
  }

  private static String path(String brick) {
    return brick.substring(brick.indexOf(':') + 1);
  }

  private static final class SplitBrain implements HealthFault {
    private static final String FILE = "/config/health-drill.txt";

    @Override
    public String name() {
      return "split-brain";
    }

    @Override
    public Expectation inject(DrillContext context) {
      List<RealNode> nodes = bricks(context).stream().map(brick -> node(context, brick)).toList();
      // A brick whose disk was full refuses writes until Gluster checks the free space again.
      context.await(
          Duration.ofMinutes(1),
          "the file to be on every brick",
          () -> {
            context
                .anyRunningNode()
                .shell("echo original > /opt/docker" + FILE + " && sync -f /opt/docker");
            return nodes.stream()
                .allMatch(node -> SplitBrainInjector.hasContentOnBrick(node, FILE));
          });
      SplitBrainInjector.inject(nodes, "hostname >> .%1$s; diverge .%1$s $DATA".formatted(FILE));
      return new Expectation(
          FindingCode.VOLUME_SPLIT_BRAIN, VOLUME, context.anyRunningNode(), FILE);
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      String source = node(context, bricks(context).getFirst()).name().value();
      RealNode node = context.anyRunningNode();
      node.output("pcctl", "volume", "resolve", "docker", FILE, "--keep", source, "--yes");
      context.check(
          node.output("cat", "/opt/docker" + FILE).contains(source),
          "the copy of the chosen brick was not kept");
      node.output("rm", "/opt/docker" + FILE);
    }
  }

  /**
   * Deletes files directly in a brick directory.
   *
   * @param deleted the arguments of {@code rm} in the brick directory
   */
  private record EmptiedBrick(String name, String deleted, String phrase) implements HealthFault {
    private static final String FILE = "/health-drill/file";

    @Override
    public void prepare(DrillContext context) {
      context
          .anyRunningNode()
          .shell("mkdir -p /opt/docker/health-drill && echo kept > /opt/docker" + FILE);
    }

    @Override
    public Expectation inject(DrillContext context) {
      String brick = bricks(context).getLast();
      node(context, brick).shell("cd " + path(brick) + " && rm -rf " + deleted);
      return new Expectation(
          FindingCode.BRICK_EMPTIED, VOLUME, context.anyRunningNode(), brick, phrase);
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      String brick = bricks(context).getLast();
      RealNode node = node(context, brick);
      long before = StorageTlsDrill.lastSucceeded(node);

      context.await(TIMEOUT, "an approval for the replacement", () -> approve(node));
      context.await(
          TIMEOUT,
          "the new brick to be refilled",
          () -> node.run("grep", "kept", path(bricks(context).getLast()) + FILE).exitCode() == 0);
      context.await(
          TIMEOUT,
          "the new brick to be verified",
          () -> StorageTlsDrill.lastSucceeded(node) > before);
      node.shell("rm -r " + path(brick) + " /opt/docker/health-drill");
      context.check(
          finding.stream().allMatch(found -> found.remedy().contains("pcctl cluster approvals")),
          "the remedy does not mention the approval");
    }

    private static boolean approve(RealNode node) {
      String json = node.output("pcctl", "cluster", "approvals", "--output", "json");
      List<ApprovalList.Approval> approvals =
          JsonCodec.of(ApprovalList.class).read(json.getBytes(StandardCharsets.UTF_8)).approvals();
      approvals.forEach(
          approval -> node.output("pcctl", "cluster", "approve", approval.id().value(), "--yes"));
      return !approvals.isEmpty();
    }
  }
}
