package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.BlockStatus.State;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;

class VolumeMoveTrackerTest {
  private final BlockVolumeFixture fixture = new BlockVolumeFixture();
  private final VolumeMoveTracker tracker = new VolumeMoveTracker();

  private boolean isMoving(State state, long now) {
    fixture.report(BlockVolumeFixture.HOLDER, state, 1L << 30, 10);
    ReconcilePass pass = fixture.cluster().lastPass().orElseThrow();
    tracker.onPlanned(new ReconcilePass(pass.term(), pass.state(), pass.input(), pass.plan(), now));
    return tracker.isMoving(now);
  }

  @Test
  void moveEndsWhenVolumeIsMounted() {
    assertTrue(isMoving(State.ATTACHING, 0));
    assertFalse(isMoving(State.MOUNTED, 1));
    assertTrue(isMoving(State.ATTACHING, 2 * VolumeMoveTracker.MAX_MILLIS));
  }

  @Test
  void stuckVolumeDoesNotMoveForever() {
    assertTrue(isMoving(State.ATTACHING, 0));
    assertTrue(isMoving(State.FAILED, VolumeMoveTracker.MAX_MILLIS - 1));
    assertFalse(isMoving(State.ATTACHING, VolumeMoveTracker.MAX_MILLIS));
  }
}
