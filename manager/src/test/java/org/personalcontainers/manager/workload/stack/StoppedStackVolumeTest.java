package org.personalcontainers.manager.workload.stack;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;

/** A stack has stopped only when its block volumes are detached. */
class StoppedStackVolumeTest {
  private final BlockVolumeFixture fixture = new BlockVolumeFixture();
  private final StackName stack = fixture.input().stacks().firstKey();

  @Test
  void isDetachingFromTheStopUntilTheHolderReportsNoDevice() {
    assertFalse(isDetaching());

    stop();
    assertTrue(isDetaching());

    fixture.report(BlockVolumeFixture.HOLDER, BlockStatus.NONE);
    assertFalse(isDetaching());
  }

  private void stop() {
    var running = (DesiredStack.Running) fixture.input().stacks().firstEntry().getValue();
    var stopped = new DesiredStack.Stopped(running.content(), Optional.empty());
    fixture
        .cluster()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(
                state.withStacks(SortedCopies.with(state.stacks(), stack, stopped))));
  }

  private boolean isDetaching() {
    return new BlockPlacement(fixture.input()).isDetaching(stack);
  }
}
