package org.personalcontainers.lab.drill.node;

import java.util.List;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.NodeReplacement;
import org.personalcontainers.lab.real.RealNode;

/**
 * Replaces a node's system disk and keeps its brick disk. The existing brick must be found and
 * reused, not replaced with an empty one.
 */
public final class NewSystemDiskDrill implements Drill {
  private static final NodeName NODE = new NodeName("pi2");
  private static final String FILE = "/opt/docker/services/new-system-disk";

  /** Lists the bricks and their markers. A recreated one has a different inode. */
  private static final String LIST_BRICKS = "ls -di /gluster/volumes/docker/brick.*";

  @Override
  public String name() {
    return "new-system-disk";
  }

  @Override
  public String description() {
    return "replace only a node's system disk; the existing brick must be reused";
  }

  @Override
  public void run(DrillContext context) {
    RealNode pi1 = context.node("pi1");
    RealNode node = context.node(NODE.value());
    write(pi1, "before");
    String bricks = node.shell(LIST_BRICKS);
    context.lab().replaceSystemDisk(NODE);
    NodeReplacement replacement = new NodeReplacement(context, pi1, NODE);
    replacement.requestJoin();
    write(pi1, "meanwhile");
    CounterWriter writer = CounterWriter.ofFiles(pi1);
    List<ApprovalList.Approval> approvals;
    try {
      approvals = replacement.replace();
    } finally {
      writer.stop();
    }
    context.check(writer.errors().isEmpty(), "writes on a healthy node failed: " + writer.errors());
    context.log(writer.assertNoneLost());
    context.log(
        "  approvals requested: " + approvals.stream().map(ApprovalList.Approval::text).toList());
    context.check(
        approvals.stream()
            .noneMatch(approval -> approval.subject().kind() == PlanSubject.Kind.VOLUME),
        "the cluster asked to replace the existing brick");
    String now = node.shell(LIST_BRICKS);
    context.check(now.equals(bricks), "the bricks changed; now:\n" + now + "\nbefore:\n" + bricks);
    String content =
        node.shell("cat /gluster/volumes/docker/brick.*/services/new-system-disk").strip();
    context.check(content.equals("meanwhile"), "the brick is not up to date: " + content);
  }

  private static void write(RealNode node, String text) {
    node.shell("echo " + text + " > " + FILE + " && sync -f " + FILE);
  }
}
