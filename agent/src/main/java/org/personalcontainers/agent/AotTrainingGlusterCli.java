package org.personalcontainers.agent;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.gluster.host.GlusterCliAdapter;

/**
 * A stub gluster command for the AOT training run. It reports a pool with one peer and one volume.
 */
final class AotTrainingGlusterCli implements CommandRunner {
  private static final String SELF = "00000000-0000-4000-8000-000000000001";

  private static final String POOL =
      """
      <peerStatus><peer>
        <uuid>%s</uuid><hostname>localhost</hostname><connected>1</connected>
      </peer></peerStatus>
      """
          .formatted(SELF);

  private static final String INFO =
      """
      <volInfo><volumes><volume>
        <name>dockerdir</name><id>00000000-0000-4000-8000-000000000002</id>
        <status>1</status><replicaCount>1</replicaCount><arbiterCount>0</arbiterCount>
        <bricks><brick><name>one:/brick</name><hostUuid>%s</hostUuid></brick></bricks>
        <options><option><name>nfs.disable</name><value>on</value></option></options>
      </volume></volumes></volInfo>
      """
          .formatted(SELF);

  private static final String STATUS =
      """
      <volStatus><volumes><volume>
        <volName>dockerdir</volName>
        <node><path>/brick</path><peerid>%s</peerid><status>1</status><pid>1</pid></node>
      </volume></volumes></volStatus>
      """
          .formatted(SELF);

  /** Reads the pool and the volumes through the real parser. Throws if parsing fails. */
  static void exercise(NodeName node) {
    GlusterDaemon gluster = new GlusterCliAdapter(node, new AotTrainingGlusterCli(), Duration.ZERO);
    if (!(gluster.pool() instanceof Fact.Known<?>)
        || !(gluster.volumes() instanceof Fact.Known<?>)) {
      throw new IllegalStateException(gluster.pool() + ", " + gluster.volumes());
    }
  }

  @Override
  public Result run(Duration timeout, List<String> arguments, String input) {
    String body =
        switch (arguments.getLast()) {
          case "list" -> POOL;
          case "info" -> INFO;
          default -> STATUS;
        };
    String output = "<?xml version=\"1.0\"?><cliOutput><opRet>0</opRet>" + body + "</cliOutput>";
    return new Exited(0, output, "");
  }
}
