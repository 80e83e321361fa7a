package org.personalcontainers.lab.drill.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.HealthProbe;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/** Faults of the managers and of a node's identity. */
final class ManagerFaults {
  static final List<HealthFault> ALL =
      List.of(
          new StoppedManager(), new DamagedRaftLog(), new DeletedIdentity(), new TwoDeadNodes());

  private static final String MANAGER = "personal-containers-manager";
  private static final String STATE = "/var/lib/personal-containers";

  private ManagerFaults() {}

  /** A fault that depends on which manager is the leader. */
  private abstract static class RoleFault implements HealthFault {
    private List<RealNode> managers = List.of();

    @Override
    public void prepare(DrillContext context) {
      ManagerProbe probe = new ManagerProbe(context);
      RealNode leader = probe.leader();
      managers = Stream.concat(Stream.of(leader), probe.others(leader).stream()).toList();
    }

    RealNode leader() {
      return managers.getFirst();
    }

    RealNode follower() {
      return managers.getLast();
    }
  }

  private static final class StoppedManager extends RoleFault {
    @Override
    public String name() {
      return "stopped-manager";
    }

    /** Masks the unit, because the leader would start it again. */
    @Override
    public Expectation inject(DrillContext context) {
      follower().output("systemctl", "mask", "--runtime", "--now", MANAGER);
      return new Expectation(
          FindingCode.MANAGER_UNREACHABLE, EventSubject.node(follower().name()), leader());
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      follower().output("systemctl", "unmask", "--runtime", MANAGER);
      follower().output("systemctl", "start", MANAGER);
    }
  }

  private static final class DamagedRaftLog extends RoleFault {
    private static final String OVERWRITE_MIDDLE_OF_LOG =
        """
        systemctl mask --runtime --now %1$s
        log=$(ls -v %2$s/manager/raft/log/log-*.log | head -n 1)
        used=$(tr -d '\\0' < "$log" | wc -c)
        dd if=/dev/urandom of="$log" bs=1 count=64 seek=$((used / 2)) conv=notrunc
        sha256sum < "$log"
        systemctl unmask --runtime %1$s
        systemctl start %1$s
        """
            .formatted(MANAGER, STATE);

    private String checksum = "";

    @Override
    public String name() {
      return "damaged-raft-log";
    }

    @Override
    public Expectation inject(DrillContext context) {
      checksum = follower().output("sh", "-c", OVERWRITE_MIDDLE_OF_LOG);
      return new Expectation(
          FindingCode.RAFT_LOG_DAMAGED, EventSubject.node(follower().name()), leader());
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      String copy = STATE + "/manager/raft/damaged";
      String kept = follower().output("sh", "-c", "cat " + copy + "/* | sha256sum");
      RemedyCommand.run(context, follower(), finding, "rm -r " + copy);
      context.check(kept.equals(checksum), "the damaged file was not kept");
    }
  }

  private static final class DeletedIdentity extends RoleFault {
    @Override
    public String name() {
      return "deleted-identity";
    }

    @Override
    public Expectation inject(DrillContext context) {
      leader().shell("rm -r " + STATE + "/identity && systemctl restart personal-containers-agent");
      return new Expectation(
          FindingCode.NODE_IDENTITY_LOST, EventSubject.node(leader().name()), follower());
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      RemedyCommand.run(
          context, follower(), finding, "pcctl node replace " + leader().name(), "--yes");
    }
  }

  private static final class TwoDeadNodes extends RoleFault {
    private List<NodeName> dead = List.of();

    @Override
    public String name() {
      return "two-dead-nodes";
    }

    @Override
    public Expectation inject(DrillContext context) {
      dead = new ManagerProbe(context).others(follower()).stream().map(RealNode::name).toList();
      context.lab().kill(dead);
      return new Expectation(
          FindingCode.QUORUM_LOST,
          EventSubject.CLUSTER,
          follower(),
          dead.stream().map(NodeName::value).toList());
    }

    /** First checks a survivor that has restarted, and has only the state on its disk. */
    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      try {
        if (finding.isPresent()) {
          String diagnosis = follower().output("pcctl", "cluster", "recover", "--dry-run");
          context.check(
              finding.get().remedy().contains("pcctl cluster recover")
                  && dead.stream().allMatch(node -> diagnosis.contains(node.value())),
              "the remedy does not lead to a recovery: " + diagnosis);
          follower().output("systemctl", "restart", MANAGER);
          context.await(
              Duration.ofMinutes(1),
              "the restarted manager to report lost quorum and the unavailable volume",
              () ->
                  HealthProbe.run(follower()).problems().stream()
                      .anyMatch(found ->
                          found.isSameAs(finding.get())
                              && found.message().contains("/opt/docker")));
          context.log(
              follower().run("pcctl", "cluster", "status").text().indent(4).stripTrailing());
        }
      } finally {
        context.boot(dead);
      }
    }
  }
}
