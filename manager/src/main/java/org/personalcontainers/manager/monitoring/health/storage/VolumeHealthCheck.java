package org.personalcontainers.manager.monitoring.health.storage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;

/** Reports volumes that are unavailable or have lost redundancy. */
public final class VolumeHealthCheck implements HealthCheck {
  private static final Duration STALL_TIME = Duration.ofMinutes(5);

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (findings.has(FindingCode.QUORUM_LOST)) {
      return;
    }
    for (VolumeState volume : VolumeState.all(input)) {
      if (volume.is(GlusterVolume.State.STOPPED)) {
        findings.critical(
            FindingCode.VOLUME_UNAVAILABLE,
            volume.subject(),
            "Volume \"%s\" is stopped.".formatted(volume.name()),
            "The cluster starts it automatically. If this persists, run: pcctl cluster plan");
      } else if (volume.is(GlusterVolume.State.STARTED) && !hasQuorum(volume)) {
        addQuorumLoss(volume, findings);
      } else if (volume.is(GlusterVolume.State.STARTED)) {
        checkMounts(volume, findings);
        checkRedundancy(volume, findings);
      } else if (volume.isLocal() || (!volume.bricks().isEmpty() && volume.views().isEmpty())) {
        checkMounts(volume, findings);
      }
    }
  }

  private static List<NodeName> nodesWithBrickDown(VolumeState volume) {
    return volume.bricks().stream().filter(volume::isDown).map(BrickLocation::node).toList();
  }

  /** With an even number of bricks, the first one breaks the tie. */
  public static boolean hasQuorum(VolumeState volume) {
    int down = nodesWithBrickDown(volume).size();
    int total = volume.bricks().size();
    return 2 * down < total || (2 * down == total && !volume.isDown(volume.bricks().getFirst()));
  }

  /** It is reported even if the cause is, because one failed node alone is only a warning. */
  private static void addQuorumLoss(VolumeState volume, FindingCollector findings) {
    List<NodeName> down = nodesWithBrickDown(volume);
    findings.critical(
        FindingCode.VOLUME_UNAVAILABLE,
        volume.subject(),
        "Volume \"%s\" cannot be read or written, because %d of its %d bricks are offline (on %s)."
            .formatted(volume.name(), down.size(), volume.bricks().size(), VolumeState.join(down)),
        "Start those nodes and check their brick disks. For details, run: pcctl volume status");
  }

  private static void checkMounts(VolumeState volume, FindingCollector findings) {
    List<String> sentences = new ArrayList<>();
    for (NodeStatus status : volume.input().cluster().statuses().values()) {
      if (!findings.explainsOutageOf(status.node())) {
        describeMount(volume, status)
            .map(problem ->
                "Volume \"%s\" is unavailable on %s: %s.%s"
                    .formatted(volume.name(), status.node(), problem, retryReason(volume, status)))
            .ifPresent(sentences::add);
      }
    }
    if (!sentences.isEmpty()) {
      boolean everywhere = sentences.size() == volume.input().cluster().statuses().size();
      findings.add(
          FindingCode.VOLUME_UNAVAILABLE,
          everywhere ? Severity.CRITICAL : Severity.WARNING,
          volume.subject(),
          String.join(" ", sentences.subList(0, Math.min(3, sentences.size()))),
          "The cluster restores mounts automatically. If this persists, run: pcctl cluster plan");
    }
  }

  /** Returns why the agent's attempts to mount the volume fail, or an empty string. */
  private static String retryReason(VolumeState volume, NodeStatus status) {
    return volume.input().problems().delayed().entrySet().stream()
        .filter(entry ->
            entry.getKey() instanceof MountStep.MountVolume mount
                && mount.node().equals(status.node())
                && mount.volume().equals(volume.name()))
        .map(entry -> " Mounting it fails: " + entry.getValue().problem() + ".")
        .findFirst()
        .orElse("");
  }

  /** A node that is still joining the swarm has no mount yet. */
  private static Optional<String> describeMount(VolumeState volume, NodeStatus status) {
    if (!(status.mounts() instanceof Fact.Known<?>)
        || !volume.input().cluster().spec().nodes().containsKey(status.node())) {
      return Optional.empty();
    }
    Optional<MountStatus> mount =
        status.mounts().ifKnown().map(mounts -> mounts.get(volume.spec().mount()));
    if (mount.isEmpty()) {
      return volume
          .input()
          .cluster()
          .member(status.node())
          .map(_ -> "it is not mounted at " + volume.spec().mount());
    }
    return switch (mount.get().health()) {
      case RESPONSIVE, SLOW -> Optional.empty();
      case DISCONNECTED -> Optional.of("the mount at " + volume.spec().mount() + " returns errors");
      case DEAD ->
          Optional.of(
              "the client process of the mount at " + volume.spec().mount() + " has exited");
    };
  }

  private static void checkRedundancy(VolumeState volume, FindingCollector findings) {
    if (findings.has(volume.subject(), FindingCode.BRICK_EMPTIED)) {
      return;
    }
    List<String> problems = new ArrayList<>();
    List<NodeName> down = nodesWithBrickDown(volume);
    if (!down.stream().allMatch(findings::explainsOutageOf)) {
      problems.add(
          "%d of its %d bricks are online (offline on %s)"
              .formatted(
                  volume.bricks().size() - down.size(),
                  volume.bricks().size(),
                  VolumeState.join(down)));
    }
    int configured = volume.spec().replicas() + (volume.spec().arbiter().isPresent() ? 1 : 0);
    int complete = volume.completeBricks().size();
    // A cluster that is still too small for its replicas gets advice instead.
    if (complete < configured && configured <= volume.input().cluster().spec().nodes().size()) {
      problems.add(
          "only %d of the %d bricks in cluster.yml are complete".formatted(complete, configured));
    }
    List<NodeName> withoutDaemon =
        volume.bricks().stream()
            .map(BrickLocation::node)
            .filter(node -> isSelfHealOffline(volume, node) && !findings.explainsOutageOf(node))
            .toList();
    if (!withoutDaemon.isEmpty()) {
      problems.add("the self-heal daemon is not running on " + VolumeState.join(withoutDaemon));
    }
    boolean onlyHealing = problems.isEmpty();
    int backlog = unexplainedBacklog(volume, findings);
    if (backlog > 0 && onlyHealing && isStalled(volume)) {
      findings.warning(
          FindingCode.HEAL_STALLED,
          volume.subject(),
          "Volume \"%s\" has %s pending heal, and healing makes no progress."
              .formatted(volume.name(), VolumeState.files(backlog)),
          ("To check all files, run: pcctl volume heal %s --full\n"
                  + "If that fails, look for errors in /var/log/glusterfs/glustershd.log on the brick nodes.")
              .formatted(volume.name()));
      return;
    }
    if (backlog > 0) {
      problems.add(VolumeState.files(backlog) + (backlog == 1 ? " is" : " are") + " pending heal");
    }
    if (!problems.isEmpty()) {
      findings.warning(
          FindingCode.VOLUME_DEGRADED,
          volume.subject(),
          "Volume \"%s\" is degraded: %s.".formatted(volume.name(), String.join("; ", problems)),
          onlyHealing
              ? "Gluster heals files automatically. Do not power off a node until it has finished."
              : "Do not power off another node. The cluster restarts stopped processes and fills new bricks. If this"
                  + " persists, run: pcctl cluster plan");
    }
  }

  private static boolean isSelfHealOffline(VolumeState volume, NodeName node) {
    PeerId peer = volume.input().cluster().ledger().peers().get(node);
    return peer != null
        && volume.views().stream()
            .flatMap(view -> view.selfHealOffline().stream())
            .anyMatch(peers -> peers.contains(peer));
  }

  private static int unexplainedBacklog(VolumeState volume, FindingCollector findings) {
    boolean explained =
        findings.has(volume.subject(), FindingCode.VOLUME_SPLIT_BRAIN)
            || findings.has(FindingCode.NETWORK_PARTITION, FindingCode.PORT_BLOCKED)
            || volume.bricks().stream().anyMatch(brick -> findings.explainsOutageOf(brick.node()));
    return explained ? 0 : volume.pendingFiles();
  }

  private static boolean isStalled(VolumeState volume) {
    return volume
        .brickHealth()
        .filter(brick -> brick.backlog().files() > 0)
        .allMatch(brick -> brick.backlog().secondsWithoutProgress() >= STALL_TIME.toSeconds());
  }
}
