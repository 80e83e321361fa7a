package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.RaftMemberView;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/** Deletes a manager's data and key. It must rejoin as a new Raft member. */
public final class LostManagerDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String WIPE_MANAGER =
      "systemctl kill -s KILL personal-containers-manager; "
          + "systemctl stop personal-containers-manager; "
          + "rm -rf /var/lib/personal-containers/manager/*; "
          + "systemctl start personal-containers-manager";

  @Override
  public String name() {
    return "lost-manager";
  }

  @Override
  public String description() {
    return "delete a manager's data during writes; it must rejoin as a new Raft member";
  }

  @Override
  public void run(DrillContext context) {
    ManagerProbe managers = new ManagerProbe(context);
    RealNode leader = managers.leader();
    RealNode lost = managers.others(leader).getLast();
    awaitRaftMembers(context);
    CounterWriter specWriter = CounterWriter.ofSpec(leader);
    specWriter.awaitWrites();
    long after = ManagerProbe.events(leader).getLast().id();
    long startNanos = System.nanoTime();
    lost.shell(WIPE_MANAGER);
    context.await(
        TIMEOUT,
        "the old Raft member to be removed and the new one to be added",
        () -> isReplaced(leader, lost.name(), after));
    context.log(
        String.format(
            Locale.ROOT,
            "rejoined as a new member after %.1f s",
            DrillContext.secondsSince(startNanos)));
    awaitRaftMembers(context);
    specWriter.awaitWrites();
    specWriter.stop();
    context.log("  " + specWriter.assertNoneLost());
    context.awaitHealthy(startNanos, "the manager on " + lost + " lost its data");
  }

  /** Waits until there are three reachable Raft members. */
  private static void awaitRaftMembers(DrillContext context) {
    context.await(
        TIMEOUT, "three Raft members", () -> RaftMemberView.of(context.nodes()).areAllReachable(3));
    context.log("  Raft members: " + RaftMemberView.of(context.nodes()).all());
  }

  private static boolean isReplaced(RealNode leader, NodeName node, long after) {
    List<String> texts =
        ManagerProbe.events(leader).stream()
            .filter(event -> event.id() > after)
            .filter(event -> event.subject().equals(EventSubject.node(node)))
            .map(ClusterEvent::message)
            .toList();
    return texts.stream().anyMatch(text -> text.startsWith("manager left the Raft group (member "))
        && texts.contains("manager joined the Raft group");
  }
}
