package org.personalcontainers.agent.executor;

import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.StepResult;

/** Executes steps that change block volumes. The port checks their generations. */
record BlockStepExecutor(BlockDevices devices) {
  private static final String FREE_SPACE =
      "free up space on the brick disks, or delete unused volumes; see: pcctl volume ls";

  StepResult execute(BlockStep step) {
    return switch (step) {
      case BlockStep.AttachVolume(_, var volume, long generation, var createBytes) ->
          StepResults.from(
              devices.attach(volume, generation, createBytes),
              createBytes.isPresent()
                  ? FREE_SPACE
                  : "restore it from a backup; or stop its stack, copy the image and repair it by hand"
                      + ": e2fsck -f "
                      + volume.image());
      case BlockStep.DetachVolume(_, var volume, long generation) ->
          StepResults.from(devices.detach(volume, generation));
      case BlockStep.GrowVolume(_, var volume, long generation, long sizeBytes) ->
          StepResults.from(devices.grow(volume, generation, sizeBytes), FREE_SPACE);
      case BlockStep.WriteBrickFence(_, BrickFence fence) -> StepResults.from(devices.fence(fence));
    };
  }
}
