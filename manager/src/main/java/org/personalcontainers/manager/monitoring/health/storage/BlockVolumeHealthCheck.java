package org.personalcontainers.manager.monitoring.health.storage;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.stack.VerificationRecord;

/** Reports block volumes that are detached, almost full or have failed, and fenced nodes. */
public final class BlockVolumeHealthCheck implements HealthCheck {
  private static final int WARNING_PERCENT = 80;
  private static final int CRITICAL_PERCENT = 95;

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (input.status().leader().isEmpty()) {
      return;
    }
    BlockLedger ledger = input.cluster().ledger().blocks();
    BlockPlacement placement = new BlockPlacement(input.cluster());
    placement
        .claims()
        .forEach((volume, claim) -> {
          // No service uses the volume of a self-test, which reports its own failures.
          if (input.cluster().ledger().operations().running(ClusterTask.SelfTest.class).stream()
              .anyMatch(test -> test.name().equals(volume))) {
            return;
          }
          Optional<NodeName> holder = ledger.holder(volume);
          Optional<BlockStatus> status = holder.flatMap(placement::status);
          Optional<BlockStatus.Device> device =
              status
                  .flatMap(known -> known.device(volume))
                  .filter(found -> found.state() == BlockStatus.State.MOUNTED);
          if (device.isPresent()) {
            checkSpace(input, volume, claim, device.get(), findings);
          } else if (holder.isEmpty() || status.isPresent() || placement.isLost(holder.get())) {
            addDetached(
                input,
                volume,
                claim,
                ledger.volume(volume).filter(BlockLedger.Volume::created).isPresent(),
                findings);
          }
        });
    checkCopies(input, ledger, findings);
    // Only advice: a volume that still does not work is reported as detached.
    input
        .problems()
        .ioErrors()
        .forEach((volume, node) ->
            findings.info(
                FindingCode.BLOCK_VOLUME_IO_ERROR,
                subject(volume),
                "Volume \"%s\" failed on %s within the last hour, so it is mounted again and its services restart."
                    .formatted(volume, node),
                "Check the network and the brick disks. Run on %s: journalctl --dmesg --priority=err"
                    .formatted(node)));
    for (NodeName node : ledger.fenced()) {
      if (input.cluster().status(node).isPresent()) {
        findings.warning(
            FindingCode.NODE_FENCED,
            EventSubject.node(node),
            "%s is back, but cannot use the replicated volumes until its former block volumes are detached."
                .formatted(node),
            "If this lasts, reboot " + node + ".");
        findings.markOutageExplained(node);
      }
    }
  }

  private static void checkCopies(
      HealthInput input, BlockLedger ledger, FindingCollector findings) {
    VerificationRecord.DOCUMENT
        .read(input.documents())
        .differences()
        .forEach((volume, difference) -> {
          if (ledger.volume(volume).isPresent()) {
            findings.warning(
                FindingCode.BLOCK_VOLUME_COPIES_DIFFER,
                subject(volume),
                "The copies of volume \"%s\" differ %s, so a failover could change its data."
                    .formatted(volume, difference.description()),
                "To choose the copy to keep, run: pcctl volume resolve " + volume);
          }
        });
  }

  private static void addDetached(
      HealthInput input,
      BlockVolumeName volume,
      BlockPlacement.Claim claim,
      boolean existed,
      FindingCollector findings) {
    Optional<StepResult.Blocked> blocked = blocked(input, volume);
    // Other findings report a first deployment that takes too long.
    if (!existed && blocked.isEmpty()) {
      return;
    }
    findings.critical(
        FindingCode.BLOCK_VOLUME_DETACHED,
        subject(volume),
        "Volume \"%s\" is not mounted, so stack %s cannot run %s%s."
            .formatted(
                volume,
                claim.stack(),
                claim.group().services().stream()
                    .map(ServiceName::value)
                    .collect(Collectors.joining(", ")),
                blocked.map(result -> ": " + result.problem()).orElse("")),
        blocked
            .map(result -> FindingCollector.capitalize(result.remedy()))
            .orElse("To see what it waits for, run: pcctl cluster plan"),
        services(claim));
  }

  private static void checkSpace(
      HealthInput input,
      BlockVolumeName volume,
      BlockPlacement.Claim claim,
      BlockStatus.Device device,
      FindingCollector findings) {
    Optional<StepResult.Blocked> blocked = blocked(input, volume);
    long limit = claim.group().limitBytes().getOrDefault(volume, 0L);
    if (blocked.isPresent()
        || (device.sizeBytes() >= limit && device.usedPercent() >= WARNING_PERCENT)) {
      findings.add(
          FindingCode.BLOCK_VOLUME_FILLING,
          device.usedPercent() >= CRITICAL_PERCENT ? Severity.CRITICAL : Severity.WARNING,
          subject(volume),
          "Volume \"%s\" is %d%% full and cannot grow: %s."
              .formatted(
                  volume,
                  device.usedPercent(),
                  blocked
                      .map(StepResult.Blocked::problem)
                      .orElse("its limit is " + ByteSizes.format(limit))),
          blocked
              .map(result -> FindingCollector.capitalize(result.remedy()))
              .orElse(
                  "Raise x-size of the volume in the compose file, and deploy it. For photos and other media, run: pcctl volume move %s --to shared"
                      .formatted(volume)));
    }
  }

  private static Optional<StepResult.Blocked> blocked(HealthInput input, BlockVolumeName volume) {
    Map<NodeStep, StepResult.Blocked> failing = new LinkedHashMap<>(input.problems().stuck());
    input
        .problems()
        .delayed()
        .forEach((step, retry) ->
            failing.putIfAbsent(
                step,
                new StepResult.Blocked(
                    String.join(" ", retry.problem().lines().toList()),
                    "the cluster keeps trying. For details, run on %s: journalctl -u personal-containers-agent"
                        .formatted(step.node()))));
    return failing.entrySet().stream()
        .filter(entry -> volumeOf(entry.getKey()).equals(Optional.of(volume)))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the volume if this check reports the step when it keeps failing. */
  public static Optional<BlockVolumeName> volumeOf(NodeStep step) {
    return switch (step) {
      case BlockStep.AttachVolume attach -> Optional.of(attach.volume());
      case BlockStep.GrowVolume grow -> Optional.of(grow.volume());
      default -> Optional.empty();
    };
  }

  private static EventSubject[] services(BlockPlacement.Claim claim) {
    return claim.group().services().stream()
        .map(service -> EventSubject.Kind.SERVICE.named(claim.stack() + "_" + service))
        .toArray(EventSubject[]::new);
  }

  private static EventSubject subject(BlockVolumeName volume) {
    return EventSubject.Kind.VOLUME.named(volume);
  }
}
