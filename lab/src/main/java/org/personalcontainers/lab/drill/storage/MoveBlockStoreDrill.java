package org.personalcontainers.lab.drill.storage;

import java.util.List;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;

/** Moves the bricks of the block store to another disk while two databases commit. */
public final class MoveBlockStoreDrill implements Drill {
  private static final String CLIENT_ERRORS =
      """
      grep -E '^signal received|^/.*[.]so|has not responded| W .fuse-' \
      /var/log/glusterfs/*-clients-*_"$1".log | head -n 60
      """;

  @Override
  public String name() {
    return "move-block-store";
  }

  @Override
  public String description() {
    return "move the bricks under two running databases; no commit may be lost";
  }

  @Override
  public void run(DrillContext context) {
    try (DatabaseStack databases =
        DatabaseStack.deploy(context.lab(), DatabaseStack.SMALL_MIB, DatabaseStack.Load.LIGHT)) {
      List<Writer> writers = databases.awaitCommits();
      String volumes = "docker: {}, blocks: {bricks: " + MoveBrickDrill.TARGET + "}";
      MoveBrickDrill.change(context, context.node("pi1"), volumes, 0);
      context.log(
          "longest pause of PostgreSQL: " + databases.takeLongestStall().toSeconds() + " s");
      context.log(databases.verify());
      databases.verifyUninterrupted(
          writers.stream().filter(writer -> !crashedInTls(context, databases, writer)).toList());

      List<BlockStoreProbe.Copy> copies =
          new BlockStoreProbe(context.lab()).copies(DatabaseStack.Database.POSTGRES.volume());
      context.check(
          copies.stream().allMatch(copy -> copy.path().startsWith(MoveBrickDrill.TARGET)),
          "the bricks were not moved: " + copies);
      DatabaseFailoverDrill.verifyCopies(context, databases);
      databases.stack().remove();
    }
    context.awaitHealthy(System.nanoTime(), "bricks moved");
  }

  /**
   * GlusterFS 11.1 can free the TLS state of an old connection while it still reads from it. This
   * is the only accepted cause of a restart. See docs/reference/limits.md.
   */
  private static boolean crashedInTls(
      DrillContext context, DatabaseStack databases, Writer writer) {
    String errors =
        databases.node(writer).output("sh", "-c", CLIENT_ERRORS, "sh", writer.database());
    context.log("errors of the Gluster client of " + writer.database() + ":\n" + errors.strip());
    return errors.contains("signal received") && errors.contains("/libssl.so");
  }
}
