package org.personalcontainers.manager.storage.heal;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;

/** Starts heals, and checks that a volume can be healed. */
public record VolumeHealService(ApiContext context) {
  private static final Duration OBSERVATION_TIMEOUT = Duration.ofSeconds(4);

  public OperationList.Item heal(RequestContext request, VolumeName volume, boolean full)
      throws InterruptedException {
    observeOnline(volume);
    return new OperationService(context).start(request, new VolumeTask.HealFiles(volume, full));
  }

  public static void requireInSpec(PlanningInput input, VolumeName volume) {
    if (!input.spec().storage().volumes().containsKey(volume)) {
      throw ApiException.notFound(
          "no such volume: \"" + volume + "\"", ApiParameters.VOLUME.remedy());
    }
  }

  /**
   * Returns observations that include the volume. Throws unless it has several bricks, or if one is
   * offline. An unknown state does not count, because a busy Gluster often fails to report it.
   */
  PlanningInput observeOnline(VolumeName volume) throws InterruptedException {
    PlanningInput input = context.snapshot().input();
    requireInSpec(input, volume);
    String remedy = "for details, run: pcctl volume status " + volume;
    if (bricks(input, volume).size() < 2) {
      throw ApiException.conflict(
          "volume \"%s\" is not replicated, so it has no copies to compare".formatted(volume),
          remedy);
    }
    long deadline = System.nanoTime() + OBSERVATION_TIMEOUT.toNanos();
    while (!isObserved(input, volume) && System.nanoTime() < deadline) {
      context.cluster().awaitChange(context.cluster().changes(), Duration.ofSeconds(1));
      input = context.snapshot().input();
    }
    if (input
        .volume(volume)
        .filter(found -> found.state() == GlusterVolume.State.STARTED)
        .isEmpty()) {
      throw ApiException.conflict(
          "no node reports volume \"%s\" as started".formatted(volume), remedy);
    }
    for (BrickLocation brick : bricks(input, volume)) {
      if (isOffline(input, volume, brick)) {
        throw ApiException.conflict(
            "all bricks of volume \"%s\" must be online, but the brick on %s is not"
                .formatted(volume, brick.node()),
            remedy);
      }
    }
    return input;
  }

  /** A busy node can be missing from one round of observations. */
  private static boolean isObserved(PlanningInput input, VolumeName volume) {
    return input.volume(volume).isPresent()
        && bricks(input, volume).stream().allMatch(brick -> input.status(brick.node()).isPresent());
  }

  /** Returns the bricks in Gluster's order. */
  static List<BrickLocation> bricks(PlanningInput input, VolumeName volume) {
    return input.ledger().volumes().get(volume) instanceof VolumeRecord.Created created
        ? created.bricks()
        : List.of();
  }

  private static boolean isOffline(PlanningInput input, VolumeName volume, BrickLocation brick) {
    PeerId host = input.ledger().peers().get(brick.node());
    return host == null
        || input.status(brick.node()).isEmpty()
        || input.statuses().values().stream()
            .flatMap(status -> status.volumes().ifKnown().stream())
            .flatMap(volumes -> Stream.ofNullable(volumes.get(volume)))
            .anyMatch(
                view -> view.bricks().contains(new Brick(host, brick.path(), Brick.State.OFFLINE)));
  }
}
