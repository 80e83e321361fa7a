package org.personalcontainers.core.step;

import java.util.Set;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Steps that change storage. */
public sealed interface StorageStep extends NodeStep
    permits PoolStep, GlusterdStep, MountStep, StorageStep.CreateBrick {

  /**
   * Creates an empty brick directory and its marker. The step is stale if a brick with that number
   * exists.
   */
  record CreateBrick(NodeName node, VolumeName volume, BrickLocation location)
      implements StorageStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.BRICKS, volume));
    }

    @Override
    public String action() {
      return "create empty directory " + location.path();
    }

    @Override
    public void predict(PredictedState state) {
      state.putBrick(location, volume, new BrickContent.Empty());
    }
  }
}
